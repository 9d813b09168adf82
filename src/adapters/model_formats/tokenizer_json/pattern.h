/* SPDX-License-Identifier: Apache-2.0 */
/* The patterns of a tokenizer.json. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_PATTERN_H
#define ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_PATTERN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "adapters/model_formats/tokenizer_json/token_members.h"
#include "base/buffer.h"
#include "base/error.h"

/* ---- Matching (pattern.c) ---- */

/* The subset of regular expressions that tokenizer files use: alternatives (|) of sequences of
 * single-character items. An item is a literal, \r \n \t, \s \S, \p{L} \p{N}, an escaped symbol, or
 * a class of these and of ranges [...] [^...], with an optional quantifier (+ * ? {m,n}); or a
 * negative lookahead (?!x). The first matching alternative wins, and quantifiers are greedy.
 * Thread-safe once read. */

#define ICA_MAX_PATTERN_ITEMS  128
#define ICA_MAX_PATTERN_RANGES 128
#define ICA_PATTERN_STEPS      ((size_t)1 << 25) /* characters tried per text */

struct ica_pattern_range {
    uint32_t first;
    uint32_t last;
};

/* A character class, repeated `min` to `max` times. */
struct ica_pattern_item {
    size_t min;
    size_t max;
    size_t first_range; /* index into the pattern's `ranges` */
    size_t n_ranges;
    unsigned kinds;    /* character categories that match besides the ranges */
    bool is_negated;   /* [^...] */
    bool is_lookahead; /* negative lookahead, which consumes nothing */
    bool is_last;      /* ends its alternative */
};

struct ica_pattern {
    size_t n_items;
    size_t n_ranges;
    struct ica_pattern_item items[ICA_MAX_PATTERN_ITEMS];
    struct ica_pattern_range ranges[ICA_MAX_PATTERN_RANGES];
};

/* Parse `size` bytes of UTF-8. False if the expression is unsupported, too long or matches an empty
 * text. */
bool ica_pattern_read(struct ica_pattern *pattern, const char *text, size_t size);

/* Make a pattern that matches `text` literally. False if it is empty or too long. */
bool ica_pattern_read_literal(struct ica_pattern *pattern, const char *text, size_t size);

/* Find the first match in [from, size). False if there is none. `*steps_left`, ICA_PATTERN_STEPS at
 * first, counts down; with 0 left, nothing matches any more. */
bool ica_pattern_find(const struct ica_pattern *pattern, const char *text, size_t size, size_t from,
                      size_t *start, size_t *end, size_t *steps_left);

/* ---- Reads a "pattern" of a tokenizer.json and replaces its matches (replacing.c) ---- */

/* Read {"String": ...} or {"Regex": ...} in the member "pattern" of `step`. ICA_EINVALID,
 * ICA_EUNAVAILABLE. */
enum ica_status ica_pattern_read_member(struct ica_pattern *pattern,
                                        const struct ica_json_document *reader,
                                        const json_t *step) ICA_MUST_CHECK;

/* Append the text with `content` instead of each match. ICA_ETOOLARGE (also when the pattern takes
 * too long), ICA_ENOMEM. */
enum ica_status ica_pattern_replace(const struct ica_pattern *pattern, const char *content,
                                    struct ica_buffer *out, const char *text, size_t size,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* ICA_ETOOLARGE if no steps are left. */
enum ica_status ica_pattern_check_steps(size_t steps_left, struct ica_error *err) ICA_MUST_CHECK;

#endif
