/* SPDX-License-Identifier: Apache-2.0 */
/* Admission control for requests that upload images, which take much memory. When slots or memory
 * run short, new requests are refused at once and admitted ones finish. A caller gets another slot
 * only while it holds fewer than are free, so no caller takes them all. Thread-safe. */
#ifndef ICA_HTTP_CAPACITY_ADMISSION_H
#define ICA_HTTP_CAPACITY_ADMISSION_H

#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>

#include "base/error.h"
#include "http/server/upkeep.h"

struct ica_http_admission;

/* One request; starts all zero. */
struct ica_http_ticket {
    LIST_ENTRY(ica_http_ticket) link;
    uint64_t caller;
    bool is_admitted;
};

enum ica_http_admission_result {
    ICA_HTTP_ADMITTED,
    ICA_HTTP_OVERLOADED,      /* no free slot, or memory is short */
    ICA_HTTP_OVER_FAIR_SHARE, /* the caller holds its share of the slots */
};

/* `max` slots, and `max_memory` bytes for the whole process. Borrows `upkeep`, which samples the
 * memory use. ICA_ENOMEM. */
enum ica_status ica_http_admission_open(struct ica_http_admission **out, size_t max,
                                        uint64_t max_memory, struct ica_http_upkeep *upkeep,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Admit a request of `caller`, or say why not. Always admits if no slot is taken. */
enum ica_http_admission_result ica_http_admission_enter(struct ica_http_admission *admission,
                                                        struct ica_http_ticket *ticket,
                                                        uint64_t caller);

/* Free the ticket's slot. Does nothing if it was not admitted. */
void ica_http_admission_leave(struct ica_http_admission *admission, struct ica_http_ticket *ticket);

/* All slots must be free. */
void ica_http_admission_close(struct ica_http_admission *admission);

#endif
