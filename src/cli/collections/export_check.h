/* SPDX-License-Identifier: Apache-2.0 */
/* The first step of every export of a collection's pictures. */
#ifndef ICA_CLI_COLLECTIONS_EXPORT_CHECK_H
#define ICA_CLI_COLLECTIONS_EXPORT_CHECK_H

#include "cli/collections/collection_command.h"

/* Appends the images that an export takes from the command's snapshot. Hidden and missing ones may
 * be among them. */
typedef enum ica_status ica_list_exported(const struct ica_collection_command *command,
                                          struct ica_number_list *out, struct ica_error *err);

/* Make sure that the images of `list` (NULL: all) are as their files are now, and warn of those
 * that show a hidden photo. Only an update can tell an edit from another picture at the same path,
 * so this runs one if a file has changed, which replaces the command's snapshot. Images whose files
 * are deleted or replaced are hidden in that. Fails like an update, and with ICA_ENOTFOUND if too
 * few files are left. */
enum ica_status ica_export_check(struct ica_collection_command *command, ica_list_exported *list,
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
