/* SPDX-License-Identifier: Apache-2.0 */
/* Lets several processes embed the images of one job: its owner publishes batches of tasks in the
 * store, and any process may lease and run one. */
#include "application/jobs/shared_batches.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "application/collections/update/image_steps.h"
#include "application/ingest/scheduler.h"
#include "base/log.h"
#include "base/memory.h"
#include "base/writer.h"
#include "domain/stages.h"

/* ---- Serialised tasks ----
 * Tasks are serialised so that another process can run them without listing the folder or loading
 * the collection. Each field is a NUL-terminated string; numbers are decimal. An empty path or the
 * number 0 marks an absent part. */

#define MAX_BATCH_BYTES ((size_t)4 << 20)
#define FIRST_BATCH     16 /* images; few, so that the page soon has some to show */

/* Points into itself, and into the bytes that it was decoded from. */
struct batch_tasks {
    int64_t first_new; /* as in struct ica_image_intake */
    struct ica_image_task items[ICA_IMAGE_CHUNK];
    size_t n;
    struct ica_task_parts {
        struct ica_collection_image known;
        struct ica_folder_file file;
        struct ica_folder_file beside[3];
    } parts[ICA_IMAGE_CHUNK];
};

/* Whether the task can be encoded: a readable new file, or an unchanged image that lacks its
 * embedding. The others need all that is stored of their image. */
static bool task_is_shareable(const struct ica_image_task *task)
{
    const struct ica_collection_image *known = task->known;
    return !(task->file && task->file->failure) &&
           (!known || (task->is_same && !known->is_embedded && !known->problem));
}

/* ---- Encoding ---- */

static void put_text(struct ica_writer *writer, const char *text)
{
    ica_write_bytes(writer, text, strlen(text) + 1);
}

static void put_number(struct ica_writer *writer, int64_t number)
{
    char text[24];
    (void)snprintf(text, sizeof text, "%" PRId64, number);
    put_text(writer, text);
}

static void put_file(struct ica_writer *writer, const struct ica_folder_file *file)
{
    put_text(writer, file ? file->path : "");
    if (file) {
        put_number(writer, (int64_t)file->size_bytes);
        put_number(writer, file->mtime_ns);
        put_number(writer, file->ctime_ns);
        put_number(writer, (int64_t)file->inode);
        put_number(writer, file->named);
        put_number(writer, file->is_video);
        put_number(writer, file->is_ignored);
    }
}

/* Write only the fields that embedding does not replace. */
static void put_image(struct ica_writer *writer, const struct ica_collection_image *image)
{
    put_number(writer, image ? image->number : 0);
    if (image) {
        put_text(writer, image->path);
        put_text(writer, image->sha256);
        put_number(writer, (int64_t)image->size_bytes);
        put_number(writer, image->mtime_ns);
        put_number(writer, image->info.width); /* tells whether it was ever decoded */
        put_text(writer, image->tags ? image->tags : "");
        put_text(writer, image->sidecar.sha256);
        put_number(writer, image->sidecar.naming);
    }
}

/* Append up to ICA_IMAGE_CHUNK shareable tasks to `out`. Fails with ICA_ETOOLARGE or ICA_ENOMEM. */
static enum ica_status batch_tasks_encode(const struct ica_image_intake *intake,
                                          const struct ica_image_task tasks[], size_t n,
                                          struct ica_buffer *out, struct ica_error *err)
{
    struct ica_writer writer = {.buffer = out, .err = err};
    put_number(&writer, intake->first_new);
    for (const struct ica_image_task *task = tasks; task < tasks + n; task++) {
        put_image(&writer, task->known);
        put_file(&writer, task->file);
        put_file(&writer, task->beside.json);
        put_file(&writer, task->beside.xmp[0]);
        put_file(&writer, task->beside.xmp[1]);
        put_number(&writer, (int64_t)task->beside.title_bytes);
        put_number(&writer, task->beside.is_among_private);
        put_number(&writer, task->facts_stamp);
    }
    return writer.status;
}

/* ---- Decoding ---- */

struct reader {
    char *next;
    size_t left;
    bool is_damaged;
    char empty[1];
};

static char *get_text(struct reader *reader)
{
    char *text = reader->next;
    const char *end = reader->left ? memchr(text, 0, reader->left) : NULL;
    if (!end) {
        reader->is_damaged = true;
        return reader->empty;
    }
    reader->left -= (size_t)(end + 1 - text);
    reader->next += end + 1 - text;
    return text;
}

