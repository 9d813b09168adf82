/* SPDX-License-Identifier: Apache-2.0 */
/* libtiff's I/O callbacks for a file in memory, and the choice of the main image's directory. Raw
 * photos and maps often begin with a thumbnail. */
#include "adapters/codecs/tiff/tiff_reader.h"

#include <pthread.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/log.h"

#define MAX_MESSAGE     1024 /* what the library's interface prescribes */
#define MAX_DIRECTORIES 64

static tmsize_t read_bytes(thandle_t handle, void *to, tmsize_t size)
{
    struct ica_tiff_source *source = handle;
    size_t left = source->size - source->position;
    size_t count = size < 0 ? 0 : (size_t)size < left ? (size_t)size : left;
    memcpy(to, source->bytes + source->position, count);
    source->position += count;
    return (tmsize_t)count;
}

static tmsize_t write_nothing(thandle_t handle, void *from, tmsize_t size)
{
    (void)handle, (void)from, (void)size;
    return 0;
}

static toff_t seek(thandle_t handle, toff_t offset, int whence)
{
    struct ica_tiff_source *source = handle;
    toff_t base = whence == SEEK_CUR ? source->position : whence == SEEK_END ? source->size : 0;
    toff_t target = base + offset;
    source->position = target > source->size ? source->size : (size_t)target;
    return source->position;
}

static int close_nothing(thandle_t handle)
{
    (void)handle;
    return 0;
}

static toff_t get_size(thandle_t handle)
{
    const struct ica_tiff_source *source = handle;
    return source->size;
}

/* The library only reads what it maps here, for the file is opened with "r". */
static int map(thandle_t handle, void **base, toff_t *size)
{
    const struct ica_tiff_source *source = handle;
    *base = (void *)(uintptr_t)source->bytes;
    *size = source->size;
    return 1;
}

static void unmap(thandle_t handle, void *base, toff_t size)
{
    (void)handle, (void)base, (void)size;
}

__attribute__((format(printf, 2, 0))) static void log_event(const char *module, const char *format,
                                                            va_list args)
{
    char text[MAX_MESSAGE];
    (void)vsnprintf(text, sizeof text, format, args);
    ica_log(ICA_LOG_DEBUG, "tiff", "%s: %s", module ? module : "", text);
}

/* The library's handlers belong to the whole process. */
static void set_handlers(void)
{
    (void)TIFFSetErrorHandler(log_event);
    (void)TIFFSetWarningHandler(log_event);
}

/* Whether the directory holds a reduced-resolution image or a mask. */
static bool is_reduced_or_mask(TIFF *tiff)
{
    uint32_t kind = 0;
    uint16_t old_kind = 0;
    (void)TIFFGetField(tiff, TIFFTAG_SUBFILETYPE, &kind);
    (void)TIFFGetField(tiff, TIFFTAG_OSUBFILETYPE, &old_kind);
    return (kind & (FILETYPE_REDUCEDIMAGE | FILETYPE_MASK)) || old_kind == OFILETYPE_REDUCEDIMAGE;
}

static bool select_main_image(TIFF *tiff)
{
    for (int i = 0; i < MAX_DIRECTORIES && is_reduced_or_mask(tiff); i++) {
        if (!TIFFReadDirectory(tiff)) {
            return TIFFSetDirectory(tiff, 0);
        }
    }
    return true;
}

TIFF *ica_tiff_open(struct ica_tiff_source *source, struct ica_error *err)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    (void)pthread_once(&once, set_handlers);
    TIFF *tiff = TIFFClientOpen("image", "r", source, read_bytes, write_nothing, seek,
                                close_nothing, get_size, map, unmap);
    if (tiff && !select_main_image(tiff)) {
        TIFFClose(tiff);
        tiff = NULL;
    }
    if (!tiff) {
        (void)ica_error_set(err, ICA_ECORRUPT, "The TIFF data is damaged or truncated.");
    }
    return tiff;
}
