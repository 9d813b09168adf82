/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/collection/culling.h"

#include <string.h>

#include "domain/collection/collection.h"

const struct ica_choice ica_clean_up_sections[] = {
    {"duplicates", ICA_CLEAN_UP_DUPLICATES},
    {"bursts", ICA_CLEAN_UP_BURSTS},
    {"bad_shots", ICA_CLEAN_UP_BAD_SHOTS},
    {0},
};

bool ica_decision_marks_images(const struct ica_decision *decision)
{
    return !decision->is_undone &&
           (decision->kind == ICA_DECISION_CULL || decision->kind == ICA_DECISION_FINE ||
            decision->kind == ICA_DECISION_KEEP);
}

static void apply(const struct ica_decision *decision, size_t i, struct ica_cull_mark *mark)
{
    bool culls = decision->kind == ICA_DECISION_CULL;
    mark->is_aside = culls && decision->instead[i] != decision->images[i];
    mark->instead = mark->is_aside ? decision->instead[i] : 0;
    if (decision->kind == ICA_DECISION_FINE) {
        mark->is_fine = true;
    } else {
        mark->decision = culls ? decision->number : 0;
        mark->decided_s = culls ? decision->decided_s : 0;
    }
}

void ica_cull_marks_make(const struct ica_decisions *decisions, const int64_t numbers[], size_t n,
                         struct ica_cull_mark marks[])
{
    memset(marks, 0, n * sizeof *marks);
    for (size_t d = 0; d < decisions->n; d++) {
        const struct ica_decision *decision = &decisions->items[d];
        for (size_t i = 0; i < decision->n_images && ica_decision_marks_images(decision); i++) {
            size_t image = ica_number_find(numbers, n, decision->images[i]);
            if (image != SIZE_MAX) {
                apply(decision, i, &marks[image]);
            }
        }
    }
}

/* A replacement is not aside when it is named, so each step leads to a later decision. */
bool ica_cull_find_keeper(const struct ica_cull_mark marks[], const int64_t numbers[], size_t n,
                          size_t image, size_t *keeper)
{
    while (marks[image].instead) {
        size_t next = ica_number_find(numbers, n, marks[image].instead);
        if (next == SIZE_MAX ||
            (marks[next].is_aside && marks[next].decision <= marks[image].decision)) {
            return false;
        }
        image = next;
    }
    *keeper = marks[image].is_aside ? SIZE_MAX : image;
    return true;
}
