/* SPDX-License-Identifier: Apache-2.0 */
/* The context of a `collections` subcommand, and how its arguments are checked and resolved to
 * collections, groupings and images. */
#ifndef ICA_CLI_COLLECTIONS_COLLECTION_COMMAND_H
#define ICA_CLI_COLLECTIONS_COLLECTION_COMMAND_H

#include "application/collections/lookups.h"
#include "cli/program.h"
#include "cli/settings.h"

struct ica_collection_command {
    struct ica_program *program;
    const struct ica_settings *settings;
    struct ica_collection_tools tools;
    const char *verb; /* the subcommand's name */
    char *const *arguments;
    size_t n_arguments;
    /* The first argument's collection and the index of --grouping in it, once they are loaded. */
    const struct ica_snapshot *snapshot;
    size_t grouping;
    struct ica_snapshot *loaded; /* the same snapshot, for the dispatcher to release */
};

typedef enum ica_status ica_collection_verb(struct ica_collection_command *command,
                                            struct ica_error *err);

/* For a function that serves several subcommands. */
bool ica_verb_is(const struct ica_collection_command *command, const char *name);

/* Find a collection by name, folder or id. Fails with ICA_ENOTFOUND or ICA_EINVALID (ambiguous). */
enum ica_status ica_collection_find(const struct ica_collection_command *command, const char *name,
                                    char id[ICA_COLLECTION_ID_SIZE],
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Fails with ICA_EINVALID for remote collections (--server), because the operation `what` needs
 * local embeddings and files. */
enum ica_status ica_collection_require_local(const struct ica_collection_command *command,
                                             const char *what,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* Check the target of --copy-to or --link-to with ica_target_check(). Links also need local files.
 */
enum ica_status ica_collection_check_copies(const struct ica_collection_command *command,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* The snapshot of a collection; to be released. */
enum ica_status ica_collection_load(const struct ica_collection_command *command, const char *id,
                                    struct ica_snapshot **snapshot,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Set the command's `snapshot` and `grouping`. Verbs that check their options first call this
 * themselves. The dispatcher releases the snapshot. */
enum ica_status ica_collection_load_argument(struct ica_collection_command *command,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* The same, but without --grouping it prefers the newest grouping with `classes_from`. */
enum ica_status ica_collection_load_classes(struct ica_collection_command *command,
                                            struct ica_error *err) ICA_MUST_CHECK;

#define ICA_CLASSES_NAME "classes"

/* A grouping's display name: its own name, or else that of its kind or strategy. */
const char *ica_collection_grouping_name(const struct ica_grouping *grouping);

/* Find a grouping's index by number, else by name; "" and "0" mean the first. Fails with
 * ICA_ENOTFOUND or ICA_EINVALID (ambiguous). */
enum ica_status ica_collection_find_grouping(const struct ica_snapshot *snapshot, const char *name,
                                             size_t *index, struct ica_error *err) ICA_MUST_CHECK;

/* The index of the image at `path`, relative to the collection's folder or else to the working
 * directory; SIZE_MAX if there is none. */
size_t ica_collection_find_image(const struct ica_snapshot *snapshot, const char *path);

/* Append the image at `path`, or those in that folder. Fails with ICA_ENOTFOUND. */
enum ica_status ica_collection_add_path(const struct ica_snapshot *snapshot, const char *path,
                                        struct ica_number_list *out,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Report that `n` things of a `kind`, such as "Album", have that name instead of one. `verb` is the
 * subcommand that lists them. Returns ICA_ENOTFOUND or ICA_EINVALID (ambiguous). */
enum ica_status ica_collection_refuse_name(const char *kind, const char *name, size_t n,
                                           const char *verb, struct ica_error *err);

/* Count the groups of that name, or else the empty classes; `*id` gets one. */
size_t ica_collection_count_groups(const struct ica_snapshot *snapshot, size_t grouping,
                                   const char *name, int64_t *id);

/* Find a group by number or by name. Fails with ICA_ENOTFOUND or ICA_EINVALID (ambiguous). */
enum ica_status ica_collection_find_group(const struct ica_snapshot *snapshot, size_t grouping,
                                          const char *name, int64_t *id,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* A group's title in tables; never "". */
const char *ica_collection_group_title(const struct ica_decided_group *group);

/* Bring a collection up to date, with a progress line, and say if most images are gone. */
enum ica_status ica_collection_refresh(const struct ica_collection_command *command, const char *id,
                                       enum ica_update_kind kind,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
