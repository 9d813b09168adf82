/* SPDX-License-Identifier: Apache-2.0 */
/* Lists a collection's groupings (its alternative clusterings), suggests others, and compares two.
 */

#include "application/collections/derived/suggested_criteria.h"
#include "cli/collections/collection_verbs.h"
#include "cli/console.h"
#include "cli/interrupt.h"
#include "cli/listing.h"
#include "domain/agreement/agreement.h"
#include "support/json/domain_json.h"

/* ---- groupings ---- */

enum ica_status ica_collections_groupings_verb(struct ica_collection_command *command,
                                               struct ica_error *err)
{
    const struct ica_snapshot *snapshot = command->snapshot;
    struct ica_writer *table = ICA_OUTPUT(err);
    json_t *rows = json_array();
    ica_write_text(table, "grouping   groups  name\n");
    for (size_t i = 0; i < snapshot->groupings->n; i++) {
        const struct ica_grouping *grouping = &snapshot->groupings->items[i];
        const char *name = ica_collection_grouping_name(grouping);
        size_t n = snapshot->groups[i].n_groups;
        ica_json_add(&rows, json_pack("{s:I, s:o, s:I}", "id", (json_int_t)grouping->id, "name",
                                      ica_json_text(name), "groups", (json_int_t)n));
        ica_write(table, "%8lld  %7zu  ", (long long)grouping->id, n);
        ica_write_line(table, name, SIZE_MAX);
    }
    return ica_listing_finish(command->settings, table, rows, "groupings", "id,name,groups");
}

enum ica_status ica_collections_suggest_verb(struct ica_collection_command *command,
                                             struct ica_error *err)
{
    struct ica_criteria criteria = {0};
    enum ica_status status = ica_suggested_criteria_find(
        &criteria, command->tools.collections, command->snapshot, &ica_interrupt_monitor, err);
    if (status) {
        return status;
    }
    if (criteria.n == 0) {
        return ica_error_set(
            err, ICA_EUNAVAILABLE,
            *command->settings->openai_url
                ? "The captioning server suggested nothing; --log-level info may say why."
                : "Suggestions need a captioning server: give its address with --openai-url.");
    }
    struct ica_writer *table = ICA_OUTPUT(err);
    json_t *rows = json_array();
    for (size_t i = 0; i < criteria.n; i++) {
        ica_json_add(&rows, json_pack("{s:o}", "by", ica_json_text(criteria.items[i])));
        ica_write_line(table, criteria.items[i], SIZE_MAX);
    }
    return ica_listing_finish(command->settings, table, rows, "suggestions", "by");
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
static void append_group(struct ica_writer *out, const struct ica_decided_groups *groups,
                         int64_t id)
{
    const struct ica_decided_group *group = find_group(groups, id);
    if (!group) {
        ica_write_text(out, "(none)");
        return;
    }
    ica_write_cut(out, ica_collection_group_title(group), SIZE_MAX);
    ica_write(out, " (%zu)", group->n_members);
}

static void append_match(struct ica_writer *out, const struct comparison *comparison,
                         const struct ica_group_match *match)
{
    bool is_merged = match->merged_into >= 0;
    ica_write(out, "%7zu  ", is_merged ? match->n_merged : match->n_shared);
    append_group(out, comparison->before, match->before);
    ica_write_text(out, is_merged ? "  merged into  " : "  ->  ");
    append_group(out, comparison->after, is_merged ? match->merged_into : match->after);
    ica_write_text(out, "\n");
}

static enum ica_status print_comparison(const struct comparison *comparison, struct ica_error *err)
{
    const struct ica_regrouped *regrouped = &comparison->regrouped;
    size_t n_merges = 0;
    for (size_t i = 0; i < regrouped->n_matches; i++) {
        n_merges += regrouped->matches[i].merged_into >= 0;
    }
    struct ica_writer *text = ICA_OUTPUT(err);
    ica_write(text,
              "Adjusted Rand index %.3f; %zu group%s merged; %zu of %zu images moved "
              "individually.\n images  groups\n",
              comparison->agreement.rand_index, n_merges, ica_plural(n_merges),
              regrouped->n_moved - regrouped->n_merged, comparison->before->n);
    for (size_t i = 0; i < regrouped->n_matches; i++) {
        append_match(text, comparison, &regrouped->matches[i]);
    }
    return ica_console_finish(text, ICA_OK);
}

static json_t *name_json(const struct ica_decided_groups *groups, int64_t id)
{
    const struct ica_decided_group *group = find_group(groups, id);
    return ica_json_text(group ? ica_snapshot_group_name(group) : NULL);
}

static json_t *paths_json(const struct ica_snapshot *snapshot, const size_t images[], size_t n)
{
    json_t *paths = json_array();
    for (size_t i = 0; i < n; i++) {
        ica_json_add(&paths, ica_json_text(snapshot->images->items[images[i]].path));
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
        ica_json_add(&rows,
                     json_pack("{s:o, s:o, s:o, s:o, s:I, s:o, s:I}",                       //
                               "before", ica_json_id(match->before),                        //
                               "before_name", name_json(comparison->before, match->before), //
                               "after", ica_json_id(match->after),                          //
                               "after_name", name_json(comparison->after, match->after),    //
                               "images", (json_int_t)match->n_shared,                       //
                               "merged_into", ica_json_id(match->merged_into),              //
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

enum ica_status ica_collections_compare_verb(struct ica_collection_command *command,
                                             struct ica_error *err)
{
    const struct ica_snapshot *snapshot = command->snapshot;
    size_t before = 0;
    size_t after = 0;
    enum ica_status status =
        ica_collection_find_grouping(snapshot, command->arguments[1], &before, err);
    status = status ? status
                    : ica_collection_find_grouping(snapshot, command->arguments[2], &after, err);
    return status ? status : compare(command->settings, snapshot, before, after, err);
}
