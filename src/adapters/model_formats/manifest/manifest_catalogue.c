/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/model_formats/manifest/manifest_catalogue.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "adapters/model_formats/manifest/manifest.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"
#include "ports/checkpoint.h"

/* The catalogue while it is read. */
struct reading {
    struct ica_model_catalogue *catalogue;
    const char *manifests_dir;
    const char *store_dir; /* NULL: there is none */
    const char *weights_dir;
    struct ica_error *err;
};

static void entry_clear(struct ica_catalogue_entry *entry)
{
    free(entry->manifest_path);
    free(entry->folder);
    free(entry->graph_path);
    free(entry->int8_graph_path);
    free(entry->text_graph_path);
    free(entry->int8_text_graph_path);
    free(entry->tokenizer_path);
    free(entry->problem);
}

/* ---- Where the files are ----------------------------------------------------------------------
 */

static enum ica_status check_file(const char *folder, const struct ica_model_file *file,
                                  struct ica_error *err)
{
    struct stat info;
    char *path = ica_file_path(folder, file->name);
    enum ica_status status = path ? ICA_OK : ica_error_nomem(err, "a path");
    if (!status && (stat(path, &info) || !S_ISREG(info.st_mode))) {
        status = ica_error_set(err, ICA_ENOTFOUND, "The model file %.300s is missing.", path);
    } else if (!status && file->size_bytes && (uint64_t)info.st_size != file->size_bytes) {
        status = ica_error_set(err, ICA_EINVALID,
                               "%.300s is damaged or is the wrong file: it has %llu bytes, but the "
                               "model's manifest expects %llu.",
                               path, (unsigned long long)info.st_size,
                               (unsigned long long)file->size_bytes);
    }
    free(path);
    return status;
}

enum ica_status ica_manifest_check_files(const char *folder,
                                         const struct ica_model_package *package,
                                         bool with_optional, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < package->n_files && !status; i++) {
        const struct ica_model_file *file = &package->files[i];
        if (with_optional || !file->is_optional) {
            status = check_file(folder, file, err);
        }
    }
    return status;
}

/* The first folder that has all files, or else the last of them. */
static enum ica_status find_folder(const struct reading *reading, struct ica_catalogue_entry *entry)
{
    const char *const roots[] = {reading->store_dir, entry->in_store ? NULL : reading->weights_dir};
    for (size_t i = 0; i < 2; i++) {
        char *folder = roots[i] ? ica_file_path(roots[i], entry->model.name) : NULL;
        if (roots[i] && !folder) {
            return ica_error_nomem(reading->err, "the catalogue");
        }
        if (folder) {
            free(entry->folder);
            entry->folder = folder;
        }
        if (folder && !ica_manifest_check_files(folder, &entry->package, false, NULL)) {
            entry->installed = entry->package.is_complete;
            return ICA_OK;
        }
    }
    return ICA_OK;
}

/* Store the owned path of a file that plays a role, or NULL for a role that nobody plays. False
 * when memory is short. */
static bool place(const char *folder, const char *name, char **out)
{
    *out = *name ? ica_file_path(folder, name) : NULL;
    return !*name || *out;
}

static enum ica_status find_files(const struct reading *reading, struct ica_catalogue_entry *entry)
{
    const struct ica_model_package *package = &entry->package;
    enum ica_status status = find_folder(reading, entry);
    if (status) {
        return status;
    }
    bool has_int8 = !ica_manifest_check_files(entry->folder, package, true, NULL);
    bool ok = place(entry->folder, package->graph, &entry->graph_path) &&
              place(entry->folder, package->text_graph, &entry->text_graph_path) &&
              place(entry->folder, package->tokenizer, &entry->tokenizer_path) &&
              place(entry->folder, has_int8 ? package->int8_graph : "", &entry->int8_graph_path) &&
              place(entry->folder, has_int8 ? package->int8_text_graph : "",
                    &entry->int8_text_graph_path);
    return ok ? ICA_OK : ica_error_nomem(reading->err, "the catalogue");
}

/* ---- Manifests --------------------------------------------------------------------------------
 */

static enum ica_status read_built_in(const struct reading *reading, const char *name,
                                     struct ica_catalogue_entry *entry)
{
    entry->manifest_path = ica_file_path(reading->manifests_dir, name);
    if (!entry->manifest_path) {
        return ica_error_nomem(reading->err, "the catalogue");
    }
    enum ica_status status =
        ica_manifest_read(entry->manifest_path, &entry->model, &entry->package, reading->err);
    return status ? status : find_files(reading, entry);
}

