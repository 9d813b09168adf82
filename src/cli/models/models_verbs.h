/* SPDX-License-Identifier: Apache-2.0 */
/* The subcommands of `models`. Each prints to stdout. */
#ifndef ICA_CLI_MODELS_MODELS_VERBS_H
#define ICA_CLI_MODELS_MODELS_VERBS_H

#include "cli/models/models_command.h"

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
