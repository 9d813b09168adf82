/* SPDX-License-Identifier: Apache-2.0 */
/* Stores the groups of a one-off run as a collection's grouping. Unlike imported groups they keep
 * their options, so later updates treat them like any others. */
#include "application/collections/update/grouping_adoption.h"

#include <stdio.h>

#include "application/collections/grouping_settings.h"
#include "application/collections/optimistic_change.h"
#include "application/collections/update/grouping_steps.h"
#include "base/scratch.h"
#include "domain/themes/theme_labels.h"

/* New images can be filed under the groups that have a name and theme of the vocabulary. Returns
 * whether there is one. */
static bool find_labels(const struct ica_collections_config *config, const char *settings,
                        struct ica_group_text texts[], size_t n)
{
    struct ica_grouping_options options;
    const struct ica_name_tree *tree = NULL;
    bool has_one = false;
    bool may_be_sorted = n > 0 && texts[0].theme && config->engine->vocabulary &&
                         !ica_grouping_settings_read(settings, &config->grouping, &options, NULL) &&
                         options.clustering.strategy == ICA_STRATEGY_AUTO &&
                         options.clustering.granularity == 0 &&
                         options.clustering.n_clusters == 0 &&
                         !ica_vocabulary_get_name_tree(config->engine->vocabulary, &tree, NULL);
    for (size_t g = 0; g < n && may_be_sorted; g++) {
        struct ica_theme_label label;
        if (texts[g].theme &&
            ica_theme_label_find(tree, texts[g].text, texts[g].theme, options.language, &label)) {
            ica_theme_label_key(tree, label, texts[g].label);
            texts[g].origin = ICA_TEXT_SORTED;
            has_one = true;
        }
    }
    return has_one;
}

/* Mark the grouping as up to date, so that no job or background pass changes it before its images
 * change. */
static void mark_current(struct ica_grouping *out, const struct ica_snapshot *snapshot,
                         enum ica_text_origin origin)
{
    if (origin == ICA_TEXT_FIXED) {
        out->categories.stamp = ica_images_stamp(snapshot->images);
        out->categories.n_reviewed = (uint32_t)snapshot->images->n;
    } else if (origin == ICA_TEXT_SORTED) {
        out->n_reviewed = (int64_t)snapshot->images->n;
    } else if (ica_grouping_is_by_event(out->settings)) {
        out->captures_stamp = ica_captures_stamp(snapshot->images);
    }
}

static enum ica_status assign(const struct ica_snapshot *snapshot,
                              const struct ica_adopted_groups *groups, int64_t first_id,
                              struct ica_assignment out[], struct ica_error *err)
{
    for (size_t i = 0; i < snapshot->images->n; i++) {
        out[i] =
            (struct ica_assignment){.image = snapshot->images->numbers[i], .group = ICA_NO_CLUSTER};
    }
    for (size_t g = 0; g < groups->n; g++) {
        const struct ica_adopted_group *group = &groups->items[g];
        for (size_t m = 0; m < group->n_images; m++) {
            size_t image = ica_snapshot_find_image(snapshot, group->images[m]);
            if (image == SIZE_MAX) {
                return ica_error_set(err, ICA_ENOTFOUND, "Image %lld not found in the collection.",
                                     (long long)group->images[m]);
            }
            out[image].group = first_id + (int64_t)g;
            out[image].position = (uint32_t)m;
        }
    }
    return ICA_OK;
}

enum ica_status ica_grouping_adopt(struct ica_collections *collections,
                                   const struct ica_snapshot *snapshot, size_t grouping,
                                   const struct ica_adopted_groups *groups, struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    struct ica_assignment *assignments =
        ica_scratch_array(&scratch, snapshot->images->n, sizeof *assignments);
    struct ica_group_text *texts = ica_scratch_array(&scratch, groups->n, sizeof *texts);
    if (scratch.failed) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "a grouping");
    }
    const struct ica_grouping *old = &snapshot->groupings->items[grouping];
    struct ica_grouping out = {.id = old->id,
                               .name = old->name,
                               .settings = groups->settings,
                               .reason = groups->reason,
                               .n_assignments = snapshot->images->n,
                               .assignments = assignments,
                               .n_texts = groups->n,
                               .texts = texts};
    /* While nothing refers to the old ids, the groups keep the numbers that they had in their run.
     */
    int64_t next_id = snapshot->collection.next_group;
    int64_t first_id = snapshot->decisions->n == 0 && snapshot->groupings->n == 1 ? 0 : next_id;
    int64_t end_id = first_id + (int64_t)groups->n;
    enum ica_text_origin origin =
        ica_grouping_is_by_category(groups->settings) ? ICA_TEXT_FIXED : ICA_TEXT_FINAL;
    for (size_t g = 0; g < groups->n; g++) {
        const struct ica_adopted_group *group = &groups->items[g];
        texts[g] = (struct ica_group_text){.group = first_id + (int64_t)g,
                                           .text = group->text,
                                           .theme = group->theme,
                                           .score = group->score,
                                           .is_broad = group->is_broad != 0,
                                           .origin = origin};
        if (origin == ICA_TEXT_FINAL && group->label && *group->label) {
            (void)snprintf(texts[g].label, sizeof texts[g].label, "%s", group->label);
            texts[g].origin = ICA_TEXT_SORTED;
        }
    }
    if (origin == ICA_TEXT_FINAL &&
        find_labels(ica_collections_config(collections), groups->settings, texts, groups->n)) {
        origin = ICA_TEXT_SORTED;
    }
    enum ica_status status = ica_collections_check_settings(collections, groups->settings, err);
    status = status ? status : ica_grouping_settings_check_change(old->settings, out.settings, err);
    status = status ? status : assign(snapshot, groups, first_id, assignments, err);
    mark_current(&out, snapshot, origin);
    if (!status) { /* a higher next id tells other clients that these are new groups */
        status = ica_grouping_put(collections, snapshot, &out,
                                  end_id > next_id ? end_id : next_id + 1, err);
    }
    ica_scratch_clear(&scratch);
    return status;
}
