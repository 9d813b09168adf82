/* SPDX-License-Identifier: Apache-2.0 */
/* The C API's runs. A run collects images, then embeds, clusters or describes them. */
#include <math.h>
#include <stdlib.h>
#include <unistd.h>

#include "adapters/metadata/group_list/group_list.h"
#include "adapters/metadata/takeout/takeout_json.h"
#include "adapters/metadata/xmp/xmp_sidecar.h"
#include "base/memory.h"
#include "base/text.h"
#include "capi/capi.h"
#include "cli/cluster_run.h"
#include "exports/sidecars.h"

#define THUMBNAIL_SIDE 160
#define MAX_SHOWN_NAME 200 /* bytes, so that the reason has room in a message */

/* File source callback, for stages that need an image's file again. */
static enum ica_status reread_file(struct ica_file_source *self, size_t file,
                                   struct ica_media_file *out, struct ica_error *err)
{
    struct icai_run *run = (struct icai_run *)self;
    if (run->earlier && file < run->earlier->n_paths) {
        return ica_capi_result_read(run->earlier, file, out, err);
    }
    return file < run->feed.n_names
               ? ica_file_source_read(&run->feed.files, file, out, err)
               : ica_error_set(err, ICA_ENOTFOUND, "Images passed as bytes are not stored.");
}

/* Use the model named in the run's settings, if any. */
static enum ica_status choose_model(struct icai_run *run, struct icai_engine *engine,
                                    struct ica_error *err)
{
    const char *name = run->settings.base.model;
    run->engine = engine->ports;
    run->owner = engine;
    return *name ? ica_program_find_model(&engine->program, name, &run->engine.embedder, err)
                 : ICA_OK;
}

static bool only_embeds(enum icai_purpose purpose)
{
    return purpose == ICAI_EMBED || purpose == ICAI_EXTRACT_FEATURES;
}

static enum ica_status open_run(struct icai_run *run, enum icai_purpose purpose,
                                struct ica_error *err)
{
    const struct ica_settings *settings = &run->settings.base;
    if (only_embeds(purpose)) {
        const struct ica_run_options options = {
            .max_images = (size_t)settings->max_images,
            .miniature_pixels = purpose == ICAI_EXTRACT_FEATURES ? ICA_MINIATURE_PIXELS : 0,
            .exact_pixels = settings->exact_pixels,
        };
        return ica_run_open(&run->run, &run->engine, &options, &run->monitor.base, err);
    }
    return ica_cluster_run_open(&run->run, &run->engine, settings,
                                purpose == ICAI_CLUSTER_AND_SHOW ? THUMBNAIL_SIDE : 0, &run->files,
                                &run->monitor.base, err);
}

int icai_run_open(struct icai_run **out, struct icai_engine *engine, enum icai_purpose purpose,
                  const char *const options[], const struct icai_monitor *monitor,
                  struct icai_error *err)
{
    struct ica_error reason = {0};
    struct icai_run *run = calloc(1, sizeof *run);
    enum ica_status status =
        run ? ica_capi_settings_read(
                  &run->settings, only_embeds(purpose) ? ICA_CAPI_EMBEDDING : ICA_CAPI_CLUSTERING,
                  options, &reason)
            : ica_error_nomem(&reason, "a run");
    if (!status) {
        run->settings.base.phrases = engine->settings.base.phrases;
        run->files = (struct ica_file_source){
            .read = reread_file,
            .max_file_bytes = (size_t)run->settings.base.max_file_size_bytes,
        };
        run->feed.every_name = only_embeds(purpose);
        run->feed.monitor = &run->monitor.base;
        ica_capi_monitor_init(&run->monitor, monitor);
        status = choose_model(run, engine, &reason);
    }
    if (!status && *run->settings.base.like) {
        run->like.examples.monitor = &run->monitor.base;
        run->like.examples.takeout = ica_takeout_json_read;
        run->like.tables = &ica_group_list;
        status = ica_like_open(&run->like, &run->engine, &run->settings.base, &reason);
    }
    status = status ? status : ica_classifier_save(&run->settings.base, NULL, &reason);
    if (!status) {
        status = open_run(run, purpose, &reason);
    }
    if (!status && !only_embeds(purpose)) {
        ica_run_expect(run->run, &run->settings.base.grouping, ICA_MAX_IMAGES);
        run->max_pictures = ica_run_keep_pictures(run->run, &run->settings.base.grouping);
    }
    if (status) {
        icai_run_close(run);
        run = NULL;
    }
    *out = run;
    return ica_capi_finish(status, &reason, err);
}

