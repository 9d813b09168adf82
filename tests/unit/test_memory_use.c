/* SPDX-License-Identifier: Apache-2.0 */
/* The process's memory use, within bounds that hold on any machine. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/process_memory.h"

#define MANY_BYTES ((size_t)32 << 20)

static void test_memory_that_is_used_counts(void **state)
{
    (void)state;
    uint64_t before = ica_memory_own();
    assert_true(before > 0 && before <= ica_memory_resident());
    char *bytes = malloc(MANY_BYTES);
    assert_non_null(bytes);
    memset(bytes, 1, MANY_BYTES);
    assert_true(ica_memory_own() >= before + MANY_BYTES / 2);
    assert_int_equal(bytes[MANY_BYTES - 1], 1);
    free(bytes);
}

static void test_released_pages_come_back(void **state)
{
    (void)state;
    char folder[] = "/tmp/ica-pages-XXXXXX";
    char path[64];
    assert_non_null(mkdtemp(folder));
    (void)snprintf(path, sizeof path, "%s/XXXXXX", folder);
    int file = mkstemp(path);
    assert_int_equal(pwrite(file, "x", 1, MANY_BYTES - 1), 1);
    char *mapped = mmap(NULL, MANY_BYTES, PROT_READ, MAP_PRIVATE | MAP_POPULATE, file, 0);
    char *written = mmap(NULL, 1, PROT_READ | PROT_WRITE, MAP_PRIVATE, file, 0);
    *written = 'y';
    uint64_t before = ica_memory_resident();
    ica_memory_release_files(folder);
    assert_true(ica_memory_resident() + MANY_BYTES / 2 < before);
    assert_int_equal(mapped[MANY_BYTES - 1], 'x');
    assert_int_equal(*written, 'y');
    assert_false(munmap(mapped, MANY_BYTES) || munmap(written, 1) || close(file) || unlink(path) ||
                 rmdir(folder));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_memory_that_is_used_counts),
        cmocka_unit_test(test_released_pages_come_back),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
