/* SPDX-License-Identifier: Apache-2.0 */
/* Says why a request of the downloader failed, and what the user can do about it. */
#include "adapters/network/download/transfer.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/memory.h"

/* NULL for an answer that means nothing special on the hub. Without a valid token, the hub also
 * answers 401 for a repository that does not exist. */
static const char *explain_hub_answer(const struct ica_hub *hub, long code, char *text, size_t size)
{
    if (code == 404) {
        return "file, revision or repository not found";
    }
    if (code != 401 && code != 403) {
        return NULL;
    }
    if (!hub->token[0]) {
        return "the repository is gated or private, or does not exist: check its name, or accept "
               "the model's licence on its page and set HF_TOKEN";
    }
    (void)snprintf(
        text, size, "the repository is gated or private%s the token in %.200s",
        hub->is_token_refused
            ? ", or does not exist, and your token is invalid or expired: renew"
            : " and your token has no access: accept the model's licence on its page, and check",
        hub->token_source);
    return text;
}

/* Names the proxy by its variable, whose value may hold a password. */
static enum ica_status explain_proxy(const struct ica_transfer *transfer, long code,
                                     struct ica_error *err)
{
    static const char *const variables[] = {"ALL_PROXY", "all_proxy", "HTTPS_PROXY", "https_proxy"};
    const char *variable = "HTTPS_PROXY";
    for (size_t i = 0; i < ICA_ARRAY_LEN(variables); i++) { /* libcurl prefers the last */
        const char *value = getenv(variables[i]);
        variable = value && *value ? variables[i] : variable;
    }
    return ica_error_set(
        err, ICA_EUNAVAILABLE, "The proxy in %s returned %ld for %.200s: %s.", variable, code,
        transfer->url,
        code == 407 ? "it needs a valid login: give the proxy as http://USER:PASSWORD@HOST:PORT"
                    : "it blocks or cannot reach the server");
}

static enum ica_status explain_answer(const struct ica_transfer *transfer, long code,
                                      struct ica_error *err)
{
    const struct ica_hub *hub = &transfer->config->hub;
    char text[sizeof err->text];
    const char *on_hub = ica_hub_is_endpoint_url(hub, transfer->url)
                             ? explain_hub_answer(hub, code, text, sizeof text)
                             : NULL;
    const char *meaning =
        code == 401   ? "the file no longer exists or requires a login: check the URL in a browser"
        : code == 403 ? "the file requires a login or accepting a licence: download it in a browser"
        : code == 404 || code == 410 ? "the file no longer exists"
        : code == 429                ? "too many requests: try again later"
        : code >= 500                ? "server error: try again later"
                                     : "unexpected response";
    return ica_error_set(err, ICA_EUNAVAILABLE, "The server returned %ld for %.200s: %s.", code,
                         transfer->url, on_hub ? on_hub : meaning);
}

static const char *explain_code(CURLcode code)
{
    switch (code) {
    case CURLE_COULDNT_RESOLVE_HOST:
    case CURLE_COULDNT_RESOLVE_PROXY:
        return "cannot resolve the host name; check your network connection";
    case CURLE_COULDNT_CONNECT:
        return "cannot connect; if you are behind a proxy, set HTTPS_PROXY";
    case CURLE_OPERATION_TIMEDOUT:
        return "the connection timed out";
    case CURLE_PEER_FAILED_VERIFICATION:
    case CURLE_SSL_CONNECT_ERROR:
    case CURLE_SSL_CACERT_BADFILE:
        return "TLS verification failed; if a proxy uses its own certificate, set SSL_CERT_FILE";
    case CURLE_TOO_MANY_REDIRECTS:
        return "too many redirects";
    case CURLE_UNSUPPORTED_PROTOCOL:
        return "the server redirects to a URL that is not HTTPS";
    case CURLE_PARTIAL_FILE:
    case CURLE_RECV_ERROR:
    case CURLE_GOT_NOTHING:
        return "the connection was interrupted; the partial file is kept: pull again to resume";
    default:
        return curl_easy_strerror(code);
    }
}

enum ica_status ica_transfer_check_response(const struct ica_transfer *transfer,
                                            struct ica_error *err)
{
    const struct ica_call_response *response = &transfer->call.response;
    if (response->was_cancelled && transfer->part) {
        return ica_error_set(
            err, ICA_ECANCELLED,
            "The download of %s was cancelled; the partial file is kept: pull again to resume.",
            transfer->file->name);
    }
    if (response->was_cancelled) {
        return ica_error_set(err, ICA_ECANCELLED, "The download was cancelled.");
    }
    if (response->failure.status) {
        return ica_error_set(err, response->failure.status, "%s", response->failure.text);
    }
    if (response->code == CURLE_OUT_OF_MEMORY) {
        return ica_error_nomem(err, "a download");
    }
    if (response->proxy_status >= 300) {
        return explain_proxy(transfer, response->proxy_status, err);
    }
    bool has_other_body = response->code == CURLE_FILESIZE_EXCEEDED; /* only a file is accepted */
    if (response->status >= 400 || has_other_body) {
        return explain_answer(transfer, response->status, err);
    }
    CURLcode code = response->was_forbidden ? CURLE_UNSUPPORTED_PROTOCOL : response->code;
    return code ? ica_error_set(err, ICA_EUNAVAILABLE, "%.200s: %s.", transfer->url,
                                explain_code(code))
                : ICA_OK;
}
