/* SPDX-License-Identifier: Apache-2.0 */
/* The file's blocks are allocated before it is mapped, or a full disk would raise SIGBUS. */
#include "base/large_array.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/log.h"
#include "base/memory.h"
#include "base/process_memory.h"

#define SMALL_BYTES ((size_t)16 << 20)  /* not worth looking up the limit */
#define LARGE_BYTES ((size_t)128 << 20) /* large whatever the limit, which other programs share */
#define HEAP_PARTS  16 /* between the two, an array is large above this part of the limit */

struct ica_large_array ica_large_array_new(size_t n_rows, size_t dim)
{
    size_t bytes = 0;
    bool is_large = ica_size_multiply(n_rows, dim * sizeof(float), &bytes) && bytes > SMALL_BYTES &&
                    (bytes > LARGE_BYTES || bytes > ica_memory_limit() / HEAP_PARTS);
    return is_large
               ? ica_large_array_map(bytes)
               : (struct ica_large_array){.numbers = ica_array_new(n_rows, dim * sizeof(float))};
}

struct ica_large_array ica_large_array_map(size_t bytes)
{
    const char *folder = NULL;
    void *mapping = MAP_FAILED;
    int fd = ica_temporary_file_open(&folder);
    if (fd >= 0) {
        if (posix_fallocate(fd, 0, (off_t)bytes) == 0) {
            mapping = mmap(NULL, bytes, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
        }
        (void)close(fd);
    }
    if (mapping != MAP_FAILED) {
        return (struct ica_large_array){mapping, bytes};
    }
    ica_log(ICA_LOG_WARNING, "memory",
            "Cannot write %zu MB to %s (TMPDIR), so they stay in memory.", bytes / 1000000, folder);
    return (struct ica_large_array){.numbers = ica_array_new(bytes, 1)};
}

void ica_large_array_clear(struct ica_large_array *array)
{
    if (array->mapped_bytes > 0) {
        (void)munmap(array->numbers, array->mapped_bytes);
    } else {
        free(array->numbers);
    }
    *array = (struct ica_large_array){0};
}
