/* SPDX-License-Identifier: Apache-2.0 */
/* `collections clean-up`: setting photos aside, and moving them out of the folder. */
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "application/collections/derived/clean_up_suggestions.h"
#include "base/choice_list.h"
#include "base/memory.h"
#include "cli/collections/copy_moves.h"
#include "cli/console.h"
#include "cli/json_text.h"
#include "cli/listing.h"
#include "cli/progress.h"

#define MAX_TEXT_BYTES 4096
#define MB             1e6
#define NS_PER_S       1000000000

static const struct ica_choice sections[] = {
    {"duplicates", ICA_CLEAN_UP_DUPLICATES},
    {"bursts", ICA_CLEAN_UP_BURSTS},
    {"bad_shots", ICA_CLEAN_UP_BAD_SHOTS},
    {0},
};

static enum ica_status suggest(struct ica_suggestions *out,
                               const struct ica_collection_command *command,
                               const struct ica_snapshot *snapshot, struct ica_error *err)
{
    struct ica_progress progress;
    ica_progress_init(&progress, command->tools.clock, snapshot->images->n,
                      command->settings->quiet);
    enum ica_status status =
        ica_clean_up_suggest(out, command->tools.collections, snapshot, &progress.monitor, err);
    ica_progress_erase(&progress);
    return status;
}

/* ---- The summary ---- */

struct tally {
    size_t n;
    uint64_t bytes;
};

struct summary {
    struct tally aside;
    struct tally suggested[ICA_N_CLEAN_UP_SECTIONS];
};

static void count(struct tally *tally, const struct ica_collection_image *image)
{
    tally->n++;
    tally->bytes += image->size_bytes;
}

static struct summary summary_of(const struct ica_snapshot *snapshot,
                                 const struct ica_suggestions *suggestions)
{
    struct summary summary = {0};
    for (size_t i = 0; i < snapshot->images->n; i++) {
        if (snapshot->marks[i].is_aside) {
            count(&summary.aside, &snapshot->images->items[i]);
        }
    }
    for (size_t i = 0; i < suggestions->n; i++) {
        const struct ica_suggestion *one = &suggestions->items[i];
        if (one->keeper != one->image) {
            count(&summary.suggested[one->section], &snapshot->images->items[one->image]);
        }
    }
    return summary;
}

static enum ica_status append_table(struct ica_buffer *out, const struct summary *summary,
                                    struct ica_error *err)
{
    const struct {
        const char *title;
        struct tally tally;
    } rows[] = {{"set aside", summary->aside},
                {"suggested: duplicates", summary->suggested[ICA_CLEAN_UP_DUPLICATES]},
                {"suggested: burst shots", summary->suggested[ICA_CLEAN_UP_BURSTS]},
                {"suggested: bad shots", summary->suggested[ICA_CLEAN_UP_BAD_SHOTS]}};
    enum ica_status status = ica_buffer_printf(out, err, "%-22s %8s %10s\n", "", "photos", "MB");
    for (size_t i = 0; i < sizeof rows / sizeof *rows && !status; i++) {
        status = ica_buffer_printf(out, err, "%-22s %8zu %10.1f\n", rows[i].title, rows[i].tally.n,
                                   (double)rows[i].tally.bytes / MB);
    }
    return status;
}

static json_t *tally_json(struct tally tally)
{
    return json_pack("{s:I, s:I}", "images", (json_int_t)tally.n, "size_bytes",
                     (json_int_t)tally.bytes);
}

static json_t *summary_json(const struct summary *summary)
{
    const struct tally *suggested = summary->suggested;
    return json_pack("{s:o, s:{s:o, s:o, s:o}}", "aside", tally_json(summary->aside), "suggested",
                     "duplicates", tally_json(suggested[ICA_CLEAN_UP_DUPLICATES]), "bursts",
                     tally_json(suggested[ICA_CLEAN_UP_BURSTS]), "bad_shots",
                     tally_json(suggested[ICA_CLEAN_UP_BAD_SHOTS]));
}

static json_t *tally_row(const char *section, struct tally tally)
{
    return json_pack("{s:s, s:I, s:I}", "section", section, "images", (json_int_t)tally.n,
                     "size_bytes", (json_int_t)tally.bytes);
}

