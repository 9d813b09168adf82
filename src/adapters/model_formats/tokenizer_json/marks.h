/* SPDX-License-Identifier: Apache-2.0 */
/* "post_processor" of a tokenizer.json: the special tokens ("marks") before and after a text's ids.
 * Supports Sequence, TemplateProcessing, RobertaProcessing, BertProcessing and ByteLevel.
 * Thread-safe once read. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_MARKS_H
#define ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_MARKS_H

#include "adapters/model_formats/tokenizer_json/token_members.h"

#define ICA_MAX_MARKS 2 /* All special tokens must fit into a sequence of two ids. */

/* Zero-initialise. */
struct ica_marks {
    uint32_t before[ICA_MAX_MARKS];
    uint32_t after[ICA_MAX_MARKS];
    size_t n_before;
    size_t n_after;
};

/* Read `node`, which may be null. ICA_EINVALID, ICA_EUNAVAILABLE. */
enum ica_status ica_marks_read(struct ica_marks *marks, const struct ica_json_document *reader,
                               const json_t *node) ICA_MUST_CHECK;

#endif
