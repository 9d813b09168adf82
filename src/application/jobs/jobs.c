/* SPDX-License-Identifier: Apache-2.0 */
/* Runs collection updates as queued jobs, each under a lease that a heartbeat renews.
 *
 * Each job has a thread, a runner, and the executor lets their tasks take turns. Between jobs, the
 * first runner deletes unused files and embeds images in the background. */
#include "application/jobs/jobs.h"

#include <pthread.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "application/ingest/scheduler.h"
#include "application/jobs/maintenance.h"
#include "application/jobs/runner_parts.h"
#include "application/jobs/shared_batches.h"
#include "base/deadline.h"
#include "base/log.h"
#include "base/text.h"
#include "domain/stages.h"

#define AREA            "jobs"
#define REPORT_MS       500 /* interval between progress reports */
#define BEATS_PER_LEASE 4
#define POLL_MS         1000 /* polling interval for jobs queued by other processes */
#define SHARING_MS      200  /* polling interval while another process runs the job */
#define YIELD_MS        200  /* polling interval while the background pass yields to requests */
#define SWEEP_S         3600 /* interval between garbage collections of unused files */
#define SWEEP_LOCK_MS   (2 * SWEEP_S * 1000)
#define MAX_DEATHS      3
#define N_RUNNERS       4
#define LONG_S          1.0 /* after this, a job no longer holds up those of other collections */

/* A running job. */
struct work {
    const struct ica_jobs_config *config;
    const char *owner;
    const struct ica_monitor *monitor; /* the waiting caller's monitor; may be NULL */
    const atomic_bool *is_stopping;    /* set at shutdown; may be NULL */
    atomic_bool is_cancelled;
    atomic_bool is_lost;    /* another process took or cancelled the job */
    bool is_outcome_stored; /* its outcome is stored */
    double reported_s;
    pthread_mutex_t *mutex; /* guards the members below */
    bool has_progress;      /* progress was made since the last report */
    struct ica_job job;
};

static unsigned lease_ms(const struct ica_jobs_config *config)
{
    return 1000 * (config->lease_s ? config->lease_s : ICA_DEFAULT_LEASE_S);
}

static void lock(const struct work *work)
{
    (void)pthread_mutex_lock(work->mutex);
}

static void unlock(const struct work *work)
{
    (void)pthread_mutex_unlock(work->mutex);
}

/* Store the job's state, which renews its lease. False if the store failed. */
static bool report(struct work *work)
{
    struct ica_error error = {0};
    struct ica_job_store *store = work->config->store;
    bool is_lost = false;
    lock(work);
    const struct ica_job job = work->job;
    work->has_progress = false;
    unlock(work);
    work->reported_s = ica_now_s();
    enum ica_status status =
        store->ops->report(store, work->owner, lease_ms(work->config), &job, &is_lost, &error);
    if (status) {
        ica_log(ICA_LOG_WARNING, AREA, "%s", error.text); /* retried soon */
    }
    if (is_lost) {
        atomic_store(&work->is_lost, true);
    }
    return !status;
}

/* The heartbeat has its own thread, because a stage may go long without reporting progress. */
static unsigned send_heartbeat(void *context, const atomic_bool *stop)
{
    struct work *work = context;
    double silent_ms = 1000 * (ica_now_s() - work->reported_s);
    (void)stop;
    lock(work);
    bool has_progress = work->has_progress;
    unlock(work);
    if ((has_progress && silent_ms >= REPORT_MS) ||
        silent_ms * BEATS_PER_LEASE >= lease_ms(work->config)) {
        (void)report(work);
    }
    return REPORT_MS;
}

static bool step(void *context, const char *stage, size_t done, size_t total)
{
    struct work *work = context;
    lock(work);
    (void)snprintf(work->job.stage, sizeof work->job.stage, "%s", stage);
    work->job.done = done;
    work->job.total = total;
    work->has_progress = true;
    unlock(work);
    return !atomic_load(&work->is_lost) && !atomic_load(&work->is_cancelled) &&
           !(work->is_stopping && atomic_load(work->is_stopping)) &&
           ica_monitor_step(work->monitor, stage, done, total);
}

