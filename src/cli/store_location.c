/* SPDX-License-Identifier: Apache-2.0 */
/* Validates the location of the collection store, which must be a folder or a database URL. */
#include "cli/store_location.h"

#include <string.h>
#include <sys/stat.h>

#include "base/memory.h"

#define SPACE " \t\r\n"

/* The length of the keyword if `text` begins with "keyword =", else 0. */
static size_t keyword_length(const char *text)
{
    size_t length = strspn(text, "abcdefghijklmnopqrstuvwxyz_");
    return text[length + strspn(text + length, SPACE)] == '=' ? length : 0;
}

static bool is_libpq_keyword(const char *word, size_t length)
{
    static const char *const keywords[] = {"host",    "hostaddr",   "port",     "dbname",
                                           "user",    "password",   "passfile", "service",
                                           "sslmode", "sslpassword"};
    for (size_t i = 0; i < ICA_ARRAY_LEN(keywords); i++) {
        if (strlen(keywords[i]) == length && strncmp(keywords[i], word, length) == 0) {
            return true;
        }
    }
    return false;
}

/* A libpq connection string may begin with a rare keyword, but contains a common one. "year=2025"
 * is a folder. */
static bool is_connection_string(const char *text)
{
    text += strspn(text, SPACE);
    if (keyword_length(text) == 0) {
        return false;
    }
    while (*text && !is_libpq_keyword(text, keyword_length(text))) {
        text += strcspn(text, SPACE);
        text += strspn(text, SPACE);
    }
    return *text != '\0';
}

enum ica_status ica_store_location_check(const char *location, const char *origin,
                                         struct ica_error *err)
{
    struct stat st;
    if (!is_connection_string(location) || (stat(location, &st) == 0 && S_ISDIR(st.st_mode))) {
        return ICA_OK;
    }
    return ica_error_set(err, ICA_EINVALID,
                         "%s: key=value connection strings are not supported. Use "
                         "postgres://USER@HOST/DATABASE, or put ./ before the name of a folder.",
                         origin);
}
