/* SPDX-License-Identifier: Apache-2.0 */
/* The members of a JSON body, checked for type and range:
 *
 *     struct ica_http_members members = ica_http_members_of(request);
 *     bool is_named = ica_http_member_text(&members, "name", name, sizeof name);
 *     (void)ica_http_member_size(&members, "cover", 0, n_images - 1, &cover);
 *     if (!ica_http_members_end(&members)) {
 *         return ica_http_reply_problem(request);
 *     }
 *
 * Each function returns whether the member is present, and leaves `*out` unchanged if not. The
 * request is refused at the first invalid member, or at the end if a member was never read. */
#ifndef ICA_HTTP_REQUEST_BODY_MEMBERS_H
#define ICA_HTTP_REQUEST_BODY_MEMBERS_H

#include <jansson.h>
#include <stddef.h>
#include <stdint.h>

#include "application/collections/grouping_settings.h"
#include "base/choice.h"
#include "http/replies/reply.h"

#define ICA_MAX_HTTP_MEMBERS 32 /* members that one route may read */

struct ica_http_members {
    struct ica_http_request *request;
    const json_t *object;
    const char *names[ICA_MAX_HTTP_MEMBERS]; /* members read so far */
    size_t n_names;
    bool is_refused;
    struct ica_error error; /* why the last check of a member failed */
};

/* A reader for `request->json`. A request without JSON has no members. */
struct ica_http_members ica_http_members_of(struct ica_http_request *request);

/* Require the member to be present. Another call checks its value. */
void ica_http_members_require(struct ica_http_members *members, const char *name);

/* A text that fits `size`, is not empty and has no control characters. */
bool ica_http_member_text(struct ica_http_members *members, const char *name, char *out,
                          size_t size);

bool ica_http_member_size(struct ica_http_members *members, const char *name, uint64_t min,
                          uint64_t max, uint64_t *out);

bool ica_http_member_real(struct ica_http_members *members, const char *name, double min,
                          double max, double *out);

bool ica_http_member_flag(struct ica_http_members *members, const char *name, bool *out);

bool ica_http_member_word(struct ica_http_members *members, const char *name,
                          const struct ica_choice *choices, int *out);

/* A list of up to `max_n` whole numbers within [min, max]. */
bool ica_http_member_sizes(struct ica_http_members *members, const char *name, uint64_t min,
                           uint64_t max, size_t max_n, uint64_t out[], size_t *n);

/* An object, whose members the caller must check; NULL if absent or refused. */
const json_t *ica_http_member_object(struct ica_http_members *members, const char *name);

/* An array, whose elements the caller must check; NULL if absent or refused. */
const json_t *ica_http_member_list(struct ica_http_members *members, const char *name);

/* Refuse the request because of member `name`. `wanted` describes the expected value. */
void ica_http_member_refuse(struct ica_http_members *members, const char *name, const char *wanted);

/* Finish, rejecting any member that was not read. False if the request is refused. */
bool ica_http_members_end(struct ica_http_members *members);

/* Convert the member "settings", such as {"strategy": "kmeans", "clusters": 12}, to the text format
 * of grouping_settings.h. `*out` lives as long as the request's JSON. False if it is absent or
 * refused. The collection validates the values later. */
bool ica_http_member_settings(struct ica_http_members *members, const char **out);

#endif
