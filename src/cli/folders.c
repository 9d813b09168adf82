/* SPDX-License-Identifier: Apache-2.0 */
/* Sorting the images into folders. All names are relative to descriptors of folders that were just
 * made, and files are only ever created, so nothing outside of them can be touched. */
#include "cli/folders.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"
#include "cli/console.h"
#include "cli/copies/companions.h"
#include "cli/copies/copy_file.h"
#include "cli/copies/copy_folder.h"
#include "cli/copies/copy_report.h"
#include "cli/copies/event_folders.h"
#include "cli/copies/video_files.h"
#include "cli/interrupt.h"
#include "domain/themes/contents.h"
#include "support/files/system_folder.h"

#define OTHER_VIDEOS "other videos"
#define MIN_DIGITS   2 /* of a group's number */
#define STAGE        "copying"
#define MARK         ".image-cluster-ai.unfinished"
#define MARK_TEXT                                                                                  \
    "image-cluster-ai is filling this folder, or was stopped while it did: the same command goes " \
    "on.\nAt the end this file is deleted.\n"

/* ---- Before the work --------------------------------------------------------------------------
 */

struct ica_folders ica_folders_wanted(const struct ica_settings *settings,
                                      struct ica_progress *progress)
{
    bool link = *settings->link_to;
    return (struct ica_folders){
        .path = link ? settings->link_to : settings->copy_to,
        .link = link,
        .by_theme = settings->theme_folders,
        .quiet = settings->quiet,
        .progress = progress,
    };
}

/* What a folder holds, but for what systems put into each. */
struct contents {
    size_t n;
    bool is_unfinished;
    bool is_grouped; /* nothing but what may be folders of groups or themes */
};

static bool is_nothing(const char *name)
{
    return strcmp(name, ".") == 0 || strcmp(name, "..") == 0 || strcmp(name, ".DS_Store") == 0 ||
           ica_is_system_folder(name);
}

/* Whether ica_folders_fill() makes such names. */
static bool is_group_name(const char *name)
{
    size_t n_digits = strspn(name, "0123456789");
    return strcmp(name, ICA_UNCLUSTERED_FOLDER) == 0 || strcmp(name, OTHER_VIDEOS) == 0 ||
           ica_is_event_folder_name(name) ||
           (n_digits >= MIN_DIGITS && (!name[n_digits] || name[n_digits] == ' '));
}

static bool is_group_folder(int parent, const char *name)
{
    (void)parent;
    return is_group_name(name);
}

