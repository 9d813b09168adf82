/* SPDX-License-Identifier: Apache-2.0 */
/* The `worker` command: runs a store's background jobs, without an HTTP server. */
#include <pthread.h>
#include <signal.h>
#include <stdio.h>

#include "base/log.h"
#include "program/program.h"

#define IDLE_PAUSE_S 5

/* The signal's number, or 0 if SigLIP has been installed. */
static int wait_for_signal_or_model(const struct program *program, const sigset_t *signals)
{
    static const struct timespec pause = {.tv_sec = IDLE_PAUSE_S};
    int signal_number = -1;
    while (signal_number < 0) {
        signal_number = sigtimedwait(signals, NULL, &pause);
        ica_model_set_unload_idle(program->models);
        if (signal_number < 0 && ica_program_siglip_has_arrived(program)) {
            return 0;
        }
    }
    return signal_number;
}

/* Work with the models that are installed now; `*signal_number` is that of
 * wait_for_signal_or_model(). */
static enum ica_status work(const struct ica_program *base, const struct ica_settings *settings,
                            const sigset_t *signals, int *signal_number, struct ica_error *err)
{
    struct program parts = {.base = *base};
    struct ica_engine engine;
    enum ica_status status = ica_program_open_engine(&parts.base, settings, &engine, err);
    if (!status) {
        status = ica_program_open_jobs(&parts, settings, &engine, err);
    }
    if (!status) {
        (void)printf("Working on the jobs of %s\n", parts.collection_store->path);
        (void)fflush(stdout);
        *signal_number = wait_for_signal_or_model(&parts, signals);
    }
    if (*signal_number) {
        ica_log(ICA_LOG_INFO, "worker", "signal %d: handing back the current job", *signal_number);
    }
    parts.base.close(&parts.base);
    return status;
}

enum ica_status ica_program_work(struct ica_program *self, const struct ica_settings *settings,
                                 struct ica_error *err)
{
    /* Threads inherit the mask, so only this one receives the signals. */
    sigset_t signals;
    (void)sigemptyset(&signals);
    (void)sigaddset(&signals, SIGINT);
    (void)sigaddset(&signals, SIGTERM);
    (void)pthread_sigmask(SIG_BLOCK, &signals, NULL);

    int signal_number = 0;
    enum ica_status status = ICA_OK;
    while (!status && signal_number == 0) {
        status = work(self, settings, &signals, &signal_number, err);
    }
    return status;
}
