/* SPDX-License-Identifier: Apache-2.0 */
/* The groupings of a collection: listing them, and comparing two. */
#include <string.h>

#include "base/text.h"
#include "cli/collections/collection_verbs.h"
#include "cli/console.h"
#include "cli/listing.h"
#include "domain/agreement/agreement.h"
#include "support/json/domain_json.h"

#define MAX_TEXT_BYTES ((size_t)64 << 20)

/* ---- groupings ---- */

static json_t *grouping_rows(const struct ica_snapshot *snapshot)
{
    json_t *rows = json_array();
    for (size_t i = 0; i < snapshot->groupings->n; i++) {
        const struct ica_grouping *grouping = &snapshot->groupings->items[i];
        ica_listing_add(&rows, json_pack("{s:I, s:o, s:I}", "id", (json_int_t)grouping->id, "name",
                                         ica_listing_text(ica_collection_grouping_name(grouping)),
                                         "groups", (json_int_t)snapshot->groups[i].n_groups));
    }
    return rows;
}

static enum ica_status print_groupings(const struct ica_snapshot *snapshot, struct ica_error *err)
{
    struct ica_buffer text;
    ica_buffer_init(&text, MAX_TEXT_BYTES);
    enum ica_status status = ica_buffer_append_text(&text, "grouping   groups  name\n", err);
    for (size_t i = 0; i < snapshot->groupings->n && !status; i++) {
        const struct ica_grouping *grouping = &snapshot->groupings->items[i];
        status = ica_buffer_printf(&text, err, "%8lld  %7zu  ", (long long)grouping->id,
                                   snapshot->groups[i].n_groups);
        status = status ? status
                        : ica_console_append(&text, ica_collection_grouping_name(grouping),
                                             SIZE_MAX, err);
        status = status ? status : ica_buffer_append_text(&text, "\n", err);
    }
    status = status ? status : ica_console_print(&text, err);
    ica_buffer_clear(&text);
    return status;
}

enum ica_status ica_collections_groupings_verb(const struct ica_collection_command *command,
                                               struct ica_error *err)
{
    struct ica_snapshot *snapshot;
    size_t grouping;
    enum ica_status status = ica_collection_load_argument(command, &snapshot, &grouping, err);
    if (status) {
        return status;
    }
    status = ica_listing_is_wanted(command->settings)
                 ? ica_listing_print_rows(command->settings, grouping_rows(snapshot), "groupings",
                                          "id,name,groups", err)
                 : print_groupings(snapshot, err);
    ica_snapshot_release(snapshot);
    return status;
}

/* ---- compare ---- */

struct comparison {
    const struct ica_decided_groups *before;
    const struct ica_decided_groups *after;
    struct ica_agreement agreement;
    struct ica_regrouped regrouped;
};

static const struct ica_decided_group *find_group(const struct ica_decided_groups *groups,
                                                  int64_t id)
{
    return id < 0 ? NULL : ica_decided_groups_find(groups, id);
}

/* "dogs (12)" */
static enum ica_status append_group(struct ica_buffer *out, const struct ica_decided_groups *groups,
                                    int64_t id, struct ica_error *err)
{
    const struct ica_decided_group *group = find_group(groups, id);
    if (!group) {
        return ica_buffer_append_text(out, "(none)", err);
    }
    enum ica_status status =
        ica_console_append(out, ica_collection_group_title(group), SIZE_MAX, err);
    return status ? status : ica_buffer_printf(out, err, " (%zu)", group->n_members);
}

static enum ica_status append_match(struct ica_buffer *out, const struct comparison *comparison,
                                    const struct ica_group_match *match, struct ica_error *err)
{
    bool is_merged = match->merged_into >= 0;
    enum ica_status status =
        ica_buffer_printf(out, err, "%7zu  ", is_merged ? match->n_merged : match->n_shared);
    status = status ? status : append_group(out, comparison->before, match->before, err);
    status = status ? status
                    : ica_buffer_append_text(out, is_merged ? "  merged into  " : "  ->  ", err);
    status = status ? status
                    : append_group(out, comparison->after,
                                   is_merged ? match->merged_into : match->after, err);
    return status ? status : ica_buffer_append_text(out, "\n", err);
}

