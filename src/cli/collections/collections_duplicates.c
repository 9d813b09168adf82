/* SPDX-License-Identifier: Apache-2.0 */
/* `collections duplicates`: chooses which near-duplicates to keep, and lists or moves the rest. */
#include <stdlib.h>
#include <string.h>

#include "application/collections/collection_result.h"
#include "application/collections/derived/clean_up.h"
#include "base/memory.h"
#include "cli/collections/copy_moves.h"
#include "cli/console.h"
#include "cli/listing.h"
#include "cli/progress.h"
#include "cli/table.h"
#include "exports/confined_path.h"
#include "support/json/domain_json.h"

/* Reasons for keeping a copy other than the best. */
static const char *const reasons[ICA_COPY_SPARE + 1] = {
    [ICA_COPY_CHOSEN] = "your choice",
    [ICA_COPY_UNIQUE] = "the other copies are links, in a library or changed",
    [ICA_COPY_LINKED] = "a link, or linked to another copy",
    [ICA_COPY_IN_LIBRARY] = "in another program's library",
    [ICA_COPY_IN_ALBUM] = "in an album, or copied into one",
    [ICA_COPY_CHANGED] = "missing or changed since the last update",
    [ICA_COPY_UNCONFIRMED] = "a copy has changed since you chose, or yours is missing or a link",
};

/* In the order of the bits of enum ica_copy_difference. */
static const char *const differences[] = {
    "looks different in colour, light, framing or a detail",
    "one of them is a RAW file",
    "one of them is an edit",
    "another frame of a series",
    "more pixels or sharper",
    "another file format",
    "a larger file, perhaps less compressed",
    "a video, transparency or other content that is not compared",
    "its own capture date",
    "its own camera or lens details",
    "its own position",
    "its own stars or marks",
    "its own title, caption or keywords",
    "its own related files, such as a sidecar",
    "it is in a validation or test split",
    "a link, or linked to another copy",
};

/* ---- As a list ---- */

static bool has_same_bytes(const struct ica_result *result, size_t a, size_t b)
{
    return *result->images[a].sha256 &&
           strcmp(result->images[a].sha256, result->images[b].sha256) == 0;
}

/* " (its own capture date; its own position)" */
static void append_differences(struct ica_writer *out, unsigned bits)
{
    const char *before = " (";
    for (size_t i = 0; i < ICA_ARRAY_LEN(differences); i++) {
        if (bits >> i & 1U) {
            ica_write(out, "%s%s", before, differences[i]);
            before = "; ";
        }
    }
    ica_write_text(out, ")");
}

/* "keep  a.jpg (sharper, has its date)", or the path alone. */
static void append_copy(struct ica_writer *out, const struct ica_collection_result *made, size_t s,
                        size_t row)
{
    enum ica_copy_verdict verdict = made->fates[row].verdict;
    const char *mark = verdict == ICA_COPY_SPARE     ? "      "
                       : verdict == ICA_COPY_CHANGED ? "?     "
                                                     : "keep  ";
    ica_write_text(out, mark);
    ica_write_cut(out, made->result.images[row].id, SIZE_MAX);
    if (verdict == ICA_COPY_BEST) {
        struct ica_best_copy best = ica_best_copy(&made->result, s);
        ica_table_append_merits(&best, out);
    } else if (verdict == ICA_COPY_SPARE &&
               has_same_bytes(&made->result, row, made->fates[row].instead)) {
        ica_write_text(out, " (identical file)");
    } else if ((verdict == ICA_COPY_VERSION || verdict == ICA_COPY_UNIQUE) &&
               made->fates[row].differences) {
        append_differences(out, made->fates[row].differences);
    } else if (reasons[verdict]) {
        ica_write(out, " (%s)", reasons[verdict]);
    }
    ica_write_text(out, "\n");
}

