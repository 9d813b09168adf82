/* SPDX-License-Identifier: Apache-2.0 */
/* Looks up precomputed text embeddings. A file is little-endian: `struct head`; a float centre for
 * each dimension; a float step for each; then the rows, sorted by key. A row is its key (the first
 * 16 hexadecimal digits of the text's SHA-256) and one int8 level per dimension. A value is centre
 * + level * step. */
#include "adapters/stores/vector_files/precomputed_vectors.h"

#include <limits.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buffer.h"
#include "base/file_io.h"
#include "base/log.h"

#define MAX_FILE_BYTES ((size_t)16 << 20)
#define KEY_DIGITS     16
#define HASH_DIGITS    (ICA_SHA256_TEXT_SIZE - 1)

struct head {
    char magic[8]; /* "ICATEXT1" */
    uint32_t n_rows;
    uint32_t dim;
    char weights_sha256[HASH_DIGITS];
    char body_sha256[HASH_DIGITS]; /* covers everything after the head */
};

struct files {
    struct ica_vector_cache base;
    char folder[PATH_MAX];
    atomic_int n_checked; /* files with a lower number need not be hashed again */
};

struct table {
    size_t n_rows;
    size_t dim;
    const uint8_t *centres;
    const uint8_t *steps;
    const uint8_t *rows;
};

static bool has_hash(const uint8_t *bytes, size_t size, const char expected[HASH_DIGITS])
{
    char sha256[ICA_SHA256_TEXT_SIZE];
    ica_sha256_of(bytes, size, sha256);
    return memcmp(expected, sha256, HASH_DIGITS) == 0;
}

/* False unless `content` is a complete file for the requested model. */
static bool parse(const struct ica_buffer *content, const struct ica_text_rows *request,
                  bool is_checked, struct table *table)
{
    struct head head;
    if (content->size < sizeof head) {
        return false;
    }
    memcpy(&head, content->data, sizeof head);
    const uint8_t *body = content->data + sizeof head;
    size_t body_bytes = content->size - sizeof head;
    size_t range_bytes = request->dim * sizeof(float);
    if (memcmp(head.magic, "ICATEXT1", sizeof head.magic) != 0 || head.dim != request->dim ||
        body_bytes != 2 * range_bytes + head.n_rows * (KEY_DIGITS + (uint64_t)head.dim) ||
        strncmp(head.weights_sha256, request->weights_sha256, HASH_DIGITS) != 0 ||
        !(is_checked || has_hash(body, body_bytes, head.body_sha256))) {
        return false;
    }
    *table = (struct table){.n_rows = head.n_rows,
                            .dim = head.dim,
                            .centres = body,
                            .steps = body + range_bytes,
                            .rows = body + 2 * range_bytes};
    return true;
}

static int compare_keys(const void *a, const void *b)
{
    return memcmp(a, b, KEY_DIGITS);
}

static bool find_row(const struct table *table, const char *text, float *out)
{
    char key[ICA_SHA256_TEXT_SIZE];
    ica_sha256_of(text, strlen(text), key);
    const int8_t *row =
        bsearch(key, table->rows, table->n_rows, KEY_DIGITS + table->dim, compare_keys);
    for (size_t i = 0; row && i < table->dim; i++) {
        float centre;
        float step;
        memcpy(&centre, table->centres + i * sizeof centre, sizeof centre);
        memcpy(&step, table->steps + i * sizeof step, sizeof step);
        out[i] = centre + (float)row[KEY_DIGITS + i] * step;
    }
    return row != NULL;
}

/* Returns whether the next file is worth reading. */
static bool search_file(struct files *files, int number, const struct ica_text_rows *request,
                        size_t *n_found)
{
    char path[PATH_MAX];
    struct ica_buffer content = {.max_bytes = MAX_FILE_BYTES};
    struct table table;
    bool lacks_texts = false;
    bool exists = snprintf(path, sizeof path, "%s/text-vectors-%.*s-%d.i8", files->folder,
                           KEY_DIGITS, request->weights_sha256, number) < (int)sizeof path &&
                  ica_file_read(path, &content, NULL) == ICA_OK;
    if (exists && parse(&content, request, number < files->n_checked, &table)) {
        if (number >= files->n_checked) {
            files->n_checked = number + 1;
        }
        for (size_t i = 0; i < request->n; i++) {
            if (!request->found[i] && *request->texts[i]) {
                request->found[i] =
                    find_row(&table, request->texts[i], request->rows + i * table.dim);
                *n_found += request->found[i];
                lacks_texts |= !request->found[i];
            }
        }
    } else if (exists) {
        ica_log(ICA_LOG_WARNING, "words", "%s is damaged and is ignored.", path);
    }
    ica_buffer_clear(&content);
    return lacks_texts;
}

static size_t find(struct ica_vector_cache *self, const struct ica_text_rows *request)
{
    struct files *files = (struct files *)self;
    size_t n_found = 0;
    int number = 1;
    while (search_file(files, number, request, &n_found)) {
        number++;
    }
    return n_found;
}

static void destroy(struct ica_vector_cache *self)
{
    free(self);
}

enum ica_status ica_precomputed_vectors_open(struct ica_vector_cache **out, const char *folder,
                                             struct ica_error *err)
{
    static const struct ica_vector_cache_ops ops = {.find_precomputed = find, .destroy = destroy};
    struct files *files = calloc(1, sizeof *files);
    *out = NULL;
    if (!files) {
        return ica_error_nomem(err, "the text embeddings");
    }
    files->base.ops = &ops;
    (void)snprintf(files->folder, sizeof files->folder, "%s", folder);
    *out = &files->base;
    return ICA_OK;
}
