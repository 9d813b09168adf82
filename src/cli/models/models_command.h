/* SPDX-License-Identifier: Apache-2.0 */
/* The subcommands of `models`, and the state and helpers that they share. */
#ifndef ICA_CLI_MODELS_MODELS_COMMAND_H
#define ICA_CLI_MODELS_MODELS_COMMAND_H

#include "cli/program.h"

/* All pointers are borrowed from the program. */
struct ica_models_command {
    const struct ica_settings *settings;
    struct ica_models models;
    char default_name[ICA_MAX_MODEL_NAME]; /* the model used without --model */
};

/* Find a catalogue entry. Fails with ICA_ENOTFOUND. */
enum ica_status ica_models_find(const struct ica_models_command *command, const char *name,
                                const struct ica_catalogue_entry **out,
                                struct ica_error *err) ICA_MUST_CHECK;

/* "yes", "pull", "no" or "problem". */
const char *ica_models_state(const struct ica_catalogue_entry *entry);

bool ica_models_want_json(const struct ica_models_command *command);

/* Append the list, or the manifest of one entry with what is known of its files, as JSON.
 * ICA_ENOMEM, ICA_EINVALID. */
enum ica_status ica_models_append_list_json(const struct ica_models_command *command,
                                            struct ica_buffer *out,
                                            struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_models_append_entry_json(const struct ica_models_command *command,
                                             const struct ica_catalogue_entry *entry,
                                             struct ica_buffer *out,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* ---- The subcommands. Each prints to stdout. ---- */

/* `argument` is NULL if there is none. */
typedef enum ica_status ica_models_verb(struct ica_models_command *command, const char *argument,
                                        struct ica_error *err);

ica_models_verb ica_models_list;
ica_models_verb ica_models_show;
ica_models_verb ica_models_add;
ica_models_verb ica_models_pull;
ica_models_verb ica_models_verify; /* without an argument, all installed models */
ica_models_verb ica_models_remove;
ica_models_verb ica_models_default; /* without an argument, prints the current default */
ica_models_verb ica_models_devices;

#endif
