/* SPDX-License-Identifier: Apache-2.0 */
/* PostgreSQL's errors as statuses and messages. */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_ERRORS_H
#define ICA_ADAPTERS_STORES_POSTGRES_ERRORS_H

#include "adapters/stores/postgres/connection.h"

/* Report the failure of `result`, or of the connection if that is NULL, and set
 * `connection->failure`. `is_uncommitted`: the statement cannot have committed anything. */
enum ica_status ica_postgres_error(struct ica_postgres_connection *connection,
                                   const PGresult *result, bool is_uncommitted,
                                   struct ica_error *err);

#endif