/* What is wrong with a model of the store is its own affair: the others can be used. */
static enum ica_status note_problem(struct ica_catalogue_entry *entry, const char *name,
                                    const char *text, struct ica_error *err)
{
    entry->model = (struct ica_model){0};
    entry->package = (struct ica_model_package){0};
    (void)snprintf(entry->model.name, sizeof entry->model.name, "%s", name);
    entry->problem = ica_text_copy(text);
    return entry->problem ? ICA_OK : ica_error_nomem(err, "the catalogue");
}

/* `entry` has its folder and the path of the manifest in it. */
static enum ica_status read_own(const struct reading *reading, const char *name,
                                struct ica_catalogue_entry *entry)
{
    struct ica_error failure = {0};
    enum ica_status status =
        ica_manifest_read(entry->manifest_path, &entry->model, &entry->package, &failure);
    if (status == ICA_ENOMEM) {
        return ica_error_nomem(reading->err, "the catalogue");
    }
    if (!status && strcmp(entry->model.name, name) != 0) {
        status =
            ica_error_set(&failure, ICA_EINVALID, "%.200s: \"name\" must match the folder's name.",
                          entry->manifest_path);
    }
    if (status) {
        return note_problem(entry, name, failure.text, reading->err);
    }
    return find_files(reading, entry);
}

/* ---- Folders ----------------------------------------------------------------------------------
 */

static int is_manifest(const struct dirent *file)
{
    const char *dot = strrchr(file->d_name, '.');
    return file->d_name[0] != '.' && dot && strcmp(dot, ".json") == 0;
}

static int is_model_folder(const struct dirent *file)
{
    return ica_model_name_is_plain(file->d_name);
}

static int by_bytes(const struct dirent **a, const struct dirent **b)
{
    return strcmp((*a)->d_name, (*b)->d_name);
}

static void free_names(struct dirent **names, int n_names)
{
    for (int i = 0; i < n_names; i++) {
        free(names[i]);
    }
    free(names);
}

/* Make room for one more entry; NULL when there is none. */
static struct ica_catalogue_entry *append(const struct reading *reading, enum ica_status *status)
{
    struct ica_model_catalogue *catalogue = reading->catalogue;
    if (catalogue->n_entries >= ICA_MAX_MANIFESTS) {
        *status = ica_error_set(reading->err, ICA_ETOOLARGE,
                                "There are more than %d model manifests.", ICA_MAX_MANIFESTS);
        return NULL;
    }
    struct ica_catalogue_entry *entries =
        reallocarray(catalogue->entries, catalogue->n_entries + 1, sizeof *catalogue->entries);
    if (!entries) {
        *status = ica_error_nomem(reading->err, "the catalogue");
        return NULL;
    }
    catalogue->entries = entries;
    struct ica_catalogue_entry *entry = &entries[catalogue->n_entries++];
    *entry = (struct ica_catalogue_entry){0};
    return entry;
}

static enum ica_status read_all_built_in(const struct reading *reading)
{
    struct dirent **names = NULL;
    int n_names = scandir(reading->manifests_dir, &names, is_manifest, by_bytes);
    enum ica_status status = ICA_OK;
    if (n_names <= 0) {
        status = ica_error_set(reading->err, ICA_ENOTFOUND, "No model manifests found in %s.",
                               reading->manifests_dir);
    }
    for (int i = 0; i < n_names && !status; i++) {
        struct ica_catalogue_entry *entry = append(reading, &status);
        if (entry) {
            status = read_built_in(reading, names[i]->d_name, entry);
        }
    }
    free_names(names, n_names);
    return status;
}

/* An entry for the model of the store, in the place of the program's one of the same name. */
static struct ica_catalogue_entry *take_place(const struct reading *reading, const char *name,
                                              enum ica_status *status)
{
    for (size_t i = 0; i < reading->catalogue->n_entries; i++) {
        struct ica_catalogue_entry *entry = &reading->catalogue->entries[i];
        if (strcmp(entry->model.name, name) == 0) {
            entry_clear(entry);
            *entry = (struct ica_catalogue_entry){0};
            return entry;
        }
    }
    return append(reading, status);
}

/* Owned path of the folder's own manifest; NULL where it has none: then it holds weights of a model
 * of the program. */