static enum ica_status print_comparison(const struct comparison *comparison, struct ica_error *err)
{
    const struct ica_regrouped *regrouped = &comparison->regrouped;
    size_t n_merges = 0;
    for (size_t i = 0; i < regrouped->n_matches; i++) {
        n_merges += regrouped->matches[i].merged_into >= 0;
    }
    struct ica_buffer text;
    ica_buffer_init(&text, MAX_TEXT_BYTES);
    enum ica_status status =
        ica_buffer_printf(&text, err,
                          "Adjusted Rand index %.3f; %zu group%s merged; %zu of %zu images moved "
                          "individually.\n images  groups\n",
                          comparison->agreement.rand_index, n_merges, n_merges == 1 ? "" : "s",
                          regrouped->n_moved - regrouped->n_merged, comparison->before->n);
    for (size_t i = 0; i < regrouped->n_matches && !status; i++) {
        status = append_match(&text, comparison, &regrouped->matches[i], err);
    }
    status = status ? status : ica_console_print(&text, err);
    ica_buffer_clear(&text);
    return status;
}

static json_t *id_json(int64_t id)
{
    return id < 0 ? json_null() : json_integer(id);
}

static json_t *name_json(const struct ica_decided_groups *groups, int64_t id)
{
    const struct ica_decided_group *group = find_group(groups, id);
    return ica_listing_text(group ? ica_snapshot_group_name(group) : NULL);
}

static json_t *paths_json(const struct ica_snapshot *snapshot, const size_t images[], size_t n)
{
    json_t *paths = json_array();
    for (size_t i = 0; i < n; i++) {
        ica_listing_add(&paths, ica_listing_text(snapshot->images->items[images[i]].path));
    }
    return paths;
}

/* Like the API's JSON, but with group names, and paths in place of image numbers. */
static json_t *comparison_json(const struct ica_snapshot *snapshot,
                               const struct comparison *comparison)
{
    const struct ica_regrouped *regrouped = &comparison->regrouped;
    json_t *rows = json_array();
    for (size_t i = 0; i < regrouped->n_matches; i++) {
        const struct ica_group_match *match = &regrouped->matches[i];
        ica_listing_add(&rows,
                        json_pack("{s:o, s:o, s:o, s:o, s:I, s:o, s:I}",                       //
                                  "before", id_json(match->before),                            //
                                  "before_name", name_json(comparison->before, match->before), //
                                  "after", id_json(match->after),                              //
                                  "after_name", name_json(comparison->after, match->after),    //
                                  "images", (json_int_t)match->n_shared,                       //
                                  "merged_into", id_json(match->merged_into),                  //
                                  "merged_images", (json_int_t)match->n_merged));
    }
    return json_pack("{s:o, s:o, s:o, s:o}", "agreement",
                     ica_json_agreement(&comparison->agreement), "groups", rows, "moved",
                     paths_json(snapshot, regrouped->moved, regrouped->n_moved), "merged",
                     paths_json(snapshot, regrouped->merged, regrouped->n_merged));
}

static enum ica_status compare(const struct ica_settings *settings,
                               const struct ica_snapshot *snapshot, size_t before, size_t after,
                               struct ica_error *err)
{
    struct comparison comparison = {.before = &snapshot->groups[before],
                                    .after = &snapshot->groups[after]};
    const int64_t *from = comparison.before->groups;
    const int64_t *to = comparison.after->groups;
    size_t n = snapshot->images->n;
    enum ica_status status = ica_agreement_find(from, to, n, &comparison.agreement, err);
    status = status ? status : ica_regrouped_find(from, to, n, &comparison.regrouped, err);
    if (!status && ica_listing_is_wanted(settings)) {
        status = ica_listing_print(
            settings, comparison_json(snapshot, &comparison), "groups",
            "before,before_name,after,after_name,images,merged_into,merged_images", err);
    } else if (!status) {
        status = print_comparison(&comparison, err);
    }
    ica_agreement_clear(&comparison.agreement);
    ica_regrouped_clear(&comparison.regrouped);
    return status;
}

enum ica_status ica_collections_compare_verb(const struct ica_collection_command *command,
                                             struct ica_error *err)
{
    struct ica_snapshot *snapshot;
    size_t before;
    size_t after = 0;
    enum ica_status status = ica_collection_load_argument(command, &snapshot, &before, err);
    if (status) {
        return status;
    }
    status = ica_collection_find_grouping(snapshot, command->arguments[1], &before, err);
    status = status ? status
                    : ica_collection_find_grouping(snapshot, command->arguments[2], &after, err);
    status = status ? status : compare(command->settings, snapshot, before, after, err);
    ica_snapshot_release(snapshot);
    return status;
}
