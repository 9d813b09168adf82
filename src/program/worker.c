/* SPDX-License-Identifier: Apache-2.0 */
/* The command `worker`: the jobs of a store, without HTTP. */
#include <pthread.h>
#include <signal.h>
#include <stdio.h>

#include "base/log.h"
#include "program/program.h"

#define IDLE_PAUSE_S 5

static int wait_for_signal(const struct program *program, const sigset_t *signals)
{
    static const struct timespec pause = {.tv_sec = IDLE_PAUSE_S};
    int signal_number = -1;
    while (signal_number < 0) {
        signal_number = sigtimedwait(signals, NULL, &pause);
        ica_model_set_unload_idle(program->models);
    }
    return signal_number;
}

enum ica_status ica_program_work(struct ica_program *self, const struct ica_settings *settings,
                                 struct ica_error *err)
{
    struct program *program = (struct program *)self;
    struct ica_engine engine;
    /* Threads inherit the mask, so only this one receives the signals. */
    sigset_t signals;
    (void)sigemptyset(&signals);
    (void)sigaddset(&signals, SIGINT);
    (void)sigaddset(&signals, SIGTERM);
    (void)pthread_sigmask(SIG_BLOCK, &signals, NULL);

    enum ica_status status = ica_program_open_engine(self, settings, &engine, err);
    if (!status) {
        status = ica_program_open_jobs(program, settings, &engine, err);
    }
    if (status) {
        return status;
    }
    (void)printf("Working on the jobs of %s\n", program->collection_store->path);
    (void)fflush(stdout);
    ica_log(ICA_LOG_INFO, "worker", "signal %d: handing back the current job",
            wait_for_signal(program, &signals));
    return ICA_OK;
}
