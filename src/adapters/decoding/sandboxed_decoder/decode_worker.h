/* SPDX-License-Identifier: Apache-2.0 */
/* One process that decodes image after image for this one. Not thread-safe. */
#ifndef ICA_ADAPTERS_DECODING_SANDBOXED_DECODER_DECODE_WORKER_H
#define ICA_ADAPTERS_DECODING_SANDBOXED_DECODER_DECODE_WORKER_H

#include <sys/types.h>

#include "adapters/decoding/sandboxed_decoder/decode_messages.h"
#include "adapters/decoding/sandboxed_decoder/sandboxed_decoder.h"

/* All zero while there is no process. */
struct ica_decode_worker {
    pid_t pid;
    int socket;
    struct ica_decode_room room;
};

/* Start the process, without waiting until it is ready. ICA_EUNAVAILABLE, ICA_ENOMEM. */
enum ica_status ica_decode_worker_start(struct ica_decode_worker *worker,
                                        const struct ica_sandbox_config *config,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Wait until the process is ready, once; `*closed` says whether it is in its sandbox. */
enum ica_status ica_decode_worker_greet(struct ica_decode_worker *worker, bool *closed,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* As the decoder port says. What ends the process costs this image alone: there is none then. */
enum ica_status ica_decode_worker_decode(struct ica_decode_worker *worker,
                                         const struct ica_sandbox_config *config,
                                         const struct ica_decode_request *request,
                                         struct ica_decoded *out, struct ica_error *err);

/* Whether there is a process, as far as anybody knows. */
bool ica_decode_worker_is_alive(struct ica_decode_worker *worker);

/* End the process, if there is one, and return to all zero. */
void ica_decode_worker_stop(struct ica_decode_worker *worker);

#endif
