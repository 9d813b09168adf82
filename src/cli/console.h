/* SPDX-License-Identifier: Apache-2.0 */
/* Terminal output: its capabilities, and safe printing of untrusted text. */
#ifndef ICA_CLI_CONSOLE_H
#define ICA_CLI_CONSOLE_H

#include <stddef.h>
#include <stdio.h>

#include "base/text.h"
#include "base/writer.h"

#define ICA_CONSOLE_BOLD  "\033[1m"
#define ICA_CONSOLE_DIM   "\033[2m"
#define ICA_CONSOLE_PLAIN "\033[0m"

/* What one output stream can show. */
struct ica_console {
    size_t columns;
    bool is_terminal;
    bool colours; /* a terminal, and NO_COLOR (no-color.org) is not set */
};

/* Choose the character set; once, at the start. */
void ica_console_start(void);

struct ica_console ica_console_of(FILE *stream);

/* How many columns a UTF-8 text takes, wide and combining characters considered. */
size_t ica_text_columns(const char *text);

/* Append `text`, truncated to `columns` with an ellipsis. Terminal control characters become
 * U+FFFD. */
enum ica_status ica_console_append(struct ica_buffer *out, const char *text, size_t columns,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* ica_console_append() for a writer. A cell is padded to `columns`, and a line gets a newline. */
void ica_write_cut(struct ica_writer *out, const char *text, size_t columns);
void ica_write_cell(struct ica_writer *out, const char *text, size_t columns);
void ica_write_line(struct ica_writer *out, const char *text, size_t columns);

/* Write trusted ASCII text and a newline, wrapped between columns `indent` and `columns`. The
 * first line must already be indented. */
void ica_write_wrapped(struct ica_writer *out, const char *words, int indent, size_t columns);

/* Print "image-cluster-ai: ..." on stderr, sanitised as by ica_console_append(). */
void ica_complain(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* Report the words that a text search did not understand, if there are any. */
void ica_warn_of_unknown_words(char *const words[], size_t n);

struct ica_search_filters;

/* Say on standard error which dates and places a search has understood. */
void ica_note_search_filters(const struct ica_search_filters *filters);

/* Write the text to stdout and check that it got there. */
enum ica_status ica_console_print(const struct ica_buffer *text,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_console_print(), for a formatted text. */
enum ica_status ica_say(struct ica_error *err, const char *format, ...) ICA_MUST_CHECK
    __attribute__((format(printf, 2, 3)));

/* A writer with a buffer of its own, for ica_console_finish() in the same block. */
#define ICA_OUTPUT(err) ICA_WRITER(&(struct ica_buffer){.max_bytes = (size_t)1 << 30}, err)

/* Print the writer's text, unless the writer or `status` has a failure, and clear the buffer. */
enum ica_status ica_console_finish(struct ica_writer *out, enum ica_status status) ICA_MUST_CHECK;

/* Print machine-readable output. It is unchanged, except on a terminal, where it is sanitised as by
 * ica_console_append() but keeps its newlines. */
enum ica_status ica_console_print_data(const struct ica_buffer *text,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_console_finish(), for machine-readable output. */
enum ica_status ica_console_finish_data(struct ica_writer *out,
                                        enum ica_status status) ICA_MUST_CHECK;

#endif
