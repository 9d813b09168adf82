/* SPDX-License-Identifier: Apache-2.0 */
/* WSL2, imitated by replacing the functions of the C library that answer differently there. */
#include "support/cmocka_all.h"

#include <errno.h>
#include <fcntl.h>
#include <mntent.h>
#include <net/if.h>
#include <qrencode.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "cli/phone.h"
#include "cli/settings.h"
#include "cli/wsl.h"
#include "exports/copy_file.h"

#define URL "http://192.0.2.7:8082"

static const char *kernel = "6.1.0-18-amd64";
static bool is_mirrored;
static bool has_hard_links;
static bool is_in_use; /* Windows refuses to rename a file that a program has open */

FILE *setmntent(const char *file, const char *mode)
{
    static char mounts[] = "/dev/sdc / ext4 rw 0 0\n"
                           "C:\\134 /photos 9p rw,aname=drvfs;path=C:\\;uid=1000 0 0\n"
                           "C:\\134 /mnt/c 9p rw,aname=drvfs;path=C:\\;uid=1000 0 0\n"
                           "drvfs /my\\040drives/d 9p rw,aname=drvfs;path=D:\\;uid=1000 0 0\n"
                           "/dev/sdd /mnt/e ext4 rw 0 0\n";
    assert_string_equal(file, "/proc/self/mounts");
    return fmemopen(mounts, strlen(mounts), mode);
}

int uname(struct utsname *name)
{
    (void)snprintf(name->release, sizeof name->release, "%s", kernel);
    return 0;
}

unsigned if_nametoindex(const char *ifname)
{
    return is_mirrored && strcmp(ifname, "loopback0") == 0;
}

int isatty(int fd)
{
    return fd == STDOUT_FILENO;
}

int renameat2(int oldfd, const char *old, int newfd, const char *new, unsigned flags)
{
    errno = flags ? EINVAL : EACCES;
    return flags || is_in_use ? -1 : (int)syscall(SYS_renameat2, oldfd, old, newfd, new, 0);
}

int renameat(int oldfd, const char *old, int newfd, const char *new)
{
    return renameat2(oldfd, old, newfd, new, 0);
}

int linkat(int fromfd, const char *from, int tofd, const char *to, int flags)
{
    errno = EPERM;
    return has_hard_links ? (int)syscall(SYS_linkat, fromfd, from, tofd, to, flags) : -1;
}

static void test_windows_paths_are_translated(void **state)
{
    (void)state;
    char *arguments[] = {"image-cluster-ai",
                         "cluster",
                         "C:\\Users\\Ana\\My Pictures",
                         "d:/a\\b",
                         "E:\\a",
                         "C:a",
                         "a\\b",
                         "--copy-to=D:\\",
                         "--openai-model",
                         "C:\\a"};
    const char *paths[] = {"/mnt/c/Users/Ana/My Pictures", "/my drives/d/a/b", "E:\\a", "C:a",
                           "a\\b"};
    struct ica_settings settings = {0};
    assert_int_equal(setenv("ICA_LIKE", "C:\\Sorted", 1), 0);
    assert_int_equal(ica_settings_read(&settings, ICA_ARRAY_LEN(arguments), arguments, NULL),
                     ICA_OK);
    assert_int_equal(settings.n_paths, ICA_ARRAY_LEN(paths));
    for (size_t i = 0; i < ICA_ARRAY_LEN(paths); i++) {
        assert_string_equal(settings.paths[i], paths[i]);
    }
    assert_string_equal(settings.copy_to, "/my drives/d/");
    assert_string_equal(settings.like, "/mnt/c/Sorted");
    assert_string_equal(settings.openai_model, "C:\\a");
    ica_settings_clear(&settings);
}

static uint64_t make_file(const char *name)
{
    assert_int_equal(ica_file_replace(name, name, strlen(name), NULL), ICA_OK);
    return ica_file_stamp(name).inode;
}

