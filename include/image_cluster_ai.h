/* SPDX-License-Identifier: Apache-2.0 */
/* Image Cluster AI as a C library: many images or vectors in, groups out.
 *
 *     icai_engine_open
 *         icai_run_open -> icai_run_add_paths, icai_run_add_image ... -> icai_run_cluster ->
 * icai_run_close icai_engine_close
 *
 * Link with -limage_cluster_ai. What begins with icai_ stays compatible as long as the number in
 * the library's name does.
 *
 * Options are those of the command line, without dashes, and so are their defaults and variables:
 * {"strategy=hdbscan", "min-cluster-size=3", "recursive=true", NULL}; NULL means none. An engine
 * takes what concerns models and the machine, a run which files there are and how to group them,
 * and each refuses the other's. `image-cluster-ai cluster --help-all` lists them.
 *
 * Functions that can fail return 0 or the exit code that the program ends with for the same reason:
 * 2 wrong arguments, 3 no image or a damaged one, 4 a limit, 5 a file or the disk, 6 memory, 7
 * busy, 8 cancelled, 9 the model. They put a sentence into `*err`, which may be NULL. */
#ifndef IMAGE_CLUSTER_AI_H
#define IMAGE_CLUSTER_AI_H

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

#define ICAI_CANCELLED 8

struct icai_error {
    int code;
    char text[512]; /* UTF-8 */
};

/* Watches work and may end it. */
struct icai_monitor {
    /* Called several times a second, in the thread that began the work, with `done` of `total`
     * steps of the stage "finding", "embedding", "clustering" or "describing"; `total` is 0 where
     * it is not known. Returning 0 ends the work soon, with ICAI_CANCELLED. */
    int (*step)(void *context, const char *stage, size_t done, size_t total);
    void *context;
};

/* "1.2.3"; static. */
const char *icai_version(void);

/* ---- Images -----------------------------------------------------------------------------------
 */

/* The models and the threads that work with them. Serves any number of runs, in several threads. */
struct icai_engine;

int icai_engine_open(struct icai_engine **out, const char *const options[], struct icai_error *err);

/* After its runs, and after the last call that writes, draws or learns one of their results.
 * Accepts NULL. */
void icai_engine_close(struct icai_engine *engine);

enum icai_purpose {
    ICAI_EMBED,
    ICAI_CLUSTER,
    ICAI_CLUSTER_AND_SHOW, /* also make thumbnails */
    ICAI_EXTRACT_FEATURES, /* for icai_run_features() */
};

/* Images on their way into groups or vectors. They are worked on while more are added. Belongs to
 * one thread at a time. */
struct icai_run;

/* Copies `*monitor`, which may be NULL. */
int icai_run_open(struct icai_run **out, struct icai_engine *engine, enum icai_purpose purpose,
                  const char *const options[], const struct icai_monitor *monitor,
                  struct icai_error *err);

/* Add `n` files and folders, once at most and before any other image. Of a file that is there
 * several times a run to cluster takes one, a run to embed all. A file that cannot be read ends
 * nothing. */
int icai_run_add_paths(struct icai_run *run, const char *const paths[], size_t n,
                       struct icai_error *err);

/* Add the content of an image file, which is copied. `name` is what the result calls it. */
int icai_run_add_image(struct icai_run *run, const char *name, const void *content, size_t size,
                       struct icai_error *err);

/* How many images were added, readable or not. */
size_t icai_run_size(const struct icai_run *run);

/* How many numbers the model makes of an image. */
size_t icai_run_dimensions(const struct icai_run *run);

/* Wait for the vectors of a run to embed: a row for each image in the order in which they were
 * added, not normalised. Where an image cannot be read, its row is NaN, `*n_failed` counts it, and
 * `*err` says why the first could not, though 0 is returned. To be called once. */
int icai_run_embed(struct icai_run *run, float vectors[], size_t *n_failed, struct icai_error *err);

struct icai_result;

/* Add the images of an earlier result to an empty run of the same model, to group them in another
 * way without embedding them again. `result` is borrowed until the run is closed. */
int icai_run_add_result(struct icai_run *run, const struct icai_result *result,
                        struct icai_error *err);

/* Wait for the images, group and describe them. To be called once. */
int icai_run_cluster(struct icai_run *run, struct icai_result **out, struct icai_error *err);

