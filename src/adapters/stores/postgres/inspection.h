/* SPDX-License-Identifier: Apache-2.0 */
/* What can be learned about a database without changing it. */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_INSPECTION_H
#define ICA_ADAPTERS_STORES_POSTGRES_INSPECTION_H

#include "adapters/stores/postgres/url.h"

struct ica_postgres_facts {
    char name[ICA_POSTGRES_NAME_SIZE];
    char server_version[16];
    int format; /* schema version; 0 if there is no store yet */
    bool is_read_only;
    bool can_create_tables;
    bool is_superuser;
    char pgvector[64]; /* extension version; "" if the server lacks it */
    bool is_pgvector_created;
    bool is_pgvector_denied; /* the user may not use its schema */
    bool has_halfvec;        /* pgvector is 0.7 or newer */
};

/* Connect and look; nothing is written. Fails like ica_postgres_pool_open(), and with ICA_ECORRUPT
 * for an unfinished migration. */
enum ica_status ica_postgres_inspect(const char *url, struct ica_postgres_facts *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
