/* SPDX-License-Identifier: Apache-2.0 */
/* The body of a request on its way into a run. */
#include "http/uploads/upload.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/log.h"
#include "domain/stages.h"
#include "http/uploads/upload_state.h"

#define MAX_BYTES_AHEAD ((size_t)64 << 20) /* of files that no worker has begun */
#define THUMBNAIL_SIDE  320
#define ASK_AGAIN_MS    50 /* whether there is memory again */

/* Whether somebody still waits for the answer. */
static bool is_wanted(void *context)
{
    const struct ica_http_upload *upload = context;
    return !atomic_load(&upload->service->shared->closing) &&
           upload->client.is_there(upload->client.context);
}

/* Note how much memory the images take now. Whether there may be more of them. */
static bool note_memory(struct ica_http_upload *upload, bool takes_more)
{
    size_t bytes = upload->file.capacity + upload->value.capacity + upload->fetched_bytes +
                   ica_run_counts(upload->run).bytes;
    return ica_http_memory_budget_note(&upload->service->shared->budget, &upload->share, bytes,
                                       takes_more);
}

/* What comes after the images were looked at takes memory that grows with their number, and may ask
 * other servers: only so many do it at once, and the others wait in line. */
static bool wait_for_place(struct ica_http_upload *upload, const char *stage)
{
    if (!upload->has_place && strcmp(stage, ICA_STAGE_CLUSTERING) == 0) {
        upload->has_place =
            ica_http_semaphore_acquire(&upload->service->shared->semaphore, is_wanted, upload);
        return upload->has_place;
    }
    return true;
}

static bool step(void *context, const char *stage, size_t done, size_t total)
{
    struct ica_http_upload *upload = context;
    (void)note_memory(upload, upload->share.takes_more);
    return wait_for_place(upload, stage) && is_wanted(upload) &&
           ica_monitor_step(upload->watcher, stage, done, total);
}

/* Whether the images may be those of a model without classes. */
static bool may_classify(const struct ica_http_upload *upload)
{
    const struct ica_engine *engine = &upload->service->engine;
    bool may_be = engine->embedder->model.n_classes == 0;
    struct ica_embedder *other;
    for (size_t i = 0; upload->form.has_options && engine->models &&
                       (other = ica_model_set_at(engine->models, i));
         i++) {
        may_be |= other->model.n_classes == 0;
    }
    return may_be && engine->classifier != NULL;
}

/* Which describer it will be may be said after the files: they are kept if it can be one that looks
 * at pictures. Where they cannot be kept, it says so in the answer. HEIC and AVIF files are always
 * kept, to confirm near-duplicates. */
static void open_spool(struct ica_http_upload *upload)
{
    const struct ica_http_service *service = upload->service;
    bool may_look = may_classify(upload); /* looks at the representatives */
    struct ica_describer_choice usual = {0};
    if (!ica_engine_find_describer(&service->engine, &service->engine.embedder->model,
                                   service->config.grouping.describer, &usual, NULL)) {
        may_look |= ica_describer_needs_files(usual);
    }
    struct ica_describer_choice choices[ICA_MAX_DESCRIBER_CHOICES];
    size_t n = ica_engine_list_describers(&service->engine, choices);
    for (size_t i = 0; i < n && upload->form.has_options; i++) {
        may_look |= ica_describer_needs_files(choices[i]);
    }
    struct ica_error error = {0};
    upload->keeps_all_files = may_look;
    if (!may_look) {
        ica_file_spool_open_lazily(&upload->kept, service->config.max_file_bytes);
    } else if (ica_file_spool_open(&upload->kept, service->config.max_file_bytes, &error)) {
        ica_log(ICA_LOG_WARNING, "http", "%s", error.text);
    }
}

