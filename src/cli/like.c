/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/like.h"

#include <dirent.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "application/collections/shown_images.h"
#include "base/memory.h"
#include "base/text.h"
#include "base/text_file.h"
#include "base/word_list.h"
#include "cli/cluster_run.h"
#include "cli/console.h"
#include "cli/labels/label_tables.h"
#include "cli/output_file.h"
#include "cli/sorting/sorted_target.h"
#include "exports/classifier_file.h"

#define MAX_WARNINGS 20

/* ---- A folder ---- */

/* The rest of `path` if it is below `folder`; else NULL. */
static const char *below(const char *folder, const char *path)
{
    size_t n = strlen(folder);
    while (n > 0 && folder[n - 1] == '/') {
        n--;
    }
    return path && strncmp(path, folder, n) == 0 && path[n] == '/'
               ? path + n + strspn(path + n, "/")
               : NULL;
}

static void leave_out(struct ica_feed *feed, const char *outer, const char *inner)
{
    char real[2][PATH_MAX];
    const char *rest = realpath(outer, real[0]) ? below(real[0], realpath(inner, real[1])) : NULL;
    for (size_t i = 0; rest && i < feed->found.n_items; i++) {
        struct ica_found *found = &feed->found.items[i];
        found->is_ignored |= below(rest, below(outer, found->path)) != NULL;
    }
}

void ica_like_separate(struct ica_like *self, struct ica_feed *feed, char *const paths[], size_t n)
{
    for (size_t i = 0; i < n && self->examples.first_path; i++) {
        if (ica_path_is_folder(paths[i])) {
            leave_out(feed, paths[i], self->settings.like);
            leave_out(&self->examples, self->settings.like, paths[i]);
        }
    }
}

/* The path of an example in its dataset. An archive is often unpacked into a folder of its own
 * name, which is no class. */
static const char *path_in_dataset(const char *root, const char *root_name, const char *file)
{
    const char *path = below(root, file);
    const char *inner = below(root_name, path);
    return inner && strchr(inner, '/') ? inner : path ? path : "";
}

static bool is_table(const struct ica_found *file)
{
    const char *name = ica_path_name(file->path);
    return !file->failure && !strcasestr(name, "submission") && /* Kaggle's has dummy labels */
           ica_word_is_listed(name + ica_path_stem_length(name), ".csv .tsv .jsonl");
}

/* Other tables may lie among the examples, so one that gives no labels is only reported. */
static enum ica_status read_tables(struct ica_like *self, struct ica_dataset *dataset,
                                   const struct ica_collection_image images[],
                                   struct ica_error *err)
{
    const struct ica_found_list *found = &self->examples.found;
    struct ica_label_tables tables = {self->tables, &self->settings, self->settings.like, images,
                                      .n = dataset->n};
    bool has_labels = false;
    for (size_t i = 0; i < found->n_items; i++) {
        struct ica_error failure = {0};
        if (!is_table(&found->items[i])) {
            continue;
        }
        if (ica_label_tables_read(&tables, found->items[i].path, &failure)) {
            ica_write(ICA_WRITER(&self->warnings, NULL), "skipped the table %s\n", failure.text);
        } else {
            has_labels = true;
        }
    }
    bool ok = true;
    for (size_t i = 0; i < dataset->n && has_labels && ok; i++) {
        ok = ica_sample_set_original_label(&dataset->samples[i],
                                           tables.labels[i] ? tables.labels[i] : "");
    }
    ica_label_tables_clear(&tables);
    return ok ? ICA_OK : ica_error_nomem(err, "the labels");
}

/* Give each file that was found its label: from its folders, as in any dataset, or else from the
 * tables beside it. */
