/* SPDX-License-Identifier: Apache-2.0 */
#include "http/collections/analysis_switch.h"

#include "http/replies/failure.h"
#include "http/replies/reply.h"
#include "http/request/body_members.h"
#include "http/request/request.h"

bool ica_http_analysis_read(struct ica_http_request *request,
                            struct ica_collection_queries *queries, const char *name,
                            struct ica_http_analysis *out)
{
    struct ica_collections *collections = request->service->config.collections;
    struct ica_error error = {0};
    *out = (struct ica_http_analysis){
        .analyser = ica_engine_analyser(ica_collections_config(collections)->engine, name)};
    if (!queries) {
        return false;
    }
    enum ica_status status =
        out->analyser
            ? queries->ops->analysis_state(queries, name, &out->state, &error)
            : ica_error_set(&error, ICA_EUNAVAILABLE, "This program cannot analyse %s.", name);
    ica_collection_queries_close(queries);
    if (!status && out->state) {
        status = ica_analysis_progress(collections, ica_http_path_part(&request->parts, "id"),
                                       out->analyser, &out->progress, &error);
    }
    if (status) {
        ica_http_refuse_failure(request, &error);
    }
    return !status;
}

/* Flags that the body leaves out stay as they are. */
static bool read_body(struct ica_http_request *request, const struct ica_choice modes[], int *state)
{
    struct ica_http_members members = ica_http_members_of(request);
    if (modes) {
        ica_http_members_require(&members, "mode");
        (void)ica_http_member_word(&members, "mode", modes, state);
    } else {
        bool is_on = *state != ICA_ANALYSIS_OFF;
        bool is_shared = *state == ICA_ANALYSIS_SHARED;
        (void)ica_http_member_flag(&members, "enabled", &is_on);
        (void)ica_http_member_flag(&members, "shared", &is_shared);
        *state = !is_on ? ICA_ANALYSIS_OFF : is_shared ? ICA_ANALYSIS_SHARED : ICA_ANALYSIS_PRIVATE;
    }
    return ica_http_members_end(&members);
}

enum MHD_Result
ica_http_analysis_switch_reply(struct ica_http_request *request,
                               struct ica_collection_queries *queries, const char *name,
                               enum MHD_Result (*reply)(struct ica_http_request *request))
{
    struct ica_http_analysis now;
    bool is_read = ica_http_analysis_read(request, queries, name, &now);
    int state = (int)now.state;
    if (!is_read || !read_body(request, now.analyser->plan->modes, &state)) {
        return ica_http_reply_problem(request);
    }
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    struct ica_error error = {0};
    enum ica_status status = ica_analysis_switch(
        request->service->config.collections, ica_http_path_part(&request->parts, "id"), name,
        (enum ica_analysis_state)state, request->caller.rights >= ICA_RIGHTS_ADMIN, &monitor,
        &error);
    if (status == ICA_EUNAVAILABLE) {
        return ica_http_reply_refusal(request, MHD_HTTP_CONFLICT, error.text);
    }
    return status ? ica_http_reply_collection_failure(request, &error) : reply(request);
}
