/* SPDX-License-Identifier: Apache-2.0 */
/* A run takes in image files and embeds them. It is opened, fed one file after another, and
 * finished, usually by grouping them (cluster_images.h):
 *
 *     ica_run_open -> ica_run_add ... ica_run_add -> ica_run_finish -> ica_run_close
 *
 * Files are decoded and embedded on the executor's workers while the next ones come in; each file's
 * bytes are released as soon as it is decoded. How to group them need be known only at the end. A
 * file that cannot be read becomes an entry of `errors` in the result and disturbs no other. A run
 * belongs to one thread at a time. */
#ifndef ICA_APPLICATION_RUNS_RUN_H
#define ICA_APPLICATION_RUNS_RUN_H

#include <stddef.h>
#include <stdint.h>

#include "application/engine.h"
#include "application/runs/describer_choice.h"
#include "application/runs/grouping_options.h"
#include "base/buffer.h"
#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/clustering.h"
#include "domain/description/concepts/own_concepts.h"
#include "domain/result.h"
#include "ports/media.h"
#include "ports/pictures.h"

#define ICA_MAX_IMAGES 1000000

enum ica_thumbnails {
    ICA_THUMBNAILS_UNSET, /* treated as NONE */
    ICA_THUMBNAILS_NONE,
    ICA_THUMBNAILS_FOREIGN, /* only for formats that browsers cannot show */
    ICA_THUMBNAILS_ALL,
};

/* What a run must know before its first file. */
struct ica_run_options {
    size_t max_images; /* 1 to ICA_MAX_IMAGES */
    /* Adding a file blocks once queued files take this much memory, but one file always fits. 0 =
     * queue up to two files per worker. */
    size_t max_waiting_bytes;
    /* size of the tiny copy kept of each image to confirm near-duplicates; 0 = use embeddings
     * alone */
    uint32_t miniature_pixels;
    bool ids_are_lines;   /* ids have no control characters: domain/image/image_id.h */
    bool exact_pixels;    /* preprocess exactly as PyTorch's transforms do: ports/decoder.h */
    bool skips_embedding; /* for ica_run_embed(): findings need have only `info` and `quality` */
    bool has_uploads;     /* they must leave no trace on disk, so the feature cache is not used */
    bool is_background;   /* the files of all other runs go first */
    bool feeds_siglip;    /* for ica_run_embed(): SigLIP embeds each file that is decoded */
    /* recompute known images' flags and foreign score, which depend on the set */
    bool rescores_foreign;
    enum ica_thumbnails thumbnails;
    uint32_t thumbnail_side; /* length of the longer side */
    bool thumbnails_are_cut; /* thumbnails will be shown centre-cropped */
    /* Rereads files for describers that need pixels; borrowed. If NULL, such describers produce
     * nothing. */
    struct ica_file_source *files;
    struct ica_stored_vocabularies *vocabularies; /* a collection's, or NULL; borrowed */
};

/* A run's progress in files, including unreadable ones. */
struct ica_run_counts {
    size_t received;
    size_t decoded;
    size_t embedded;
    size_t bytes; /* memory used by the files and their features */
};

struct ica_run;

/* Read a file of `files`, and decode it like ica_media_decode(). */
enum ica_status ica_run_file_decode(const struct ica_engine *engine, struct ica_file_source *files,
                                    size_t file, struct ica_decode_request request,
                                    struct ica_decoded *out, struct ica_error *err) ICA_MUST_CHECK;

/* Open a run. `monitor` may be NULL; it receives the stages "embedding", "clustering" and
 * "describing", in this order, from within add and finish, and may cancel there. Fails with
 * ICA_EBUSY (too many runs at once), ICA_ENOMEM. `*out` must be closed. */
enum ica_status ica_run_open(struct ica_run **out, const struct ica_engine *engine,
                             const struct ica_run_options *options,
                             const struct ica_monitor *monitor,
                             struct ica_error *err) ICA_MUST_CHECK;

/* Choose one of the engine's models for the run. Fails with ICA_EINVALID if files were already
 * added. */
