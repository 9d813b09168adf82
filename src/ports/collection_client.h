/* SPDX-License-Identifier: Apache-2.0 */
/* Port: the commands and queries that the command line has for collections, whether these are in a
 * local store or on a server. Semantics and errors are those of
 * application/collections/collections.h. A `revision` of 0 stands for any. */
#ifndef ICA_PORTS_COLLECTION_CLIENT_H
#define ICA_PORTS_COLLECTION_CLIENT_H

#include "base/parallel.h"
#include "domain/bursts/burst.h"
#include "ports/collection_reader.h"
#include "ports/collection_search.h"
#include "ports/job_store.h"

/* The parameters of GET /v1/collections/{id}/outliers. */
struct ica_outlier_request {
    int64_t grouping; /* an id */
    double threshold; /* minimum of either score */
    size_t limit;
};

struct ica_outlier_hit {
    int64_t image;
    double score;
    int64_t nearest; /* nearest other group, or ICA_NO_CLUSTER */
    double atypicality;
};

/* What the user should know about an update. Of another server's, only `message` is known. */
struct ica_update_report {
    size_t n_missing;                 /* images that were kept although their files are gone */
    size_t n_private;                 /* images that were hidden for their metadata */
    char message[ICA_MAX_ERROR_TEXT]; /* anything else, in sentences; may be "" */
};

struct ica_collection_client;

struct ica_collection_client_ops {
    /* Visit all collections, oldest first. */
    enum ica_status (*list)(struct ica_collection_client *self, ica_visit_collection *visit,
                            void *context, struct ica_error *err);

    /* Open a reader, which the caller closes. */
    enum ica_status (*read)(struct ica_collection_client *self, const char *id,
                            struct ica_collection_reader **out, struct ica_error *err);

    /* Create a collection from a folder, and return its id in `id`. */
    enum ica_status (*create)(struct ica_collection_client *self, const char *name,
                              const char *folder, const char *settings,
                              char id[ICA_COLLECTION_ID_SIZE], struct ica_error *err);

    enum ica_status (*relocate)(struct ica_collection_client *self, const char *id,
                                const char *folder, struct ica_error *err);

    enum ica_status (*remove)(struct ica_collection_client *self, const char *id,
                              struct ica_error *err);

    /* Update the collection and wait until that is done. `report` starts all zero. */
    enum ica_status (*update)(struct ica_collection_client *self, const char *id,
                              enum ica_update_kind kind, const struct ica_monitor *monitor,
                              struct ica_update_report *report, struct ica_error *err);

    /* Change a grouping, or create one if `*grouping` is 0. `name` may be NULL. */
    enum ica_status (*put_grouping)(struct ica_collection_client *self, const char *id,
                                    int64_t *grouping, const char *name, const char *settings,
                                    struct ica_error *err);

    /* Search by text or by image, into the all-zero `hits`, to be cleared even on failure. A local
     * store embeds the best candidates first, reporting to `monitor`; a server answers at once. */
    enum ica_status (*search)(struct ica_collection_client *self, const char *id,
                              const struct ica_collection_query *query,
                              const struct ica_monitor *monitor, struct ica_collection_hits *hits,
                              struct ica_error *err);

    /* Fill the all-zero `out` with the bursts. Free its files even on failure. */
    enum ica_status (*bursts)(struct ica_collection_client *self, const char *id,
                              const struct ica_monitor *monitor, struct ica_bursts *out,
                              struct ica_error *err);

    /* List outliers, worst first. `out` must hold `request->limit` items. */
    enum ica_status (*outliers)(struct ica_collection_client *self, const char *id,
                                const struct ica_outlier_request *request,
                                struct ica_outlier_hit out[], size_t *n, struct ica_error *err);

    /* Give a role to the key with that name or id. A server has its own keys, and ignores `keys`.
     */
    enum ica_status (*share)(struct ica_collection_client *self, const char *id,
                             const struct ica_access_keys *keys, const char *key,
                             enum ica_role role, struct ica_error *err);

    enum ica_status (*edit)(struct ica_collection_client *self, const char *id, int64_t revision,
                            const struct ica_edit *edit, struct ica_error *err);

    enum ica_status (*undo)(struct ica_collection_client *self, const char *id, bool redoes,
                            struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_collection_client *self);
};

struct ica_collection_client {
    const struct ica_collection_client_ops *ops;
};

static inline void ica_collection_client_destroy(struct ica_collection_client *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
