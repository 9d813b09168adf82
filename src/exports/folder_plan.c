/* SPDX-License-Identifier: Apache-2.0 */
/* Plans an export's folders, and the images and videos in each. Companions are a photo's related
 * files, such as sidecars; withheld images are hidden or set aside. */
#include "exports/folder_plan.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/dataset/class_list.h"
#include "domain/description/division.h"
#include "domain/events/calendar.h"
#include "domain/events/title.h"
#include "domain/file_names/file_names.h"
#include "domain/themes/contents.h"
#include "exports/copy_names.h"
#include "exports/split_folders.h"
#include "support/files/system_folder.h"

struct folder_name {
    char name[ICA_NAME_SIZE];
};

/* ---- Event folders ---- */

#define UNDATED "undated"

struct event {
    size_t cluster;
    bool has_date;
    struct ica_period period;
};

static int by_start(const void *a, const void *b)
{
    const struct event *x = a;
    const struct event *y = b;
    if (x->has_date != y->has_date) {
        return y->has_date - x->has_date;
    }
    if (x->period.start_s != y->period.start_s) {
        return x->period.start_s < y->period.start_s ? -1 : 1;
    }
    return (x->cluster > y->cluster) - (x->cluster < y->cluster);
}

/* A number at the end of a user's own name stays, unless it is the event's year. */
static size_t length_without_date(const char *title, const struct event *event,
                                  enum ica_language language)
{
    if (!event->has_date) {
        return strcmp(title, ica_title_undated(language)) == 0 ? 0 : strlen(title);
    }
    char year[16];
    (void)snprintf(year, sizeof year, "%d", ica_date_of_day(event->period.first_day).year);
    size_t length = ica_title_length_without_date(title);
    return strstr(title + length, year) ? length : strlen(title);
}

static void write_name(const struct ica_result *result, const struct event *event, bool with_time,
                       char name[ICA_NAME_SIZE])
{
    char prefix[64] = UNDATED;
    if (event->has_date) {
        struct ica_date date = ica_date_of_day(event->period.first_day);
        int minutes = (int)((event->period.start_s - event->period.first_day * ICA_DAY_S) / 60);
        int n = snprintf(prefix, sizeof prefix, "%04d-%02d-%02d", date.year, date.month, date.day);
        if (event->period.precision) {
            prefix[ica_date_length(event->period.precision)] = '\0';
        } else if (with_time) {
            (void)snprintf(prefix + n, sizeof prefix - (size_t)n, " %02d.%02d", minutes / 60,
                           minutes % 60);
        }
    }
    const char *title = result->descriptions[event->cluster].text;
    char safe[ICA_NAME_SIZE];
    ica_portable_text(safe, title, length_without_date(title, event, result->language));
    (void)snprintf(name, ICA_NAME_SIZE, "%s %.*s", prefix,
                   (int)ica_text_cut(safe, ICA_MAX_FOLDER_TEXT), safe);
    name[ica_name_length(name, strlen(name))] = '\0';
}

static bool is_same_day(const struct event *a, const struct event *b)
{
    return a->has_date && b->has_date && !a->period.precision && !b->period.precision &&
           a->period.first_day == b->period.first_day;
}

static bool has_real_date(const struct ica_cluster *cluster, const struct ica_capture captures[])
{
    for (size_t m = 0; m < cluster->n_members; m++) {
        const struct ica_capture *capture = &captures[cluster->members[m]];
        if (capture->has_date && !ica_capture_has_default_date(capture)) {
            return true;
        }
    }
    return false;
}

/* Give each cluster of the result a unique name; of those that are `unclustered`, only the first.
 * `captures` has one per image. Fails with ICA_ENOMEM. */
