/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/naming/group_census.h"

#include <stdlib.h>

#include "base/memory.h"

static enum ica_status add_count(void *context, struct ica_group_count count, struct ica_error *err)
{
    struct ica_group_census *census = context;
    if (!ica_array_reserve((void **)&census->counts, &census->capacity, census->n + 1, SIZE_MAX,
                           sizeof *census->counts)) {
        return ica_error_nomem(err, "the groups");
    }
    census->counts[census->n++] = count;
    return ICA_OK;
}

static int compare_groups(const void *a, const void *b)
{
    const struct ica_group_count *left = a;
    const struct ica_group_count *right = b;
    int order = ica_number_compare(&left->grouping, &right->grouping);
    return order ? order : ica_number_compare(&left->group, &right->group);
}

void ica_group_census_take(struct ica_group_census *census, struct ica_collections *collections,
                           const char *id)
{
    struct ica_collection_queries *queries = NULL;
    if (!ica_collections_query(collections, id, &queries, NULL)) {
        census->images_revision = queries->reader.collection.images_revision;
        (void)queries->ops->group_counts(queries, add_count, census, NULL);
        ica_collection_queries_close(queries);
    }
}

bool ica_group_census_has(const struct ica_group_census *census, struct ica_group_count count)
{
    const struct ica_group_count *known =
        census->counts ? bsearch(&count, census->counts, census->n, sizeof count, compare_groups)
                       : NULL;
    return known && known->n_images == count.n_images;
}

void ica_group_census_clear(struct ica_group_census *census)
{
    free(census->counts);
    *census = (struct ica_group_census){0};
}