static enum ica_status update_under_lease(struct work *work, struct ica_collection_summary *summary,
                                          struct ica_error *err)
{
    const struct ica_monitor monitor = {.step = step, .context = work};
    const struct ica_lease lease = {.job = work->job.id, .owner = work->owner};
    struct ica_job_store *store = work->config->store;
    struct ica_scheduler *heartbeat = NULL;
    work->reported_s = ica_now_s();
    enum ica_status status = ica_scheduler_start(&heartbeat, send_heartbeat, work, err);
    if (status) {
        return status;
    }
    store->ops->bind(store, &lease);
    status = ica_collection_update(work->config->collections, store, &lease, work->job.collection,
                                   work->job.kind, &monitor, summary, err);
    store->ops->bind(store, NULL);
    ica_scheduler_stop(heartbeat);
    return status;
}

__attribute__((format(printf, 2, 3))) static void add_to_message(struct ica_job *job,
                                                                 const char *format, ...)
{
    size_t used = strlen(job->message);
    if (used > 0 && used + 1 < sizeof job->message) {
        job->message[used++] = ' ';
    }
    va_list args;
    va_start(args, format);
    (void)vsnprintf(job->message + used, sizeof job->message - used, format, args);
    va_end(args);
}

/* Summarise a successful update in the job's counts and message. */
static void write_summary(struct ica_job *job, const struct ica_collection_summary *summary)
{
    job->done = job->total = summary->n_seen + summary->n_failed;
    if (summary->n_missing > 0) {
        add_to_message(job, ICA_MISSING_MESSAGE, summary->n_missing);
    } else if (summary->n_failed > 0) {
        (void)snprintf(job->message, sizeof job->message, "%zu image%s cannot be read. %.400s",
                       summary->n_failed, ica_plural(summary->n_failed), summary->failure);
    }
    if (summary->n_gone > 0) {
        add_to_message(job, "Removed %zu image%s that the folder no longer has.", summary->n_gone,
                       ica_plural(summary->n_gone));
    }
    if (*summary->like_hidden) {
        add_to_message(job, "%s", summary->like_hidden);
    }
    if (summary->n_private > 0) {
        add_to_message(job, "Hid %zu photo%s " ICA_PRIVATE_PHOTOS ".", summary->n_private,
                       ica_plural(summary->n_private));
    }
    if (summary->n_outside > 0) {
        add_to_message(job,
                       "Left out %zu file%s that links lead to outside the folder. A server "
                       "includes such files only with --follow-links-to.",
                       summary->n_outside, ica_plural(summary->n_outside));
    }
}

size_t ica_job_n_missing(const struct ica_job *job)
{
    size_t start = strcspn(ICA_MISSING_MESSAGE, "%");
    bool has_count = strncmp(job->message, ICA_MISSING_MESSAGE, start) == 0;
    return has_count ? strtoul(job->message + start, NULL, 10) : 0;
}

/* A background job goes back to the queue when its process ends or the store is unavailable. */
static bool is_interrupted(const struct work *work, enum ica_status status)
{
    return work->is_stopping && !atomic_load(&work->is_cancelled) &&
           (status == ICA_EBUSY || (status == ICA_ECANCELLED && atomic_load(work->is_stopping)));
}

/* Run a leased job. */
static enum ica_status run(struct work *work, struct ica_collection_summary *summary,
                           struct ica_error *err)
{
    struct ica_error error = {0};
    bool is_deadly = work->job.n_deaths >= MAX_DEATHS;
    enum ica_status status =
        is_deadly ? ica_error_set(
                        &error, ICA_ENOMEM,
                        "The process died %d times during this update, perhaps for lack of memory.",
                        MAX_DEATHS)
                  : update_under_lease(work, summary, &error);
    if (status == ICA_ENOMEM) {
        size_t used = strlen(error.text);
        (void)snprintf(error.text + used, sizeof error.text - used,
                       " The groups are kept, and automatic updates are paused until you update "
                       "the collection.");
    }
    lock(work);
    work->job.is_given_up = status == ICA_ENOMEM;
    work->job.message[0] = 0;
    work->job.state = !status                        ? ICA_JOB_DONE
                      : is_interrupted(work, status) ? ICA_JOB_WAITING
                      : status == ICA_ECANCELLED     ? ICA_JOB_CANCELLED
                                                     : ICA_JOB_FAILED;
    if (status) {
        (void)snprintf(work->job.message, sizeof work->job.message, "%s", error.text);
    } else {
        write_summary(&work->job, summary);
    }
    unlock(work);
    work->is_outcome_stored = report(work);
    return status ? ica_error_set(err, status, "%s", error.text) : ICA_OK;
}

/* ---- Synchronous updates --------------------------------------------------------------------- */

