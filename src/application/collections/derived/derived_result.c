/* SPDX-License-Identifier: Apache-2.0 */
/* Caches computed results in the store, keyed by a hash of their inputs. */
#include "application/collections/derived/derived_result.h"

#include <stdio.h>
#include <string.h>

#define MAX_BYTES ((size_t)512 << 20)
/* Raise it when a stored struct or the way to compute one changes. */
#define RESULT_FORMAT 8

struct ica_derived_result ica_derived_result_of(struct ica_collections *collections, const char *id,
                                                const char *name)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    const struct ica_model *model = &config->engine->embedder->model;
    const size_t numbers[] = {RESULT_FORMAT, model->dim, model->n_classes};
    struct ica_derived_result result = {.store = config->store->derived, .collection = id};
    (void)snprintf(result.name, sizeof result.name, "%s/%s@%s", name, model->name, model->version);
    ica_sha256_init(&result.inputs);
    ica_sha256_add(&result.inputs, numbers, sizeof numbers);
    ica_sha256_add(&result.inputs, model->weights_sha256, strlen(model->weights_sha256));
    return result;
}

struct ica_derived_result ica_derived_result_of_images(struct ica_collections *collections,
                                                       const struct ica_snapshot *snapshot,
                                                       const char *name)
{
    const struct ica_collection *collection = &snapshot->collection;
    struct ica_derived_result result = ica_derived_result_of(collections, collection->id, name);
    if (collection->has_news) { /* images are changing under the same revision */
        result.store = NULL;
    }
    ica_sha256_add(&result.inputs, &collection->images_revision, sizeof(int64_t));
    for (size_t i = 0; i < snapshot->images->n; i++) {
        if (snapshot->images->items[i].is_hidden) {
            ica_sha256_add(&result.inputs, &snapshot->images->numbers[i], sizeof(int64_t));
        }
    }
    return result;
}

struct ica_derived_result ica_derived_result_of_groups(struct ica_collections *collections,
                                                       const struct ica_snapshot *snapshot,
                                                       size_t grouping, const char *name)
{
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    char full_name[48];
    (void)snprintf(full_name, sizeof full_name, "%s/%lld", name,
                   (long long)snapshot->groupings->items[grouping].id);
    struct ica_derived_result result =
        ica_derived_result_of_images(collections, snapshot, full_name);
    ica_sha256_add(&result.inputs, groups->groups, snapshot->images->n * sizeof *groups->groups);
    return result;
}

static struct ica_derived_key key_of(const struct ica_derived_result *result,
                                     char inputs[ICA_SHA256_TEXT_SIZE])
{
    struct ica_sha256 copy = result->inputs;
    ica_sha256_text(&copy, inputs);
    return (struct ica_derived_key){result->collection, result->name, inputs};
}

enum ica_status ica_derived_result_load(const struct ica_derived_result *result, size_t item_size,
                                        void **items, size_t *n, struct ica_error *err)
{
    char inputs[ICA_SHA256_TEXT_SIZE];
    const struct ica_derived_key key = key_of(result, inputs);
    struct ica_buffer bytes = {.max_bytes = MAX_BYTES};
    enum ica_status status =
        result->store ? result->store->ops->get(result->store, &key, &bytes, err) : ICA_OK;
    if (status || bytes.size % item_size != 0) {
        ica_buffer_clear(&bytes);
    }
    *items = bytes.data;
    *n = bytes.size / item_size;
    return status;
}

void ica_derived_result_save(const struct ica_derived_result *result, size_t item_size,
                             const void *items, size_t n)
{
    char inputs[ICA_SHA256_TEXT_SIZE];
    const struct ica_derived_key key = key_of(result, inputs);
    if (result->store && n <= MAX_BYTES / item_size) {
        (void)result->store->ops->put(result->store, &key, items, n * item_size, NULL);
    }
}
