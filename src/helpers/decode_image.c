/* SPDX-License-Identifier: Apache-2.0 */
/* Helper: decodes one image after another in a sandbox; see adapters/decoding/sandboxed_decoder/.
 */
#include <malloc.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "adapters/decoding/lcms/lcms_colour.h"
#include "adapters/decoding/local_decoder/local_decoder.h"
#include "adapters/decoding/sandboxed_decoder/decode_messages.h"
#include "base/encoding.h"
#include "base/helper.h"
#include "helpers/limits.h"
#include "program/codecs/codecs.h"

#define SOCKET           STDIN_FILENO
#define SHARED_MEMORY_FD STDOUT_FILENO /* memory shared with the main program */
#define FIRST_UNUSED_FD  3             /* descriptors from here on were inherited by accident */
#define OWN_BYTES        (512u << 20)  /* address space for libraries and decoded pictures */
#define KEPT_HEAP_BYTES  (16 << 20)
#define CHUNK_BYTES      65536

static void receive(void *bytes, size_t size)
{
    if (!ica_message_receive(SOCKET, bytes, size)) {
        _exit(ICA_OK); /* the program is gone, or has no more images */
    }
}

static void send_message(const struct ica_worker_message *message)
{
    if (!ica_message_send(SOCKET, message, sizeof *message)) {
        _exit(ICA_OK);
    }
}

/* Replaces the function in base/helper.c: asks the main program, which already has the input file,
 * to run the helper. */
enum ica_status ica_helper_run(const char *name, const uint8_t *input, size_t size,
                               struct ica_buffer *output, struct ica_error *err)
{
    struct ica_worker_message need = {.event = ICA_WORKER_NEEDS_HELPER};
    struct ica_helper_result result;
    uint8_t chunk[CHUNK_BYTES];
    (void)input;
    (void)size;
    (void)snprintf(need.text, sizeof need.text, "%s", name);
    send_message(&need);
    receive(&result, sizeof result);
    enum ica_status status =
        result.status ? ica_error_set(err, result.status, "%s", result.text) : ICA_OK;
    while (result.size) {
        size_t n = result.size < sizeof chunk ? result.size : sizeof chunk;
        receive(chunk, n);
        status = status ? status : ica_buffer_append(output, chunk, n, err);
        result.size -= n;
    }
    return status;
}

static struct ica_decode_memory open_shared(void)
{
    struct stat st;
    void *bytes = fstat(SHARED_MEMORY_FD, &st) == 0
                      ? mmap(NULL, (size_t)st.st_size, PROT_READ | PROT_WRITE, MAP_SHARED,
                             SHARED_MEMORY_FD, 0)
                      : MAP_FAILED;
    if (bytes == MAP_FAILED) {
        _exit(ICA_ENOMEM);
    }
    (void)close(SHARED_MEMORY_FD);
    return (struct ica_decode_memory){bytes, (size_t)st.st_size};
}

static struct ica_decoder *open_decoder(const struct ica_decode_limits *limits)
{
    struct ica_colour *colour;
    struct ica_decoder *decoder;
    if (ica_lcms_colour_open(&colour, NULL) ||
        ica_local_decoder_open(&decoder, ica_codecs, ica_n_codecs, colour, limits, NULL)) {
        _exit(ICA_ENOMEM);
    }
    return decoder;
}

static void handle_request(struct ica_decoder *decoder, struct ica_decode_request *request,
                           struct ica_decode_memory shared)
{
    struct ica_worker_message message = {.event = ICA_WORKER_DONE};
    struct ica_decoded decoded = {0};
    struct ica_error err = {0};
    request->bytes = shared.bytes;
    enum ica_status status = ica_decoder_decode(decoder, request, &decoded, &err);
    enum ica_status flattened = ica_decoded_flatten(&decoded, shared, &message.decoded, &err);
    message.status = status ? status : flattened;
    memcpy(message.text, err.text, sizeof message.text);
    ica_decoded_clear(&decoded);
    send_message(&message);
}

int main(void)
{
    struct ica_decode_limits limits;
    struct ica_worker_message ready = {.event = ICA_WORKER_READY};
    closefrom(FIRST_UNUSED_FD);
    (void)mallopt(M_ARENA_MAX, 1);
    /* Everything is freed after each image. Getting those pages back from the kernel for the next
     * one would cost more than all the rest of the sandbox. */
    (void)mallopt(M_MMAP_THRESHOLD, KEPT_HEAP_BYTES);
    (void)mallopt(M_TRIM_THRESHOLD, KEPT_HEAP_BYTES);
    struct ica_decode_memory shared = open_shared();
    receive(&limits, sizeof limits);
    ica_helper_limit_memory(shared.size + limits.max_decode_bytes + OWN_BYTES);
    struct ica_decoder *decoder = open_decoder(&limits);
    ica_encoding_preload();
    ready.status = ica_sandbox_enter(ICA_SANDBOX_NO_FILES) ? ICA_OK : ICA_EUNAVAILABLE;
    send_message(&ready);
    for (;;) {
        struct ica_decode_request request;
        receive(&request, sizeof request);
        handle_request(decoder, &request, shared);
    }
}
