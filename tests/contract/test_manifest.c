/* SPDX-License-Identifier: Apache-2.0 */
/* An installed model's manifest must match the catalogue's. */
#include "support/cmocka_all.h"

#include <glob.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "adapters/model_formats/manifest/manifest.h"
#include "base/file_io.h"

#define MAX_BYTES ((size_t)4 * ICA_MAX_MANIFEST_BYTES)

/* Parse the manifest and serialise it again; false if it is incomplete. */
static bool copy(const char *path, struct ica_buffer *out)
{
    struct ica_model model = {0};
    struct ica_model_package package = {0};
    struct ica_error err = {0};
    ica_buffer_init(out, MAX_BYTES);
    if (ica_manifest_read(path, &model, &package, &err)) {
        fail_msg("%s", err.text);
    }
    assert_int_equal(ica_manifest_write(&model, &package, out, NULL), ICA_OK);
    return package.is_complete;
}

static void test_installed_manifests_say_the_same(void **state)
{
    (void)state;
    char path[] = "/tmp/ica-manifest-XXXXXX";
    glob_t found;
    size_t n_complete = 0;
    assert_int_equal(close(mkstemp(path)), 0);
    assert_int_equal(glob(ICA_MODELS_DIR "/*.json", 0, NULL, &found), 0);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        struct ica_buffer once;
        struct ica_buffer twice;
        if (copy(found.gl_pathv[i], &once)) {
            n_complete++;
            assert_int_equal(ica_file_replace(path, once.data, once.size, NULL), ICA_OK);
            assert_true(copy(path, &twice));
            assert_string_equal(ica_buffer_text(&twice), ica_buffer_text(&once));
            ica_buffer_clear(&twice);
        }
        ica_buffer_clear(&once);
    }
    assert_true(n_complete > 0);
    globfree(&found);
    (void)unlink(path);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_installed_manifests_say_the_same),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
