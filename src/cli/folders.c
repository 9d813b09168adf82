/* SPDX-License-Identifier: Apache-2.0 */
/* Sorting the images into folders. All names are relative to descriptors of folders that were just
 * made, and files are only ever created, so nothing outside of them can be touched. */
#include "cli/folders.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/text.h"
#include "cli/console.h"
#include "cli/copies/copy_folder.h"
#include "cli/copies/copy_report.h"
#include "cli/copies/copy_target.h"
#include "cli/interrupt.h"
#include "exports/confined_path.h"
#include "exports/copy_file.h"
#include "exports/moves/shot_moves.h"

#define MAX_NAMED 10
#define STAGE     "copying"

struct ica_folders ica_folders_wanted(const struct ica_settings *settings,
                                      struct ica_progress *progress)
{
    bool link = *settings->link_to;
    bool moves = settings->command == ICA_COMMAND_CLUSTER && *settings->move_to;
    return (struct ica_folders){
        .path = link    ? settings->link_to
                : moves ? settings->move_to
                        : settings->copy_to,
        .link = link,
        .moves = moves,
        .numbered = settings->numbered,
        .is_export = settings->command == ICA_COMMAND_COLLECTIONS,
        .quiet = settings->quiet,
        .progress = progress,
    };
}

/* ---- Filling ---- */

struct filling {
    const struct ica_folders *folders;
    const struct ica_folder_plan *plan; /* NULL: `files` go directly into the target */
    const char *const *files;
    const struct ica_companions *companions;
    int root;
    int mark;
    struct ica_copy_report report;
    size_t n_files; /* images and videos */
    size_t n_placed;
    bool is_wary; /* there may be no room left */
    /* Nothing is put anywhere: what is there is only compared with what would be there. */
    bool is_rehearsal;
    size_t n_there;
    size_t n_expected; /* of those */
};

static bool is_adding(const struct filling *filling)
{
    return filling->plan && filling->plan->sources.additions;
}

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
    enum ica_status status = has_room(filling, path)
                                 ? ica_copy_file(path, filling->folders->link, folder->fd, name,
                                                 &ica_interrupt_monitor, &failure)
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
    bool goes_on =
        progress ? ica_monitor_step(&progress->monitor, STAGE, filling->n_placed, filling->n_files)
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
    size_t n_failed = filling->report.n_failed;
    for (size_t k = 0; k < set.n && !status; k++) {
        /* Later runs skip a photo that is in a sorted folder, so there it must come last. */
        size_t i = is_adding(filling) ? set.n - 1 - k : k;
        filling->report.n_files += 1;
        if (i == 0 && filling->report.n_failed > n_failed) {
            break;
        }
        if (!names.is_there[i]) {
            const char *known_as = !upload  ? set.paths[i]
                                   : i == 0 ? upload->name
                                            : upload->sidecar_name;
            status = folder->n_numbered ? ICA_OK
                                        : ica_copy_report_name(&filling->report, known_as, shown,
                                                               names.names[i], err);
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
        return place_set(filling, folder, shown, ica_related_files_of(filling->companions, path),
                         NULL, err);
    }
    struct ica_upload_files files;
    struct ica_error failure = {0};
    enum ica_status status = ica_upload_open(upload, !filling->is_rehearsal, &files, &failure);
    if (!status) {
        status =
            place_set(filling, folder, shown,
                      ica_upload_set(upload, files.image.path, files.sidecar.path), upload, err);
    } else if (status == ICA_EBUSY) { /* the bucket is down: the other images would fail too */
        (void)ica_error_set(err, status, "%s", failure.text);
    } else {
        status = filling->is_rehearsal ? ICA_OK : fail_photo(filling, upload->name, &failure, err);
    }
    ica_upload_files_close(&files);
    return status;
}

/* Move an image of the target, and what belongs to it, into the folder that is called `shown`. */
static enum ica_status gather_photo(struct filling *filling, struct ica_copy_folder *folder,
                                    const char *shown, const char *path, struct ica_error *err)
{
    const struct ica_photo_set set = ica_related_files_of(filling->companions, path);
    struct ica_photo_moves moves = {.monitor = &ica_interrupt_monitor};
    struct ica_moved_shot shot = {.stamp = ica_file_stamp(path)};
    struct ica_copy_names names;
    struct ica_error failure = {0};
    enum ica_status status = ica_copy_folder_name(folder, &set, &names, err);
    for (size_t i = 0; i < set.n && !status; i++) {
        char to[PATH_MAX + 3 * ICA_NAME_SIZE];
        (void)snprintf(to, sizeof to, "%.*s/%s/%s", PATH_MAX - 1, filling->folders->path, shown,
                       names.names[i]);
        status = ica_shot_add(&shot, ica_text_copy(set.paths[i]), ica_text_copy(to), "", err);
    }
    if (!status && ica_shot_move(&moves, &shot, &failure)) {
        status = fail_photo(filling, path, &failure, err);
    }
    filling->n_placed += moves.n_photos;
    ica_shot_clear(&shot);
    return status;
}

