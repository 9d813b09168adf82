/* SPDX-License-Identifier: Apache-2.0 */
/* Limits of control groups, read in a folder that looks like a system's root. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/cgroup.h"
#include "base/file_io.h"

#define MAX_PATH_BYTES 256

static void put(const char *root, const char *name, const char *text)
{
    char path[MAX_PATH_BYTES];
    (void)snprintf(path, sizeof path, "%s/%s", root, name);
    ica_file_make_folders(path);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(fclose(file), 0);
}

static void remove_root(const char *root)
{
    char command[MAX_PATH_BYTES];
    (void)snprintf(command, sizeof command, "rm -r '%s'", root);
    assert_int_equal(system(command), 0);
}

static void test_least_of_all_around_counts(void **state)
{
    (void)state;
    char root[] = "/tmp/ica-groups-XXXXXX";
    assert_non_null(mkdtemp(root));
    assert_true(ica_cgroup_memory_limit(root) == UINT64_MAX);
    put(root, "proc/self/cgroup", "1:name=systemd:/\n0::/system.slice/images.service\n");
    assert_true(ica_cgroup_memory_limit(root) == UINT64_MAX);
    put(root, "sys/fs/cgroup/system.slice/images.service/memory.max", "max\n");
    put(root, "sys/fs/cgroup/system.slice/memory.max", "2000000000\n");
    put(root, "sys/fs/cgroup/memory.max", "3000000000\n");
    assert_true(ica_cgroup_memory_limit(root) == 2000000000);
    put(root, "sys/fs/cgroup/system.slice/images.service/memory.high", "max\n");
    put(root, "sys/fs/cgroup/system.slice/memory.high", "2500000000\n");
    assert_true(ica_cgroup_memory_limit(root) == 2000000000);
    put(root, "sys/fs/cgroup/system.slice/images.service/memory.high", "1000000000\n");
    assert_true(ica_cgroup_memory_limit(root) == 1000000000);
    put(root, "sys/fs/cgroup/system.slice/images.service/cpu.max", "max 100000\n");
    assert_true(ica_cgroup_cpu_limit(root) == UINT64_MAX);
    put(root, "sys/fs/cgroup/system.slice/cpu.max", "125000 50000\n");
    assert_int_equal(ica_cgroup_cpu_limit(root), 3);
    remove_root(root);
}

/* cgroup v1 in a container: the group is named as on the host, but mounted at the root. */
static void test_version_1(void **state)
{
    (void)state;
    char root[] = "/tmp/ica-groups-XXXXXX";
    assert_non_null(mkdtemp(root));
    put(root, "proc/self/cgroup", "5:cpu,memory:/docker/4f1\n4:pids:/docker/4f1\n0::/\n");
    put(root, "sys/fs/cgroup/memory/memory.limit_in_bytes", "536870912\n");
    assert_true(ica_cgroup_memory_limit(root) == 536870912);
    /* The limit is on a group above the container's own. */
    put(root, "sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712\n");
    put(root, "sys/fs/cgroup/memory/memory.stat",
        "cache 4096\nhierarchical_memory_limit 1073741824\nhierarchical_memsw_limit 2147483648\n");
    assert_true(ica_cgroup_memory_limit(root) == 1073741824);
    put(root, "sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000\n");
    put(root, "sys/fs/cgroup/cpu/cpu.cfs_quota_us", "-1\n");
    assert_true(ica_cgroup_cpu_limit(root) == UINT64_MAX);
    put(root, "sys/fs/cgroup/cpu/cpu.cfs_quota_us", "200000\n");
    assert_int_equal(ica_cgroup_cpu_limit(root), 2);
    remove_root(root);
}

static void test_decoders_follow_the_memory_limit(void **state)
{
    (void)state;
    static const struct {
        const char *limit;
        uint64_t mib;
        size_t n_of_64;
    } cases[] = {{"max\n", 1536, 64},
                 {"8589934592\n", 1536, 32},
                 {"2147483648\n", 1024, 8},
                 {"100000000\n", 512, 1}};
    char root[] = "/tmp/ica-groups-XXXXXX";
    assert_non_null(mkdtemp(root));
    put(root, "proc/self/cgroup", "0::/\n");
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        put(root, "sys/fs/cgroup/memory.max", cases[i].limit);
        assert_int_equal(ica_cgroup_decoder_bytes(root, UINT64_C(1536) << 20), cases[i].mib << 20);
        assert_int_equal(ica_cgroup_n_decoders(root, 64), cases[i].n_of_64);
        assert_int_equal(ica_cgroup_n_decoders(root, 1), 1);
    }
    remove_root(root);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_least_of_all_around_counts),
        cmocka_unit_test(test_version_1),
        cmocka_unit_test(test_decoders_follow_the_memory_limit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
