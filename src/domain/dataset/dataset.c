/* SPDX-License-Identifier: Apache-2.0 */
/* A collection as a classification dataset: folders give each image a split and a class, as in
 * "train/cat/1.jpg", and label decisions correct the class. */
#include "domain/dataset/dataset.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/memory.h"
#include "base/order.h"
#include "base/text.h"
#include "domain/dataset/masks.h"
#include "domain/file_names/file_names.h"

/* ---- Splits and classes from paths ---- */

enum split_kind { NO_SPLIT = 0, TRAINING = 1, VALIDATION = 2, TEST = 4 };

#define MAX_SPLIT_DEPTH 3 /* folders above a split, apart from those that all images share */
#define MAX_AFFIX_BYTES 64

static const struct ica_choice split_words[] = {{"train", TRAINING},
                                                {"training", TRAINING},
                                                {"trainset", TRAINING},
                                                {"val", VALIDATION},
                                                {"valid", VALIDATION},
                                                {"validation", VALIDATION},
                                                {"valset", VALIDATION},
                                                {"dev", VALIDATION},
                                                {"eval", VALIDATION},
                                                {"test", TEST},
                                                {"testing", TEST},
                                                {"testset", TEST},
                                                {0}};

/* Words that say nothing about a split or a class. */
static const struct ica_choice filler_words[] = {{"set", 1}, {"data", 1}, {0}};
static const struct ica_choice image_words[] = {
    {"images", 1}, {"imgs", 1}, {"img", 1}, {"JPEGImages", 1}, {0}};

static int find_word(const struct ica_choice *words, const char *text, size_t length)
{
    while (words->name &&
           (length != strlen(words->name) || strncasecmp(text, words->name, length) != 0)) {
        words++;
    }
    return words->value;
}

/* The split that the first folder of `path` names: "train", "val2017", "TestSet". `affix` gets its
 * other words, such as "seg" in "seg_train". */
static enum split_kind split_kind_of(const char *path, char affix[MAX_AFFIX_BYTES])
{
    enum split_kind kind = NO_SPLIT;
    const char *end = strchr(path, '/');
    *affix = 0;
    for (const char *word = path; end && word < end;) {
        size_t length = strcspn(word, "/_-. 0123456789");
        for (size_t i = 1; i < length; i++) {
            bool begins_word =
                word[i] >= 'A' && word[i] <= 'Z' && word[i - 1] >= 'a' && word[i - 1] <= 'z';
            length = begins_word ? i : length;
        }
        if (!kind && find_word(split_words, word, length)) {
            kind = (enum split_kind)find_word(split_words, word, length);
        } else if (!find_word(filler_words, word, length) &&
                   !find_word(image_words, word, length)) {
            size_t used = strlen(affix);
            (void)snprintf(affix + used, MAX_AFFIX_BYTES - used, "%.*s", (int)length, word);
        }
        word += length ? length : 1;
    }
    return kind;
}

/* The length of the whole folders, within `most` bytes, that both paths begin with. */
static size_t shared_length(const char *a, const char *b, size_t most)
{
    size_t shared = 0;
    for (size_t at = 0; at < most && a[at] && a[at] == b[at]; at++) {
        shared = a[at] == '/' ? at + 1 : shared;
    }
    return shared;
}

/* The length of the folders that all paths begin with, such as the name of an uploaded folder.
 * 0 if no folder lies below them, because then they are the only class. */
static size_t root_length(const struct ica_collection_image images[], size_t n)
{
    size_t root = SIZE_MAX;
    for (size_t i = 0; i < n; i++) {
        root = shared_length(images[i].path, images[0].path, root);
    }
    for (size_t i = 0; i < n; i++) {
        if (strchr(images[i].path + root, '/')) {
            return root;
        }
    }
    return 0;
}

/* The split of an image in this layout; `*folder` gets where its name begins. */
static enum split_kind find_split(const struct ica_split_layout *layout, const char *path,
                                  const char **folder, char affix[MAX_AFFIX_BYTES])
{
    *folder = path + layout->root;
    for (size_t i = 0; i < layout->depth && strchr(*folder, '/'); i++) {
        *folder = strchr(*folder, '/') + 1;
    }
    enum split_kind kind = layout->has_splits ? split_kind_of(*folder, affix) : NO_SPLIT;
    return kind && (layout->has_affix || !*affix) ? kind : NO_SPLIT;
}

