/* SPDX-License-Identifier: Apache-2.0 */
/* Lists collections with their summary data. */

#include "adapters/stores/sql/collections/collection_database.h"
#include "support/sql/rows.h"

static bool read_collection(struct ica_statement *row, struct ica_collection *out)
{
    ica_row_copy_text(row, 0, out->id, sizeof out->id);
    ica_row_copy_text(row, 1, out->name, sizeof out->name);
    out->created_s = ica_column_int64(row, 3);
    out->next_image = ica_column_int64(row, 4);
    out->next_group = ica_column_int64(row, 5);
    out->revision = ica_column_int64(row, 6);
    out->images_revision = ica_column_int64(row, 7);
    out->groupings_revision = ica_column_int64(row, 8);
    out->decisions_revision = ica_column_int64(row, 9);
    out->n_images = (size_t)ica_column_int64(row, 10);
    out->has_news = ica_column_int(row, 11) != 0;
    out->n_text_revisions = ica_column_int64(row, 13);
    out->has_videos = ica_column_int(row, 14) != 0;
    out->chosen_grouping = ica_column_int64(row, 15);
    ica_row_copy_text(row, 12, out->owner, sizeof out->owner);
    return ica_column_is_null(row, 2) || ica_column_text(row, 2, out->folder, sizeof out->folder);
}

#define SELECT_COLLECTIONS                                                                         \
    "SELECT id, name, folder, created, next_image, next_group, revision, images_revision,"         \
    "  groupings_revision, decisions_revision, n_images, has_news, owner, n_text_revisions,"       \
    "  has_videos, chosen_grouping FROM collections"

enum ica_status ica_collection_list(const struct ica_database *database, const char *id,
                                    ica_visit_collection *visit, void *context,
                                    struct ica_error *err)
{
    const struct ica_sql sql = {id ? SELECT_COLLECTIONS " WHERE id = ?1"
                                   : SELECT_COLLECTIONS " ORDER BY created, id",
                                {ICA_AS_TEXT(id)}};
    struct ica_cursor rows = ica_cursor_open(database, &sql, err);
    while (ica_cursor_next(&rows)) {
        struct ica_collection collection = {0};
        rows.status =
            read_collection(rows.row, &collection)
                ? ica_collection_read_grants(database, collection.id, &collection.grants, err)
                : ica_collection_damaged(database, err);
        rows.status = rows.status ? rows.status : visit(context, &collection, err);
    }
    return ica_cursor_close(&rows);
}
