/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses portable, unique names for exported files and folders. */
#include "domain/file_names/file_names.h"

#include <search.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <utf8proc.h>

#include "base/encoding.h"
#include "base/memory.h"
#include "base/text.h"

/* ---- Portable names ----
 * Follows the rules of Windows ("Naming Files, Paths, and Namespaces" in its documentation). FAT
 * and exFAT reject the same characters. */

void ica_portable_text(char out[ICA_NAME_SIZE], const char *text, size_t size)
{
    size_t length = ica_text_from_bytes(text, size, ICA_FROM_NAME, out, ICA_NAME_SIZE);
    for (size_t i = 0; i < length; i++) {
        if ((unsigned char)out[i] < ' ' || strchr("\x7F/\\:*?\"<>|", out[i])) {
            out[i] = '_';
        }
    }
}

size_t ica_name_length(const char *name, size_t size)
{
    while (size > 0 && (name[size - 1] == '.' || name[size - 1] == ' ')) {
        size--;
    }
    return size;
}

bool ica_is_device_name(const char *name)
{
    static const char *const devices[] = {"con", "prn", "aux", "nul", "conin$", "conout$"};
    size_t length = ica_name_length(name, strcspn(name, "."));
    for (size_t i = 0; i < ICA_ARRAY_LEN(devices); i++) {
        if (strlen(devices[i]) == length && strncasecmp(name, devices[i], length) == 0) {
            return true;
        }
    }
    bool is_port = strncasecmp(name, "com", 3) == 0 || strncasecmp(name, "lpt", 3) == 0;
    static const char *const numbers[] = {"\xC2\xB9", "\xC2\xB2",
                                          "\xC2\xB3"}; /* superscripts 1 to 3 */
    for (size_t i = 0; is_port && i < ICA_ARRAY_LEN(numbers); i++) {
        if (length == 5 && strncmp(name + 3, numbers[i], 2) == 0) {
            return true;
        }
    }
    return is_port && length == 4 && name[3] >= '0' && name[3] <= '9';
}

char *ica_name_key(const char *name)
{
    const utf8proc_option_t options =
        UTF8PROC_NULLTERM | UTF8PROC_STABLE | UTF8PROC_COMPOSE | UTF8PROC_CASEFOLD;
    utf8proc_uint8_t *key = NULL;
    utf8proc_ssize_t length = utf8proc_map((const utf8proc_uint8_t *)name, 0, &key, options);
    return length == UTF8PROC_ERROR_INVALIDUTF8 ? ica_text_copy(name) : (char *)key;
}

void ica_name_compose(char *name)
{
    utf8proc_uint8_t *composed = NULL;
    utf8proc_ssize_t length = utf8proc_map((const utf8proc_uint8_t *)name, 0, &composed,
                                           UTF8PROC_NULLTERM | UTF8PROC_STABLE | UTF8PROC_COMPOSE);
    if (length >= 0 && (size_t)length <= strlen(name)) {
        memcpy(name, composed, (size_t)length + 1);
    }
    free(composed);
}

/* ---- Taken names ---- */

static int by_key(const void *a, const void *b)
{
    return strcmp(((const struct ica_taken_name *)a)->key, ((const struct ica_taken_name *)b)->key);
}

static void free_name(void *item)
{
    struct ica_taken_name *name = item;
    free(name->key);
    free(name->name);
    free(name);
}

enum ica_status ica_taken_names_find(const struct ica_taken_names *names, const char *name,
                                     struct ica_taken_name **out, struct ica_error *err)
{
    struct ica_taken_name wanted = {.key = ica_name_key(name)};
    *out = NULL;
    if (!wanted.key) {
        return ica_error_nomem(err, "a file name");
    }
    void *node = tfind(&wanted, &names->tree, by_key);
    *out = node ? *(struct ica_taken_name **)node : NULL;
    free(wanted.key);
    return ICA_OK;
}

enum ica_status ica_taken_names_add(struct ica_taken_names *names, const char *name,
                                    struct ica_taken_name **out, struct ica_error *err)
{
    struct ica_taken_name *added = calloc(1, sizeof *added);
    if (added) {
        added->key = ica_name_key(name);
        added->name = ica_text_copy(name);
    }
    void *node = added && added->key && added->name ? tsearch(added, &names->tree, by_key) : NULL;
    *out = node ? *(struct ica_taken_name **)node : NULL;
    if (added && *out != added) {
        free_name(added);
    }
    return node ? ICA_OK : ica_error_nomem(err, "a file name");
}

enum ica_status ica_taken_names_add_unique(struct ica_taken_names *names, char name[ICA_NAME_SIZE],
                                           struct ica_error *err)
{
    size_t length = strlen(name);
    struct ica_taken_name *first;
    enum ica_status status = ica_taken_names_add(names, name, &first, err);
    for (struct ica_taken_name *taken = first; !status && taken->number++ > 0;) {
        first->number += taken != first;
        (void)snprintf(name + length, ICA_NAME_SIZE - length, " (%zu)", first->number);
        status = ica_taken_names_add(names, name, &taken, err);
    }
    return status;
}

void ica_taken_names_clear(struct ica_taken_names *names)
{
    tdestroy(names->tree, free_name);
    names->tree = NULL;
}
