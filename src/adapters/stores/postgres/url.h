/* SPDX-License-Identifier: Apache-2.0 */
/* Connection URLs, which may contain a password and so never go into a message. */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_URL_H
#define ICA_ADAPTERS_STORES_POSTGRES_URL_H

#include "base/error.h"

#define ICA_POSTGRES_NAME_SIZE 256

/* Check `url`, and write its user, host, port and database as a URL that is safe to show.
 * ICA_EINVALID. */
enum ica_status ica_postgres_url_name(const char *url, char name[ICA_POSTGRES_NAME_SIZE],
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
