/* SPDX-License-Identifier: Apache-2.0 */
/* A child process that decodes images one at a time, through shared memory. Not
 * thread-safe. */
#ifndef ICA_ADAPTERS_DECODING_SANDBOXED_DECODER_DECODE_WORKER_H
#define ICA_ADAPTERS_DECODING_SANDBOXED_DECODER_DECODE_WORKER_H

#include <sys/types.h>

#include "adapters/decoding/sandboxed_decoder/decode_messages.h"
#include "adapters/decoding/sandboxed_decoder/sandboxed_decoder.h"

/* All zero while there is no process. */
struct ica_decode_worker {
    pid_t pid;
    int socket;
    struct ica_decode_memory shared;
};

/* Start the process, without waiting until it is ready. ICA_EUNAVAILABLE, ICA_ENOMEM. */
enum ica_status ica_decode_worker_start(struct ica_decode_worker *worker,
                                        const struct ica_sandbox_config *config,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Wait until the process is ready; call once. `*is_sandboxed` says whether it is sandboxed. */
enum ica_status ica_decode_worker_greet(struct ica_decode_worker *worker, bool *is_sandboxed,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* The decoder port's `decode`. If the process dies, only this image fails, and the worker is left
 * without a process. */
enum ica_status ica_decode_worker_decode(struct ica_decode_worker *worker,
                                         const struct ica_sandbox_config *config,
                                         const struct ica_decode_request *request,
                                         struct ica_decoded *out, struct ica_error *err);

/* Whether the process was started and is not known to have died. */
bool ica_decode_worker_is_alive(struct ica_decode_worker *worker);

/* End the process, if there is one, and return to all zero. */
void ica_decode_worker_stop(struct ica_decode_worker *worker);

#endif
