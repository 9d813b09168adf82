/* SPDX-License-Identifier: Apache-2.0 */
#include "application/runs/result_sheets.h"

#include "application/describing/group_sheets.h"
#include "application/runs/run_pictures.h"

enum ica_status ica_result_write_sheets(const struct ica_result *result,
                                        const struct ica_engine *engine,
                                        struct ica_file_source *files,
                                        const struct ica_monitor *monitor, struct ica_buffer *jpeg,
                                        struct ica_error *err)
{
    struct ica_run_pictures pictures;
    struct ica_pixels sheets = {0};
    ica_run_pictures_init(&pictures, engine, files, result, false);
    enum ica_status status = ica_result_draw_sheets(result, &pictures.base, monitor, &sheets, err);
    status = status ? status : engine->encoder->encode(&sheets, jpeg, err);
    ica_pixels_clear(&sheets);
    return status;
}
