/* SPDX-License-Identifier: Apache-2.0 */
/* The decoder port in worker processes without file or network access. If a file crashes or hangs
 * its decoder, only that image fails. */
#ifndef ICA_ADAPTERS_DECODING_SANDBOXED_DECODER_SANDBOXED_DECODER_H
#define ICA_ADAPTERS_DECODING_SANDBOXED_DECODER_SANDBOXED_DECODER_H

#include <stddef.h>

#include "ports/decoder.h"

struct ica_sandbox_config {
    struct ica_decode_limits limits;
    size_t max_file_bytes; /* larger files are refused */
    size_t n_workers;      /* images that are decoded at once; others wait */
    unsigned max_seconds;  /* processor time limit per image */
};

/* Start the workers. On success, release `*out` with ica_decoder_destroy(). `*is_sandboxed` says
 * whether the kernel supports the sandbox; without it, crashes are still isolated. Fails with
 * ICA_EUNAVAILABLE (the worker program is missing) or ICA_ENOMEM. */
enum ica_status ica_sandboxed_decoder_open(struct ica_decoder **out, bool *is_sandboxed,
                                           const struct ica_sandbox_config *config,
                                           struct ica_error *err) ICA_MUST_CHECK;

#endif
