/* SPDX-License-Identifier: Apache-2.0 */
#include "http/access/origin_list.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/log.h"

#define SEPARATORS " ,"
#define MARK       "://"
#define MAX_ORIGIN 320

struct entry {
    char origin[MAX_ORIGIN]; /* as a browser writes it */
    bool has_scheme;
};

static void cut_suffix(char *text, const char *suffix)
{
    size_t length = strlen(text);
    if (length > strlen(suffix) && strcmp(text + length - strlen(suffix), suffix) == 0) {
        text[length - strlen(suffix)] = 0;
    }
}

/* Read the entry at `*list` and move past it. False at the end. */
static bool next_entry(const char **list, struct entry *entry)
{
    const char *item = *list + strspn(*list, SEPARATORS);
    size_t length = strcspn(item, SEPARATORS);
    *list = item + length;
    /* "null" is the origin of local files. */
    entry->has_scheme = memmem(item, length, MARK, strlen(MARK)) ||
                        (length == 4 && strncmp(item, "null", length) == 0);
    (void)snprintf(entry->origin, sizeof entry->origin, "%s%.*s",
                   entry->has_scheme ? "" : "https" MARK, (int)length, item);
    cut_suffix(entry->origin, "/");
    cut_suffix(entry->origin,
               strncasecmp(entry->origin, "http:", strlen("http:")) == 0 ? ":80" : ":443");
    return length > 0;
}

static const char *authority_of(const struct entry *entry)
{
    const char *mark = strstr(entry->origin, MARK);
    return mark ? mark + strlen(MARK) : "";
}

bool ica_http_origins_contain(const char *list, const char *origin)
{
    struct entry entry;
    bool found = false;
    while (!found && next_entry(&list, &entry)) {
        found = strcasecmp(entry.origin, origin) == 0;
    }
    return found;
}

bool ica_http_origins_contain_host(const char *list, const char *authority)
{
    struct entry entry;
    char host[MAX_ORIGIN];
    bool found = false;
    (void)snprintf(host, sizeof host, "%s", authority);
    cut_suffix(host, ":80");
    cut_suffix(host, ":443");
    while (!found && *host && next_entry(&list, &entry)) {
        found = strcasecmp(authority_of(&entry), host) == 0 ||
                strcasecmp(authority_of(&entry), authority) == 0;
    }
    return found;
}

void ica_http_origins_warn(const char *list)
{
    struct entry entry;
    if (strcmp(list, "*") == 0) {
        return;
    }
    while (next_entry(&list, &entry)) {
        if (strpbrk(authority_of(&entry), "/*?#@")) {
            ica_log(ICA_LOG_WARNING, "http",
                    "--origins: %s matches no page: an origin has no path and no wildcard",
                    authority_of(&entry));
        } else if (!entry.has_scheme) {
            ica_log(ICA_LOG_WARNING, "http", "--origins: %s has no scheme; assuming %s",
                    authority_of(&entry), entry.origin);
        }
    }
}
