/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/labels/image_names.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/encoding.h"
#include "base/memory.h"
#include "base/order.h"
#include "base/text.h"
#include "domain/file_names/file_names.h"

struct ica_image_name {
    const char *text; /* part of a key; not terminated */
    size_t length;
    size_t image;
    bool is_stem;
};

/* Label Studio turns the blanks of an uploaded file's name into "_", and drops its punctuation. */
static void spell_as_upload(char *key)
{
    char *to = key;
    for (; *key; key++) {
        if (!ispunct((unsigned char)*key) || strchr("/-_.", *key)) {
            *to++ = (char)(*key == ' ' ? '_' : *key);
        }
    }
    *to = 0;
}

/* Spreadsheets turn "000123" into the number 123. */
static void spell_as_number(char *key)
{
    char *name = key + (ica_path_name(key) - key);
    size_t n_digits = strspn(name, "0123456789");
    if (n_digits > 0 && (!name[n_digits] || name[n_digits] == '.')) {
        size_t n_zeros = ica_size_min(strspn(name, "0"), n_digits - 1);
        memmove(name, name + n_zeros, strlen(name + n_zeros) + 1);
    }
}

/* Owned; NULL when memory is short. */
static char *make_key(const char *path, enum ica_spelling spelling)
{
    char *text = ica_text_copy_legacy(path, strlen(path));
    char *key = text ? ica_name_key(text) : NULL;
    for (char *slash = key; slash && (slash = strchr(slash, '\\'));) {
        *slash = '/';
    }
    if (key && spelling == ICA_SPELT_AS_UPLOAD) {
        spell_as_upload(key);
    } else if (key && spelling == ICA_SPELT_AS_NUMBER) {
        spell_as_number(key);
    }
    free(text);
    return key;
}

/* The byte `i` from the end. The start of a path, then a slash, sort before all others. */
static int byte_from_end(const struct ica_image_name *name, size_t i)
{
    int byte = i < name->length ? (unsigned char)name->text[name->length - 1 - i] : -2;
    return byte == '/' ? -1 : byte;
}

static int compare_ends(const struct ica_image_name *a, const struct ica_image_name *b, size_t n)
{
    int order = 0;
    for (size_t i = 0; i < n && order == 0; i++) {
        order = byte_from_end(a, i) - byte_from_end(b, i);
    }
    return order;
}

static int compare_names(const void *a, const void *b)
{
    const struct ica_image_name *left = a;
    const struct ica_image_name *right = b;
    int order = compare_ends(left, right, ica_size_min(left->length, right->length) + 1);
    return order ? order : left->is_stem - right->is_stem;
}

enum ica_status ica_image_names_init(struct ica_image_names *names,
                                     const struct ica_collection_image images[], size_t n,
                                     enum ica_spelling spelling, struct ica_error *err)
{
    *names = (struct ica_image_names){.images = images,
                                      .n_images = n,
                                      .spelling = spelling,
                                      .keys = ica_array_new(n, sizeof *names->keys),
                                      .items = ica_array_new(2 * n, sizeof *names->items)};
    bool is_whole = names->keys && names->items;
    for (size_t i = 0; i < n && is_whole; i++) {
        const char *key = names->keys[i] = make_key(images[i].path, spelling);
        is_whole = key != NULL;
        if (key) {
            names->items[names->n++] = (struct ica_image_name){key, strlen(key), i, false};
        }
        if (key && key[ica_path_stem_length(key)]) {
            names->items[names->n++] =
                (struct ica_image_name){key, ica_path_stem_length(key), i, true};
        }
    }
    if (!is_whole) {
        return ica_error_nomem(err, "the names of the images");
    }
    qsort(names->items, names->n, sizeof *names->items, compare_names);
    return ICA_OK;
}

void ica_image_names_clear(struct ica_image_names *names)
{
    ica_texts_free(names->keys, names->keys ? names->n_images : 0);
    free(names->items);
    *names = (struct ica_image_names){0};
}

/* Find the names equal to `end` or, with `may_be_longer`, to `end` preceded by folders. */
static struct ica_named_images find_end(const struct ica_image_names *names, const char *end,
                                        bool may_be_longer)
{
    const struct ica_image_name wanted = {.text = end, .length = strlen(end)};
    struct ica_named_images found = {0};
    size_t low = 0;
    ICA_LOWER_BOUND(low, names->n, k, compare_names(&names->items[k], &wanted) < 0);
    const struct ica_image_name *first = &names->items[low];
    for (const struct ica_image_name *name = first;
         name < names->items + names->n && found.n < ICA_MAX_NAMED_IMAGES; name++) {
        if (compare_ends(name, &wanted, wanted.length) != 0 ||
            byte_from_end(name, wanted.length) > (may_be_longer ? -1 : -2)) {
            break;
        }
        if (compare_ends(name, first, first->length + 1) != 0) {
            return (struct ica_named_images){.is_ambiguous = true};
        }
        if (name->is_stem == first->is_stem) {
            found.items[found.n++] = name->image;
        }
    }
    return found;
}

/* Whether `name` ends as the image's path does, byte for byte, with or without its suffix. */
static bool has_exact_spelling(const char *path, const char *name)
{
    const size_t lengths[] = {strlen(path), ica_path_stem_length(path)};
    size_t length = strlen(name);
    bool is_alike = false;
    for (size_t i = 0; i < 2; i++) {
        size_t n = ica_size_min(lengths[i], length);
        is_alike |= memcmp(path + lengths[i] - n, name + length - n, n) == 0;
    }
    return is_alike;
}

/* "a.jpg" and "A.jpg" may both exist: then only the exact spelling counts. */
static void choose_spelling(const struct ica_collection_image images[], const char *name,
                            struct ica_named_images *found)
{
    const char *first = found->n ? images[found->items[0]].path : "";
    struct ica_named_images exact = {0};
    bool has_variants = false;
    for (size_t i = 0; i < found->n; i++) {
        const char *path = images[found->items[i]].path;
        has_variants |= strncmp(path, first, ica_path_stem_length(first)) != 0;
        if (has_exact_spelling(path, name)) {
            exact.items[exact.n++] = found->items[i];
        }
    }
    exact.is_ambiguous = exact.n == 0;
    *found = exact.n > 0 || has_variants ? exact : *found;
}

enum ica_status ica_image_names_find(const struct ica_image_names *names, const char *name,
                                     bool is_whole, struct ica_named_images *out,
                                     struct ica_error *err)
{
    char *key = make_key(name, names->spelling);
    *out = (struct ica_named_images){0};
    if (!key) {
        return ica_error_nomem(err, "the name of an image");
    }
    for (const char *end = key; end && *end && out->n == 0;) {
        *out = find_end(names, end, false);
        end = is_whole ? NULL : strchr(end, '/');
        end = end ? end + 1 : NULL;
    }
    const char *relative = strncmp(key, "./", 2) == 0 ? key + 2 : key;
    if (out->n == 0 && *relative && !is_whole) {
        *out = find_end(names, relative, true);
    }
    choose_spelling(names->images, name, out);
    free(key);
    return ICA_OK;
}
