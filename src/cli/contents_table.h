/* SPDX-License-Identifier: Apache-2.0 */
/* A table of contents for the terminal: each theme, with as many of its groups as fit beside it. */
#ifndef ICA_CLI_CONTENTS_TABLE_H
#define ICA_CLI_CONTENTS_TABLE_H

#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"
#include "cli/console.h"

struct ica_contents_entry {
    const char *theme;
    const char *name;
    size_t n_images;
    int64_t number; /* the group's number in commands; negative if it has none */
};

/* Append the table. The entries of a theme must be adjacent; this sorts them, the largest first. */
enum ica_status ica_contents_table_write(struct ica_contents_entry entries[], size_t n,
                                         const struct ica_console *console, struct ica_buffer *out,
                                         struct ica_error *err) ICA_MUST_CHECK;

#endif