/* The copies of a set, in the order of their verdicts. */
static void append_set(struct ica_writer *out, const struct ica_collection_result *made, size_t s)
{
    const struct ica_duplicate_set *set = &made->result.clustering.near_duplicates.sets[s];
    for (enum ica_copy_verdict verdict = 0; verdict <= ICA_COPY_SPARE; verdict++) {
        for (size_t m = 0; m < set->n_members; m++) {
            if (made->fates[set->members[m]].verdict == verdict) {
                append_copy(out, made, s, set->members[m]);
            }
        }
    }
}

static void append_sets(struct ica_writer *out, const struct ica_collection_result *made)
{
    size_t n = made->result.clustering.near_duplicates.n_sets;
    if (n == 0) {
        ica_write_text(out, "No near-duplicates found\n");
        return;
    }
    for (size_t s = 0; s < n; s++) {
        append_set(out, made, s);
    }
    ica_write(out, "%zu %s of near-duplicates\n", n, n == 1 ? "set" : "sets");
}

/* For other programs: the bytes of each path, and nothing else. */
static void append_rest(struct ica_writer *out, const struct ica_collection_result *made,
                        bool is_folder)
{
    for (size_t row = 0; row < made->result.n_images; row++) {
        char name[ICA_CONFINED_NAME_SIZE];
        if (made->fates[row].verdict != ICA_COPY_SPARE) {
            continue;
        }
        ica_confined_name(name, is_folder ? made->images[row]->path : made->result.images[row].id,
                          is_folder, 0);
        if (strpbrk(name, "\r\n")) { /* a script would read its lines as other paths */
            ica_complain("%s is not listed: its name has a line break", name);
        } else {
            ica_write(out, "%s\n", name);
        }
    }
}

static json_t *copy_row(const struct ica_collection_result *made, size_t s, size_t row)
{
    static const char *const verdicts[ICA_COPY_SPARE + 1] = {
        [ICA_COPY_BEST] = "best",       [ICA_COPY_CHOSEN] = "chosen",
        [ICA_COPY_VERSION] = "version", [ICA_COPY_UNIQUE] = "unique",
        [ICA_COPY_LINKED] = "linked",   [ICA_COPY_IN_LIBRARY] = "library",
        [ICA_COPY_CHANGED] = "changed", [ICA_COPY_UNCONFIRMED] = "unconfirmed",
        [ICA_COPY_IN_ALBUM] = "album",  [ICA_COPY_SPARE] = "spare",
    };
    const struct ica_result_image *image = &made->result.images[row];
    enum ica_copy_verdict verdict = made->fates[row].verdict;
    json_t *because =
        ica_json_merits(verdict == ICA_COPY_BEST ? ica_best_copy(&made->result, s).because : 0);
    json_t *differs = ica_json_bit_names(ica_copy_differences, made->fates[row].differences);
    return json_pack("{s:s, s:I, s:b, s:s, s:o, s:I, s:s?, s:o}", "path", image->id, "set",
                     (json_int_t)s, "keep", verdict != ICA_COPY_SPARE, "verdict", verdicts[verdict],
                     "because", because, "size_bytes", (json_int_t)made->images[row]->size_bytes,
                     "path_bytes", image->path_bytes, "differences", differs);
}

static json_t *copy_rows(const struct ica_collection_result *made, bool only_rest)
{
    const struct ica_near_duplicates *found = &made->result.clustering.near_duplicates;
    json_t *rows = json_array();
    for (size_t s = 0; s < found->n_sets; s++) {
        for (size_t m = 0; m < found->sets[s].n_members; m++) {
            size_t row = found->sets[s].members[m];
            if (!only_rest || made->fates[row].verdict == ICA_COPY_SPARE) {
                ica_json_add(&rows, copy_row(made, s, row));
            }
        }
    }
    return rows;
}