static json_t *summary_rows(const struct summary *summary)
{
    json_t *rows = json_array();
    ica_listing_add(&rows, tally_row("aside", summary->aside));
    for (const struct ica_choice *section = sections; section->name; section++) {
        ica_listing_add(&rows, tally_row(section->name, summary->suggested[section->value]));
    }
    return rows;
}

static void print_next_steps(const struct ica_collection_command *command,
                             const struct ica_snapshot *snapshot, const struct summary *summary)
{
    size_t n_suggested = 0;
    for (size_t i = 0; i < ICA_N_CLEAN_UP_SECTIONS; i++) {
        n_suggested += summary->suggested[i].n;
    }
    if (n_suggested > 0) {
        ica_complain("review the suggestions under \"Clean up\" on the web page "
                     "(`image-cluster-ai serve`), or accept them with --accept all");
    }
    if (summary->aside.n > 0 && *snapshot->collection.folder) {
        ica_complain(
            "`collections clean-up %s --move-to DIR` moves the set-aside photos out of the folder",
            command->arguments[0]);
    }
}

static enum ica_status summarize(const struct ica_collection_command *command,
                                 const struct ica_snapshot *snapshot, struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    struct ica_suggestions suggestions = {0};
    struct ica_buffer text;
    ica_buffer_init(&text, MAX_TEXT_BYTES);
    enum ica_status status = suggest(&suggestions, command, snapshot, err);
    const struct summary summary = summary_of(snapshot, &suggestions);
    if (!status && strcmp(settings->format, "csv") == 0) {
        status = ica_listing_print_rows(settings, summary_rows(&summary), "sections",
                                        "section,images,size_bytes", err);
    } else if (!status) {
        status = strcmp(settings->format, "json") == 0
                     ? ica_json_text_append(summary_json(&summary), &text, err)
                     : append_table(&text, &summary, err);
        status = status ? status : ica_console_print(&text, err);
    }
    if (!status && !ica_listing_is_wanted(settings) && !settings->quiet) {
        print_next_steps(command, snapshot, &summary);
    }
    ica_buffer_clear(&text);
    free(suggestions.items);
    return status;
}

/* ---- Accepting suggestions ---- */

/* One decision for the suggestions of the sections that have a bit in `wanted`. */
static enum ica_status cull(const struct ica_collection_command *command,
                            const struct ica_snapshot *snapshot,
                            const struct ica_suggestions *suggestions, unsigned wanted,
                            struct ica_error *err)
{
    struct ica_collection_client *client = command->tools.client;
    int64_t *images = ica_array_new(suggestions->n, sizeof *images);
    int64_t *instead = ica_array_new(suggestions->n, sizeof *instead);
    struct ica_edit edit = {.kind = ICA_DECISION_CULL, .images = images, .instead = instead};
    enum ica_status status = images && instead ? ICA_OK : ica_error_nomem(err, "a decision");
    for (size_t i = 0; images && instead && i < suggestions->n; i++) {
        const struct ica_suggestion *one = &suggestions->items[i];
        if (wanted & 1U << one->section) {
            images[edit.n_images] = snapshot->images->numbers[one->image];
            instead[edit.n_images++] =
                one->keeper == SIZE_MAX ? 0 : snapshot->images->numbers[one->keeper];
        }
    }
    if (edit.n_images > 0) {
        status = client->ops->edit(client, snapshot->collection.id, snapshot->collection.revision,
                                   &edit, err);
    }
    if (!status && !command->settings->quiet) {
        if (edit.n_images > 0) {
            ica_complain("`collections undo %s` undoes this", command->arguments[0]);
        } else {
            ica_complain("there are no such suggestions");
        }
    }
    free(images);
    free(instead);
    return status;
}

static enum ica_status accept_suggestions(const struct ica_collection_command *command,
                                          const struct ica_snapshot *snapshot, unsigned wanted,
                                          struct ica_error *err)
{
    struct ica_suggestions suggestions = {0};
    struct ica_snapshot *now = NULL;
    enum ica_status status = suggest(&suggestions, command, snapshot, err);
    status = status ? status : cull(command, snapshot, &suggestions, wanted, err);
    status = status ? status : ica_collection_load(command, snapshot->collection.id, &now, err);
    status = status ? status : summarize(command, now, err);
    ica_snapshot_release(now);
    free(suggestions.items);
    return status;
}

/* ---- Moving ---- */

/* An image keeps its number when its file is edited or damaged, and an update records the new
 * hash. So the hashes that the move checks do not show what has happened since the decision. */
