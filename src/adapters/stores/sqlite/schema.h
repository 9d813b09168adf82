/* SPDX-License-Identifier: Apache-2.0 */
/* Bringing a database to the version of its schema that this program knows. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_SCHEMA_H
#define ICA_ADAPTERS_STORES_SQLITE_SCHEMA_H

#include "adapters/stores/sqlite/driver.h"

/* Make the schema's tables in an empty database, or bring those of an older version up to date,
 * with all that is in them. ICA_EUNAVAILABLE (a newer version wrote them), ICA_ECORRUPT (another
 * program did), ICA_EDENIED (there are none and none can be made), or as the database fails. */
enum ica_status ica_schema_prepare(const struct ica_database *database,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Whether it is a database of the schema, or an empty one, in a version that this program knows.
 * ICA_EUNAVAILABLE, ICA_ECORRUPT, or as the database fails. */
enum ica_status ica_schema_recognise(const struct ica_database *database,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Make a database readable that another connection has prepared; nothing is written. */
enum ica_status ica_schema_accept(const struct ica_database *database,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