static enum ica_status copy_job(void *context, const struct ica_job *job, struct ica_error *err)
{
    (void)err;
    *(struct ica_job *)context = *job;
    return ICA_OK;
}

/* Another process is updating the collection: report its progress, and wait. */
static enum ica_status watch(const struct ica_jobs_config *config, struct ica_job *job,
                             const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct timespec pause = {.tv_nsec = SHARING_MS * 1000000L};
    const char *stage = *job->stage ? ICA_STAGE_EMBEDDING : ICA_STAGE_FINDING;
    (void)nanosleep(&pause, NULL);
    enum ica_status status =
        config->store->ops->list(config->store, NULL, job->id, copy_job, job, err);
    return status || ica_monitor_step(monitor, stage, job->done, job->total)
               ? status
               : ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
}

static void release_dead(struct ica_job_store *store);

enum ica_status ica_jobs_run_now(const struct ica_jobs_config *config, const char *collection,
                                 enum ica_update_kind kind, const struct ica_monitor *monitor,
                                 struct ica_collection_summary *summary, struct ica_error *err)
{
    char owner[ICA_MAX_JOB_OWNER];
    struct ica_job_store *store = config->store;
    pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
    struct work work = {.config = config, .owner = owner, .monitor = monitor, .mutex = &mutex};
    struct ica_job wanted;
    ica_job_owner_name(owner, 0);
    *summary = (struct ica_collection_summary){0};
    release_dead(store);
    enum ica_status status =
        store->ops->add(store, collection, kind, ICA_MAX_WAITING_JOBS + 1, &wanted, err);
    while (!status && (wanted.state == ICA_JOB_WAITING || wanted.state == ICA_JOB_RUNNING)) {
        status = store->ops->take(store, owner, lease_ms(config), collection, &work.job, err);
        if (!status && *work.job.id) {
            work.job.n_deaths = 0; /* a user who runs it again wants another try */
            return run(&work, summary, err);
        }
        if (!status) {
            status = watch(config, &wanted, monitor, err);
        }
    }
    return !status && wanted.state == ICA_JOB_FAILED
               ? ica_error_set(err, ICA_EIO, "%s", wanted.message)
               : status;
}

/* ---- The runners ----------------------------------------------------------------------------- */

struct runner {
    struct ica_jobs *jobs;
    char owner[ICA_MAX_JOB_OWNER];
    struct ica_scheduler *scheduler; /* NULL: this process runs no jobs */
    bool may_hold_job; /* a write that takes or ends a job has failed, or its answer was lost */
    bool has_failed;   /* a store failure was logged, and is not logged again */
    /* Guarded by the mutex: */
    struct work work; /* the current job; its id is empty if there is none */
    double began_s;   /* when that job began */
};

struct ica_jobs {
    struct ica_jobs_config config;
    struct runner runners[N_RUNNERS];
    struct ica_indexer indexer;
    atomic_bool is_stopping;
    pthread_mutex_t mutex;
    double scanned_s; /* time of the last folder scan; guarded by the mutex */
    /* The first runner's: */
    struct ica_batch_worker batches;
    struct ica_background_pass background;
    bool has_resumed;
    double swept_s; /* time of the last garbage collection */
};

/* The job with this id, or for this collection, if it runs here. Needs the mutex. */
static struct work *find_work(struct ica_jobs *jobs, const char *id)
{
    for (size_t i = 0; i < N_RUNNERS; i++) {
        struct work *work = &jobs->runners[i].work;
        if (*work->job.id &&
            (strcmp(work->job.id, id) == 0 || strcmp(work->job.collection, id) == 0)) {
            return work;
        }
    }
    return NULL;
}

static enum ica_status find_dead_owner(void *context, const struct ica_job *job,
                                       struct ica_error *err)
{
    char *owner = context;
    (void)err;
    if (!*owner && job->state == ICA_JOB_RUNNING && ica_job_owner_is_gone(job->owner)) {
        (void)snprintf(owner, ICA_MAX_JOB_OWNER, "%s", job->owner);
    }
    return ICA_OK;
}

/* Take jobs from processes of this machine that are dead, without waiting for their leases. */
static void release_dead(struct ica_job_store *store)
{
    char owner[ICA_MAX_JOB_OWNER];
    enum ica_status status;
    do {
        owner[0] = 0;
        status = store->ops->list(store, NULL, NULL, find_dead_owner, owner, NULL);
        if (!status && *owner) {
            status = store->ops->release(store, owner, NULL);
        }
    } while (!status && *owner);
}

