/* SPDX-License-Identifier: Apache-2.0 */
/* Checks --format for the commands that print lists, and writes their JSON and CSV output. */
#include "cli/listing.h"

#include <string.h>

#include "base/log.h"
#include "cli/console.h"

#define MAX_TEXT_BYTES ((size_t)1 << 30)

static bool contains(const char *name, const char *formats)
{
    while (*formats) {
        size_t length = strcspn(formats, ",");
        if (length == strlen(name) && strncmp(formats, name, length) == 0) {
            return true;
        }
        formats += length + strspn(formats + length, ", ");
    }
    return false;
}

enum ica_status ica_format_check(const struct ica_settings *settings, const char *verb,
                                 const char *formats, struct ica_error *err)
{
    if (!settings->has_format_flag || contains(settings->format, formats)) {
        return ICA_OK;
    }
    if (strcmp(formats, ICA_TABLE_ONLY) == 0) {
        ica_log(ICA_LOG_WARNING, "cli", "`%s %s` prints no list, so --format is ignored",
                ica_command_name(settings->command), verb);
        return ICA_OK;
    }
    return ica_error_set(
        err, ICA_EINVALID, "`%s%s%s` does not support --format %.40s. Supported: %s.",
        ica_command_name(settings->command), *verb ? " " : "", verb, settings->format, formats);
}

bool ica_listing_is_wanted(const struct ica_settings *settings)
{
    return contains(settings->format, "json, csv");
}

enum ica_status ica_listing_print(const struct ica_settings *settings, json_t *document,
                                  const char *member, const char *columns, struct ica_error *err)
{
    if (!document) {
        return ica_error_nomem(err, "the list");
    }
    struct ica_buffer text = {.max_bytes = MAX_TEXT_BYTES};
    enum ica_status status =
        strcmp(settings->format, "csv") == 0
            ? ica_listing_append_csv(&text, json_object_get(document, member), columns, err)
            : ica_json_text_append(json_incref(document), &text, err);
    status = status ? status : ica_console_print_data(&text, err);
    ica_buffer_clear(&text);
    json_decref(document);
    return status;
}

enum ica_status ica_listing_print_rows(const struct ica_settings *settings, json_t *rows,
                                       const char *member, const char *columns,
                                       struct ica_error *err)
{
    return ica_listing_print(settings, json_pack("{s:o}", member, rows), member, columns, err);
}

enum ica_status ica_listing_finish_document(const struct ica_settings *settings,
                                            struct ica_writer *table, json_t *document,
                                            const char *member, const char *columns)
{
    if (table->status || !ica_listing_is_wanted(settings)) {
        json_decref(document);
        return ica_console_finish(table, ICA_OK);
    }
    ica_buffer_clear(table->buffer);
    return ica_listing_print(settings, document, member, columns, table->err);
}

enum ica_status ica_listing_finish(const struct ica_settings *settings, struct ica_writer *table,
                                   json_t *rows, const char *member, const char *columns)
{
    return ica_listing_finish_document(settings, table, json_pack("{s:o}", member, rows), member,
                                       columns);
}

enum ica_status ica_json_text_append(json_t *root, struct ica_buffer *out, struct ica_error *err)
{
    char *text = root ? json_dumps(root, JSON_INDENT(2)) : NULL;
    enum ica_status status =
        text ? ica_buffer_printf(out, err, "%s\n", text) : ica_error_nomem(err, "a document");
    free(text);
    json_decref(root);
    return status;
}
