/* SPDX-License-Identifier: Apache-2.0 */
/* Reads API keys from a file or the environment. They are never option values, because any local
 * user can read a command line. */
#ifndef ICA_CLI_SECRET_H
#define ICA_CLI_SECRET_H

#include "base/buffer.h"
#include "base/error.h"

/* Where a key is looked for. */
struct ica_secret_source {
    const char *option;   /* "--openai-key-file", for messages */
    const char *file;     /* the option's value; "" = not given */
    const char *variable; /* environment variable to fall back on */
};

/* Read the key into `out`, which is empty if there is none. Error messages never contain it. Fails
 * with ICA_EINVALID (malformed key) or a file error. Clear `out` even on failure. */
enum ica_status ica_secret_read(const struct ica_secret_source *source, struct ica_buffer *out,
                                struct ica_error *err) ICA_MUST_CHECK;

/* Wipe the key from memory and free it. */
void ica_secret_clear(struct ica_buffer *secret);

#endif
