/* SPDX-License-Identifier: Apache-2.0 */
/* Runs analysers (ports/analyser.h) on the images of a collection. */
#ifndef ICA_APPLICATION_COLLECTIONS_ANALYSIS_ANALYSIS_H
#define ICA_APPLICATION_COLLECTIONS_ANALYSIS_ANALYSIS_H

#include "application/collections/collections.h"
#include "application/collections/lookups.h"
#include "base/option.h"

/* What users call the states of the text analyser: rows for a table of `struct ica_choice`. */
/* clang-format off */
#define ICA_TEXT_MODES                                                                             \
    {"off", ICA_ANALYSIS_OFF}, {"auto", ICA_ANALYSIS_SELECTIVE}, {"all", ICA_ANALYSIS_SHARED}
/* clang-format on */

struct ica_analysis_plan {
    /* Its images come before all embedding. Other analysers take turns with that. */
    bool goes_first;
    /* A server turns it on unasked, so a machine that lacks its tools only warns. */
    bool is_default;
    /* What users call its states; NULL if they are off, private and shared. */
    const struct ica_choice *modes;
    /* `close` puts the annotations into clusters, so it is due while any lacks one. Otherwise it is
     * due when a collection's last image has been analysed. */
    bool has_clusters;
    /* Draw the conclusions from a collection's annotations; nothing while the analyser is off. */
    enum ica_status (*close)(struct ica_collections *collections, const char *id,
                             const struct ica_monitor *monitor, struct ica_error *err);
    /* Take back those that outlast the annotations, before it is turned off. May be NULL. */
    enum ica_status (*withdraw)(struct ica_collections *collections, const char *id,
                                struct ica_error *err);
};

/* Turn the analyser `name` on or off. Turning it on prepares it, which downloads its models if
 * `downloads`. Fails like its `prepare`, and like the store. */
enum ica_status ica_analysis_switch(struct ica_collections *collections, const char *id,
                                    const char *name, enum ica_analysis_state state, bool downloads,
                                    const struct ica_monitor *monitor,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* How far the analyser has got in a collection. Fails like the store. */
enum ica_status ica_analysis_progress(struct ica_collections *collections, const char *id,
                                      const struct ica_analyser *analyser,
                                      struct ica_queue_progress *out,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* The images that could not be analysed. They stay in the queue. Starts all zero. */
struct ica_analysis_failures {
    struct ica_number_list images;
    struct ica_error first; /* names the file; ignores those that have merely changed or gone */
};

/* Analyse and store `n` <= ICA_MAX_QUEUE_BATCH images, and append those that fail to `failed`.
 * ICA_ENOTFOUND (the collection or its folder), and fails like the analyser's `prepare` and the
 * store. */
enum ica_status ica_analysis_run(struct ica_collections *collections, const char *id,
                                 struct ica_analyser *analyser, const int64_t images[], size_t n,
                                 struct ica_analysis_failures *failed,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Log one warning for all the failures of the analyser `name`, and release them. */
void ica_analysis_failures_report(struct ica_analysis_failures *failed, const char *name);

/* Do at once what the background would do for this collection, with all analysers that are on. */
enum ica_status ica_analyses_complete(struct ica_collections *collections, const char *id,
                                      const struct ica_monitor *monitor,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
