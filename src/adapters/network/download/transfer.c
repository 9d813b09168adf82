/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/network/download/transfer.h"

#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "base/network_address.h"
#include "base/text.h"
#include "support/curl/retry.h"

#define MAX_REDIRECTS 8
#define MAX_WAIT_S    300.0 /* the window of the hub's rate limit */
#define STAGE         "pulling"

/* ---- Addresses --------------------------------------------------------------------------------
 */

enum ica_status ica_transfer_check_url(const char *url, struct ica_error *err)
{
    struct ica_url parts = {0};
    bool is_url = ica_text_is_utf8(url, strlen(url)) && ica_url_read(&parts, url);
    bool is_safe = parts.is_tls || (parts.is_web && ica_is_loopback(parts.host));
    bool has_user = is_url && ica_url_has(&parts, CURLUPART_USER);
    ica_url_clear(&parts);
    if (!is_safe || has_user) {
        return ica_error_set(
            err, ICA_EINVALID,
            "Cannot download from %.200s: the URL must start with https:// and have no user name.",
            has_user ? "the manifest's URL" : url);
    }
    return ICA_OK;
}

/* ---- The answer ---- */

static enum ica_status refuse_size(struct ica_transfer *transfer, uint64_t size,
                                   struct ica_error *err)
{
    const struct ica_model_file *file = transfer->file;
    bool is_promised = file->size_bytes > 0;
    uint64_t limit = is_promised ? file->size_bytes : transfer->download->max_bytes;
    if (size <= limit) {
        return ICA_OK;
    }
    ica_part_file_discard(transfer->part);
    return is_promised ? ica_error_set(err, ICA_EMODEL,
                                       "The manifest expects %s to have %llu bytes, but the file "
                                       "on the server is larger.",
                                       file->name, (unsigned long long)limit)
                       : ica_error_set(
                             err, ICA_ETOOLARGE,
                             "%s is larger than %llu bytes: raise the limit with --max-model-size.",
                             file->name, (unsigned long long)limit);
}

/* The first bytes are here, and so are the headers: does the answer go on where the part ends? */
static enum ica_status begin_body(struct ica_transfer *transfer, struct ica_error *err)
{
    const struct ica_call_response *response = &transfer->call.response;
    struct ica_part_file *part = transfer->part;
    transfer->began = true;
    enum ica_status status = ICA_OK;
    if (response->status != 206 || transfer->resumed_at == 0) {
        /* A weak mark does not promise the same bytes. */
        const char *etag = ica_call_header(&transfer->call, "ETag");
        bool is_strong = etag[0] == '"' && strlen(etag) > 2 && strlen(etag) < ICA_MAX_ETAG;
        status = ica_part_file_restart(part, is_strong ? etag : "", err);
    }
    if (status || response->length <= 0) {
        return status;
    }
    transfer->whole_bytes = part->size + (uint64_t)response->length;
    status = refuse_size(transfer, transfer->whole_bytes, err);
    return status ? status : ica_part_file_reserve(part, (uint64_t)response->length, err);
}

static enum ica_status receive(void *context, const void *bytes, size_t size, struct ica_error *err)
{
    struct ica_transfer *transfer = context;
    enum ica_status status = transfer->began ? ICA_OK : begin_body(transfer, err);
    if (!status) {
        status = refuse_size(transfer, transfer->part->size + size, err);
    }
    return status ? status : ica_part_file_append(transfer->part, bytes, size, err);
}

/* ---- What all requests share ---- */

static bool report_progress(void *context)
{
    const struct ica_transfer *transfer = context;
    uint64_t promised = transfer->file->size_bytes;
    if (!transfer->part && transfer->call.state != ICA_CALL_WAITING) {
        return true; /* A HEAD request is no download to report. */
    }
    return ica_monitor_step(transfer->monitor, STAGE,
                            transfer->part ? (size_t)transfer->part->size : 0,
                            (size_t)(promised ? promised : transfer->whole_bytes));
}

static bool sends_token(const struct ica_transfer *transfer)
{
    const struct ica_hub *hub = &transfer->config->hub;
    return hub->token[0] && !hub->is_token_refused && ica_hub_is_endpoint_url(hub, transfer->url);
}

static void reset_headers(struct ica_transfer *transfer)
{
    ica_call_clear_headers(&transfer->call);
    if (sends_token(transfer)) {
        ica_call_add_header(&transfer->call, "Authorization: Bearer %s",
                            transfer->config->hub.token);
    }
}

