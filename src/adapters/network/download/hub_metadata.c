/* SPDX-License-Identifier: Apache-2.0 */
/* Asks the Hugging Face hub for a file's size, hash and commit with HEAD requests. */
#include "adapters/network/download/transfer.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/text.h"

#define MAX_REDIRECTS 8
#define MAX_VALUE     96

/* The headers of one response. For a large file it is a redirect to a storage server, and the
 * "linked" headers describe the file there. */
struct headers {
    char commit[MAX_VALUE];
    char etag[MAX_VALUE];
    char linked_etag[MAX_VALUE];
    char length[MAX_VALUE];
    char linked_size[MAX_VALUE];
};

/* If `line` is the header `name`, copy its value without blanks and quotes. */
static void take_header(const char *line, size_t size, const char *name, char value[MAX_VALUE])
{
    size_t from = strlen(name);
    if (size <= from || strncasecmp(line, name, from) != 0) {
        return;
    }
    size_t length = 0;
    for (size_t i = from; i < size && length + 1 < MAX_VALUE; i++) {
        if (line[i] > ' ' && line[i] != '"') {
            value[length++] = line[i];
        }
    }
    value[length] = 0;
}

static size_t read_header(char *line, size_t unit, size_t count, void *context)
{
    struct headers *headers = context;
    size_t size = unit * count;
    take_header(line, size, "x-repo-commit:", headers->commit);
    take_header(line, size, "etag:", headers->etag);
    take_header(line, size, "x-linked-etag:", headers->linked_etag);
    take_header(line, size, "content-length:", headers->length);
    take_header(line, size, "x-linked-size:", headers->linked_size);
    return size;
}

static void describe_file(const struct headers *headers, bool is_redirect,
                          const struct ica_hub_file *parts, struct ica_model_file *file)
{
    const char *etag = headers->linked_etag[0] ? headers->linked_etag : headers->etag;
    const char *size =
        headers->linked_size[0] || is_redirect ? headers->linked_size : headers->length;
    etag += strncmp(etag, "W/", 2) == 0 ? 2 : 0;
    file->sha256[0] = 0;
    if (ica_hub_is_hash(etag, ICA_SHA256_HEX_SIZE - 1)) { /* small files have git's SHA-1 */
        memcpy(file->sha256, etag, ICA_SHA256_HEX_SIZE);
    }
    if (!ica_text_parse_uint(size, 0, ICA_MAX_MODEL_FILE_BYTES, &file->size_bytes)) {
        file->size_bytes = 0;
    }
    ica_hub_pin_url(file, parts, headers->commit);
}

static CURLcode send_head(struct ica_transfer *transfer, struct headers *headers)
{
    CURLcode code = ica_transfer_open(transfer);
    CURL *curl = transfer->curl;
    code = code ? code : curl_easy_setopt(curl, CURLOPT_NOBODY, 1L);
    code = code ? code : curl_easy_setopt(curl, CURLOPT_FOLLOWLOCATION, 0L);
    code = code ? code : curl_easy_setopt(curl, CURLOPT_HEADERFUNCTION, read_header);
    code = code ? code : curl_easy_setopt(curl, CURLOPT_HEADERDATA, headers);
    return code ? code : curl_easy_perform(curl);
}

static enum ica_status explain(struct ica_transfer *transfer, CURLcode code, struct ica_error *err)
{
    enum ica_status status = ica_transfer_explain(transfer, code, err);
    if (transfer->http_status == 401 || transfer->http_status == 403) {
        status = ICA_EDENIED;
    } else if (transfer->http_status == 404) {
        status = ICA_ENOTFOUND;
    }
    if (err) {
        err->status = status;
    }
    return status;
}

/* Sets `*moved` and `transfer->url` if the hub redirects to itself, as for a renamed repository. */
static enum ica_status ask_once(struct ica_transfer *transfer, const struct ica_hub_file *parts,
                                struct ica_model_file *file, bool *moved, struct ica_error *err)
{
    struct headers headers = {0};
    char *next = NULL;
    CURLcode code = send_head(transfer, &headers);
    enum ica_status status = code ? explain(transfer, code, err) : ICA_OK;
    if (!status) {
        (void)curl_easy_getinfo(transfer->curl, CURLINFO_REDIRECT_URL, &next);
        describe_file(&headers, next != NULL, parts, file);
    }
    *moved = next && !headers.linked_size[0] && strlen(next) < sizeof transfer->url &&
             ica_hub_is_endpoint_url(&transfer->config->hub, next);
    if (*moved) {
        (void)snprintf(transfer->url, sizeof transfer->url, "%s", next);
    }
    ica_transfer_close(transfer);
    return status;
}

enum ica_status ica_hub_ask_metadata(struct ica_transfer *transfer,
                                     const struct ica_hub_file *parts, struct ica_model_file *file,
                                     struct ica_error *err)
{
    for (int i = 0; i <= MAX_REDIRECTS; i++) {
        bool moved = false;
        enum ica_status status = ask_once(transfer, parts, file, &moved, err);
        if (status || !moved) {
            return status;
        }
    }
    return ica_error_set(err, ICA_EUNAVAILABLE, "%.200s: too many redirects.", file->url);
}
