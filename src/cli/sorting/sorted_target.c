/* SPDX-License-Identifier: Apache-2.0 */
/* Adding takes two runs. The first has the new images and examples from the target, and chooses the
 * folders. The second is the usual one over the inputs, so that no report shows the examples; it
 * takes its embeddings from the cache. */
#include "cli/sorting/sorted_target.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "application/collections/naming/group_names.h"
#include "application/sorting/categories.h"
#include "base/text.h"
#include "cli/cluster_run.h"
#include "cli/console.h"
#include "cli/copies/copy_target.h"
#include "cli/folders.h"
#include "exports/confined_path.h"
#include "exports/moves/absent_disk.h"

#define MAX_NUMBER_DIGITS 3 /* a longer number before a folder's name is rather a year */

static bool is_same_folder(const char *a, const char *b)
{
    return ica_path_is_folder(a) && ica_path_is_within(a, b) && ica_path_is_within(b, a);
}

enum ica_status ica_sorted_target_open(struct ica_sorted_target *self,
                                       const struct ica_settings *settings, struct ica_error *err)
{
    const char *path = self->path = ica_folders_wanted(settings, NULL).path;
    bool has_own_rules = settings->grouping.clustering.strategy == ICA_STRATEGY_EVENTS ||
                         ica_grouping_is_by_person(&settings->grouping);
    if (!*path) {
        return ICA_OK;
    }
    enum ica_target_state state = ica_target_state(path);
    enum ica_disk_use use = *settings->move_to ? ICA_DISK_MOVE_TARGET : ICA_DISK_COPY_TARGET;
    if (ica_disk_check(path, use, err)) {
        return ICA_ENOTFOUND;
    }
    if (!settings->dry_run) {
        ica_disk_remember(path, use);
    }
    if (has_own_rules) {
        return *settings->move_to && state != ICA_TARGET_EMPTY ? ica_target_refuse(path, err)
                                                               : ICA_OK;
    }
    self->is_examples = is_same_folder(settings->like, path);
    bool has_categories = state == ICA_TARGET_PREPARED && *settings->grouping.into;
    self->is_sorted = self->is_examples || has_categories || state == ICA_TARGET_SORTED;
    self->is_own = !self->is_examples || state == ICA_TARGET_SORTED;
    for (size_t i = 0; i < settings->n_paths && state != ICA_TARGET_EMPTY; i++) {
        if (is_same_folder(settings->paths[i], path)) {
            return ica_error_set(err, ICA_EINVALID,
                                 "Folder %.300s is not empty, and is also an input. Choose another "
                                 "folder, which may be inside it.",
                                 path);
        }
    }
    if (!self->is_sorted && state == ICA_TARGET_PREPARED) {
        return ica_error_set(
            err, ICA_EINVALID,
            "Folder %.300s is not empty: it has subfolders. Give their names to --into, or "
            "choose a new or empty folder.",
            path);
    }
    return self->is_sorted || state != ICA_TARGET_OTHER
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID,
                               "Folder %.150s is not empty. Choose a new or empty folder, or add "
                               "to its subfolders with --like %.150s.",
                               path, path);
}

/* ---- Choosing folders ---- */

/* The length of the number before a folder's name, as in "03 dogs"; 0 if it has none. */
static size_t number_length(const char *name)
{
    size_t n = strspn(name, "0123456789");
    return n >= ICA_MIN_FOLDER_DIGITS && n <= MAX_NUMBER_DIGITS && (!name[n] || name[n] == ' ') ? n
                                                                                                : 0;
}

const char *ica_sorted_folder_title(const char *folder)
{
    const char *name = ica_path_name(folder);
    size_t n = number_length(name);
    return name + (n > 0 && name[n] ? n + 1 : 0);
}

static bool is_at_place(const char *folder, const struct ica_folder_place *place)
{
    char title[ICA_NAME_SIZE];
    size_t length = strlen(place->parent);
    ica_portable_text(title, place->title, strlen(place->title));
    return ica_path_folder_length(folder) == length + (length > 0) &&
           strncasecmp(folder, place->parent, length) == 0 &&
           strcasecmp(ica_sorted_folder_title(folder), title) == 0;
}

/* The folder of the category or class `text`: the one at its place, or else any that has its name.
 * ICA_NOISE if there is none. */
