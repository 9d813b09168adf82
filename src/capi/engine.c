/* SPDX-License-Identifier: Apache-2.0 */
#include <stdlib.h>

#include "base/log.h"
#include "capi/capi.h"

int icai_engine_open(struct icai_engine **out, const char *const options[], struct icai_error *err)
{
    struct ica_error reason = {0};
    struct icai_engine *engine = calloc(1, sizeof *engine);
    enum ica_status status =
        engine ? ica_capi_settings_read(&engine->settings, ICA_CAPI_ENGINE, options, &reason)
               : ica_error_nomem(&reason, "the engine");
    if (!status) {
        ica_log_set_level((enum ica_log_level)engine->settings.base.log_level); /* process-wide */
        status = ica_program_open_engine(&engine->program.base, &engine->settings.base,
                                         &engine->ports, &reason);
    }
    if (status) {
        icai_engine_close(engine);
        engine = NULL;
    }
    *out = engine;
    return ica_capi_finish(status, &reason, err);
}

void icai_engine_close(struct icai_engine *engine)
{
    if (engine) {
        ica_program_close_engine(&engine->program);
        ica_capi_settings_clear(&engine->settings);
        free(engine);
    }
}
