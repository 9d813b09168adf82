/* SPDX-License-Identifier: Apache-2.0 */
/* The subcommands for a collection's classes. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/learning/review.h"
#include "cli/collections/collection_verbs.h"
#include "cli/console.h"
#include "cli/like.h"
#include "cli/listing.h"
#include "cli/progress.h"
#include "exports/classifier_file.h"

/* ---- review ---- */

/* NULL for no class. */
static const char *class_name(const struct ica_review *review, int64_t group)
{
    for (size_t c = 0; c < review->n_classes; c++) {
        if (review->classes[c].id == group) {
            return review->classes[c].name;
        }
    }
    return NULL;
}

static json_t *list_question(const struct ica_review *review, size_t row, struct ica_writer *table)
{
    const struct ica_class_study *study = &review->study;
    const struct ica_guess *guess = &study->guesses[row];
    const char *path = review->snapshot->images->items[study->images[row]].path;
    json_t *likely = json_object();
    ica_write_cut(table, path, SIZE_MAX);
    for (size_t i = 0; i < ICA_N_LIKELY; i++) {
        const char *name = class_name(review, ica_class_study_group(study, guess->likely[i]));
        if (name) {
            ica_json_set(&likely, name, json_real((double)guess->chances[i]));
            ica_write_text(table, "  ");
            ica_write_cut(table, name, SIZE_MAX);
            ica_write(table, " (%.2f)", (double)guess->chances[i]);
        }
    }
    ica_write_text(table, "\n");
    const char *label = class_name(review, ica_class_study_group(study, guess->label));
    return json_pack("{s:o, s:o, s:o}", "path", ica_json_text(path), "label", ica_json_text(label),
                     "likely", likely);
}

/* Like the API's review, but with paths and names in place of numbers. */
static enum ica_status print_review(const struct ica_settings *settings,
                                    const struct ica_review *review, struct ica_error *err)
{
    struct ica_writer *table = ICA_OUTPUT(err);
    json_t *classes = json_array();
    json_t *questions = json_array();
    json_t *pairs = json_array();
    long long n_errors = llround(review->questions.n_errors);
    ica_write(table, "%zu of %zu images confirmed, %zu in no class", review->n_confirmed,
              review->study.lesson.n, review->n_unsorted);
    ica_write(table, review->has_estimate ? ", about %lld wrong\n" : "\n", n_errors);
    for (size_t i = 0; i < review->questions.n_rows; i++) {
        ica_json_add(&questions, list_question(review, review->questions.rows[i], table));
    }
    for (size_t c = 0; c < review->n_classes; c++) {
        const struct ica_class *one = &review->classes[c];
        const struct ica_class_survey survey = ica_review_survey(review, one->id);
        ica_json_add(&classes, json_pack("{s:I, s:o, s:I, s:I}", "id", (json_int_t)one->id, "name",
                                         ica_json_text(one->name), "size", (json_int_t)survey.size,
                                         "confirmed", (json_int_t)survey.n_confirmed));
    }
    for (size_t i = 0; i < review->n_pairs; i++) {
        const int64_t *pair = review->pairs[i].groups;
        ica_json_add(&pairs, json_pack("[s?, s?]", class_name(review, pair[0]),
                                       class_name(review, pair[1])));
    }
    json_t *document = json_pack(
        "{s:I, s:I, s:I, s:o, s:o, s:o, s:o}", "images", (json_int_t)review->study.lesson.n,
        "confirmed", (json_int_t)review->n_confirmed, "unsorted", (json_int_t)review->n_unsorted,
        "errors_left", review->has_estimate ? json_integer(n_errors) : json_null(), "classes",
        classes, "questions", questions, "pairs", pairs);
    return ica_listing_finish_document(settings, table, document, "questions", "path,label");
}

static enum ica_status check_classes(const struct ica_grouping *grouping, struct ica_error *err)
{
    return ica_grouping_is_by_category(grouping->settings)
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID,
                               "This grouping has no classes. To use its groups as classes, run "
                               "`collections regroup` with --classes-from %lld.",
                               (long long)grouping->id);
}

enum ica_status ica_collections_review_verb(struct ica_collection_command *command,
                                            struct ica_error *err)
{
    const struct ica_grouping *grouping = &command->snapshot->groupings->items[command->grouping];
    const struct ica_review_query query = {
        .grouping = grouping->id, .group = ICA_NO_CLUSTER, .limit = command->settings->limit};
    struct ica_review review = {0};
    enum ica_status status = check_classes(grouping, err);
    status = status ? status
                    : ica_review_make(&review, command->tools.collections, command->snapshot,
                                      &query, err);
    status = status ? status : print_review(command->settings, &review, err);
    ica_class_study_clear(&review.study);
    return status;
}

/* ---- answer ---- */