/* Like icai_run_cluster() where the groups are known: `groups` has a number from 0 to n_groups - 1,
 * or -1, for each image that was added. The result numbers them its own way, larger ones first. */
int icai_run_describe(struct icai_run *run, const int32_t groups[], size_t n_groups,
                      struct icai_result **out, struct icai_error *err);

/* Cancels what is under way. Accepts NULL. */
void icai_run_close(struct icai_run *run);

/* ---- Stored features --------------------------------------------------------------------------
 * Extract features once, store them, and group, describe or deduplicate them later or elsewhere. */

struct icai_bytes {
    const void *data;
    size_t size;
};

/* In this order: blurred, dark, overexposed, blank, tiny, odd_aspect_ratio. */
#define ICAI_N_QUALITY_SCORES 6

struct icai_features {
    const char *error;      /* why the image could not be read, and all else is zero; or NULL */
    const float *embedding; /* not normalised */
    size_t dim;
    /* Opaque and versioned; they carry a checksum. */
    struct icai_bytes details;   /* class probabilities, colours, metadata: about 5 KB */
    struct icai_bytes miniature; /* confirms near-duplicates: about 22 KB; may be empty */
    /* For the caller's information; `details` has them too. */
    const char *sha256; /* of the file, in hexadecimal */
    const char *format; /* "jpeg", "png", ... */
    uint64_t file_bytes;
    uint32_t width; /* as stored, before orientation */
    uint32_t height;
    double quality[ICAI_N_QUALITY_SCORES]; /* 0 to 1, higher is worse */
    unsigned flags;                        /* bit i: quality[i] is bad enough to be flagged */
};

/* Receives the features of image number `image`, borrowed for the call. Returning 0 ends the work,
 * with ICAI_CANCELLED. */
typedef int icai_features_visit(void *context, size_t image, const struct icai_features *features);

/* Wait for the images of a run with ICAI_EXTRACT_FEATURES, and pass each to `visit` in the order in
 * which they were added. Only the first 100,000 of a run get a miniature. To be called once. */
int icai_run_features(struct icai_run *run, icai_features_visit *visit, void *context,
                      struct icai_error *err);

/* Add an image to a run to cluster by its `error`, or by its `embedding`, `dim`, `details` and
 * `miniature`. The miniature is borrowed until the run is closed; the rest is copied. Features of
 * another model are refused with 2, damaged ones with 3. */
int icai_run_add_features(struct icai_run *run, const char *name,
                          const struct icai_features *features, struct icai_error *err);

/* How many images a run to cluster would embed with SigLIP, given its options: 0 if it does not use
 * SigLIP as a second model, SIZE_MAX for all. */
size_t icai_run_siglip_budget(const struct icai_run *run);

/* Give a run to cluster the embeddings of the model siglip-base-patch16-224, which it cannot
 * compute from features: `dim` numbers or NULL for each image, after the last one was added. All is
 * borrowed until the run is closed. They are ignored if the budget is 0. */
int icai_run_set_siglip(struct icai_run *run, const float *const embeddings[], size_t dim,
                        struct icai_error *err);

/* Find the near-duplicates among `n` images, as icai_run_cluster() does: close embeddings,
 * confirmed by their miniatures. If one of two has an empty miniature, only almost equal embeddings
 * count; if `miniatures` is NULL, the threshold alone decides, as in icai_cluster_vectors(). `sets`
 * gets each image's set, from 0 on, or -1. Uses the options duplicate-threshold and threads, and
 * needs no engine. The monitor may be NULL. */
int icai_near_duplicates(const float vectors[], size_t n, size_t dim,
                         const struct icai_bytes miniatures[], const char *const options[],
                         const struct icai_monitor *monitor, int32_t sets[],
                         struct icai_error *err);

/* ---- Vectors ----------------------------------------------------------------------------------
 */

/* Group `n` rows of `dim` numbers by their angles. Takes the options of grouping, and threads.
 * Needs no engine. Vectors are borrowed during the call, and so is the monitor, which may be NULL.
 */
int icai_cluster_vectors(const float vectors[], size_t n, size_t dim, const char *const options[],
                         const struct icai_monitor *monitor, struct icai_result **out,
                         struct icai_error *err);

/* For each of `n_queries` vectors find the `k` <= n nearest of the `n` rows, exactly: their numbers
 * and cosines, nearest first, go to rows of `k` in `indices` and `cosines`. */
