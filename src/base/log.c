/* SPDX-License-Identifier: Apache-2.0 */
/* The program's log on stderr. */
#include "base/log.h"

#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/buffer.h"
#include "base/text.h"
#include "base/trace.h"

#define MAX_EVENT_TEXT 1024
#define MAX_LINE_BYTES ((size_t)16 << 10)
#define TELL_AGAIN_S   60

static const char *const level_names[] = {
    [ICA_LOG_ERROR] = "error",
    [ICA_LOG_WARNING] = "warning",
    [ICA_LOG_INFO] = "info",
    [ICA_LOG_DEBUG] = "debug",
};

static _Atomic int threshold = ICA_LOG_WARNING;
static atomic_bool is_json;

void ica_log_set_level(enum ica_log_level level)
{
    atomic_store(&threshold, (int)level);
}

void ica_log_set_format(enum ica_log_format format)
{
    atomic_store(&is_json, format == ICA_LOG_JSON);
}

bool ica_log_is_due(atomic_long *told)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    long before = atomic_load(told);
    return (!before || now.tv_sec - before >= TELL_AGAIN_S) &&
           atomic_compare_exchange_strong(told, &before, (long)now.tv_sec);
}

struct event {
    enum ica_log_level level;
    const char *area;
    const struct ica_log_member *members; /* NULL: none */
    char text[MAX_EVENT_TEXT];
    char time[32];
};

/* ---- Lines -------------------------------------------------------------------------------------
 */

static void write_text(const struct event *event)
{
    const struct ica_trace *trace = ica_trace_current();
    /* One call, so that lines of several threads do not mix. */
    (void)fprintf(stderr, "%s %s %s: %s%s%s%s\n", event->time, level_names[event->level],
                  event->area, event->text, trace ? " (request " : "",
                  trace ? trace->request_id : "", trace ? ")" : "");
}

/* Append `,"name":"text"`. Returns whether there was memory. */
static bool append_member(struct ica_buffer *line, const char *name, const char *text)
{
    char *clean = ica_text_copy_utf8(text, strlen(text));
    bool good = clean && !ica_buffer_printf(line, NULL, ",\"%s\":\"", name);
    for (const char *c = clean; good && *c; c++) {
        bool is_special = *c == '"' || *c == '\\';
        good = (!is_special || !ica_buffer_append(line, "\\", 1, NULL)) &&
               !ica_buffer_append(line, c, 1, NULL);
    }
    free(clean);
    return good && !ica_buffer_append(line, "\"", 1, NULL);
}

static void write_json(const struct event *event)
{
    const struct ica_trace *trace = ica_trace_current();
    struct ica_buffer line = {.max_bytes = MAX_LINE_BYTES};
    bool good = !ica_buffer_printf(&line, NULL, "{\"time\":\"%s\"", event->time) &&
                append_member(&line, "level", level_names[event->level]) &&
                append_member(&line, "area", event->area) &&
                append_member(&line, "message", event->text);
    if (trace) {
        good = good && append_member(&line, "request_id", trace->request_id) &&
               append_member(&line, "trace_id", trace->trace_id) &&
               append_member(&line, "span_id", trace->span_id);
    }
    for (const struct ica_log_member *m = event->members; good && m && m->name; m++) {
        good = m->text ? append_member(&line, m->name, m->text)
                       : !ica_buffer_printf(&line, NULL, ",\"%s\":%.10g", m->name, m->number);
    }
    if (good && !ica_buffer_append_text(&line, "}\n", NULL)) {
        (void)fputs(ica_buffer_text(&line), stderr);
    }
    ica_buffer_clear(&line);
}

/* ---- Events ------------------------------------------------------------------------------------
 */

static bool is_wanted(enum ica_log_level level)
{
    return (int)level <= atomic_load(&threshold) && level != ICA_LOG_UNSET;
}

static void write_event(struct event *event, const char *format, va_list args)
    __attribute__((format(printf, 2, 0)));

static void write_event(struct event *event, const char *format, va_list args)
{
    (void)vsnprintf(event->text, sizeof event->text, format, args);
    for (char *c = event->text; *c; c++) {
        if ((unsigned char)*c < ' ' || *c == 0x7f) {
            *c = '?';
        }
    }
    struct tm utc;
    time_t now = time(NULL);
    if (gmtime_r(&now, &utc)) {
        (void)strftime(event->time, sizeof event->time, "%Y-%m-%dT%H:%M:%SZ", &utc);
    }
    (atomic_load(&is_json) ? write_json : write_text)(event);
}

void ica_log(enum ica_log_level level, const char *area, const char *format, ...)
{
    if (!is_wanted(level)) {
        return;
    }
    struct event event = {.level = level, .area = area};
    va_list args;
    va_start(args, format);
    write_event(&event, format, args);
    va_end(args);
}

void ica_log_members(enum ica_log_level level, const char *area,
                     const struct ica_log_member members[], const char *format, ...)
{
    if (!is_wanted(level)) {
        return;
    }
    struct event event = {.level = level, .area = area, .members = members};
    va_list args;
    va_start(args, format);
    write_event(&event, format, args);
    va_end(args);
}