static enum ica_status print_followers(const struct ica_collection_command *command,
                                       const struct ica_snapshot *now, const struct ica_edit *edit,
                                       struct ica_error *err)
{
    const struct ica_snapshot *before = command->snapshot;
    size_t grouping = ica_snapshot_find_grouping(now, edit->grouping);
    struct ica_writer *table = ICA_OUTPUT(err);
    json_t *rows = json_array();
    for (size_t i = 0; i < now->images->n && grouping != SIZE_MAX; i++) {
        const struct ica_collection_image *image = &now->images->items[i];
        size_t old = ica_snapshot_find_image(before, image->number);
        int64_t id = now->groups[grouping].groups[i];
        if (old == SIZE_MAX || before->groups[command->grouping].groups[old] == id ||
            image->is_hidden ||
            ica_number_find(edit->images, edit->n_images, image->number) != SIZE_MAX) {
            continue;
        }
        const struct ica_decided_group *group = ica_decided_groups_find(&now->groups[grouping], id);
        const char *label = group ? ica_snapshot_group_name(group) : NULL;
        ica_json_add(&rows, json_pack("{s:o, s:o}", "path", ica_json_text(image->path), "label",
                                      ica_json_text(label)));
        ica_write_cut(table, image->path, SIZE_MAX);
        ica_write_text(table, "  ->  ");
        ica_write_line(table, label ? label : "(none)", SIZE_MAX);
    }
    ica_write(table, "%zu confirmed%s, %zu more moved\n", edit->n_images,
              edit->text ? " in a new class" : "", json_array_size(rows));
    json_t *document = json_pack("{s:b, s:o}", "is_new", edit->text != NULL, "followers", rows);
    return ica_listing_finish_document(command->settings, table, document, "followers",
                                       "path,label");
}

enum ica_status ica_collections_answer_verb(struct ica_collection_command *command,
                                            struct ica_error *err)
{
    const struct ica_snapshot *snapshot = command->snapshot;
    const struct ica_grouping *grouping = &snapshot->groupings->items[command->grouping];
    const char *name = command->arguments[1];
    struct ica_collection_client *client = command->tools.client;
    struct ica_number_list images = {0};
    struct ica_snapshot *now = NULL;
    enum ica_status status = check_classes(grouping, err);
    for (size_t i = 2; i < command->n_arguments && !status; i++) {
        status = ica_collection_add_path(snapshot, command->arguments[i], &images, err);
    }
    struct ica_edit edit = {.kind = ICA_DECISION_GATHER,
                            .grouping = grouping->id,
                            .group = ICA_NO_CLUSTER,
                            .images = images.items,
                            .n_images = ica_numbers_sort_unique(images.items, images.n)};
    char tidy[ICA_MAX_CLASS_NAME + 1];
    if (!status && name[strspn(name, "\r\n")] &&
        ica_collection_count_groups(snapshot, command->grouping, name, &edit.group) == 0) {
        status = ica_class_name_read(name, tidy, err);
        if (!status &&
            ica_collection_count_groups(snapshot, command->grouping, tidy, &edit.group) == 0) {
            edit.group = ICA_NEW_GROUP;
            edit.text = tidy;
        }
    }
    /* Any revision will do, as a class keeps its number. */
    status = status ? status : client->ops->edit(client, snapshot->collection.id, 0, &edit, err);
    status = status ? status : ica_collection_load(command, snapshot->collection.id, &now, err);
    status = status ? status : print_followers(command, now, &edit, err);
    ica_snapshot_release(now);
    free(images.items);
    return status;
}

/* ---- classifier ---- */

enum ica_status ica_collections_classifier_verb(struct ica_collection_command *command,
                                                struct ica_error *err)
{
    struct ica_like like = {.collection = *command,
                            .warnings.max_bytes = ICA_MAX_LIKE_WARNING_BYTES};
    struct ica_collections *local = command->tools.collections;
    enum ica_effort effort = command->settings->grouping.effort;
    struct ica_progress progress;
    like.collection.loaded = NULL; /* the dispatcher releases it */
    ica_progress_init(&progress, command->tools.clock, 0, command->settings->quiet);
    enum ica_status status =
        local ? ica_learnt_classes_settle(&like.classes, ica_collections_config(local)->engine,
                                          &effort, err)
              : ICA_OK;
    status = status ? status : ica_like_ask_collection(&like, &progress.monitor, err);
    ica_progress_erase(&progress);
    if (!command->settings->quiet) {
        ica_like_warn(&like);
    }
    if (!status) {
        char *text = ica_classifier_file_text(&like.classes);
        status = text ? ica_say(err, "%s\n", text) : ica_error_nomem(err, "the classifier");
        free(text);
    }
    ica_like_clear(&like);
    return status;
}
