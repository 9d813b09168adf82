/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: a tokenizer.json, and a text for it: what follows the last line break. Whatever they
 * are, a tokenizer that opens gives no more ids than were asked for. */
#include <string.h>

#include "adapters/model_formats/tokenizer_json/tokenizer_json.h"
#include "fuzz.h"

#define MAX_IDS 24

static void encode(struct ica_tokenizer *tokenizer, const char *text, size_t size)
{
    int64_t *ids = malloc(MAX_IDS * sizeof *ids);
    size_t n = 0;
    ica_fuzz_check(ids);
    ica_fuzz_check(ica_tokenizer_encode(tokenizer, text, size, MAX_IDS, ids, &n, NULL) != ICA_OK ||
                   n <= MAX_IDS);
    free(ids);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const uint8_t *end = size ? memrchr(data, '\n', size) : NULL;
    size_t file_size = end ? (size_t)(end - data) : size;
    char path[ICA_FUZZ_PATH_BYTES];
    int file = ica_fuzz_file(data, file_size, path);
    struct ica_tokenizer *tokenizer;
    const struct ica_text_tower tower = {.is_lower_case = size % 2};
    if (ica_tokenizer_json_open(&tokenizer, path, &tower, NULL) == ICA_OK) {
        if (end) {
            encode(tokenizer, (const char *)end + 1, size - file_size - 1);
        }
        encode(tokenizer, (const char *)data, size);
        ica_tokenizer_destroy(tokenizer);
    }
    (void)close(file);
    return 0;
}
