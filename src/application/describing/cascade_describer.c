/* SPDX-License-Identifier: Apache-2.0 */
/* The describer `cascade`: the same as `concepts`, after the run has embedded images with SigLIP
 * (runs/run_scores.h). */
#include "application/describing/describers.h"

#include <stdlib.h>

struct cascade {
    struct ica_describer base;
    struct ica_describer *concepts;
};

static enum ica_status describe(struct ica_describer *self,
                                const struct ica_describe_request *request,
                                const struct ica_monitor *monitor, struct ica_description *out,
                                struct ica_error *err)
{
    return ica_describer_describe(((struct cascade *)self)->concepts, request, monitor, out, err);
}

static void destroy(struct ica_describer *self)
{
    free(self);
}

enum ica_status ica_cascade_describer_open(struct ica_describer **out,
                                           struct ica_describer *concepts, struct ica_error *err)
{
    static const struct ica_describer_ops ops = {
        .name = ICA_CASCADE_DESCRIBER,
        .looks_at_pictures = true,
        .compares_clusters = true,
        .describe = describe,
        .destroy = destroy,
    };
    struct cascade *cascade = malloc(sizeof *cascade);
    *out = NULL;
    if (!cascade) {
        return ica_error_nomem(err, "the describer");
    }
    *cascade = (struct cascade){.base.ops = &ops, .concepts = concepts};
    *out = &cascade->base;
    return ICA_OK;
}
