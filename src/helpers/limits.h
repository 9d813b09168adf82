/* SPDX-License-Identifier: Apache-2.0 */
/* Shared by all helper programs: resource limits, input and exit status (see base/helper.h). */
#ifndef ICA_HELPERS_LIMITS_H
#define ICA_HELPERS_LIMITS_H

#include <stddef.h>
#include <stdint.h>

#include "base/status.h"
#include "support/sandbox/sandbox.h"

struct ica_helper_input {
    const uint8_t *bytes;
    size_t size;
};

/* Call first. From then on the process dies after `seconds` of processor time or when the main
 * program exits, is limited to the memory of ica_cgroup_decoder_bytes(), and can access only
 * `files`. Stricter inherited limits still apply. */
struct ica_helper_input ica_helper_begin(unsigned seconds, enum ica_sandbox_files files);

/* Only the limits of ica_helper_begin(), for a tool such as ffmpeg. It gets 1.5 GiB in any cgroup,
 * because the limit counts address space, of which its libraries take much. */
void ica_helper_limit(unsigned seconds);

/* For a long-lived process: only limit memory to `bytes` and disable core dumps. */
void ica_helper_limit_memory(uint64_t bytes);

/* Exit with an error message for the user. */
_Noreturn void ica_helper_fail(enum ica_status status, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Exit successfully, after the result was written to standard output. */
_Noreturn void ica_helper_end(void);

#endif
