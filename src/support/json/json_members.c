/* SPDX-License-Identifier: Apache-2.0 */
#include "support/json/json_members.h"

#include "base/text_file.h"
#include <stdio.h>
#include <string.h>

enum ica_status ica_member_wrong(const struct ica_json_document *document, const char *member,
                                 const char *wanted)
{
    if (document->status && *document->status) {
        return *document->status;
    }
    if (document->status) {
        *document->status = ICA_EINVALID;
    }
    return ica_error_set(document->err, ICA_EINVALID, "%.200s%s\"%s\" must be %s.",
                         document->path ? document->path : "", document->path ? ": " : "", member,
                         wanted);
}

enum ica_status ica_member_text(const struct ica_json_document *document, const json_t *object,
                                const char *member, char *out, size_t size)
{
    const json_t *value = json_object_get(object, member);
    const char *text = json_string_value(value);
    size_t length = json_string_length(value);
    bool is_clean = text && length > 0 && length < size && strlen(text) == length;
    for (size_t i = 0; is_clean && i < length; i++) {
        is_clean = (unsigned char)text[i] >= ' ' && text[i] != 0x7F;
    }
    if (!is_clean) {
        char wanted[80];
        (void)snprintf(wanted, sizeof wanted,
                       "a string of 1 to %zu bytes without control characters", size - 1);
        return ica_member_wrong(document, member, wanted);
    }
    memcpy(out, text, length + 1);
    return ICA_OK;
}

enum ica_status ica_member_optional(const struct ica_json_document *document, const json_t *object,
                                    const char *member, char *out, size_t size)
{
    out[0] = 0;
    return json_object_get(object, member) ? ica_member_text(document, object, member, out, size)
                                           : ICA_OK;
}

/* Whether it is a whole number within [min, max]. */
static bool is_size(const json_t *value, uint64_t min, uint64_t max)
{
    json_int_t number = json_integer_value(value);
    return json_is_integer(value) && number >= 0 && (uint64_t)number >= min &&
           (uint64_t)number <= max;
}

enum ica_status ica_member_size(const struct ica_json_document *document, const json_t *object,
                                const char *member, uint64_t min, uint64_t max, uint64_t *out)
{
    const json_t *value = json_object_get(object, member);
    if (!is_size(value, min, max)) {
        char wanted[80];
        (void)snprintf(wanted, sizeof wanted, "a whole number from %llu to %llu",
                       (unsigned long long)min, (unsigned long long)max);
        return ica_member_wrong(document, member, wanted);
    }
    *out = (uint64_t)json_integer_value(value);
    return ICA_OK;
}

enum ica_status ica_member_real(const struct ica_json_document *document, const json_t *object,
                                const char *member, double min, double max, double *out)
{
    const json_t *value = json_object_get(object, member);
    double number = json_number_value(value);
    if (!json_is_number(value) || !(number >= min && number <= max)) {
        char wanted[80];
        (void)snprintf(wanted, sizeof wanted, "a number from %.15g to %.15g", min, max);
        return ica_member_wrong(document, member, wanted);
    }
    *out = number;
    return ICA_OK;
}

enum ica_status ica_member_sizes(const struct ica_json_document *document, const json_t *object,
                                 const char *member, uint64_t min, uint64_t max, size_t max_n,
                                 uint64_t out[], size_t *n)
{
    const json_t *list = json_object_get(object, member);
    size_t size = json_array_size(list);
    bool good = json_is_array(list) && size <= max_n;
    for (size_t i = 0; i < size && good; i++) {
        good = is_size(json_array_get(list, i), min, max);
    }
    if (!good) {
        char wanted[112];
        (void)snprintf(wanted, sizeof wanted, "a list of up to %zu whole numbers from %llu to %llu",
                       max_n, (unsigned long long)min, (unsigned long long)max);
        return ica_member_wrong(document, member, wanted);
    }
    for (size_t i = 0; i < size; i++) {
        out[i] = (uint64_t)json_integer_value(json_array_get(list, i));
    }
    *n = size;
    return ICA_OK;
}

enum ica_status ica_member_word(const struct ica_json_document *document, const json_t *object,
                                const char *member, const struct ica_choice *choices,
                                bool is_needed, int *out)
{
    const json_t *value = json_object_get(object, member);
    const char *text = json_string_value(value);
    if (!value && !is_needed) {
        return ICA_OK;
    }
    if (text && ica_choice_find(choices, text, out)) {
        return ICA_OK;
    }
    char wanted[96];
    size_t used = 0;
    for (const struct ica_choice *choice = choices; choice->name && used < sizeof wanted;
         choice++) {
        int length = snprintf(wanted + used, sizeof wanted - used, "%s\"%s\"",
                              choice == choices ? "" : " or ", choice->name);
        used += length > 0 ? (size_t)length : 0;
    }
    return ica_member_wrong(document, member, wanted);
}

enum ica_status ica_member_format(const struct ica_json_document *document, int newest)
{
    const json_t *format = json_object_get(document->root, "format");
    json_int_t number = json_integer_value(format);
    if (!format || (number >= 1 && number <= newest)) {
        return ICA_OK;
    }
    return number > newest ? ica_error_newer_format(document->err,
                                                    document->path ? document->path : "This file",
                                                    number, newest)
                           : ica_member_wrong(document, "format", "a whole number of at least 1");
}

enum ica_status ica_member_bool(const struct ica_json_document *document, const json_t *object,
                                const char *member, bool *out)
{
    const json_t *value = json_object_get(object, member);
    if (value && !json_is_boolean(value)) {
        return ica_member_wrong(document, member, "true or false");
    }
    *out = json_is_true(value);
    return ICA_OK;
}

const char *ica_member_string(const json_t *object, const char *member)
{
    const char *text = json_string_value(json_object_get(object, member));
    return text ? text : "";
}

void ica_member_require(const struct ica_json_document *document, bool holds, const char *member,
                        const char *wanted)
{
    if (!holds) {
        ica_member_wrong(document, member, wanted);
    }
}

uint64_t ica_member_get_size(const struct ica_json_document *document, const json_t *object,
                             const char *member, uint64_t min, uint64_t max)
{
    uint64_t value = 0;
    ica_member_size(document, object, member, min, max, &value);
    return value;
}

int ica_member_get_word(const struct ica_json_document *document, const json_t *object,
                        const char *member, const struct ica_choice *choices, int fallback)
{
    int value = fallback;
    ica_member_word(document, object, member, choices, fallback == ICA_MEMBER_NEEDED, &value);
    return value;
}

enum ica_status ica_json_file_read(const char *path, size_t max_bytes, json_t **root,
                                   struct ica_error *err)
{
    struct ica_buffer text = {.max_bytes = max_bytes};
    json_error_t syntax;
    enum ica_status status = ica_text_file_read(path, &text, err);
    *root = status ? NULL
                   : json_loadb(ica_buffer_text(&text), text.size, JSON_REJECT_DUPLICATES, &syntax);
    ica_buffer_clear(&text);
    if (status) {
        return ica_error_prefix(err, status, "%.200s: ", path);
    }
    return *root ? ICA_OK
                 : ica_error_set(err, ICA_EINVALID, "%.200s, line %d: invalid JSON (%s).", path,
                                 syntax.line, syntax.text);
}