static char *find_manifest(const char *folder)
{
    char *path = ica_file_path(folder, ICA_STORE_MANIFEST);
    if (path && access(path, F_OK) == 0) {
        return path;
    }
    free(path);
    return NULL;
}

enum ica_status ica_manifest_read_folder(const char *folder, struct ica_model *model,
                                         struct ica_model_package *package, struct ica_error *err)
{
    char *path = find_manifest(folder);
    enum ica_status status = path ? ica_manifest_read(path, model, package, err)
                                  : ica_error_set(err, ICA_ENOTFOUND,
                                                  "Neither " ICA_STORE_MANIFEST
                                                  " nor a transformers config.json found in "
                                                  "%.300s: pass the model's graph file instead.",
                                                  folder);
    free(path);
    return status;
}

/* The weights for which the program's entry `name` asks for token merging; all zero for none. */
static struct ica_model_file find_merging_weights(const struct reading *reading, const char *name)
{
    const struct ica_catalogue_entry *entry = ica_catalogue_find(reading->catalogue, name);
    const struct ica_model_file *weights =
        entry && entry->package.merges_tokens
            ? ica_model_package_find(&entry->package, ICA_CHECKPOINT_WEIGHTS)
            : NULL;
    return weights ? *weights : (struct ica_model_file){0};
}

/* The model in the folder `name` of `root`, if there is one. */
static enum ica_status read_folder(const struct reading *reading, const char *root,
                                   const char *name)
{
    enum ica_status status = ICA_OK;
    char *folder = ica_file_path(root, name);
    char *manifest_path = folder ? find_manifest(folder) : NULL;
    const struct ica_model_file merging = find_merging_weights(reading, name);
    struct ica_catalogue_entry *entry = manifest_path ? take_place(reading, name, &status) : NULL;
    if (!entry) {
        free(manifest_path);
        free(folder);
        return status;
    }
    entry->in_store = root == reading->store_dir;
    entry->folder = folder;
    entry->manifest_path = manifest_path;
    status = read_own(reading, name, entry);
    bool is_slower = !entry->package.int8_graph[0] || !entry->package.merges_tokens ||
                     entry->package.graph_version < ICA_GRAPH_VERSION;
    entry->is_outdated = entry->in_store && entry->installed && is_slower &&
                         strcmp(entry->model.weights_sha256, merging.sha256) == 0;
    return status;
}

static enum ica_status read_store(const struct reading *reading)
{
    struct dirent **names = NULL;
    int n_names =
        reading->store_dir ? scandir(reading->store_dir, &names, is_model_folder, by_bytes) : 0;
    enum ica_status status = ICA_OK;
    for (int i = 0; i < n_names && !status; i++) {
        status = read_folder(reading, reading->store_dir, names[i]->d_name);
    }
    free_names(names, n_names);
    return status;
}

static int by_name(const void *a, const void *b)
{
    const struct ica_catalogue_entry *one = a;
    const struct ica_catalogue_entry *other = b;
    return strcmp(one->model.name, other->model.name);
}

enum ica_status ica_manifest_catalogue_open(struct ica_model_catalogue **out,
                                            const char *manifests_dir, const char *store_dir,
                                            const char *weights_dir, struct ica_error *err)
{
    *out = NULL;
    struct ica_model_catalogue *catalogue = calloc(1, sizeof *catalogue);
    if (!catalogue) {
        return ica_error_nomem(err, "the catalogue");
    }
    const struct reading reading = {
        .catalogue = catalogue,
        .manifests_dir = manifests_dir,
        .store_dir = store_dir,
        .weights_dir = weights_dir,
        .err = err,
    };
    enum ica_status status = read_all_built_in(&reading);
    if (!status) {
        status = read_folder(&reading, weights_dir, ICA_SIGLIP_MODEL);
    }
    if (!status) {
        status = read_store(&reading);
    }
    if (status) {
        ica_manifest_catalogue_close(catalogue);
        return status;
    }
    qsort(catalogue->entries, catalogue->n_entries, sizeof *catalogue->entries, by_name);
    *out = catalogue;
    return ICA_OK;
}

void ica_manifest_catalogue_close(struct ica_model_catalogue *catalogue)
{
    if (catalogue) {
        for (size_t i = 0; i < catalogue->n_entries; i++) {
            entry_clear(&catalogue->entries[i]);
        }
        free(catalogue->entries);
        free(catalogue);
    }
}
