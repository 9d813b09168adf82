/* SPDX-License-Identifier: Apache-2.0 */
/* The answer store in memory: it forgets everything with the program. */
#ifndef ICA_HTTP_IDEMPOTENCY_ANSWER_MEMORY_H
#define ICA_HTTP_IDEMPOTENCY_ANSWER_MEMORY_H

#include "base/error.h"
#include "ports/answer_store.h"
#include "ports/clock.h"

#define ICA_MAX_KEPT_ANSWERS 1000
#define ICA_MAX_KEPT_ANSWER_BYTES                                                                  \
    ((size_t)32 << 20) /* of all of them; the newest one may be larger */
#define ICA_KEPT_ANSWER_S 86400.0

/* When there are too many, the oldest are forgotten. Borrows the clock. ICA_ENOMEM. */
enum ica_status ica_http_answer_memory_open(struct ica_answer_store **out, struct ica_clock *clock,
                                            struct ica_error *err) ICA_MUST_CHECK;

#endif
