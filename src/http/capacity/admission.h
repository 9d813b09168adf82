/* SPDX-License-Identifier: Apache-2.0 */
/* Who may bring images now. Requests that do are few, and take memory; so when places or memory run
 * short, further ones are refused at once, while those that were let in are finished. One caller
 * can have as many places as are free, so nobody takes them all. Thread-safe. */
#ifndef ICA_HTTP_CAPACITY_ADMISSION_H
#define ICA_HTTP_CAPACITY_ADMISSION_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "http/server/upkeep.h"

struct ica_http_admission;

/* One request; starts all zero. */
struct ica_http_ticket {
    struct ica_http_ticket *next;
    struct ica_http_ticket *previous;
    uint64_t caller;
    bool is_inside;
};

enum ica_http_entrance {
    ICA_HTTP_ENTERED,
    ICA_HTTP_NO_ROOM, /* for anybody */
    ICA_HTTP_GREEDY,  /* the caller has enough places */
};

/* `max` places, and `max_memory` bytes for the whole process. Borrows the upkeep, which looks how
 * much it takes. ICA_ENOMEM. */
enum ica_status ica_http_admission_open(struct ica_http_admission **out, size_t max,
                                        uint64_t max_memory, struct ica_http_upkeep *upkeep,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Let a request of `caller` in, or say why not. Somebody is always let in if nobody is there. */
enum ica_http_entrance ica_http_admission_enter(struct ica_http_admission *admission,
                                                struct ica_http_ticket *ticket, uint64_t caller);

/* Nothing happens to one who was not let in. */
void ica_http_admission_leave(struct ica_http_admission *admission, struct ica_http_ticket *ticket);

/* All must have left. */
void ica_http_admission_close(struct ica_http_admission *admission);

#endif
