/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: stored vector files. Every three input bytes corrupt one byte of a valid file, and
 * any remainder truncates it. Reading gives the original vectors or nothing. */
#include <string.h>

#include "adapters/stores/vector_files/vector_files.h"
#include "fuzz.h"

#define N          3
#define DIM        5
#define FILE_BYTES 512 /* upper bound on the file's size */
#define PATH_BYTES 64

static const char key[ICA_SHA256_TEXT_SIZE] = "0";
static const float rows[N * DIM] = {0.25F, -1, 3e9F, 0, 1};
static char folder[] = "/tmp/ica-fuzz-vectors-XXXXXX";
static char path[PATH_BYTES];
static struct ica_vector_cache *cache;
static uint8_t whole[FILE_BYTES];
static size_t whole_bytes;
static int changed = -1; /* descriptor of the corrupted file at `path` */

static void clean_up(void)
{
    (void)unlink(path);
    (void)rmdir(folder);
    ica_vector_cache_destroy(cache);
}

/* Write the valid file once; each run corrupts a copy in memory. */
static void write_whole(void)
{
    char target[ICA_FUZZ_PATH_BYTES];
    ica_fuzz_check(mkdtemp(folder) && atexit(clean_up) == 0);
    (void)snprintf(path, sizeof path, "%s/words-%s.f32", folder, key);
    ica_fuzz_check(ica_vector_files_open(&cache, folder, NULL, NULL) == ICA_OK);
    ica_fuzz_check(ica_vector_cache_save(cache, key, N, DIM, rows, NULL) == ICA_OK);
    FILE *file = fopen(path, "r");
    ica_fuzz_check(file);
    whole_bytes = fread(whole, 1, sizeof whole, file);
    ica_fuzz_check(whole_bytes > sizeof rows && whole_bytes < sizeof whole);
    (void)fclose(file);
    changed = ica_fuzz_file(whole, whole_bytes, target);
    ica_fuzz_check(unlink(path) == 0 && symlink(target, path) == 0);
}

static void write_changed(const uint8_t *data, size_t size)
{
    uint8_t bytes[FILE_BYTES];
    memcpy(bytes, whole, sizeof bytes);
    for (; size >= 3; data += 3, size -= 3) {
        bytes[(data[0] * 256u + data[1]) % whole_bytes] ^= data[2];
    }
    size_t n = whole_bytes - (size ? data[0] % whole_bytes : 0);
    ica_fuzz_check(ftruncate(changed, 0) == 0 && pwrite(changed, bytes, n, 0) == (ssize_t)n);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    float read[N * DIM];
    if (!cache) {
        write_whole();
    }
    write_changed(data, size);
    bool good = ica_vector_cache_load(cache, key, N, DIM, read, NULL) == ICA_OK;
    for (size_t i = 0; good && i < N * DIM; i++) {
        ica_fuzz_check(read[i] == rows[i]);
    }
    return 0;
}
