/* SPDX-License-Identifier: Apache-2.0 */
#include "http/server/client_monitor.h"

static bool step(void *context, const char *stage, size_t done, size_t total)
{
    struct ica_http_request *request = context;
    (void)stage;
    (void)done;
    (void)total;
    return !atomic_load(&request->service->shared->closing) &&
           ica_http_exchange_is_wanted(&request->exchange);
}

struct ica_monitor ica_http_client_monitor(struct ica_http_request *request)
{
    return (struct ica_monitor){.step = step, .context = request};
}
