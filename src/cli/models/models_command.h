/* SPDX-License-Identifier: Apache-2.0 */
/* State and helpers shared by the subcommands of `models`. */
#ifndef ICA_CLI_MODELS_MODELS_COMMAND_H
#define ICA_CLI_MODELS_MODELS_COMMAND_H

#include "cli/program.h"

#define ICA_UNTESTED_TEXT "this program has never been tested with the published weights"

/* All pointers are borrowed from the program. */
struct ica_models_command {
    struct ica_program *program;
    const struct ica_settings *settings;
    struct ica_models models;
    char default_name[ICA_MAX_MODEL_NAME]; /* the model used without --model */
};

/* Find a catalogue entry. Fails with ICA_ENOTFOUND and suggests similar names. */
enum ica_status ica_models_find(const struct ica_models_command *command, const char *name,
                                const struct ica_catalogue_entry **out,
                                struct ica_error *err) ICA_MUST_CHECK;

/* "yes", "pull", "no" or "problem". */
const char *ica_models_state(const struct ica_catalogue_entry *entry);

bool ica_models_want_json(const struct ica_models_command *command);

#endif
