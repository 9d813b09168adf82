/* SPDX-License-Identifier: Apache-2.0 */
/* Switches a running server to another model: a thread downloads the missing files, then a callback
 * requests the switch. */
#include "application/models/model_change.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/models/pull_model.h"
#include "domain/stages.h"

struct ica_model_change {
    struct ica_model_change_config config;
    const struct ica_catalogue_entry *entry; /* the new model; used by the thread once it runs */
    uint64_t before_bytes;                   /* total size of the files before the current one */
    atomic_bool is_cancelled;
    pthread_t thread;
    bool has_thread;
    pthread_mutex_t mutex; /* guards the state */
    struct ica_model_change_state state;
};

const struct ica_model_catalogue *ica_model_change_catalogue(const struct ica_model_change *change)
{
    return change->config.catalogue;
}

bool ica_model_change_offers(const struct ica_catalogue_entry *entry)
{
    const struct ica_model_package *package = &entry->package;
    bool is_known = !package->needs_convert;
    for (size_t i = 0; i < package->n_files; i++) {
        is_known = is_known && package->files[i].sha256[0];
    }
    return !entry->problem && !package->face_detector[0] &&
           (entry->installed || (is_known && ica_model_package_is_pullable(package)));
}

/* ---- The download thread --------------------------------------------------------------------- */

static void begin_file(void *context, const struct ica_model_file *file)
{
    struct ica_model_change *change = context;
    const struct ica_model_package *package = &change->entry->package;
    change->before_bytes = 0;
    for (size_t i = 0; i < package->n_files && strcmp(package->files[i].name, file->name) != 0;
         i++) {
        change->before_bytes += package->files[i].size_bytes;
    }
}

static bool step(void *context, const char *stage, size_t done, size_t total)
{
    struct ica_model_change *change = context;
    bool is_downloaded = strcmp(stage, ICA_STAGE_CONVERTING) == 0;
    (void)total;
    (void)pthread_mutex_lock(&change->mutex);
    uint64_t bytes = change->before_bytes + done;
    change->state.done_bytes =
        bytes < change->state.total_bytes && !is_downloaded ? bytes : change->state.total_bytes;
    (void)pthread_mutex_unlock(&change->mutex);
    return !atomic_load(&change->is_cancelled);
}

static void *run_download(void *context)
{
    struct ica_model_change *change = context;
    const struct ica_monitor monitor = {.step = step, .context = change};
    const struct ica_pull_request request = {
        .entry = change->entry,
        .max_bytes = ICA_MAX_MODEL_FILE_BYTES,
        .begin_file = begin_file,
        .trust = NULL, /* no user is present, and offered models have known hashes */
        .context = change,
        .monitor = &monitor,
    };
    struct ica_error error = {0};
    enum ica_status status =
        change->entry->installed ? ICA_OK : ica_pull_model(&change->config.tools, &request, &error);
    (void)pthread_mutex_lock(&change->mutex);
    change->state.stage = !status                              ? ICA_MODEL_CHANGE_READY
                          : atomic_load(&change->is_cancelled) ? ICA_MODEL_CHANGE_NONE
                                                               : ICA_MODEL_CHANGE_FAILED;
    change->state.failure = error;
    (void)pthread_mutex_unlock(&change->mutex);
    if (!status) {
        change->config.tell_ready(change->config.context);
    }
    return NULL;
}

/* ---- Public functions ------------------------------------------------------------------------ */

enum ica_status ica_model_change_open(struct ica_model_change **out,
                                      const struct ica_model_change_config *config,
                                      struct ica_error *err)
{
    *out = calloc(1, sizeof **out);
    if (!*out) {
        return ica_error_nomem(err, "switching models");
    }
    (*out)->config = *config;
    (void)pthread_mutex_init(&(*out)->mutex, NULL);
    return ICA_OK;
}

/* Call with the mutex held. The thread of an earlier change has ended, or is about to. */
static enum ica_status start(struct ica_model_change *change,
                             const struct ica_catalogue_entry *entry, bool only_installs,
                             struct ica_error *err)
{
    if (change->has_thread) {
        (void)pthread_join(change->thread, NULL);
    }
    change->entry = entry;
    change->before_bytes = 0;
    atomic_store(&change->is_cancelled, false);
    change->state =
        (struct ica_model_change_state){.stage = ICA_MODEL_CHANGE_COMING,
                                        .only_installs = only_installs,
                                        .total_bytes = ica_model_package_bytes(&entry->package)};
    (void)snprintf(change->state.name, sizeof change->state.name, "%s", entry->model.name);
    change->has_thread = pthread_create(&change->thread, NULL, run_download, change) == 0;
    if (!change->has_thread) {
        change->state.stage = ICA_MODEL_CHANGE_NONE;
        return ica_error_nomem(err, "a thread");
    }
    return ICA_OK;
}

enum ica_status ica_model_change_begin(struct ica_model_change *change, const char *name,
                                       bool only_installs, struct ica_error *err)
{
    const struct ica_catalogue_entry *entry = ica_catalogue_find(change->config.catalogue, name);
    if (!entry || !ica_model_change_offers(entry)) {
        return ica_error_set(err, ICA_ENOTFOUND, "The server cannot switch to the model \"%.80s\".",
                             name);
    }
    (void)pthread_mutex_lock(&change->mutex);
    bool is_busy = change->state.stage == ICA_MODEL_CHANGE_COMING ||
                   change->state.stage == ICA_MODEL_CHANGE_READY;
    enum ica_status status =
        is_busy ? ica_error_set(err, ICA_EBUSY,
                                "The model %s is still being installed or loaded: try again later.",
                                change->state.name)
                : start(change, entry, only_installs, err);
    (void)pthread_mutex_unlock(&change->mutex);
    return status;
}

void ica_model_change_read(struct ica_model_change *change, struct ica_model_change_state *out)
{
    (void)pthread_mutex_lock(&change->mutex);
    *out = change->state;
    (void)pthread_mutex_unlock(&change->mutex);
}

void ica_model_change_cancel(struct ica_model_change *change)
{
    atomic_store(&change->is_cancelled, true);
}

void ica_model_change_close(struct ica_model_change *change)
{
    if (!change) {
        return;
    }
    ica_model_change_cancel(change);
    if (change->has_thread) {
        (void)pthread_join(change->thread, NULL);
    }
    (void)pthread_mutex_destroy(&change->mutex);
    free(change);
}
