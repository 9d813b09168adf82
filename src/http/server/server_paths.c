/* SPDX-License-Identifier: Apache-2.0 */
/* Redacts the server's file paths and database URLs from error messages for clients. */
#include "http/server/server_paths.h"

#include <string.h>

#define HIDDEN_PATH "(a file of the server)"
#define HIDDEN_URL  "(address hidden)" /* replaces a database URL */
#define API_PREFIX  "/v1/"
#define MAX_QUOTED  200 /* bytes of a path that messages quote */

/* The length of the store's folder, with its slash, if `text` begins with it; else 0. */
static size_t match_store(const struct ica_http_service *service, const char *text)
{
    if (!service->config.collections) {
        return 0;
    }
    const char *path = ica_collections_config(service->config.collections)->store->path;
    const char *slash = strrchr(path, '/');
    size_t length = slash ? (size_t)(slash - path) + 1 : 0;
    length = length < MAX_QUOTED ? length : MAX_QUOTED;
    return strncmp(text, path, length) == 0 ? length : 0;
}

/* The length of the path that `text` begins with; 0 if it begins with none that is hidden. */
static size_t match_path(const struct ica_http_service *service, enum ica_http_hidden hidden,
                         const char *text)
{
    size_t length = match_store(service, text);
    if (!length && (hidden != ICA_HTTP_HIDE_ALL || *text != '/' ||
                    strncmp(text, API_PREFIX, strlen(API_PREFIX)) == 0)) {
        return 0;
    }
    /* A path may contain spaces, so it extends through the word with the last slash before ": ". */
    const char *reason = strstr(text + length, ": ");
    const char *slash = memrchr(text + length, '/',
                                reason ? (size_t)(reason - text) - length : strlen(text + length));
    length = slash ? (size_t)(slash - text) : length;
    length += strcspn(text + length, " \"");
    while (strchr(".,:;)", text[length - 1])) {
        length--;
    }
    return length > 1 ? length : 0;
}

bool ica_http_hide_paths(const struct ica_http_service *service, enum ica_http_hidden hidden,
                         const char *text, char out[ICA_MAX_ERROR_TEXT])
{
    bool found = false;
    size_t used = 0;
    for (const char *at = text; *at && used + 1 < ICA_MAX_ERROR_TEXT;) {
        bool begins_word = at == text || strchr(" \"(", at[-1]);
        size_t length = begins_word ? match_path(service, hidden, at) : 0;
        const char *placeholder = memmem(at, length, "://", 3) ? HIDDEN_URL : HIDDEN_PATH;
        size_t n = length ? strlen(placeholder) : 1;
        if (used + n >= ICA_MAX_ERROR_TEXT) {
            break;
        }
        memcpy(out + used, length ? placeholder : at, n);
        used += n;
        at += length ? length : 1;
        found |= length > 0;
    }
    out[used] = 0;
    return found;
}

bool ica_http_hide_paths_from(const struct ica_http_request *request, const char *text,
                              char out[ICA_MAX_ERROR_TEXT])
{
    bool is_admin = request->caller.rights == ICA_RIGHTS_ADMIN;
    return ica_http_hide_paths(request->service, is_admin ? ICA_HTTP_HIDE_STORE : ICA_HTTP_HIDE_ALL,
                               text, out);
}
