/* SPDX-License-Identifier: Apache-2.0 */
/* The commands and their subcommands: one table for --help, messages, the man page and completion.
 */
#ifndef ICA_CLI_COMMAND_TABLE_H
#define ICA_CLI_COMMAND_TABLE_H

#include "cli/settings.h"

#define ICA_MAX_USAGES         2
#define ICA_MAX_COMMON_OPTIONS 19

/* An option that the short help lists. */
struct ica_common_option {
    const char *name;
    const char *help; /* what it means for this command; NULL: as in the option table */
};

/* A command or a subcommand. Unused elements of the arrays are zero. */
struct ica_command_info {
    const char *name;
    const char *arguments;             /* commands only; in the list of commands: "PATH..." */
    bool takes_arguments;              /* commands only */
    const char *summary;               /* shown in lists; NULL: hidden, and without help */
    const char *usage[ICA_MAX_USAGES]; /* what follows the name: "[OPTION]... PATH..." */
    const char *text;                  /* paragraphs, already wrapped */
    const char *examples;              /* indented lines of shell */
    struct ica_common_option options[ICA_MAX_COMMON_OPTIONS];
    const struct ica_command_info *subcommands; /* ends with a NULL name; may be NULL */
};

/* Indexed by enum ica_command. */
extern const struct ica_command_info ica_commands[ICA_COMMAND_COUNT];

/* The subcommands of each command. Each list ends with an all-zero row. */
extern const struct ica_command_info ica_index_subcommands[];
extern const struct ica_command_info ica_collections_subcommands[];
extern const struct ica_command_info ica_models_subcommands[];
extern const struct ica_command_info ica_concepts_subcommands[];
extern const struct ica_command_info ica_keys_subcommands[];
extern const struct ica_command_info ica_completion_subcommands[];

/* The subcommand of that name; NULL if `command` has none. */
const struct ica_command_info *ica_subcommand_find(enum ica_command command, const char *name);

#endif