enum ica_status ica_run_set_embedder(struct ica_run *run, struct ica_embedder *embedder,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Prepare to group about `n_images`, whose vectors then go straight into a large array; the run
 * cannot end with ica_run_embed(). If they cannot fit, ICA_ENOMEM says what they need. */
enum ica_status ica_run_reserve(struct ica_run *run, size_t n_images,
                                struct ica_error *err) ICA_MUST_CHECK;

/* Say that about `n_images` (ICA_MAX_IMAGES if unknown) will be grouped with `options`. If SigLIP
 * is to see them all, it embeds the files that follow from the same decoding as the run's model. A
 * wrong forecast costs only time. */
void ica_run_expect(struct ica_run *run, const struct ica_grouping_options *options,
                    size_t n_images);

/* For callers that cannot tell yet what SigLIP will embed: keep its pictures of the files that
 * follow in a temporary file, as many as `options` let it see, up to ICA_AMPLE_BUDGET. Returns that
 * number. */
size_t ica_run_keep_pictures(struct ica_run *run, const struct ica_grouping_options *options);

/* The files that follow cannot be read again, so SigLIP chooses among their kept pictures. This
 * undoes ica_run_drop_pictures(). */
void ica_run_begin_stream(struct ica_run *run);

/* Keep no more pictures. */
void ica_run_drop_pictures(struct ica_run *run);

/* Load the run's model now, unless the features of the next file were cached. Called before
 * ica_run_add(), it makes a broken model one error of the run instead of an error of each image.
 * Fails as ica_model_set_load() does. */
enum ica_status ica_run_load_model(struct ica_run *run, struct ica_error *err) ICA_MUST_CHECK;

/* Add a file: `name` of `name_size` bytes (any bytes; see domain/image/image_id.h) and its content,
 * which is moved out of `*file`. Waits while the workers are behind. ICA_EINVALID (more than
 * max_images), ICA_ECANCELLED, ICA_ENOMEM end the run; a bad image does not. */
enum ica_status ica_run_add(struct ica_run *run, const char *name, size_t name_size,
                            struct ica_buffer *file, struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_run_add(), for a file of any kind, which is moved out of `*media`. */
enum ica_status ica_run_add_media(struct ica_run *run, const char *name, size_t name_size,
                                  struct ica_media_file *media,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Add the file at the absolute `path` from the feature cache; `*known` says whether it was there.
 * If not, the next call must be ica_run_add() with its content, which fills the cache. Fails like
 * ica_run_add(). */
enum ica_status ica_run_add_cached(struct ica_run *run, const char *name, size_t name_size,
                                   const char *path, bool *known,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Add an image with precomputed features; numbers and notes move out of `*features`, the rest is
 * copied. Fails like add. */
enum ica_status ica_run_add_known(struct ica_run *run, const char *name, size_t name_size,
                                  struct ica_image_features *features,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Record a file that could not be read, for the `reason` given. Fails like add. */
enum ica_status ica_run_reject(struct ica_run *run, const char *name, size_t name_size,
                               const struct ica_error *reason,
                               struct ica_error *err) ICA_MUST_CHECK;

/* Reduce which images get thumbnails. Files not decoded yet skip the work, and surplus thumbnails
 * are left out of the result. */
void ica_run_limit_thumbnails(struct ica_run *run, enum ica_thumbnails thumbnails);

/* A callback that ica_run_finish() gives a preliminary result with the quick describer's texts. A
 * failure ends the run. */
struct ica_run_preview {
    enum ica_status (*show)(void *context, const struct ica_result *result, struct ica_error *err);
    void *context;
};

/* Ask for a preview. There is one only if a describer that needs pixels is still to come once the
 * groups are settled. */
void ica_run_set_preview(struct ica_run *run, struct ica_run_preview preview);

/* Adds facts from outside the files to the images of a result, from within finish and before they
 * are grouped: events need the dates in sidecars. A failure ends the run. */
struct ica_run_fact_source {
    enum ica_status (*add)(void *context, struct ica_result *result, struct ica_error *err);
    void *context;
};

void ica_run_set_fact_source(struct ica_run *run, struct ica_run_fact_source source);

/* Where a run finds SigLIP embeddings that were computed earlier, and stores those it computes. */
struct ica_siglip_store {
    const float *const *known; /* one or NULL for each file that is added */
    /* Called on the run's thread, for up to ICA_SIGLIP_BATCH files. */
    void (*keep)(void *context, const size_t files[], float *const embeddings[], size_t n);
    void *context;
};

#define ICA_SIGLIP_BATCH 16

/* Its members are borrowed until the run is closed. */
void ica_run_set_siglip_store(struct ica_run *run, struct ica_siglip_store store);

struct ica_learnt_classes; /* learnt_classes.h */

/* Make ica_run_finish() sort into these classes, which are borrowed until the run is closed. */
void ica_run_set_classes(struct ica_run *run, const struct ica_learnt_classes *classes);

struct ica_kept_features; /* kept_features.h */

/* What ica_run_finish() does beside finding and naming groups. */
struct ica_run_extras {
    bool describes_images;
    bool fills_folders;             /* which later images will join */
    struct ica_kept_features *kept; /* all zero, to be filled; or NULL */
};

void ica_run_set_extras(struct ica_run *run, struct ica_run_extras extras);

/* Call only from the run's thread, which includes its monitor. */
struct ica_run_counts ica_run_counts(const struct ica_run *run);

/* Wait for all files and learn a few-shot concept from the readable ones into the all-zero
 * `*concept`, owned by the caller. `*result` gets their images and errors, without groups. With no
 * readable image at all it fails like finish. ICA_EINVALID (too few images, a bad name),
 * ICA_ECANCELLED, ICA_ENOMEM. To be called once, instead of finish. */
enum ica_status ica_run_learn(struct ica_run *run, const char *name,
                              struct ica_own_concept *concept, struct ica_result *result,
                              struct ica_error *err) ICA_MUST_CHECK;

/* The outcome for one file. Pointers are borrowed. */
struct ica_run_finding {
    size_t file; /* zero-based index among the added and rejected files */
    const char *id;
    const struct ica_image_features *features; /* NULL if the file failed */
    const struct ica_error *failure;           /* set if `features` is NULL */
    const struct ica_buffer *thumbnail;        /* empty unless asked for */
    const float *siglip;                       /* SigLIP's embedding, or NULL */
};

/* A status other than ICA_OK ends the visit. */
typedef enum ica_status ica_run_visit(void *context, const struct ica_run_finding *finding,
                                      struct ica_error *err);

/* Visit finished files in order, up to the first unfinished one. Each is visited once and then
 * freed. May be called any number of times between files; the run must then end with
 * ica_run_embed(), not ica_run_finish(). Returns the visitor's status. */
enum ica_status ica_run_embed_ready(struct ica_run *run, ica_run_visit *visit, void *context,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Visit all remaining files, waiting for each; none is grouped. Fails with ICA_ECANCELLED, or what
 * the visit returns. To be called once, instead of finish. */
enum ica_status ica_run_embed(struct ica_run *run, ica_run_visit *visit, void *context,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Cancel what is still queued, wait for what is being worked on, and release the run. */
void ica_run_close(struct ica_run *run);

#endif
