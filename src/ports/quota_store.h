/* SPDX-License-Identifier: Apache-2.0 */
/* Port: quota store. Counts what keys have used of their limits, over all servers of the store.
 * Thread-safe. */
#ifndef ICA_PORTS_QUOTA_STORE_H
#define ICA_PORTS_QUOTA_STORE_H

#include <stdint.h>

#include "base/error.h"

/* At most `max` in `period_s`, as domain/access/allowance.h counts. */
struct ica_quota {
    const char *key;  /* its id */
    const char *unit; /* "requests", "images" */
    uint64_t max;     /* 0: unlimited, and nothing is counted */
    double period_s;
};

struct ica_quota_store;

struct ica_quota_store_ops {
    /* Take one unit, and set `*wait_s` to 0; or take nothing, and set it to the seconds until there
     * is one. ICA_EBUSY, ICA_EIO, ICA_ENOMEM. */
    enum ica_status (*take)(struct ica_quota_store *self, const struct ica_quota *quota,
                            double *wait_s, struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_quota_store *self);
};

struct ica_quota_store {
    const struct ica_quota_store_ops *ops;
};

#endif