static enum ica_status request_update(void *context, const struct ica_collection *collection,
                                      struct ica_error *err)
{
    struct ica_job_store *store = ((struct ica_jobs *)context)->config.store;
    return store->ops->add_routine(store, collection->id, ICA_MAX_WAITING_JOBS, err);
}

static enum ica_status request_scan(void *context, const struct ica_collection *collection,
                                    struct ica_error *err)
{
    struct ica_jobs *jobs = context;
    (void)pthread_mutex_lock(&jobs->mutex);
    bool is_running = find_work(jobs, collection->id) != NULL;
    (void)pthread_mutex_unlock(&jobs->mutex);
    return *collection->folder && !is_running ? request_update(jobs, collection, err) : ICA_OK;
}

/* Queue an update of each folder-based collection, if a scan is due. */
static void scan_folders(struct ica_jobs *jobs)
{
    struct ica_collection_store *store = ica_collections_config(jobs->config.collections)->store;
    struct ica_error error = {0};
    (void)pthread_mutex_lock(&jobs->mutex);
    bool is_due = jobs->config.interval_s > 0 &&
                  ica_now_s() - jobs->scanned_s >= (double)jobs->config.interval_s;
    jobs->scanned_s = is_due ? ica_now_s() : jobs->scanned_s;
    (void)pthread_mutex_unlock(&jobs->mutex);
    if (is_due && store->ops->list(store, NULL, request_scan, jobs, &error)) {
        ica_log(ICA_LOG_WARNING, AREA, "%s", error.text);
    }
}

/* The lock outlasts the interval, so one process stays the sweeper until it ends. */
static bool is_sweeper(const struct ica_jobs *jobs)
{
    struct ica_job_store *store = jobs->config.store;
    const char *owner = jobs->runners[0].owner;
    char holder[ICA_MAX_JOB_OWNER];
    enum ica_status status = store->ops->lock(store, "sweep", owner, SWEEP_LOCK_MS, holder, NULL);
    if (!status && ica_job_owner_is_gone(holder) && !store->ops->release(store, holder, NULL)) {
        status = store->ops->lock(store, "sweep", owner, SWEEP_LOCK_MS, holder, NULL);
    }
    /* A full disk has no room for the lock, and needs the sweep most. */
    return status ? status == ICA_EFULL : strcmp(holder, owner) == 0;
}

/* Remove unused files, if a sweep is due. */
static void sweep(struct ica_jobs *jobs, const atomic_bool *stop)
{
    struct ica_blob_usage usage;
    struct ica_error error = {0};
    if (ica_now_s() - jobs->swept_s < SWEEP_S) {
        return;
    }
    jobs->swept_s = ica_now_s();
    if (!is_sweeper(jobs)) {
        return;
    }
    enum ica_status status = ica_maintenance_sweep(
        jobs->config.collections, (int64_t)time(NULL) - ICA_FILE_GRACE_S, stop, &usage, &error);
    if (status && status != ICA_ECANCELLED) {
        ica_log(ICA_LOG_WARNING, AREA, "%s", error.text);
    }
}

/* First releases any job that this runner may hold unknowingly, rather than let its lease
 * expire. */
static enum ica_status take_next(struct runner *runner, struct ica_job *out, struct ica_error *err)
{
    struct ica_job_store *store = runner->jobs->config.store;
    enum ica_status status =
        runner->may_hold_job ? store->ops->release(store, runner->owner, err) : ICA_OK;
    if (!status) {
        status =
            store->ops->take(store, runner->owner, lease_ms(&runner->jobs->config), NULL, out, err);
    }
    runner->may_hold_job = status != ICA_OK;
    return status;
}