int icai_run_add_paths(struct icai_run *run, const char *const paths[], size_t n,
                       struct icai_error *err)
{
    struct ica_error reason = {0};
    enum ica_status status = ICA_OK;
    if (n == 0 || run->feed.first_path || run->n_contents > 0) {
        status = ica_error_set(&reason, ICA_EINVALID,
                               "Pass all paths in one call, before any other image.");
    }
    if (!status) {
        run->feed.takeout = ica_takeout_json_read;
        status = ica_feed_find(&run->feed, &run->settings.base, (char *const *)(uintptr_t)paths, n,
                               &reason);
    }
    if (!status && ica_feed_count_images(&run->feed) > run->max_pictures) {
        ica_run_drop_pictures(run->run); /* SigLIP reads its sample again */
    }
    if (!status) {
        ica_like_separate(&run->like, &run->feed, (char *const *)(uintptr_t)paths, n);
        status = ica_feed_run(&run->feed, &run->engine, run->run, &reason);
    }
    return ica_capi_finish(status, &reason, err);
}

int icai_run_add_image(struct icai_run *run, const char *name, const void *content, size_t size,
                       struct icai_error *err)
{
    struct ica_error reason = {0};
    struct ica_buffer file = {.max_bytes = (size_t)run->settings.base.max_file_size_bytes};
    enum ica_status status = ica_buffer_append(&file, content, size, &reason);
    if (!status) {
        ica_run_begin_stream(run->run);
        status = ica_run_add(run->run, name, strlen(name), &file, &reason);
    } else if (status == ICA_ETOOLARGE) {
        status = ica_run_reject(run->run, name, strlen(name), &reason, &reason);
    }
    run->n_contents += !status;
    ica_buffer_clear(&file);
    return ica_capi_finish(status, &reason, err);
}

int icai_run_add_result(struct icai_run *run, const struct icai_result *result,
                        struct icai_error *err)
{
    struct ica_error reason = {0};
    enum ica_status status =
        icai_run_size(run) > 0 || strcmp(result->kept.model.weights_sha256,
                                         run->engine.embedder->model.weights_sha256) != 0
            ? ica_error_set(&reason, ICA_EINVALID,
                            "The run must be empty, and have the model that embedded the result.")
            : ica_kept_features_replay(&result->kept, &result->base, run->run, &run->memory,
                                       &reason);
    if (!status) {
        run->earlier = result;
        run->n_contents = icai_result_size(result);
    }
    return ica_capi_finish(status, &reason, err);
}

size_t icai_run_size(const struct icai_run *run)
{
    return run->feed.n_names + run->n_contents;
}

size_t icai_run_dimensions(const struct icai_run *run)
{
    return run->engine.embedder->model.dim;
}

/* The caller's matrix of embeddings. */
struct rows {
    float *numbers;
    size_t dim;
    size_t n_failed;
    struct ica_error first_failure;
};

static enum ica_status copy_row(void *context, const struct ica_run_finding *finding,
                                struct ica_error *err)
{
    (void)err;
    struct rows *rows = context;
    float *row = rows->numbers + finding->file * rows->dim;
    if (finding->features) {
        memcpy(row, finding->features->numbers, rows->dim * sizeof *row);
        return ICA_OK;
    }
    for (size_t i = 0; i < rows->dim; i++) {
        row[i] = NAN;
    }
    if (rows->n_failed++ == 0) {
        (void)ica_error_set(&rows->first_failure, finding->failure->status, "%.*s: %s",
                            (int)ica_text_cut(finding->id, MAX_SHOWN_NAME), finding->id,
                            finding->failure->text);
    }
    return ICA_OK;
}

int icai_run_embed(struct icai_run *run, float vectors[], size_t *n_failed, struct icai_error *err)
{
    struct ica_error reason = {0};
    struct rows rows = {.numbers = vectors, .dim = icai_run_dimensions(run)};
    enum ica_status status = ica_run_embed(run->run, copy_row, &rows, &reason);
    *n_failed = rows.n_failed;
    return ica_capi_finish(status, status ? &reason : &rows.first_failure, err);
}

static enum ica_status remember_files(const struct icai_run *run, struct icai_result *result,
                                      struct ica_error *err)
{
    result->engine = &run->owner->ports;
    result->max_file_bytes = run->files.max_file_bytes;
    const struct icai_result *earlier = run->earlier;
    size_t n = earlier ? earlier->n_paths : run->feed.n_names;
    result->folder = earlier && earlier->folder ? ica_text_copy(earlier->folder) : getcwd(NULL, 0);
    result->paths = ica_array_new(n, sizeof *result->paths);
    bool has_memory = result->paths != NULL;
    for (size_t i = 0; i < n && has_memory; i++) {
        result->paths[result->n_paths++] =
            ica_text_copy(earlier ? earlier->paths[i] : run->feed.names[i]);
        has_memory = result->paths[i] != NULL;
    }
    return has_memory ? ICA_OK : ica_error_nomem(err, "the list of files");
}

