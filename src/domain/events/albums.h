/* SPDX-License-Identifier: Apache-2.0 */
/* Albums: folders in which the owner has gathered the photos of one occasion or trip. */
#ifndef ICA_DOMAIN_EVENTS_ALBUMS_H
#define ICA_DOMAIN_EVENTS_ALBUMS_H

#include "base/error.h"
#include "base/scratch.h"
#include "domain/events/calendar.h"
#include "domain/events/capture.h"

#define ICA_MAX_ALBUM_DAYS 100 /* a folder that spans more is about a topic, or about nothing */

/* ---- Folder names ----
 * What the name of a folder says about its photos: "2023-05-14_lake-garda" has a title and a date,
 * "Downloads" has neither. */

#define ICA_MAX_ALBUM_TITLE 128 /* bytes with the final 0; a longer one is cut */

enum ica_folder_kind {
    ICA_FOLDER_STORAGE, /* it is named after a device or an app, or like "Pictures" */
    ICA_FOLDER_PART,    /* a division of the folder above it: "raw", "Day 2", a bare date */
    ICA_FOLDER_TITLED,
};

struct ica_folder_date {
    struct ica_date first; /* its unknown parts are 0 */
    int n_later_years;     /* 4 in "1975-1979", 9 in "1980s" */
};

/* Write the title, if there is one, tidied and without the date: "Lake Garda". On entry `*date`
 * holds the date from the parent folders, and is completed or replaced. If `date` is NULL, a date
 * stays in the title. */
enum ica_folder_kind ica_folder_name_read(const char *name, struct ica_folder_date *date,
                                          char title[ICA_MAX_ALBUM_TITLE]);

/* Along a path, the highest counts. */
enum ica_folder_purpose {
    ICA_PURPOSE_STORAGE, /* "Originals", "batch_a" */
    ICA_PURPOSE_ROLL,    /* where a camera's photos arrive: "2021/05", "DCIM", "Pictures" */
    ICA_PURPOSE_COPIES,  /* "Backup", "Downloads", "WhatsApp Images" */
    ICA_PURPOSE_NAMED,   /* any name of the owner's own, which may be an album */
    ICA_PURPOSE_ALBUM,   /* "Favourites", "Albums/2021", a named folder of Google Takeout */
};

/* What the file at `path` is kept for, by the folders that it does not share with its copy at
 * `other`. Unlike the album of an event, such an album may span any period. */
enum ica_folder_purpose ica_folder_purpose(const char *path, const char *other);

/* ---- Albums ---- */

struct ica_album {
    size_t index; /* below the number of images, in the order of the folders' paths */
    char title[ICA_MAX_ALBUM_TITLE];
};

/* Give each capture the album that paths[i] lies in, if any, and the date that events, the timeline
 * and search go by. An undated photo takes that of the file before it in its album, or else the one
 * in its folders' names. The folders that all paths share are ignored. The albums live in `memory`.
 * O(n log n). Fails with ICA_ENOMEM. */
enum ica_status ica_albums_find(struct ica_capture captures[], const char *const paths[], size_t n,
                                struct ica_scratch *memory, struct ica_error *err) ICA_MUST_CHECK;

/* The album that names the event captures[members[i]], or NULL. */
const struct ica_album *ica_album_of_event(const struct ica_capture captures[],
                                           const size_t members[], size_t n);

#endif
