/* SPDX-License-Identifier: Apache-2.0 */
/* `collections people`, and what other subcommands need of faces. Only for local collections. */
#ifndef ICA_CLI_COLLECTIONS_COLLECTIONS_PEOPLE_H
#define ICA_CLI_COLLECTIONS_COLLECTIONS_PEOPLE_H

#include "cli/collections/collection_command.h"
#include "domain/people/people.h"

ica_collection_verb ica_collections_people_verb;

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

#endif
