/* SPDX-License-Identifier: Apache-2.0 */
/* Merges XMP keyword lists. The bar-separated list ("animals|dogs") is built first, from all
 * keywords; the others are derived from it. */
#include "adapters/metadata/xmp/sidecar_parts.h"

#include <string.h>

#include "domain/image/photo_facts.h"
#include "domain/image/photo_notes.h"

#define MAX_PATH_BYTES 4096 /* limit for a hierarchical keyword with all its levels */

struct path {
    char text[MAX_PATH_BYTES];
    size_t size;
};

/* Swap bars and slashes, which converts a path between the two hierarchical lists. */
static struct path swap_separators(const char *text)
{
    struct path path = {.size = strnlen(text, MAX_PATH_BYTES - 1)};
    for (size_t i = 0; i < path.size; i++) {
        path.text[i] = (char)(text[i] == '|' ? '/' : text[i] == '/' ? '|' : text[i]);
    }
    return path;
}

/* People write "Travel / Rome", and a flat keyword is read without the space. */
static const char *last_level(const char *path)
{
    const char *bar = strrchr(path, '|');
    return bar ? bar + 1 + strspn(bar + 1, " ") : path;
}

/* Whether a level of one of the paths, not only the last, is that text. */
static bool has_level(const struct ica_text_set *paths, const char *text)
{
    size_t size = strlen(text);
    const char *path = NULL;
    while ((path = ica_text_set_next(paths, path))) {
        for (const char *level = path; level; level = strchr(level, '|')) {
            level += *level == '|';
            level += strspn(level, " ");
            if (strcspn(level, "|") == size && memcmp(level, text, size) == 0) {
                return true;
            }
        }
    }
    return false;
}

/* Whether `path` is below the top-level keyword `top`. */
static bool is_below(const char *path, const char *top)
{
    size_t size = top ? strlen(top) : 0;
    return top && strncmp(path, top, size) == 0 && path[size] == '|';
}

static enum ica_status add(struct ica_text_set *set, const char *text, struct ica_error *err)
{
    return ica_text_set_add(set, text, strlen(text), err);
}

static bool has(const struct ica_text_set *set, const char *text)
{
    return ica_text_set_has(set, text, strlen(text));
}

/* Keep a path unless this program added it or it is below `top`; in the latter case its leaf goes
 * to `gone`. */
static enum ica_status keep_path(const char *path, const struct ica_text_set *added,
                                 const char *top, struct ica_text_set *paths,
                                 struct ica_text_set *gone, struct ica_error *err)
{
    if (is_below(path, top)) {
        return add(gone, last_level(path), err);
    }
    return has(added, path) ? ICA_OK : add(paths, path, err);
}

enum ica_status ica_keywords_keep(const struct ica_text_set from[ICA_N_KEYWORD_LISTS],
                                  const char *top, struct ica_text_set to[ICA_N_KEYWORD_LISTS],
                                  struct ica_error *err)
{
    const struct ica_text_set *added = &from[ICA_LIST_ADDED];
    const char *item = NULL;
    struct ica_text_set gone = {0};
    enum ica_status status = ICA_OK;
    while (!status && (item = ica_text_set_next(&from[ICA_LIST_SLASHES], item))) {
        struct path path = swap_separators(item);
        status = keep_path(path.text, added, top, &to[ICA_LIST_BARS], &gone, err);
    }
    while (!status && (item = ica_text_set_next(&from[ICA_LIST_BARS], item))) {
        status = keep_path(item, added, top, &to[ICA_LIST_BARS], &gone, err);
    }
    while (!status && (item = ica_text_set_next(&from[ICA_LIST_FLAT], item))) {
        status = has(added, item) || has(&gone, item) ? ICA_OK : add(&to[ICA_LIST_FLAT], item, err);
    }
    ica_text_set_clear(&gone);
    return status;
}

/* The levels with bars between them; those without a text are left out. */
static struct path join(const struct ica_keyword *keyword)
{
    struct path path = {0};
    for (size_t i = 0; i < ICA_MAX_KEYWORD_LEVELS && keyword->levels[i]; i++) {
        char level[ICA_MAX_NOTE_BYTES];
        ica_photo_text(keyword->levels[i], strlen(keyword->levels[i]), level, sizeof level);
        size_t size = strlen(level);
        if (size == 0 || path.size + size + 2 > sizeof path.text) {
            continue;
        }
        if (path.size) {
            path.text[path.size++] = '|';
        }
        for (size_t c = 0; c < size; c++) {
            path.text[path.size++] = (char)(level[c] == '|' ? '/' : level[c]);
        }
    }
    return path;
}

/* A flat keyword that no path has becomes a path of its own, and the reverse. */
static enum ica_status reconcile(struct ica_text_set lists[ICA_N_KEYWORD_LISTS],
                                 struct ica_error *err)
{
    const char *item = NULL;
    enum ica_status status = ICA_OK;
    while (!status && (item = ica_text_set_next(&lists[ICA_LIST_FLAT], item))) {
        status =
            has_level(&lists[ICA_LIST_BARS], item) ? ICA_OK : add(&lists[ICA_LIST_BARS], item, err);
    }
    while (!status && (item = ica_text_set_next(&lists[ICA_LIST_BARS], item))) {
        status = add(&lists[ICA_LIST_FLAT], last_level(item), err);
    }
    return status;
}

static enum ica_status add_recorded(struct ica_text_set lists[ICA_N_KEYWORD_LISTS],
                                    enum ica_keyword_list list, const char *text,
                                    struct ica_error *err)
{
    enum ica_status status =
        has(&lists[list], text) ? ICA_OK : add(&lists[ICA_LIST_ADDED], text, err);
    return status ? status : add(&lists[list], text, err);
}

enum ica_status ica_keywords_add(const struct ica_keyword_change *change,
                                 struct ica_text_set lists[ICA_N_KEYWORD_LISTS],
                                 struct ica_error *err)
{
    const char *item = NULL;
    enum ica_status status = reconcile(lists, err);
    for (size_t i = 0; i < change->n_keywords && !status; i++) {
        struct path path = join(&change->keywords[i]);
        status = add_recorded(lists, ICA_LIST_BARS, path.text, err);
        status = status ? status : add_recorded(lists, ICA_LIST_FLAT, last_level(path.text), err);
    }
    while (!status && (item = ica_text_set_next(&lists[ICA_LIST_BARS], item))) {
        struct path path = swap_separators(item);
        status = add(&lists[ICA_LIST_SLASHES], path.text, err);
    }
    return status;
}
