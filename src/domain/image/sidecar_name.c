/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/image/sidecar_name.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "domain/image/format.h"

char *ica_sidecar_path(const char *path, enum ica_sidecar_naming naming)
{
    static const char suffix[] = ".xmp";
    const char *slash = strrchr(path, '/');
    const char *name = slash ? slash + 1 : path;
    const char *dot = strrchr(name, '.');
    bool has_suffix = dot && dot != name;
    size_t length =
        naming == ICA_SIDECAR_OF_NAME && has_suffix ? (size_t)(dot - path) : strlen(path);
    char *sidecar = malloc(length + sizeof suffix);
    if (sidecar) {
        memcpy(sidecar, path, length);
        memcpy(sidecar + length, suffix, sizeof suffix);
    }
    return sidecar;
}

enum ica_sidecar_naming ica_sidecar_naming_of(const char *sidecar)
{
    char end[32]; /* the end of the name, without the sidecar's extension */
    const char *dot = strrchr(sidecar, '.');
    size_t length = dot ? (size_t)(dot - sidecar) : 0;
    size_t from = length < sizeof end ? 0 : length - sizeof end + 1;
    (void)snprintf(end, sizeof end, "%.*s", (int)(length - from), sidecar + from);
    return ica_format_by_suffix(end) ? ICA_SIDECAR_OF_FILE : ICA_SIDECAR_OF_NAME;
}