/* Take and do a job, if there is one. False: pause before the next. */
static bool do_next(struct runner *runner)
{
    struct ica_jobs *jobs = runner->jobs;
    struct ica_error error = {0};
    struct ica_job job;
    struct ica_collection_summary summary;
    if (take_next(runner, &job, &error)) {
        if (!runner->has_failed) {
            ica_log(ICA_LOG_WARNING, AREA, "Jobs are waiting: %s", error.text);
        }
        runner->has_failed = true;
        return false;
    }
    bool had_failed = runner->has_failed;
    runner->has_failed = false;
    if (!*job.id) {
        return false;
    }
    (void)pthread_mutex_lock(&jobs->mutex);
    runner->work = (struct work){.config = &jobs->config,
                                 .owner = runner->owner,
                                 .is_stopping = &jobs->is_stopping,
                                 .mutex = &jobs->mutex,
                                 .job = job};
    runner->began_s = ica_now_s();
    (void)pthread_mutex_unlock(&jobs->mutex);
    enum ica_status status = run(&runner->work, &summary, &error);
    if (status && (status != ICA_EBUSY || !had_failed)) {
        bool is_serious = status == ICA_EFULL || status == ICA_EBUSY || status == ICA_ENOMEM;
        ica_log(is_serious ? ICA_LOG_WARNING : ICA_LOG_INFO, AREA, "collection %s: %s",
                job.collection, error.text);
    }
    (void)pthread_mutex_lock(&jobs->mutex);
    runner->work.job.id[0] = 0;
    (void)pthread_mutex_unlock(&jobs->mutex);
    runner->may_hold_job = !runner->work.is_outcome_stored;
    runner->has_failed = status == ICA_EBUSY || runner->may_hold_job;
    return !runner->has_failed;
}

/* Resume the work that exited processes left unfinished. */
static void resume(struct ica_jobs *jobs)
{
    struct ica_error error = {0};
    release_dead(jobs->config.store);
    enum ica_status status =
        ica_maintenance_resume(jobs->config.collections, jobs->config.store, &error);
    jobs->has_resumed = status != ICA_EBUSY;
    if (status && !jobs->runners[0].has_failed) {
        ica_log(ICA_LOG_WARNING, AREA, "%s", error.text);
    }
}

/* Returns the milliseconds until there may be more to do. */
static unsigned work_between_jobs(struct ica_jobs *jobs)
{
    const atomic_bool *stop = &jobs->is_stopping;
    bool has_failed = jobs->runners[0].has_failed;
    if (!has_failed && ica_shared_batches_help(&jobs->batches, stop)) {
        return 0;
    }
    sweep(jobs, stop);
    enum ica_background_step done =
        has_failed ? ICA_BACKGROUND_NOTHING : ica_background_pass_step(&jobs->background, stop);
    return done == ICA_BACKGROUND_WORKED ? 0 : done == ICA_BACKGROUND_YIELDED ? YIELD_MS : POLL_MS;
}

/* A runner steps in only when all before it have long jobs. So short jobs run one after the other,
 * and idle processes get the first pick. */
static bool is_needed(const struct runner *runner)
{
    struct ica_jobs *jobs = runner->jobs;
    bool are_busy = true;
    (void)pthread_mutex_lock(&jobs->mutex);
    for (const struct runner *other = jobs->runners; other < runner; other++) {
        are_busy &= *other->work.job.id && ica_now_s() - other->began_s >= LONG_S;
    }
    (void)pthread_mutex_unlock(&jobs->mutex);
    return (are_busy || runner->may_hold_job) && !atomic_load(&jobs->is_stopping);
}

static unsigned work_on_jobs(void *context, const atomic_bool *stop)
{
    struct runner *runner = context;
    struct ica_jobs *jobs = runner->jobs;
    bool is_first = runner == jobs->runners;
    (void)stop;
    if (!is_needed(runner)) {
        return POLL_MS;
    }
    if (is_first && !jobs->has_resumed) {
        resume(jobs);
    }
    scan_folders(jobs);
    return do_next(runner) ? 0 : is_first ? work_between_jobs(jobs) : POLL_MS;
}

static void wake(struct ica_jobs *jobs)
{
    for (size_t i = 0; i < N_RUNNERS; i++) {
        ica_scheduler_wake(jobs->runners[i].scheduler);
    }
}

enum ica_status ica_jobs_open(struct ica_jobs **out, const struct ica_jobs_config *config,
                              struct ica_error *err)
{
    *out = NULL;
    struct ica_jobs *jobs = calloc(1, sizeof *jobs);
    if (!jobs) {
        return ica_error_nomem(err, "the jobs");
    }
    jobs->config = *config;
    jobs->scanned_s = jobs->swept_s = -1e9; /* both are due immediately */
    jobs->batches = (struct ica_batch_worker){.collections = config->collections,
                                              .store = config->store,
                                              .owner = jobs->runners[0].owner,
                                              .lease_ms = lease_ms(config)};
    jobs->background = (struct ica_background_pass){
        .collections = config->collections, .jobs = config->store, .lease_ms = lease_ms(config)};
    (void)pthread_mutex_init(&jobs->mutex, NULL);
    enum ica_status status = ICA_OK;
    for (unsigned i = 0; i < N_RUNNERS && !status && !config->only_queues; i++) {
        struct runner *runner = &jobs->runners[i];
        runner->jobs = jobs;
        ica_job_owner_name(runner->owner, i);
        status = ica_scheduler_start(&runner->scheduler, work_on_jobs, runner, err);
    }
    if (!status && !config->only_queues) {
        status = ica_indexer_start(&jobs->indexer, config->collections, err);
    }
    if (status) {
        ica_jobs_close(jobs);
        return status;
    }
    *out = jobs;
    return ICA_OK;
}