/* Whether the images have this layout; sets its `split_root`. It takes two kinds of split: beside
 * "bus", "train" is a class. Their affixes must agree, unlike those of "steam train" and "test
 * tube". And unless they are plain top-level folders, they must hold most of the images. */
static bool try_layout(struct ica_split_layout *layout, const struct ica_collection_image images[],
                       size_t n)
{
    const char *first = NULL;
    char first_affix[MAX_AFFIX_BYTES];
    unsigned kinds = 0;
    size_t n_inside = 0;
    for (size_t i = 0; i < n; i++) {
        const char *path = images[i].path;
        const char *folder;
        char affix[MAX_AFFIX_BYTES];
        enum split_kind kind = find_split(layout, path, &folder, affix);
        if (!kind) {
            continue;
        }
        if (!first) {
            first = path;
            layout->split_root = (size_t)(folder - path);
            memcpy(first_affix, affix, sizeof affix);
        }
        if (strcasecmp(affix, first_affix) != 0) {
            return false;
        }
        layout->split_root = shared_length(path, first, layout->split_root);
        kinds |= kind;
        n_inside++;
    }
    bool is_plain = layout->depth == 0 && !layout->has_affix;
    return (kinds & (kinds - 1)) != 0 && (is_plain || n_inside > n / 2);
}

struct ica_split_layout ica_split_layout_find(const struct ica_collection_image images[], size_t n)
{
    size_t root = root_length(images, n);
    for (size_t depth = 0; depth <= MAX_SPLIT_DEPTH; depth++) {
        for (int has_affix = 0; has_affix < 2; has_affix++) {
            struct ica_split_layout layout = {
                .has_splits = true, .root = root, .depth = depth, .has_affix = has_affix};
            if (try_layout(&layout, images, n)) {
                return layout;
            }
        }
    }
    return (struct ica_split_layout){.root = root};
}

bool ica_split_is_held_out(const struct ica_split_layout *layout, const char *path)
{
    const char *folder;
    char affix[MAX_AFFIX_BYTES];
    return find_split(layout, path, &folder, affix) & (VALIDATION | TEST);
}

const char *ica_split_of(const struct ica_split_layout *layout, const char *path)
{
    const char *folder;
    char affix[MAX_AFFIX_BYTES];
    return find_split(layout, path, &folder, affix) ? folder : "";
}

/* The folders of `path` that make up its class: all but `split` (NULL if there is none), folders
 * such as "images" in a split or a class, and the repetition that unpacking leaves in
 * "train/train/cat".
 * Owned; NULL when out of memory. */
static char *read_label(const char *path, const char *split)
{
    char *label = calloc(strlen(path) + 1, 1);
    size_t used = 0;
    for (const char *end; label && (end = strchr(path, '/')); path = end + 1) {
        size_t length = (size_t)(end - path);
        bool repeats_split = split && path == strchr(split, '/') + 1 &&
                             strncasecmp(path, split, length + 1) == 0 && strchr(end + 1, '/');
        if (path != split && !repeats_split &&
            !((split || used > 0) && find_word(image_words, path, length))) {
            memcpy(label + used, path, length + 1);
            used += length + 1;
        }
    }
    if (used > 0) {
        label[used - 1] = 0;
    }
    return label;
}

static bool read_path(struct ica_sample *sample, const struct ica_split_layout *layout)
{
    const char *path = sample->image->path;
    const char *split;
    char affix[MAX_AFFIX_BYTES];
    enum split_kind kind = find_split(layout, path, &split, affix);
    sample->is_training = kind == TRAINING;
    sample->root_length = kind ? layout->split_root : layout->root;
    sample->split = strndup(split, kind ? strcspn(split, "/") : 0);
    sample->label = sample->original_label =
        read_label(path + sample->root_length, kind ? split : NULL);
    return sample->split && sample->label;
}

