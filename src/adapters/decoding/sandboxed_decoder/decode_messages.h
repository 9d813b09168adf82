/* SPDX-License-Identifier: Apache-2.0 */
/* The socket protocol between the program and a decoding process (a worker).
 *
 * The program sends struct ica_decode_limits once, which the worker acknowledges, then one struct
 * ica_decode_request at a time. The worker reads the file from shared memory and
 * overwrites it with the pixels. A malicious file may have compromised the worker, so its messages
 * are validated like a file's header. */
#ifndef ICA_ADAPTERS_DECODING_SANDBOXED_DECODER_DECODE_MESSAGES_H
#define ICA_ADAPTERS_DECODING_SANDBOXED_DECODER_DECODE_MESSAGES_H

#include <stddef.h>
#include <stdint.h>

#include "ports/decoder.h"

#define ICA_DECODE_WORKER "decode-image" /* the helper program that a worker runs */

/* Shared memory large enough for any result. Untouched pages cost nothing. */
#define ICA_MAX_DECODED_BYTES (UINT64_C(1) << 29)

struct ica_decode_memory {
    uint8_t *bytes;
    size_t size;
};

struct ica_side_lengths {
    uint32_t width;
    uint32_t height;
};

/* struct ica_decoded in types for which any bit pattern is safe to read. Shared memory holds, in
 * order: the models' inputs, the thumbnail, the miniature (a tiny copy for comparing
 * near-duplicates) and the notes. */
struct ica_flat_decoded {
    char format[16];
    uint32_t foreign;
    uint32_t incomplete;
    uint32_t is_from_preview;
    uint32_t orientation;
    struct ica_side_lengths stored;
    char taken_at[ICA_TAKEN_AT_SIZE];
    uint8_t facts[sizeof(struct ica_photo_facts)]; /* a place of 0, 0 is none */
    struct ica_side_lengths model;
    struct ica_side_lengths second_model;
    struct ica_side_lengths thumbnail;
    struct ica_side_lengths miniature;
    int8_t colours[2][ICA_MINIATURE_COLOURS][ICA_MINIATURE_COLOURS];
    uint8_t quality_scores[ICA_N_FAULTS];
    uint64_t notes_bytes;
};

enum ica_worker_event {
    ICA_WORKER_READY, /* the status is ICA_OK if the worker is sandboxed */
    ICA_WORKER_DONE,  /* the request is finished */
    /* `text` names the helper program that must read the file; the reply is struct
     * ica_helper_result, then the helper's output */
    ICA_WORKER_NEEDS_HELPER,
};

struct ica_worker_message {
    uint32_t event;
    uint32_t status;
    char text[ICA_MAX_ERROR_TEXT]; /* error message */
    struct ica_flat_decoded decoded;
};

struct ica_helper_result {
    enum ica_status status;
    char text[ICA_MAX_ERROR_TEXT]; /* error message */
    size_t size;                   /* bytes of output that follow */
};

/* Send or receive all the bytes. False if the peer has closed the socket (errno is 0) or the socket
 * times out (EAGAIN). */
bool ica_message_send(int socket, const void *bytes, size_t size);
bool ica_message_receive(int socket, void *bytes, size_t size);

/* Serialise a result into shared memory and `flat`. Fails with ICA_ETOOLARGE. */
enum ica_status ica_decoded_flatten(const struct ica_decoded *decoded,
                                    struct ica_decode_memory shared, struct ica_flat_decoded *flat,
                                    struct ica_error *err);

/* Build a result from a worker's message and the shared memory. If the message reports a failure,
 * return its status and fill in only the header information. Fails with ICA_ECORRUPT if the message
 * does not match the request, or ICA_ENOMEM. */
enum ica_status ica_decoded_take(const struct ica_worker_message *message,
                                 const struct ica_decode_request *request,
                                 struct ica_decode_memory shared, struct ica_decoded *out,
                                 struct ica_error *err);

#endif
