/* SPDX-License-Identifier: Apache-2.0 */
/* Appends text to a buffer in many steps, and checks for failure once, at the end. */
#include "base/writer.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/csv_field.h"

void ica_write(struct ica_writer *out, const char *format, ...)
{
    char *text = NULL;
    va_list args;
    va_start(args, format);
    int length = vasprintf(&text, format, args);
    va_end(args);
    if (length < 0) {
        ICA_WRITE_WITH(out, ica_error_nomem(out->err, "a text"));
        return;
    }
    ica_write_bytes(out, text, (size_t)length);
    free(text);
}

void ica_write_text(struct ica_writer *out, const char *text)
{
    ICA_WRITE_WITH(out, ica_buffer_append_text(out->buffer, text, out->err));
}

void ica_write_bytes(struct ica_writer *out, const void *bytes, size_t size)
{
    ICA_WRITE_WITH(out, ica_buffer_append(out->buffer, bytes, size, out->err));
}

void ica_write_csv_field(struct ica_writer *out, const char *text)
{
    ICA_WRITE_WITH(out, ica_csv_append_field(out->buffer, text, out->err));
}
