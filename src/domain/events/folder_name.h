/* SPDX-License-Identifier: Apache-2.0 */
/* What the name of a folder says about its photos: "2023-05-14_lake-garda" has a title and a date,
 * "Downloads" has neither. */
#ifndef ICA_DOMAIN_EVENTS_FOLDER_NAME_H
#define ICA_DOMAIN_EVENTS_FOLDER_NAME_H

#include "domain/events/calendar.h"

#define ICA_MAX_ALBUM_TITLE 128 /* bytes with the final 0; a longer one is cut */

enum ica_folder_kind {
    ICA_FOLDER_STORAGE, /* it is named after a device or an app, or like "Pictures" */
    ICA_FOLDER_PART,    /* a division of the folder above it: "raw", "Day 2", a bare date */
    ICA_FOLDER_TITLED,
};

/* Write the title, if there is one, tidied and without the date: "Lake Garda". On entry `*date`
 * holds the date from the parent folders, and is completed or replaced; its unknown parts are 0. */
enum ica_folder_kind ica_folder_name_read(const char *name, struct ica_date *date,
                                          char title[ICA_MAX_ALBUM_TITLE]);

#endif
