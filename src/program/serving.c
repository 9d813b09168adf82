/* SPDX-License-Identifier: Apache-2.0 */
/* The server, from its start to the signal that ends it. */
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "adapters/system/system_clock/system_clock.h"
#include "base/log.h"
#include "cli/phone.h"
#include "program/backend.h"

#define IDLE_PAUSE_S 5

static void print_addresses(const struct ica_settings *settings,
                            const struct ica_http_server *server)
{
    /* An address for all interfaces is none to type into a browser. */
    bool all = strcmp(settings->listen, "0.0.0.0") == 0 || strcmp(settings->listen, "::") == 0;
    const char *host = all ? "localhost" : settings->listen;
    bool ipv6 = strchr(host, ':') != NULL;
    const char *scheme = ica_settings_scheme(settings);
    (void)printf("API        %s://%s%s%s:%u\n", scheme, ipv6 ? "[" : "", host, ipv6 ? "]" : "",
                 ica_http_server_port(server));
    (void)printf("Web client %s://%s%s%s:%u\n", scheme, ipv6 ? "[" : "", host, ipv6 ? "]" : "",
                 ica_http_server_web_port(server));
    ica_phone_print_way(scheme, settings->listen, ica_http_server_web_port(server));
    (void)fflush(stdout);
}

/* Whether `status` is a success; else `error` is logged after `failure`. */
static bool is_reloaded(enum ica_status status, const char *failure, const struct ica_error *error)
{
    if (status) {
        ica_log(ICA_LOG_ERROR, "serve", "could not reload %s: %s", failure, error->text);
    }
    return !status;
}

static bool refresh_keys(const struct program *program)
{
    struct ica_error error = {0};
    return is_reloaded(ica_http_server_refresh_keys(program->server, &error),
                       "the API keys, keeping the old ones", &error);
}

/* Read the config file again; of what it says, limits on requests count from now on. */
static bool refresh_limits(const struct program *program)
{
    struct ica_settings settings = {0};
    struct ica_error error = {0};
    enum ica_status status =
        ica_settings_read(&settings, program->base.argc, program->base.argv, &error);
    if (!status) {
        const struct ica_http_config config = ica_program_server_config(program, &settings);
        status = ica_http_server_limit(program->server, &config, &error);
    }
    ica_settings_clear(&settings);
    return is_reloaded(status, "the limits, keeping the old ones", &error);
}

/* On SIGHUP. Each part that has a mistake stays as it was. */
static void reload(const struct program *program)
{
    struct ica_error error = {0};
    bool is_whole = refresh_keys(program);
    is_whole &= is_reloaded(ica_http_server_refresh_certificate(program->server, &error),
                            "the certificate, keeping the old one", &error);
    is_whole &= refresh_limits(program);
    if (is_whole) {
        ica_log(ICA_LOG_INFO, "serve", "reloaded keys, certificate and limits");
    }
}

/* Which signals end the server. SIGHUP has it read again what may change, SIGUSR1 look around. */
static bool is_end(int signal_number)
{
    return signal_number == SIGINT || signal_number == SIGTERM;
}

/* Until a signal says that it is time to end: change the model when another one is ready, unload
 * what is idle, and see who may use the server. Fails if no model can be opened any more. */
static enum ica_status wait_for_end(struct program *program, const sigset_t *signals,
                                    struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    while (!status) {
        const struct timespec pause = {.tv_sec = program->backend->previous ? 1 : IDLE_PAUSE_S};
        int signal_number = sigtimedwait(signals, NULL, &pause);
        if (is_end(signal_number)) {
            ica_log(ICA_LOG_INFO, "serve", "signal %d: finishing active requests", signal_number);
            break;
        }
        status = ica_backend_follow_model_change(program, err);
        status = status ? status : ica_backend_follow_siglip(program, err);
        ica_backend_close_unused(program);
        ica_model_set_unload_idle(program->backend->parts.models);
        if (signal_number == SIGHUP) {
            reload(program);
        } else {
            (void)refresh_keys(program);
        }
    }
    return status;
}

/* Let load balancers see that they should send nobody any more; another signal to end ends that. */
static void announce_end(const struct program *program, uint64_t delay_s)
{
    const struct timespec delay = {.tv_sec = (time_t)delay_s};
    sigset_t ends;
    (void)sigemptyset(&ends);
    (void)sigaddset(&ends, SIGINT);
    (void)sigaddset(&ends, SIGTERM);
    ica_http_server_announce_end(program->server);
    if (delay_s) {
        (void)sigtimedwait(&ends, NULL, &delay);
    }
}

/* Give requests in progress time to finish, unless a signal says that it is enough. */
static void finish_requests(const struct program *program, const sigset_t *signals,
                            uint64_t timeout_s)
{
    static const struct timespec pause = {.tv_nsec = 50000000};
    double end_s = ica_clock_now_s(&ica_system_clock) + (double)timeout_s;
    int signal_number = -1;
    ica_http_server_drain(program->server);
    while (!is_end(signal_number) && !ica_http_server_is_done(program->server) &&
           ica_clock_now_s(&ica_system_clock) < end_s) {
        signal_number = sigtimedwait(signals, NULL, &pause);
    }
    if (!ica_http_server_is_done(program->server)) {
        ica_log(ICA_LOG_WARNING, "serve", "cancelling unfinished requests");
    }
}

enum ica_status ica_program_serve(struct ica_program *self, const struct ica_settings *settings,
                                  struct ica_error *err)
{
    struct program *program = (struct program *)self;
    /* Threads inherit the mask: the signals are left to sigwait below. */
    sigset_t signals;
    (void)sigemptyset(&signals);
    (void)sigaddset(&signals, SIGINT);
    (void)sigaddset(&signals, SIGTERM);
    (void)sigaddset(&signals, SIGHUP);
    (void)sigaddset(&signals, SIGUSR1);
    (void)pthread_sigmask(SIG_BLOCK, &signals, NULL);

    enum ica_status status = ica_program_open_server(program, settings, err);
    if (status) {
        return status;
    }
    print_addresses(settings, program->server);
    status = wait_for_end(program, &signals, err);
    announce_end(program, settings->stop_delay_s);
    finish_requests(program, &signals, settings->stop_timeout_s);
    return status;
}