/* The names in an open folder that is being compared. */
static enum ica_status count_names(struct filling *filling, const struct ica_copy_folder *folder,
                                   struct ica_error *err)
{
    struct ica_target_contents contents;
    enum ica_status status = ica_target_look_into(folder->fd, &contents, err);
    filling->n_there += status ? 0 : contents.n;
    return status;
}

/* The folder of a group or a theme. */
struct subfolder {
    struct ica_copy_folder folder;
    char shown[2 * ICA_NAME_SIZE]; /* its path in the target */
    struct ica_error failure;      /* why it cannot be opened; each of its photos then fails */
    bool is_absent;                /* in a rehearsal, which creates nothing */
};

/* Open `name` in the folder of a theme, or in the target if that is NULL. `out->folder` is to be
 * closed in any case. */
static void open_subfolder(const struct filling *filling, const struct subfolder *theme,
                           const char *name, struct subfolder *out)
{
    int parent = theme ? theme->folder.fd : filling->root;
    *out = (struct subfolder){.folder.fd = -1};
    (void)snprintf(out->shown, sizeof out->shown, "%.*s%s%s", ICA_NAME_SIZE - 1,
                   theme ? theme->shown : "", theme ? "/" : "", name);
    out->is_absent = filling->is_rehearsal && faccessat(parent, name, F_OK, 0);
    if (out->is_absent) {
        return;
    }
    if (theme && theme->failure.status) {
        out->failure = theme->failure;
        return;
    }
    out->failure.status =
        ica_copy_folder_open(&out->folder, parent, name, filling->folders->link, &out->failure);
}

static enum ica_status count_subfolder(struct filling *filling, const struct subfolder *subfolder,
                                       struct ica_error *err)
{
    if (!filling->is_rehearsal || subfolder->is_absent || subfolder->failure.status) {
        return ICA_OK;
    }
    filling->n_expected++;
    return count_names(filling, &subfolder->folder, err);
}

/* Whether a planned folder before `f` lies in the folder `path`. */
static bool is_earlier_parent(const struct ica_folder_plan *plan, size_t f, const char *path)
{
    size_t length = strlen(path);
    while (f-- > 0) {
        const char *other = plan->folders[f].theme;
        if (strncmp(other, path, length) == 0 && (!other[length] || other[length] == '/')) {
            return true;
        }
    }
    return false;
}

/* Count each folder above planned folder `f` once, however many groups it has. */
static enum ica_status count_parents(struct filling *filling, size_t f, struct ica_error *err)
{
    char path[ICA_NAME_SIZE];
    memcpy(path, filling->plan->folders[f].theme, sizeof path);
    enum ica_status status = ICA_OK;
    while (*path && !status && !is_earlier_parent(filling->plan, f, path)) {
        struct subfolder parent;
        open_subfolder(filling, NULL, path, &parent);
        status = count_subfolder(filling, &parent, err);
        ica_copy_folder_close(&parent.folder);
        char *slash = strrchr(path, '/');
        *(slash ? slash : path) = '\0';
    }
    return status;
}

static enum ica_status place_in(struct filling *filling, struct subfolder *group,
                                const struct ica_planned_file *file, struct ica_error *err)
{
    if (group->is_absent || (filling->is_rehearsal && group->failure.status)) {
        return ICA_OK;
    }
    if (group->failure.status) {
        return fail_photo(filling, file->path, &group->failure, err);
    }
    return file->is_gathered
               ? gather_photo(filling, &group->folder, group->shown, file->path, err)
               : place_photo(filling, &group->folder, group->shown, file->path, file->upload, err);
}

static enum ica_status fill_group(struct filling *filling, const struct subfolder *theme,
                                  const struct ica_planned_folder *planned, struct ica_error *err)
{
    struct subfolder group;
    open_subfolder(filling, theme, planned->name, &group);
    enum ica_status status = count_subfolder(filling, &group, err);
    group.folder.n_numbered = filling->folders->numbered ? planned->n_files : 0;
    for (size_t i = 0; i < planned->n_files && !status; i++) {
        group.folder.position = i + 1;
        status = place_in(filling, &group, &planned->files[i], err);
    }
    ica_copy_folder_close(&group.folder);
    return status;
}