enum ica_status ica_jobs_request(struct ica_jobs *jobs, const char *collection,
                                 enum ica_update_kind kind, struct ica_job *out,
                                 struct ica_error *err)
{
    struct ica_job_store *store = jobs->config.store;
    enum ica_status status =
        store->ops->add(store, collection, kind, ICA_MAX_WAITING_JOBS, out, err);
    wake(jobs);
    return status;
}

void ica_jobs_request_routine(struct ica_jobs *jobs, const char *collection)
{
    struct ica_error error = {0};
    if (!jobs) {
        return;
    }
    struct ica_collection_store *store = ica_collections_config(jobs->config.collections)->store;
    if (store->ops->list(store, collection, request_update, jobs, &error)) {
        ica_log(ICA_LOG_WARNING, AREA, "%s", error.text);
    }
    wake(jobs);
}

enum ica_status ica_jobs_find(struct ica_jobs *jobs, const char *id, struct ica_job *out,
                              struct ica_error *err)
{
    struct ica_job_store *store = jobs->config.store;
    *out = (struct ica_job){0};
    enum ica_status status = store->ops->list(store, NULL, id, copy_job, out, err);
    if (status || !*out->id) {
        return status ? status : ica_error_set(err, ICA_ENOTFOUND, "Job %.16s not found.", id);
    }
    (void)pthread_mutex_lock(&jobs->mutex);
    const struct work *work = find_work(jobs, id);
    if (work && out->state == ICA_JOB_RUNNING) {
        *out = work->job; /* more recent than the stored state */
    }
    (void)pthread_mutex_unlock(&jobs->mutex);
    return ICA_OK;
}

enum ica_status ica_jobs_list(struct ica_jobs *jobs, const char *collection, ica_visit_job *visit,
                              void *context, struct ica_error *err)
{
    struct ica_job_store *store = jobs->config.store;
    return store->ops->list(store, collection, NULL, visit, context, err);
}

enum ica_status ica_jobs_queue_length(struct ica_jobs *jobs, struct ica_queue_length *out,
                                      struct ica_error *err)
{
    return jobs->config.store->ops->queue_length(jobs->config.store, out, err);
}

enum ica_status ica_jobs_cancel(struct ica_jobs *jobs, const char *id, struct ica_error *err)
{
    struct ica_job_store *store = jobs->config.store;
    (void)pthread_mutex_lock(&jobs->mutex);
    struct work *work = find_work(jobs, id);
    if (work) {
        atomic_store(&work->is_cancelled, true);
    }
    (void)pthread_mutex_unlock(&jobs->mutex);
    return store->ops->cancel(store, id, err);
}

void ica_jobs_halt(struct ica_jobs *jobs)
{
    if (!jobs) {
        return;
    }
    /* All runners stop at once, or one would take what another hands back. */
    atomic_store(&jobs->is_stopping, true);
    for (size_t i = 0; i < N_RUNNERS; i++) {
        ica_scheduler_halt(jobs->runners[i].scheduler);
    }
    ica_scheduler_halt(jobs->indexer.scheduler);
}

void ica_jobs_close(struct ica_jobs *jobs)
{
    if (!jobs) {
        return;
    }
    ica_jobs_halt(jobs);
    ica_scheduler_stop(jobs->indexer.scheduler);
    for (size_t i = 0; i < N_RUNNERS && jobs->runners[i].scheduler; i++) {
        const struct runner *runner = &jobs->runners[i];
        ica_scheduler_stop(runner->scheduler);
        if (i == 0 || runner->may_hold_job) { /* the first may have the lock for sweeping */
            (void)jobs->config.store->ops->release(jobs->config.store, runner->owner, NULL);
        }
    }
    (void)pthread_mutex_destroy(&jobs->mutex);
    free(jobs);
}
