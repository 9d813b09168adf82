/* SPDX-License-Identifier: Apache-2.0 */
/* Models for programs. */

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "base/base64.h"
#include "base/text.h"
#include "cli/listing.h"
#include "cli/models/models_command.h"

/* `object` with a path, exact bytes included where it is no UTF-8; NULL, and `object` released,
 * when memory is short. */
static json_t *with_path(json_t *object, const char *key, const char *path)
{
    char *shown = ica_text_copy_exact(path, strlen(path));
    char *bytes = NULL;
    bool failed = !shown || ica_path_bytes(shown, path, strlen(path), &bytes, NULL);
    ica_json_merge_into(&object,
                        failed ? NULL : json_pack("{s:s, s:s*}", key, shown, "path_bytes", bytes));
    free(shown);
    free(bytes);
    return object;
}

/* What is not in the manifest. */
static json_t *make_state(const struct ica_models_command *command,
                          const struct ica_catalogue_entry *entry)
{
    bool is_default = strcmp(entry->model.name, command->default_name) == 0;
    json_t *state = json_pack(
        "{s:s, s:b, s:b, s:b, s:I, s:s?}", "installed", ica_models_state(entry), "in_store",
        entry->in_store, "default", is_default, "complete", entry->package.is_complete, "bytes",
        (json_int_t)ica_model_package_bytes(&entry->package), "problem", entry->problem);
    return with_path(state, "folder", entry->folder);
}

/* Members of all kinds of models. */
static json_t *make_common(const struct ica_models_command *command,
                           const struct ica_catalogue_entry *entry)
{
    const struct ica_model *model = &entry->model;
    return json_pack("{s:s, s:s, s:s, s:s, s:s, s:i, s:o}", "name", model->name, "version",
                     model->version, "title", entry->package.title, "use", entry->package.use,
                     "licence", model->licence, "pixels", (int)model->crop.size, "state",
                     make_state(command, entry));
}

static json_t *make_item(const struct ica_models_command *command,
                         const struct ica_catalogue_entry *entry)
{
    const struct ica_model *model = &entry->model;
    json_t *more =
        ica_model_is_captioner(model)
            ? json_pack("{s:s}", "architecture", model->caption.architecture)
            : json_pack("{s:I, s:I, s:b}", "dimension", (json_int_t)model->dim, "classes",
                        (json_int_t)model->n_classes, "text", entry->package.tokenizer[0] != 0);
    json_t *item = make_common(command, entry);
    ica_json_merge_into(&item, more);
    return item;
}

/* Captioners and analysers have their own lists: whoever reads "models" takes each for one that
 * groups. */
enum ica_status ica_models_append_list_json(const struct ica_models_command *command,
                                            struct ica_buffer *out, struct ica_error *err)
{
    const struct ica_model_catalogue *catalogue = command->models.catalogue;
    json_t *models = json_array();
    json_t *captioners = json_array();
    json_t *analysers = json_array();
    json_t *root = with_path(json_object(), "store", command->models.tools.store->folder);
    int failed = json_object_set_new(root, "models", models) |
                 json_object_set_new(root, "captioners", captioners) |
                 json_object_set_new(root, "analysers", analysers);
    for (size_t i = 0; i < catalogue->n_entries && !failed; i++) {
        const struct ica_catalogue_entry *entry = &catalogue->entries[i];
        json_t *list = ica_model_is_captioner(&entry->model) ? captioners
                       : entry->package.face_detector[0]     ? analysers
                                                             : models;
        failed = json_array_append_new(list, make_item(command, entry));
    }
    if (failed) {
        json_decref(root);
        return ica_error_nomem(err, "a document");
    }
    return ica_json_text_append(root, out, err);
}

/* The manifest was read and checked when the catalogue was opened. */
enum ica_status ica_models_append_entry_json(const struct ica_models_command *command,
                                             const struct ica_catalogue_entry *entry,
                                             struct ica_buffer *out, struct ica_error *err)
{
    json_t *root = entry->problem ? json_object() : json_load_file(entry->manifest_path, 0, NULL);
    if (!json_is_object(root) || json_object_set_new(root, "state", make_state(command, entry))) {
        json_decref(root);
        return ica_error_set(err, ICA_EINVALID, "%.200s can no longer be read.",
                             entry->manifest_path);
    }
    return ica_json_text_append(root, out, err);
}
