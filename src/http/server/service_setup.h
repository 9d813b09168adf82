/* SPDX-License-Identifier: Apache-2.0 */
/* Opens and closes the parts of the server's shared state: thread pools, limits, caches, metrics
 * and background tasks. The parts depend on service.h, never on this module. */
#ifndef ICA_HTTP_SERVER_SERVICE_SETUP_H
#define ICA_HTTP_SERVER_SERVICE_SETUP_H

#include "http/server/service.h"

/* Initialise the all-zero `*service`, the template from which each backend's service is copied.
 * Borrows `json` and everything that `config` and `engine` point to. Close it even on failure:
 * ICA_EINVALID (a value out of range, no such describer), ICA_EIO, ICA_ENOMEM. */
enum ica_status ica_http_service_open(struct ica_http_service *service,
                                      const struct ica_http_config *config,
                                      const struct ica_engine *engine,
                                      const struct ica_report *json,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* See ica_http_server_limit(). */
enum ica_status ica_http_service_limit(struct ica_http_service *service,
                                       const struct ica_http_config *config,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* No request may be left. */
void ica_http_service_close(struct ica_http_service *service);

#endif