int icai_neighbours(const float vectors[], size_t n, size_t dim, const float queries[],
                    size_t n_queries, size_t k, int64_t indices[], double cosines[],
                    struct icai_error *err);

/* Score `n` rows of `dim` numbers, embedded by the engine's model, against a text, as the first
 * pass of `image-cluster-ai search` does: from 0 to 1, by cosine if the model has a text encoder,
 * NaN for a row of NaN. `language` ("en", "pt", "es" or NULL) decides where the words fit several.
 * `*cutoff` gets the lowest score that counts as a match, and `*unknown_words` the words that were
 * not understood, separated by spaces, to be released with icai_free(); both may be NULL. */
int icai_match_text(struct icai_engine *engine, const char *text, const char *language,
                    const float vectors[], size_t n, size_t dim, double scores[], double *cutoff,
                    char **unknown_words, struct icai_error *err);

/* Lay out `n` rows of `dim` numbers in the plane (t-SNE), so that similar ones lie together.
 * `points` gets an x and a y from -1 to 1 for each. The monitor may be NULL. */
int icai_map(const float vectors[], size_t n, size_t dim, const struct icai_monitor *monitor,
             double points[], struct icai_error *err);

/* Embed `n` texts with the installed model of that name, which needs a text encoder. With NULL,
 * that is the engine's model if it has one, and else SigLIP. `*vectors` gets a row of `*dim`
 * numbers for each text, not normalised, and is to be released with icai_free(). */
int icai_embed_texts(struct icai_engine *engine, const char *model, const char *const texts[],
                     size_t n, char **vectors, size_t *dim, struct icai_error *err);

/* ---- Results ----------------------------------------------------------------------------------
 */

/* How many images or vectors were added. */
size_t icai_result_size(const struct icai_result *result);

/* What became of each of them, in the order in which they were added. Each array has room for all,
 * or is NULL: the group, from 0 on, larger ones first, -1 for none; how surely it belongs there, 0
 * to 1; how unlike all others it is, 0 to 1. An image that could not be read is in no group, with
 * NaN. */
void icai_result_labels(const struct icai_result *result, int32_t labels[], double probabilities[],
                        double outlier_scores[]);

/* The thumbnail of image `i` of the document's `images`, a JPEG: borrowed; NULL if there is none.
 */
const void *icai_result_thumbnail(const struct icai_result *result, size_t i, size_t *size);

/* Decode image `i` of the document's `images` again, at most `side` pixels wide and high. `rgb` has
 * room for 3 `side`^2 bytes, and gets the rows without gaps. Fails unless the image was added by
 * path or has a thumbnail. */
int icai_result_pixels(const struct icai_result *result, size_t i, uint32_t side, uint8_t rgb[],
                       uint32_t *width, uint32_t *height, struct icai_error *err);

/* The embeddings in which the groups were found: `*dim` numbers for each image of the document's
 * `images`; borrowed. NULL unless the result is from icai_run_cluster(). */
const float *icai_result_embeddings(const struct icai_result *result, size_t *dim);

/* Learn the groups of a result from icai_run_cluster(), and write the file of `--save-classifier`.
 * `*text` is to be released with icai_free(). One thread at a time may call this for a result. */
int icai_result_classifier(struct icai_result *result, char **text, size_t *size,
                           struct icai_error *err);

/* Write the result in a format that `--format` knows: "json" is the document that `image-cluster-ai
 * cluster` and POST /v1/cluster give, "html" a page with what thumbnails there are. `*text` is to
 * be released with icai_free(); a 0 follows its `*size` bytes. */
int icai_result_write(const struct icai_result *result, const char *format, char **text,
                      size_t *size, struct icai_error *err);

/* Draw the contact sheets of `--gallery FILE.jpg`. Images that were added by path are read again;
 * the others need ICAI_CLUSTER_AND_SHOW. `*jpeg` is to be released with icai_free(). */
int icai_result_sheets(const struct icai_result *result, char **jpeg, size_t *size,
                       struct icai_error *err);

void icai_free(char *text);

/* Call before saving a report in `format` under a name that a user gave. Fails if `path` is, or
 * links to, an image, a video, a store or one of the `n` files in `inputs`. */
int icai_output_check(const char *path, const char *format, const char *const inputs[], size_t n,
                      struct icai_error *err);

/* Accepts NULL. */
void icai_result_close(struct icai_result *result);

#ifdef __cplusplus
}
#endif

#endif