static int64_t get_number(struct reader *reader)
{
    const char *text = get_text(reader);
    char *end = NULL;
    int64_t number = strtoll(text, &end, 10);
    reader->is_damaged |= end == text || *end;
    return number;
}

static const struct ica_folder_file *get_file(struct reader *reader, struct ica_folder_file *file)
{
    file->path = get_text(reader);
    if (!*file->path) {
        return NULL;
    }
    file->size_bytes = (uint64_t)get_number(reader);
    file->mtime_ns = get_number(reader);
    file->ctime_ns = get_number(reader);
    file->inode = (uint64_t)get_number(reader);
    file->named = get_number(reader) != 0;
    file->is_video = get_number(reader) != 0;
    file->is_ignored = get_number(reader) != 0;
    return file;
}

static const struct ica_collection_image *get_image(struct reader *reader,
                                                    struct ica_collection_image *image)
{
    image->number = get_number(reader);
    if (image->number == 0) {
        return NULL;
    }
    image->info = (struct ica_image_info){.format = "", .orientation = ICA_ORIENTATION_UPRIGHT};
    image->path = get_text(reader);
    (void)snprintf(image->sha256, sizeof image->sha256, "%s", get_text(reader));
    image->size_bytes = (uint64_t)get_number(reader);
    image->mtime_ns = get_number(reader);
    image->info.width = (uint32_t)get_number(reader);
    image->tags = get_text(reader);
    (void)snprintf(image->sidecar.sha256, sizeof image->sidecar.sha256, "%s", get_text(reader));
    image->sidecar.naming = (enum ica_sidecar_naming)get_number(reader);
    return image;
}

/* Fill the zeroed `out`. Fails with ICA_ECORRUPT. */
static enum ica_status batch_tasks_decode(const struct ica_buffer *bytes, struct batch_tasks *out,
                                          struct ica_error *err)
{
    struct reader reader = {.next = (char *)bytes->data, .left = bytes->size};
    out->first_new = get_number(&reader);
    while (reader.left > 0 && !reader.is_damaged && out->n < ICA_IMAGE_CHUNK) {
        struct ica_task_parts *parts = &out->parts[out->n];
        struct ica_image_task *task = &out->items[out->n++];
        task->known = get_image(&reader, &parts->known);
        task->is_same = task->known != NULL;
        task->file = get_file(&reader, &parts->file);
        task->beside.json = get_file(&reader, &parts->beside[0]);
        task->beside.xmp[0] = get_file(&reader, &parts->beside[1]);
        task->beside.xmp[1] = get_file(&reader, &parts->beside[2]);
        task->beside.title_bytes = (size_t)get_number(&reader);
        task->beside.is_among_private = get_number(&reader) != 0;
        task->facts_stamp = get_number(&reader);
        reader.is_damaged |= !task->known && !task->file;
    }
    return reader.is_damaged || reader.left > 0 || out->n == 0
               ? ica_error_set(err, ICA_ECORRUPT, "A batch of the job is damaged.")
               : ICA_OK;
}

/* ---- Sharing ---- */

#define POLL_MS         100 /* polling interval while other processes finish the last batches */
#define BEATS_PER_LEASE 4
/* The owner's batches need no heartbeat: they are dropped when it loses the job. */
#define OWNER_LEASE_MS UINT_MAX

static const struct ica_model *model_of(const struct ica_collections *collections)
{
    return &ica_collections_config(collections)->engine->embedder->model;
}

/* Embed and store a batch. `intake` has no counts yet. */
static enum ica_status run_batch(struct ica_image_intake *intake, const struct ica_job_batch *batch,
                                 struct ica_error *err)
{
    struct batch_tasks *tasks = calloc(1, sizeof *tasks);
    if (!tasks) {
        return ica_error_nomem(err, "a batch");
    }
    intake->batch = batch->id;
    enum ica_status status = batch_tasks_decode(&batch->tasks, tasks, err);
    if (!status) {
        intake->first_new = tasks->first_new;
        status = ica_image_chunks_take(intake, tasks->items, tasks->n, err);
    }
    free(tasks);
    return status;
}

/* ---- The job's owner ---- */

struct sharing {
    struct ica_image_intake *intake;
    struct ica_job_store *store;
    const struct ica_lease *lease;
    struct ica_batch_totals totals;
};

