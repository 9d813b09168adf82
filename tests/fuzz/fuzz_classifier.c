/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: saved classifiers. An accepted one survives being written and read again. */
#include <stdlib.h>
#include <string.h>

#include "exports/classifier_file.h"
#include "fuzz.h"

static char *rewrite(const char *text, size_t size)
{
    struct ica_learnt_classes classes = {0};
    bool is_valid = ica_classifier_file_parse(&classes, text, size, NULL) == ICA_OK;
    char *written = is_valid ? ica_classifier_file_text(&classes) : NULL;
    ica_scratch_clear(&classes.memory);
    return written;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *once = rewrite((const char *)data, size);
    char *twice = once ? rewrite(once, strlen(once)) : NULL;
    ica_fuzz_check(!once || (twice && strcmp(once, twice) == 0));
    free(once);
    free(twice);
    return 0;
}
