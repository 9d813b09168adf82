/* SPDX-License-Identifier: Apache-2.0 */
/* A parsed query as an English phrase for a text encoder. */
#ifndef ICA_DOMAIN_SEARCH_ENGLISH_TEXT_H
#define ICA_DOMAIN_SEARCH_ENGLISH_TEXT_H

#include "base/buffer.h"
#include "domain/description/words/vocabulary.h"
#include "domain/search/parsed_query.h"

/* Append the terms in English word order: "cachorro preto na praia" gives "black dog on the beach".
 * Unknown words stay as typed. Excluded terms are left out, because text encoders overlook
 * "without". Passes on the buffer's errors. */
enum ica_status ica_query_write_english(const struct ica_parsed_query *query,
                                        const struct ica_vocabulary *vocabulary,
                                        struct ica_buffer *out,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
