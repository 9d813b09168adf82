/* SPDX-License-Identifier: Apache-2.0 */
/* The command `health`: ask a running server whether it is well, for container checks. */
#include "cli/health.h"

#include <stdio.h>
#include <string.h>

#include "cli/commands.h"
#include "support/curl/client.h"

#define TIMEOUT_MS       5000
#define MAX_ANSWER_BYTES ((size_t)64 << 10)
#define HTTP_STATUS_OK   200

/* The address that reaches the server from this machine. */
static void make_url(const struct ica_settings *settings, uint64_t port,
                     char url[ICA_MAX_HEALTH_URL])
{
    const char *host = settings->listen;
    if (strcmp(host, "0.0.0.0") == 0) {
        host = "127.0.0.1";
    } else if (strcmp(host, "::") == 0) {
        host = "::1";
    }
    const char *format = strchr(host, ':') ? "%s://[%.200s]:%u/health" : "%s://%.200s:%u/health";
    (void)snprintf(url, ICA_MAX_HEALTH_URL, format, ica_settings_scheme(settings), host,
                   (unsigned)port);
}

enum ica_status ica_health_ask(const struct ica_settings *settings, uint64_t port,
                               char url[ICA_MAX_HEALTH_URL], struct ica_error *err)
{
    struct ica_call call = {.request = {
                                .url = url,
                                .timeout_ms = TIMEOUT_MS,
                                .max_answer_bytes = MAX_ANSWER_BYTES,
                                .is_direct = true,
                                /* This machine's own server, whose certificate is for the name that
                                   others know it by. */
                                .trusts_any_certificate = true,
                            }};
    const struct ica_call_response *response = &call.response;
    make_url(settings, port, url);
    ica_client_send(NULL, &call, NULL);
    enum ica_status status = ICA_OK;
    if (response->code) {
        status = ica_error_set(err, ICA_EBUSY, "%s does not respond: %s.", url,
                               curl_easy_strerror(response->code));
    } else if (response->status != HTTP_STATUS_OK) {
        status = ica_error_set(err, ICA_EBUSY, "%s responded with %ld: %.200s", url,
                               response->status, ica_buffer_text(&response->answer));
    }
    ica_call_clear(&call);
    return status;
}

enum ica_status ica_command_health(const struct ica_settings *settings, struct ica_error *err)
{
    char url[ICA_MAX_HEALTH_URL];
    enum ica_status status = ica_health_ask(settings, settings->port, url, err);
    if (!status) {
        (void)printf("%s is healthy\n", url);
    }
    return status;
}
