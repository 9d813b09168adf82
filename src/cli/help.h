/* SPDX-License-Identifier: Apache-2.0 */
/* The texts of --help. */
#ifndef ICA_CLI_HELP_H
#define ICA_CLI_HELP_H

#include "base/option.h"
#include "base/writer.h"
#include "cli/command_table.h"

#define ICA_MAX_COMMAND_LIST 256

#define ICA_HELP_ABOUT                                                                             \
    "Groups and names images by content, searches them by text, and finds near-duplicates,\n"      \
    "outliers and mislabelled images. Works offline.\n"

/* The headings of options in their order; NULL after the last. */
extern const char *const ica_help_groups[];

/* Append what an option is for, its range, default and details: "hdbscan: minimum ... [2 to 9]". */
void ica_help_option_words(const struct ica_option *option, struct ica_writer *out);

/* The commands that accept an option: "cluster, serve". Cut at `size`. */
void ica_help_option_commands(const struct ica_option *option, char *text, size_t size);

/* Append the notes common to all commands: patterns, formats, variables, config file, exit
 * codes. */
void ica_help_notes(struct ica_writer *out);

/* Append the short usage summary. */
void ica_help_usage(struct ica_writer *out);

struct ica_help_topic {
    enum ica_command command;                  /* a hidden one or UNSET: the whole program */
    const struct ica_command_info *subcommand; /* one of the command's, or NULL */
};

/* Append the usage, description, subcommands and examples of a command or a subcommand, without
 * options. Indented lines and the usage are literal; the others may be refilled. */
void ica_help_describe(struct ica_help_topic topic, struct ica_writer *out);

/* Append the text of --help: the description and the common options, in at most 80 lines. */
enum ica_status ica_help_write(struct ica_help_topic topic, struct ica_buffer *buffer,
                               struct ica_error *err) ICA_MUST_CHECK;

/* Append the text of --help-all: the topic, everything below it, all its options and the notes. */
enum ica_status ica_help_write_all(struct ica_help_topic topic, struct ica_buffer *buffer,
                                   struct ica_error *err) ICA_MUST_CHECK;

#endif
