/* SPDX-License-Identifier: Apache-2.0 */
/* Decoder port in processes of their own, which can reach neither files nor the network. A file
 * that crashes its decoder, or keeps it busy, costs that image alone. */
#ifndef ICA_ADAPTERS_DECODING_SANDBOXED_DECODER_SANDBOXED_DECODER_H
#define ICA_ADAPTERS_DECODING_SANDBOXED_DECODER_SANDBOXED_DECODER_H

#include <stdbool.h>
#include <stddef.h>

#include "ports/decoder.h"

struct ica_sandbox_config {
    struct ica_decode_limits limits;
    size_t max_file_bytes; /* larger files are refused */
    size_t n_workers;      /* images that are decoded at once; others wait */
    unsigned max_seconds;  /* of processor time, for an image */
};

/* Start the processes. On success `*out` must be released with ica_decoder_destroy(), and `*closed`
 * says whether the kernel lets them give up files and network; if not, a crash is still theirs
 * alone. ICA_EUNAVAILABLE if the program for them is missing, ICA_ENOMEM. */
enum ica_status ica_sandboxed_decoder_open(struct ica_decoder **out, bool *closed,
                                           const struct ica_sandbox_config *config,
                                           struct ica_error *err) ICA_MUST_CHECK;

#endif
