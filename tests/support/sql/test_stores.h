/* SPDX-License-Identifier: Apache-2.0 */
/* Stores on the database under test: the SQLite file `path`, or, when ICA_TEST_POSTGRES has a
 * server's URL, a database there that stands for that path. ctest runs each contract test that
 * includes this header on both. */
#ifndef ICA_TESTS_SUPPORT_SQL_TEST_STORES_H
#define ICA_TESTS_SUPPORT_SQL_TEST_STORES_H

#include "ports/collection_store.h"
#include "ports/job_store.h"
#include "ports/key_store.h"
#include "support/sql/pool.h"

bool test_uses_postgres(void);

/* These fail the test if the store cannot be opened. The caller releases or destroys the result. */
struct ica_sql_pool *test_pool_open(const char *path);
struct ica_collection_store *test_collection_store_open(const char *path);
struct ica_job_store *test_job_store_open(const char *path);
struct ica_key_store *test_key_store_open(const char *path); /* a key file unless on PostgreSQL */

#endif
