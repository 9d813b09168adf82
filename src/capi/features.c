/* SPDX-License-Identifier: Apache-2.0 */
/* Exports images' features from a run, and adds stored features to one. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "capi/capi.h"
#include "capi/stored_features.h"
#include "domain/vectors/dot.h"

/* limit for one image's details or miniature (a tiny copy for comparing near-duplicates) */
#define MAX_STORED_BYTES ((size_t)64 << 20)

static_assert(ICAI_N_QUALITY_SCORES == ICA_FAULT_FOREIGN, "all that depend on the image alone");

struct visitor {
    icai_features_visit *visit;
    void *context;
    const struct ica_model *model;
};

static enum ica_status call_visitor(const struct visitor *visitor, size_t image,
                                    const struct icai_features *features, struct ica_error *err)
{
    return visitor->visit(visitor->context, image, features)
               ? ICA_OK
               : ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
}

static enum ica_status export_finding(void *context, const struct ica_run_finding *finding,
                                      struct ica_error *err)
{
    const struct visitor *visitor = context;
    const struct ica_image_features *found = finding->features;
    if (!found) {
        const struct icai_features failed = {.error = finding->failure->text};
        return call_visitor(visitor, finding->file, &failed, err);
    }
    struct ica_buffer details = {.max_bytes = MAX_STORED_BYTES};
    struct ica_buffer miniature = {.max_bytes = MAX_STORED_BYTES};
    enum ica_status status = ica_details_pack(found, visitor->model, &details, err);
    status = status ? status : ica_miniature_pack(&found->miniature, &miniature, err);
    struct icai_features features = {
        .embedding = found->numbers,
        .dim = visitor->model->dim,
        .details = {details.data, details.size},
        .miniature = {miniature.data, miniature.size},
        .sha256 = found->sha256,
        .format = found->info.format,
        .file_bytes = found->file_bytes,
        .width = found->info.width,
        .height = found->info.height,
        .flags = ica_quality_flags(&found->quality),
    };
    for (enum ica_fault fault = 0; fault < ICAI_N_QUALITY_SCORES; fault++) {
        features.quality[fault] = ica_quality_score(&found->quality, fault);
    }
    status = status ? status : call_visitor(visitor, finding->file, &features, err);
    ica_buffer_clear(&details);
    ica_buffer_clear(&miniature);
    return status;
}

int icai_run_features(struct icai_run *run, icai_features_visit *visit, void *context,
                      struct icai_error *err)
{
    struct ica_error reason = {0};
    struct visitor visitor = {visit, context, &run->engine.embedder->model};
    return ica_capi_finish(ica_run_embed(run->run, export_finding, &visitor, &reason), &reason,
                           err);
}

static enum ica_status add_readable(struct icai_run *run, const char *name,
                                    const struct icai_features *stored, struct ica_error *err)
{
    struct ica_error cause = {0};
    struct ica_image_features features = {0};
    enum ica_status status =
        ica_details_unpack(stored, &run->engine.embedder->model, &features, &cause);
    status = status ? status : ica_miniature_unpack(stored->miniature, &features.miniature, &cause);
    status = status ? ica_error_set(err, status, "%.200s: %s", name, cause.text)
                    : ica_run_add_known(run->run, name, strlen(name), &features, err);
    free(features.numbers);
    free(features.notes);
    return status;
}

int icai_run_add_features(struct icai_run *run, const char *name,
                          const struct icai_features *features, struct icai_error *err)
{
    struct ica_error reason = {0};
    enum ica_status status;
    if (features->error) {
        struct ica_error failure = {0};
        (void)ica_error_set(&failure, ICA_ECORRUPT, "%s", features->error);
        status = ica_run_reject(run->run, name, strlen(name), &failure, &reason);
    } else {
        status = add_readable(run, name, features, &reason);
    }
    run->n_contents += !status;
    return ica_capi_finish(status, &reason, err);
}

size_t icai_run_siglip_budget(const struct icai_run *run)
{
    struct ica_grouping_options options = run->settings.base.grouping;
    struct ica_describer_choice describer = {0};
    if (!ica_engine_has_siglip(&run->engine) ||
        ica_model_is_called(&run->engine.embedder->model, ICA_SIGLIP_MODEL) ||
        ica_engine_settle_options(&run->engine, &options, &describer, NULL) ||
        options.effort == ICA_EFFORT_QUICK) {
        return 0;
    }
    return ica_effort_budget(options.effort);
}

static enum ica_status set_siglip(struct icai_run *run, const float *const embeddings[], size_t dim,
                                  struct ica_error *err)
{
    size_t wanted = ica_second_embedder_model(run->engine.siglip)->dim;
    for (size_t i = 0; i < icai_run_size(run); i++) {
        const float *row = embeddings[i];
        if (row && (dim != wanted || !isnormal(ica_dot(row, row, dim)))) {
            return ica_error_set(
                err, ICA_EINVALID,
                "The SigLIP embedding of image %zu must be %zu finite numbers, not all zero.", i,
                wanted);
        }
    }
    ica_run_set_siglip_store(run->run, (struct ica_siglip_store){.known = embeddings});
    return ICA_OK;
}

int icai_run_set_siglip(struct icai_run *run, const float *const embeddings[], size_t dim,
                        struct icai_error *err)
{
    struct ica_error reason = {0};
    enum ica_status status =
        icai_run_siglip_budget(run) > 0 ? set_siglip(run, embeddings, dim, &reason) : ICA_OK;
    return ica_capi_finish(status, &reason, err);
}
