/* SPDX-License-Identifier: Apache-2.0 */
/* --format for the commands that list things. Each lays out its own table; JSON and CSV are both
 * written from one document. */
#ifndef ICA_CLI_LISTING_H
#define ICA_CLI_LISTING_H

#include <jansson.h>

#include "base/writer.h"
#include "cli/settings.h"
#include "support/json/json_building.h"
#include "support/json/listing_rows.h"

#define ICA_TABLE_ONLY      "table"
#define ICA_TABLE_OR_JSON   "table, json"
#define ICA_LISTING_FORMATS "table, json, csv"

/* ICA_EINVALID if the flag --format names none of `formats`, which are those of the command's
 * `verb` (or ""). A format from the environment or a config file may be meant for other commands,
 * and always passes. With ICA_TABLE_ONLY the verb lists nothing and only warns, because existing
 * scripts pass the flag to such verbs too. */
enum ica_status ica_format_check(const struct ica_settings *settings, const char *verb,
                                 const char *formats, struct ica_error *err) ICA_MUST_CHECK;

/* Whether the format is JSON or CSV. */
bool ica_listing_is_wanted(const struct ica_settings *settings);

/* Print `document` as JSON, or the objects of its array `member` as CSV, and release it. `columns`
 * is as for ica_listing_append_csv(). ICA_ENOMEM, also if `document` is NULL; ICA_EIO. */
enum ica_status ica_listing_print(const struct ica_settings *settings, json_t *document,
                                  const char *member, const char *columns,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_listing_print(), for a document whose only member is `rows`. Releases `rows`. */
enum ica_status ica_listing_print_rows(const struct ica_settings *settings, json_t *rows,
                                       const char *member, const char *columns,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Print `rows` as ica_listing_print_rows() does if JSON or CSV is wanted, and else `table` as
 * ica_console_finish() does. Releases both. */
enum ica_status ica_listing_finish(const struct ica_settings *settings, struct ica_writer *table,
                                   json_t *rows, const char *member,
                                   const char *columns) ICA_MUST_CHECK;

/* The same for a document like that of ica_listing_print(). */
enum ica_status ica_listing_finish_document(const struct ica_settings *settings,
                                            struct ica_writer *table, json_t *document,
                                            const char *member, const char *columns) ICA_MUST_CHECK;

/* Append the document as indented text with a line end, and release it. ICA_ENOMEM, also if `root`
 * is NULL. */
enum ica_status ica_json_text_append(json_t *root, struct ica_buffer *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
