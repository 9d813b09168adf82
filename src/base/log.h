/* SPDX-License-Identifier: Apache-2.0 */
/* The program's log: one line per event on stderr, as `time level area: text` or as a JSON object.
 * Lines written while serving a request identify that request (trace.h). Thread-safe. */
#ifndef ICA_BASE_LOG_H
#define ICA_BASE_LOG_H

#include <stdatomic.h>

enum ica_log_level {
    ICA_LOG_UNSET,
    ICA_LOG_ERROR,
    ICA_LOG_WARNING,
    ICA_LOG_INFO,
    ICA_LOG_DEBUG,
};

enum ica_log_format {
    ICA_LOG_TEXT,
    ICA_LOG_JSON,
};

/* A structured field of a log event. */
struct ica_log_member {
    const char *name;
    const char *text; /* NULL: the value is `number` */
    double number;
};

/* Drop events above `level`; ICA_LOG_WARNING until set. Call before threads start. */
void ica_log_set_level(enum ica_log_level level);

/* ICA_LOG_TEXT until set. Call before threads start. */
void ica_log_set_format(enum ica_log_format format);

/* Write one event. `area` is the folder or use case it comes from. Control characters in the
 * formatted text are replaced, so that file names from outside cannot forge lines. */
void ica_log(enum ica_log_level level, const char *area, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Like ica_log(), with extra fields for the JSON format. A NULL name ends `members`. */
void ica_log_members(enum ica_log_level level, const char *area,
                     const struct ica_log_member members[], const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* Rate limit for a frequent message: true at most once a minute. `*told` holds that message's state
 * and starts at 0. */
bool ica_log_is_due(atomic_long *told);

#endif
