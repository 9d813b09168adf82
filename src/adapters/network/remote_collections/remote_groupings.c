/* SPDX-License-Identifier: Apache-2.0 */
/* A server's groupings: the groups of all images as assignments, and their names. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/network/remote_collections/remote_store.h"
#include "base/memory.h"

struct grouping_parts {
    struct ica_assignment *assignments; /* owned */
    size_t n_assignments;
    size_t places_capacity;
    struct ica_group_text *texts; /* owned, with their texts */
    size_t n_texts;
    size_t texts_capacity;
};

static void parts_clear(struct grouping_parts *parts)
{
    for (size_t i = 0; i < parts->n_texts; i++) {
        free((void *)(uintptr_t)parts->texts[i].text);
    }
    free(parts->texts);
    free(parts->assignments);
}

static enum ica_status add_place(void *context, const json_t *image, struct ica_error *err)
{
    struct grouping_parts *parts = context;
    if (!ica_array_reserve((void **)&parts->assignments, &parts->places_capacity,
                           parts->n_assignments + 1, SIZE_MAX, sizeof *parts->assignments)) {
        return ica_error_nomem(err, "a grouping");
    }
    parts->assignments[parts->n_assignments++] =
        (struct ica_assignment){.image = ica_remote_number(image, "id"),
                                .group = ica_remote_number(image, "group"),
                                .position = (uint32_t)ica_remote_number(image, "position")};
    return ICA_OK;
}

static enum ica_status add_text(void *context, const json_t *group, struct ica_error *err)
{
    struct grouping_parts *parts = context;
    char *text = strdup(ica_remote_text(group, "name"));
    if (!text || !ica_array_reserve((void **)&parts->texts, &parts->texts_capacity,
                                    parts->n_texts + 1, SIZE_MAX, sizeof *parts->texts)) {
        free(text);
        return ica_error_nomem(err, "a grouping");
    }
    parts->texts[parts->n_texts++] =
        (struct ica_group_text){.group = ica_remote_number(group, "id"), .text = text};
    return ICA_OK;
}

static enum ica_status visit_grouping(struct ica_collection_store *self, const char *id,
                                      const json_t *json, ica_visit_grouping *visit, void *context,
                                      struct ica_error *err)
{
    char rest[ICA_MAX_REMOTE_ADDRESS / 2];
    struct grouping_parts parts = {0};
    long long number = (long long)ica_remote_number(json, "id");
    (void)snprintf(rest, sizeof rest, "/images?limit=" ICA_REMOTE_PAGE "&grouping=%lld", number);
    enum ica_status status =
        ica_remote_visit_pages(self, id, rest, "images", add_place, &parts, err);
    if (!status) {
        (void)snprintf(rest, sizeof rest, "/groups?limit=1000&hidden=true&grouping=%lld", number);
        status = ica_remote_visit_pages(self, id, rest, "groups", add_text, &parts, err);
    }
    if (!status) {
        qsort(parts.texts, parts.n_texts, sizeof *parts.texts, ica_group_text_compare);
        const struct ica_grouping grouping = {
            .id = number,
            .name = ica_remote_text(json, "name"),
            .settings = "",
            .reason = ica_remote_text(json, "reason"),
            .is_due = json_is_true(json_object_get(json, "due")),
            .n_assignments = parts.n_assignments,
            .assignments = parts.assignments,
            .n_texts = parts.n_texts,
            .texts = parts.texts,
        };
        status = visit(context, &grouping, err);
    }
    parts_clear(&parts);
    return status;
}

enum ica_status ica_remote_groupings(struct ica_collection_store *self, const char *id,
                                     ica_visit_grouping *visit, void *context,
                                     struct ica_error *err)
{
    json_t *answer = NULL;
    enum ica_status status = ica_remote_get(self, id, "", &answer, err);
    const json_t *all = json_object_get(answer, "groupings");
    for (size_t i = 0; i < json_array_size(all) && !status; i++) {
        status = visit_grouping(self, id, json_array_get(all, i), visit, context, err);
    }
    json_decref(answer);
    return status;
}
