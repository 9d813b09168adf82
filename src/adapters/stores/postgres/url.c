/* SPDX-License-Identifier: Apache-2.0 */
/* Validates a PostgreSQL URL, and derives a name for messages that omits the password. */
#include "adapters/stores/postgres/url.h"

#include <libpq-fe.h>
#include <stdio.h>
#include <string.h>

/* With a raw @ or / in the password, libpq would take the rest of it for the host or the database,
 * and quote that in its errors. */
static bool has_stray_at(const char *url)
{
    const char *scheme_end = strstr(url, "://");
    const char *rest = scheme_end ? scheme_end + strlen("://") : url;
    size_t user_length = strcspn(rest, "@/");
    rest += rest[user_length] == '@' ? user_length + 1 : 0;
    return rest[strcspn(rest, "@?")] == '@';
}

static const char *value_of(const PQconninfoOption *options, const char *keyword)
{
    for (; options->keyword; options++) {
        if (strcmp(options->keyword, keyword) == 0 && options->val) {
            return options->val;
        }
    }
    return "";
}

enum ica_status ica_postgres_url_name(const char *url, char name[ICA_POSTGRES_NAME_SIZE],
                                      struct ica_error *err)
{
    PQconninfoOption *options = has_stray_at(url) ? NULL : PQconninfoParse(url, NULL);
    if (!options) { /* libpq's reason would quote the URL */
        return ica_error_set(
            err, ICA_EINVALID,
            "Invalid PostgreSQL URL: expected postgres://USER@HOST:PORT/DATABASE, "
            "with only libpq's parameters after a ?. Percent-encode @, / and %% in "
            "a password, or pass it in PGPASSWORD.");
    }
    const char *user = value_of(options, "user");
    const char *port = value_of(options, "port");
    (void)snprintf(name, ICA_POSTGRES_NAME_SIZE, "postgres://%s%s%s%s%s/%s", user, *user ? "@" : "",
                   value_of(options, "host"), *port ? ":" : "", port, value_of(options, "dbname"));
    PQconninfoFree(options);
    return ICA_OK;
}