/* The near-duplicates were confirmed by miniatures, which a result does not keep. */
static const int32_t *earlier_duplicates(struct icai_run *run)
{
    const struct ica_clustering *earlier = &run->earlier->base.clustering;
    int32_t *sets = ica_scratch_array(&run->memory, earlier->n, sizeof *sets);
    for (size_t row = 0; row < earlier->n && sets; row++) {
        sets[row] = earlier->memberships[row].duplicate_set;
    }
    return sets;
}

/* Copy what only a decoding of the files can give. */
static enum ica_status inherit(const struct ica_result *earlier, struct ica_result *result,
                               struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t row = 0; row < result->n_images && !status; row++) {
        const struct ica_result_image *from = &earlier->images[row];
        struct ica_result_image *to = &result->images[row];
        to->quality = from->quality;
        to->copy.look = from->copy.look;
        to->copy.chroma = from->copy.chroma;
        if (from->path_bytes && !to->path_bytes) {
            to->path_bytes = ica_text_copy(from->path_bytes);
        }
        ica_buffer_init(&to->thumbnail, from->thumbnail.max_bytes);
        if (from->thumbnail.size > 0) {
            status =
                ica_buffer_append(&to->thumbnail, from->thumbnail.data, from->thumbnail.size, err);
        }
    }
    return status;
}

/* Hand the result what it needs once the run is closed, and write `save-classifier`. */
static enum ica_status complete(struct icai_run *run, struct icai_result *result,
                                struct ica_error *err)
{
    const struct ica_settings *settings = &run->settings.base;
    ica_feed_give_skipped(&run->feed, &result->base);
    result->classes = run->like.classes;
    run->like.classes = (struct ica_learnt_classes){0};
    enum ica_status status = remember_files(run, result, err);
    if (!status && run->earlier) {
        status = inherit(&run->earlier->base, &result->base, err);
    }
    if (!status && *settings->save_classifier) {
        status = ica_capi_result_learn(result, err);
        status = status ? status : ica_classifier_save(settings, &result->classes, err);
    }
    return status;
}

/* Clusters the images if `groups` is NULL; otherwise describes the given groups. */
static int finish(struct icai_run *run, const int32_t groups[], size_t n_groups,
                  struct icai_result **out, struct icai_error *err)
{
    struct ica_grouping_options *options = &run->settings.base.grouping;
    struct ica_error reason = {0};
    struct icai_result *result = calloc(1, sizeof *result);
    enum ica_status status = result ? ICA_OK : ica_error_nomem(&reason, "the result");
    struct ica_sidecars sidecars = {{&ica_xmp_sidecar, ica_takeout_json_read}, run->feed.names};
    if (run->n_contents == 0) {
        ica_sidecars_attach(&sidecars, run->run);
    }
    if (!status && *run->settings.base.like) {
        status = groups ? ica_error_set(&reason, ICA_EINVALID,
                                        "like is not a valid option for describing groups.")
                        : ica_like_learn(&run->like, &run->monitor.base, &reason);
        ica_like_warn(&run->like);
        ica_run_set_classes(run->run, &run->like.classes);
    }
    if (!status) {
        options->clustering.hierarchy = !groups;
        const struct ica_known_groups known = {.of = groups,
                                               .n = n_groups,
                                               .duplicate_sets =
                                                   run->earlier ? earlier_duplicates(run) : NULL,
                                               .are_users = groups != NULL,
                                               .may_merge = !groups};
        ica_run_set_extras(run->run, (struct ica_run_extras){
                                         .describes_images = run->settings.base.describe_images,
                                         .kept = groups ? NULL : &result->kept});
        status = ica_run_finish_groups(run->run, known, options, &result->base, &reason);
        status = status ? status : complete(run, result, &reason);
    }
    if (status) {
        icai_result_close(result);
        result = NULL;
    }
    *out = result;
    return ica_capi_finish(status, &reason, err);
}

int icai_run_cluster(struct icai_run *run, struct icai_result **out, struct icai_error *err)
{
    return finish(run, NULL, 0, out, err);
}

int icai_run_describe(struct icai_run *run, const int32_t groups[], size_t n_groups,
                      struct icai_result **out, struct icai_error *err)
{
    for (size_t i = 0; i < icai_run_size(run); i++) {
        if (groups[i] < ICA_NOISE || (groups[i] >= 0 && (size_t)groups[i] >= n_groups)) {
            struct ica_error reason = {0};
            *out = NULL;
            return ica_capi_finish(
                ica_error_set(&reason, ICA_EINVALID,
                              "Image %zu is in group %d, but there are %zu groups.", i,
                              (int)groups[i], n_groups),
                &reason, err);
        }
    }
    return finish(run, groups, n_groups, out, err);
}

void icai_run_close(struct icai_run *run)
{
    if (run) {
        ica_run_close(run->run);
        ica_like_clear(&run->like);
        ica_scratch_clear(&run->memory);
        ica_feed_clear(&run->feed);
        ica_capi_settings_clear(&run->settings);
        free(run);
    }
}
