/* SPDX-License-Identifier: Apache-2.0 */
/* `collections search`, and `collections labels`, which lists images that may be mislabelled. */

#include "application/collections/derived/folder_labels.h"
#include "application/collections/derived/outliers.h"
#include "base/text.h"
#include "cli/collections/collection_verbs.h"
#include "cli/console.h"
#include "cli/listing.h"
#include "cli/progress.h"
#include "cli/search/search_output.h"
#include "support/json/domain_json.h"

/* One line: a number, then a path and what follows it. */
static void append_line(struct ica_writer *out, double number, const char *path, const char *rest)
{
    ica_write(out, "%6.3f  ", number);
    ica_write_cut(out, path, SIZE_MAX);
    ica_write_line(out, rest, SIZE_MAX);
}

/* ---- search ---------------------------------------------------------------------------------- */

/* Search by image if `wanted` is the path of one in the collection, otherwise by text, if any. */
static struct ica_collection_query make_query(const struct ica_snapshot *snapshot,
                                              const char *wanted, int64_t *image)
{
    struct ica_collection_query query = {.words = wanted, .threshold = -1};
    size_t found = wanted ? ica_collection_find_image(snapshot, wanted) : SIZE_MAX;
    if (found != SIZE_MAX) {
        *image = snapshot->images->numbers[found];
        query.words = NULL;
        query.images = image;
        query.n_images = 1;
    }
    return query;
}

static void append_hits(struct ica_writer *out, const struct ica_snapshot *snapshot,
                        const struct ica_collection_hits *hits)
{
    for (size_t i = 0; i < hits->n; i++) {
        size_t found = ica_snapshot_find_image(snapshot, hits->items[i].image);
        if (hits->matches) {
            const enum ica_match *match = &hits->matches[i];
            ica_write_text(out, ica_search_heading(*match, i ? match - 1 : NULL));
        }
        if (found != SIZE_MAX) { /* else it was added meanwhile */
            char line[256] = "";
            if (hits->lines && hits->lines[i]) {
                (void)snprintf(line, sizeof line, "  \"%.*s\"",
                               (int)ica_text_cut(hits->lines[i], sizeof line - sizeof "  \"\""),
                               hits->lines[i]);
            }
            append_line(out, hits->items[i].score, snapshot->images->items[found].path, line);
        }
    }
}

/* Uses the same JSON members as the `search` command. */
static json_t *hits_json(const struct ica_snapshot *snapshot,
                         const struct ica_collection_hits *hits)
{
    json_t *results = json_array();
    for (size_t i = 0; i < hits->n; i++) {
        size_t found = ica_snapshot_find_image(snapshot, hits->items[i].image);
        if (found != SIZE_MAX) {
            json_t *path = ica_json_text(snapshot->images->items[found].path);
            (void)json_array_append_new(
                results,
                json_pack("{s:o, s:f, s:s*, s:s*}", "image_id", path, "score", hits->items[i].score,
                          "match", hits->matches ? ica_match_names[hits->matches[i]] : NULL, "line",
                          hits->lines ? hits->lines[i] : NULL));
        }
    }
    json_t *unknown = ica_json_words(hits->unknown_words, hits->n_unknown_words);
    json_t *answer = json_pack("{s:o, s:o, s:I, s:b, s:b}", "results", results, "unknown_words",
                               unknown, "pending", (json_int_t)hits->n_pending, "has_more",
                               hits->has_more, "has_weaker", hits->has_weaker);
    return ica_json_with_search_filters(answer, &hits->filters);
}

/* On stderr: what was and was not understood, and whether the results will improve. */
static void print_notes(const struct ica_collection_query *query,
                        const struct ica_collection_hits *hits)
{
    ica_note_search_filters(&hits->filters);
    ica_warn_of_unknown_words(hits->unknown_words, hits->n_unknown_words);
    if (hits->n_pending > 0) {
        ica_complain("the server is still checking %zu candidate%s with SigLIP: search again "
                     "shortly for better results",
                     hits->n_pending, ica_plural(hits->n_pending));
    } else if (query->n_images == 0 && hits->n == 0) {
        ica_complain("no results");
    } else if (hits->n < hits->filters.n_passing && !*hits->filters.content) {
        ica_complain("%zu of %zu matching images, by date: --limit shows more", hits->n,
                     hits->filters.n_passing);
    } else if (query->n_images == 0 && hits->has_more) {
        ica_complain("--limit shows more");
    } else if (query->reach == ICA_REACH_FILL && hits->has_weaker) {
        ica_complain("--weaker adds weaker matches");
    }
}

