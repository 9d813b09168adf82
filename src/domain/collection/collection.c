/* SPDX-License-Identifier: Apache-2.0 */
/* A collection is a stored set of images, with its groupings and the decisions (manual edits) of
 * its users. */
#include "domain/collection/collection.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/order.h"
#include "domain/collection/settings_text.h"
#include "domain/themes/contents.h"

/* ---- Member sample ---- */

struct ica_member_sample ica_member_sample_take(const int64_t members[], size_t n)
{
    struct ica_member_sample sample = {.n_members = n,
                                       .n = ica_size_min(n, ICA_MEMBER_SAMPLE_SIZE)};
    for (size_t i = 0; i < sample.n; i++) {
        sample.images[i] = members[i * n / sample.n];
    }
    return sample;
}

size_t ica_member_sample_overlap(const struct ica_member_sample *sample, const int64_t members[],
                                 size_t n)
{
    size_t n_found = 0;
    for (size_t i = 0; i < sample->n; i++) {
        n_found += ica_number_find(members, n, sample->images[i]) != SIZE_MAX;
    }
    return n_found ? ica_size_min(n, sample->n_members * n_found / sample->n) : 0;
}

bool ica_group_changed_much(size_t n_before, size_t n_now, size_t n_shared)
{
    return n_now > 0 && 2 * n_shared <= (n_before > n_now ? n_before : n_now);
}

/* ---- Roles of API keys ----------------------------------------------------------------------- */

const struct ica_choice ica_role_names[] = {
    {"none", ICA_ROLE_NONE},   {"view", ICA_ROLE_VIEW},   {"read", ICA_ROLE_READ},
    {"write", ICA_ROLE_WRITE}, {"owner", ICA_ROLE_OWNER}, {0},
};

static size_t index_of(const struct ica_grants *grants, const char *key)
{
    size_t i = 0;
    while (i < grants->n && strcmp(grants->items[i].key, key) != 0) {
        i++;
    }
    return i;
}

enum ica_role ica_grants_role(const struct ica_grants *grants, const char *key)
{
    size_t i = index_of(grants, key);
    return i < grants->n ? grants->items[i].role : ICA_ROLE_NONE;
}

enum ica_status ica_grants_put(struct ica_grants *grants, const struct ica_grant *grant,
                               struct ica_error *err)
{
    size_t i = index_of(grants, grant->key);
    if (grant->role == ICA_ROLE_NONE || grant->role == ICA_ROLE_OWNER) {
        if (i < grants->n) {
            grants->items[i] = grants->items[--grants->n];
        }
        return ICA_OK;
    }
    if (i == ICA_MAX_GRANTS) {
        return ica_error_set(err, ICA_EINVALID,
                             "A collection can be shared with at most %d API keys.",
                             ICA_MAX_GRANTS);
    }
    grants->items[i] = *grant;
    grants->n += i == grants->n;
    return ICA_OK;
}

/* ---- Collections ---- */

int ica_number_compare(const void *a, const void *b)
{
    return ICA_ORDER(*(const int64_t *)a, *(const int64_t *)b);
}

int ica_assignment_compare(const void *a, const void *b)
{
    return ICA_ORDER(((const struct ica_assignment *)a)->image,
                     ((const struct ica_assignment *)b)->image);
}

const struct ica_assignment *ica_grouping_find_assignment(const struct ica_grouping *grouping,
                                                          int64_t image)
{
    const struct ica_assignment wanted = {.image = image};
    return grouping->n_assignments == 0
               ? NULL
               : bsearch(&wanted, grouping->assignments, grouping->n_assignments, sizeof wanted,
                         ica_assignment_compare);
}

int ica_group_text_compare(const void *a, const void *b)
{
    return ICA_ORDER(((const struct ica_group_text *)a)->group,
                     ((const struct ica_group_text *)b)->group);
}

size_t ica_number_find(const int64_t numbers[], size_t n, int64_t wanted)
{
    const int64_t *found =
        n ? bsearch(&wanted, numbers, n, sizeof *numbers, ica_number_compare) : NULL;
    return found ? (size_t)(found - numbers) : SIZE_MAX;
}

size_t ica_numbers_sort_unique(int64_t numbers[], size_t n)
{
    size_t n_unique = 0;
    if (n > 0) {
        qsort(numbers, n, sizeof *numbers, ica_number_compare);
    }
    for (size_t i = 0; i < n; i++) {
        if (n_unique == 0 || numbers[i] != numbers[n_unique - 1]) {
            numbers[n_unique++] = numbers[i];
        }
    }
    return n_unique;
}