void ica_transfer_prepare(struct ica_transfer *transfer)
{
    const struct ica_curl_downloader_config *config = transfer->config;
    transfer->call.request = (struct ica_call_request){
        .url = transfer->url,
        .agent = config->agent,
        .connect_s = config->probe_s ? config->probe_s : config->connect_s,
        .silence_s = config->probe_s ? config->probe_s : config->silence_s,
        /* Plain HTTP is for this machine only, and to a proxy that is another one. */
        .is_direct = strncmp(transfer->url, "http:", 5) == 0,
        .needs_tls = true,
        .context = transfer,
        .may_go_on = report_progress,
    };
    reset_headers(transfer);
    transfer->after_status = (struct ica_retries){.max = config->n_retries,
                                                  .first_wait_s = config->first_wait_s,
                                                  .max_retry_after_s = MAX_WAIT_S,
                                                  .log_area = "download"};
    transfer->after_break = (struct ica_retries){.max = config->n_attempts - 1,
                                                 .first_wait_s = config->first_wait_s,
                                                 .max_retry_after_s = MAX_WAIT_S};
    transfer->at_once = (struct ica_retries){.max = SIZE_MAX, .max_retry_after_s = MAX_WAIT_S};
}

/* The hub says when its limit ends as in `RateLimit: "api";r=0;t=55`. Returns 0 if it does not. */
static double rate_limit_reset_s(const char *header)
{
    for (const char *at = strchr(header, ';'); at; at = strchr(at, ';')) {
        at += strspn(at, "; ");
        if (strncmp(at, "t=", 2) == 0) {
            return (double)strtoul(at + 2, NULL, 10);
        }
    }
    return 0;
}

/* A server that was never reached is not tried again, so that an offline machine fails quickly. */
static bool is_broken(const struct ica_transfer *transfer)
{
    const struct ica_call_response *response = &transfer->call.response;
    CURLcode code = response->code;
    bool is_unreachable = code == CURLE_OPERATION_TIMEDOUT || code == CURLE_COULDNT_CONNECT ||
                          code == CURLE_COULDNT_RESOLVE_HOST || code == CURLE_SSL_CONNECT_ERROR;
    bool was_reached = transfer->began || transfer->most_bytes > 0;
    bool was_refused = response->status >= 400 || response->proxy_status >= 300;
    return !was_refused && (ica_call_broke_off(&transfer->call) || (is_unreachable && was_reached));
}

struct ica_retries *ica_transfer_choose_retries(struct ica_transfer *transfer)
{
    struct ica_call_response *response = &transfer->call.response;
    struct ica_hub *hub = &transfer->config->hub;
    if (response->status == 401 && sends_token(transfer)) {
        /* The hub answers an expired token with 401 even for public files. */
        ica_log(ICA_LOG_WARNING, "download", "The hub refused the token in %s; trying without it.",
                hub->token_source);
        hub->is_token_refused = true;
        reset_headers(transfer);
        return &transfer->at_once;
    }
    if (response->status == 429 && response->retry_after_s == 0) {
        response->retry_after_s = rate_limit_reset_s(ica_call_header(&transfer->call, "RateLimit"));
    }
    if (ica_retry_status(response->status)) {
        return &transfer->after_status;
    }
    return is_broken(transfer) ? &transfer->after_break : NULL;
}

/* ---- Downloading ---- */

/* Ask for the rest, where it is sure to be that of the same file. */
static void ask_for_rest(struct ica_transfer *transfer)
{
    const struct ica_part_file *part = transfer->part;
    bool is_sure = part->etag[0] || transfer->file->sha256[0];
    transfer->resumed_at = is_sure ? part->size : 0;
    transfer->began = false;
    reset_headers(transfer);
    if (transfer->resumed_at > 0) {
        ica_call_add_header(&transfer->call, "Range: bytes=%llu-", (unsigned long long)part->size);
    }
    if (transfer->resumed_at > 0 && part->etag[0]) {
        ica_call_add_header(&transfer->call, "If-Range: %s", part->etag);
    }
}

static struct ica_retries *judge(void *context)
{
    struct ica_transfer *transfer = context;
    struct ica_part_file *part = transfer->part;
    struct ica_retries *retries = ica_transfer_choose_retries(transfer);
    bool is_part_too_long = transfer->call.response.status == 416 && transfer->resumed_at > 0;
    /* Only new bytes are progress: a server that cannot resume might send the same ones for ever.
     */
    bool made_progress = transfer->began && part->size > transfer->most_bytes;
    if (is_part_too_long && ica_part_file_restart(part, "", NULL) == ICA_OK) {
        retries = &transfer->at_once;
    } else if (retries && made_progress) {
        transfer->most_bytes = part->size;
        transfer->after_break.n_used = transfer->after_status.n_used = 0;
        retries = &transfer->at_once;
    }
    if (retries) {
        ask_for_rest(transfer);
    }
    return retries;
}

enum ica_status ica_transfer_run(struct ica_transfer *transfer, struct ica_error *err)
{
    ica_transfer_prepare(transfer);
    transfer->call.request.max_redirects = MAX_REDIRECTS;
    transfer->call.request.receive = receive;
    ask_for_rest(transfer);
    ica_client_send(NULL, &transfer->call, judge);
    enum ica_status status = ica_transfer_check_response(transfer, err);
    if (!status && !transfer->began) { /* an answer without bytes */
        status = begin_body(transfer, err);
    }
    ica_call_clear(&transfer->call);
    return status;
}