static enum ica_status fill_groups(struct filling *filling, struct ica_error *err)
{
    struct subfolder theme = {.folder.fd = -1};
    enum ica_status status = ICA_OK;
    for (size_t f = 0; f < filling->plan->n_folders && !status; f++) {
        const struct ica_planned_folder *planned = &filling->plan->folders[f];
        if (*planned->theme && strcmp(planned->theme, theme.shown) != 0) {
            ica_copy_folder_close(&theme.folder);
            open_subfolder(filling, NULL, planned->theme, &theme);
            status = filling->is_rehearsal ? count_parents(filling, f, err) : ICA_OK;
        }
        if (!status) {
            status = fill_group(filling, *planned->theme ? &theme : NULL, planned, err);
        }
    }
    ica_copy_folder_close(&theme.folder);
    return status;
}

static enum ica_status fill_root(struct filling *filling, struct ica_error *err)
{
    struct ica_copy_folder folder;
    enum ica_status status =
        ica_copy_folder_open(&folder, filling->root, ".", filling->folders->link, err);
    for (size_t i = 0; i < filling->n_files && !status; i++) {
        status = place_photo(filling, &folder, "", filling->files[i], NULL, err);
    }
    ica_copy_folder_close(&folder);
    return status;
}

/* A copy has the date of its original, so a later date shows that the user has edited the copy. The
 * target then lacks nothing new. */
static enum ica_status report_other_version(struct filling *filling,
                                            const struct ica_related_gap *gap,
                                            struct ica_error *err)
{
    struct ica_error failure = {0};
    if (ica_file_stamp(gap->target).mtime_ns <= ica_file_stamp(gap->source).mtime_ns) {
        (void)ica_error_set(
            &failure, ICA_ECONFLICT,
            "It differs from %.300s, which is not overwritten. Delete that to get it copied.",
            gap->target);
        return ica_copy_report_failure(&filling->report, gap->source, &failure, err);
    }
    if (!filling->folders->quiet) {
        ica_complain("%s differs from the newer %s, which is kept", gap->source, gap->target);
    }
    return ICA_OK;
}

/* Give an image that was copied earlier a related file that it lacks. */
static enum ica_status fill_gap(struct filling *filling, const struct ica_related_gap *gap,
                                struct ica_error *err)
{
    filling->report.n_files++;
    if (gap->differs) {
        return report_other_version(filling, gap, err);
    }
    if (ica_path_exists(gap->target)) { /* it has just come with another image */
        return ICA_OK;
    }
    struct ica_error failure = {0};
    const struct ica_copy_folder folder = {.fd = ica_parent_folder_open(gap->target)};
    bool is_refused = folder.fd < 0 ? ica_error_set_errno(&failure, errno)
                                    : ica_path_check_outside_library(gap->target, &failure);
    enum ica_status status =
        is_refused ? ica_copy_report_failure(&filling->report, gap->source, &failure, err)
                   : place_file(filling, &folder, gap->source, ica_path_name(gap->target), err);
    ica_file_release(folder.fd);
    return status;
}

static enum ica_status fill(struct filling *filling, struct ica_error *err)
{
    enum ica_status status = filling->plan ? fill_groups(filling, err) : fill_root(filling, err);
    const struct ica_additions *additions = filling->plan ? filling->plan->sources.additions : NULL;
    for (size_t i = 0; additions && i < additions->n_gaps && !status; i++) {
        status = fill_gap(filling, &additions->gaps[i], err);
    }
    return status;
}

/* Whether the folder may be filled: it holds nothing but what this command would put there now. */
static enum ica_status check_contents(struct filling *filling, struct ica_error *err)
{
    struct ica_target_contents contents;
    enum ica_status status = ica_target_look_into(filling->root, &contents, err);
    if (status || contents.n == 0) {
        return status;
    }
    filling->is_rehearsal = true;
    filling->n_there = contents.n;
    status = fill(filling, err);
    filling->is_rehearsal = false;
    if (status || filling->n_there == filling->n_expected) {
        return status;
    }
    const char *strays =
        "files that this command would not create, such as copies of photos that have changed";
    if (contents.is_unfinished && !filling->folders->is_export) {
        ica_complain("Folder %.300s contains %s. They stay there.", filling->folders->path, strays);
        return ICA_OK;
    }
    return ica_error_set(err, ICA_EINVALID,
                         "It is not empty, and contains %s. Choose a new or empty folder.", strays);
}

