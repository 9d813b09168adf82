/* SPDX-License-Identifier: Apache-2.0 */
/* Members of JSON documents, checked for type and range. Messages name the file and the member. */
#ifndef ICA_SUPPORT_JSON_JSON_MEMBERS_H
#define ICA_SUPPORT_JSON_JSON_MEMBERS_H

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/choice.h"
#include "base/error.h"

/* A document while it is read. */
struct ica_json_document {
    const char *path; /* for messages; NULL if not from a file */
    json_t *root;
    struct ica_error *err;
};

/* Report that `member` is invalid; `wanted` describes the expected value. Returns ICA_EINVALID. */
enum ica_status ica_member_wrong(const struct ica_json_document *document, const char *member,
                                 const char *wanted);

/* A text that fits `size`, is not empty and holds no control character. */
enum ica_status ica_member_text(const struct ica_json_document *document, const json_t *object,
                                const char *member, char *out, size_t size) ICA_MUST_CHECK;

/* Like ica_member_text(), but gives "" if the member is missing. */
enum ica_status ica_member_optional(const struct ica_json_document *document, const json_t *object,
                                    const char *member, char *out, size_t size) ICA_MUST_CHECK;

enum ica_status ica_member_size(const struct ica_json_document *document, const json_t *object,
                                const char *member, uint64_t min, uint64_t max,
                                uint64_t *out) ICA_MUST_CHECK;

enum ica_status ica_member_real(const struct ica_json_document *document, const json_t *object,
                                const char *member, double min, double max,
                                double *out) ICA_MUST_CHECK;

/* A list of up to `max_n` whole numbers within [min, max]. */
enum ica_status ica_member_sizes(const struct ica_json_document *document, const json_t *object,
                                 const char *member, uint64_t min, uint64_t max, size_t max_n,
                                 uint64_t out[], size_t *n) ICA_MUST_CHECK;

/* One of `choices`. `*out` is unchanged if an optional member is missing. */
enum ica_status ica_member_word(const struct ica_json_document *document, const json_t *object,
                                const char *member, const struct ica_choice *choices,
                                bool is_needed, int *out) ICA_MUST_CHECK;

/* Check the document's "format" version, which defaults to the first. Fails with ICA_EUNAVAILABLE
 * if it is above `newest`. */
enum ica_status ica_member_format(const struct ica_json_document *document,
                                  int newest) ICA_MUST_CHECK;

/* A missing member reads as false. */
enum ica_status ica_member_bool(const struct ica_json_document *document, const json_t *object,
                                const char *member, bool *out) ICA_MUST_CHECK;

/* An unchecked member; "" if it is not a string. */
const char *ica_member_string(const json_t *object, const char *member);

#endif
