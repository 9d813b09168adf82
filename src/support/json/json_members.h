/* SPDX-License-Identifier: Apache-2.0 */
/* Members of JSON documents, checked for type and range. Messages name the file and the member. */
#ifndef ICA_SUPPORT_JSON_JSON_MEMBERS_H
#define ICA_SUPPORT_JSON_JSON_MEMBERS_H

#include <jansson.h>
#include <stddef.h>
#include <stdint.h>

#include "base/choice.h"
#include "base/error.h"

/* Parse a text file of up to `max_bytes` into the owned `*root`, which is NULL after a failure.
 * Messages name the file. Fails like ica_file_read(), or with ICA_EINVALID. */
enum ica_status ica_json_file_read(const char *path, size_t max_bytes, json_t **root,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* A document while it is read. */
struct ica_json_document {
    const char *path; /* for messages; NULL if not from a file */
    json_t *root;
    struct ica_error *err;
    /* Optional: gets the first failure, and later ones are not reported. So many members can be
     * read with one check at the end. */
    enum ica_status *status;
};

/* Report that `member` is invalid; `wanted` describes the expected value. Returns ICA_EINVALID. */
enum ica_status ica_member_wrong(const struct ica_json_document *document, const char *member,
                                 const char *wanted);

/* A text that fits `size`, is not empty and holds no control character. */
enum ica_status ica_member_text(const struct ica_json_document *document, const json_t *object,
                                const char *member, char *out, size_t size);

/* Like ica_member_text(), but gives "" if the member is missing. */
enum ica_status ica_member_optional(const struct ica_json_document *document, const json_t *object,
                                    const char *member, char *out, size_t size);

enum ica_status ica_member_size(const struct ica_json_document *document, const json_t *object,
                                const char *member, uint64_t min, uint64_t max, uint64_t *out);

enum ica_status ica_member_real(const struct ica_json_document *document, const json_t *object,
                                const char *member, double min, double max, double *out);

/* A list of up to `max_n` whole numbers within [min, max]. */
enum ica_status ica_member_sizes(const struct ica_json_document *document, const json_t *object,
                                 const char *member, uint64_t min, uint64_t max, size_t max_n,
                                 uint64_t out[], size_t *n);

/* One of `choices`. `*out` is unchanged if an optional member is missing. */
enum ica_status ica_member_word(const struct ica_json_document *document, const json_t *object,
                                const char *member, const struct ica_choice *choices,
                                bool is_needed, int *out);

/* Check the document's "format" version, which defaults to the first. Fails with ICA_EUNAVAILABLE
 * if it is above `newest`. */
enum ica_status ica_member_format(const struct ica_json_document *document,
                                  int newest) ICA_MUST_CHECK;

/* A missing member reads as false. */
enum ica_status ica_member_bool(const struct ica_json_document *document, const json_t *object,
                                const char *member, bool *out);

/* An unchecked member; "" if it is not a string. */
const char *ica_member_string(const json_t *object, const char *member);

/* ---- For a document with a `status` ---- */

#define ICA_MEMBER_NEEDED (-1)

/* ica_member_wrong() unless the condition `holds`. */
void ica_member_require(const struct ica_json_document *document, bool holds, const char *member,
                        const char *wanted);

/* The value that ica_member_size() reads; 0 if it fails. */
uint64_t ica_member_get_size(const struct ica_json_document *document, const json_t *object,
                             const char *member, uint64_t min, uint64_t max);

/* The value that ica_member_word() reads, or else `fallback`, which may be ICA_MEMBER_NEEDED. */
int ica_member_get_word(const struct ica_json_document *document, const json_t *object,
                        const char *member, const struct ica_choice *choices, int fallback);

#endif
