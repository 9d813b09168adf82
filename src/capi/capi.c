/* SPDX-License-Identifier: Apache-2.0 */
/* The C API's version, and the error and progress reporting that its functions share. */
#include "capi/capi.h"

static_assert(sizeof((struct icai_error *)0)->text == ICA_MAX_ERROR_TEXT, "any sentence fits");

const char *icai_version(void)
{
    return ICA_VERSION;
}

int ica_capi_finish(enum ica_status status, const struct ica_error *reason, struct icai_error *err)
{
    int code = ica_status_exit(status);
    if (err) {
        err->code = code;
        memcpy(err->text, reason->text, sizeof err->text);
    }
    return code;
}

static bool on_progress(void *context, const char *stage, size_t done, size_t total)
{
    const struct icai_monitor *caller = context;
    return !caller->step || caller->step(caller->context, stage, done, total);
}

void ica_capi_monitor_init(struct ica_capi_monitor *monitor, const struct icai_monitor *caller)
{
    monitor->caller = caller ? *caller : (struct icai_monitor){0};
    monitor->base = (struct ica_monitor){.step = on_progress, .context = &monitor->caller};
}
