/* SPDX-License-Identifier: Apache-2.0 */
/* Spills a large run's miniatures (tiny copies for confirming near-duplicates) to disk. */
#include "application/runs/miniature_file.h"

#include <stdlib.h>
#include <unistd.h>

#include "base/file_io.h"

static bool read_samples(const struct ica_miniature_source *self, uint64_t place, uint8_t *samples,
                         size_t size)
{
    const struct ica_miniature_file *file = (const struct ica_miniature_file *)self;
    return pread(file->fd, samples, size, (off_t)place) == (ssize_t)size;
}

void ica_miniature_file_open(struct ica_miniature_file *file)
{
    const char *folder;
    int fd = ica_temporary_file_open(&folder);
    file->base.read = read_samples;
    file->fd = fd > 0 ? fd : 0;
}

void ica_miniature_file_put(struct ica_miniature_file *file, struct ica_miniature *miniature)
{
    size_t size = ica_miniature_size(miniature);
    if (!file->fd || !miniature->samples) {
        return;
    }
    uint64_t place = atomic_fetch_add(&file->size, size);
    if (pwrite(file->fd, miniature->samples, size, (off_t)place) == (ssize_t)size) {
        free(miniature->samples);
        miniature->samples = NULL;
        miniature->shelf = &file->base;
        miniature->place = place;
    }
}

void ica_miniature_file_close(struct ica_miniature_file *file)
{
    if (file->fd) {
        (void)close(file->fd);
    }
    file->fd = 0;
    atomic_store(&file->size, 0);
}
