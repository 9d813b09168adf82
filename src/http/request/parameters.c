/* SPDX-License-Identifier: Apache-2.0 */
/* Parses query parameters, "?limit=20&text=red+shoes", according to a table of options. */
#include "http/request/parameters.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

const struct ica_choice ica_http_truths[] = {{"true", true}, {"false", false}, {0}};

struct reader {
    struct ica_http_request *request;
    const struct ica_option *table;
    size_t n;
    char *out;
    unsigned given; /* bit i: parameter i was sent */
    bool is_refused;
};

static size_t find_option(const struct reader *reader, const char *name)
{
    size_t i = 0;
    while (i < reader->n && strcmp(reader->table[i].name, name) != 0) {
        i++;
    }
    return i;
}

static void refuse_unknown(struct reader *reader, const char *name)
{
    char text[ICA_MAX_ERROR_TEXT] = "Unknown parameter; expected one of ";
    for (size_t i = 0; i < reader->n; i++) {
        size_t used = strlen(text);
        (void)snprintf(text + used, sizeof text - used, "%s%s", reader->table[i].name,
                       i + 1 < reader->n ? ", " : ".");
    }
    ica_http_refuse_field(reader->request, name, text);
}

static bool parse_parameter(struct reader *reader, const struct ica_option *row, const char *value)
{
    bool is_missing = row->type == ICA_OPTION_TEXT && !*value;
    if (!is_missing && ica_option_parse(row, value, reader->out + row->offset)) {
        return true;
    }
    char expected[ICA_MAX_ERROR_TEXT / 2];
    char text[ICA_MAX_ERROR_TEXT];
    ica_option_expectation(row, expected, sizeof expected);
    (void)snprintf(text, sizeof text, "The value must be %s.", expected);
    ica_http_refuse_field(reader->request, row->name, text);
    return false;
}

/* MHD_KeyValueIterator; stops at the first invalid parameter. */
static enum MHD_Result read_one(void *context, enum MHD_ValueKind kind, const char *name,
                                const char *value)
{
    struct reader *reader = context;
    size_t i = find_option(reader, name);
    (void)kind;
    reader->is_refused = true;
    if (i == reader->n) {
        refuse_unknown(reader, name);
    } else if (reader->given >> i & 1) {
        ica_http_refuse_field(reader->request, name, "The parameter may be given only once.");
    } else {
        reader->is_refused = !parse_parameter(reader, &reader->table[i], value ? value : "");
    }
    reader->given |= i < reader->n ? 1U << i : 0;
    return reader->is_refused ? MHD_NO : MHD_YES;
}

bool ica_http_parameters_read(struct ica_http_request *request, const struct ica_option table[],
                              size_t n, void *out)
{
    assert(n <= ICA_MAX_HTTP_PARAMETERS);
    struct reader reader = {.request = request, .table = table, .n = n, .out = out};
    ica_options_default(table, n, out);
    (void)MHD_get_connection_values(request->connection, MHD_GET_ARGUMENT_KIND, read_one, &reader);
    return !reader.is_refused;
}

bool ica_http_parameter_read(struct ica_http_request *request, const struct ica_option *row,
                             void *out)
{
    struct reader reader = {.request = request, .table = row, .n = 1, .out = out};
    const char *value =
        MHD_lookup_connection_value(request->connection, MHD_GET_ARGUMENT_KIND, row->name);
    ica_options_default(row, 1, out);
    return !value || parse_parameter(&reader, row, value);
}
