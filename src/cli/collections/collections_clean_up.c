/* SPDX-License-Identifier: Apache-2.0 */
/* `collections clean-up`: marks unwanted photos as "set aside", and moves them out of the
 * folder. */
#include <string.h>

#include "application/collections/derived/clean_up.h"
#include "base/choice.h"
#include "cli/collections/copy_moves.h"
#include "cli/console.h"
#include "cli/listing.h"
#include "cli/progress.h"
#include "support/json/domain_json.h"

#define MB 1e6

static enum ica_status make_plan(struct ica_clean_up *out,
                                 const struct ica_collection_command *command,
                                 const struct ica_snapshot *snapshot, bool verifies,
                                 struct ica_error *err)
{
    struct ica_progress progress;
    ica_progress_init(&progress, command->tools.clock, snapshot->images->n,
                      command->settings->quiet);
    enum ica_status status =
        ica_clean_up_plan(out, command->tools.collections, snapshot, &progress.monitor, err);
    if (!status && verifies) {
        status = ica_clean_up_verify(out, &progress.monitor, err);
    }
    ica_progress_erase(&progress);
    return status;
}

/* ---- The summary ---- */

static void append_table(struct ica_writer *out, const struct ica_clean_up_summary *summary)
{
    static const char *const titles[] = {"duplicates", "burst shots", "bad shots"};
    ica_write(out, "%-22s %8s %10s %9s %14s\n%-22s %8zu %10.1f\n", "", "photos", "MB", "certain",
              "worth a look", "set aside", summary->aside.n_images,
              (double)summary->aside.size_bytes / MB);
    for (size_t i = 0; i < ICA_N_CLEAN_UP_SECTIONS; i++) {
        const struct ica_clean_up_tally all = summary->suggested[i];
        size_t n_certain = summary->certain[i].n_images;
        ica_write(out, "suggested: %-11s %8zu %10.1f %9zu %14zu\n", titles[i], all.n_images,
                  (double)all.size_bytes / MB, n_certain, all.n_images - n_certain);
    }
}

static json_t *tally_row(const char *section, struct ica_clean_up_tally tally, size_t n_certain)
{
    return json_pack("{s:s, s:I, s:I, s:I}", "section", section, "images",
                     (json_int_t)tally.n_images, "size_bytes", (json_int_t)tally.size_bytes,
                     "certain", (json_int_t)n_certain);
}

static json_t *summary_rows(const struct ica_clean_up_summary *summary)
{
    json_t *rows = json_array();
    ica_json_add(&rows, tally_row("aside", summary->aside, 0));
    for (size_t i = 0; i < ICA_N_CLEAN_UP_SECTIONS; i++) {
        ica_json_add(&rows, tally_row(ica_clean_up_sections[i].name, summary->suggested[i],
                                      summary->certain[i].n_images));
    }
    return rows;
}

static void print_next_steps(const struct ica_collection_command *command,
                             const struct ica_clean_up_summary *summary)
{
    size_t n_suggested = 0;
    size_t n_certain = 0;
    for (size_t i = 0; i < ICA_N_CLEAN_UP_SECTIONS; i++) {
        n_suggested += summary->suggested[i].n_images;
        n_certain += summary->certain[i].n_images;
    }
    if (n_certain > 0) {
        ica_complain("--accept all sets aside those that are certain");
    }
    if (n_suggested > n_certain) {
        ica_complain("check those worth a look under \"Review\" on the web page "
                     "(`image-cluster-ai serve`), or accept them unseen with --include-uncertain");
    }
    if (summary->aside.n_images > 0 && *command->snapshot->collection.folder) {
        ica_complain(
            "`collections clean-up %s --move-to DIR` moves the set-aside photos out of the folder",
            command->arguments[0]);
    }
}