static enum ica_status read_labels(struct ica_like *self, struct ica_error *err)
{
    const struct ica_found_list *found = &self->examples.found;
    struct ica_scratch *memory = &self->classes.memory;
    struct ica_dataset dataset = {0};
    struct ica_collection_image *images = ica_array_new(found->n_items, sizeof *images);
    size_t *files = ica_scratch_array(memory, found->n_items, sizeof *files);
    self->labels = ica_scratch_array(memory, found->n_items, sizeof *self->labels);
    if (!images || !files || !self->labels) {
        free(images);
        return ica_error_nomem(err, "the examples");
    }
    char real[PATH_MAX];
    const char *root = self->settings.like;
    const char *root_name = ica_path_name(realpath(root, real) ? real : root);
    size_t n = 0;
    for (size_t i = 0; i < found->n_items; i++) {
        self->labels[i] = "";
        if (ica_feed_takes(&self->examples, self->engine, &found->items[i])) {
            files[n] = i;
            images[n++].path = path_in_dataset(root, root_name, found->items[i].path);
        }
    }
    enum ica_status status =
        ica_dataset_make(&dataset, images, NULL, n, &(struct ica_decisions){0}, err);
    if (!status && self->tables && !ica_dataset_has_class_folders(&dataset)) {
        status = read_tables(self, &dataset, images, err);
    }
    for (size_t i = 0; i < n && !status; i++) {
        const char *folder = dataset.samples[i].label;
        folder = self->drops_numbers ? ica_sorted_folder_title(folder) : folder;
        char *text = ica_text_copy_utf8(folder, strlen(folder));
        char *label = text ? ica_scratch_text(memory, text) : NULL;
        status = label ? ICA_OK : ica_error_nomem(err, "the examples");
        self->labels[files[i]] = label ? label : "";
        free(text);
    }
    ica_dataset_clear(&dataset);
    free(images);
    return status || n == 0
               ? status
               : ica_learnt_classes_name(&self->classes, self->labels, found->n_items, err);
}

static void note_empty_folders(struct ica_like *self)
{
    const struct ica_feed *feed = &self->examples;
    const char *root = self->settings.like;
    DIR *folder = opendir(root);
    if (!folder) {
        return;
    }
    for (const struct dirent *entry; (entry = readdir(folder));) {
        bool is_empty = entry->d_type == DT_DIR && *entry->d_name != '.';
        for (size_t i = 0; i < feed->n_names && is_empty; i++) {
            is_empty = !below(entry->d_name, below(root, feed->names[i]));
        }
        if (is_empty) {
            ica_write(ICA_WRITER(&self->warnings, NULL),
                      "\"%s\" in %s is no class: it has no examples\n", entry->d_name, root);
        }
    }
    (void)closedir(folder);
}

static enum ica_status find_examples(struct ica_like *self, struct ica_error *err)
{
    struct ica_feed *feed = &self->examples;
    char *folder = (char *)(uintptr_t)self->settings.like;
    self->settings.recursive = true;
    self->settings.copy_to = self->settings.link_to = self->settings.move_to =
        "";                  /* it may be the target */
    feed->every_name = true; /* a link can put a photo in two classes */
    enum ica_status status = ica_feed_find(feed, &self->settings, &folder, 1, err);
    status = status ? status : read_labels(self, err);
    return status == ICA_EINVALID && !strchr(folder, '/') /* a collection may have been meant */
               ? ica_error_prefix(err, status, "\"%s\" is read as a folder, not as a collection. ",
                                  folder)
               : status;
}

static enum ica_status learn_folder(struct ica_like *self, const struct ica_monitor *monitor,
                                    struct ica_error *err)
{
    struct ica_feed *feed = &self->examples;
    struct ica_run *run = NULL;
    enum ica_status status =
        ica_cluster_run_open(&run, self->engine, &self->settings, 0, &feed->files, monitor, err);
    if (!status) {
        ica_run_set_classes(run, &self->classes); /* so it prepares for no naming */
        ica_run_expect(run, &self->settings.grouping, ica_feed_count_images(feed));
        status = ica_feed_run(feed, self->engine, run, err);
    }
    if (!status) {
        note_empty_folders(self);
        for (size_t i = 0, n = 0; i < feed->found.n_items && n < feed->n_names; i++) {
            if (feed->found.items[i].path == feed->names[n]) { /* the run's files, in order */
                self->labels[n++] = self->labels[i];
            }
        }
        status = ica_learnt_classes_learn(&self->classes, run, self->labels,
                                          ICA_WRITER(&self->warnings, NULL), err);
    }
    ica_run_close(run);
    return status;
}

/* ---- A collection ---- */

bool ica_like_names_collection(const struct ica_settings *settings)
{
    return *settings->like && !strchr(settings->like, '/') && access(settings->like, F_OK) != 0;
}

static enum ica_status find_collection(struct ica_like *self, struct ica_error *err)
{
    self->collection.settings = &self->settings;
    self->collection.arguments = (char *const *)(uintptr_t)&self->settings.like;
    enum ica_status status = ica_collection_load_classes(&self->collection, err);
    if (!status && self->collection.tools.fetch) { /* its models are checked like a file's */
        return ica_like_ask_collection(self, NULL, err);
    }
    return status == ICA_ENOTFOUND && !self->collection.snapshot
               ? ica_error_prefix(err, status, "No such file or folder. ")
               : status;
}

