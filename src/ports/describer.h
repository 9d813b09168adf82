/* SPDX-License-Identifier: Apache-2.0 */
/* Port: describer. Looks at the images of all clusters of an answer, and proposes a caption for
 * each. What a cluster is called is decided by domain/description/describe_groups.h. Thread-safe.
 */
#ifndef ICA_PORTS_DESCRIBER_H
#define ICA_PORTS_DESCRIBER_H

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/clustering.h"
#include "domain/description/description.h"
#include "domain/description/words/language.h"
#include "domain/features.h"
#include "ports/pictures.h"

/* Describer names, as users select them. */
#define ICA_SMOLVLM_DESCRIBER "smolvlm"
#define ICA_OPENAI_DESCRIBER  "openai"

/* Borrowed for the call. */
struct ica_describe_request {
    const struct ica_features *features;
    const struct ica_clustering *clustering;
    enum ica_language language;
    struct ica_pictures *pictures; /* pixels for each row; NULL if unavailable */
    /* Only a describer that compares groups reads these: */
    const char *subject; /* what all images show; NULL or "" if the user has not said */
    const char *task;    /* what to say of each cluster, in place of its name; or NULL */
    size_t n_images;     /* to show of each cluster; 0 for the usual number */
    bool is_each_alone;  /* no text needs to agree with another */
    size_t *n_requests;  /* counts the run's requests to a server, which its budget limits */
};

struct ica_describer;

struct ica_describer_ops {
    const char *name;     /* one of those above */
    bool compares_groups; /* so that groups with the same caption belong together */

    /* `out` has one caption per cluster of the request, in their order. Fill those that are all
     * zero; the others are settled. Fails with ICA_ECANCELLED or ICA_ENOMEM, which end the run, or
     * with ICA_EMODEL or ICA_EUNAVAILABLE, after which the vocabulary names all clusters. */
    enum ica_status (*describe)(struct ica_describer *self,
                                const struct ica_describe_request *request,
                                const struct ica_monitor *monitor, struct ica_group_caption *out,
                                struct ica_error *err);

    /* Fill the all-zero `out` with other ways to sort the images, each of which is a cluster of the
     * request. A failure only leaves it empty, except for ICA_ECANCELLED and ICA_ENOMEM. NULL if
     * the describer cannot do that. */
    enum ica_status (*suggest)(struct ica_describer *self,
                               const struct ica_describe_request *request,
                               const struct ica_monitor *monitor, struct ica_criteria *out,
                               struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_describer *self);
};

struct ica_describer {
    const struct ica_describer_ops *ops;
};

static inline enum ica_status ica_describer_describe(struct ica_describer *self,
                                                     const struct ica_describe_request *request,
                                                     const struct ica_monitor *monitor,
                                                     struct ica_group_caption *out,
                                                     struct ica_error *err)
{
    return self->ops->describe(self, request, monitor, out, err);
}

static inline void ica_describer_destroy(struct ica_describer *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
