/* SPDX-License-Identifier: Apache-2.0 */
/* Members of a tokenizer.json, checked for type and range. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_TOKEN_MEMBERS_H
#define ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_TOKEN_MEMBERS_H

#include "support/json/json_members.h"

#define ICA_MAX_TOKENIZER_STEPS 16      /* steps per Sequence, including nested ones */
#define ICA_MAX_TOKENIZER_DEPTH 8       /* nesting depth of Sequences */
#define ICA_MAX_TOKEN_ID        4194303 /* the largest vocabularies known have 262,144 tokens */

/* The name in "type"; "" if there is none. */
const char *ica_token_type(const json_t *object);

/* Report that the value `found` of `member` is unsupported; `known` lists the supported values.
 * Returns ICA_EUNAVAILABLE. */
enum ica_status ica_token_unknown(const struct ica_json_document *reader, const char *member,
                                  const char *found, const char *known);

/* A member that may be absent or null, and is `fallback` then. ICA_EINVALID. */
enum ica_status ica_token_flag(const struct ica_json_document *reader, const json_t *object,
                               const char *member, bool fallback, bool *out) ICA_MUST_CHECK;

/* A token's id, from 0 to ICA_MAX_TOKEN_ID. ICA_EINVALID. */
enum ica_status ica_token_id(const struct ica_json_document *reader, const json_t *value,
                             const char *member, uint32_t *out) ICA_MUST_CHECK;

/* Call `read` for each step in the member `list` if `node` is a Sequence, else for `node` itself.
 * At most ICA_MAX_TOKENIZER_STEPS; null has none. Fails like `read`, or with ICA_EINVALID. */
enum ica_status ica_token_steps(const struct ica_json_document *reader, const json_t *node,
                                const char *member, const char *list,
                                enum ica_status (*read)(const struct ica_json_document *reader,
                                                        const json_t *step, void *context),
                                void *context) ICA_MUST_CHECK;

#endif