static int32_t find_namesake(const struct ica_sorted_files *files, const char *text,
                             const struct ica_folder_place *place)
{
    char name[ICA_NAME_SIZE];
    int32_t found = ICA_NOISE;
    ica_portable_text(name, text, strlen(text));
    for (size_t folder = 0; folder < files->n_folders; folder++) {
        if (is_at_place(files->folders[folder], place)) {
            return (int32_t)folder;
        }
        if (found == ICA_NOISE &&
            strcasecmp(ica_sorted_folder_title(files->folders[folder]), name) == 0) {
            found = (int32_t)folder;
        }
    }
    return found;
}

/* The new images, then the examples and the unclustered images. `files` borrows their paths. */
struct joint_list {
    struct ica_found *files;
    int32_t *folders; /* per file */
    size_t *origins;  /* per file: its index among the inputs, or among the sorted files */
    size_t n;
};

static void add_to_list(struct joint_list *list, const struct ica_found_list *from, size_t i,
                        int32_t folder)
{
    list->origins[list->n] = i;
    list->folders[list->n] = folder < 0 ? ICA_NOISE : folder;
    list->files[list->n++] = from->items[i];
}

static struct joint_list list_jointly(struct ica_sorted_target *self,
                                      const struct ica_engine *engine, const struct ica_feed *feed)
{
    struct ica_sorted_files *sorted = &self->files;
    size_t most = feed->found.n_items + sorted->found.n_items;
    struct joint_list list = {ica_scratch_array(&sorted->memory, most, sizeof *list.files),
                              ica_scratch_array(&sorted->memory, most, sizeof *list.folders),
                              ica_scratch_array(&sorted->memory, most, sizeof *list.origins), 0};
    for (size_t i = 0; i < feed->found.n_items && list.origins; i++) {
        if (self->there.presences[i] == ICA_IS_NEW &&
            ica_feed_takes(feed, engine, &feed->found.items[i])) {
            add_to_list(&list, &feed->found, i, ICA_NOISE);
        }
    }
    self->n_new = list.n;
    for (size_t i = 0; i < sorted->found.n_items && list.origins; i++) {
        if (!sorted->found.items[i].is_ignored) {
            add_to_list(&list, &sorted->found, i, sorted->folder_of[i]);
        }
    }
    return list;
}

static enum ica_status run_jointly(struct ica_sorted_target *self, const struct joint_list *list,
                                   const struct ica_engine *engine,
                                   const struct ica_settings *settings,
                                   const struct ica_learnt_classes *classes,
                                   struct ica_progress *progress, struct ica_error *err)
{
    struct ica_settings unlimited = *settings; /* examples do not count towards --max-images */
    struct ica_feed feed = {0};
    struct ica_run *run = NULL;
    struct ica_sorted_files *files = &self->files;
    bool *is_users = ica_scratch_array(&files->memory, files->n_folders, sizeof *is_users);
    if (settings->dry_run) {
        self->kinds = ica_scratch_array(&files->memory, files->n_folders, sizeof *self->kinds);
    }
    const struct ica_target_folders target = {files->n_folders, is_users, self->kinds};
    if (files->memory.failed) {
        return ica_error_nomem(err, "the folders");
    }
    for (size_t i = 0; i < target.n; i++) {
        is_users[i] = self->is_examples || number_length(ica_path_name(files->folders[i])) == 0;
    }
    unlimited.max_images = ICA_MAX_IMAGES;
    ica_progress_init(progress, engine->clock, list->n, settings->quiet);
    enum ica_status status = ica_feed_list(&feed, &unlimited, list->files, list->n, err);
    status = status ? status
                    : ica_cluster_run_open(&run, engine, &unlimited, 0, &feed.files,
                                           &progress->monitor, err);
    if (!status) {
        ica_run_set_classes(run, classes);
        ica_run_set_extras(run, (struct ica_run_extras){.fills_folders = true});
        ica_run_expect(run, &settings->grouping, list->n);
        status = ica_feed_run(&feed, engine, run, err);
    }
    if (!status && feed.n_names < list->n) {
        status = ica_error_set(err, ICA_ECONFLICT, "The files are changing. Try again later.");
    }
    status = status ? status
                    : ica_run_choose_folders(run, &settings->grouping, list->folders, &target,
                                             &self->joint, err);
    ica_run_close(run);
    ica_feed_clear(&feed);
    ica_progress_erase(progress);
    return status;
}

