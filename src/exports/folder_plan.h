/* SPDX-License-Identifier: Apache-2.0 */
/* Which folders an export has, and which images and videos are in each.
 *
 * Groups become "00 black shoes", "01 dogs", ..., and "unclustered", or by theme "Dogs/01 dogs in
 * the snow". Events are named by date instead and get their videos; those that
 * fit none go to "other videos". Classes have only their names. A category that the user gave as a
 * path is nested in its parents: "Kitchen/00 Mugs". */
#ifndef ICA_EXPORTS_FOLDER_PLAN_H
#define ICA_EXPORTS_FOLDER_PLAN_H

#include "domain/dataset/dataset.h"
#include "domain/events/capture.h"
#include "domain/events/strays.h"
#include "domain/file_names/file_names.h"
#include "domain/result.h"
#include "exports/uploads.h"
#include "exports/video_files.h"

/* ---- Event folders ----
 * Folder names of events, which sort by date: "2025-07-12 Lisbon". Events that start on the same
 * day also get the time, "2025-07-12 14.30 Lisbon", and groups without a date start with
 * "undated". The page has the same rules in web/js/export/event-folders.js. */

#define ICA_MAX_FOLDER_TEXT 120 /* bytes of a description or title */

/* Whether `name` has the form of an event folder's name. */
bool ica_is_event_folder_name(const char *name);

/* ---- The plan ---- */

#define ICA_OTHER_VIDEOS_FOLDER "other videos"
#define ICA_MIN_FOLDER_DIGITS   2

enum ica_presence {
    ICA_IS_NEW,
    ICA_IS_THERE,
    ICA_LACKS_RELATED_FILES,
    ICA_IS_INSIDE, /* it is no input, but a file of the target */
};

/* A related file that the sorted copy of its image lacks. */
struct ica_related_gap {
    char *source;
    char *target; /* its path beside that copy */
    bool differs; /* a file with other bytes is there */
};

/* How the files of a run join a target that is sorted already. Everything is borrowed. */
struct ica_additions {
    const char *const *folders;         /* per file: the existing folder of its group, or NULL */
    const enum ica_presence *presences; /* per file; only new ones are planned */
    const struct ica_related_gap *gaps;
    size_t n_gaps;
    /* Per file: the path of it or its copy in `unclustered`, if that moves to a new folder; or
     * NULL. */
    const char *const *gathered;
    size_t next_number; /* of the first new folder; SIZE_MAX if folders have no numbers */
};

/* What is exported. Everything is borrowed. */
struct ica_export_sources {
    const struct ica_result *result;
    const char *const *files; /* the paths that the run was given, unreadable ones included */
    const struct ica_upload *uploads;   /* one per file if they are in the store, else NULL */
    const struct ica_found_list *found; /* the files that events take their videos from, or NULL */
    ica_takeout_read *takeout;          /* reads the dates of videos; may be NULL */
    struct ica_withheld_images withheld;
    const struct ica_collection_image *const *stored; /* one per image of a collection, or NULL */
    struct ica_split_layout splits;        /* of the stored images' paths; may be all zero */
    const struct ica_additions *additions; /* NULL unless the target is sorted already */
    const char *target; /* a folder whose files ica_folder_plan_list() allows for, or NULL */
    bool is_linked;     /* those files are symbolic links */
    bool skips_strays;
    bool by_theme;    /* nest the groups' folders, if the result has themes */
    const char *into; /* the option that the groups were sorted by; may be NULL */
};

struct ica_planned_file {
    const char *path;
    const struct ica_upload *upload; /* NULL for a file on disk */
    size_t row;                      /* the image's row in the result; SIZE_MAX for a video */
    bool is_gathered;                /* it is in the target already, and is moved from there */
};

struct ica_planned_folder {
    char theme[ICA_NAME_SIZE]; /* the path of the folder that contains it, or "" */
    char name[ICA_NAME_SIZE];
    const struct ica_planned_file *files; /* images, then videos */
    size_t n_files;
};

struct ica_folder_plan {
    struct ica_export_sources sources;
    struct ica_planned_folder *folders;
    size_t n_folders;
    struct ica_planned_file *files; /* all of them, folder by folder */
    size_t n_files;
    size_t n_there; /* images that are left out because the target has them, with their related
                       files */
    bool has_themes;
    struct ica_strays strays; /* also those that are left out */
    struct ica_companions companions;
    struct ica_video_files videos; /* includes those that are left out */
    struct ica_scratch memory;
};

/* Fill `plan`, which must not be moved, and is to be cleared whatever is returned. ICA_ECANCELLED,
 * ICA_ENOMEM. */
enum ica_status ica_folder_plan_make(struct ica_folder_plan *plan,
                                     const struct ica_export_sources *sources,
                                     const struct ica_monitor *monitor,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* One file of an export under its final name. It is valid during the visit only. */
struct ica_export_entry {
    const struct ica_planned_folder *folder;
    const struct ica_planned_file *owner; /* the image or video that it is or belongs to */
    bool is_related;
    const char *source; /* its path, or the name of an upload */
    const char *target; /* "01 dogs/IMG_1 (2).jpg" */
    bool is_shared;     /* a related file that may also belong to another image */
};
typedef enum ica_status ica_visit_entry(void *context, const struct ica_export_entry *entry,
                                        struct ica_error *err);

/* Visit the files that filling the target, or else an empty folder, would make. Fails like `visit`,
 * or like ica_copy_folder_read(). */
enum ica_status ica_folder_plan_list(const struct ica_folder_plan *plan, ica_visit_entry *visit,
                                     void *context, struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_folder_plan_clear(struct ica_folder_plan *plan);

/* Where the folder of a group belongs. */
struct ica_folder_place {
    char parent[ICA_NAME_SIZE];      /* "Home/Kitchen", of safe names; "" at the top */
    char title[ICA_MAX_DESCRIPTION]; /* the group's text without those parents */
};

/* The place of the group called `text` by the paths in the option `into`, which may be NULL or "".
 * Fails like ica_class_option_read(). */
enum ica_status ica_folder_place_find(struct ica_folder_place *out, const char *into,
                                      const char *text, struct ica_error *err) ICA_MUST_CHECK;

/* The name of the folder for group `c` of the result. */
#define ICA_FOLDER_NAME_SIZE 160
void ica_folder_name(const struct ica_result *result, size_t c, char name[ICA_FOLDER_NAME_SIZE]);

#endif
