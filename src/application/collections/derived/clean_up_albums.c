/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the copies that someone has put in an album: a folder, or a group of the collection. A
 * keeper is the file that stays in place of a removed one. */
#include "application/collections/derived/clean_up.h"

#include <string.h>

#include "base/text.h"
#include "domain/album_folders.h"
#include "domain/best_copy.h"

bool ica_clean_up_is_grouped_apart(const struct ica_snapshot *snapshot, size_t image, size_t keeper,
                                   int64_t since)
{
    for (size_t g = 0; g < snapshot->groupings->n; g++) {
        const int64_t *groups = snapshot->groups[g].groups;
        if (groups[image] == ICA_NO_CLUSTER || groups[image] == groups[keeper]) {
            continue;
        }
        const struct ica_grouping *grouping = &snapshot->groupings->items[g];
        bool is_imported = ica_grouping_fixed_text(grouping, groups[image]) &&
                           !ica_grouping_is_by_category(grouping->settings);
        if (is_imported && since == 0) {
            return true;
        }
        int64_t scope = ica_grouping_scope(grouping);
        for (size_t d = 0; d < snapshot->decisions->n; d++) {
            const struct ica_decision *decision = &snapshot->decisions->items[d];
            if (decision->kind == ICA_DECISION_GATHER && !decision->is_undone &&
                decision->scope == scope && decision->number > since &&
                ica_decision_names(decision, snapshot->images->numbers[image])) {
                return true;
            }
        }
    }
    return false;
}

/* Whether the image is like "a (1).jpg" beside an identical "a.jpg". */
static bool is_repeated_in_folder(const struct ica_snapshot *snapshot,
                                  const struct ica_question *question,
                                  const struct ica_collection_image *image)
{
    size_t length = (size_t)(ica_path_name(image->path) - image->path);
    for (size_t i = 0; i < question->n_files; i++) {
        const struct ica_collection_image *other =
            &snapshot->images->items[question->files[i].image];
        if (!snapshot->marks[question->files[i].image].is_aside && !question->files[i].is_changed &&
            strcmp(other->sha256, image->sha256) == 0 &&
            strncmp(other->path, image->path, length) == 0 && !strchr(other->path + length, '/') &&
            ica_has_simpler_name(other->path, image->path) &&
            !ica_has_simpler_name(image->path, other->path)) {
            return true;
        }
    }
    return false;
}

static struct ica_placed_copy placed(const struct ica_snapshot *snapshot,
                                     const struct ica_question *question, size_t image)
{
    const struct ica_collection_image *stored = &snapshot->images->items[image];
    struct ica_placed_copy copy = {.path = stored->path, .width = stored->info.width};
    for (size_t i = 0; i < question->n_files; i++) {
        copy.is_unpicked |= question->files[i].image == image && question->files[i].is_unpicked;
    }
    return copy;
}

bool ica_clean_up_affects_album(const struct ica_clean_up *plan,
                                const struct ica_question *question,
                                const struct ica_question_file *file)
{
    if (plan->includes_albums || file->keeper == ICA_NO_KEEPER || !ica_question_file_goes(file)) {
        return false;
    }
    const struct ica_snapshot *snapshot = plan->snapshot;
    const struct ica_collection_image *removed = &snapshot->images->items[file->image];
    const struct ica_collection_image *kept = &snapshot->images->items[file->keeper];
    /* A dataset's training split is no album: what has leaked into it has to go. */
    bool is_leak = ica_split_is_held_out(&plan->splits, kept->path);
    return (ica_removal_affects_album(placed(snapshot, question, file->image),
                                      placed(snapshot, question, file->keeper)) &&
            !is_leak && !is_repeated_in_folder(snapshot, question, removed)) ||
           ica_clean_up_is_grouped_apart(snapshot, file->image, file->keeper, 0);
}