enum ica_status ica_collection_search_for(const struct ica_collection_command *command,
                                          const char *wanted, int64_t album,
                                          struct ica_number_list *found, struct ica_error *err)
{
    const struct ica_snapshot *snapshot = command->snapshot;
    int64_t image;
    struct ica_collection_hits hits = {0};
    struct ica_progress progress;
    struct ica_collection_query query = make_query(snapshot, wanted, &image);
    query.album = album;
    query.among = &(struct ica_image_query){
        .filter = {.is_visible = true, .media = (enum ica_media)command->settings->media}};
    query.only_favourites = command->settings->favourite;
    query.limit = (size_t)command->settings->limit;
    query.reach = ica_search_reach_of(command->settings);
    query.threshold = command->settings->threshold;
    query.language = command->settings->grouping.language;
    ica_progress_init(&progress, command->tools.clock, 0, command->settings->quiet);
    enum ica_status status = command->tools.client->ops->search(
        command->tools.client, snapshot->collection.id, &query, &progress.monitor, &hits, err);
    ica_progress_erase(&progress);
    for (size_t i = 0; found && i < hits.n && !status; i++) {
        bool is_match = !hits.matches || hits.matches[i] == ICA_MATCH_CONFIDENT;
        status = is_match ? ica_number_list_add(found, hits.items[i].image, err) : ICA_OK;
    }
    if (!status && !found && ica_listing_is_wanted(command->settings)) {
        status = ica_listing_print(command->settings, hits_json(snapshot, &hits), "results",
                                   "image_id,score", err);
    } else if (!status && !found) {
        struct ica_writer *text = ICA_OUTPUT(err);
        append_hits(text, snapshot, &hits);
        status = ica_console_finish(text, ICA_OK);
    }
    if (!status && !command->settings->quiet) {
        print_notes(&query, &hits);
    }
    ica_collection_hits_clear(&hits);
    return status;
}

enum ica_status ica_collections_search_verb(struct ica_collection_command *command,
                                            struct ica_error *err)
{
    const char *wanted = command->n_arguments > 1 ? command->arguments[1] : NULL;
    if (!wanted && !command->settings->favourite && !command->settings->media) {
        return ica_error_set(err, ICA_EINVALID, "collections search takes " ICA_SEARCH_TAKES ".");
    }
    enum ica_status status = ica_collection_load_argument(command, err);
    return status ? status : ica_collection_search_for(command, wanted, 0, NULL, err);
}

/* ---- labels ---------------------------------------------------------------------------------- */

#define LIST_HEADING                                                                               \
    "\nThe chance is the estimated probability that the label is wrong.\n\nchance  image\n"

static void append_labels(struct ica_writer *out, const struct ica_snapshot *snapshot,
                          const struct ica_folder_labels *labels, size_t limit)
{
    if (labels->classes.n == 0) {
        ica_write_text(out, "No images are in subfolders, so there are no labels to compare with.\n"
                            "`collections import` takes them from a table.\n");
        return;
    }
    const struct ica_agreement *agreement = &labels->agreement;
    size_t n_probable = 0;
    for (size_t i = 0; i < labels->doubts.n; i++) {
        n_probable += labels->doubts.items[i].certainty >= ICA_LABEL_PROBABLY_WRONG;
    }
    ica_write(out,
              "%zu %s. Agreement with the groups: adjusted Rand index %.3f, precision "
              "%.3f,\nrecall %.3f, purity %.3f. %zu image%s probably mislabelled",
              labels->classes.n, labels->dataset.grouping ? "imported labels" : "folders as labels",
              agreement->rand_index, agreement->precision, agreement->recall, agreement->purity,
              n_probable, n_probable == 1 ? " is" : "s are");
    if (labels->doubts.n > n_probable) {
        ica_write(out, ", and %zu may be", labels->doubts.n - n_probable);
    }
    ica_write_text(out, labels->doubts.n ? "." LIST_HEADING : ".\n");
    for (size_t i = 0; i < labels->doubts.n && i < limit; i++) {
        const struct ica_label_error *doubt = &labels->doubts.items[i];
        char rest[ICA_MAX_COLLECTION_PATH];
        (void)snprintf(rest, sizeof rest, "  looks like %s", labels->classes.names[doubt->likely]);
        append_line(out, doubt->certainty, snapshot->images->items[doubt->image].path, rest);
    }
}