/* A category or class goes to the folder of its name, if there is one. */
static enum ica_status prefer_namesakes(const struct ica_sorted_target *self,
                                        const struct joint_list *list, const char *into,
                                        struct ica_error *err)
{
    const struct ica_result *joint = &self->joint;
    enum ica_status status = ICA_OK;
    for (size_t c = 0; c < joint->clustering.n_clusters && joint->descriptions && !status; c++) {
        const struct ica_cluster *cluster = &joint->clustering.clusters[c];
        const char *text = joint->descriptions[c].text;
        struct ica_folder_place place;
        if (cluster->unclustered) {
            continue;
        }
        status = ica_folder_place_find(&place, into, text, err);
        int32_t namesake = status ? ICA_NOISE : find_namesake(&self->files, text, &place);
        for (size_t m = 0; m < cluster->n_members && namesake != ICA_NOISE; m++) {
            list->folders[joint->images[cluster->members[m]].source] = namesake;
        }
    }
    return status;
}

/* An image leaves `unclustered` only for a new folder: it did not fit the existing ones when it was
 * sorted, or the user has taken it out of one. */
static bool is_gathered(const struct ica_sorted_target *self, const struct joint_list *list,
                        size_t i)
{
    return i >= self->n_new && list->folders[i] >= (int32_t)self->files.n_folders;
}

/* Give each input its group. A gathered image is named and reported through the input that it is a
 * copy of, or else becomes an input itself. */
static enum ica_status settle_inputs(struct ica_sorted_target *self, const struct joint_list *list,
                                     struct ica_feed *feed, struct ica_error *err)
{
    struct ica_sorted_files *files = &self->files;
    size_t n = feed->found.n_items;
    self->inputs = ica_scratch_array(&files->memory, n + list->n, sizeof *self->inputs);
    struct ica_sorted_input **originals =
        ica_scratch_array(&files->memory, files->found.n_items, sizeof(struct ica_sorted_input *));
    if (files->memory.failed) {
        return ica_error_nomem(err, "the list of files");
    }
    for (size_t i = 0; i < list->n; i++) {
        if (is_gathered(self, list, i)) {
            files->folder_of[list->origins[i]] = list->folders[i];
        }
    }
    for (size_t i = 0; i < n; i++) {
        size_t copy = self->there.copies[i];
        int32_t folder = copy == ICA_NO_COPY ? ICA_NOISE : files->folder_of[copy];
        self->inputs[i] = (struct ica_sorted_input){folder < 0 ? ICA_NOISE : folder,
                                                    self->there.presences[i], NULL};
        if (copy != ICA_NO_COPY) {
            originals[copy] = &self->inputs[i];
        }
    }
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < list->n && !status; i++) {
        if (i < self->n_new) {
            self->inputs[list->origins[i]].group = list->folders[i];
        } else if (is_gathered(self, list, i)) {
            struct ica_sorted_input *input = originals[list->origins[i]];
            if (!input) {
                input = &self->inputs[n++];
                *input =
                    (struct ica_sorted_input){.group = list->folders[i], .presence = ICA_IS_INSIDE};
                status = ica_feed_add(feed, &list->files[i], err);
            }
            input->gathered = list->files[i].path;
            self->n_gathered++;
        }
    }
    return status;
}

enum ica_status ica_sorted_target_choose(struct ica_sorted_target *self,
                                         const struct ica_engine *engine, struct ica_feed *feed,
                                         const struct ica_learnt_classes *classes,
                                         struct ica_progress *progress, struct ica_error *err)
{
    enum ica_status status = ica_sorted_files_read(&self->files, self->path, feed->settings, err);
    status =
        status ? status
               : ica_sorted_copies_find(&self->there, self->path, &self->files, feed, engine, err);
    if (status) {
        return status;
    }
    const struct joint_list list = list_jointly(self, engine, feed);
    if (!list.origins) {
        return ica_error_nomem(err, "the list of files");
    }
    if (self->n_new > 0) {
        status = run_jointly(self, &list, engine, feed->settings, classes, progress, err);
        status =
            status ? status : prefer_namesakes(self, &list, feed->settings->grouping.into, err);
    }
    return status ? status : settle_inputs(self, &list, feed, err);
}

/* ---- The result ---- */

