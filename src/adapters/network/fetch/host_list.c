/* SPDX-License-Identifier: Apache-2.0 */
/* Parses and matches the allow list of hosts from which images may be fetched. */
#include "adapters/network/fetch/host_list.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/text.h"

#define SEPARATORS ", \t"
#define HTTP_PORT  80
#define HTTPS_PORT 443

/* The length of a host at the start of `text`, which may be an IPv6 address in brackets. */
static size_t host_length(const char *text, size_t size)
{
    const char *end = memchr(text, text[0] == '[' ? ']' : ':', size);
    return end ? (size_t)(end - text) + (*end == ']') : size;
}

static bool read_port(const char *text, size_t size, uint16_t *port)
{
    char digits[8];
    uint64_t number = 0;
    if (size == 0) {
        return true;
    }
    (void)snprintf(digits, sizeof digits, "%.*s", (int)size - 1, text + 1);
    bool good = text[0] == ':' && size <= sizeof digits &&
                ica_text_parse_uint(digits, 1, UINT16_MAX, &number);
    *port = (uint16_t)number;
    return good;
}

/* "*.example.com" is stored as ".example.com", "*" as "". */
static bool read_rule(struct ica_host_rule *rule, const char *text, size_t size)
{
    size_t length = host_length(text, size);
    *rule = (struct ica_host_rule){0};
    if (!read_port(text + length, size - length, &rule->port)) {
        return false;
    }
    bool has_brackets = length > 2 && text[0] == '[' && text[length - 1] == ']';
    rule->is_pattern = text[0] == '*' && (length == 1 || text[1] == '.');
    text += has_brackets || rule->is_pattern;
    length -= 2 * (size_t)has_brackets + rule->is_pattern;
    (void)snprintf(rule->host, sizeof rule->host, "%.*s", (int)length, text);
    return length < sizeof rule->host && (length > 0 || rule->is_pattern) &&
           !rule->host[strcspn(rule->host, "*/@[]?#")];
}

enum ica_status ica_host_list_read(struct ica_host_list *list, const char *text,
                                   struct ica_error *err)
{
    list->n = 0;
    for (size_t size; *(text += strspn(text, SEPARATORS)); text += size) {
        size = strcspn(text, SEPARATORS);
        if (list->n == ICA_MAX_HOST_RULES) {
            return ica_error_set(err, ICA_EINVALID, "Too many hosts: the limit is %d.",
                                 ICA_MAX_HOST_RULES);
        }
        if (!read_rule(&list->rules[list->n++], text, size)) {
            return ica_error_set(err, ICA_EINVALID,
                                 "Invalid host \"%.*s\": expected a value such as "
                                 "images.example.com, *.example.com, 192.168.1.5:9000 or *.",
                                 (int)ica_text_cut(text, size < 80 ? size : 80), text);
        }
    }
    return ICA_OK;
}

/* Length without the trailing dot of a fully qualified name. */
static size_t name_length(const char *host)
{
    size_t length = strlen(host);
    return length - (length > 0 && host[length - 1] == '.');
}

static bool rule_matches(const struct ica_host_rule *rule, const char *host, uint16_t port)
{
    size_t length = name_length(host);
    size_t known = name_length(rule->host);
    bool fits_port = rule->port ? rule->port == port : port == HTTP_PORT || port == HTTPS_PORT;
    bool fits_length = rule->is_pattern ? length > known : length == known;
    return fits_port && fits_length && strncasecmp(host + length - known, rule->host, known) == 0;
}

bool ica_host_list_has(const struct ica_host_list *list, const char *host, uint16_t port)
{
    size_t i = 0;
    while (i < list->n && !rule_matches(&list->rules[i], host, port)) {
        i++;
    }
    return i < list->n;
}

bool ica_host_list_names(const struct ica_host_list *list, const char *host, uint16_t port)
{
    size_t i = 0;
    while (i < list->n &&
           (list->rules[i].is_pattern || !rule_matches(&list->rules[i], host, port))) {
        i++;
    }
    return i < list->n;
}
