/* SPDX-License-Identifier: Apache-2.0 */
/* A grouping by category is sorted again whenever its images or its examples change. */
#include "application/collections/update/grouping_steps.h"

#include "base/memory.h"

static uint64_t mix_text(uint64_t hash, const char *text)
{
    for (; text && *text; text++) {
        hash = ica_stamp_mix(hash, (unsigned char)*text);
    }
    return hash;
}

static uint32_t stamp_of(const struct ica_snapshot_images *images, const char *const texts[])
{
    uint64_t hash = 0;
    for (size_t i = 0; i < images->n; i++) {
        if (images->items[i].is_embedded) {
            hash = ica_stamp_mix(hash, (uint64_t)images->numbers[i]);
            hash = mix_text(mix_text(hash, images->items[i].sha256), texts[i]);
        }
    }
    return (uint32_t)(hash >> 32);
}

enum ica_status ica_category_examples_find(const struct ica_snapshot *snapshot, size_t grouping,
                                           struct ica_category_examples *out, struct ica_error *err)
{
    const struct ica_grouping *found = &snapshot->groupings->items[grouping];
    int64_t scope = ica_grouping_scope(found);
    out->texts = ica_array_new(snapshot->images->n, sizeof *out->texts);
    if (!out->texts) {
        return ica_error_nomem(err, "a grouping");
    }
    for (size_t d = 0; d < snapshot->decisions->n; d++) {
        const struct ica_decision *move = &snapshot->decisions->items[d];
        if (move->kind != ICA_DECISION_GATHER || move->is_undone || move->scope != scope) {
            continue;
        }
        const char *category = ica_grouping_fixed_text(found, move->group);
        for (size_t i = 0; i < move->n_images; i++) {
            size_t image = ica_snapshot_find_image(snapshot, move->images[i]);
            if (image != SIZE_MAX) {
                out->texts[image] = category;
            }
        }
    }
    out->stamp = stamp_of(snapshot->images, out->texts);
    return ICA_OK;
}