/* New folders go on with the numbers of the others, if any has one. */
static size_t next_number(const struct ica_sorted_files *files)
{
    size_t next = files->n_folders > 0 ? SIZE_MAX : 0;
    for (size_t i = 0; i < files->n_folders; i++) {
        const char *name = ica_path_name(files->folders[i]);
        size_t number = number_length(name) > 0 ? strtoul(name, NULL, 10) + 1 : 0;
        next = number > 0 && (next == SIZE_MAX || number > next) ? number : next;
    }
    return next;
}

static enum ica_status name_groups(const struct ica_sorted_target *self, const int32_t groups[],
                                   struct ica_result *result, struct ica_error *err)
{
    const struct ica_sorted_files *files = &self->files;
    for (size_t c = 0; c < result->clustering.n_clusters; c++) {
        const struct ica_cluster *cluster = &result->clustering.clusters[c];
        size_t group = (size_t)groups[result->images[cluster->medoid].source];
        if (cluster->unclustered || (group >= files->n_folders && !self->joint.descriptions)) {
            continue;
        }
        const char *name = group < files->n_folders
                               ? ica_sorted_folder_title(files->folders[group])
                               : self->joint.descriptions[group - files->n_folders].text;
        char *text = ica_text_copy_utf8(name, strlen(name));
        if (!text) {
            return ica_error_nomem(err, "the names of the folders");
        }
        ica_description_rename(&result->descriptions[c], text);
        free(text);
    }
    return ICA_OK;
}

enum ica_status ica_sorted_target_finish(struct ica_sorted_target *self, struct ica_run *run,
                                         const struct ica_feed *feed,
                                         const struct ica_grouping_options *options,
                                         struct ica_result *result, struct ica_error *err)
{
    struct ica_sorted_files *files = &self->files;
    int32_t *groups = ica_scratch_array(&files->memory, feed->n_names, sizeof *groups);
    const char **folders = ica_scratch_array(&files->memory, feed->n_names, sizeof *folders);
    const char **gathered = ica_scratch_array(&files->memory, feed->n_names, sizeof *gathered);
    enum ica_presence *presences =
        ica_scratch_array(&files->memory, feed->n_names, sizeof *presences);
    if (files->memory.failed) {
        return ica_error_nomem(err, "the list of files");
    }
    for (size_t i = 0, file = 0; i < feed->found.n_items && file < feed->n_names; i++) {
        if (feed->found.items[i].path == feed->names[file]) {
            groups[file] = self->inputs[i].group;
            folders[file] =
                (size_t)groups[file] < files->n_folders ? files->folders[groups[file]] : NULL;
            gathered[file] = self->inputs[i].gathered;
            presences[file++] = self->inputs[i].presence;
        }
    }
    self->additions = (struct ica_additions){.folders = folders,
                                             .presences = presences,
                                             .gaps = self->there.gaps,
                                             .n_gaps = self->there.n_gaps,
                                             .gathered = gathered,
                                             .next_number = next_number(files)};
    size_t n_groups = files->n_folders + self->joint.clustering.n_clusters;
    enum ica_status status = ica_run_finish_groups(
        run, (struct ica_known_groups){.of = groups, .n = n_groups}, options, result, err);
    return status ? status : name_groups(self, groups, result, err);
}

static void tell_kinds(const struct ica_sorted_target *self)
{
    for (size_t folder = 0; folder < self->files.n_folders && self->kinds; folder++) {
        const struct ica_folder_kinds *kinds = &self->kinds[folder];
        if (kinds->n > 0) {
            ica_complain(
                "the folder \"%s\" holds several kinds of images: %s; %s%s%s. To split it, "
                "move it out of %.300s, and sort its images into that again",
                self->files.folders[folder], kinds->names[0], kinds->names[1],
                kinds->n > 2 ? "; " : "", kinds->names[2], self->path);
        }
    }
}

void ica_sorted_target_tell(const struct ica_sorted_target *self)
{
    tell_kinds(self);
    size_t n = self->n_gathered;
    if (self->is_sorted && self->n_new == 0) {
        ica_complain("no image is new, so nothing was grouped again. To sort them another way, "
                     "choose another folder than %.300s",
                     self->path);
    } else if (n > 0) {
        ica_complain("new folders also take %zu image%s from %.300s/" ICA_UNCLUSTERED_FOLDER, n,
                     ica_plural(n), self->path);
    }
}

void ica_sorted_target_clear(struct ica_sorted_target *self)
{
    ica_sorted_copies_clear(&self->there);
    ica_sorted_files_clear(&self->files);
    ica_result_clear(&self->joint);
}
