/* SPDX-License-Identifier: Apache-2.0 */
/* A collection as a classification dataset: folders give each image a split and a class, as in
 * "train/cat/1.jpg", and label decisions correct the class. */
#include "domain/dataset/dataset.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/file_names/file_names.h"

/* ---- Splits and classes from paths ---- */

enum split_kind { NO_SPLIT = 0, TRAINING = 1, VALIDATION = 2, TEST = 4 };

static bool is_word(const char *text, size_t length, const char *word)
{
    return length == strlen(word) && strncasecmp(text, word, length) == 0;
}

/* The split that the first folder of `path` names: "train", "val2017", "test_set". */
static enum split_kind split_kind_of(const char *path)
{
    static const struct ica_choice words[] = {
        {"train", TRAINING},   {"training", TRAINING},     {"val", VALIDATION},
        {"valid", VALIDATION}, {"validation", VALIDATION}, {"dev", VALIDATION},
        {"test", TEST},        {"testing", TEST},          {0}};
    size_t length = strcspn(path, "/_- 0123456789");
    const char *suffix = path + length + strspn(path + length, "_- 0123456789");
    size_t rest = strcspn(suffix, "/");
    bool may_be_split =
        suffix[rest] == '/' && (rest == 0 || is_word(suffix, rest, "set") ||
                                is_word(suffix, rest, "data") || is_word(suffix, rest, "images"));
    for (const struct ica_choice *word = words; may_be_split && word->name; word++) {
        if (is_word(path, length, word->name)) {
            return (enum split_kind)word->value;
        }
    }
    return NO_SPLIT;
}

/* The length of the folders that all paths begin with, such as the name of an uploaded folder.
 * 0 if no folder lies below them, because then they are the only class. */
static size_t root_length(const struct ica_collection_image images[], size_t n)
{
    size_t root = SIZE_MAX;
    for (size_t i = 0; i < n; i++) {
        const char *path = images[i].path;
        size_t shared = 0;
        for (size_t at = 0; at < root && path[at] && path[at] == images[0].path[at]; at++) {
            shared = path[at] == '/' ? at + 1 : shared;
        }
        root = shared;
    }
    for (size_t i = 0; i < n; i++) {
        if (strchr(images[i].path + root, '/')) {
            return root;
        }
    }
    return 0;
}

/* Requires two kinds of split: beside "bus" and "car", "train" is a class. */
static bool has_splits(const struct ica_collection_image images[], size_t n, size_t root)
{
    unsigned kinds = 0;
    for (size_t i = 0; i < n; i++) {
        kinds |= split_kind_of(images[i].path + root);
    }
    return (kinds & (kinds - 1)) != 0;
}

size_t ica_split_offset(const struct ica_collection_image images[], size_t n)
{
    size_t root = root_length(images, n);
    return has_splits(images, n, root) ? root : SIZE_MAX;
}

bool ica_split_is_held_out(const char *path)
{
    return split_kind_of(path) & (VALIDATION | TEST);
}

static bool read_path(struct ica_sample *sample, size_t root, bool with_splits)
{
    const char *path = sample->image->path + root;
    enum split_kind kind = with_splits ? split_kind_of(path) : NO_SPLIT;
    size_t split_length = kind == NO_SPLIT ? 0 : strcspn(path, "/");
    const char *label = path + split_length + (split_length > 0);
    const char *end = strrchr(label, '/');
    sample->is_training = kind == TRAINING;
    sample->split = strndup(path, split_length);
    sample->label = sample->original_label = strndup(label, end ? (size_t)(end - label) : 0);
    sample->label_offset = (size_t)(label - sample->image->path);
    return sample->split && sample->label;
}

/* ---- Label decisions ---- */

static enum ica_verdict verdict_of(const char *text)
{
    if (strncmp(text, ICA_CLASS_PREFIX, strlen(ICA_CLASS_PREFIX)) == 0) {
        return ICA_VERDICT_CLASS;
    }
    return strcmp(text, "right") == 0   ? ICA_VERDICT_RIGHT
           : strcmp(text, "wrong") == 0 ? ICA_VERDICT_WRONG
                                        : ICA_VERDICT_NONE;
}

