/* SPDX-License-Identifier: Apache-2.0 */
/* Helpers for fuzz targets. Each source file has one target, and its top comment states the
 * invariant that must hold for any input. */
#ifndef ICA_TESTS_FUZZ_FUZZ_H
#define ICA_TESTS_FUZZ_FUZZ_H

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#define ICA_FUZZ_PATH_BYTES 32

/* Called by libFuzzer. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* Abort unless the condition holds; libFuzzer then saves the input. */
static inline void ica_fuzz_check(bool condition)
{
    if (!condition) {
        abort();
    }
}

/* An in-memory file with these bytes, for parsers that take a path. The caller closes it. */
static inline int ica_fuzz_file(const uint8_t *data, size_t size, char path[ICA_FUZZ_PATH_BYTES])
{
    int file = memfd_create("fuzz", MFD_CLOEXEC);
    ica_fuzz_check(file >= 0 && write(file, data, size) == (ssize_t)size);
    (void)snprintf(path, ICA_FUZZ_PATH_BYTES, "/proc/self/fd/%d", file);
    return file;
}

#endif
