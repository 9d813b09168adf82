/* SPDX-License-Identifier: Apache-2.0 */
/* The subcommands of each command, for the command table. Each list ends with an all-zero row. */
#ifndef ICA_CLI_SUBCOMMAND_TABLE_H
#define ICA_CLI_SUBCOMMAND_TABLE_H

#include "cli/command_table.h"

extern const struct ica_command_info ica_index_subcommands[];
extern const struct ica_command_info ica_collections_subcommands[];
extern const struct ica_command_info ica_models_subcommands[];
extern const struct ica_command_info ica_concepts_subcommands[];
extern const struct ica_command_info ica_keys_subcommands[];
extern const struct ica_command_info ica_completion_subcommands[];

#endif
