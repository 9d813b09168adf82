/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the image decoder, either in this process or in sandboxed workers. */
#include "adapters/decoding/lcms/lcms_colour.h"
#include "adapters/decoding/local_decoder/local_decoder.h"
#include "adapters/decoding/sandboxed_decoder/sandboxed_decoder.h"
#include "base/cgroup.h"
#include "base/log.h"
#include "program/codecs/codecs.h"
#include "program/program.h"

#define MAX_SECONDS 60 /* CPU time per image, as for raw files; a typical photo takes 1 s */

#define NO_FILTER                                                                                  \
    "The kernel does not allow seccomp, which blocks the decoders' file and network access."

static enum ica_status open_sandbox(struct program *program, const struct ica_settings *settings,
                                    const struct ica_decode_limits *limits, size_t n_threads,
                                    struct ica_error *err)
{
    const struct ica_sandbox_config config = {
        .limits = *limits,
        .max_file_bytes = (size_t)settings->max_file_size_bytes,
        .n_workers = ica_cgroup_n_decoders("", n_threads),
        .max_seconds = MAX_SECONDS,
    };
    bool closed;
    enum ica_status status = ica_sandboxed_decoder_open(&program->decoder, &closed, &config, err);
    if (status || closed) {
        return status;
    }
    if (settings->sandbox == ICA_SANDBOX_ON) {
        return ica_error_set(err, ICA_EUNAVAILABLE, NO_FILTER);
    }
    ica_log(ICA_LOG_WARNING, "decode", NO_FILTER " They still run in separate processes.");
    return ICA_OK;
}

enum ica_status ica_program_open_decoder(struct program *program,
                                         const struct ica_settings *settings, size_t n_threads,
                                         struct ica_error *err)
{
    const struct ica_decode_limits limits = {
        .max_pixels = settings->max_pixels,
        .max_decode_bytes = ica_cgroup_decoder_bytes("", ICA_DEFAULT_MAX_DECODE_BYTES),
    };
    if (settings->sandbox != ICA_SANDBOX_OFF) {
        struct ica_error reason = {0};
        enum ica_status status = open_sandbox(program, settings, &limits, n_threads, &reason);
        if (!status || settings->sandbox == ICA_SANDBOX_ON) {
            return status ? ica_error_set(err, status, "%s", reason.text) : ICA_OK;
        }
        ica_log(ICA_LOG_WARNING, "decode", "images are decoded without a sandbox: %s", reason.text);
    }
    enum ica_status status = ica_lcms_colour_open(&program->colour, err);
    return status ? status
                  : ica_local_decoder_open(&program->decoder, ica_codecs, ica_n_codecs,
                                           program->colour, &limits, err);
}