uint64_t ica_stamp_mix(uint64_t hash, uint64_t value)
{
    return (hash ^ hash >> 32 ^ value) * UINT64_C(0x9E3779B97F4A7C15);
}

static bool has_setting(const char *settings, const char *name, const char *wanted)
{
    char value[ICA_MAX_OPTION_NAME];
    ica_settings_text_get(settings, name, value, sizeof value);
    return strcmp(value, wanted) == 0;
}

/* While an update runs, images arrive without a new revision. */
bool ica_collection_has_same_images(const struct ica_collection *before,
                                    const struct ica_collection *now)
{
    return strcmp(before->id, now->id) == 0 && before->images_revision == now->images_revision &&
           before->n_images == now->n_images;
}

bool ica_grouping_is_by_event(const char *settings)
{
    return has_setting(settings, "strategy", "events");
}

static int64_t id_in(const char *settings, const char *name)
{
    char value[ICA_MAX_OPTION_NAME];
    ica_settings_text_get(settings, name, value, sizeof value);
    return value[strspn(value, "0123456789")] ? 0 : strtoll(value, NULL, 10);
}

int64_t ica_grouping_classes_from(const char *settings)
{
    return id_in(settings, ICA_CLASSES_FROM);
}

int64_t ica_grouping_draft(const char *settings)
{
    return has_setting(settings, ICA_DRAFT, "labels") ? ICA_DRAFT_OF_LABELS
                                                      : id_in(settings, ICA_DRAFT);
}

bool ica_grouping_is_by_category(const char *settings)
{
    return ica_grouping_classes_from(settings) || !has_setting(settings, "into", "") ||
           !(has_setting(settings, "by", "") || has_setting(settings, "by", "subject"));
}

int64_t ica_grouping_scope(const struct ica_grouping *grouping)
{
    if (!ica_grouping_is_by_category(grouping->settings)) {
        return ica_grouping_is_by_event(grouping->settings);
    }
    char by[ICA_MAX_OPTION_NAME];
    ica_settings_text_get(grouping->settings, "by", by, sizeof by);
    uint64_t hash = ica_stamp_mix(0, (uint64_t)grouping->id);
    for (const char *at = *by ? by : "subject"; *at; at++) {
        hash = ica_stamp_mix(hash, (unsigned char)*at);
    }
    return (int64_t)(hash >> 1 | 2);
}

const char *ica_grouping_fixed_text(const struct ica_grouping *grouping, int64_t group)
{
    const struct ica_group_text wanted = {.group = group};
    const struct ica_group_text *found = grouping->n_texts == 0
                                             ? NULL
                                             : bsearch(&wanted, grouping->texts, grouping->n_texts,
                                                       sizeof wanted, ica_group_text_compare);
    return found && found->origin == ICA_TEXT_FIXED ? found->text : NULL;
}

int64_t ica_category_find(const struct ica_grouping *grouping, const char *name)
{
    for (size_t i = 0; i < grouping->n_texts; i++) {
        const struct ica_group_text *text = &grouping->texts[i];
        if (text->origin == ICA_TEXT_FIXED && strcmp(text->text, name) == 0) {
            return text->group;
        }
    }
    return ICA_NO_CLUSTER;
}

bool ica_grouping_has_themes(const struct ica_grouping *grouping)
{
    for (size_t i = 0; i < grouping->n_texts; i++) {
        if (grouping->texts[i].theme && *grouping->texts[i].theme) {
            return true;
        }
    }
    return false;
}

const char *ica_grouping_other_theme(const struct ica_grouping *grouping)
{
    if (!ica_grouping_has_themes(grouping)) {
        return NULL;
    }
    for (size_t i = 0; i < grouping->n_texts; i++) {
        if (grouping->texts[i].theme && ica_theme_is_other(grouping->texts[i].theme)) {
            return grouping->texts[i].theme;
        }
    }
    return ica_other_theme(has_setting(grouping->settings, "language", "pt")   ? ICA_LANGUAGE_PT
                           : has_setting(grouping->settings, "language", "es") ? ICA_LANGUAGE_ES
                                                                               : ICA_LANGUAGE_EN);
}