static enum ica_status publish(const struct sharing *sharing, const struct ica_image_task tasks[],
                               size_t n_tasks, struct ica_error *err)
{
    size_t n = 1 + (n_tasks - FIRST_BATCH + ICA_IMAGE_CHUNK - 1) / ICA_IMAGE_CHUNK;
    struct ica_new_batch *batches = ica_array_new(n, sizeof *batches);
    if (!batches) {
        return ica_error_nomem(err, "the batches");
    }
    enum ica_status status = ICA_OK;
    for (size_t i = 0, first = 0; i < n && !status; first += batches[i++].n_tasks) {
        batches[i].n_tasks = ica_size_min(i == 0 ? FIRST_BATCH : ICA_IMAGE_CHUNK, n_tasks - first);
        ica_buffer_init(&batches[i].tasks, MAX_BATCH_BYTES);
        status = batch_tasks_encode(sharing->intake, tasks + first, batches[i].n_tasks,
                                    &batches[i].tasks, err);
    }
    if (!status) {
        status = sharing->store->ops->add_batches(sharing->store, sharing->lease->job,
                                                  model_of(sharing->intake->collections), batches,
                                                  n, err);
    }
    for (size_t i = 0; i < n; i++) {
        ica_buffer_clear(&batches[i].tasks);
    }
    free(batches);
    return status;
}

static enum ica_status run_or_wait(const struct sharing *sharing, struct ica_error *err)
{
    static const struct timespec pause = {.tv_nsec = POLL_MS * 1000000L};
    const struct ica_image_intake *whole = sharing->intake;
    const struct ica_batch_request request = {.owner = sharing->lease->owner,
                                              .lease_ms = OWNER_LEASE_MS,
                                              .model = model_of(whole->collections),
                                              .job = sharing->lease->job};
    struct ica_image_intake intake = {.collections = whole->collections,
                                      .id = whole->id,
                                      .folder = whole->folder,
                                      .monitor = whole->monitor,
                                      .feeds_siglip = whole->feeds_siglip,
                                      .done = whole->done + sharing->totals.n_done,
                                      .total = whole->total};
    struct ica_job_batch batch = {0};
    ica_buffer_init(&batch.tasks, MAX_BATCH_BYTES);
    enum ica_status status = sharing->store->ops->take_batch(sharing->store, &request, &batch, err);
    if (!status && batch.id) {
        status = run_batch(&intake, &batch, err);
    } else if (!status) {
        (void)nanosleep(&pause, NULL);
    }
    ica_buffer_clear(&batch.tasks);
    return status;
}

static enum ica_status update_totals(struct sharing *sharing, struct ica_error *err)
{
    const struct ica_image_intake *intake = sharing->intake;
    enum ica_status status = sharing->store->ops->sum_batches(sharing->store, sharing->lease->job,
                                                              &sharing->totals, err);
    return status || ica_monitor_step(intake->monitor, ICA_STAGE_EMBEDDING,
                                      intake->done + sharing->totals.n_done, intake->total)
               ? status
               : ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
}

static enum ica_status finish_batches(struct sharing *sharing, size_t n_tasks,
                                      struct ica_error *err)
{
    struct ica_image_intake *intake = sharing->intake;
    const struct ica_batch_totals *totals = &sharing->totals;
    enum ica_status status = ICA_OK;
    /* Batches vanish with a lost job; take_batch() then fails its lease check. */
    while (!status && totals->n_done < n_tasks) {
        status = run_or_wait(sharing, err);
        status = status ? status : update_totals(sharing, err);
    }
    if (intake->n_failed == 0) {
        memcpy(intake->failure, totals->failure, sizeof intake->failure);
    }
    intake->done += totals->n_done;
    intake->n_seen += totals->n_embedded;
    intake->n_failed += totals->n_failed;
    return status;
}

/* Copy the tasks that are shareable, or those that are not; returns how many. */
static size_t select_tasks(const struct ica_image_work *work, bool shareable,
                           struct ica_image_task out[])
{
    size_t n = 0;
    for (size_t i = 0; i < work->n_tasks; i++) {
        if (task_is_shareable(&work->tasks[i]) == shareable) {
            out[n++] = work->tasks[i];
        }
    }
    return n;
}

