/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: text files that users write. Any accepted input gives text with normalised line
 * ends, and non-empty lines. */
#include <string.h>

#include "base/text_file.h"
#include "fuzz.h"

static void check_lines(char *text)
{
    struct ica_text_lines lines = {.rest = text};
    for (char *line; (line = ica_text_lines_next(&lines));) {
        ica_fuzz_check(*line && *line != '#' && !strchr(line, '\n'));
        size_t length = strlen(line);
        const char *value = ica_text_value(line);
        ica_fuzz_check(value >= line && value + strlen(value) <= line + length);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct ica_buffer text;
    ica_buffer_init(&text, 2 * size);
    if (ica_buffer_append(&text, data, size, NULL) == ICA_OK &&
        ica_text_decode(&text, NULL) == ICA_OK && text.data) {
        ica_fuzz_check(strlen((char *)text.data) == text.size && !strchr((char *)text.data, '\r'));
        check_lines((char *)text.data);
    }
    ica_buffer_clear(&text);
    return 0;
}
