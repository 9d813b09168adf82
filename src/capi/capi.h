/* SPDX-License-Identifier: Apache-2.0 */
/* Internals shared by the functions of include/image_cluster_ai.h, which only translate between the
 * public API and the use cases. */
#ifndef ICA_CAPI_CAPI_H
#define ICA_CAPI_CAPI_H

#include "base/parallel.h"
#include "cli/feed.h"
#include "cli/like.h"
#include "cli/settings.h"
#include "domain/result.h"
#include "image_cluster_ai.h"
#include "program/program.h"

/* Returns the public code for `status`, and copies `reason` to `*err` unless `err` is NULL. */
int ica_capi_finish(enum ica_status status, const struct ica_error *reason, struct icai_error *err);

/* Adapts the caller's progress and cancellation callback to the internal interface. */
struct ica_capi_monitor {
    struct ica_monitor base;
    struct icai_monitor caller;
};

/* Copies `*caller`; NULL means no callback. */
void ica_capi_monitor_init(struct ica_capi_monitor *monitor, const struct icai_monitor *caller);

/* The part of the API that options are parsed for. */
enum ica_capi_reader {
    ICA_CAPI_ENGINE,
    ICA_CAPI_EMBEDDING,
    ICA_CAPI_CLUSTERING,
    ICA_CAPI_VECTORS,
};

/* Starts all zero. */
struct ica_capi_settings {
    struct ica_settings base;
    char **arguments; /* owned */
    char *texts;      /* owned; the arguments and the settings point into it */
};

/* Parse `options` as the command `cluster` or `embed` does, but print nothing to stderr. An option
 * that does not apply to `reader` also fails with ICA_EINVALID. Clear `settings` even after a
 * failure. */
enum ica_status ica_capi_settings_read(struct ica_capi_settings *settings,
                                       enum ica_capi_reader reader, const char *const options[],
                                       struct ica_error *err) ICA_MUST_CHECK;

void ica_capi_settings_clear(struct ica_capi_settings *settings);

struct icai_engine {
    struct ica_capi_settings settings;
    struct program program;
    struct ica_engine ports;
};

struct icai_run {
    struct ica_file_source files; /* must be first: see read_again() in run.c */
    struct ica_capi_settings settings;
    struct ica_capi_monitor monitor;
    struct ica_engine engine;
    const struct icai_engine *owner;
    struct ica_feed feed; /* supplies the images given by path */
    struct ica_like like;
    struct ica_run *run;
    const struct icai_result *earlier; /* supplies the images instead; or NULL */
    struct ica_scratch memory;
    size_t n_contents;   /* images that were given as bytes or features */
    size_t max_pictures; /* the most pictures that the run keeps for SigLIP */
};

struct icai_result {
    struct ica_result base;
    struct ica_kept_features kept; /* all zero unless its groups were found among images */
    struct ica_learnt_classes
        classes; /* those that it was sorted by, or that were learnt from it */
    /* For sheets. The first files were given by path, and can be read again. */
    const struct ica_engine *engine; /* NULL for a result of vectors */
    char **paths;                    /* owned, as is each; relative ones start at `folder` */
    size_t n_paths;
    char *folder; /* owned: the working folder of the run; NULL if it had none */
    size_t max_file_bytes;
};

/* Read file number `file` of a result again, which was given by path. */
enum ica_status ica_capi_result_read(const struct icai_result *result, size_t file,
                                     struct ica_media_file *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Add the result's groups to its classes. Fails like ica_learnt_classes_add_groups(). */
enum ica_status ica_capi_result_learn(struct icai_result *result,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