/* Beside splits with classes, a folder such as "predict" or "samples" is no class. */
static void unlabel_outside_splits(struct ica_dataset *dataset)
{
    bool has_classes = false;
    for (size_t i = 0; i < dataset->n; i++) {
        has_classes |= *dataset->samples[i].split && *dataset->samples[i].original_label;
    }
    for (size_t i = 0; i < dataset->n && has_classes; i++) {
        if (!*dataset->samples[i].split) {
            *dataset->samples[i].original_label = 0;
        }
    }
}

/* False when out of memory. */
static bool attach_masks(struct ica_dataset *dataset, const struct ica_collection_image images[])
{
    size_t *photos = ica_masks_find(images, dataset->n);
    bool ok = photos != NULL;
    for (size_t i = 0; i < dataset->n && ok; i++) {
        struct ica_sample *mask = &dataset->samples[i];
        if (photos[i] != ICA_NO_MASK) {
            mask->photo = &dataset->samples[photos[i]];
            char *split = ica_text_copy(mask->photo->split);
            free(mask->split);
            mask->split = split;
            mask->is_training = mask->photo->is_training;
            *mask->original_label = 0;
            ok = split != NULL;
        }
    }
    free(photos);
    return ok;
}

/* ---- Label decisions ---- */

static enum ica_verdict verdict_of(const char *text)
{
    if (ica_text_starts_with(text, ICA_CLASS_PREFIX)) {
        return ICA_VERDICT_CLASS;
    }
    return strcmp(text, "right") == 0   ? ICA_VERDICT_RIGHT
           : strcmp(text, "wrong") == 0 ? ICA_VERDICT_WRONG
                                        : ICA_VERDICT_NONE;
}

enum ica_status ica_class_name_read(const char *given, char out[ICA_MAX_CLASS_NAME + 1],
                                    struct ica_error *err)
{
    char name[ICA_MAX_DECISION_TEXT + 1];
    bool has_controls = false;
    ica_text_store(name, sizeof name, given);
    for (char *at = name; *at; at++) {
        if ((unsigned char)*at < ' ' || *at == '\x7f') {
            *at = ' ';
            has_controls = true;
        }
    }
    if (has_controls) {
        ica_text_tidy_spaces(name);
    }
    ica_text_store(out, ICA_MAX_CLASS_NAME + 1, name);
    return name[strspn(name, " ")] && strlen(name) <= ICA_MAX_CLASS_NAME
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID, "A class needs a name of 1 to %d bytes.",
                               ICA_MAX_CLASS_NAME);
}

enum ica_status ica_verdict_check(const char *text, struct ica_error *err)
{
    enum ica_verdict verdict = verdict_of(text);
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
    const struct ica_split_layout layout = ica_split_layout_find(images, n);
    *out = (struct ica_dataset){.samples = ica_array_new(n, sizeof *out->samples),
                                .has_splits = layout.has_splits};
    bool has_memory = out->samples != NULL;
    for (; has_memory && out->n < n; out->n++) {
        out->samples[out->n].image = &images[out->n];
        has_memory = read_path(&out->samples[out->n], &layout);
    }
    has_memory = has_memory && attach_masks(out, images);
    if (has_memory) {
        unlabel_outside_splits(out);
    }
    for (size_t d = 0; has_memory && d < decisions->n; d++) {
        if (decisions->items[d].kind == ICA_DECISION_LABEL && !decisions->items[d].is_undone) {
            apply(out, numbers, &decisions->items[d]);
        }
    }
    return has_memory ? ICA_OK : ica_error_nomem(err, "the labels");
}

bool ica_dataset_has_class_folders(const struct ica_dataset *dataset)
{
    const char *first = "";
    for (size_t i = 0; i < dataset->n; i++) {
        const char *label = dataset->samples[i].original_label;
        if (*first && *label && strcmp(first, label) != 0) {
            return true;
        }
        first = *first ? first : label;
    }
    return false;
}