static enum ica_status name_event_folders(const struct ica_result *result,
                                          const struct ica_capture captures[],
                                          struct folder_name out[], struct ica_error *err)
{
    const struct ica_clustering *clustering = &result->clustering;
    struct event *events = ica_array_new(clustering->n_clusters, sizeof *events);
    if (!events) {
        return ica_error_nomem(err, "the names of the folders");
    }
    size_t n = 0;
    bool has_dated_rest = false;
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        const struct ica_cluster *cluster = &clustering->clusters[c];
        struct event event = {.cluster = c};
        event.has_date =
            ica_period_find(captures, cluster->members, cluster->n_members, &event.period);
        if (cluster->unclustered) {
            has_dated_rest = has_dated_rest || has_real_date(cluster, captures);
        } else {
            events[n++] = event;
        }
    }
    qsort(events, n, sizeof *events, by_start);
    struct ica_taken_names names = {0};
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n && !status; i++) {
        bool shares_day = (i > 0 && is_same_day(&events[i - 1], &events[i])) ||
                          (i + 1 < n && is_same_day(&events[i], &events[i + 1]));
        write_name(result, &events[i], shares_day, out[events[i].cluster].name);
        status = ica_taken_names_add_unique(&names, out[events[i].cluster].name, err);
    }
    if (!status && n < clustering->n_clusters) { /* the unclustered ones come last */
        (void)snprintf(out[n].name, ICA_NAME_SIZE, "%s",
                       has_dated_rest ? ICA_UNCLUSTERED_FOLDER : UNDATED);
        status = ica_taken_names_add_unique(&names, out[n].name, err);
    }
    ica_taken_names_clear(&names);
    free(events);
    return status;
}

bool ica_is_event_folder_name(const char *name)
{
    size_t length = strspn(name, "0123456789-");
    return ica_text_starts_with(name, UNDATED) ||
           (strspn(name, "0123456789") == 4 && name[4] == '-' &&
            (length == strlen("2025-07-12") || length == strlen("2025-07")));
}

/* ---- The plan ---- */

/* Digits of the largest group's number. */
static int number_width(const struct ica_result *result)
{
    int width = ICA_MIN_FOLDER_DIGITS;
    size_t largest = result->clustering.n_clusters - 1;
    for (size_t c = 0; result->group_ids && c < result->clustering.n_clusters; c++) {
        size_t number = ica_result_group_number(result, c);
        largest = number > largest ? number : largest;
    }
    for (; largest >= 100; largest /= 10) {
        width++;
    }
    return width;
}

static void numbered_name(const char *text, size_t number, int width,
                          char name[ICA_FOLDER_NAME_SIZE])
{
    char safe[ICA_NAME_SIZE];
    ica_portable_text(safe, text, ica_text_cut(text, ICA_MAX_FOLDER_TEXT));
    (void)snprintf(name, ICA_FOLDER_NAME_SIZE, "%0*zu%s%.*s", width, number, *text ? " " : "",
                   (int)ica_text_cut(safe, ICA_MAX_FOLDER_TEXT), safe);
    name[ica_name_length(name, strlen(name))] = 0;
}

void ica_folder_name(const struct ica_result *result, size_t c, char name[ICA_FOLDER_NAME_SIZE])
{
    if (result->clustering.clusters[c].unclustered) {
        (void)snprintf(name, ICA_FOLDER_NAME_SIZE, ICA_UNCLUSTERED_FOLDER);
    } else {
        numbered_name(result->descriptions[c].text, ica_result_group_number(result, c),
                      number_width(result), name);
    }
}

/* Users can rename a theme or class, and no number stands before its name. So "_" goes before one
 * that would be hidden, lead out of the target, or mean something to a system. */
static void plain_folder_name(const char *text, char name[ICA_NAME_SIZE])
{
    char safe[ICA_NAME_SIZE];
    ica_portable_text(safe, text, strlen(text));
    safe[ica_name_length(safe, ica_text_cut(safe, ICA_MAX_FOLDER_TEXT))] = 0;
    bool is_special =
        !*safe || *safe == '.' || ica_is_device_name(safe) || ica_is_system_folder(safe);
    (void)snprintf(name, ICA_NAME_SIZE, "%s%.*s", is_special ? "_" : "", ICA_MAX_FOLDER_TEXT, safe);
}

/* Parents that would make the path too long are left out. */
static void join_parents(const struct ica_class_path *path, char out[ICA_NAME_SIZE])
{
    for (size_t i = 0, used = 0; i < path->n_parents; i++) {
        char text[ICA_NAME_SIZE];
        char name[ICA_NAME_SIZE];
        (void)snprintf(text, sizeof text, "%.*s", (int)path->parents[i].length,
                       path->parents[i].text);
        plain_folder_name(text, name);
        if (used + strlen("/") + strlen(name) >= ICA_NAME_SIZE) {
            return;
        }
        used += (size_t)snprintf(out + used, ICA_NAME_SIZE - used, "%s%s", i > 0 ? "/" : "", name);
    }
}

