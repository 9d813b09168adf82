/* SPDX-License-Identifier: Apache-2.0 */
/* A describer behind a cache.
 *
 * The vector that the model makes of an image depends on the image alone, to the last bit, so it
 * stands for the content: its hash is a member's, and the sorted hashes of the members are the
 * cluster's, whatever their order. */
#include "application/describing/cached_descriptions.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/scratch.h"

struct cached_describer {
    struct ica_describer base;
    struct ica_describer_ops ops; /* with the inner one's name */
    struct ica_describer *inner;
    struct ica_description_cache *cache;
};

static int compare_keys(const void *a, const void *b)
{
    return strcmp(((const struct ica_description_key *)a)->text,
                  ((const struct ica_description_key *)b)->text);
}

static struct ica_description_key key_of_image(const struct ica_features *features, size_t row)
{
    struct ica_sha256 hash;
    struct ica_description_key key;
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, features->embeddings + row * features->dim,
                   features->dim * sizeof *features->embeddings);
    ica_sha256_text(&hash, key.text);
    return key;
}

/* The key of a cluster; `members` has room for those of its members. */
static void make_key(const struct ica_describer *describer,
                     const struct ica_describe_request *request, const struct ica_cluster *cluster,
                     struct ica_description_key *members, struct ica_description_key *key)
{
    for (size_t m = 0; m < cluster->n_members; m++) {
        members[m] = key_of_image(request->features, cluster->members[m]);
    }
    qsort(members, cluster->n_members, sizeof *members, compare_keys);
    struct ica_sha256 hash;
    const char *language = ica_language_code(request->language);
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, describer->ops->name, strlen(describer->ops->name) + 1);
    ica_sha256_add(&hash, language, strlen(language) + 1);
    const char *const questions[] = {request->subject, request->task};
    for (size_t i = 0; i < ICA_ARRAY_LEN(questions); i++) {
        const char *text = questions[i] ? questions[i] : "";
        ica_sha256_add(&hash, text, strlen(text) + 1);
    }
    ica_sha256_add(&hash, members, cluster->n_members * sizeof *members);
    ica_sha256_text(&hash, key->text);
}

static enum ica_status describe(struct ica_describer *self,
                                const struct ica_describe_request *request,
                                const struct ica_monitor *monitor, struct ica_group_caption *out,
                                struct ica_error *err)
{
    struct ica_describer *describer = ((struct cached_describer *)self)->inner;
    struct ica_description_cache *cache = ((struct cached_describer *)self)->cache;
    const struct ica_clustering *all = request->clustering;
    size_t n = all->n_clusters;
    size_t n_most = 1;
    for (size_t c = 0; c < n; c++) {
        n_most = all->clusters[c].n_members > n_most ? all->clusters[c].n_members : n_most;
    }
    struct ica_scratch scratch = {0};
    struct ica_description_key *members = ica_scratch_array(&scratch, n_most, sizeof *members);
    struct ica_description_key *keys = ica_scratch_array(&scratch, n, sizeof *keys);
    bool *is_new = ica_scratch_array(&scratch, n, sizeof *is_new);
    enum ica_status status = is_new ? ICA_OK : ica_error_nomem(err, "the descriptions");
    size_t n_new = 0;
    for (size_t c = 0; c < n && !status; c++) {
        make_key(describer, request, &all->clusters[c], members, &keys[c]);
        is_new[c] = !*out[c].text && !ica_description_cache_find(cache, &keys[c], &out[c]);
        n_new += is_new[c];
    }
    if (n_new > 0) {
        status = ica_describer_describe(describer, request, monitor, out, err);
    }
    for (size_t c = 0; c < n && !status; c++) {
        if (is_new[c] && *out[c].text) {
            ica_description_cache_keep(cache, &keys[c], &out[c]);
        }
    }
    ica_scratch_clear(&scratch);
    return status;
}

static enum ica_status suggest(struct ica_describer *self,
                               const struct ica_describe_request *request,
                               const struct ica_monitor *monitor, struct ica_criteria *out,
                               struct ica_error *err)
{
    struct ica_describer *inner = ((struct cached_describer *)self)->inner;
    return inner->ops->suggest(inner, request, monitor, out, err);
}

static void destroy(struct ica_describer *self)
{
    ica_describer_destroy(((struct cached_describer *)self)->inner);
    free(self);
}

enum ica_status ica_describer_add_cache(struct ica_describer **describer,
                                        struct ica_description_cache *cache, struct ica_error *err)
{
    struct cached_describer *cached = malloc(sizeof *cached);
    if (!cached) {
        return ica_error_nomem(err, "the describer");
    }
    *cached = (struct cached_describer){
        .base.ops = &cached->ops,
        .ops = {(*describer)->ops->name, (*describer)->ops->compares_groups, describe,
                (*describer)->ops->suggest ? suggest : NULL, destroy},
        .inner = *describer,
        .cache = cache,
    };
    *describer = &cached->base;
    return ICA_OK;
}