static enum ica_status print(const struct ica_collection_result *made,
                             const struct ica_snapshot *snapshot,
                             const struct ica_settings *settings, struct ica_error *err)
{
    bool only_rest = settings->rest;
    /* Scripts rely on the bare paths of --rest, whatever the environment says. */
    if (ica_listing_is_wanted(settings) && (!only_rest || settings->has_format_flag)) {
        return ica_listing_print_rows(settings, copy_rows(made, only_rest), "images",
                                      "path,set,keep,verdict,because,size_bytes,path_bytes", err);
    }
    struct ica_writer *text = ICA_OUTPUT(err);
    if (!only_rest) {
        append_sets(text, made);
        return ica_console_finish(text, ICA_OK);
    }
    append_rest(text, made, *snapshot->collection.folder);
    return ica_console_finish_data(text, ICA_OK);
}

/* Name on stderr the copies of set `s` that stay because of what is on the disk. */
static void report_held_back(const struct ica_collection_result *made, size_t s)
{
    const struct ica_duplicate_set *set = &made->result.clustering.near_duplicates.sets[s];
    bool has_changed = false;
    for (size_t m = 0; m < set->n_members; m++) {
        has_changed |= made->fates[set->members[m]].verdict == ICA_COPY_CHANGED;
    }
    for (size_t m = 0; m < set->n_members; m++) {
        enum ica_copy_verdict verdict = made->fates[set->members[m]].verdict;
        const char *name = made->result.images[set->members[m]].id;
        if (verdict == ICA_COPY_LINKED || verdict == ICA_COPY_CHANGED ||
            verdict == ICA_COPY_UNCONFIRMED || verdict == ICA_COPY_IN_LIBRARY) {
            ica_complain("%s is skipped: %s", name, reasons[verdict]);
        } else if (has_changed && verdict != ICA_COPY_SPARE && verdict != ICA_COPY_CHOSEN) {
            ica_complain("%s stays: a copy of it is %s", name, reasons[ICA_COPY_CHANGED]);
        }
    }
}

/* A script that gets fewer paths than there are copies should learn why. */
static void count_kept(const struct ica_collection_result *made)
{
    size_t n_in_albums = 0;
    size_t n_different = 0;
    for (size_t row = 0; row < made->result.n_images; row++) {
        enum ica_copy_verdict verdict = made->fates[row].verdict;
        n_in_albums += verdict == ICA_COPY_IN_ALBUM;
        n_different += (verdict == ICA_COPY_VERSION || verdict == ICA_COPY_UNIQUE) &&
                       made->fates[row].differences;
    }
    if (n_in_albums > 0) {
        ica_complain("%zu %s: %s. --include-albums includes such copies", n_in_albums,
                     n_in_albums == 1 ? "copy stays" : "copies stay", reasons[ICA_COPY_IN_ALBUM]);
    }
    if (n_different > 0) {
        ica_complain(
            "%zu %s: different from the best copy. Plain `collections duplicates` says how",
            n_different, n_different == 1 ? "copy stays" : "copies stay");
    }
}

/* ---- The subcommand -------------------------------------------------------------------------- */

/* Set aside the spare copies that are in albums, as clean-up does, so that the kept ones take their
 * places. An identical file takes over without a decision. */
static enum ica_status replace_in_albums(const struct ica_collection_command *command,
                                         const struct ica_collection_result *made,
                                         struct ica_error *err)
{
    const struct ica_snapshot *snapshot = command->snapshot;
    int64_t *images = ica_array_new(made->result.n_images, 2 * sizeof *images);
    if (!images) {
        return ica_error_nomem(err, "a decision");
    }
    int64_t *instead = images + made->result.n_images;
    struct ica_edit edit = {.kind = ICA_DECISION_CULL,
                            .text = ICA_ACCEPTED,
                            .images = images,
                            .instead = instead,
                            .may_omit_keepers = true};
    for (size_t row = 0; row < made->result.n_images; row++) {
        const struct ica_copy_fate *fate = &made->fates[row];
        if (fate->verdict == ICA_COPY_SPARE && !has_same_bytes(&made->result, row, fate->instead) &&
            ica_user_albums_of_image(&snapshot->albums, made->images[row]->number)) {
            images[edit.n_images] = made->images[row]->number;
            instead[edit.n_images++] = made->images[fate->instead]->number;
        }
    }
    enum ica_status status =
        edit.n_images > 0 && *snapshot->collection.folder
            ? ica_collections_edit(command->tools.collections, snapshot->collection.id,
                                   snapshot->collection.revision, &edit, NULL, err)
            : ICA_OK;
    free(images);
    return status;
}

