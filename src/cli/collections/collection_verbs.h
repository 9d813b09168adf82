/* SPDX-License-Identifier: Apache-2.0 */
/* The subcommands ("verbs") of `collections`. Each gets the arguments after its name. */
#ifndef ICA_CLI_COLLECTIONS_COLLECTION_VERBS_H
#define ICA_CLI_COLLECTIONS_COLLECTION_VERBS_H

#include "application/collections/collection_result.h"
#include "cli/collections/collection_command.h"
#include "domain/people/people.h"

/* Print a snapshot's groups according to --format. If `before` is not NULL, print only those that
 * changed since that snapshot. */
enum ica_status ica_collection_print_groups(const struct ica_collection_command *command,
                                            const struct ica_snapshot *snapshot, size_t grouping,
                                            const struct ica_snapshot *before,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Print the current groups of collection `id`, and report unreadable files. `grouping` 0 means that
 * of --grouping. Falls back to the first grouping if there is no such one. */
enum ica_status ica_collection_print_current(const struct ica_collection_command *command,
                                             const char *id, int64_t grouping,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* Print the paths of those of the images that the snapshot has, according to --format. */
enum ica_status ica_collection_print_paths(const struct ica_collection_command *command,
                                           const struct ica_number_list *images,
                                           struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_collection_print_albums(const struct ica_collection_command *command,
                                            const struct ica_snapshot *snapshot,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Replaces the clusters of an outline of the collection. */
typedef enum ica_status ica_regroup_outline(const void *context,
                                            struct ica_collection_result *outline,
                                            struct ica_error *err);

/* Obey --copy-to or --link-to, with a folder for each cluster that `regroup` leaves. */
enum ica_status ica_collection_fill_folders(const struct ica_collection_command *command,
                                            bool with_aside, ica_regroup_outline *regroup,
                                            const void *context,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Search for `wanted`, a text or the path of an image, or if that is NULL for images that fit
 * `album`. The confident hits are appended to `found`, or printed if that is NULL. */
enum ica_status ica_collection_search_for(const struct ica_collection_command *command,
                                          const char *wanted, int64_t album,
                                          struct ica_number_list *found,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Fill the all-zero `out` with the local API keys; empty with --server. Call once per command. */
enum ica_status ica_collection_load_keys(const struct ica_collection_command *command,
                                         struct ica_access_keys *out,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* The display name of key `id`: its name in `keys`, else `remote_name`, else the id; "-" for no
 * key. */
const char *ica_collection_key_name(const struct ica_access_keys *keys, const char *id,
                                    const char *remote_name);

/* ---- Faces and people, of local collections only (collections_people.c) ---- */

/* Check that --faces can be obeyed before anything changes. `on` downloads missing models. */
enum ica_status ica_collection_prepare_faces(const struct ica_collection_command *command,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* Obey --faces, once that is prepared. */
enum ica_status ica_collection_switch_faces(const struct ica_collection_command *command,
                                            const char *id, struct ica_error *err) ICA_MUST_CHECK;

/* Whether faces are on, and the people. `out` is NULL, or starts all zero and is to be cleared
 * whatever is returned. */
enum ica_status ica_collection_read_people(const struct ica_collection_command *command,
                                           const char *id, bool *is_on, struct ica_people *out,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Fill the empty `out` with the images of the person with that name or number. */
enum ica_status ica_collection_person_images(const struct ica_collection_command *command,
                                             const char *id, const char *name,
                                             struct ica_number_list *out,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* Print the people as they are now. The snapshot gives the paths of their covers. */
enum ica_status ica_collection_print_people(const struct ica_collection_command *command,
                                            const struct ica_snapshot *snapshot,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* ---- Verbs ----------------------------------------------------------------------------------- */

ica_collection_verb ica_collections_list_verb;
ica_collection_verb ica_collections_add_verb;
ica_collection_verb ica_collections_update_verb;
ica_collection_verb ica_collections_relocate_verb;
ica_collection_verb ica_collections_regroup_verb;
ica_collection_verb ica_collections_remove_verb;
ica_collection_verb ica_collections_backup_verb; /* also restore */
ica_collection_verb ica_collections_migrate_verb;
ica_collection_verb ica_collections_show_verb;
ica_collection_verb ica_collections_albums_verb;
ica_collection_verb ica_collections_people_verb;
ica_collection_verb ica_collections_duplicates_verb;
ica_collection_verb ica_collections_bursts_verb;
ica_collection_verb ica_collections_clean_up_verb;
#define ICA_SEARCH_TAKES "a collection and a search text or one of its images"
ica_collection_verb ica_collections_search_verb;
ica_collection_verb ica_collections_issues_verb;
ica_collection_verb ica_collections_outliers_verb;
ica_collection_verb ica_collections_labels_verb;
ica_collection_verb ica_collections_set_verb;     /* set-date, set-place */
ica_collection_verb ica_collections_correct_verb; /* relabel, exclude, include */
ica_collection_verb ica_collections_changes_verb; /* also leaks */
ica_collection_verb ica_collections_export_verb;
ica_collection_verb ica_collections_review_verb;
ica_collection_verb ica_collections_answer_verb;
ica_collection_verb ica_collections_classifier_verb;
ica_collection_verb ica_collections_groupings_verb;
ica_collection_verb ica_collections_suggest_verb;
ica_collection_verb ica_collections_compare_verb;
ica_collection_verb ica_collections_sidecars_verb;
ica_collection_verb ica_collections_import_verb;
ica_collection_verb ica_collections_rename_verb; /* also rename-theme, set-theme */
ica_collection_verb ica_collections_merge_verb;
ica_collection_verb ica_collections_move_verb; /* also split */
ica_collection_verb ica_collections_themes_verb;
ica_collection_verb ica_collections_share_verb;
ica_collection_verb ica_collections_unshare_verb;
ica_collection_verb ica_collections_transfer_verb;
ica_collection_verb ica_collections_undo_verb; /* also redo */

#endif
