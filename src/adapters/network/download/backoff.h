/* SPDX-License-Identifier: Apache-2.0 */
/* Waiting before another request to a server that reported a temporary failure. */
#ifndef ICA_ADAPTERS_NETWORK_DOWNLOAD_BACKOFF_H
#define ICA_ADAPTERS_NETWORK_DOWNLOAD_BACKOFF_H

#include "adapters/network/download/transfer.h"

/* If the last request of `transfer` should be repeated, wait and return true. Returns false at once
 * for any other outcome, when the retries are used up, or when the server asks for more than
 * five minutes. If `monitor` cancels the wait, `*status` becomes ICA_ECANCELLED. */
bool ica_backoff_wait(struct ica_transfer *transfer, const struct ica_monitor *monitor,
                      enum ica_status *status, struct ica_error *err);

#endif
