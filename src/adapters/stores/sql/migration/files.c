/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/sql/migration/files.h"

#include <string.h>

#include "adapters/stores/sql/migration/table.h"
#include "base/log.h"
#include "domain/stages.h"
#include "support/sql/rows.h"

#define HASH_LENGTH (ICA_SHA256_TEXT_SIZE - 1)

#define UPLOADS " FROM images JOIN collections ON collection = collections.id WHERE folder IS NULL"

struct file_copy {
    struct ica_blob_store *source;
    struct ica_blob_store *target;
    const struct ica_monitor *monitor;
    struct ica_migration_summary *summary;
};

/* A read checks the content against its hash. */
static enum ica_status read_file(struct ica_blob_store *blobs, const char *sha256,
                                 struct ica_buffer *content, struct ica_error *err)
{
    ica_buffer_clear(content);
    return strspn(sha256, "0123456789abcdef") == HASH_LENGTH
               ? blobs->ops->read(blobs, sha256, content, err)
               : ica_error_set(err, ICA_ECORRUPT, "The file's hash is invalid.");
}

/* From the database if the row has the content itself. */
static enum ica_status read_source(const struct file_copy *copy, struct ica_statement *row,
                                   const char *sha256, struct ica_buffer *content,
                                   struct ica_error *err)
{
    ica_buffer_clear(content);
    return ica_column_size(row, 0) == HASH_LENGTH
               ? read_file(copy->source, sha256, content, err)
               : ica_buffer_append(content, ica_column_blob(row, 0), ica_column_size(row, 0), err);
}

static enum ica_status write_file(struct ica_blob_store *blobs, struct ica_buffer *content,
                                  struct ica_error *err)
{
    char sha256[ICA_SHA256_TEXT_SIZE];
    enum ica_status status =
        blobs->ops->put(blobs, ica_buffer_text(content), content->size, sha256, err);
    return status ? status : read_file(blobs, sha256, content, err);
}

static bool is_lost(enum ica_status status)
{
    return status == ICA_ENOTFOUND || status == ICA_ECORRUPT;
}

/* `row` has the hash or the content, what it is, and an image and collection that need it. */
static enum ica_status copy_file(void *context, struct ica_statement *row, struct ica_error *err)
{
    const struct file_copy *copy = context;
    char sha256[ICA_SHA256_TEXT_SIZE];
    struct ica_error failure = {0};
    struct ica_buffer content;
    bool is_missing = false;
    ica_offloaded_hash(row, 0, sha256);
    ica_buffer_init(&content, SIZE_MAX);
    enum ica_status status = read_file(copy->target, sha256, &content, &failure);
    if (is_lost(status)) {
        status = read_source(copy, row, sha256, &content, &failure);
        is_missing = is_lost(status);
        status = status ? status : write_file(copy->target, &content, &failure);
    }
    const size_t size = content.size;
    ica_buffer_clear(&content);
    if (is_missing) {
        ica_log(ICA_LOG_WARNING, "migration",
                "the %s of \"%s\" in collection \"%s\" is missing or damaged: %s",
                ica_row_text(row, 1), ica_row_text(row, 2), ica_row_text(row, 3), failure.text);
        copy->summary->n_missing++;
    } else if (status) {
        return ica_error_set(err, status, "%s", failure.text);
    } else {
        copy->summary->n_files++;
        copy->summary->file_bytes += size;
    }
    return ica_monitor_step(copy->monitor, ICA_STAGE_COPYING, copy->summary->n_files, 0)
               ? ICA_OK
               : ica_error_set(err, ICA_ECANCELLED, "The migration was cancelled.");
}

enum ica_status ica_migrate_files(const struct ica_sql_store_parts *from,
                                  const struct ica_sql_store_parts *to,
                                  const struct ica_monitor *monitor,
                                  struct ica_migration_summary *summary, struct ica_error *err)
{
    static const char *const queries[] = {
        ("SELECT hash, kind, path, name FROM"
         " (SELECT *, row_number() OVER (PARTITION BY hash) AS nth FROM"
         "  (SELECT sha256 AS hash, 'file' AS kind, path, name" UPLOADS
         "   UNION ALL SELECT sidecar, 'sidecar', path, name" UPLOADS " AND sidecar IS NOT NULL)"
         "  AS uses) AS numbered WHERE nth = 1"),
        ("SELECT jpeg, 'preview', path, name FROM previews JOIN images ON images.id = image"
         " JOIN collections ON collections.id = collection WHERE ?1 OR length(jpeg) = ?2"),
    };
    struct file_copy copy = {from->blobs, to->blobs, monitor, summary};
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < sizeof queries / sizeof *queries && !status; i++) {
        struct ica_statement *select = NULL;
        status = ica_database_prepare(from->database, queries[i], &select, err);
        if (!status) {
            ica_bind_bool(select, 1, to->offloads_previews);
            ica_bind_int(select, 2, HASH_LENGTH);
            ica_statement_stream(select);
            status = ica_rows_visit(from->database, select, copy_file, &copy, err);
        }
        ica_statement_free(select);
    }
    return status || summary->n_files == 0 ? status : to->blobs->ops->sync(to->blobs, err);
}