enum ica_status ica_verdict_check(const char *text, struct ica_error *err)
{
    enum ica_verdict verdict = verdict_of(text);
    if (verdict == ICA_VERDICT_CLASS) {
        const char *name = text + strlen(ICA_CLASS_PREFIX);
        if (!name[strspn(name, " ")] || strlen(name) > ICA_MAX_CLASS_NAME) {
            return ica_error_set(err, ICA_EINVALID, "A class needs a name of 1 to %d bytes.",
                                 ICA_MAX_CLASS_NAME);
        }
    }
    return *text && verdict == ICA_VERDICT_NONE
               ? ica_error_set(err, ICA_EINVALID,
                               "A label must be \"right\", \"wrong\" or \"class:NAME\".")
               : ICA_OK;
}

static void apply(struct ica_dataset *dataset, const int64_t numbers[],
                  const struct ica_decision *decision)
{
    enum ica_verdict verdict = verdict_of(decision->text);
    for (size_t i = 0; i < decision->n_images; i++) {
        size_t at = ica_number_find(numbers, dataset->n, decision->images[i]);
        if (at != SIZE_MAX) {
            struct ica_sample *sample = &dataset->samples[at];
            sample->verdict = verdict;
            sample->label = verdict == ICA_VERDICT_CLASS ? decision->text + strlen(ICA_CLASS_PREFIX)
                                                         : sample->original_label;
        }
    }
}

enum ica_status ica_dataset_make(struct ica_dataset *out,
                                 const struct ica_collection_image images[],
                                 const int64_t numbers[], size_t n,
                                 const struct ica_decisions *decisions, struct ica_error *err)
{
    size_t root = root_length(images, n);
    *out = (struct ica_dataset){.samples = ica_array_new(n, sizeof *out->samples),
                                .has_splits = has_splits(images, n, root)};
    bool has_memory = out->samples != NULL;
    for (; has_memory && out->n < n; out->n++) {
        out->samples[out->n].image = &images[out->n];
        has_memory = read_path(&out->samples[out->n], root, out->has_splits);
    }
    for (size_t d = 0; has_memory && d < decisions->n; d++) {
        if (decisions->items[d].kind == ICA_DECISION_LABEL && !decisions->items[d].is_undone) {
            apply(out, numbers, &decisions->items[d]);
        }
    }
    return has_memory ? ICA_OK : ica_error_nomem(err, "the labels");
}

void ica_dataset_clear(struct ica_dataset *dataset)
{
    for (size_t i = 0; i < dataset->n; i++) {
        free(dataset->samples[i].split);
        free(dataset->samples[i].original_label);
        free(dataset->samples[i].target);
    }
    free(dataset->samples);
    *dataset = (struct ica_dataset){0};
}

/* ---- One sample ---- */

static bool sample_is_relabelled(const struct ica_sample *sample)
{
    return strcmp(sample->label, sample->original_label) != 0;
}

bool ica_sample_is_selected(const struct ica_sample *sample, const struct ica_dataset_query *query)
{
    if (query->split && *query->split && strcmp(query->split, sample->split) != 0) {
        return false;
    }
    switch (query->rows) {
    case ICA_ROWS_CHANGES:
        return sample->omission || sample_is_relabelled(sample);
    case ICA_ROWS_LEAKS:
        return sample->is_leak;
    default:
        return !sample->omission;
    }
}

const char *ica_sample_status(const struct ica_sample *sample)
{
    static const char *const names[] = {
        [ICA_OMIT_NONE] = "kept",     [ICA_OMIT_EXCLUDED] = "excluded",
        [ICA_OMIT_HIDDEN] = "hidden", [ICA_OMIT_UNREADABLE] = "unreadable",
        [ICA_OMIT_LEAK] = "leak",     [ICA_OMIT_DUPLICATE] = "duplicate",
        [ICA_OMIT_VIDEO] = "video",
    };
    return !sample->omission && sample_is_relabelled(sample) ? "relabelled"
                                                             : names[sample->omission];
}

char *ica_sample_folder(const struct ica_sample *sample)
{
    bool ends_with_slash = sample->label_offset > 0 && !*sample->label;
    int length = (int)(sample->label_offset - ends_with_slash);
    char *folder = NULL;
    return asprintf(&folder, "%.*s%s", length, sample->image->path, sample->label) < 0 ? NULL
                                                                                       : folder;
}

/* ---- The classes of a dataset: their numbers and their folders ---- */

#define MAX_EXTENSION_BYTES 12
#define MAX_STEM_BYTES      216 /* leaves room for a number and an extension */

