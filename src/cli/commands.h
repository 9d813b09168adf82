/* SPDX-License-Identifier: Apache-2.0 */
/* The commands. Each prints to stdout and returns its status; the caller prints any error. */
#ifndef ICA_CLI_COMMANDS_H
#define ICA_CLI_COMMANDS_H

#include "base/buffer.h"
#include "base/error.h"
#include "cli/program.h"

enum ica_status ica_command_cluster(struct ica_program *program,
                                    const struct ica_settings *settings,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Find images by words or by an image. */
enum ica_status ica_command_search(struct ica_program *program, const struct ica_settings *settings,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* List, update and remove entries of the search index. */
enum ica_status ica_command_index(struct ica_program *program, const struct ica_settings *settings,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Manage collections and edit their groups. */
enum ica_status ica_command_collections(struct ica_program *program,
                                        const struct ica_settings *settings,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Print each image's embedding. */
enum ica_status ica_command_embed(struct ica_program *program, const struct ica_settings *settings,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* List the images with quality flags. */
enum ica_status ica_command_issues(struct ica_program *program, const struct ica_settings *settings,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Check a running server's health. Fails with ICA_EBUSY if it is unhealthy. */
enum ica_status ica_command_health(const struct ica_settings *settings,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Check the installation. Fails with ICA_EUNFIT if something must be fixed. */
enum ica_status ica_command_doctor(struct ica_program *program, const struct ica_settings *settings,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Teach a concept by examples, list the taught ones, forget one. */
enum ica_status ica_command_concepts(struct ica_program *program,
                                     const struct ica_settings *settings,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Create, list and revoke API keys. */
enum ica_status ica_command_keys(struct ica_program *program, const struct ica_settings *settings,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Print a shell's completion script. */
enum ica_status ica_command_completion(const struct ica_settings *settings,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Print the completions of the last word; called by the completion scripts. */
enum ica_status ica_command_complete(struct ica_program *program,
                                     const struct ica_settings *settings,
                                     struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_command_models(struct ica_program *program, const struct ica_settings *settings,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Append the man page of the program's `version` to `out`. */
enum ica_status ica_manual_write(const char *version, struct ica_buffer *out,
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
