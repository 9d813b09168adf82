/* SPDX-License-Identifier: Apache-2.0 */
/* Included before each file that the static analyser reads. It sees one file at a time, so it would
 * assume that `return ica_error_set(err, ICA_EIO, ...)` can report success. These macros state what
 * the error functions return. */
#ifndef ICA_TESTS_STYLE_ANALYZER_MODEL_H
#define ICA_TESTS_STYLE_ANALYZER_MODEL_H

#include "base/error.h"
#include "base/file_io.h"

#define RETURNING_STATUS(function, err, status, ...)                                               \
    ({                                                                                             \
        const enum ica_status returned_ = (status);                                                \
        function(err, returned_, __VA_ARGS__);                                                     \
        returned_;                                                                                 \
    })

static inline enum ica_status assume_failure(enum ica_status status)
{
    if (status == ICA_OK) {
        __builtin_unreachable();
    }
    return status;
}

#define ica_error_set_errno(...)    assume_failure(ica_error_set_errno(__VA_ARGS__))
#define ica_error_set(...)          RETURNING_STATUS(ica_error_set, __VA_ARGS__)
#define ica_error_prefix(...)       RETURNING_STATUS(ica_error_prefix, __VA_ARGS__)
#define ica_error_nomem(...)        (ica_error_nomem(__VA_ARGS__), ICA_ENOMEM)
#define ica_error_newer_format(...) (ica_error_newer_format(__VA_ARGS__), ICA_EUNAVAILABLE)

#endif
