/* SPDX-License-Identifier: Apache-2.0 */
/* GET /v1/folders: browse the server's folders, to choose one for a collection. */
#include <errno.h>
#include <stdlib.h>

#include "base/file_io.h"
#include "http/collections/collection_request.h"
#include "http/replies/failure.h"
#include "http/replies/json_reply.h"
#include "http/request/parameters.h"
#include "http/routes/handlers.h"
#include "support/files/folder_overview.h"

static const struct ica_option path_option = {.name = "path", .type = ICA_OPTION_TEXT};

/* NULL when memory is short. */
static json_t *count_json(const char *key, const char *path, struct ica_image_count count)
{
    char text[ICA_SHOWN_PATH_SIZE];
    return ica_folder_path_show(path, text)
               ? json_pack("{s:s, s:I, s:b}", key, text, "images", (json_int_t)count.n, "partial",
                           count.is_partial)
               : NULL;
}

static enum ica_status append_folder(void *list, const char *name, struct ica_image_count count,
                                     struct ica_error *err)
{
    return json_array_append_new(list, count_json("name", name, count))
               ? ica_error_nomem(err, "the answer")
               : ICA_OK;
}

enum MHD_Result ica_http_folders_reply(struct ica_http_request *request)
{
    const char *wanted = NULL;
    char named[PATH_MAX];
    char path[PATH_MAX];
    if (!ica_http_parameters_read(request, &path_option, 1, &wanted) ||
        !ica_http_has_collections(request)) {
        return ica_http_reply_problem(request);
    }
    if (!wanted) {
        ica_pictures_folder(named);
    }
    wanted = wanted ? ica_folder_path_find(wanted, named) : named;
    struct ica_error error = {0};
    struct ica_image_count total = {0};
    json_t *folders = json_array();
    enum ica_status status = realpath(wanted, path)
                                 ? ica_folder_overview(path, append_folder, folders, &total, &error)
                                 : ica_error_set_errno(&error, errno);
    json_t *answer = status ? NULL : count_json("path", path, total);
    if (json_object_set_new(answer, "folders", folders) == 0) {
        return ica_http_reply_value(request, answer);
    }
    json_decref(answer);
    if (!status || status == ICA_ENOMEM) {
        (void)ica_error_nomem(&error, "the answer");
        return ica_http_reply_failure(request, &error);
    }
    return ica_http_reply_refusal(request, MHD_HTTP_NOT_FOUND, error.text);
}