static void test_a_move_neither_copies_nor_replaces(void **state)
{
    (void)state;
    char folder[] = "/tmp/ica-wsl-XXXXXX";
    assert_non_null(mkdtemp(folder));
    assert_int_equal(chdir(folder), 0);
    for (int links = 0; links < 2; links++) {
        uint64_t photo = make_file("photo");
        uint64_t other = make_file("other");
        assert_int_equal(symlink("nowhere", "link"), 0);
        is_in_use = true;
        assert_int_equal(ica_move_file("photo", "moved", NULL, NULL), ICA_EDENIED);
        is_in_use = false;
        has_hard_links = links;
        assert_int_equal(ica_move_file("photo", "other", NULL, NULL), ICA_EINVALID);
        assert_int_equal(ica_move_file("photo", "link", NULL, NULL), ICA_EINVALID);
        assert_int_equal(ica_copy_file("photo", false, AT_FDCWD, "other", NULL, NULL), ICA_EIO);
        assert_int_equal(ica_copy_file("photo", false, AT_FDCWD, "copy", NULL, NULL), ICA_OK);
        assert_int_equal(ica_move_file("photo", "moved", NULL, NULL), ICA_OK);
        assert_int_equal(ica_file_stamp("moved").inode, photo);
        assert_int_equal(ica_file_stamp("other").inode, other);
        assert_true(ica_files_have_same_bytes("moved", "copy"));
        assert_false(unlink("moved") || unlink("other") || unlink("link") || unlink("copy"));
    }
    assert_false(chdir("/") || rmdir(folder)); /* nothing else is left */
}

static const char *printed_for_phones(void)
{
    static char text[8192];
    int saved = dup(STDOUT_FILENO);
    FILE *file = tmpfile();
    assert_non_null(file);
    assert_false(fflush(stdout) || dup2(fileno(file), STDOUT_FILENO) < 0);
    ica_phone_print_way("http", "192.0.2.7", 8082);
    assert_false(fflush(stdout) || dup2(saved, STDOUT_FILENO) < 0);
    assert_int_equal(fseek(file, 0, SEEK_SET), 0);
    text[fread(text, 1, sizeof text - 1, file)] = 0;
    assert_false(fclose(file) || close(saved));
    return text;
}

/* Read the half blocks back into modules, inside a light margin of four. */
static void assert_shows_code(const char *text)
{
    QRcode *code = QRcode_encodeString8bit(URL, 0, QR_ECLEVEL_L);
    assert_non_null(strstr(text, "On a phone " URL "\n"));
    for (int top = -4; top < code->width + 4; top += 2) {
        text = strstr(text, "40m");
        assert_non_null(text);
        text += 3;
        for (int x = -4; x < code->width + 4; x++, text += *text == ' ' ? 1 : 3) {
            for (int y = top; y < top + 2; y++) {
                bool is_dark =
                    *text == ' ' || strncmp(text, y == top ? "\u2584" : "\u2580", 3) == 0;
                bool is_inside = x >= 0 && y >= 0 && x < code->width && y < code->width;
                assert_int_equal(is_dark, is_inside && code->data[y * code->width + x] & 1);
            }
        }
    }
    QRcode_free(code);
}

static void test_phones_get_only_an_address_that_they_can_reach(void **state)
{
    (void)state;
    assert_false(unsetenv("NO_COLOR") || setenv("TERM", "xterm", 1));
    assert_int_equal(setenv("PATH", "/nowhere", 1), 0); /* no wslinfo, even on WSL */
    assert_shows_code(printed_for_phones());
    kernel = "5.15.146.1-microsoft-standard-WSL2";
    assert_string_equal(
        printed_for_phones(),
        "A phone cannot reach WSL2 unless .wslconfig has networkingMode=mirrored.\n");
    is_mirrored = true;
    assert_shows_code(printed_for_phones());
}

static bool is_behind_nat_with_wslinfo(const char *script)
{
    assert_int_equal(ica_file_replace("wslinfo", script, strlen(script), NULL), ICA_OK);
    assert_int_equal(chmod("wslinfo", S_IRWXU), 0);
    return ica_wsl_is_behind_nat();
}

static void test_wslinfo_tells_a_bridged_network(void **state)
{
    (void)state;
    char folder[] = "/tmp/ica-wsl-XXXXXX";
    assert_non_null(mkdtemp(folder));
    assert_false(chdir(folder) || setenv("PATH", folder, 1));
    kernel = "5.15.146.1-microsoft-standard-WSL2";
    is_mirrored = false;
    assert_false(
        is_behind_nat_with_wslinfo("#!/bin/sh\n[ $1 = --networking-mode ] && echo bridged"));
    assert_true(is_behind_nat_with_wslinfo("#!/bin/sh\necho nat"));
    assert_true(is_behind_nat_with_wslinfo("#!/bin/sh\nexit 0"));
    assert_true(is_behind_nat_with_wslinfo("#!/bin/sh\nexit 1"));
    assert_false(unlink("wslinfo") || chdir("/") || rmdir(folder));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_windows_paths_are_translated),
        cmocka_unit_test(test_a_move_neither_copies_nor_replaces),
        cmocka_unit_test(test_phones_get_only_an_address_that_they_can_reach),
        cmocka_unit_test(test_wslinfo_tells_a_bridged_network),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