enum ica_status ica_shared_batches_run(struct ica_image_intake *intake, struct ica_job_store *store,
                                       const struct ica_lease *lease,
                                       const struct ica_image_work *work, struct ica_error *err)
{
    struct sharing sharing = {.intake = intake, .store = store, .lease = lease};
    struct ica_image_task *tasks = ica_array_new(work->n_tasks, sizeof *tasks);
    if (!tasks) {
        return ica_error_nomem(err, "the batches");
    }
    size_t n_shared = select_tasks(work, true, tasks);
    if (n_shared <= ICA_IMAGE_CHUNK) {
        free(tasks);
        return ica_image_chunks_take(intake, work->tasks, work->n_tasks, err);
    }
    enum ica_status status = publish(&sharing, tasks, n_shared, err);
    if (!status) {
        status = ica_image_chunks_take(intake, tasks, select_tasks(work, false, tasks), err);
    }
    free(tasks);
    return status ? status : finish_batches(&sharing, n_shared, err);
}

/* ---- The other processes ---- */

struct helper {
    const struct ica_batch_worker *worker;
    const atomic_bool *stop;
    struct ica_lease lease;
    bool has_started;
    atomic_bool is_lost;
};

static void renew(struct helper *helper, unsigned lease_ms)
{
    struct ica_job_store *store = helper->worker->store;
    bool is_lost = false;
    if (!store->ops->renew_batch(store, &helper->lease, lease_ms, &is_lost, NULL) && is_lost) {
        atomic_store(&helper->is_lost, true);
    }
}

static unsigned send_heartbeat(void *context, const atomic_bool *stop)
{
    struct helper *helper = context;
    (void)stop;
    if (helper->has_started) { /* at first the lease is fresh */
        renew(helper, helper->worker->lease_ms);
    }
    helper->has_started = true;
    return helper->worker->lease_ms / BEATS_PER_LEASE;
}

static bool should_continue(void *context, const char *stage, size_t done, size_t total)
{
    const struct helper *helper = context;
    (void)stage;
    (void)done;
    (void)total;
    return !atomic_load(helper->stop) && !atomic_load(&helper->is_lost);
}

static enum ica_status open_and_run(struct helper *helper, const struct ica_job_batch *batch,
                                    struct ica_error *err)
{
    const struct ica_collections_config *config =
        ica_collections_config(helper->worker->collections);
    const struct ica_monitor monitor = {.step = should_continue, .context = helper};
    struct ica_image_intake intake = {
        .collections = helper->worker->collections, .id = batch->collection, .monitor = &monitor};
    struct ica_collection collection;
    enum ica_status status = ica_collection_read(config->store, intake.id, &collection, err);
    if (!status && *collection.folder) {
        status = ica_collection_open_folder(config, &collection, &intake.folder, err);
    }
    if (!status) {
        status = run_batch(&intake, batch, err);
    }
    ica_image_folder_destroy(intake.folder);
    return status;
}

static enum ica_status run_under_lease(const struct ica_batch_worker *worker,
                                       const struct ica_job_batch *batch, const atomic_bool *stop,
                                       struct ica_error *err)
{
    struct helper helper = {
        .worker = worker,
        .stop = stop,
        .lease = {.job = batch->job, .owner = worker->owner, .batch = batch->id}};
    struct ica_scheduler *heartbeat = NULL;
    enum ica_status status = ica_scheduler_start(&heartbeat, send_heartbeat, &helper, err);
    if (!status) {
        worker->store->ops->bind(worker->store, &helper.lease);
        status = open_and_run(&helper, batch, err);
        worker->store->ops->bind(worker->store, NULL);
    }
    ica_scheduler_stop(heartbeat);
    if (status) {
        renew(&helper, 0);
    }
    return status;
}

bool ica_shared_batches_help(struct ica_batch_worker *worker, const atomic_bool *stop)
{
    const struct ica_batch_request request = {.owner = worker->owner,
                                              .lease_ms = worker->lease_ms,
                                              .model = model_of(worker->collections),
                                              .except_job = worker->failed_job};
    struct ica_error error = {0};
    struct ica_job_batch batch = {0};
    ica_buffer_init(&batch.tasks, MAX_BATCH_BYTES);
    enum ica_status status =
        worker->store->ops->take_batch(worker->store, &request, &batch, &error);
    bool has_batch = !status && batch.id != 0;
    if (has_batch) {
        status = run_under_lease(worker, &batch, stop, &error);
    }
    if (status && status != ICA_ECANCELLED) {
        ica_log(ICA_LOG_WARNING, "jobs", "leaving a batch to other processes: %s", error.text);
    }
    if (status && status != ICA_ECANCELLED && status != ICA_EBUSY) { /* outages are temporary */
        memcpy(worker->failed_job, batch.job, sizeof batch.job);
    }
    ica_buffer_clear(&batch.tasks);
    return has_batch && status != ICA_EBUSY;
}
