/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/dataset/classes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/file_names/taken_names.h"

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
            if (!sample->omission && ica_sample_is_relabelled(sample) == (pass == 1)) {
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