/* With an aspect, `text` goes on after the category's name: "Mugs, red". */
static void place_by_list(struct ica_folder_place *out, const char *list, const char *text)
{
    for (size_t length = strlen(text); length > 0; length--) {
        if (text[length] && !ica_text_starts_with(text + length, ICA_LEVEL_SEPARATOR)) {
            continue;
        }
        char name[ICA_MAX_DESCRIPTION];
        (void)snprintf(name, sizeof name, "%.*s", (int)length, text);
        const struct ica_class_path path = ica_class_list_find_path(list, name, ICA_MAX_THEME - 1);
        if (path.n_parents > 0) {
            join_parents(&path, out->parent);
            (void)snprintf(out->title, sizeof out->title, "%.*s%s", (int)path.name.length,
                           path.name.text, text + length);
            return;
        }
    }
}

enum ica_status ica_folder_place_find(struct ica_folder_place *out, const char *into,
                                      const char *text, struct ica_error *err)
{
    struct ica_buffer lines = {.max_bytes = ICA_MAX_CLASS_LINES};
    enum ica_status status = into && *into ? ica_class_option_read(into, &lines, err) : ICA_OK;
    *out->parent = '\0';
    (void)snprintf(out->title, sizeof out->title, "%s", text);
    if (!status) {
        place_by_list(out, ica_buffer_text(&lines), text);
    }
    ica_buffer_clear(&lines);
    return status;
}

/* The videos that belong to no image, whether that is copied or withheld. */
static enum ica_status list_videos(struct ica_folder_plan *plan, const char *const images[],
                                   struct ica_error *err)
{
    const struct ica_withheld_images *withheld = &plan->sources.withheld;
    const char *const *others = (const char *const *)withheld->paths;
    struct ica_video_files *videos = &plan->videos;
    struct ica_companions companions = {0};
    enum ica_status status = ica_video_files_find(videos, plan->sources.found, err);
    if (!status && videos->n > 0) {
        status = ica_companions_find(&companions, others, withheld->n, err);
    }
    if (!status) {
        ica_video_files_drop_companions(videos, &plan->companions, images,
                                        plan->sources.result->n_images);
        ica_video_files_drop_companions(videos, &companions, others, withheld->n);
    }
    ica_companions_clear(&companions);
    return status;
}

/* An entry that counts as an image is no other image's companion. This keeps withheld raw files
 * and excluded files out. */
static enum ica_status find_companions(struct ica_folder_plan *plan, const char *const owners[],
                                       size_t n, struct ica_error *err)
{
    const struct ica_withheld_images *withheld = &plan->sources.withheld;
    const char **paths = ica_scratch_array(&plan->memory, n + withheld->n, sizeof *paths);
    if (!paths) {
        return ica_error_nomem(err, "the list of files");
    }
    for (size_t i = 0; i < n + withheld->n; i++) {
        paths[i] = i < n ? owners[i] : withheld->paths[i - n];
    }
    enum ica_status status = ica_companions_find(&plan->companions, paths, n + withheld->n, err);
    for (size_t i = 0; i < plan->companions.n && withheld->excluded; i++) {
        struct ica_beside *file = &plan->companions.items[i];
        const char *below = file->path + strlen(withheld->folder);
        file->is_image =
            file->is_image ||
            ica_path_patterns_reach(withheld->excluded, withheld->folder, below + (*below == '/'));
    }
    return status;
}

/* Find the videos and their events. From then on, `companions` also has their sidecars. */
static enum ica_status match_videos(struct ica_folder_plan *plan, const char *const images[],
                                    const struct ica_capture captures[],
                                    const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_export_sources *sources = &plan->sources;
    const struct ica_event_photos photos = {&sources->result->clustering, captures,
                                            sources->withheld.hidden, sources->withheld.n_hidden};
    struct ica_video_files *videos = &plan->videos;
    enum ica_status status = list_videos(plan, images, err);
    if (status || videos->n == 0) {
        return status;
    }
    size_t n = videos->n + sources->result->n_images;
    const char **paths = ica_scratch_array(&plan->memory, n, sizeof *paths);
    if (!paths) {
        return ica_error_nomem(err, "the list of files");
    }
    for (size_t i = 0; i < n; i++) {
        paths[i] = i < videos->n ? videos->items[i].path : images[i - videos->n];
    }
    ica_companions_clear(&plan->companions);
    status = find_companions(plan, paths, n, err);
    return status ? status : ica_video_files_match(videos, &photos, sources->takeout, monitor, err);
}