static int compare_names(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

enum ica_status ica_classes_find(struct ica_classes *out, const struct ica_dataset *dataset,
                                 enum ica_class_source source, struct ica_error *err)
{
    const char **names = ica_array_new(2 * dataset->n, sizeof *names);
    size_t n = 0;
    *out = (struct ica_classes){.names = names};
    if (!names) {
        return ica_error_nomem(err, "the classes");
    }
    for (size_t i = 0; i < dataset->n; i++) {
        const struct ica_sample *sample = &dataset->samples[i];
        if (source != ICA_CLASSES_KEPT) {
            names[n++] = sample->original_label;
        }
        if (source != ICA_CLASSES_ORIGINAL && !sample->omission) {
            names[n++] = sample->label;
        }
    }
    qsort(names, n, sizeof *names, compare_names);
    for (size_t i = 0; i < n; i++) {
        if (strcmp(names[i], out->n ? names[out->n - 1] : "") != 0) {
            names[out->n++] = names[i];
        }
    }
    return ICA_OK;
}

int64_t ica_class_number(const struct ica_classes *classes, const char *name)
{
    const char **found = bsearch(&name, classes->names, classes->n, sizeof name, compare_names);
    return found ? found - classes->names : -1;
}

void ica_classes_clear(struct ica_classes *classes)
{
    free(classes->names);
    *classes = (struct ica_classes){0};
}

/* One part of a path. "_" goes before a name that would be empty, hidden or a device. */
static void make_part(char out[ICA_NAME_SIZE], const char *text, size_t length)
{
    char safe[ICA_NAME_SIZE];
    ica_portable_text(safe, text, length);
    length = ica_name_length(safe, ica_text_cut(safe, MAX_STEM_BYTES));
    bool is_reserved = length == 0 || *safe == '.' || ica_is_device_name(safe);
    (void)snprintf(out, ICA_NAME_SIZE, "%s%.*s", is_reserved ? "_" : "", (int)length, safe);
}

static enum ica_status name_target(struct ica_sample *sample, const char *folder,
                                   struct ica_taken_names *taken, struct ica_error *err)
{
    const char *slash = strrchr(sample->image->path, '/');
    const char *name = slash ? slash + 1 : sample->image->path;
    const char *dot = strrchr(name, '.');
    const char *end = dot && strlen(dot) <= MAX_EXTENSION_BYTES ? dot : name + strlen(name);
    char stem[ICA_NAME_SIZE];
    char extension[ICA_NAME_SIZE];
    char number[32] = "";
    struct ica_taken_name *first = NULL;
    make_part(stem, name, (size_t)(end - name));
    ica_portable_text(extension, end, ica_name_length(end, strlen(end)));
    for (;;) {
        char path[5 * ICA_NAME_SIZE];
        struct ica_taken_name *entry;
        (void)snprintf(path, sizeof path, "%.*s%s%s%s%s%s%s", MAX_STEM_BYTES, sample->split,
                       *sample->split ? "/" : "", folder, *folder ? "/" : "", stem, number,
                       extension);
        enum ica_status status = ica_taken_names_add(taken, path, &entry, err);
        if (status) {
            return status;
        }
        if (entry->number == 0) {
            entry->number = 1;
            sample->target = ica_text_copy(path);
            return sample->target ? ICA_OK : ica_error_nomem(err, "the file names");
        }
        first = first ? first : entry;
        (void)snprintf(number, sizeof number, " (%zu)", ++first->number);
    }
}

enum ica_status ica_dataset_name_targets(struct ica_dataset *dataset, struct ica_error *err)
{
    struct ica_classes classes;
    struct ica_taken_names taken = {0};
    enum ica_status status = ica_classes_find(&classes, dataset, ICA_CLASSES_KEPT, err);
    char(*folders)[ICA_NAME_SIZE] = ica_array_new(classes.n, sizeof *folders);
    if (!folders) {
        ica_classes_clear(&classes);
        return ica_error_nomem(err, "the classes");
    }
    for (size_t c = 0; c < classes.n && !status; c++) {
        make_part(folders[c], classes.names[c], strlen(classes.names[c]));
        status = ica_taken_names_add_unique(&taken, folders[c], err);
    }
    /* Relabelled images come second, so that a file which stays in its class keeps its name. */
    for (int pass = 0; pass < 2; pass++) {
        for (size_t i = 0; i < dataset->n && !status; i++) {
            struct ica_sample *sample = &dataset->samples[i];
            if (!sample->omission && sample_is_relabelled(sample) == (pass == 1)) {
                int64_t c = ica_class_number(&classes, sample->label);
                status = name_target(sample, c < 0 ? "" : folders[c], &taken, err);
            }
        }
    }
    ica_taken_names_clear(&taken);
    ica_classes_clear(&classes);
    free(folders);
    return status;
}
