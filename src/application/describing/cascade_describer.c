/* SPDX-License-Identifier: Apache-2.0 */
#include "application/describing/cascade_describer.h"

#include <stdlib.h>
#include <string.h>

#include "application/describing/second_embeddings.h"
#include "base/memory.h"
#include "domain/stages.h"

#define ROUND_SIZE     3 /* members of a cluster */
#define N_ROUNDS       2
#define SAMPLE_SIZE    ((size_t)ROUND_SIZE * N_ROUNDS)
#define BATCH_CLUSTERS 8 /* whose members are embedded in one parallel loop */

struct cascade {
    struct ica_describer base;
    struct ica_cascade_config config;
    struct ica_second_embedder *second;
};

struct task {
    size_t row;
    struct ica_error failure;
};

/* One call of describe(). */
struct naming {
    struct cascade *cascade;
    struct ica_describe_request request; /* with the embeddings below */
    float **embeddings;                  /* per row; owned, or NULL */
    struct task tasks[BATCH_CLUSTERS * ROUND_SIZE];
    size_t n_tasks;
};

static void add_once(size_t rows[SAMPLE_SIZE], size_t *n, size_t row)
{
    for (size_t i = 0; i < *n; i++) {
        if (rows[i] == row) {
            return;
        }
    }
    if (*n < SAMPLE_SIZE) {
        rows[(*n)++] = row;
    }
}

/* The members to embed, in order. Most are taken by their rank in centrality, so that they are
 * typical of the whole; the one farthest from the medoid shows early if the cluster is mixed. */
static size_t choose_sample(const struct ica_cluster *cluster, size_t rows[SAMPLE_SIZE])
{
    static const size_t sixths[] = {3, 1, 4, 2, 5};
    size_t n = 0;
    add_once(rows, &n, cluster->medoid);
    if (cluster->n_representatives > 1) {
        add_once(rows, &n, cluster->representatives[1]);
    }
    for (size_t i = 0; i < sizeof sixths / sizeof *sixths; i++) {
        add_once(rows, &n, cluster->members[sixths[i] * cluster->n_members / 6]);
    }
    return n;
}

static void run_task(void *context, size_t i)
{
    struct naming *naming = context;
    struct task *task = &naming->tasks[i];
    task->failure.status =
        ica_second_embedder_embed(naming->cascade->second, &naming->request, task->row,
                                  &naming->embeddings[task->row], &task->failure);
}

static enum ica_status run_tasks(struct naming *naming, struct ica_error *err)
{
    ica_parallel_run(naming->cascade->config.parallel, naming->n_tasks, run_task, naming);
    for (size_t i = 0; i < naming->n_tasks; i++) {
        const struct ica_error *failure = &naming->tasks[i].failure;
        if (failure->status) {
            return ica_error_set(err, failure->status, "%s", failure->text);
        }
    }
    return ICA_OK;
}

/* Embed a round's members of those of the `n` clusters that are not certain. */
static enum ica_status embed_round(struct naming *naming, size_t round,
                                   const struct ica_cluster *clusters,
                                   const struct ica_description *texts, size_t n,
                                   struct ica_error *err)
{
    naming->n_tasks = 0;
    for (size_t c = 0; c < n; c++) {
        size_t rows[SAMPLE_SIZE];
        size_t n_rows = texts[c].is_certain ? 0 : choose_sample(&clusters[c], rows);
        for (size_t i = round * ROUND_SIZE; i < n_rows && i < (round + 1) * ROUND_SIZE; i++) {
            naming->tasks[naming->n_tasks++] = (struct task){.row = rows[i]};
        }
    }
    return run_tasks(naming, err);
}

/* Describe again, each on its own, the clusters that are not certain and have members left. */
static enum ica_status reconsider(const struct naming *naming, struct ica_cluster *clusters,
                                  struct ica_description *texts, size_t n, struct ica_error *err)
{
    struct ica_clustering alone = {.n = naming->request.clustering->n, .n_clusters = 1};
    struct ica_describe_request request = naming->request;
    enum ica_status status = ICA_OK;
    request.clustering = &alone;
    for (size_t c = 0; c < n && !status; c++) {
        if (!texts[c].is_certain && clusters[c].n_members > ROUND_SIZE) {
            alone.clusters = &clusters[c];
            texts[c] = (struct ica_description){0};
            status = ica_describer_describe(naming->cascade->config.concepts, &request, NULL,
                                            &texts[c], err);
        }
    }
    return status;
}

