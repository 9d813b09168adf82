/* SPDX-License-Identifier: Apache-2.0 */
/* `collections issues` and `outliers`: images with quality flags, and images that do not belong. */
#include <math.h>
#include <stdlib.h>

#include "base/memory.h"
#include "cli/collections/collection_verbs.h"
#include "cli/console.h"
#include "cli/quality_list.h"

static enum ica_status print_issues(const struct ica_settings *settings,
                                    const struct ica_snapshot *snapshot, unsigned flags,
                                    struct ica_error *err)
{
    const struct ica_snapshot_images *images = snapshot->images;
    struct ica_quality_row *rows = ica_array_new(images->n, sizeof *rows);
    size_t n = 0;
    size_t n_measured = 0;
    size_t n_unmeasured = 0;
    if (!rows) {
        return ica_error_nomem(err, "the list of images");
    }
    for (size_t i = 0; i < images->n; i++) {
        const struct ica_collection_image *image = &images->items[i];
        n_measured += image->quality.is_measured;
        n_unmeasured += !image->quality.is_measured && !image->problem;
        if ((ica_quality_flags(&image->quality) & flags) && !snapshot->marks[i].is_fine &&
            !image->is_hidden) {
            rows[n++] = (struct ica_quality_row){.path = image->path, .quality = image->quality};
        }
    }
    enum ica_status status = ica_quality_list_print_issues(settings, rows, n, n_measured, err);
    if (!status && n_unmeasured > 0 && !settings->quiet) {
        ica_complain("%zu image%s not been checked yet: run `image-cluster-ai collections update`",
                     n_unmeasured, n_unmeasured == 1 ? " has" : "s have");
    }
    free(rows);
    return status;
}

enum ica_status ica_collections_issues_verb(struct ica_collection_command *command,
                                            struct ica_error *err)
{
    unsigned flags;
    enum ica_status status = ica_quality_list_check(command->settings, &flags, err);
    status = status ? status : ica_collection_load_argument(command, err);
    return status ? status : print_issues(command->settings, command->snapshot, flags, err);
}

static const char *title_of(const struct ica_decided_groups *groups, int64_t id)
{
    const struct ica_decided_group *group = ica_decided_groups_find(groups, id);
    return group ? ica_collection_group_title(group) : NULL;
}

static enum ica_status print_outliers(const struct ica_collection_command *command,
                                      const struct ica_snapshot *snapshot, size_t grouping,
                                      struct ica_error *err)
{
    struct ica_collection_client *client = command->tools.client;
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    const struct ica_outlier_request request = {.grouping = snapshot->groupings->items[grouping].id,
                                                .threshold = fmax(command->settings->threshold, 0),
                                                .limit = (size_t)command->settings->limit};
    struct ica_outlier_hit *hits = ica_array_new(request.limit, sizeof *hits);
    struct ica_quality_row *rows = ica_array_new(request.limit, sizeof *rows);
    size_t n_hits = 0;
    size_t n = 0;
    enum ica_status status = hits && rows ? client->ops->outliers(client, snapshot->collection.id,
                                                                  &request, hits, &n_hits, err)
                                          : ica_error_nomem(err, "the outliers");
    for (size_t i = 0; i < n_hits && !status; i++) {
        size_t at = ica_snapshot_find_image(snapshot, hits[i].image);
        if (at != SIZE_MAX) { /* else it was added meanwhile */
            rows[n++] = (struct ica_quality_row){.path = snapshot->images->items[at].path,
                                                 .quality = snapshot->images->items[at].quality,
                                                 .outlier_score = hits[i].score,
                                                 .atypicality = hits[i].atypicality,
                                                 .group = title_of(groups, groups->groups[at]),
                                                 .nearest = title_of(groups, hits[i].nearest)};
        }
    }
    status = status ? status : ica_quality_list_print_outliers(command->settings, rows, n, err);
    free(hits);
    free(rows);
    return status;
}

enum ica_status ica_collections_outliers_verb(struct ica_collection_command *command,
                                              struct ica_error *err)
{
    enum ica_status status =
        *command->settings->flag
            ? ica_error_set(err, ICA_EINVALID, "--flag is for `collections issues`.")
            : ICA_OK;
    status = status ? status : ica_collection_load_argument(command, err);
    return status ? status : print_outliers(command, command->snapshot, command->grouping, err);
}
