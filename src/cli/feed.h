/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the files named on the command line and feeds them into a run. */
#ifndef ICA_CLI_FEED_H
#define ICA_CLI_FEED_H

#include <stddef.h>

#include "application/runs/cluster_images.h"
#include "base/file_io.h"
#include "cli/settings.h"
#include "ports/sidecar.h"
#include "support/files/walk.h"

/* Starts all zero. */
struct ica_feed {
    struct ica_file_source files; /* rereads the paths in `names` */
    const struct ica_settings *settings;
    bool every_name; /* input: list a file under each of its names, even if repeated */
    /* Input: if set, gets each file as soon as the run is done with it; an error stops the feed. */
    ica_run_visit *visit;
    void *context;
    /* Input: gets the scan's progress and may cancel it. NULL: only Ctrl-C cancels. */
    const struct ica_monitor *monitor;
    /* Input: if set, the photos in folders that Takeout marks as locked or binned are skipped. */
    ica_takeout_read *takeout;
    char **private_paths; /* those photos; borrowed from `found` */
    size_t n_private;
    const struct ica_engine *engine; /* reads the orientation from sidecars */
    const char *first_path;          /* for messages */
    struct ica_found_list found;
    struct ica_read_ahead ahead;
    const char **names; /* the paths that the run was given, in order; borrowed from `found` */
    size_t n_names;
    /* Other files in the folders: a list (owned) of unsupported images and videos, and a count of
     * the rest */
    struct ica_result_skipped *skipped;
    size_t n_skipped;
    size_t capacity;
    size_t n_others;
    bool has_no_images; /* the feed failed because it found no images */
    bool borrows_files; /* `found` is from ica_feed_list() */
};

/* Find the files at `paths`, and report skipped folders. Borrows `settings` and `paths`. Fails with
 * ICA_EINVALID (no files) or like ica_walk(). Clear `feed` even on failure. */
enum ica_status ica_feed_find(struct ica_feed *feed, const struct ica_settings *settings,
                              char *const paths[], size_t n_paths,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Instead of finding files, borrow `n` that were found before, at least one. ICA_ENOMEM. */
enum ica_status ica_feed_list(struct ica_feed *feed, const struct ica_settings *settings,
                              struct ica_found files[], size_t n,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Add a copy of a readable `file` to those of ica_feed_find(), before the run. ICA_ENOMEM. */
enum ica_status ica_feed_add(struct ica_feed *feed, const struct ica_found *file,
                             struct ica_error *err) ICA_MUST_CHECK;

/* Whether ica_feed_run() would give this file to a run as an image or a video. */
bool ica_feed_takes(const struct ica_feed *feed, const struct ica_engine *engine,
                    const struct ica_found *found);

/* How many of the files that were found seem to be images, by their names. */
size_t ica_feed_count_images(const struct ica_feed *feed);

/* Add the files to `run`, which uses `engine`. An unreadable file is not fatal. Fails with
 * ICA_EINVALID (no images, or too many), ICA_ECANCELLED (interrupted) or ICA_ENOMEM. */
enum ica_status ica_feed_run(struct ica_feed *feed, const struct ica_engine *engine,
                             struct ica_run *run, struct ica_error *err) ICA_MUST_CHECK;

/* Say on stderr what was skipped. */
void ica_feed_tell_skipped(const struct ica_feed *feed);

/* Move the list of what was skipped into the result. */
void ica_feed_give_skipped(struct ica_feed *feed, struct ica_result *result);

/* Free everything and return to all zero. */
void ica_feed_clear(struct ica_feed *feed);

#endif
