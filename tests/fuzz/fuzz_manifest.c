/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: model manifests. The files of an accepted manifest lie in the model's folder, and a
 * complete manifest survives being written and read again. */
#include <string.h>

#include "adapters/model_formats/manifest/manifest.h"
#include "fuzz.h"

static void check_files(const struct ica_model_package *package)
{
    ica_fuzz_check(package->n_files <= ICA_MAX_MODEL_FILES);
    for (size_t i = 0; i < package->n_files; i++) {
        const char *name = package->files[i].name;
        ica_fuzz_check(*name && !strchr(name, '/') && strcmp(name, "..") != 0);
    }
}

/* Parse a manifest and serialise it again; false if it is invalid or incomplete. */
static bool translate(const uint8_t *data, size_t size, struct ica_buffer *out)
{
    struct ica_model model = {0};
    struct ica_model_package package = {0};
    char path[ICA_FUZZ_PATH_BYTES];
    int file = ica_fuzz_file(data, size, path);
    bool good = ica_manifest_read(path, &model, &package, NULL) == ICA_OK;
    (void)close(file);
    ica_buffer_init(out, 4 * (size_t)ICA_MAX_MANIFEST_BYTES);
    if (good) {
        check_files(&package);
    }
    good = good && package.is_complete;
    if (good) {
        ica_fuzz_check(ica_manifest_write(&model, &package, out, NULL) == ICA_OK);
    }
    return good;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct ica_buffer once;
    struct ica_buffer twice;
    if (translate(data, size, &once)) {
        ica_fuzz_check(translate(once.data, once.size, &twice));
        ica_fuzz_check(strcmp(ica_buffer_text(&once), ica_buffer_text(&twice)) == 0);
        ica_buffer_clear(&twice);
    }
    ica_buffer_clear(&once);
    return 0;
}
