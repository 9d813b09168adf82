/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/collection/classes.h"

static bool lists(const struct ica_decision *decision, int64_t group)
{
    return ica_number_find(decision->groups, decision->n_groups, group) != SIZE_MAX;
}

/* Returns the new number of classes. */
static size_t apply(const struct ica_decision *decision, struct ica_class classes[], size_t n)
{
    size_t n_left = 0;
    for (size_t c = 0; c < n; c++) {
        bool is_target = classes[c].id == decision->group;
        if (is_target && decision->kind == ICA_DECISION_NAME && *decision->text) {
            classes[c].name = decision->text;
        }
        if (is_target || decision->kind != ICA_DECISION_GATHER || !lists(decision, classes[c].id)) {
            classes[n_left++] = classes[c];
        }
    }
    if (ica_decision_creates_group(decision)) {
        classes[n_left++] = (struct ica_class){decision->group, decision->text};
    }
    return n_left;
}

size_t ica_classes_list(const struct ica_decisions *decisions, const struct ica_grouping *grouping,
                        struct ica_scratch *memory, struct ica_class **out)
{
    struct ica_decision *own = ica_scratch_array(memory, decisions->n, sizeof *own);
    *out = ica_scratch_array(memory, grouping->n_texts + decisions->n, sizeof **out);
    if (!*out || !ica_decisions_for_grouping(decisions->items, decisions->n, grouping, own)) {
        memory->failed = true;
        return 0;
    }
    size_t n = 0;
    for (size_t i = 0; i < grouping->n_texts; i++) {
        if (grouping->texts[i].origin == ICA_TEXT_FIXED) {
            (*out)[n++] = (struct ica_class){grouping->texts[i].group, grouping->texts[i].text};
        }
    }
    for (size_t d = 0; d < decisions->n; d++) {
        n = own[d].is_undone ? n : apply(&own[d], *out, n);
    }
    return n;
}

bool ica_classes_differ(const struct ica_decisions *decisions, int64_t a, int64_t b)
{
    bool differ = false;
    for (size_t d = 0; d < decisions->n && !differ; d++) {
        const struct ica_decision *one = &decisions->items[d];
        differ = one->kind == ICA_DECISION_DIFFER && !one->is_undone &&
                 ((one->group == a && lists(one, b)) || (one->group == b && lists(one, a)));
    }
    return differ;
}

int64_t ica_classes_answers_stamp(const struct ica_decisions *decisions,
                                  const struct ica_grouping *grouping)
{
    int64_t scope = ica_grouping_scope(grouping);
    uint64_t hash = 0;
    for (size_t d = 0; d < decisions->n; d++) {
        const struct ica_decision *one = &decisions->items[d];
        if (one->scope == scope && !one->is_undone &&
            (one->kind == ICA_DECISION_GATHER || one->kind == ICA_DECISION_SPLIT)) {
            hash = ica_stamp_mix(hash, (uint64_t)one->number);
        }
    }
    return (int64_t)(hash >> 1);
}