static void add_folder(struct ica_folder_plan *plan, const char *theme, const char *name)
{
    struct ica_planned_folder *folder = &plan->folders[plan->n_folders++];
    (void)snprintf(folder->theme, sizeof folder->theme, "%s", theme);
    (void)snprintf(folder->name, sizeof folder->name, "%s", name);
    folder->files = plan->files + plan->n_files;
}

/* The file goes into the folder that was added last. */
static void add_file(struct ica_folder_plan *plan, struct ica_planned_file file)
{
    plan->files[plan->n_files++] = file;
    plan->folders[plan->n_folders - 1].n_files++;
}

static void add_videos(struct ica_folder_plan *plan, size_t event)
{
    const struct ica_video_files *videos = &plan->videos;
    for (size_t v = ica_video_files_first(videos, event);
         v < videos->n && videos->items[v].event == event; v++) {
        add_file(plan, (struct ica_planned_file){.path = videos->items[v].path, .row = SIZE_MAX});
    }
}

/* NULL unless the image in that row of the result leaves the target's folder `unclustered`. */
static const char *gathered_path(const struct ica_export_sources *sources, size_t row)
{
    return sources->additions ? sources->additions->gathered[sources->result->images[row].source]
                              : NULL;
}

static void add_gathered(struct ica_folder_plan *plan, const struct ica_cluster *cluster)
{
    for (size_t m = 0; m < cluster->n_members; m++) {
        const char *path = gathered_path(&plan->sources, cluster->members[m]);
        if (path) {
            add_file(plan, (struct ica_planned_file){
                               .path = path, .row = cluster->members[m], .is_gathered = true});
        }
    }
}

/* Ungrouped images come last and share a folder. `name` is NULL for a numbered folder. */
static void add_cluster(struct ica_folder_plan *plan, size_t c, const char *theme, const char *name)
{
    const struct ica_export_sources *sources = &plan->sources;
    const struct ica_cluster *clusters = sources->result->clustering.clusters;
    if (c == 0 || !clusters[c - 1].unclustered) {
        char numbered[ICA_FOLDER_NAME_SIZE];
        ica_folder_name(sources->result, c, numbered);
        add_folder(plan, theme, name ? name : numbered);
    }
    add_gathered(plan, &clusters[c]); /* first, so that they keep their names */
    for (size_t m = 0; m < clusters[c].n_members; m++) {
        size_t row = clusters[c].members[m];
        size_t file = sources->result->images[row].source;
        const struct ica_upload *upload = sources->uploads ? &sources->uploads[file] : NULL;
        enum ica_presence presence =
            sources->additions ? sources->additions->presences[file] : ICA_IS_NEW;
        plan->n_there += presence == ICA_IS_THERE;
        if (presence == ICA_IS_NEW) {
            add_file(plan, (struct ica_planned_file){
                               .path = sources->files[file], .upload = upload, .row = row});
        }
    }
    add_videos(plan, c);
}

/* Ungrouped images are left out: their folder is in no theme. */
static enum ica_status add_themes(struct ica_folder_plan *plan, struct ica_error *err)
{
    const struct ica_result *result = plan->sources.result;
    struct ica_contents contents = {0};
    struct ica_taken_names taken = {0};
    char name[ICA_NAME_SIZE] = ICA_UNCLUSTERED_FOLDER;
    enum ica_status status = ica_contents_list(result, &contents, err);
    status = status ? status : ica_taken_names_add_unique(&taken, name, err);
    for (size_t t = 0; t < contents.n_themes && !status; t++) {
        const struct ica_listed_theme *theme = &contents.themes[t];
        plain_folder_name(theme->name, name);
        status = ica_taken_names_add_unique(&taken, name, err);
        for (size_t i = 0; i < theme->n_clusters; i++) {
            if (!result->clustering.clusters[theme->clusters[i]].unclustered) {
                add_cluster(plan, theme->clusters[i], name, NULL);
            }
        }
    }
    plan->has_themes = contents.n_themes > 0;
    ica_taken_names_clear(&taken);
    ica_contents_clear(&contents);
    return status;
}

/* False when out of memory. */
static bool make_room(struct ica_folder_plan *plan)
{
    const struct ica_clustering *clustering = &plan->sources.result->clustering;
    size_t n_files = plan->videos.n;
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        n_files += clustering->clusters[c].n_members; /* groups of people overlap */
    }
    plan->folders =
        ica_scratch_array(&plan->memory, clustering->n_clusters + 1, sizeof *plan->folders);
    plan->files = ica_scratch_array(&plan->memory, n_files, sizeof *plan->files);
    return !plan->memory.failed;
}

