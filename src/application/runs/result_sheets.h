/* SPDX-License-Identifier: Apache-2.0 */
/* A result's contact sheets as the file that every interface gives out. */
#ifndef ICA_APPLICATION_RUNS_RESULT_SHEETS_H
#define ICA_APPLICATION_RUNS_RESULT_SHEETS_H

#include "application/runs/run.h"

#define ICA_MAX_SHEETS_BYTES ((size_t)128 << 20)

/* Append the picture of ica_result_draw_sheets() to `jpeg`, and fail like it. An image that `files`
 * no longer has is left out. */
enum ica_status ica_result_write_sheets(const struct ica_result *result,
                                        const struct ica_engine *engine,
                                        struct ica_file_source *files,
                                        const struct ica_monitor *monitor, struct ica_buffer *jpeg,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