/* ---- From the first file to the last ---- */

static enum ica_status begin(struct filling *filling, struct ica_error *err)
{
    ica_copy_report_init(&filling->report);
    filling->report.n_of_before = filling->plan ? filling->plan->n_there : 0;
    filling->report.n_files = filling->report.n_of_before;
    filling->root = open(filling->folders->path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    enum ica_status status = filling->root < 0 ? ica_error_set_errno(err, errno) : ICA_OK;
    bool resumes = !status && faccessat(filling->root, ICA_UNFINISHED_MARK, F_OK, 0) == 0;
    if (resumes) { /* partial files may only be removed under the lock */
        status = ica_target_claim(filling->root, &filling->mark, err);
    }
    if (resumes && !status) {
        ica_copy_clean(filling->root);
    }
    status = status || is_adding(filling) ? status : check_contents(filling, err);
    status = status || resumes ? status : ica_target_claim(filling->root, &filling->mark, err);
    return status ? ica_error_prefix(err, status, "Folder %.300s: ", filling->folders->path)
                  : ICA_OK;
}

/* Say on stderr how many went with an event, and name those that fit none; these are in the folder
 * `others`, or were left out if that is NULL. */
static void report_videos(const struct ica_video_files *videos, const char *others)
{
    size_t n_matched = ica_video_files_first(videos, ICA_NO_EVENT);
    size_t n = videos->n - n_matched;
    if (n_matched > 0) {
        ica_complain("%zu %s", n_matched,
                     n_matched == 1 ? "video went with its event"
                                    : "videos went with their events");
    }
    const char *subject = n == 1 ? "video matches" : "videos match";
    const char *verb = n == 1 ? "is" : "are";
    if (n > 0 && others) {
        ica_complain("%zu %s no event and %s in \"%s\":", n, subject, verb, others);
    } else if (n > 0) {
        ica_complain("%zu %s no visible event and %s left out:", n, subject, verb);
    }
    for (size_t i = 0; i < n && i < MAX_NAMED; i++) {
        ica_complain("  %s", videos->items[n_matched + i].path);
    }
    if (n > MAX_NAMED) {
        ica_complain("  and %zu more", n - MAX_NAMED);
    }
}

/* Tell how it went, unless the work was ended by `status`, and release everything. */
static enum ica_status end(struct filling *filling, enum ica_status status, struct ica_error *err)
{
    const struct ica_folders *folders = filling->folders;
    if (folders->progress) {
        ica_progress_erase(folders->progress);
    }
    if (!status && !folders->quiet && filling->plan) {
        const struct ica_folder_plan *plan = filling->plan;
        report_videos(&plan->videos,
                      plan->sources.withheld.n_hidden > 0 ? NULL : ICA_OTHER_VIDEOS_FOLDER);
        if (plan->sources.by_theme && !plan->has_themes && !is_adding(filling)) {
            ica_complain("These groups have no themes, so their folders are not nested.");
        }
    }
    if (!status) {
        status = ica_copy_report_tell(&filling->report, folders->path, folders->quiet, err);
        if (!status) {
            (void)unlinkat(filling->root, ICA_UNFINISHED_MARK, 0);
        }
    }
    ica_copy_report_clear(&filling->report);
    ica_file_release(filling->mark);
    ica_file_release(filling->root);
    return status;
}

static enum ica_status run(struct filling *filling, struct ica_error *err)
{
    filling->mark = -1;
    enum ica_status status = begin(filling, err);
    return end(filling, status ? status : fill(filling, err), err);
}

enum ica_status ica_folders_fill(const struct ica_folders *folders,
                                 const struct ica_folder_plan *plan, struct ica_error *err)
{
    struct filling filling = {.folders = folders,
                              .plan = plan,
                              .companions = &plan->companions,
                              .n_files = plan->n_files};
    return run(&filling, err);
}

enum ica_status ica_folder_fill(const struct ica_folders *folders, const char *const files[],
                                size_t n, struct ica_error *err)
{
    struct ica_companions companions = {0};
    struct filling filling = {
        .folders = folders, .files = files, .companions = &companions, .n_files = n};
    enum ica_status status = ica_companions_find(&companions, files, n, err);
    status = status ? status : run(&filling, err);
    ica_companions_clear(&companions);
    return status;
}