static enum ica_status summarize(const struct ica_collection_command *command,
                                 const struct ica_snapshot *snapshot, struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    struct ica_clean_up plan;
    struct ica_clean_up_summary summary = {0};
    enum ica_status status = make_plan(&plan, command, snapshot, true, err);
    status = status ? status : ica_clean_up_summarize(&plan, &summary, err);
    if (!status && strcmp(settings->format, "csv") == 0) {
        status = ica_listing_print_rows(settings, summary_rows(&summary), "sections",
                                        "section,images,size_bytes,certain", err);
    } else if (!status && strcmp(settings->format, "json") == 0) {
        status = ica_listing_print(settings, ica_json_clean_up_summary(&summary), NULL, NULL, err);
    } else if (!status) {
        struct ica_writer *table = ICA_OUTPUT(err);
        append_table(table, &summary);
        status = ica_console_finish(table, ICA_OK);
    }
    if (!status && !ica_listing_is_wanted(settings) && !settings->quiet) {
        print_next_steps(command, &summary);
    }
    ica_clean_up_clear(&plan);
    return status;
}

/* ---- Accepting suggestions ---- */

static enum ica_status accept_suggestions(const struct ica_collection_command *command,
                                          const struct ica_snapshot *snapshot, unsigned sections,
                                          struct ica_error *err)
{
    bool only_certain = !command->settings->include_uncertain;
    bool is_decided = false;
    struct ica_clean_up plan;
    struct ica_snapshot *now = NULL;
    enum ica_status status = make_plan(&plan, command, snapshot, only_certain, err);
    status = status ? status
                    : ica_clean_up_accept(&plan, sections, only_certain ? 0 : sections, &is_decided,
                                          err);
    if (!status && !command->settings->quiet) {
        if (is_decided) {
            ica_complain("%s`collections undo %s` undoes this",
                         only_certain ? "" : "this includes photos that are only worth a look; ",
                         command->arguments[0]);
        } else {
            ica_complain("there are no %s suggestions", only_certain ? "certain" : "such");
        }
    }
    status = status ? status : ica_collection_load(command, snapshot->collection.id, &now, err);
    status = status ? status : summarize(command, now, err);
    ica_snapshot_release(now);
    ica_clean_up_clear(&plan);
    return status;
}

/* ---- Moving ---- */

static enum ica_status move_aside(const struct ica_collection_command *command,
                                  struct ica_error *err)
{
    struct ica_command_moves self;
    ica_moves_begin(&self, command, command->settings->move_to);
    enum ica_status status = ica_photos_move_aside(&self.moves, err);
    if (!status && self.moves.n_photos + self.moves.n_failed == 0 && !command->settings->quiet) {
        ica_complain("nothing is set aside");
    }
    return ica_moves_end(command, &self, status, err);
}

/* ---- The subcommand -------------------------------------------------------------------------- */

/* `*accepted` gets a bit for each section of --accept. */
static enum ica_status check_options(const struct ica_settings *settings, unsigned *accepted,
                                     struct ica_error *err)
{
    int n_actions = !!*settings->accept + !!*settings->move_to + !!*settings->move_back;
    if (settings->rest || *settings->move_rest || n_actions > 1) {
        return ica_error_set(
            err, ICA_EINVALID,
            "collections clean-up takes one of --accept, --move-to and --move-back.");
    }
    if (settings->include_uncertain && !*settings->accept) {
        return ica_error_set(err, ICA_EINVALID, "--include-uncertain needs --accept.");
    }
    return !*settings->accept ||
                   ica_choice_list_read(ica_clean_up_sections, "all", settings->accept, accepted)
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID,
                               "--accept must be all, or a comma-separated list of duplicates, "
                               "bursts and bad_shots.");
}

enum ica_status ica_collections_clean_up_verb(struct ica_collection_command *command,
                                              struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    unsigned accepted = 0;
    enum ica_status status = check_options(settings, &accepted, err);
    status = status ? status : ica_collection_load_argument(command, err);
    if (status) {
        return status;
    }
    const struct ica_snapshot *snapshot = command->snapshot;
    return accepted               ? accept_suggestions(command, snapshot, accepted, err)
           : *settings->move_to   ? move_aside(command, err)
           : *settings->move_back ? ica_moves_undo(command, err)
                                  : summarize(command, snapshot, err);
}
