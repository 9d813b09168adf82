/* SPDX-License-Identifier: Apache-2.0 */
/* The commands. Each prints to stdout and returns its status; the caller prints any error. */
#ifndef ICA_CLI_COMMANDS_H
#define ICA_CLI_COMMANDS_H

#include "base/buffer.h"
#include "base/error.h"
#include "cli/program.h"

typedef enum ica_status ica_command_function(struct ica_program *program,
                                             const struct ica_settings *settings,
                                             struct ica_error *err);

ica_command_function ica_command_cluster;

/* Find images by words or by an image. */
ica_command_function ica_command_search;

/* List, update and remove entries of the search index. */
ica_command_function ica_command_index;

/* Manage collections and edit their groups. */
ica_command_function ica_command_collections;

/* Print each image's embedding. */
ica_command_function ica_command_embed;

/* List the images with quality flags. */
ica_command_function ica_command_issues;

/* Check a running server's health. Fails with ICA_EBUSY if it is unhealthy. */
enum ica_status ica_command_health(const struct ica_settings *settings,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Check the installation. Fails with ICA_EUNFIT if something must be fixed. */
ica_command_function ica_command_doctor;

/* Teach a concept by examples, list the taught ones, forget one. */
ica_command_function ica_command_concepts;

/* Create, list and revoke API keys. */
ica_command_function ica_command_keys;

/* Print a shell's completion script. */
enum ica_status ica_command_completion(const struct ica_settings *settings,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Print the completions of the last word; called by the completion scripts. */
ica_command_function ica_command_complete;

ica_command_function ica_command_models;

/* Append the man page of the program's `version` to `buffer`. */
enum ica_status ica_manual_write(const char *version, struct ica_buffer *buffer,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Whether --server is a flag. From the environment or a config file, it may be for other commands.
 */
bool ica_has_server_flag(const struct ica_program *program);

#endif
