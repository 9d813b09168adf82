/* SPDX-License-Identifier: Apache-2.0 */
/* Matches URL paths against patterns with parameters ("parts"), such as "/v1/collections/{id}". */
#include "http/request/path_parts.h"

#include <string.h>

/* Corresponding segments of a pattern and a path, without their slashes. */
struct pair {
    const char *pattern;
    const char *path;
    size_t pattern_size;
    size_t path_size;
};

/* Advance both to their next segment. False if either has none. */
static bool next_segment(struct pair *pair)
{
    pair->pattern += pair->pattern_size;
    pair->path += pair->path_size;
    if (*pair->pattern != '/' || *pair->path != '/') {
        return false;
    }
    pair->pattern_size = strcspn(++pair->pattern, "/");
    pair->path_size = strcspn(++pair->path, "/");
    return true;
}

static bool is_parameter(const struct pair *pair)
{
    return *pair->pattern == '{';
}

static bool segment_matches(const struct pair *pair)
{
    return is_parameter(pair) ? pair->path_size > 0
                              : pair->pattern_size == pair->path_size &&
                                    memcmp(pair->pattern, pair->path, pair->path_size) == 0;
}

bool ica_http_path_fits(const char *pattern, const char *path, struct ica_http_path_parts *parts)
{
    size_t size = strlen(path);
    parts->n = 0;
    if (size >= sizeof parts->text) {
        return false;
    }
    memcpy(parts->text, path, size + 1);
    struct pair pair = {.pattern = pattern, .path = parts->text};
    while (next_segment(&pair)) {
        if (!segment_matches(&pair) ||
            (is_parameter(&pair) && parts->n == ICA_MAX_HTTP_PATH_PARTS)) {
            return false;
        }
        if (is_parameter(&pair)) {
            parts->names[parts->n] = pair.pattern + 1;
            parts->values[parts->n++] = pair.path;
        }
    }
    bool fits = !*pair.pattern && !*pair.path;
    for (size_t i = 0; i < size; i++) {
        parts->text[i] = parts->text[i] == '/' ? 0 : parts->text[i];
    }
    return fits;
}

size_t ica_http_path_agrees(const char *pattern, const char *path)
{
    struct pair pair = {.pattern = pattern, .path = path};
    size_t n = 0;
    while (next_segment(&pair) && segment_matches(&pair)) {
        n++;
    }
    return n;
}

const char *ica_http_path_part(const struct ica_http_path_parts *parts, const char *name)
{
    size_t size = strlen(name);
    for (size_t i = 0; i < parts->n; i++) {
        if (strncmp(parts->names[i], name, size) == 0 && parts->names[i][size] == '}') {
            return parts->values[i];
        }
    }
    return "";
}
