/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/collection/decision.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"

const struct ica_choice ica_decision_kinds[] = {
    {"gather", ICA_DECISION_GATHER},     {"name", ICA_DECISION_NAME},
    {"describe", ICA_DECISION_DESCRIBE}, {"cover", ICA_DECISION_COVER},
    {"hide", ICA_DECISION_HIDE},         {"pin", ICA_DECISION_PIN},
    {"distinct", ICA_DECISION_DISTINCT}, {"keep", ICA_DECISION_KEEP},
    {"label", ICA_DECISION_LABEL},       {"fits", ICA_DECISION_FITS},
    {"cull", ICA_DECISION_CULL},         {"fine", ICA_DECISION_FINE},
    {"theme", ICA_DECISION_THEME},       {"date", ICA_DECISION_DATE},
    {"place", ICA_DECISION_PLACE},       {0},
};

bool ica_decision_has_group(enum ica_decision_kind kind)
{
    return kind != ICA_DECISION_DISTINCT && kind != ICA_DECISION_KEEP &&
           kind != ICA_DECISION_LABEL && kind != ICA_DECISION_CULL && kind != ICA_DECISION_FINE &&
           !ica_decision_is_correction(kind);
}

bool ica_decision_is_correction(enum ica_decision_kind kind)
{
    return kind == ICA_DECISION_DATE || kind == ICA_DECISION_PLACE;
}

bool ica_decision_founds_group(const struct ica_decision *decision)
{
    return decision->kind == ICA_DECISION_GATHER && decision->group >= 0 &&
           decision->group_size == 0;
}

bool ica_decision_names(const struct ica_decision *decision, int64_t image)
{
    return ica_number_find(decision->images, decision->n_images, image) != SIZE_MAX;
}

const struct ica_decision *ica_decision_on_copies(const struct ica_decision decisions[],
                                                  size_t n_decisions, const int64_t copies[],
                                                  size_t n_copies)
{
    for (size_t d = n_decisions; d-- > 0;) {
        const struct ica_decision *decision = &decisions[d];
        bool counts = decision->kind == ICA_DECISION_KEEP && !decision->is_undone;
        bool names_one = false;
        bool knew_all = true;
        for (size_t i = 0; i < n_copies && counts; i++) {
            names_one |= ica_decision_names(decision, copies[i]);
            knew_all &= copies[i] <= decision->last_image;
        }
        if (names_one) {
            return knew_all ? decision : NULL;
        }
    }
    return NULL;
}

size_t ica_witnesses_choose(const int64_t images[], size_t n, int64_t out[ICA_MAX_WITNESSES])
{
    size_t n_chosen = n < ICA_MAX_WITNESSES ? n : ICA_MAX_WITNESSES;
    for (size_t i = 0; i < n_chosen; i++) {
        out[i] = images[i * n / n_chosen];
    }
    return n_chosen;
}

static int64_t *copy_numbers(const int64_t numbers[], size_t n)
{
    int64_t *copy = ica_array_new(n, sizeof *copy);
    if (copy && n) {
        memcpy(copy, numbers, n * sizeof *copy);
    }
    return copy;
}

bool ica_decisions_add(struct ica_decisions *decisions, const struct ica_decision *decision)
{
    if (!ica_array_reserve((void **)&decisions->items, &decisions->capacity, decisions->n + 1,
                           SIZE_MAX, sizeof *decisions->items)) {
        return false;
    }
    struct ica_decision *copy = &decisions->items[decisions->n++];
    *copy = *decision;
    copy->witnesses = copy_numbers(decision->witnesses, decision->n_witnesses);
    copy->images = copy_numbers(decision->images, decision->n_images);
    copy->instead = decision->instead ? copy_numbers(decision->instead, decision->n_images) : NULL;
    copy->text = ica_text_copy(decision->text);
    copy->theme = decision->theme ? ica_text_copy(decision->theme) : NULL;
    return copy->witnesses && copy->images && (copy->instead || !decision->instead) && copy->text &&
           (copy->theme || !decision->theme);
}

void ica_decisions_clear(struct ica_decisions *decisions)
{
    for (size_t i = 0; i < decisions->n; i++) {
        free((void *)decisions->items[i].witnesses);
        free((void *)decisions->items[i].images);
        free((void *)decisions->items[i].instead);
        free((void *)decisions->items[i].text);
        free((void *)decisions->items[i].theme);
    }
    free(decisions->items);
    *decisions = (struct ica_decisions){0};
}

bool ica_decisions_for_grouping(const struct ica_decision decisions[], size_t n,
                                const struct ica_grouping *grouping, struct ica_decision out[])
{
    int64_t scope = ica_grouping_scope(grouping);
    bool is_by_category = ica_grouping_is_by_category(grouping->settings);
    int64_t *founded = ica_array_new(n, sizeof *founded);
    bool *is_hidden = ica_array_new(n, sizeof *is_hidden); /* per group that a user created */
    bool has_memory = founded && is_hidden;
    size_t n_founded = 0;
    for (size_t i = 0; i < n && has_memory; i++) {
        if (ica_decision_founds_group(&decisions[i])) {
            founded[n_founded++] = decisions[i].group;
        }
    }
    n_founded = has_memory ? ica_numbers_sort_unique(founded, n_founded) : 0;
    for (size_t i = 0; i < n && has_memory; i++) {
        const struct ica_decision *decision = &decisions[i];
        size_t slot = ica_number_find(founded, n_founded, decision->group);
        if (slot != SIZE_MAX && decision->kind == ICA_DECISION_HIDE && !decision->is_undone &&
            decision->scope != scope) {
            is_hidden[slot] = *decision->text != 0;
        }
    }
    for (size_t i = 0; i < n && has_memory; i++) {
        size_t slot = ica_number_find(founded, n_founded, decisions[i].group);
        out[i] = decisions[i];
        if (out[i].scope != scope) {
            out[i].is_undone |=
                ica_decision_has_group(out[i].kind) && (slot == SIZE_MAX || !is_hidden[slot]);
        } else if (is_by_category && out[i].group >= 0 && slot == SIZE_MAX) {
            out[i].n_witnesses = 0;
            out[i].is_undone |= !ica_grouping_fixed_text(grouping, out[i].group);
        }
    }
    free(founded);
    free(is_hidden);
    return has_memory;
}