/* `texts` are the quick descriptions. */
static enum ica_status embed_samples(struct naming *naming, struct ica_description *texts,
                                     const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_clustering *clustering = naming->request.clustering;
    size_t total = clustering->n_clusters;
    enum ica_status status = ICA_OK;
    for (size_t first = 0; first < total && !status; first += BATCH_CLUSTERS) {
        struct ica_cluster *clusters = &clustering->clusters[first];
        size_t n = ica_size_min(BATCH_CLUSTERS, total - first);
        for (size_t round = 0; round < N_ROUNDS && !status; round++) {
            bool is_last = round + 1 == N_ROUNDS;
            status = embed_round(naming, round, clusters, &texts[first], n, err);
            if (!status && !is_last) {
                status = reconsider(naming, clusters, &texts[first], n, err);
            }
            size_t done = first + (is_last ? n : n / 2);
            if (!status && !ica_monitor_step(monitor, ICA_STAGE_DESCRIBING, done, total)) {
                status = ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
            }
        }
    }
    return status;
}

/* Replace the quick descriptions in `out`. */
static enum ica_status refine(struct cascade *cascade, const struct ica_describe_request *request,
                              const struct ica_monitor *monitor, struct ica_description *out,
                              struct ica_error *err)
{
    size_t n_rows = request->features->n;
    struct naming naming = {.cascade = cascade, .request = *request};
    naming.embeddings = ica_array_new(n_rows, sizeof *naming.embeddings);
    if (!naming.embeddings) {
        return ica_error_nomem(err, "the embeddings");
    }
    naming.request.second_embeddings = (const float *const *)naming.embeddings;
    enum ica_status status = embed_samples(&naming, out, monitor, err);
    if (!status) {
        memset(out, 0, request->clustering->n_clusters * sizeof *out);
        status = ica_describer_describe(cascade->config.concepts, &naming.request, NULL, out, err);
    }
    for (size_t row = 0; row < n_rows; row++) {
        free(naming.embeddings[row]);
    }
    free(naming.embeddings);
    return status;
}

static enum ica_status describe(struct ica_describer *self,
                                const struct ica_describe_request *request,
                                const struct ica_monitor *monitor, struct ica_description *out,
                                struct ica_error *err)
{
    struct cascade *cascade = (struct cascade *)self;
    const struct ica_model *siglip = &cascade->config.siglip->model;
    const struct ica_vocabulary *vocabulary = NULL;
    enum ica_status status = ica_vocabulary_get(cascade->config.vocabulary, &vocabulary, err);
    if (status) {
        return status;
    }
    if (!ica_vocabulary_fits(vocabulary, siglip)) {
        return ica_error_set(err, ICA_EMODEL,
                             "The weights of the installed %s do not match the vocabulary.",
                             siglip->name);
    }
    status = ica_describer_describe(cascade->config.concepts, request, NULL, out, err);
    bool can_refine = request->pictures && !ica_vocabulary_fits(vocabulary, request->model);
    return status || !can_refine ? status : refine(cascade, request, monitor, out, err);
}

static void destroy(struct ica_describer *self)
{
    struct cascade *cascade = (struct cascade *)self;
    ica_second_embedder_close(cascade->second);
    free(cascade);
}

enum ica_status ica_cascade_describer_open(struct ica_describer **out,
                                           const struct ica_cascade_config *config,
                                           struct ica_error *err)
{
    static const struct ica_describer_ops ops = {
        .name = ICA_CASCADE_DESCRIBER,
        .looks_at_pictures = true,
        .compares_clusters = true,
        .describe = describe,
        .destroy = destroy,
    };
    struct cascade *cascade = calloc(1, sizeof *cascade);
    *out = NULL;
    if (!cascade) {
        return ica_error_nomem(err, "the describer");
    }
    cascade->base.ops = &ops;
    cascade->config = *config;
    enum ica_status status =
        ica_second_embedder_open(&cascade->second, config->siglip, config->cache, err);
    if (status) {
        free(cascade);
        return status;
    }
    *out = &cascade->base;
    return ICA_OK;
}
