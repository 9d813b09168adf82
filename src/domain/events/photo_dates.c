/* SPDX-License-Identifier: Apache-2.0 */
/* Collects the paths and captures of photos, from which the missing dates are inferred. */
#include "domain/events/photo_dates.h"

#include <stdlib.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/collection/collection.h"
#include "domain/events/albums.h"
#include "domain/events/period.h"

enum ica_status ica_photo_dates_add(struct ica_photo_dates *self, int64_t id, const char *path,
                                    const struct ica_image_info *info, struct ica_error *err)
{
    size_t n = self->n + 1;
    char *copy = ica_text_copy(path);
    if (!copy || !ICA_RESERVE(self->ids, self->capacities[0], n) ||
        !ICA_RESERVE(self->captures, self->capacities[1], n) ||
        !ICA_RESERVE(self->paths, self->capacities[2], n)) {
        free(copy);
        return ica_error_nomem(err, "the dates of the images");
    }
    self->ids[self->n] = id;
    self->captures[self->n] = ica_capture_of(info);
    self->paths[self->n++] = copy;
    return ICA_OK;
}

static void free_paths(struct ica_photo_dates *self)
{
    ica_texts_free(self->paths, self->n);
    self->paths = NULL;
}

static size_t count_dated(const struct ica_photo_dates *self)
{
    size_t n = 0;
    for (size_t i = 0; i < self->n; i++) {
        n += ica_capture_is_dated(&self->captures[i]);
    }
    return n;
}

enum ica_status ica_photo_dates_infer(struct ica_photo_dates *self, struct ica_error *err)
{
    size_t n_own = count_dated(self);
    enum ica_status status = ica_albums_find(self->captures, (const char *const *)self->paths,
                                             self->n, &self->albums, err);
    if (!status) {
        self->n_inferred = count_dated(self) - n_own;
        free_paths(self);
    }
    return status;
}

struct ica_capture ica_photo_dates_find(const struct ica_photo_dates *self, int64_t id)
{
    size_t at = ica_number_find(self->ids, self->n, id);
    return at == SIZE_MAX ? (struct ica_capture){0} : self->captures[at];
}

void ica_photo_dates_clear(struct ica_photo_dates *self)
{
    free_paths(self);
    free(self->ids);
    free(self->captures);
    ica_scratch_clear(&self->albums);
    *self = (struct ica_photo_dates){0};
}

void ica_capture_write_date(const struct ica_capture *capture, char out[ICA_TAKEN_AT_SIZE])
{
    ica_clock_write(capture->clock_s, true, out);
    out[capture->has_date ? ica_date_length(capture->precision) : 0] = '\0';
}

int ica_captures_by_date(const void *captures, size_t a, size_t b)
{
    const struct ica_capture *x = (const struct ica_capture *)captures + a;
    const struct ica_capture *y = (const struct ica_capture *)captures + b;
    if (x->has_date != y->has_date) {
        return y->has_date - x->has_date;
    }
    int64_t later_s = ica_capture_time_s(x) - ica_capture_time_s(y);
    return later_s ? (later_s > 0) - (later_s < 0)
                   : (x->file_order > y->file_order) - (x->file_order < y->file_order);
}
