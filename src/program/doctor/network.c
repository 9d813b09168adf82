/* SPDX-License-Identifier: Apache-2.0 */
/* Checks ports, API keys and certificates. */
#include <unistd.h>

#include "base/loopback.h"
#include "cli/health.h"
#include "http/server/listener.h"
#include "program/database.h"
#include "program/doctor/checks.h"
#include "support/curl/authorities.h"

/* A port in use is fine if our own server is listening on it. */
static void check_port(const struct ica_settings *settings, uint64_t port, const char *option,
                       struct ica_checkup *checkup)
{
    struct ica_error err = {0};
    char url[ICA_MAX_HEALTH_URL];
    uint16_t number;
    int listener;
    enum ica_status status =
        ica_http_listener_open(settings->listen, (uint16_t)port, option, &listener, &number, &err);
    if (!status) {
        (void)close(listener);
        ica_checkup_add(checkup, "port", ICA_CHECK_OK, "%u is free", number);
    } else if (status == ICA_EBUSY && !ica_health_ask(settings, port, url, NULL)) {
        ica_checkup_add(checkup, "port", ICA_CHECK_OK, "%u is used by a healthy server",
                        (unsigned)port);
    } else {
        ica_checkup_add(checkup, "port", ICA_CHECK_PROBLEM, "%s", err.text);
    }
}

static void check_keys(struct program *program, const struct ica_settings *settings,
                       struct ica_checkup *checkup)
{
    struct ica_error err = {0};
    struct ica_access_keys keys = {0};
    struct ica_key_store *store;
    if (ica_is_database_url(settings->collections) &&
        !ica_is_database_up_to_date(settings->collections)) {
        return;
    }
    if (ica_program_open_keys(&program->base, settings, &store, &err)) {
        return; /* no home folder, so no keys */
    }
    if (store->ops->load(store, &keys, &err)) {
        ica_checkup_add(checkup, "keys", ICA_CHECK_PROBLEM,
                        "%.400s The server will not start until this is fixed.", err.text);
    } else if (keys.n == 0 && !ica_is_loopback(settings->listen)) {
        ica_checkup_add(checkup, "keys", ICA_CHECK_NOTE,
                        "No API keys: anyone who can reach %.60s can group images, but cannot see "
                        "collections. Create one with `image-cluster-ai keys create NAME`.",
                        settings->listen);
    } else if (keys.n == 0) {
        ica_checkup_add(checkup, "keys", ICA_CHECK_OK, "none; local access needs none");
    } else {
        ica_checkup_add(checkup, "keys", ICA_CHECK_OK, "%zu", keys.n);
    }
    ica_access_keys_clear(&keys);
}

/* If the CA bundle named by the environment is unreadable, no HTTPS server is trusted. */
static void check_authorities(struct ica_checkup *checkup)
{
    const char *file = ica_curl_authorities();
    if (file && access(file, R_OK)) {
        ica_checkup_add(checkup, "certificates", ICA_CHECK_PROBLEM,
                        "%.250s cannot be read, so models cannot be pulled. Check CURL_CA_BUNDLE "
                        "or SSL_CERT_FILE.",
                        file);
    }
}

void ica_check_network(struct program *program, const struct ica_settings *settings,
                       struct ica_checkup *checkup)
{
    check_port(settings, settings->port, "--port", checkup);
    check_port(settings, settings->web_port, "--web-port", checkup);
    check_keys(program, settings, checkup);
    check_authorities(checkup);
}
