/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the members of a JSON request body, checking type and range, and rejects unknown ones. */
#include "http/request/body_members.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "support/json/domain_json.h"
#include "support/json/json_members.h"

#define MAX_SHOWN 40 /* bytes of an unknown member's name */

struct ica_http_members ica_http_members_of(struct ica_http_request *request)
{
    return (struct ica_http_members){.request = request, .object = request->json};
}

static bool is_known(const struct ica_http_members *members, const char *name)
{
    size_t i = 0;
    while (i < members->n_names && strcmp(members->names[i], name) != 0) {
        i++;
    }
    return i < members->n_names;
}

/* Mark the member as known. True if it is present and the request is not yet refused. */
static bool look_up_member(struct ica_http_members *members, const char *name)
{
    if (!is_known(members, name)) {
        assert(members->n_names < ICA_MAX_HTTP_MEMBERS);
        members->names[members->n_names++] = name;
    }
    return !members->is_refused && json_object_get(members->object, name);
}

static void refuse(struct ica_http_members *members, const char *name, const char *text)
{
    members->is_refused = true;
    ica_http_refuse_field(members->request, name, text);
}

void ica_http_members_require(struct ica_http_members *members, const char *name)
{
    if (!look_up_member(members, name) && !members->is_refused) {
        char text[128];
        (void)snprintf(text, sizeof text, "The field \"%s\" is required.", name);
        refuse(members, name, text);
    }
}

/* Refuse the request with `members->error` if `status` is a failure. True on success. */
static bool check_status(struct ica_http_members *members, const char *name, enum ica_status status)
{
    if (status) {
        refuse(members, name, members->error.text);
    }
    return !status;
}

#define DOCUMENT(members) (&(const struct ica_json_document){.err = &(members)->error})

bool ica_http_member_text(struct ica_http_members *members, const char *name, char *out,
                          size_t size)
{
    return look_up_member(members, name) &&
           check_status(members, name,
                        ica_member_text(DOCUMENT(members), members->object, name, out, size));
}

bool ica_http_member_size(struct ica_http_members *members, const char *name, uint64_t min,
                          uint64_t max, uint64_t *out)
{
    return look_up_member(members, name) &&
           check_status(members, name,
                        ica_member_size(DOCUMENT(members), members->object, name, min, max, out));
}

bool ica_http_member_real(struct ica_http_members *members, const char *name, double min,
                          double max, double *out)
{
    return look_up_member(members, name) &&
           check_status(members, name,
                        ica_member_real(DOCUMENT(members), members->object, name, min, max, out));
}

bool ica_http_member_flag(struct ica_http_members *members, const char *name, bool *out)
{
    return look_up_member(members, name) &&
           check_status(members, name,
                        ica_member_bool(DOCUMENT(members), members->object, name, out));
}

bool ica_http_member_word(struct ica_http_members *members, const char *name,
                          const struct ica_choice *choices, int *out)
{
    return look_up_member(members, name) &&
           check_status(
               members, name,
               ica_member_word(DOCUMENT(members), members->object, name, choices, true, out));
}

bool ica_http_member_sizes(struct ica_http_members *members, const char *name, uint64_t min,
                           uint64_t max, size_t max_n, uint64_t out[], size_t *n)
{
    return look_up_member(members, name) &&
           check_status(
               members, name,
               ica_member_sizes(DOCUMENT(members), members->object, name, min, max, max_n, out, n));
}

void ica_http_member_refuse(struct ica_http_members *members, const char *name, const char *wanted)
{
    (void)check_status(members, name, ica_member_wrong(DOCUMENT(members), name, wanted));
}

const json_t *ica_http_member_object(struct ica_http_members *members, const char *name)
{
    const json_t *value =
        look_up_member(members, name) ? json_object_get(members->object, name) : NULL;
    if (value && !json_is_object(value)) {
        ica_http_member_refuse(members, name, "an object");
        return NULL;
    }
    return value;
}

const json_t *ica_http_member_list(struct ica_http_members *members, const char *name)
{
    const json_t *value =
        look_up_member(members, name) ? json_object_get(members->object, name) : NULL;
    if (value && !json_is_array(value)) {
        ica_http_member_refuse(members, name, "a list");
        return NULL;
    }
    return value;
}

static void refuse_unknown(struct ica_http_members *members, const char *name)
{
    char text[ICA_MAX_ERROR_TEXT];
    (void)snprintf(text, sizeof text, "Unknown field \"%.*s\"; expected one of ",
                   (int)ica_text_cut(name, MAX_SHOWN), name);
    for (size_t i = 0; i < members->n_names; i++) {
        size_t used = strlen(text);
        (void)snprintf(text + used, sizeof text - used, "%s%s", members->names[i],
                       i + 1 < members->n_names ? ", " : ".");
    }
    refuse(members, name, text);
}

bool ica_http_members_end(struct ica_http_members *members)
{
    const char *name;
    json_t *value;
    json_object_foreach((json_t *)members->object, name, value)
    {
        if (!members->is_refused && !is_known(members, name)) {
            refuse_unknown(members, name);
        }
    }
    return !members->is_refused;
}

bool ica_http_member_settings(struct ica_http_members *members, const char **out)
{
    const json_t *object = ica_http_member_object(members, "settings");
    if (!ica_json_settings_text(object, &members->request->settings)) {
        ica_http_member_refuse(
            members, "settings",
            "an object whose values are numbers or strings; \"into\" may be a list "
            "of names, of under " ICA_TEXT_OF(
                ICA_MAX_OPTION_LIST) " bytes in all, and \"vocabulary\" one of up to 1 MiB");
        return false;
    }
    *out = ica_buffer_text(&members->request->settings);
    return object != NULL;
}
