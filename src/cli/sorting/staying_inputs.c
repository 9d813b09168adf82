/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/sorting/staying_inputs.h"

#include "base/text.h"
#include "cli/console.h"
#include "exports/moves/staying_files.h"
#include "support/files/unfinished_file.h"

struct tally {
    size_t n;
    const char *first_cause;
};

static void tell(enum ica_stay_reason reason, struct tally tally)
{
    static const struct {
        const char *noun;
        const char *why;
    } texts[ICA_N_STAY_REASONS] = {
        [ICA_STAY_UNFINISHED] = {"unfinished file", "left for a later run"},
        [ICA_STAY_LINKED] = {"image", "not moved, being behind a symbolic link"},
        [ICA_STAY_PROJECT] = {"image", "not moved out of a repository, project or saved page"},
        [ICA_STAY_LIBRARY] = {"image", "not moved out of another program's library"},
        [ICA_STAY_CATALOGUE] = {"image",
                                "not moved out of a catalogued folder without --move-catalogued"},
    };
    if (tally.n > 0) {
        ica_complain("%zu %s%s %s (%s%.300s)", tally.n, texts[reason].noun, ica_plural(tally.n),
                     texts[reason].why, tally.n == 1 ? "" : "the first: ", tally.first_cause);
    }
}

enum ica_status ica_staying_inputs_skip(struct ica_found_list *found,
                                        const struct ica_settings *settings, struct ica_error *err)
{
    struct ica_stay_rules rules = {.only_unfinished = !*settings->move_to,
                                   .takes_catalogued = settings->move_catalogued};
    struct tally tallies[ICA_N_STAY_REASONS] = {0};
    struct ica_stay of_input = {0};
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < found->n_items && !status; i++) {
        struct ica_found *file = &found->items[i];
        struct ica_stay stay = {0};
        if (file->failure || file->is_ignored) {
            continue;
        }
        status = ica_stay_find(&rules, file->path, file->input_length, &stay, err);
        file->is_ignored = stay.reason != ICA_STAY_NONE;
        bool is_counted = file->named || file->is_video || ica_is_unfinished_download(file->path);
        if (is_counted && tallies[stay.reason].n++ == 0) {
            tallies[stay.reason].first_cause = stay.cause;
        }
        of_input = stay.reason && stay.is_of_input ? stay : of_input;
    }
    if (!status && of_input.reason && tallies[ICA_STAY_NONE].n == 0) {
        status = ica_error_prefix(err, ica_stay_explain(of_input, err), "Nothing was moved: ");
    }
    for (int reason = ICA_STAY_NONE + 1; reason < ICA_N_STAY_REASONS && !status && !settings->quiet;
         reason++) {
        tell((enum ica_stay_reason)reason, tallies[reason]);
    }
    ica_stay_rules_clear(&rules);
    return status;
}
