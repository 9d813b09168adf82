/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: the JPEG XL helper, run in this process. Instead of exiting it jumps back here, and
 * the resources that it left open are freed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <jxl/decode.h>

#include "domain/image/image.h"
#include "helpers/limits.h"

#define MAX_KEPT 16

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static struct ica_helper_input fuzzed;
static jmp_buf ended;
static void *kept_blocks[MAX_KEPT];
static void *kept_decoders[MAX_KEPT];

/* Replace `before` with `now` in the list; NULL marks a free slot. */
static void *replace(void *list[MAX_KEPT], const void *before, void *now)
{
    size_t i = 0;
    while (list[i] != before) {
        if (++i == MAX_KEPT) {
            abort();
        }
    }
    list[i] = now;
    return now;
}

static void *resize(void *block, size_t size)
{
    void *before = block;
    void *now = realloc(block, size);
    return now ? replace(kept_blocks, before, now) : NULL;
}

static void release(void *block)
{
    (void)replace(kept_blocks, block, NULL);
    free(block);
}

static JxlDecoder *open_kept(void)
{
    return replace(kept_decoders, NULL, JxlDecoderCreate(NULL));
}

static void close_kept(JxlDecoder *decoder)
{
    (void)replace(kept_decoders, decoder, NULL);
    JxlDecoderDestroy(decoder);
}

struct ica_helper_input ica_helper_begin(unsigned seconds, enum ica_sandbox_files files)
{
    (void)seconds;
    (void)files;
    return fuzzed;
}

void ica_helper_fail(enum ica_status status, const char *format, ...)
{
    if (status == ICA_OK || !*format) {
        abort();
    }
    longjmp(ended, 1);
}

void ica_helper_end(void)
{
    longjmp(ended, 1);
}

/* The helper itself; small pictures are enough, and keep it fast. */
#undef ICA_DEFAULT_MAX_PIXELS
#define ICA_DEFAULT_MAX_PIXELS     (1 << 16)
#define malloc(size)               replace(kept_blocks, NULL, malloc(size))
#define calloc(count, size)        replace(kept_blocks, NULL, calloc(count, size))
#define realloc(block, size)       resize(block, size)
#define free(block)                release(block)
#define JxlDecoderCreate(manager)  open_kept()
#define JxlDecoderDestroy(decoder) close_kept(decoder)
#define main                       decode_jxl
int decode_jxl(void);
#include "helpers/decode_jxl.c"
#undef free
#undef JxlDecoderDestroy

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static bool is_quiet;
    is_quiet = is_quiet || freopen("/dev/null", "w", stdout);
    fuzzed = (struct ica_helper_input){.bytes = data, .size = size};
    if (setjmp(ended) == 0) {
        (void)decode_jxl();
    }
    for (size_t i = 0; i < MAX_KEPT; i++) {
        free(kept_blocks[i]);
        kept_blocks[i] = NULL;
        JxlDecoderDestroy(kept_decoders[i]);
        kept_decoders[i] = NULL;
    }
    return 0;
}
