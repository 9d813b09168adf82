/* SPDX-License-Identifier: Apache-2.0 */
/* Resource limits, input and exit status for the helper programs that decode images. */
#include "helpers/limits.h"

#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/cgroup.h"
#include "domain/image/image.h"

#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
#define SANITIZED
#elif defined(__has_feature)
#if __has_feature(address_sanitizer) || __has_feature(thread_sanitizer)
#define SANITIZED
#endif
#endif

/* A lower inherited limit is kept. */
static void limit(__rlimit_resource_t resource, rlim_t most)
{
    struct rlimit value;
    if (getrlimit(resource, &value) == 0 && value.rlim_cur < most) {
        most = value.rlim_cur;
    }
    value = (struct rlimit){.rlim_cur = most, .rlim_max = most};
    (void)setrlimit(resource, &value); /* if this is forbidden, the system's own limits apply */
}

void ica_helper_limit_memory(uint64_t bytes)
{
    limit(RLIMIT_CORE, 0);
#ifdef SANITIZED /* a sanitizer reserves terabytes */
    (void)bytes;
#else
    limit(RLIMIT_AS, bytes);
#endif
}

void ica_helper_limit(unsigned seconds)
{
    (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
    limit(RLIMIT_CPU, seconds);
    ica_helper_limit_memory(ICA_DEFAULT_MAX_DECODE_BYTES);
}

struct ica_helper_input ica_helper_begin(unsigned seconds, enum ica_sandbox_files files)
{
    ica_helper_limit(seconds);
    ica_helper_limit_memory(ica_cgroup_decoder_bytes("", ICA_DEFAULT_MAX_DECODE_BYTES));
    struct stat st;
    struct ica_helper_input input = {0};
    void *bytes = fstat(STDIN_FILENO, &st) == 0 && st.st_size > 0
                      ? mmap(NULL, (size_t)st.st_size, PROT_READ, MAP_PRIVATE, STDIN_FILENO, 0)
                      : MAP_FAILED;
    if (bytes == MAP_FAILED) {
        ica_helper_fail(ICA_EIO, "The file cannot be read.");
    }
    input.bytes = bytes;
    input.size = (size_t)st.st_size;
    (void)ica_sandbox_enter(files); /* without kernel support, the limits still apply */
    return input;
}

void ica_helper_fail(enum ica_status status, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)vprintf(format, arguments);
    va_end(arguments);
    (void)fflush(stdout);
    _exit((int)status);
}

/* Skips the libraries' exit handlers. */
void ica_helper_end(void)
{
    _exit(fflush(stdout) == 0 ? ICA_OK : ICA_EIO);
}
