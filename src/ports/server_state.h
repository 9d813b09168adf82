/* SPDX-License-Identifier: Apache-2.0 */
/* The short-lived state that the servers of one store share. */
#ifndef ICA_PORTS_SERVER_STATE_H
#define ICA_PORTS_SERVER_STATE_H

#include "ports/idempotency_store.h"
#include "ports/login_store.h"
#include "ports/quota_store.h"

struct ica_server_state {
    struct ica_login_store *logins;
    struct ica_quota_store *quotas;
    struct ica_idempotency_store *idempotency;
};

/* Destroys the stores that are not NULL. */
static inline void ica_server_state_close(struct ica_server_state *state)
{
    if (state->logins) {
        state->logins->ops->destroy(state->logins);
    }
    if (state->quotas) {
        state->quotas->ops->destroy(state->quotas);
    }
    if (state->idempotency) {
        state->idempotency->ops->destroy(state->idempotency);
    }
    *state = (struct ica_server_state){0};
}

#endif
