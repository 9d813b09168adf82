/* SPDX-License-Identifier: Apache-2.0 */
/* Numbers in PostgreSQL's binary format. */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_VALUES_H
#define ICA_ADAPTERS_STORES_POSTGRES_VALUES_H

#include <libpq-fe.h>
#include <stdint.h>

/* The fixed ids of built-in types (pg_type.dat). */
enum ica_postgres_type {
    ICA_POSTGRES_INFERRED = 0,
    ICA_POSTGRES_BOOL = 16,
    ICA_POSTGRES_BYTEA = 17,
    ICA_POSTGRES_INT8 = 20,
    ICA_POSTGRES_INT2 = 21,
    ICA_POSTGRES_INT4 = 23,
    ICA_POSTGRES_TEXT = 25,
    ICA_POSTGRES_FLOAT4 = 700,
    ICA_POSTGRES_FLOAT8 = 701,
    ICA_POSTGRES_NUMERIC = 1700,
};

/* A field of a binary result that is not NULL, converted from any numeric type or boolean; 0 for
 * other types. */
int64_t ica_postgres_int64(const PGresult *result, int row, int column);
double ica_postgres_double(const PGresult *result, int row, int column);

#endif
