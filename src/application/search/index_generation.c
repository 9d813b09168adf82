/* SPDX-License-Identifier: Apache-2.0 */
#include "application/search/index_generation.h"

#include <string.h>

struct wanted {
    const struct ica_model *model;
    struct ica_index_generation *out;
};

static enum ica_status take_current(void *context, const char *folder,
                                    const struct ica_index_generation *generation,
                                    struct ica_error *err)
{
    const struct wanted *wanted = context;
    (void)folder;
    (void)err;
    if (generation->is_current && strcmp(generation->model.name, wanted->model->name) == 0) {
        *wanted->out = *generation;
    }
    return ICA_OK;
}

enum ica_status ica_index_find_current(struct ica_image_index *index, const char *folder,
                                       const struct ica_model *model,
                                       struct ica_index_generation *out, struct ica_error *err)
{
    struct wanted wanted = {.model = model, .out = out};
    *out = (struct ica_index_generation){0};
    return ica_image_index_list(index, folder, take_current, &wanted, err);
}

bool ica_index_is_of(const struct ica_index_generation *generation, const struct ica_model *model)
{
    return generation->id > 0 && ica_model_is_same(&generation->model, model) &&
           generation->model.dim == model->dim;
}

enum ica_status ica_index_require_current(struct ica_image_index *index, const char *folder,
                                          const struct ica_model *model,
                                          struct ica_index_generation *out, struct ica_error *err)
{
    enum ica_status status = ica_index_find_current(index, folder, model, out, err);
    if (status || ica_index_is_of(out, model)) {
        return status;
    }
    if (out->id == 0) {
        return ica_error_set(err, ICA_ENOTFOUND,
                             "Folder %.200s is not indexed with model %s yet: search without "
                             "--no-update to index it first.",
                             folder, model->name);
    }
    return ica_error_set(err, ICA_EINVALID,
                         "Folder %.200s is indexed with model %s@%s (weights %.12s), but the "
                         "search uses %s@%s (weights %.12s): embeddings of different models cannot "
                         "be compared. Search without --no-update to re-index it.",
                         folder, out->model.name, out->model.version, out->model.weights_sha256,
                         model->name, model->version, model->weights_sha256);
}

static enum ica_status take_fullest(void *context, const char *folder,
                                    const struct ica_index_generation *generation,
                                    struct ica_error *err)
{
    const struct wanted *wanted = context;
    (void)folder;
    (void)err;
    if (ica_index_is_of(generation, wanted->model) && !wanted->out->is_current) {
        *wanted->out = *generation;
    }
    return ICA_OK;
}

enum ica_status ica_index_find_any(struct ica_image_index *index, const char *folder,
                                   const struct ica_model *model, struct ica_index_generation *out,
                                   struct ica_error *err)
{
    struct wanted wanted = {.model = model, .out = out};
    *out = (struct ica_index_generation){0};
    return ica_image_index_list(index, folder, take_fullest, &wanted, err);
}
