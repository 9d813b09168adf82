/* SPDX-License-Identifier: Apache-2.0 */
/* The database's clock. Leases use it, because the clocks of several machines differ. */
#ifndef ICA_ADAPTERS_STORES_SQL_CLOCK_H
#define ICA_ADAPTERS_STORES_SQL_CLOCK_H

#include "support/sql/database.h"

/* Milliseconds since the epoch. */
enum ica_status ica_sql_now_ms(const struct ica_database *database, int64_t *out,
                               struct ica_error *err) ICA_MUST_CHECK;

#endif
