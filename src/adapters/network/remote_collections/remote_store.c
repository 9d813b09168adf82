/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/network/remote_collections/remote_store.h"

#include <stdio.h>

enum ica_status ica_remote_ask(struct ica_collection_store *self, const char *method,
                               const char *path, json_t *body, int64_t revision, json_t **answer,
                               struct ica_error *err)
{
    const struct ica_api_request request = {
        .method = method, .path = path, .body = body, .revision = revision};
    return ica_api_client_ask(((struct ica_remote_store *)self)->client, &request, answer, err);
}

enum ica_status ica_remote_get(struct ica_collection_store *self, const char *id, const char *rest,
                               json_t **answer, struct ica_error *err)
{
    char path[ICA_MAX_REMOTE_ADDRESS + 64];
    (void)snprintf(path, sizeof path, "/v1/collections/%s%s", id, rest);
    return ica_remote_ask(self, "GET", path, NULL, 0, answer, err);
}

int64_t ica_remote_number(const json_t *json, const char *name)
{
    const json_t *value = json_object_get(json, name);
    return json_is_integer(value) ? json_integer_value(value) : -1;
}

const char *ica_remote_text(const json_t *json, const char *name)
{
    const char *text = json_string_value(json_object_get(json, name));
    return text ? text : "";
}

enum ica_status ica_remote_visit_pages(struct ica_collection_store *self, const char *id,
                                       const char *rest, const char *list_name,
                                       ica_visit_remote *visit, void *context,
                                       struct ica_error *err)
{
    char cursor[ICA_MAX_REMOTE_ADDRESS / 2] = "";
    enum ica_status status;
    do {
        char path[ICA_MAX_REMOTE_ADDRESS];
        json_t *answer = NULL;
        (void)snprintf(path, sizeof path, "%s%s%s", rest, *cursor ? "&cursor=" : "", cursor);
        status = ica_remote_get(self, id, path, &answer, err);
        const json_t *elements = json_object_get(answer, list_name);
        for (size_t i = 0; i < json_array_size(elements) && !status; i++) {
            status = visit(context, json_array_get(elements, i), err);
        }
        (void)snprintf(cursor, sizeof cursor, "%s", ica_remote_text(answer, "next"));
        json_decref(answer);
    } while (!status && *cursor);
    return status;
}

enum ica_status ica_remote_refuse(const struct ica_collection_store *self, struct ica_error *err)
{
    return ica_error_set(
        err, ICA_EUNAVAILABLE,
        "This needs the images' vectors, which stay at %.200s: use the page there, "
        "or run the command on that machine.",
        self->path);
}