enum ica_status ica_like_ask_collection(struct ica_like *self, const struct ica_monitor *monitor,
                                        struct ica_error *err)
{
    const struct ica_collection_command *from = &self->collection;
    if (from->tools.fetch) {
        struct ica_buffer file = {.max_bytes = ICA_MAX_CLASSIFIER_BYTES};
        char path[96];
        (void)snprintf(path, sizeof path, "/v1/collections/%s/classifier?grouping=%lld",
                       from->snapshot->collection.id,
                       (long long)from->snapshot->groupings->items[from->grouping].id);
        enum ica_status status = from->tools.fetch(from->program, path, &file, err);
        status = status ? status
                        : ica_classifier_file_parse(&self->classes, ica_buffer_text(&file),
                                                    file.size, err);
        ica_buffer_clear(&file);
        return status;
    }
    const struct ica_result_options options = {.grouping = from->grouping, .monitor = monitor};
    return ica_shown_images_learn(&self->classes, from->tools.collections, from->snapshot, &options,
                                  ICA_WRITER(&self->warnings, NULL), err);
}

/* ---- A saved classifier ---- */

static enum ica_status read_saved(struct ica_like *self, struct ica_error *err)
{
    struct ica_buffer file = {.max_bytes = ICA_MAX_CLASSIFIER_BYTES};
    enum ica_status status = ica_file_read(self->settings.like, &file, err);
    if (!status) {
        (void)!ica_text_decode(&file, NULL); /* the parser refuses what is not text */
    }
    status =
        status ? status
               : ica_classifier_file_parse(&self->classes, ica_buffer_text(&file), file.size, err);
    ica_buffer_clear(&file);
    return status;
}

enum ica_status ica_classifier_save(const struct ica_settings *settings,
                                    const struct ica_learnt_classes *classes, struct ica_error *err)
{
    const char *path = settings->save_classifier;
    if (!*path) {
        return ICA_OK;
    }
    char *text = classes ? ica_classifier_file_text(classes) : NULL;
    enum ica_status status = !classes ? ica_output_check(path, "json", err)
                             : text   ? ica_output_file_write(path, "json", text, strlen(text), err)
                                      : ica_error_nomem(err, "the classifier");
    free(text);
    return status ? ica_error_prefix(err, status, "--save-classifier %.200s: ", path) : ICA_OK;
}

/* ---- Any of them ---- */

enum ica_status ica_like_open(struct ica_like *self, const struct ica_engine *engine,
                              struct ica_settings *settings, struct ica_error *err)
{
    struct ica_describer_choice describer = {0};
    self->engine = engine;
    self->settings = *settings;
    ica_buffer_init(&self->warnings, ICA_MAX_LIKE_WARNING_BYTES);
    enum ica_status status =
        ica_engine_settle_options(engine, &self->settings.grouping, &describer, err);
    if (status) {
        return status;
    }
    status = self->collection.tools.client        ? find_collection(self, err)
             : ica_path_is_folder(settings->like) ? find_examples(self, err)
                                                  : read_saved(self, err);
    status =
        status ? status
               : ica_learnt_classes_settle(&self->classes, engine, &settings->grouping.effort, err);
    self->classes.starts_groups = settings->new_groups;
    self->settings.grouping.effort = settings->grouping.effort;
    return status ? ica_error_prefix(err, status, "--like %.200s: ", settings->like) : ICA_OK;
}

enum ica_status ica_like_learn(struct ica_like *self, const struct ica_monitor *monitor,
                               struct ica_error *err)
{
    enum ica_status status = self->collection.tools.collections
                                 ? ica_like_ask_collection(self, monitor, err)
                             : self->examples.first_path ? learn_folder(self, monitor, err)
                                                         : ICA_OK;
    return status ? ica_error_prefix(err, status, "--like %.200s: ", self->settings.like) : ICA_OK;
}

void ica_like_warn(struct ica_like *self)
{
    struct ica_text_lines lines = {.rest = (char *)self->warnings.data};
    size_t n = 0;
    for (const char *line; self->warnings.data && (line = ica_text_lines_next(&lines));) {
        if (n++ < MAX_WARNINGS) {
            ica_complain("%s", line);
        }
    }
    if (n > MAX_WARNINGS) {
        ica_complain("and %zu more", n - MAX_WARNINGS);
    }
    ica_feed_tell_skipped(&self->examples);
}

void ica_like_clear(struct ica_like *self)
{
    ica_snapshot_release(self->collection.loaded);
    ica_feed_clear(&self->examples);
    ica_scratch_clear(&self->classes.memory);
    ica_buffer_clear(&self->warnings);
}
