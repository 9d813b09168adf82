/* SPDX-License-Identifier: Apache-2.0 */
/* Reads user-edited text files, in the encodings of encoding.h and with any line ending. Errors
 * give the line number. */
#ifndef ICA_BASE_TEXT_FILE_H
#define ICA_BASE_TEXT_FILE_H

#include <stddef.h>

#include "base/buffer.h"
#include "base/error.h"

/* Read a text file into the empty `out` and apply ica_text_decode(). Also fails like
 * ica_file_read(). */
enum ica_status ica_text_file_read(const char *path, struct ica_buffer *out,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Replace a file's bytes with UTF-8 that has '\n' line endings, and no byte order mark or 0 bytes.
 * Fails with ICA_EINVALID if the file is not text (the message begins with the line number), or
 * ICA_ENOMEM. */
enum ica_status ica_text_decode(struct ica_buffer *text, struct ica_error *err) ICA_MUST_CHECK;

/* Line iterator. Modifies the text. */
struct ica_text_lines {
    char *rest;
    size_t number; /* 1-based number of the line last returned */
};

/* The next line, trimmed; NULL at the end. Skips empty lines and those that begin with '#'. */
char *ica_text_lines_next(struct ica_text_lines *lines);

/* Strip surrounding blanks, enclosing quotes and a trailing comment from a value, in place. A
 * comment begins with a '#' between blanks, so "#7" is part of the value, as is anything in
 * quotes. */
char *ica_text_value(char *text);

#endif
