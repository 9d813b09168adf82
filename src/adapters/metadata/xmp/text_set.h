/* SPDX-License-Identifier: Apache-2.0 */
/* A set of strings in insertion order, such as the keywords of one photo. */
#ifndef ICA_ADAPTERS_METADATA_XMP_TEXT_SET_H
#define ICA_ADAPTERS_METADATA_XMP_TEXT_SET_H

#include <stddef.h>

#include "base/buffer.h"
#include "base/error.h"

#define ICA_MAX_TEXT_SET_BYTES 65536

/* Begins as {0}. */
struct ica_text_set {
    struct ica_buffer bytes; /* each text ends with a 0 */
    size_t n;
};

void ica_text_set_clear(struct ica_text_set *set);

/* Add a text unless it is empty or there already. ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_text_set_add(struct ica_text_set *set, const char *text, size_t size,
                                 struct ica_error *err) ICA_MUST_CHECK;

bool ica_text_set_has(const struct ica_text_set *set, const char *text, size_t size);

/* Whether both have the same texts, in whatever order. */
bool ica_text_set_equals(const struct ica_text_set *set, const struct ica_text_set *other);

/* The text after `text`, or the first after NULL; NULL after the last. Valid until one is added. */
const char *ica_text_set_next(const struct ica_text_set *set, const char *text);

#endif
