/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/postgres/values.h"

#include <math.h>
#include <string.h>

#define NUMERIC_HEADER   8 /* bytes: number of digits, weight, sign, scale */
#define NUMERIC_BASE     10000
#define NUMERIC_NEGATIVE 0x4000

/* A signed big-endian number of 1 to 8 bytes. */
static int64_t read_integer(const char *bytes, int size)
{
    uint64_t value = (unsigned char)bytes[0] & 0x80 ? UINT64_MAX : 0;
    for (int i = 0; i < size; i++) {
        value = value << 8 | (unsigned char)bytes[i];
    }
    return (int64_t)value;
}

/* What sum() returns. A long double holds every 64-bit integer exactly. */
static long double read_numeric(const char *bytes, int size)
{
    long double value = 0;
    int64_t weight = read_integer(bytes + 2, 2) + 1;
    for (int at = NUMERIC_HEADER; at + 2 <= size; at += 2, weight--) {
        value = value * NUMERIC_BASE + (long double)read_integer(bytes + at, 2);
    }
    long double scale = powl(NUMERIC_BASE, fabsl((long double)weight));
    value = weight < 0 ? value / scale : value * scale;
    return read_integer(bytes + 4, 2) == NUMERIC_NEGATIVE ? -value : value;
}

static long double read_number(const PGresult *result, int row, int column)
{
    const char *bytes = PQgetvalue(result, row, column);
    int size = PQgetlength(result, row, column);
    switch (PQftype(result, column)) {
    case ICA_POSTGRES_BOOL:
    case ICA_POSTGRES_INT2:
    case ICA_POSTGRES_INT4:
    case ICA_POSTGRES_INT8:
        return (long double)read_integer(bytes, size);
    case ICA_POSTGRES_FLOAT4: {
        int32_t bits = (int32_t)read_integer(bytes, size);
        float value;
        memcpy(&value, &bits, sizeof value);
        return value;
    }
    case ICA_POSTGRES_FLOAT8: {
        int64_t bits = read_integer(bytes, size);
        double value;
        memcpy(&value, &bits, sizeof value);
        return value;
    }
    case ICA_POSTGRES_NUMERIC:
        return read_numeric(bytes, size);
    default:
        return 0;
    }
}

int64_t ica_postgres_int64(const PGresult *result, int row, int column)
{
    long double value = read_number(result, row, column);
    if (value >= (long double)INT64_MIN && value <= (long double)INT64_MAX) {
        return (int64_t)value;
    }
    return value < 0 ? INT64_MIN : INT64_MAX;
}

double ica_postgres_double(const PGresult *result, int row, int column)
{
    return (double)read_number(result, row, column);
}
