/* SPDX-License-Identifier: Apache-2.0 */
/* The patterns of a tokenizer.json, matched by PCRE2. Thread-safe once compiled. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_PATTERN_H
#define ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_PATTERN_H

#include <stddef.h>

#define PCRE2_CODE_UNIT_WIDTH 8
#include <pcre2.h>

#include "adapters/model_formats/tokenizer_json/token_members.h"
#include "base/error.h"

#define ICA_PATTERN_STEPS ((size_t)1 << 25) /* items tried and bytes passed, per text */

/* Compile `size` bytes of UTF-8, which a 0 follows. The caller frees `*out` with pcre2_code_free(),
 * also after a failure. ICA_EUNAVAILABLE if the pattern is invalid, unsupported or matches an empty
 * text. */
enum ica_status ica_pattern_compile(pcre2_code **out, const struct ica_json_document *reader,
                                    const char *text, size_t size, bool is_literal) ICA_MUST_CHECK;

/* The same for {"String": ...} or {"Regex": ...} in the member "pattern" of `step`; ICA_EINVALID
 * for anything else. */
enum ica_status ica_pattern_read_member(pcre2_code **out, const struct ica_json_document *reader,
                                        const json_t *step) ICA_MUST_CHECK;

struct ica_pattern_visitor {
    /* Gets the matches and the parts around them, which may be empty, in order. */
    enum ica_status (*visit)(void *context, const char *part, size_t size, bool is_match,
                             struct ica_error *err);
    void *context;
    size_t n_steps; /* taken so far, in all calls with this visitor */
};

/* Cut a text at each match. Fails like the visitor, with ICA_ETOOLARGE beyond ICA_PATTERN_STEPS,
 * ICA_EINVALID (not UTF-8) or ICA_ENOMEM. */
enum ica_status ica_pattern_split(const pcre2_code *pattern, const char *text, size_t size,
                                  struct ica_pattern_visitor *visitor,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
