/* SPDX-License-Identifier: Apache-2.0 */
/* A fair counting semaphore: waiters get their slots in the order of arrival. */
#ifndef ICA_HTTP_CAPACITY_SEMAPHORE_H
#define ICA_HTTP_CAPACITY_SEMAPHORE_H

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

struct ica_http_semaphore;

/* `n` slots (> 0). ICA_ENOMEM. */
enum ica_status ica_http_semaphore_open(struct ica_http_semaphore **out, size_t n,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Change to `n` slots (> 0). Excess slots in use disappear as they are released. */
void ica_http_semaphore_resize(struct ica_http_semaphore *semaphore, size_t n);

/* Wait for a slot, polling `goes_on`. Returns false, without a slot, once that returns false. */
bool ica_http_semaphore_acquire(struct ica_http_semaphore *semaphore,
                                bool (*goes_on)(void *context), void *context);

void ica_http_semaphore_release(struct ica_http_semaphore *semaphore);

/* The number of waiting threads. */
size_t ica_http_semaphore_waiting(struct ica_http_semaphore *semaphore);

/* All slots must be free. */
void ica_http_semaphore_close(struct ica_http_semaphore *semaphore);

#endif
