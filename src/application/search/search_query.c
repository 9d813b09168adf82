/* SPDX-License-Identifier: Apache-2.0 */
/* What is looked for: words or an image, turned into a vector of length one. */
#include <stdlib.h>
#include <string.h>

#include "application/search/image_search.h"
#include "base/memory.h"
#include "domain/vectors/dot.h"

static enum ica_status init(struct ica_search_query *out, const struct ica_model *model,
                            struct ica_error *err)
{
    out->model = *model;
    out->vector = ica_array_new(model->dim, sizeof *out->vector);
    return out->vector ? ICA_OK : ica_error_nomem(err, "an embedding");
}

static enum ica_status normalise(struct ica_search_query *query, struct ica_error *err)
{
    return ica_unit_length(query->vector, query->model.dim, query->vector)
               ? ICA_OK
               : ica_error_set(err, ICA_EMODEL, "Model %s returned no usable query embedding.",
                               query->model.name);
}

enum ica_status ica_search_query_words(struct ica_search_query *out, struct ica_text_embedder *text,
                                       const char *words, struct ica_error *err)
{
    if (words[strspn(words, " \t\r\n")] == 0) {
        return ica_error_set(err, ICA_EINVALID,
                             "The query is empty: describe what the images should show.");
    }
    enum ica_status status = init(out, &text->model, err);
    if (!status) {
        status = ica_text_embedder_embed(text, 1, &words, out->vector, err);
    }
    return status ? status : normalise(out, err);
}

static enum ica_status take_vector(void *context, const struct ica_run_finding *finding,
                                   struct ica_error *err)
{
    struct ica_search_query *query = context;
    if (!finding->features) {
        return ica_error_set(err, finding->failure->status, "%s", finding->failure->text);
    }
    memcpy(query->vector, finding->features->numbers, query->model.dim * sizeof *query->vector);
    return ICA_OK;
}

enum ica_status ica_search_query_image(struct ica_search_query *out,
                                       const struct ica_engine *engine, const char *name,
                                       struct ica_buffer *file, struct ica_error *err)
{
    const struct ica_run_options options = {.max_images = 1, .has_uploads = engine->is_server};
    struct ica_run *run = NULL;
    enum ica_status status = init(out, &engine->embedder->model, err);
    if (!status) {
        status = ica_run_open(&run, engine, &options, NULL, err);
    }
    if (!status) {
        status = ica_run_add(run, name, strlen(name), file, err);
    }
    if (!status) {
        status = ica_run_embed(run, take_vector, out, err);
        status = status ? ica_error_prefix(err, status, "%.200s: ", name) : ICA_OK;
    }
    ica_run_close(run);
    return status ? status : normalise(out, err);
}

void ica_search_query_clear(struct ica_search_query *query)
{
    free(query->vector);
    *query = (struct ica_search_query){0};
}
