/* SPDX-License-Identifier: Apache-2.0 */
/* Asks the Hugging Face hub for a file's size, hash and commit with HEAD requests. */
#include "adapters/network/download/transfer.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"

#define MAX_REDIRECTS 8

/* For a large file the response is a redirect to a storage server, and its "linked" headers
 * describe the file there. */
static void describe_file(const struct ica_call *call, const struct ica_hub_file *parts,
                          struct ica_model_file *file)
{
    const char *etag = ica_call_header(call, "X-Linked-ETag");
    const char *size = ica_call_header(call, "X-Linked-Size");
    etag = *etag ? etag : ica_call_header(call, "ETag");
    size = *size || call->response.redirect ? size : ica_call_header(call, "Content-Length");
    etag += strncmp(etag, "W/", 2) == 0 ? 2 : 0;
    etag += *etag == '"';
    char hash[ICA_SHA256_HEX_SIZE + 1];
    (void)snprintf(hash, sizeof hash, "%.*s", (int)strcspn(etag, "\""), etag);
    file->sha256[0] = 0;
    if (ica_hub_is_hash(hash, ICA_SHA256_HEX_SIZE - 1)) { /* small files have git's SHA-1 */
        memcpy(file->sha256, hash, ICA_SHA256_HEX_SIZE);
    }
    if (!ica_text_parse_uint(size, 0, ICA_MAX_MODEL_FILE_BYTES, &file->size_bytes)) {
        file->size_bytes = 0;
    }
    ica_hub_pin_url(file, parts, ica_call_header(call, "X-Repo-Commit"));
}

/* Whether the hub redirects to itself, as for a renamed repository. */
static bool has_moved(const struct ica_transfer *transfer)
{
    const char *next = transfer->call.response.redirect;
    return next && !*ica_call_header(&transfer->call, "X-Linked-Size") &&
           strlen(next) < sizeof transfer->url &&
           ica_hub_is_endpoint_url(&transfer->config->hub, next);
}

static struct ica_retries *judge(void *context)
{
    return ica_transfer_choose_retries(context);
}

static enum ica_status send_head(struct ica_transfer *transfer, struct ica_error *err)
{
    ica_transfer_prepare(transfer);
    transfer->call.request.method = "HEAD";
    ica_client_send(NULL, &transfer->call, judge);
    enum ica_status status = ica_transfer_check_response(transfer, err);
    long http_status = transfer->call.response.status;
    if (status == ICA_EUNAVAILABLE && (http_status == 401 || http_status == 403)) {
        status = ICA_EDENIED;
    } else if (status == ICA_EUNAVAILABLE && http_status == 404) {
        status = ICA_ENOTFOUND;
    }
    if (status && err) {
        err->status = status;
    }
    return status;
}

enum ica_status ica_hub_ask_metadata(struct ica_transfer *transfer,
                                     const struct ica_hub_file *parts, struct ica_model_file *file,
                                     struct ica_error *err)
{
    enum ica_status status;
    for (int n_redirects = 0; !(status = send_head(transfer, err)); n_redirects++) {
        describe_file(&transfer->call, parts, file);
        if (!has_moved(transfer)) {
            break;
        }
        if (n_redirects == MAX_REDIRECTS) {
            status = ica_error_set(err, ICA_EUNAVAILABLE, "%.200s: too many redirects.", file->url);
            break;
        }
        (void)snprintf(transfer->url, sizeof transfer->url, "%s", transfer->call.response.redirect);
    }
    ica_call_clear(&transfer->call);
    return status;
}
