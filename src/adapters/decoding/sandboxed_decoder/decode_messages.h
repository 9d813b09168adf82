/* SPDX-License-Identifier: Apache-2.0 */
/* What the program and a process that decodes for it (a worker) tell one another over a socket.
 *
 * The program sends struct ica_decode_limits once, which the worker answers by a message, then one
 * struct ica_decode_request after another. Both see the same room of memory: there the worker finds
 * the file, and puts its pixels in the file's place. A worker may have been taken over by a file:
 * what it says is checked like a file's header. */
#ifndef ICA_ADAPTERS_DECODING_SANDBOXED_DECODER_DECODE_MESSAGES_H
#define ICA_ADAPTERS_DECODING_SANDBOXED_DECODER_DECODE_MESSAGES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "ports/decoder.h"

#define ICA_DECODE_WORKER "decode-image" /* the program that a worker runs, a helper */

/* The room holds any answer. Memory that nobody writes to costs nothing. */
#define ICA_MAX_DECODED_BYTES (UINT64_C(1) << 29)

struct ica_decode_room {
    uint8_t *bytes;
    size_t size;
};

struct ica_side_lengths {
    uint32_t width;
    uint32_t height;
};

/* struct ica_decoded, as numbers whose every value can be looked at. The pixels are in the room,
 * one behind the other: model, thumbnail, miniature, and then the notes. */
struct ica_flat_decoded {
    char format[16];
    uint32_t foreign;
    uint32_t incomplete;
    uint32_t is_from_preview;
    uint32_t orientation;
    struct ica_side_lengths stored;
    char taken_at[ICA_TAKEN_AT_SIZE];
    uint32_t date_kind;
    char utc_offset[ICA_UTC_OFFSET_SIZE];
    char camera[ICA_CAMERA_SIZE];
    char lens[ICA_LENS_SIZE];
    double latitude; /* both 0: not known */
    double longitude;
    int32_t rating;
    uint32_t traits;
    struct ica_side_lengths model;
    struct ica_side_lengths thumbnail;
    struct ica_side_lengths miniature;
    int8_t colours[2][ICA_MINIATURE_COLOURS][ICA_MINIATURE_COLOURS];
    uint8_t quality_scores[ICA_N_FAULTS];
    uint64_t notes_bytes;
};

enum ica_worker_event {
    ICA_WORKER_READY,        /* the status is ICA_OK if it is in its sandbox */
    ICA_WORKER_DONE,         /* with the request */
    ICA_WORKER_NEEDS_HELPER, /* `text` names the one that is to read the request's file; the answer
                                is struct ica_helper_result and what the helper made */
};

struct ica_worker_message {
    uint32_t event;
    uint32_t status;
    char text[ICA_MAX_ERROR_TEXT]; /* of a failure */
    struct ica_flat_decoded decoded;
};

struct ica_helper_result {
    enum ica_status status;
    char text[ICA_MAX_ERROR_TEXT]; /* of a failure */
    size_t size;                   /* of the file that follows */
};

/* Send or receive all the bytes. False, and errno says why, if the other end is gone (0) or says
 * nothing for longer than the socket allows (EAGAIN). */
bool ica_message_send(int socket, const void *bytes, size_t size);
bool ica_message_receive(int socket, void *bytes, size_t size);

/* Put a result into the room and the message. ICA_ETOOLARGE. */
enum ica_status ica_decoded_flatten(const struct ica_decoded *decoded, struct ica_decode_room room,
                                    struct ica_flat_decoded *flat, struct ica_error *err);

/* Make a result of a worker's message and of the room; only what was found out of the file's header
 * if the message tells of a failure, whose status is returned. ICA_ECORRUPT if the message cannot
 * be the answer to the request, ICA_ENOMEM. */
enum ica_status ica_decoded_take(const struct ica_worker_message *message,
                                 const struct ica_decode_request *request,
                                 struct ica_decode_room room, struct ica_decoded *out,
                                 struct ica_error *err);

#endif