static enum ica_status move_rest(const struct ica_collection_command *command,
                                 const struct ica_collection_result *made, struct ica_error *err)
{
    const struct ica_collection_image *first = command->snapshot->images->items;
    struct ica_spare_photo *spare = ica_array_new(made->result.n_images, sizeof *spare);
    size_t n = 0;
    if (!spare) {
        return ica_error_nomem(err, "near-duplicates");
    }
    for (size_t row = 0; row < made->result.n_images; row++) {
        if (made->fates[row].verdict == ICA_COPY_SPARE) {
            spare[n++] =
                (struct ica_spare_photo){(size_t)(made->images[row] - first),
                                         (size_t)(made->images[made->fates[row].instead] - first)};
        }
    }
    struct ica_command_moves self;
    ica_moves_begin(&self, command, command->settings->move_rest);
    enum ica_status status = replace_in_albums(command, made, err);
    status = status ? status : ica_photos_move_out(&self.moves, spare, n, err);
    free(spare);
    return ica_moves_end(command, &self, status, err);
}

static enum ica_status judge(const struct ica_collection_command *command, struct ica_error *err)
{
    const struct ica_snapshot *snapshot = command->snapshot;
    const struct ica_settings *settings = command->settings;
    struct ica_collection_result made = {0};
    struct ica_progress progress;
    ica_progress_init(&progress, command->tools.clock, snapshot->images->n, settings->quiet);
    const struct ica_result_options result_options = {
        .grouping = command->grouping,
        .finds_duplicates = true,
        .only_duplicates = *snapshot->collection.folder && !*settings->move_rest,
        .with_aside = true,
        .monitor = &progress.monitor};
    enum ica_status status = ica_collection_result_make(&made, command->tools.collections, snapshot,
                                                        &result_options, err);
    status = status ? status
                    : ica_clean_up_keep_uncertain(&made, settings->include_albums,
                                                  command->tools.collections, snapshot,
                                                  result_options.monitor, err);
    ica_progress_erase(&progress);
    bool has_table = !settings->rest && !*settings->move_rest;
    for (size_t s = 0; s < made.result.clustering.near_duplicates.n_sets && !status && !has_table;
         s++) {
        report_held_back(&made, s);
    }
    if (!status && !has_table && !settings->quiet) {
        count_kept(&made);
    }
    if (!status) {
        status = *settings->move_rest ? move_rest(command, &made, err)
                                      : print(&made, snapshot, settings, err);
    }
    ica_collection_result_clear(&made);
    return status;
}

static enum ica_status check_options(const struct ica_collection_command *command,
                                     struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    if (*settings->move_back && (*settings->move_rest || settings->rest)) {
        return ica_error_set(err, ICA_EINVALID,
                             "--move-back cannot be combined with --rest or --move-rest.");
    }
    if (*settings->move_to || *settings->accept) {
        return ica_error_set(
            err, ICA_EINVALID,
            "collections duplicates takes --move-rest, not --move-to or --accept.");
    }
    return ica_target_check(command->tools.collections, &command->snapshot->collection,
                            settings->move_rest, err);
}

enum ica_status ica_collections_duplicates_verb(struct ica_collection_command *command,
                                                struct ica_error *err)
{
    enum ica_status status = check_options(command, err);
    return status ? status : (*command->settings->move_back ? ica_moves_undo : judge)(command, err);
}