static void drop_reviewed(struct ica_folder_labels *labels)
{
    size_t n = 0;
    for (size_t i = 0; i < labels->doubts.n; i++) {
        const struct ica_sample *sample = &labels->dataset.samples[labels->doubts.items[i].image];
        if (!sample->verdict && sample->omission != ICA_OMIT_EXCLUDED) {
            labels->doubts.items[n++] = labels->doubts.items[i];
        }
    }
    labels->doubts.n = n;
}

/* The list of mislabelled images omits those that resemble no label at all. */
static void report_junk(const struct ica_collection_command *command)
{
    const struct ica_snapshot *snapshot = command->snapshot;
    size_t n = ica_outliers_count_junk(snapshot->images);
    for (size_t i = 0; i < snapshot->images->n && n > 0; i++) {
        n -=
            snapshot->marks[i].is_aside && ica_quality_is_junk(&snapshot->images->items[i].quality);
    }
    if (n > 0) {
        ica_complain("%zu %s blank or unlike all others: see `collections outliers %s`", n,
                     n == 1 ? "image is" : "images are", command->arguments[0]);
    }
}

/* Machine-readable output lists every image, unless --limit is given. */
static json_t *labels_json(const struct ica_snapshot *snapshot,
                           const struct ica_folder_labels *labels,
                           const struct ica_settings *settings)
{
    json_t *rows = json_array();
    for (size_t i = 0; i < labels->doubts.n && (!settings->has_limit || i < settings->limit); i++) {
        const struct ica_label_error *doubt = &labels->doubts.items[i];
        ica_json_add(&rows, json_pack("{s:o, s:o, s:o, s:f}", "path",
                                      ica_json_text(snapshot->images->items[doubt->image].path),
                                      "label", ica_json_text(labels->classes.names[doubt->label]),
                                      "likely", ica_json_text(labels->classes.names[doubt->likely]),
                                      "certainty", doubt->certainty));
    }
    return json_pack("{s:I, s:o, s:o}", "labels", (json_int_t)labels->classes.n, "agreement",
                     labels->classes.n ? ica_json_agreement(&labels->agreement) : json_null(),
                     "images", rows);
}

enum ica_status ica_collections_labels_verb(struct ica_collection_command *command,
                                            struct ica_error *err)
{
    const struct ica_snapshot *snapshot = command->snapshot;
    struct ica_folder_labels labels = {0};
    enum ica_status status = ica_folder_labels_find(&labels, command->tools.collections, snapshot,
                                                    command->grouping, NULL, err);
    if (!status) {
        drop_reviewed(&labels);
    }
    const struct ica_settings *settings = command->settings;
    if (!status && ica_listing_is_wanted(settings)) {
        status = ica_listing_print(settings, labels_json(snapshot, &labels, settings), "images",
                                   "path,label,likely,certainty", err);
    } else if (!status) {
        struct ica_writer *text = ICA_OUTPUT(err);
        append_labels(text, snapshot, &labels, (size_t)settings->limit);
        status = ica_console_finish(text, ICA_OK);
    }
    if (!status && labels.classes.n > 0 && !settings->quiet) {
        report_junk(command);
    }
    ica_folder_labels_clear(&labels);
    return status;
}
