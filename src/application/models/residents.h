/* SPDX-License-Identifier: Apache-2.0 */
/* An LRU cache of loaded networks, called residents. A network is loaded on first use. It is
 * evicted when another one needs its memory, least recently used first, or after being idle for
 * long. Thread-safe. */
#ifndef ICA_APPLICATION_MODELS_RESIDENTS_H
#define ICA_APPLICATION_MODELS_RESIDENTS_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "ports/clock.h"

struct ica_residents;

enum ica_residence {
    ICA_RESIDENCE_ABSENT,
    ICA_RESIDENCE_LOADING, /* the loading thread does not hold the lock */
    ICA_RESIDENCE_PRESENT,
};

/* A cache entry, embedded in the caller's struct. The caller sets the members up to `unload` before
 * joining; the rest are private to the cache. */
struct ica_resident {
    const char *name; /* for messages; borrowed */
    uint64_t bytes;   /* approximate memory use while loaded */
    /* Called by one thread at a time, never while the entry is in use. A failed load leaves it
     * absent. */
    enum ica_status (*load)(struct ica_resident *self, struct ica_error *err);
    void (*unload)(struct ica_resident *self);

    enum ica_residence residence;
    size_t n_users;
    double idle_since_s;
    struct ica_resident *next;
};

struct ica_residents_config {
    uint64_t max_bytes; /* limit for all loaded entries together; 0 = none */
    double idle_s;      /* idle time before unloading; 0 = never */
    struct ica_clock *clock;
};

/* Fails with ICA_ENOMEM. */
enum ica_status ica_residents_open(struct ica_residents **out,
                                   const struct ica_residents_config *config,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Register an entry. Its address must not change until it leaves. */
void ica_residents_join(struct ica_residents *residents, struct ica_resident *resident);

/* Unload and unregister an entry, which must not be in use. */
void ica_residents_leave(struct ica_residents *residents, struct ica_resident *resident);

/* Load `resident` if needed, and pin it until it is released. Waits while another thread loads it,
 * or until there is room: entries used in the last half second are spared from eviction for 5 s. A
 * thread may hold only one entry at a time, or it could deadlock waiting for room. Fails with
 * ICA_ETOOLARGE (the entry alone exceeds max_bytes), or the error of `load`. */
enum ica_status ica_residents_acquire(struct ica_residents *residents,
                                      struct ica_resident *resident,
                                      struct ica_error *err) ICA_MUST_CHECK;

void ica_residents_release(struct ica_residents *residents, struct ica_resident *resident);

/* Load `resident` ahead of its use, unless another would have to make room. A failure shows when it
 * is acquired. */
void ica_residents_preload(struct ica_residents *residents, struct ica_resident *resident);

/* Unload entries that have been idle too long. Call periodically. */
void ica_residents_unload_idle(struct ica_residents *residents);

/* Whether it is in memory now; it may not be a moment later. */
bool ica_residents_is_loaded(struct ica_residents *residents, const struct ica_resident *resident);

/* All entries must be unregistered first. `residents` may be NULL. */
void ica_residents_close(struct ica_residents *residents);

#endif
