/* SPDX-License-Identifier: Apache-2.0 */
/* Helper: runs a program of the system, such as ffmpeg, under the limits and in the sandbox of the
 * other helpers.
 *
 *     run-tool SECONDS PROGRAM [ARGUMENT...] */
#include <fcntl.h>
#include <glob.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/text.h"
#include "helpers/limits.h"

#define NOT_STARTED 127 /* exit status, as in shells */

/* Add the files that match `pattern` after the literal `path`. */
static void allow(glob_t *readable, const char *path, const char *pattern)
{
    char text[3 * PATH_MAX];
    size_t n = 0;
    for (size_t i = 0; path[i] && i < PATH_MAX; i++) {
        if (strchr("\\*?[{,}", path[i])) {
            text[n++] = '\\';
        }
        text[n++] = path[i];
    }
    (void)snprintf(text + n, sizeof text - n, "%s", pattern);
    (void)glob(text, GLOB_BRACE | (readable->gl_pathv ? GLOB_APPEND : 0), NULL, readable);
}

/* Ask the program's loader for its libraries, as ldd does. A static program really starts, but
 * without arguments and without the untrusted input. */
static void allow_libraries(glob_t *readable, char *program)
{
    int ends[2];
    if (pipe2(ends, O_CLOEXEC)) {
        return;
    }
    pid_t pid = fork();
    if (pid == 0) {
        if (freopen("/dev/null", "r", stdin) && freopen("/dev/null", "w", stderr) &&
            dup2(ends[1], STDOUT_FILENO) >= 0 && !setenv("LD_TRACE_LOADED_OBJECTS", "1", 1)) {
            (void)execl(program, program, (char *)NULL);
        }
        _exit(NOT_STARTED);
    }
    (void)close(ends[1]);
    FILE *list = fdopen(ends[0], "r");
    char line[2 * PATH_MAX]; /* "libz.so.1 => /opt/lib/libz.so.1 (0x7f3a)" */
    while (list && fgets(line, sizeof line, list)) {
        char *arrow = strstr(line, " => ");
        char *path = strchr(arrow ? arrow : line, '/');
        char *end = path ? strstr(path, " (0x") : NULL;
        if (end) {
            *end = '\0';
            allow(readable, path, "");
        }
    }
    (void)(list ? fclose(list) : close(ends[0]));
    (void)waitpid(pid, NULL, 0);
}

/* Each language is listed besides its folder, because it may be a link to elsewhere. */
static void allow_languages(glob_t *readable, const char *folder, const char *real_folder)
{
    static const char installed[] =
        "/../share/{,tesseract*/,tesseract*/*/}tessdata{,/*.traineddata}";
    const char *chosen = getenv("TESSDATA_PREFIX");
    allow(readable, folder, installed);
    allow(readable, real_folder, installed);
    if (chosen && *chosen) {
        allow(readable, chosen, "{,/*.traineddata}");
    }
}

int main(int argc, char *argv[])
{
    uint64_t seconds = 0;
    char named[PATH_MAX];
    char real[PATH_MAX];
    glob_t readable = {0};
    if (argc < 3 || !ica_text_parse_uint(argv[1], 1, UINT_MAX, &seconds) ||
        !realpath(argv[2], real)) {
        return ICA_EINVALID;
    }
    ica_helper_limit((unsigned)seconds);
    allow(&readable, "/dev/stdin", "");
    allow(&readable, real, "");
    const char *real_folder = dirname(real);
    /* The distribution's programs need only the system's folders, which every helper may read. */
    if (strcmp(real_folder, "/usr/bin") != 0 || getenv("LD_LIBRARY_PATH")) {
        allow_libraries(&readable, argv[2]);
        allow(&readable, real_folder, "/../lib{,64}"); /* libraries that are loaded on demand */
    }
    (void)snprintf(named, sizeof named, "%s", argv[2]);
    if (strcmp(basename(named), "tesseract") == 0) {
        allow_languages(&readable, dirname(named), real_folder);
    }
    (void)ica_sandbox_enter_for_tool((const char *const *)readable.gl_pathv);
    (void)execv(argv[2], argv + 2);
    perror(argv[2]);
    _exit(NOT_STARTED);
}
