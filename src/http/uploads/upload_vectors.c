/* SPDX-License-Identifier: Apache-2.0 */
/* The answer to POST /v1/embed. Each embedding is written as text and freed as soon as it is ready:
 * as JSON values, thousands of them would take many times the memory. */
#include <jansson.h>
#include <stdlib.h>

#include "http/routes/handlers.h"
#include "http/uploads/upload_state.h"

struct writer {
    struct ica_buffer *answer;
    size_t dim;
    size_t n_embedded;
    struct ica_error first_failure;
};

/* Append `before`, then `value`, taking ownership of it. NULL is treated as out of memory. */
static enum ica_status write_value(struct ica_buffer *answer, const char *before, json_t *value,
                                   struct ica_error *err)
{
    char *text = value ? json_dumps(value, JSON_COMPACT | JSON_ENCODE_ANY) : NULL;
    enum ica_status status = text ? ica_buffer_printf(answer, err, "%s%s", before, text)
                                  : ica_error_nomem(err, "the answer");
    free(text);
    json_decref(value);
    return status;
}

static enum ica_status write_vector(struct ica_buffer *answer, const float *vector, size_t dim,
                                    struct ica_error *err)
{
    enum ica_status status = ica_buffer_append_text(answer, ",\"embedding\":", err);
    for (size_t i = 0; i < dim && !status; i++) { /* nine digits round-trip a float */
        status = ica_buffer_printf(answer, err, "%c%.9g", i ? ',' : '[', (double)vector[i]);
    }
    return status ? status : ica_buffer_append_text(answer, "]", err);
}

static enum ica_status write_image(void *context, const struct ica_run_finding *finding,
                                   struct ica_error *err)
{
    struct writer *writer = context;
    enum ica_status status = write_value(
        writer->answer, finding->file ? ",{\"id\":" : "{\"id\":", json_string(finding->id), err);
    if (!status && finding->features) {
        writer->n_embedded++;
        status = write_vector(writer->answer, finding->features->numbers, writer->dim, err);
    } else if (!status) {
        writer->first_failure =
            writer->first_failure.status ? writer->first_failure : *finding->failure;
        status =
            write_value(writer->answer, ",\"error\":", json_string(finding->failure->text), err);
    }
    return status ? status : ica_buffer_append_text(writer->answer, "}", err);
}

enum ica_status ica_http_upload_write_vectors(struct ica_http_upload *upload,
                                              struct ica_buffer *answer, struct ica_error *err)
{
    const struct ica_embedder *chosen = upload->options.embedder;
    const struct ica_model *model =
        chosen ? &chosen->model : &upload->service->engine.embedder->model;
    struct writer writer = {.answer = answer, .dim = model->dim};
    if (ica_run_counts(upload->run).received == 0) {
        return ica_error_set(err, ICA_EINVALID, "No image was given: add at least one file.");
    }
    enum ica_status status = write_value(answer, "{\"model\":", ica_http_model_json(model), err);
    if (!status) {
        status = ica_buffer_append_text(answer, ",\"images\":[", err);
    }
    if (!status) {
        status = ica_run_embed(upload->run, write_image, &writer, err);
    }
    if (!status && writer.n_embedded == 0) {
        return ica_error_set(err, writer.first_failure.status, "No image could be read: %s",
                             writer.first_failure.text);
    }
    return status ? status : ica_buffer_append_text(answer, "]}\n", err);
}
