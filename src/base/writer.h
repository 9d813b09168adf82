/* SPDX-License-Identifier: Apache-2.0 */
/* Appends text to a buffer in many steps, and checks for failure once, at the end. */
#ifndef ICA_BASE_WRITER_H
#define ICA_BASE_WRITER_H

#include "base/buffer.h"

struct ica_writer {
    struct ica_buffer *buffer; /* borrowed */
    struct ica_error *err;
    enum ica_status status; /* the first failure; nothing is written after it */
};

/* A writer that lives until the end of the block. */
#define ICA_WRITER(buffer, err) (&(struct ica_writer){buffer, err, ICA_OK})

/* Evaluate `call`, which returns a status, unless the writer has failed already. */
#define ICA_WRITE_WITH(writer, call)                                                               \
    ((void)((writer)->status = (writer)->status ? (writer)->status : (call)))

void ica_write(struct ica_writer *out, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

void ica_write_text(struct ica_writer *out, const char *text);

void ica_write_bytes(struct ica_writer *out, const void *bytes, size_t size);

/* One field of a CSV file, as ica_csv_append_field() writes it. */
void ica_write_csv_field(struct ica_writer *out, const char *text);

#endif
