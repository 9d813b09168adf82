/* SPDX-License-Identifier: Apache-2.0 */
#include "application/runs/kept_pictures.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/log.h"

struct entry {
    char sha256[ICA_SHA256_TEXT_SIZE];
    int orientation; /* a sidecar may turn one of two identical files */
    uint32_t height; /* 0 if the picture could not be written */
    size_t offset;
    size_t room; /* bytes */
};

struct ica_kept_pictures {
    pthread_mutex_t mutex;
    int fd;
    size_t file_bytes;
    bool has_warned;
    size_t limit;
    size_t n;
    struct entry entries[]; /* ascending */
};

struct ica_kept_pictures *ica_kept_pictures_new(size_t limit)
{
    const char *folder = NULL;
    struct ica_kept_pictures *self = calloc(1, sizeof *self + limit * sizeof(struct entry));
    if (!self || pthread_mutex_init(&self->mutex, NULL)) {
        free(self);
        return NULL;
    }
    self->fd = ica_temporary_file_open(&folder);
    self->limit = limit;
    return self;
}

/* Whether the image has an entry. `*at` is where it is, or where it belongs. */
static bool find(const struct ica_kept_pictures *self, const struct ica_result_image *image,
                 size_t *at)
{
    *at = 0;
    for (size_t end = self->n; *at < end;) {
        size_t middle = (*at + end) / 2;
        int order = strcmp(image->sha256, self->entries[middle].sha256);
        order = order ? order : (int)image->info.orientation - self->entries[middle].orientation;
        if (order == 0) {
            *at = middle;
            return true;
        }
        *at = order > 0 ? middle + 1 : *at;
        end = order > 0 ? end : middle;
    }
    return false;
}

/* A picture overwrites the one that it displaces, so the file does not grow with the stream. */
static void insert(struct ica_kept_pictures *self, size_t at, const struct ica_result_image *image,
                   const struct ica_pixels *picture)
{
    size_t size = picture->height * ica_pixels_row_bytes(picture);
    struct entry entry = self->n == self->limit ? self->entries[--self->n] : (struct entry){0};
    if (entry.room < size) {
        entry = (struct entry){.offset = self->file_bytes, .room = size};
        self->file_bytes += size;
    }
    bool is_written =
        pwrite(self->fd, picture->samples, size, (off_t)entry.offset) == (ssize_t)size;
    if (!is_written && !self->has_warned) {
        self->has_warned = true;
        ica_log(ICA_LOG_WARNING, "runs",
                "Cannot write to the temporary folder (TMPDIR), so SigLIP sees only the images "
                "that can be read again.");
    }
    memcpy(entry.sha256, image->sha256, sizeof entry.sha256);
    entry.orientation = (int)image->info.orientation;
    entry.height = is_written ? picture->height : 0;
    memmove(&self->entries[at + 1], &self->entries[at], (self->n++ - at) * sizeof entry);
    self->entries[at] = entry;
}

void ica_kept_pictures_offer(struct ica_kept_pictures *self, const struct ica_result_image *image,
                             const struct ica_pixels *picture)
{
    size_t at = 0;
    (void)pthread_mutex_lock(&self->mutex);
    if (!find(self, image, &at) && at < self->limit) {
        insert(self, at, image, picture);
    }
    (void)pthread_mutex_unlock(&self->mutex);
}

bool ica_kept_pictures_left_out(const struct ica_kept_pictures *self,
                                const struct ica_result_image *image)
{
    size_t at = 0;
    return self && !find(self, image, &at) && at == self->limit;
}

bool ica_kept_pictures_read(const struct ica_kept_pictures *self,
                            const struct ica_result_image *image, uint32_t width,
                            struct ica_pixels *out)
{
    size_t at = 0;
    if (self && find(self, image, &at) && self->entries[at].height > 0 &&
        !ica_pixels_init(out, width, self->entries[at].height, ICA_PIXELS_RGB, NULL)) {
        size_t size = out->height * ica_pixels_row_bytes(out);
        if (pread(self->fd, out->samples, size, (off_t)self->entries[at].offset) == (ssize_t)size) {
            return true;
        }
        ica_pixels_clear(out);
    }
    return false;
}

void ica_kept_pictures_free(struct ica_kept_pictures *self)
{
    if (self) {
        if (self->fd >= 0) {
            (void)close(self->fd);
        }
        (void)pthread_mutex_destroy(&self->mutex);
        free(self);
    }
}