bool ica_sample_set_original_label(struct ica_sample *sample, const char *label)
{
    char *copy = ica_text_copy(label);
    if (copy) {
        sample->label = sample->verdict == ICA_VERDICT_CLASS ? sample->label : copy;
        free(sample->original_label);
        sample->original_label = copy;
    }
    return copy != NULL;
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
    if (query->drops_hidden && sample->omission == ICA_OMIT_HIDDEN) {
        return false;
    }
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

char *ica_sample_folder(const struct ica_sample *sample, const char *label)
{
    char *folder = NULL;
    int length = asprintf(&folder, "%.*s%s%s%s", (int)sample->root_length, sample->image->path,
                          sample->split, *sample->split ? "/" : "", label);
    if (length > 0 && !*label) {
        folder[length - 1] = 0; /* the slash */
    }
    return length < 0 ? NULL : folder;
}

/* ---- The classes of a dataset: their numbers and their folders ---- */

#define MAX_EXTENSION_BYTES 12
#define MAX_STEM_BYTES      216  /* leaves room for a number and an extension */
#define MAX_START_BYTES     1024 /* a target has up to four parts */
#define MASKS               "masks/"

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
    qsort(names, n, sizeof *names, ica_compare_texts);
    for (size_t i = 0; i < n; i++) {
        if (strcmp(names[i], out->n ? names[out->n - 1] : "") != 0) {
            names[out->n++] = names[i];
        }
    }
    return ICA_OK;
}

int64_t ica_class_number(const struct ica_classes *classes, const char *name)
{
    const char **found = bsearch(&name, classes->names, classes->n, sizeof name, ica_compare_texts);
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

static const char *extension_of(const char *path)
{
    const char *name = ica_path_name(path);
    const char *dot = strrchr(name, '.');
    return dot && strlen(dot) <= MAX_EXTENSION_BYTES ? dot : name + strlen(name);
}

static void start_target(const struct ica_sample *sample, const char *folder,
                         char out[MAX_START_BYTES])
{
    if (sample->photo && sample->photo != sample) {
        const char *photo = sample->photo->target;
        (void)snprintf(out, MAX_START_BYTES, MASKS "%.*s", (int)(extension_of(photo) - photo),
                       photo);
        return;
    }
    const char *name = ica_path_name(sample->image->path);
    char stem[ICA_NAME_SIZE];
    make_part(stem, name, (size_t)(extension_of(name) - name));
    (void)snprintf(out, MAX_START_BYTES, "%s%.*s%s%s%s%s", sample->photo ? MASKS : "",
                   MAX_STEM_BYTES, sample->split, *sample->split ? "/" : "", folder,
                   *folder ? "/" : "", stem);
}

/* `start` is the target without its number and extension. */
static enum ica_status name_target(struct ica_sample *sample, const char *start,
                                   struct ica_taken_names *taken, struct ica_error *err)
{
    const char *end = extension_of(sample->image->path);
    char extension[ICA_NAME_SIZE];
    char number[32] = "";
    struct ica_taken_name *first = NULL;
    ica_portable_text(extension, end, ica_name_length(end, strlen(end)));
    for (;;) {
        char path[MAX_START_BYTES + 2 * ICA_NAME_SIZE];
        struct ica_taken_name *entry;
        (void)snprintf(path, sizeof path, "%.*s%s%s", MAX_START_BYTES, start, number, extension);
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
    char (*folders)[ICA_NAME_SIZE] = ica_array_new(classes.n, sizeof *folders);
    if (!folders) {
        ica_classes_clear(&classes);
        return ica_error_nomem(err, "the classes");
    }
    for (size_t c = 0; c < classes.n && !status; c++) {
        make_part(folders[c], classes.names[c], strlen(classes.names[c]));
        status = ica_taken_names_add_unique(&taken, folders[c], err);
    }
    /* Relabelled images come second, so that a file which stays in its class keeps its name. Masks
     * follow their photos. */
    for (int pass = 0; pass < 3; pass++) {
        for (size_t i = 0; i < dataset->n && !status; i++) {
            struct ica_sample *sample = &dataset->samples[i];
            if (sample->photo && !sample->omission) {
                sample->omission = sample->photo->omission;
            }
            if (!sample->omission && pass == (sample->photo ? 2 : sample_is_relabelled(sample))) {
                int64_t c = ica_class_number(&classes, sample->label);
                char start[MAX_START_BYTES];
                start_target(sample, c < 0 ? "" : folders[c], start);
                status = name_target(sample, start, &taken, err);
            }
        }
    }
    ica_taken_names_clear(&taken);
    ica_classes_clear(&classes);
    free(folders);
    return status;
}
