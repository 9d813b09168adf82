/* SPDX-License-Identifier: Apache-2.0 */
/* The client for a running server's health check. */
#ifndef ICA_CLI_HEALTH_H
#define ICA_CLI_HEALTH_H

#include <stdint.h>

#include "base/error.h"
#include "cli/settings.h"

#define ICA_MAX_HEALTH_URL 300

/* Query the server that these settings describe; `url` gets the URL used. Fails with ICA_EBUSY
 * (unreachable or unhealthy) or ICA_ENOMEM. */
enum ica_status ica_health_ask(const struct ica_settings *settings, uint64_t port,
                               char url[ICA_MAX_HEALTH_URL], struct ica_error *err) ICA_MUST_CHECK;

#endif