static enum ica_status add_numbered(struct ica_folder_plan *plan, size_t c, struct ica_error *err)
{
    const struct ica_result *result = plan->sources.result;
    struct ica_folder_place place;
    char name[ICA_FOLDER_NAME_SIZE];
    enum ica_status status =
        ica_folder_place_find(&place, plan->sources.into, result->descriptions[c].text, err);
    numbered_name(place.title, ica_result_group_number(result, c), number_width(result), name);
    add_cluster(plan, c, place.parent, name);
    return status;
}

static enum ica_status add_all(struct ica_folder_plan *plan, const struct folder_name names[],
                               struct ica_error *err)
{
    const struct ica_clustering *clustering = &plan->sources.result->clustering;
    if (!make_room(plan)) {
        return ica_error_nomem(err, "the list of files");
    }
    enum ica_status status = plan->sources.by_theme ? add_themes(plan, err) : ICA_OK;
    for (size_t c = 0; c < clustering->n_clusters && !status; c++) {
        bool is_grouped = !clustering->clusters[c].unclustered;
        if (is_grouped && plan->has_themes) {
            continue;
        }
        if (is_grouped && !names) {
            status = add_numbered(plan, c, err);
        } else {
            add_cluster(plan, c, "", names ? names[c].name : NULL);
        }
    }
    /* A video that fits no event may be a hidden one's. */
    if (plan->sources.withheld.n_hidden == 0 &&
        ica_video_files_first(&plan->videos, ICA_NO_EVENT) < plan->videos.n) {
        add_folder(plan, "", ICA_OTHER_VIDEOS_FOLDER);
        add_videos(plan, ICA_NO_EVENT);
    }
    return status;
}

static enum ica_status add_events(struct ica_folder_plan *plan, const char *const images[],
                                  const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_result *result = plan->sources.result;
    struct ica_capture *captures = ica_result_captures(result, &plan->memory);
    struct folder_name *events =
        ica_scratch_array(&plan->memory, result->clustering.n_clusters, sizeof *events);
    if (!captures || !events) {
        return ica_error_nomem(err, "the names of the folders");
    }
    enum ica_status status = name_event_folders(result, captures, events, err);
    if (!status && plan->sources.found) {
        status = match_videos(plan, images, captures, monitor, err);
    }
    return status ? status : add_all(plan, events, err);
}

/* Without numbers, so that the folders can serve as examples of the same classes. */
static enum ica_status add_classes(struct ica_folder_plan *plan, struct ica_error *err)
{
    const struct ica_result *result = plan->sources.result;
    struct folder_name *names =
        ica_scratch_array(&plan->memory, result->clustering.n_clusters, sizeof *names);
    if (!names) {
        return ica_error_nomem(err, "the names of the folders");
    }
    struct ica_taken_names taken = {0};
    struct folder_name rest = {ICA_UNCLUSTERED_FOLDER};
    enum ica_status status = ica_taken_names_add_unique(&taken, rest.name, err);
    for (size_t c = 0; c < result->clustering.n_clusters && !status; c++) {
        names[c] = rest;
        if (!result->clustering.clusters[c].unclustered) {
            plain_folder_name(result->descriptions[c].text, names[c].name);
            status = ica_taken_names_add_unique(&taken, names[c].name, err);
        }
    }
    ica_taken_names_clear(&taken);
    return status ? status : add_all(plan, names, err);
}

/* Groups keep the folders that they have, and only folders that get a file are planned. */
static enum ica_status add_to_sorted(struct ica_folder_plan *plan, struct ica_error *err)
{
    const struct ica_result *result = plan->sources.result;
    const struct ica_additions *additions = plan->sources.additions;
    if (!make_room(plan)) {
        return ica_error_nomem(err, "the list of files");
    }
    size_t number = additions->next_number;
    for (size_t c = 0; c < result->clustering.n_clusters; c++) {
        const struct ica_cluster *cluster = &result->clustering.clusters[c];
        const struct ica_description *description = &result->descriptions[c];
        const char *folder = cluster->unclustered
                                 ? ICA_UNCLUSTERED_FOLDER
                                 : additions->folders[result->images[cluster->members[0]].source];
        if (folder) {
            add_cluster(plan, c, "", folder);
            continue;
        }
        struct ica_folder_place place;
        char name[ICA_NAME_SIZE];
        enum ica_status status =
            ica_folder_place_find(&place, plan->sources.into, description->text, err);
        if (status) {
            return status;
        }
        if (number == SIZE_MAX) {
            plain_folder_name(place.title, name);
        } else {
            numbered_name(place.title, number++, ICA_MIN_FOLDER_DIGITS, name);
        }
        if (plan->sources.by_theme && *description->theme) {
            plain_folder_name(description->theme, place.parent);
        }
        add_cluster(plan, c, place.parent, name);
    }
    size_t n = 0;
    for (size_t i = 0; i < plan->n_folders; i++) {
        if (plan->folders[i].n_files > 0) {
            plan->folders[n++] = plan->folders[i];
        }
    }
    plan->n_folders = n;
    return ICA_OK;
}

