/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and sets the switch of any analyser. Both functions close `queries`, which is NULL if the
 * request has been refused. */
#ifndef ICA_HTTP_COLLECTIONS_ANALYSIS_SWITCH_H
#define ICA_HTTP_COLLECTIONS_ANALYSIS_SWITCH_H

#include "application/collections/analysis/analysis.h"
#include "http/collections/collection_request.h"

struct ica_http_analysis {
    struct ica_analyser *analyser;
    enum ica_analysis_state state;
    struct ica_queue_progress progress; /* all zero while it is off */
};

/* False if the request is refused. */
bool ica_http_analysis_read(struct ica_http_request *request,
                            struct ica_collection_queries *queries, const char *name,
                            struct ica_http_analysis *out);

/* The body has `mode` if the analyser's plan has modes, and else `enabled` and `shared`. After the
 * change, `reply` answers with the new state. */
enum MHD_Result
ica_http_analysis_switch_reply(struct ica_http_request *request,
                               struct ica_collection_queries *queries, const char *name,
                               enum MHD_Result (*reply)(struct ica_http_request *request));

#endif
