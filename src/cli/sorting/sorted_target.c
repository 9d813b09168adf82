/* SPDX-License-Identifier: Apache-2.0 */
/* Adding takes two runs. The first has the new images and examples from the target, and chooses the
 * folders. The second is the usual one over the inputs, so that no report shows the examples; it
 * takes its embeddings from the cache. */
#include "cli/sorting/sorted_target.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "application/collections/naming/group_names.h"
#include "application/runs/categories.h"
#include "application/runs/folder_choice.h"
#include "base/text.h"
#include "cli/cluster_run.h"
#include "cli/folders.h"
#include "exports/confined_path.h"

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
                         strstr(settings->grouping.by, ICA_BY_PERSON);
    if (!*path) {
        return ICA_OK;
    }
    enum ica_target_state state = ica_target_state(path);
    if (has_own_rules) {
        return *settings->move_to && state != ICA_TARGET_EMPTY ? ica_target_refuse(path, err)
                                                               : ICA_OK;
    }
    self->is_examples = is_same_folder(settings->like, path);
    self->is_sorted = self->is_examples || state == ICA_TARGET_SORTED;
    self->is_own = !self->is_examples || state == ICA_TARGET_SORTED;
    for (size_t i = 0; i < settings->n_paths && state != ICA_TARGET_EMPTY; i++) {
        if (is_same_folder(settings->paths[i], path)) {
            return ica_error_set(err, ICA_EINVALID,
                                 "Folder %.300s is not empty, and is also an input. Choose another "
                                 "folder, which may be inside it.",
                                 path);
        }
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

static const char *title_of(const char *folder)
{
    const char *name = ica_path_name(folder);
    size_t n = number_length(name);
    return name + (n > 0 && name[n] ? n + 1 : 0);
}

/* The folder that has the name of a category or class; else `otherwise`. */
static int32_t find_namesake(const struct ica_sorted_files *files, const char *text,
                             int32_t otherwise)
{
    char name[ICA_NAME_SIZE];
    ica_portable_text(name, text, strlen(text));
    for (size_t folder = 0; folder < files->n_folders; folder++) {
        if (strcasecmp(title_of(files->folders[folder]), name) == 0) {
            return (int32_t)folder;
        }
    }
    return otherwise;
}

/* The new images and the examples. `files` borrows the paths of both lists. */
struct joint_list {
    struct ica_found *files;
    int32_t *folders; /* per file */
    size_t *inputs;   /* per new image, which come first: its index among the inputs */
    size_t n;
};

static struct joint_list list_jointly(struct ica_sorted_target *self,
                                      const struct ica_engine *engine, const struct ica_feed *feed)
{
    struct ica_sorted_files *sorted = &self->files;
    size_t most = feed->found.n_items + sorted->found.n_items;
    struct joint_list list = {ica_scratch_array(&sorted->memory, most, sizeof *list.files),
                              ica_scratch_array(&sorted->memory, most, sizeof *list.folders),
                              ica_scratch_array(&sorted->memory, most, sizeof *list.inputs), 0};
    for (size_t i = 0; i < feed->found.n_items && list.inputs; i++) {
        self->groups[i] = self->there[i] == ICA_NOT_THERE ? ICA_NOISE : self->there[i];
        if (self->there[i] == ICA_NOT_THERE &&
            ica_feed_takes(feed, engine, &feed->found.items[i])) {
            list.inputs[list.n] = i;
            list.folders[list.n] = ICA_NOISE;
            list.files[list.n++] = feed->found.items[i];
        }
    }
    self->n_new = list.n;
    for (size_t i = 0; i < sorted->found.n_items && list.inputs; i++) {
        if (!sorted->found.items[i].is_ignored) {
            list.folders[list.n] = sorted->folder_of[i];
            list.files[list.n++] = sorted->found.items[i];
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
    const struct ica_target_folders target = {files->n_folders, is_users};
    if (!is_users) {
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

enum ica_status ica_sorted_target_choose(struct ica_sorted_target *self,
                                         const struct ica_engine *engine,
                                         const struct ica_feed *feed,
                                         const struct ica_learnt_classes *classes,
                                         struct ica_progress *progress, struct ica_error *err)
{
    struct ica_sorted_files *files = &self->files;
    self->there = ica_scratch_array(&files->memory, feed->found.n_items, sizeof *self->there);
    self->groups = ica_scratch_array(&files->memory, feed->found.n_items, sizeof *self->groups);
    if (!self->there || !self->groups) {
        return ica_error_nomem(err, "the list of files");
    }
    enum ica_status status = ica_sorted_files_read(files, self->path, feed->settings, err);
    status = status ? status : ica_sorted_files_match(files, &feed->found, self->there, err);
    if (status) {
        return status;
    }
    const struct joint_list list = list_jointly(self, engine, feed);
    if (!list.inputs) {
        return ica_error_nomem(err, "the list of files");
    }
    if (self->n_new > 0) {
        status = run_jointly(self, &list, engine, feed->settings, classes, progress, err);
    }
    const struct ica_result *joint = &self->joint;
    for (size_t row = 0; row < joint->n_images && !status; row++) {
        size_t file = joint->images[row].source;
        int32_t cluster = joint->clustering.memberships[row].cluster;
        bool is_named = joint->descriptions && !joint->clustering.clusters[cluster].unclustered;
        if (file < self->n_new) {
            self->groups[list.inputs[file]] =
                is_named
                    ? find_namesake(files, joint->descriptions[cluster].text, list.folders[file])
                    : list.folders[file];
        }
    }
    return status;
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
                               ? title_of(files->folders[group])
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
    bool *is_there = ica_scratch_array(&files->memory, feed->n_names, sizeof *is_there);
    if (files->memory.failed) {
        return ica_error_nomem(err, "the list of files");
    }
    for (size_t i = 0, file = 0; i < feed->found.n_items && file < feed->n_names; i++) {
        if (feed->found.items[i].path == feed->names[file]) {
            groups[file] = self->groups[i];
            folders[file] =
                (size_t)groups[file] < files->n_folders ? files->folders[groups[file]] : NULL;
            is_there[file++] = self->there[i] != ICA_NOT_THERE;
        }
    }
    self->additions = (struct ica_additions){folders, is_there, next_number(files)};
    if (self->n_new == 0 && !self->is_examples) { /* a repeated command prints the same */
        return ica_run_finish(run, options, result, err);
    }
    size_t n_groups = files->n_folders + self->joint.clustering.n_clusters;
    enum ica_status status =
        ica_run_finish_groups(run, groups, n_groups, NULL, options, result, err);
    return status ? status : name_groups(self, groups, result, err);
}

void ica_sorted_target_clear(struct ica_sorted_target *self)
{
    ica_sorted_files_clear(&self->files);
    ica_result_clear(&self->joint);
}