enum ica_status ica_folder_plan_make(struct ica_folder_plan *plan,
                                     const struct ica_export_sources *sources,
                                     const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_result *result = sources->result;
    *plan = (struct ica_folder_plan){.sources = *sources};
    const char **images = ica_scratch_array(&plan->memory, result->n_images, sizeof *images);
    if (!images) {
        return ica_error_nomem(err, "the list of files");
    }
    for (size_t i = 0; i < result->n_images; i++) {
        const char *gathered = gathered_path(sources, i);
        images[i] = gathered ? gathered : sources->files[result->images[i].source];
    }
    size_t n_local = sources->uploads ? 0 : result->n_images;
    enum ica_status status = find_companions(plan, images, n_local, err);
    status = status ? status
                    : ica_strays_find(&plan->strays, result, sources->stored, &plan->memory, err);
    if (status) {
        return status;
    }
    plan->sources.result = sources->skips_strays ? &plan->strays.rest : result;
    if (sources->additions) {
        return add_to_sorted(plan, err);
    }
    if (result->has_classes) {
        status = add_classes(plan, err);
    } else if (ica_clustering_has_events(&result->clustering)) {
        status = add_events(plan, images, monitor, err);
    } else {
        status = add_all(plan, NULL, err);
    }
    return status ? status : ica_folder_plan_split(plan, err);
}

static enum ica_status list_folder(const struct ica_folder_plan *plan,
                                   const struct ica_planned_folder *planned, ica_visit_entry *visit,
                                   void *context, struct ica_error *err)
{
    struct ica_copy_folder folder = {.fd = -1, .link = plan->sources.is_linked};
    if (plan->sources.target) {
        char path[PATH_MAX + 2 * ICA_NAME_SIZE];
        (void)snprintf(path, sizeof path, "%.*s/%s/%s", PATH_MAX - 1, plan->sources.target,
                       planned->theme, planned->name);
        folder.fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    }
    enum ica_status status = folder.fd < 0 ? ICA_OK : ica_copy_folder_read(&folder, err);
    for (size_t f = 0; f < planned->n_files && !status; f++) {
        const struct ica_planned_file *file = &planned->files[f];
        const struct ica_photo_set set =
            file->upload ? ica_upload_set(file->upload, file->path, file->upload->sidecar_name)
                         : ica_related_files_of(&plan->companions, file->path);
        struct ica_copy_names names;
        status = ica_copy_folder_name(&folder, &set, &names, err);
        for (size_t i = 0; i < set.n && !status; i++) {
            char target[3 * ICA_NAME_SIZE];
            const struct ica_export_entry entry = {
                planned, file, i > 0, set.paths[i], target, i > 0 && ica_photo_set_shares(&set, i)};
            (void)snprintf(target, sizeof target, "%s%s%s/%.*s", planned->theme,
                           *planned->theme ? "/" : "", planned->name, ICA_NAME_SIZE - 1,
                           names.names[i]);
            status = names.is_there[i] ? ICA_OK : visit(context, &entry, err);
        }
    }
    ica_file_release(folder.fd);
    ica_taken_names_clear(&folder.names);
    return status;
}

enum ica_status ica_folder_plan_list(const struct ica_folder_plan *plan, ica_visit_entry *visit,
                                     void *context, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t f = 0; f < plan->n_folders && !status; f++) {
        status = list_folder(plan, &plan->folders[f], visit, context, err);
    }
    return status;
}

void ica_folder_plan_clear(struct ica_folder_plan *plan)
{
    ica_companions_clear(&plan->companions);
    ica_video_files_clear(&plan->videos);
    ica_scratch_clear(&plan->memory);
    *plan = (struct ica_folder_plan){0};
}
