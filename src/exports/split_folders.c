/* SPDX-License-Identifier: Apache-2.0 */
#include "exports/split_folders.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"

struct entry {
    const char *split; /* where its name begins in the image's path */
    size_t length;
    const struct ica_planned_folder *folder;
    const struct ica_planned_file *file;
};

static int compare_splits(const struct entry *a, const struct entry *b)
{
    return a->length == b->length ? memcmp(a->split, b->split, a->length)
                                  : (a->length > b->length) - (a->length < b->length);
}

/* Within a split, the plan's order stays. */
static int by_split(const void *left, const void *right)
{
    const struct entry *a = left;
    const struct entry *b = right;
    int order = compare_splits(a, b);
    return order != 0 ? order : (a->file > b->file) - (a->file < b->file);
}

static void list_entries(const struct ica_folder_plan *plan, struct entry entries[])
{
    const struct ica_export_sources *sources = &plan->sources;
    size_t n = 0;
    for (size_t f = 0; f < plan->n_folders; f++) {
        const struct ica_planned_folder *folder = &plan->folders[f];
        for (size_t i = 0; i < folder->n_files; i++) {
            size_t row = folder->files[i].row;
            const char *split =
                row == SIZE_MAX ? "" : ica_split_of(&sources->splits, sources->stored[row]->path);
            entries[n++] = (struct entry){split, strcspn(split, "/"), folder, &folder->files[i]};
        }
    }
    qsort(entries, n, sizeof *entries, by_split);
}

static bool begins_folder(const struct entry entries[], size_t i)
{
    return i == 0 || entries[i].folder != entries[i - 1].folder ||
           compare_splits(&entries[i], &entries[i - 1]) != 0;
}

/* The entry's folder within its split, still without files. */
static struct ica_planned_folder folder_for(const struct entry *entry)
{
    struct ica_planned_folder folder = *entry->folder;
    char split[ICA_NAME_SIZE];
    char path[2 * ICA_NAME_SIZE];
    ica_portable_text(split, entry->split, ica_name_length(entry->split, entry->length));
    (void)snprintf(path, sizeof path, "%s%s%s", split, *split && *folder.theme ? "/" : "",
                   folder.theme);
    ica_text_store(folder.theme, sizeof folder.theme, path);
    folder.n_files = 0;
    return folder;
}

enum ica_status ica_folder_plan_split(struct ica_folder_plan *plan, struct ica_error *err)
{
    if (!plan->sources.splits.has_splits) {
        return ICA_OK;
    }
    struct entry *entries = ica_scratch_array(&plan->memory, plan->n_files, sizeof *entries);
    if (!entries) {
        return ica_error_nomem(err, "the list of files");
    }
    list_entries(plan, entries);
    size_t n_folders = 0;
    for (size_t i = 0; i < plan->n_files; i++) {
        n_folders += begins_folder(entries, i);
    }
    struct ica_planned_folder *folders =
        ica_scratch_array(&plan->memory, n_folders, sizeof *folders);
    struct ica_planned_file *files = ica_scratch_array(&plan->memory, plan->n_files, sizeof *files);
    if (!folders || !files) {
        return ica_error_nomem(err, "the list of files");
    }
    for (size_t i = 0, n = 0; i < plan->n_files; i++) {
        if (begins_folder(entries, i)) {
            folders[n] = folder_for(&entries[i]);
            folders[n++].files = &files[i];
        }
        files[i] = *entries[i].file;
        folders[n - 1].n_files++;
    }
    plan->folders = folders;
    plan->n_folders = n_folders;
    plan->files = files;
    return ICA_OK;
}