/* Which images need a thumbnail may be said after them: until then each gets one. */
static enum ica_status open_run(struct ica_http_upload *upload, struct ica_error *err)
{
    const struct ica_http_service *service = upload->service;
    const bool may_show = upload->form.has_options && !upload->form.has_vectors;
    const struct ica_run_options options = {
        .has_uploads = true,
        .miniature_pixels = upload->form.has_vectors ? 0 : ICA_MINIATURE_PIXELS,
        .max_images = service->shared->limits.max_images,
        .ids_are_lines = true,
        .max_waiting_bytes = upload->form.has_events ? MAX_BYTES_AHEAD : 0,
        .exact_pixels = service->config.exact_pixels,
        .thumbnails = may_show ? ICA_THUMBNAILS_ALL : ICA_THUMBNAILS_NONE,
        .thumbnail_side = THUMBNAIL_SIDE,
        .files = ica_file_spool_files(&upload->kept),
    };
    struct ica_engine engine = service->engine; /* the run copies it */
    engine.may_time_out = !upload->form.has_events;
    return ica_run_open(&upload->run, &engine, &options, &upload->monitor, err);
}

enum ica_status ica_http_upload_open(struct ica_http_upload **out, struct ica_http_service *service,
                                     struct ica_http_form form, struct ica_slice content_type,
                                     struct ica_http_client client, struct ica_error *err)
{
    *out = NULL;
    struct ica_http_upload *upload = calloc(1, sizeof *upload);
    if (!upload) {
        return ica_error_nomem(err, "an upload");
    }
    upload->service = service;
    upload->client = client;
    upload->form = form;
    upload->monitor = (struct ica_monitor){.step = step, .context = upload};
    ica_http_options_init(&upload->options, &service->config.grouping);
    ica_buffer_init(&upload->name, ICA_MAX_MULTIPART_HEADER_BYTES);
    ica_buffer_init(&upload->file, service->config.max_file_bytes);
    ica_http_memory_budget_join(&service->shared->budget, &upload->share);
    enum ica_status status =
        ica_multipart_init(&upload->parser, content_type, &ica_http_upload_parts, upload, err);
    if (status) {
        ica_http_upload_close(upload);
        return status;
    }
    *out = upload;
    return ICA_OK;
}

enum ica_status ica_http_upload_set_classes(struct ica_http_upload *upload,
                                            struct ica_learnt_classes *classes,
                                            struct ica_error *err)
{
    struct ica_grouping_options *options = &upload->options.grouping;
    *options = ica_grouping_options_default(); /* the server's may ask for other groups */
    options->language = upload->service->config.grouping.language;
    upload->classes = classes;
    return ica_learnt_classes_settle(classes, &upload->service->engine, &options->effort, err);
}

enum ica_status ica_http_upload_begin(struct ica_http_upload *upload, struct ica_error *err)
{
    if (!upload->form.has_vectors) {
        open_spool(upload);
    }
    return open_run(upload, err);
}

enum ica_status ica_http_upload_wait_for_memory(struct ica_http_upload *upload,
                                                struct ica_error *err)
{
    const struct timespec pause = {.tv_nsec = ASK_AGAIN_MS * 1000000L};
    while (!note_memory(upload, true)) {
        if (!is_wanted(upload)) {
            return ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
        }
        (void)nanosleep(&pause, NULL);
    }
    return ICA_OK;
}

enum ica_status ica_http_upload_feed(struct ica_http_upload *upload, const uint8_t *bytes,
                                     size_t size, struct ica_error *err)
{
    enum ica_status status = ica_http_upload_wait_for_memory(upload, err);
    return status ? status : ica_multipart_feed(&upload->parser, bytes, size, err);
}

enum ica_status ica_http_upload_end(struct ica_http_upload *upload, struct ica_error *err)
{
    (void)note_memory(upload, false);
    return ica_multipart_end(&upload->parser, err);
}

struct ica_run_counts ica_http_upload_counts(const struct ica_http_upload *upload)
{
    return ica_run_counts(upload->run);
}

void ica_http_upload_close(struct ica_http_upload *upload)
{
    if (!upload) {
        return;
    }
    ica_run_close(upload->run);
    ica_http_memory_budget_leave(&upload->service->shared->budget, &upload->share);
    ica_file_spool_close(&upload->kept);
    ica_text_list_clear(&upload->urls);
    ica_multipart_clear(&upload->parser);
    ica_buffer_clear(&upload->name);
    ica_buffer_clear(&upload->file);
    ica_buffer_clear(&upload->value);
    free(upload->vocabulary);
    ica_scratch_clear(&upload->own_classes.memory);
    free(upload);
}
