/* SPDX-License-Identifier: Apache-2.0 */
/* The command `health`: ask a running server whether it is well, for container checks. */
#include "cli/health.h"

#include <curl/curl.h>
#include <stdio.h>
#include <string.h>

#include "cli/commands.h"
#include "support/curl/defaults.h"

#define TIMEOUT_MS     5000L
#define MAX_ANSWER     1024
#define HTTP_STATUS_OK 200

struct answer {
    size_t size;
    char text[MAX_ANSWER];
};

/* Keep the beginning of the answer. */
static size_t receive(char *bytes, size_t unit, size_t count, void *context)
{
    struct answer *answer = context;
    size_t size = unit * count;
    size_t room = sizeof answer->text - 1 - answer->size;
    size_t taken = size < room ? size : room;
    memcpy(answer->text + answer->size, bytes, taken);
    answer->size += taken;
    answer->text[answer->size] = 0;
    return size;
}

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

static enum ica_status ask(CURL *curl, const char *url, struct ica_error *err)
{
    struct answer answer = {0};
    char reason[CURL_ERROR_SIZE] = "";
    long http_status = 0;
    (void)curl_easy_setopt(curl, CURLOPT_URL, url);
    (void)ica_curl_set_defaults(curl, true);
    /* This machine's own server, whose certificate is for the name that others know it by. */
    (void)curl_easy_setopt(curl, CURLOPT_SSL_VERIFYPEER, 0L);
    (void)curl_easy_setopt(curl, CURLOPT_SSL_VERIFYHOST, 0L);
    (void)curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, TIMEOUT_MS);
    (void)curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, receive);
    (void)curl_easy_setopt(curl, CURLOPT_WRITEDATA, &answer);
    (void)curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, reason);
    CURLcode code = curl_easy_perform(curl);
    (void)curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &http_status);
    if (code != CURLE_OK) {
        return ica_error_set(err, ICA_EBUSY, "%s does not respond: %s.", url,
                             *reason ? reason : curl_easy_strerror(code));
    }
    if (http_status != HTTP_STATUS_OK) {
        return ica_error_set(err, ICA_EBUSY, "%s responded with %ld: %.200s", url, http_status,
                             answer.text);
    }
    return ICA_OK;
}

enum ica_status ica_health_ask(const struct ica_settings *settings, uint64_t port,
                               char url[ICA_MAX_HEALTH_URL], struct ica_error *err)
{
    make_url(settings, port, url);
    if (curl_global_init(CURL_GLOBAL_SSL)) {
        return ica_error_nomem(err, "the HTTP client");
    }
    CURL *curl = curl_easy_init();
    enum ica_status status = curl ? ask(curl, url, err) : ica_error_nomem(err, "the HTTP client");
    curl_easy_cleanup(curl);
    curl_global_cleanup();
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
