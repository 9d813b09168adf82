/* SPDX-License-Identifier: Apache-2.0 */
/* Helper: runs a program of the system, such as ffmpeg, under the limits and in the sandbox of the
 * other helpers.
 *
 *     run-tool SECONDS PROGRAM [ARGUMENT...] */
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/helper.h"
#include "base/text.h"
#include "helpers/limits.h"

int main(int argc, char *argv[])
{
    uint64_t seconds = 0;
    const char *name = argc > 2 ? strrchr(argv[2], '/') : NULL;
    if (!name || !ica_text_parse_uint(argv[1], 1, UINT_MAX, &seconds)) {
        return ICA_EINVALID;
    }
    /* A program that is installed outside /usr has its libraries beside its folder. */
    char libraries[PATH_MAX];
    (void)snprintf(libraries, sizeof libraries, "%.*s/../lib", (int)(name - argv[2]), argv[2]);
    ica_helper_limit((unsigned)seconds);
    (void)ica_sandbox_enter_for_tool((const char *const[]){argv[2], libraries, "/dev/stdin", NULL});
    (void)execv(argv[2], argv + 2);
    return ICA_TOOL_NOT_STARTED;
}
