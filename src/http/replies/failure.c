/* SPDX-License-Identifier: Apache-2.0 */
/* Maps errors to HTTP replies. */
#include "http/replies/failure.h"

#include "base/log.h"
#include "http/server/server_paths.h"

static bool is_for_client(enum ica_status status)
{
    return status == ICA_EINVALID || status == ICA_ENOTFOUND || status == ICA_ETOOLARGE ||
           status == ICA_EBUSY || status == ICA_EQUOTA || status == ICA_ENOMEM ||
           status == ICA_EWITHHELD;
}

static void refuse_with_reason(struct ica_http_request *request, const struct ica_error *error)
{
    char text[ICA_MAX_ERROR_TEXT];
    if (ica_http_hide_paths_from(request, error->text, text)) {
        ica_log(ICA_LOG_ERROR, "http", "%s %s: %s", request->method, request->path, error->text);
    }
    ica_http_refuse(request, (unsigned)ica_status_http(error->status), 0, text);
}

void ica_http_refuse_failure(struct ica_http_request *request, const struct ica_error *error)
{
    if (is_for_client(error->status)) {
        refuse_with_reason(request, error);
        return;
    }
    ica_http_refuse(request, MHD_HTTP_INTERNAL_SERVER_ERROR, 0,
                    "Internal server error. Look up this request's id in the server's log.");
    request->problem.request_id = request->id;
    ica_log(ICA_LOG_ERROR, "http", "%s %s: %s", request->method, request->path, error->text);
}

enum MHD_Result ica_http_reply_failure(struct ica_http_request *request,
                                       const struct ica_error *error)
{
    ica_http_refuse_failure(request, error);
    return ica_http_reply_problem(request);
}
