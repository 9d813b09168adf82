/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the image decoders and their sandbox. */
#include <stdio.h>

#include "adapters/codecs/jpeg/jpeg_codec.h"
#include "adapters/decoding/sandboxed_decoder/sandboxed_decoder.h"
#include "base/helper.h"
#include "base/memory.h"
#include "domain/image/format.h"
#include "domain/model_fingerprint.h"
#include "program/doctor/checks.h"

#define SIDE            64
#define MAX_JPEG_BYTES  ((size_t)64 << 10)
#define MAX_SECONDS     10
#define MAX_TITLE_BYTES 256

static void check_formats(struct ica_checkup *checkup)
{
    char titles[MAX_TITLE_BYTES] = "";
    size_t length = 0;
    for (const struct ica_format *format = ica_formats; format->name; format++) {
        if (format->use == ICA_FORMAT_READ && length < sizeof titles) {
            length += (size_t)snprintf(titles + length, sizeof titles - length, "%s%s",
                                       length ? ", " : "", format->title);
        }
    }
    ica_checkup_add(checkup, "formats", ICA_CHECK_OK, "%s", titles);
}

static void check_helpers(struct ica_checkup *checkup)
{
    static const struct {
        const char *name;
        const char *reads;
        const char *package;
    } helpers[] = {{"develop-raw", "Raw photos without a large embedded JPEG", "libraw-dev"},
                   {"decode-jxl", "JPEG XL images", "libjxl-dev"},
                   {"draw-svg", "SVG drawings", "librsvg2-dev"}};
    for (size_t i = 0; i < ICA_ARRAY_LEN(helpers); i++) {
        if (!ica_helper_exists(helpers[i].name)) {
            ica_checkup_add(checkup, "formats", ICA_CHECK_NOTE,
                            "%s cannot be read because the helper %s is missing. Install %s and "
                            "rebuild, or reinstall the whole package.",
                            helpers[i].reads, helpers[i].name, helpers[i].package);
        }
    }
}

/* Decode a test image in the sandbox. `*closed` is set if the decoder is fully isolated. */
static enum ica_status try_sandbox(bool *closed, struct ica_error *err)
{
    static const struct ica_sandbox_config config = {
        .limits = {.max_pixels = SIDE * SIDE, .max_decode_bytes = ICA_DEFAULT_MAX_DECODE_BYTES},
        .max_file_bytes = MAX_JPEG_BYTES,
        .n_workers = 1,
        .max_seconds = MAX_SECONDS,
    };
    struct ica_pixels picture = {0};
    struct ica_buffer jpeg = {.max_bytes = MAX_JPEG_BYTES};
    struct ica_decoder *decoder = NULL;
    struct ica_decoded decoded = {0};
    enum ica_status status = ica_proof_picture(SIDE, &picture, err);
    status = status ? status : ica_jpeg_encoder.encode(&picture, &jpeg, err);
    ica_pixels_clear(&picture);
    if (!status) {
        status = ica_sandboxed_decoder_open(&decoder, closed, &config, err);
    }
    if (!status) {
        const struct ica_decode_request request = {
            .bytes = jpeg.data,
            .size_bytes = jpeg.size,
            .crop = {.short_side = SIDE, .size = SIDE},
        };
        status = ica_decoder_decode(decoder, &request, &decoded, err);
    }
    ica_decoded_clear(&decoded);
    ica_decoder_destroy(decoder);
    ica_buffer_clear(&jpeg);
    return status;
}

/* A missing sandbox is a problem only if it is required: the server would not start. */
static void check_sandbox(const struct ica_settings *settings, struct ica_checkup *checkup)
{
    struct ica_error err = {0};
    bool closed = false;
    bool is_needed = settings->sandbox == ICA_SANDBOX_ON;
    enum ica_check_state state = is_needed ? ICA_CHECK_PROBLEM : ICA_CHECK_NOTE;
    if (try_sandbox(&closed, &err)) {
        ica_checkup_add(checkup, "sandbox", state, "Decoding in the sandbox failed: %s", err.text);
    } else if (!closed) {
        ica_checkup_add(checkup, "sandbox", state,
                        "Decoders can access files and the network because the kernel or container "
                        "forbids system call filters: allow seccomp.");
    } else {
        ica_checkup_add(checkup, "sandbox", ICA_CHECK_OK,
                        "decoded a test image without file or network access");
    }
}

void ica_check_decoders(const struct ica_settings *settings, struct ica_checkup *checkup)
{
    check_formats(checkup);
    check_helpers(checkup);
    check_sandbox(settings, checkup);
}
