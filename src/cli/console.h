/* SPDX-License-Identifier: Apache-2.0 */
/* Terminal output: its capabilities, and safe printing of untrusted text. */
#ifndef ICA_CLI_CONSOLE_H
#define ICA_CLI_CONSOLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#include "base/buffer.h"
#include "base/error.h"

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

/* Append trusted ASCII text and a newline, wrapped between columns `indent` and `columns`. The
 * first line must already be indented. */
enum ica_status ica_console_append_wrapped(struct ica_buffer *out, const char *words, int indent,
                                           size_t columns, struct ica_error *err) ICA_MUST_CHECK;

/* Print "image-cluster-ai: ..." on stderr, sanitised as by ica_console_append(). */
void ica_complain(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* The ending of a regular noun after the count `n`. */
static inline const char *ica_plural(size_t n)
{
    return n == 1 ? "" : "s";
}

/* Report the words that a text search did not understand, if there are any. */
void ica_warn_of_unknown_words(char *const words[], size_t n);

struct ica_search_filters;

/* Say on standard error which dates and places a search has understood. */
void ica_note_search_filters(const struct ica_search_filters *filters);

/* Write the text to stdout and check that it got there. */
enum ica_status ica_console_print(const struct ica_buffer *text,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Print machine-readable output. It is unchanged, except on a terminal, where it is sanitised as by
 * ica_console_append() but keeps its newlines. */
enum ica_status ica_console_print_data(const struct ica_buffer *text,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