static enum ica_status look_into(int parent, const char *path,
                                 bool (*is_ours)(int parent, const char *name),
                                 struct contents *out, struct ica_error *err)
{
    *out = (struct contents){.is_grouped = true};
    int fd = openat(parent, path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    DIR *folder = fd < 0 ? NULL : fdopendir(fd);
    if (!folder) {
        enum ica_status status = ica_error_set_errno(err, errno);
        (void)(fd < 0 || close(fd));
        return status;
    }
    for (struct dirent *entry = readdir(folder); entry; entry = readdir(folder)) {
        if (strcmp(entry->d_name, MARK) == 0) {
            out->is_unfinished = true;
        } else if (!is_nothing(entry->d_name)) {
            out->n++;
            out->is_grouped = out->is_grouped && is_ours(fd, entry->d_name);
        }
    }
    (void)closedir(folder);
    return ICA_OK;
}

/* A theme can have any name, so its folder is recognised by the groups in it. */
static bool is_group_or_theme_folder(int parent, const char *name)
{
    struct contents contents;
    return is_group_name(name) || (!look_into(parent, name, is_group_folder, &contents, NULL) &&
                                   contents.n > 0 && contents.is_grouped);
}

/* Create the folder and its parents where they are missing, and see what it holds. */
static enum ica_status make_target(const char *path, struct contents *contents,
                                   struct ica_error *err)
{
    char copy[PATH_MAX];
    (void)snprintf(copy, sizeof copy, "%s", path);
    ica_file_make_folders(copy);
    enum ica_status status =
        mkdir(path, 0777) == 0 || errno == EEXIST
            ? look_into(AT_FDCWD, path, is_group_or_theme_folder, contents, err)
            : ica_error_set_errno(err, errno);
    return status ? ica_error_prefix(err, status, "Folder %.300s: ", path) : ICA_OK;
}

static enum ica_status refuse_target(const char *path, struct ica_error *err)
{
    return ica_error_set(err, ICA_EINVALID,
                         "Folder %.300s is not empty. Choose a new or empty folder.", path);
}

enum ica_status ica_folders_prepare(const char *path, bool in_groups, struct ica_error *err)
{
    struct contents contents = {0};
    enum ica_status status = make_target(path, &contents, err);
    return status || contents.n == 0 || contents.is_unfinished || !in_groups || contents.is_grouped
               ? status
               : refuse_target(path, err);
}

enum ica_status ica_folders_prepare_empty(const char *path, struct ica_error *err)
{
    struct contents contents = {0};
    enum ica_status status = make_target(path, &contents, err);
    return status || contents.n == 0 ? status : refuse_target(path, err);
}

/* ---- Names of the groups' folders -------------------------------------------------------------
 */

/* Digits of the largest group's number. */
static int number_width(const struct ica_result *result)
{
    int width = MIN_DIGITS;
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

void ica_folder_name(const struct ica_result *result, size_t c, char name[ICA_FOLDER_NAME_SIZE])
{
    if (result->clustering.clusters[c].unclustered) {
        (void)snprintf(name, ICA_FOLDER_NAME_SIZE, ICA_UNCLUSTERED_FOLDER);
        return;
    }
    const char *text = result->descriptions[c].text;
    char safe[ICA_NAME_SIZE];
    ica_portable_text(safe, text, ica_text_cut(text, ICA_MAX_FOLDER_TEXT));
    (void)snprintf(name, ICA_FOLDER_NAME_SIZE, "%0*zu%s%.*s", number_width(result),
                   ica_result_group_number(result, c), *text ? " " : "",
                   (int)ica_text_cut(safe, ICA_MAX_FOLDER_TEXT), safe);
    name[ica_name_length(name, strlen(name))] = 0;
}

/* Users can rename a theme, and no number stands before its name. So "_" goes before one that would
 * be hidden, lead out of the target, or mean something to a system. */
static void theme_folder_name(const char *theme, char name[ICA_NAME_SIZE])
{
    char safe[ICA_NAME_SIZE];
    ica_portable_text(safe, theme, strlen(theme));
    safe[ica_name_length(safe, ica_text_cut(safe, ICA_MAX_FOLDER_TEXT))] = 0;
    bool is_special =
        !*safe || *safe == '.' || ica_is_device_name(safe) || ica_is_system_folder(safe);
    (void)snprintf(name, ICA_NAME_SIZE, "%s%.*s", is_special ? "_" : "", ICA_MAX_FOLDER_TEXT, safe);
}

/* ---- Filling ----------------------------------------------------------------------------------
 */

struct filling {
    const struct ica_folders *folders;
    const struct ica_result *result; /* NULL: all files go into one folder */
    const char *const *files;
    int root;
    int mark;
    struct ica_companions companions;
    struct ica_event_folder *events; /* owned; one per cluster, or NULL if these are no events */
    struct ica_contents themes;      /* empty unless the folders are nested */
    struct ica_video_files videos;
    struct ica_copy_report report;
    size_t n_placed; /* images and videos, of those below */
    size_t n_images;
    size_t n_videos; /* that are copied: the first ones of `videos` */
    bool is_wary;    /* there may be no room left */
    /* Nothing is put anywhere: what is there is only compared with what would be there. */
    bool is_rehearsal;
    size_t n_there;
    size_t n_expected; /* of those */
};

/* After a failure that a full disk may have caused, what has no room is not written in vain. */
static bool has_room(const struct filling *filling, const char *path)
{
    struct stat facts;
    struct statvfs system;
    return !filling->is_wary || filling->folders->link || stat(path, &facts) ||
           fstatvfs(filling->root, &system) || system.f_frsize == 0 ||
           (uint64_t)facts.st_size / system.f_frsize < system.f_bavail;
}

/* Put one file into the folder; that it fails ends nothing. */
static enum ica_status place_file(struct filling *filling, const struct ica_copy_folder *folder,
                                  const char *path, const char *name, struct ica_error *err)
{
    struct ica_error failure = {0};
    enum ica_status status = has_room(filling, path) ? ica_copy_file(path, filling->folders->link,
                                                                     folder->fd, name, &failure)
                                                     : ica_error_set_errno(&failure, ENOSPC);
    filling->is_wary = filling->is_wary || status == ICA_EIO || status == ICA_EFULL;
    if (status == ICA_ECANCELLED) {
        return ica_error_set(err, status, "%s", failure.text);
    }
    return status ? ica_copy_report_failure(&filling->report, path, &failure, err) : ICA_OK;
}

static enum ica_status go_on(struct filling *filling, struct ica_error *err)
{
    const struct ica_progress *progress = filling->folders->progress;
    bool goes_on = progress ? ica_monitor_step(&progress->monitor, STAGE, filling->n_placed,
                                               filling->n_images + filling->n_videos)
                            : !ica_interrupted();
    return goes_on ? ICA_OK : ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
}

/* The photo, or the folder of its group, cannot be had: the next one has its turn. */
static enum ica_status fail_photo(struct filling *filling, const char *path,
                                  const struct ica_error *failure, struct ica_error *err)
{
    filling->n_placed++;
    filling->report.n_files++;
    return ica_copy_report_failure(&filling->report, path, failure, err);
}

static const struct ica_upload *upload_of(const struct filling *filling, size_t file)
{
    return filling->folders->uploads ? &filling->folders->uploads[file] : NULL;
}

static enum ica_status place_set(struct filling *filling, struct ica_copy_folder *folder,
                                 const char *shown, struct ica_photo_set set,
                                 const struct ica_upload *upload, struct ica_error *err)
{
    struct ica_copy_names names;
    enum ica_status status = go_on(filling, err);
    if (!status) {
        status = ica_copy_folder_name(folder, &set, &names, err);
    }
    if (status || filling->is_rehearsal) {
        filling->n_expected += status ? 0 : names.n_of_before;
        return status;
    }
    filling->n_placed++;
    filling->report.n_of_before += names.n_of_before;
    for (size_t i = 0; i < set.n && !status; i++) {
        filling->report.n_files += 1;
        if (!names.is_there[i]) {
            const char *known_as = !upload  ? set.paths[i]
                                   : i == 0 ? upload->name
                                            : upload->sidecar_name;
            status = ica_copy_report_name(&filling->report, known_as, shown, names.names[i], err);
            status =
                status ? status : place_file(filling, folder, set.paths[i], names.names[i], err);
        }
    }
    return status;
}

/* Put an image or a video, and what belongs to it, into the folder that is called `shown` in the
 * target. */
static enum ica_status place_photo(struct filling *filling, struct ica_copy_folder *folder,
                                   const char *shown, const char *path,
                                   const struct ica_upload *upload, struct ica_error *err)
{
    if (!upload) {
        return place_set(filling, folder, shown, ica_related_files_of(&filling->companions, path),
                         NULL, err);
    }
    struct ica_upload_files files;
    struct ica_error failure = {0};
    enum ica_status status = ica_upload_open(upload, !filling->is_rehearsal, &files, &failure);
    if (!status) {
        struct ica_photo_set set = ica_photo_set_of_upload(
            upload->name, files.image.path, upload->sidecar_name, files.sidecar.path);
        set.identities[0] = upload->image->sha256;
        set.identities[1] = upload->image->sidecar.sha256;
        status = place_set(filling, folder, shown, set, upload, err);
    } else if (status == ICA_EBUSY) { /* the bucket is down: the other images would fail too */
        (void)ica_error_set(err, status, "%s", failure.text);
    } else {
        status = filling->is_rehearsal ? ICA_OK : fail_photo(filling, upload->name, &failure, err);
    }
    ica_upload_files_close(&files);
    return status;
}

/* The names in an open folder that is being compared. */
static enum ica_status count_names(struct filling *filling, const struct ica_copy_folder *folder,
                                   struct ica_error *err)
{
    struct contents contents;
    enum ica_status status = look_into(folder->fd, ".", is_group_folder, &contents, err);
    filling->n_there += status ? 0 : contents.n;
    return status;
}

/* From `first` to `end` - 1. */
struct range {
    size_t first;
    size_t end;
};

/* The folder of a group or a theme. */
struct subfolder {
    struct ica_copy_folder folder;
    char shown[2 * ICA_NAME_SIZE]; /* its path in the target */
    struct ica_error failure;      /* why it cannot be opened; each of its photos then fails */
    bool is_absent;                /* in a rehearsal, which creates nothing */
};

/* Open `name` in the folder of a theme, or in the target if that is NULL. `out->folder` is to be
 * closed in any case. */
static enum ica_status open_subfolder(struct filling *filling, const struct subfolder *theme,
                                      const char *name, struct subfolder *out,
                                      struct ica_error *err)
{
    int parent = theme ? theme->folder.fd : filling->root;
    *out = (struct subfolder){.folder.fd = -1};
    (void)snprintf(out->shown, sizeof out->shown, "%.*s%s%s", ICA_NAME_SIZE - 1,
                   theme ? theme->shown : "", theme ? "/" : "", name);
    out->is_absent = filling->is_rehearsal && faccessat(parent, name, F_OK, 0);
    if (out->is_absent) {
        return ICA_OK;
    }
    if (theme && theme->failure.status) {
        out->failure = theme->failure;
        return ICA_OK;
    }
    out->failure.status =
        ica_copy_folder_open(&out->folder, parent, name, filling->folders->link, &out->failure);
    if (!filling->is_rehearsal || out->failure.status) {
        return ICA_OK;
    }
    filling->n_expected++;
    return count_names(filling, &out->folder, err);
}

static enum ica_status place_in(struct filling *filling, struct subfolder *group, const char *path,
                                const struct ica_upload *upload, struct ica_error *err)
{
    if (group->is_absent) {
        return ICA_OK;
    }
    return group->failure.status
               ? fail_photo(filling, path, &group->failure, err)
               : place_photo(filling, &group->folder, group->shown, path, upload, err);
}

static enum ica_status fill_group(struct filling *filling, const struct subfolder *theme,
                                  const char *name, struct range clusters, struct range videos,
                                  struct ica_error *err)
{
    const struct ica_result *result = filling->result;
    struct subfolder group;
    enum ica_status status = open_subfolder(filling, theme, name, &group, err);
    for (size_t c = clusters.first; c < clusters.end && !status; c++) {
        const struct ica_cluster *cluster = &result->clustering.clusters[c];
        for (size_t m = 0; m < cluster->n_members && !status; m++) {
            size_t file = result->images[cluster->members[m]].source;
            status = place_in(filling, &group, filling->files[file], upload_of(filling, file), err);
        }
    }
    for (size_t v = videos.first; v < videos.end && !status; v++) {
        status = place_in(filling, &group, filling->videos.items[v].path, NULL, err);
    }
    ica_copy_folder_close(&group.folder);
    return status;
}

/* Ungrouped images are left out: they come last, and have one folder in the target. */
static enum ica_status fill_theme(struct filling *filling, const struct ica_listed_theme *theme,
                                  struct ica_taken_names *taken, struct ica_error *err)
{
    const struct ica_cluster *clusters = filling->result->clustering.clusters;
    char name[ICA_NAME_SIZE];
    theme_folder_name(theme->name, name);
    enum ica_status status = ica_taken_names_add_unique(taken, name, err);
    if (status || clusters[theme->clusters[0]].unclustered) {
        return status;
    }
    struct subfolder folder;
    status = open_subfolder(filling, NULL, name, &folder, err);
    for (size_t i = 0; i < theme->n_clusters && !status; i++) {
        size_t c = theme->clusters[i];
        if (!clusters[c].unclustered) {
            ica_folder_name(filling->result, c, name);
            status = fill_group(filling, &folder, name, (struct range){c, c + 1}, (struct range){0},
                                err);
        }
    }
    ica_copy_folder_close(&folder.folder);
    return status;
}

static enum ica_status fill_themes(struct filling *filling, struct ica_error *err)
{
    const struct ica_clustering *clustering = &filling->result->clustering;
    struct ica_taken_names taken = {0};
    char rest_name[ICA_NAME_SIZE] = ICA_UNCLUSTERED_FOLDER;
    enum ica_status status = ica_taken_names_add_unique(&taken, rest_name, err);
    for (size_t t = 0; t < filling->themes.n_themes && !status; t++) {
        status = fill_theme(filling, &filling->themes.themes[t], &taken, err);
    }
    ica_taken_names_clear(&taken);
    struct range rest = {clustering->n_clusters, clustering->n_clusters};
    while (rest.first > 0 && clustering->clusters[rest.first - 1].unclustered) {
        rest.first--;
    }
    return status || rest.first == rest.end
               ? status
               : fill_group(filling, NULL, rest_name, rest, (struct range){0}, err);
}

static enum ica_status fill_groups(struct filling *filling, struct ica_error *err)
{
    const struct ica_clustering *clustering = &filling->result->clustering;
    enum ica_status status = ICA_OK;
    for (size_t c = 0; c < clustering->n_clusters && !status;) {
        size_t next = clustering->clusters[c].unclustered ? clustering->n_clusters : c + 1;
        const struct range videos = {ica_video_files_first(&filling->videos, c),
                                     ica_video_files_first(&filling->videos, next)};
        char numbered[ICA_FOLDER_NAME_SIZE];
        ica_folder_name(filling->result, c, numbered);
        status = fill_group(filling, NULL, filling->events ? filling->events[c].name : numbered,
                            (struct range){c, next}, videos, err);
        c = next;
    }
    const struct range others = {ica_video_files_first(&filling->videos, ICA_NO_EVENT),
                                 filling->n_videos};
    return status || others.first == others.end
               ? status
               : fill_group(filling, NULL, OTHER_VIDEOS, (struct range){0}, others, err);
}

static enum ica_status fill_root(struct filling *filling, struct ica_error *err)
{
    struct ica_copy_folder folder;
    enum ica_status status =
        ica_copy_folder_open(&folder, filling->root, ".", filling->folders->link, err);
    for (size_t i = 0; i < filling->n_images && !status; i++) {
        status = place_photo(filling, &folder, "", filling->files[i], upload_of(filling, i), err);
    }
    ica_copy_folder_close(&folder);
    return status;
}

static enum ica_status fill(struct filling *filling, struct ica_error *err)
{
    if (filling->themes.n_themes > 0) {
        return fill_themes(filling, err);
    }
    return filling->result ? fill_groups(filling, err) : fill_root(filling, err);
}

/* Whether the folder may be filled: it is empty, unfinished, or holds nothing but what the same
 * command has put there. */
static enum ica_status check_contents(struct filling *filling, struct ica_error *err)
{
    struct contents contents;
    enum ica_status status = look_into(filling->root, ".", is_group_folder, &contents, err);
    if (status || contents.n == 0 || contents.is_unfinished) {
        return status;
    }
    filling->is_rehearsal = true;
    filling->n_there = contents.n;
    status = fill(filling, err);
    filling->is_rehearsal = false;
    return status || filling->n_there == filling->n_expected
               ? status
               : ica_error_set(err, ICA_EINVALID,
                               "It is not empty, and contains files that this command would not "
                               "create. Choose a new or empty folder.");
}

/* ---- From the first file to the last ----------------------------------------------------------
 */

/* Leave the mark by which the next run knows that it may go on, and keep other processes out. */
static enum ica_status mark(struct filling *filling, struct ica_error *err)
{
    filling->mark = openat(filling->root, MARK, O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0666);
    if (filling->mark < 0) {
        return ica_error_set_errno(err, errno);
    }
    if (flock(filling->mark, LOCK_EX | LOCK_NB) && errno == EWOULDBLOCK) {
        return ica_error_set(err, ICA_EBUSY, "Another process is writing to it.");
    }
    (void)!ica_file_write_all(filling->mark, MARK_TEXT, strlen(MARK_TEXT), NULL);
    return ICA_OK;
}

/* The videos that belong to no image, whether that is copied or withheld. */
static enum ica_status list_videos(struct filling *filling, const char *const images[],
                                   struct ica_error *err)
{
    const struct ica_withheld_images *withheld = &filling->folders->withheld;
    const char *const *others = (const char *const *)withheld->paths;
    struct ica_video_files *videos = &filling->videos;
    struct ica_companions companions = {0};
    enum ica_status status = ica_video_files_find(videos, filling->folders->found, err);
    if (!status && videos->n > 0) {
        status = ica_companions_find(&companions, others, withheld->n, err);
    }
    if (!status) {
        ica_video_files_drop_companions(videos, &filling->companions, images, filling->n_images);
        ica_video_files_drop_companions(videos, &companions, others, withheld->n);
    }
    ica_companions_clear(&companions);
    return status;
}

/* Find the videos and their events. From then on, `companions` also has their sidecars. */
static enum ica_status add_videos(struct filling *filling, const char *const images[],
                                  const struct ica_capture captures[], struct ica_error *err)
{
    const struct ica_withheld_images *withheld = &filling->folders->withheld;
    const struct ica_event_photos photos = {&filling->result->clustering, captures,
                                            withheld->hidden, withheld->n_hidden};
    struct ica_video_files *videos = &filling->videos;
    enum ica_status status = list_videos(filling, images, err);
    if (status || videos->n == 0) {
        return status;
    }
    status = ica_video_files_match(videos, &photos, filling->folders->takeout, err);
    /* A video that fits no event may be a hidden one's. */
    filling->n_videos =
        withheld->n_hidden > 0 ? ica_video_files_first(videos, ICA_NO_EVENT) : videos->n;
    const char **paths = ica_array_new(filling->n_images + videos->n, sizeof *paths);
    if (!paths) {
        return ica_error_nomem(err, "the list of files");
    }
    for (size_t i = 0; i < filling->n_images + videos->n; i++) {
        paths[i] = i < videos->n ? videos->items[i].path : images[i - videos->n];
    }
    ica_companions_clear(&filling->companions);
    status = status ? status
                    : ica_companions_find(&filling->companions, paths,
                                          filling->n_images + videos->n, err);
    free((void *)paths);
    return status;
}

static enum ica_status plan_events(struct filling *filling, const char *const images[],
                                   struct ica_error *err)
{
    const struct ica_result *result = filling->result;
    struct ica_scratch memory = {0};
    struct ica_capture *captures = ica_result_captures(result, &memory);
    filling->events = ica_array_new(result->clustering.n_clusters, sizeof *filling->events);
    if (!captures || !filling->events) {
        ica_scratch_clear(&memory);
        return ica_error_nomem(err, "the names of the folders");
    }
    enum ica_status status = ica_event_folders_name(result, captures, filling->events, err);
    if (!status && filling->folders->found) {
        status = add_videos(filling, images, captures, err);
    }
    ica_scratch_clear(&memory);
    return status;
}

static enum ica_status begin(struct filling *filling, const char *const images[],
                             struct ica_error *err)
{
    ica_copy_report_init(&filling->report);
    size_t n_local = filling->folders->uploads ? 0 : filling->n_images;
    enum ica_status status = ica_companions_find(&filling->companions, images, n_local, err);
    if (!status && filling->result && ica_clustering_has_events(&filling->result->clustering)) {
        status = plan_events(filling, images, err);
    }
    if (!status && filling->result && filling->folders->by_theme) {
        status = ica_contents_list(filling->result, &filling->themes, err);
    }
    if (status) {
        return status;
    }
    filling->root = open(filling->folders->path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    status = filling->root < 0 ? ica_error_set_errno(err, errno) : check_contents(filling, err);
    if (!status) {
        status = mark(filling, err);
    }
    return status ? ica_error_prefix(err, status, "Folder %.300s: ", filling->folders->path)
                  : ICA_OK;
}

/* Tell how it went, unless the work was ended by `status`, and release everything. */
static enum ica_status end(struct filling *filling, enum ica_status status, struct ica_error *err)
{
    const struct ica_folders *folders = filling->folders;
    if (folders->progress) {
        ica_progress_erase(folders->progress);
    }
    if (!status && !folders->quiet) {
        ica_video_files_report(&filling->videos,
                               folders->withheld.n_hidden > 0 ? NULL : OTHER_VIDEOS);
        if (folders->by_theme && filling->themes.n_themes == 0) {
            ica_complain("These groups have no themes, so their folders are not nested.");
        }
    }
    if (!status) {
        status = ica_copy_report_tell(&filling->report, folders->path, folders->quiet, err);
        if (!status) {
            (void)unlinkat(filling->root, MARK, 0);
        }
    }
    ica_copy_report_clear(&filling->report);
    ica_companions_clear(&filling->companions);
    ica_video_files_clear(&filling->videos);
    ica_contents_clear(&filling->themes);
    free(filling->events);
    if (filling->mark >= 0) {
        (void)close(filling->mark);
    }
    if (filling->root >= 0) {
        (void)close(filling->root);
    }
    return status;
}

static enum ica_status run(struct filling *filling, const char *const images[],
                           struct ica_error *err)
{
    enum ica_status status = begin(filling, images, err);
    return end(filling, status ? status : fill(filling, err), err);
}

enum ica_status ica_folders_fill(const struct ica_folders *folders, const struct ica_result *result,
                                 const char *const files[], struct ica_error *err)
{
    const char **images = ica_array_new(result->n_images, sizeof *images);
    if (!images) {
        return ica_error_nomem(err, "the list of files");
    }
    for (size_t i = 0; i < result->n_images; i++) {
        images[i] = files[result->images[i].source];
    }
    struct filling filling = {.folders = folders,
                              .result = result,
                              .files = files,
                              .n_images = result->n_images,
                              .root = -1,
                              .mark = -1};
    enum ica_status status = run(&filling, images, err);
    free(images);
    return status;
}

enum ica_status ica_folder_fill(const struct ica_folders *folders, const char *const files[],
                                size_t n, struct ica_error *err)
{
    struct filling filling = {
        .folders = folders, .files = files, .n_images = n, .root = -1, .mark = -1};
    return run(&filling, files, err);
}
