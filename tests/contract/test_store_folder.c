/* SPDX-License-Identifier: Apache-2.0 */
/* The file system of a store's folder, imitated by replacing fstatfs(). */
#include "support/cmocka_all.h"

#include <linux/magic.h>
#include <sys/vfs.h>

#include "adapters/stores/sqlite/store_folder.h"

#define FUSE 0x65735546 /* older kernel headers lack FUSE_SUPER_MAGIC */

static int file_system;

int fstatfs(int fildes, struct statfs *buf)
{
    (void)fildes;
    *buf = (struct statfs){.f_type = file_system};
    return 0;
}

static bool is_remote(int type)
{
    static const struct ica_store_folder folder = {.fd = 0};
    file_system = type;
    return ica_store_folder_is_remote(&folder);
}

static void test_nfs_and_fuse_may_be_shared_between_machines(void **state)
{
    (void)state;
    assert_true(is_remote(NFS_SUPER_MAGIC));
    assert_true(is_remote(FUSE));
    assert_false(is_remote(EXT4_SUPER_MAGIC));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_nfs_and_fuse_may_be_shared_between_machines),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
