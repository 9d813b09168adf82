/* SPDX-License-Identifier: Apache-2.0 */
/* Folder names of events, which sort by date: "2025-07-12 Lisbon". Events that start on the same
 * day also get the time, "2025-07-12 14.30 Lisbon", and groups without a date start with
 * "undated". The page has the same rules in web/js/export/event-folders.js. */
#ifndef ICA_EXPORTS_EVENT_FOLDERS_H
#define ICA_EXPORTS_EVENT_FOLDERS_H

#include "domain/events/capture.h"
#include "domain/file_names/portable_name.h"
#include "domain/result.h"

#define ICA_UNCLUSTERED_FOLDER "unclustered"
#define ICA_MAX_FOLDER_TEXT    120 /* bytes of a description or title */

struct ica_event_folder {
    char name[ICA_NAME_SIZE];
};

/* Give each cluster of the result a unique name; of those that are `unclustered`, only the first.
 * `captures` has one per image. ICA_ENOMEM. */
enum ica_status ica_event_folders_name(const struct ica_result *result,
                                       const struct ica_capture captures[],
                                       struct ica_event_folder out[],
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Whether `name` has the form of an event folder's name. */
bool ica_is_event_folder_name(const char *name);

#endif