static enum ica_status check_decision(const struct ica_snapshot *snapshot,
                                      struct ica_spare_photo *spare, struct ica_error *err)
{
    const struct ica_snapshot_images *images = snapshot->images;
    const struct ica_collection_image *image = &images->items[spare->image];
    int64_t modified_s = image->mtime_ns / NS_PER_S; /* a time in the future says nothing */
    if (modified_s > snapshot->marks[spare->image].decided_s && modified_s <= time(NULL)) {
        return ica_error_set(err, ICA_ECONFLICT, "It was modified after it was set aside.");
    }
    if (!ica_cull_find_keeper(snapshot->marks, images->numbers, images->n, spare->image,
                              &spare->keeper)) {
        return ica_error_set(err, ICA_ECONFLICT,
                             "The photo that was kept in its place has left the collection.");
    }
    const struct ica_collection_image *keeper =
        spare->keeper == SIZE_MAX ? NULL : &images->items[spare->keeper];
    return keeper && (keeper->problem || (keeper->info.incomplete && !image->info.incomplete))
               ? ica_error_set(err, ICA_ECONFLICT,
                               "%.300s, which is kept in its place, is damaged.", keeper->path)
               : ICA_OK;
}

static enum ica_status move_aside(const struct ica_collection_command *command,
                                  const struct ica_snapshot *snapshot, struct ica_error *err)
{
    const struct ica_snapshot_images *images = snapshot->images;
    struct ica_spare_photo *spare = ica_array_new(images->n, sizeof *spare);
    struct ica_move_tally held_back = {0};
    size_t n = 0;
    if (!spare) {
        return ica_error_nomem(err, "the images");
    }
    for (size_t i = 0; i < images->n; i++) {
        if (!snapshot->marks[i].is_aside) {
            continue;
        }
        struct ica_error failure = {0};
        spare[n].image = i;
        if (check_decision(snapshot, &spare[n], &failure)) {
            ica_move_tally_fail(&held_back, images->items[i].path, &failure);
        } else {
            n++;
        }
    }
    if (n + held_back.n_failed == 0 && !command->settings->quiet) {
        ica_complain("nothing is set aside");
    }
    const char *target = command->settings->move_to;
    enum ica_status status = ica_copies_move_out(command, snapshot, spare, n, target, err);
    free(spare);
    return ica_move_tally_end(&held_back, command, snapshot->collection.id, target, status, err);
}

/* ---- The verb ---- */

/* `*accepted` gets a bit for each section of --accept. */
static enum ica_status check_options(const struct ica_settings *settings, unsigned *accepted,
                                     struct ica_error *err)
{
    int n_actions = !!*settings->accept + !!*settings->move_to + !!*settings->move_back;
    bool moves = *settings->move_to || *settings->move_back;
    if (settings->rest || *settings->move_rest || n_actions > 1) {
        return ica_error_set(
            err, ICA_EINVALID,
            "collections clean-up takes one of --accept, --move-to and --move-back.");
    }
    enum ica_status status =
        moves ? ica_format_check(settings,
                                 *settings->move_to ? "clean-up --move-to" : "clean-up --move-back",
                                 ICA_TABLE_ONLY, err)
              : ICA_OK;
    if (status) {
        return status;
    }
    return !*settings->accept || ica_choice_list_read(sections, "all", settings->accept, accepted)
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID,
                               "--accept must be all, or a comma-separated list of duplicates, "
                               "bursts and bad_shots.");
}

enum ica_status ica_collections_clean_up_verb(const struct ica_collection_command *command,
                                              struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    struct ica_snapshot *snapshot = NULL;
    size_t grouping;
    unsigned accepted = 0;
    enum ica_status status = check_options(settings, &accepted, err);
    status = status ? status : ica_collection_look(command, &snapshot, &grouping, err);
    if (status) {
        return status;
    }
    if (*settings->move_to || *settings->move_back) {
        status = ica_copies_check_move(command, snapshot, settings->move_to, err);
    }
    if (!status) {
        status = accepted             ? accept_suggestions(command, snapshot, accepted, err)
                 : *settings->move_to ? move_aside(command, snapshot, err)
                 : *settings->move_back
                     ? ica_copies_move_back(command, snapshot, settings->move_back, err)
                     : summarize(command, snapshot, err);
    }
    ica_snapshot_release(snapshot);
    return status;
}
