/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the table of hidden images in step with the decisions, the groups and the traits. */

#include "adapters/stores/sql/collections/assignments.h"
#include "adapters/stores/sql/collections/collection_database.h"
#include "base/scratch.h"

/* Indexed by image number. */
struct flags {
    bool *items;
    size_t n;
};

static enum ica_status set_flag(void *context, struct ica_statement *row, struct ica_error *err)
{
    const struct flags *flags = context;
    size_t number = (size_t)ica_column_int64(row, 0);
    (void)err;
    if (number < flags->n) {
        flags->items[number] = true;
    }
    return ICA_OK;
}

static enum ica_status write_difference(const struct ica_database *database,
                                        const struct ica_sql *sql, const struct flags *wanted,
                                        const struct flags *except, struct ica_error *err)
{
    struct ica_cursor rows = ica_cursor_open(database, sql, err);
    for (size_t number = 0; number < wanted->n; number++) {
        if (wanted->items[number] && !except->items[number]) {
            ICA_ENQUEUE(&rows, 2, ICA_AS_INT(number));
        }
    }
    return ica_cursor_close(&rows);
}

/* Moving the page's slider must hide no photo. So a group of one of its stops counts only if a user
 * has hidden that very group, and not because it resembles one that is hidden at another stop. */
/* clang-format off */
#define IN_HIDDEN_GROUPS(dialect)                                                                  \
    "SELECT image FROM groups g"                                                                   \
    ICA_SQL_JOIN(dialect, "assignments", "a",                                                      \
                 "a.collection = ?1 AND a.grouping = g.grouping AND a.group_id = g.id")            \
    " WHERE g.collection = ?1 AND is_hidden AND ("                                                 \
    "g.grouping NOT IN (SELECT id FROM groupings"                                                  \
    " WHERE collection = ?1 AND settings LIKE '%" ICA_STOP_OF "=%')"                               \
    " OR g.id IN (SELECT group_id FROM decisions WHERE collection = ?1 AND kind = 'hide'))"
/* clang-format on */

enum ica_status ica_hidden_images_update(const struct ica_database *database, const char *id,
                                         const struct ica_decisions *decisions,
                                         struct ica_error *err)
{
    const struct ica_sql highest = {"SELECT max(number) FROM images WHERE collection = ?1",
                                    {ICA_AS_TEXT(id)}};
    const struct ica_sql members = {ICA_SQL_FOR(database, IN_HIDDEN_GROUPS), {ICA_AS_TEXT(id)}};
    const struct ica_sql by_traits = {
        "SELECT number FROM images WHERE collection = ?1 AND (traits & ?2) <> 0",
        {ICA_AS_TEXT(id), ICA_AS_INT(ICA_HIDING_TRAITS)}};
    const struct ica_sql stored = {"SELECT image FROM hidden_images WHERE collection = ?1",
                                   {ICA_AS_TEXT(id)}};
    const struct ica_sql hide = {"INSERT INTO hidden_images VALUES (?1, ?2)", {ICA_AS_TEXT(id)}};
    const struct ica_sql show = {"DELETE FROM hidden_images WHERE collection = ?1 AND image = ?2",
                                 {ICA_AS_TEXT(id)}};
    int64_t last = 0;
    enum ica_status status = ica_sql_number(database, &highest, &last, err);
    size_t n = (size_t)last + 1;
    struct ica_scratch scratch = {0};
    struct flags before = {ica_scratch_array(&scratch, n, sizeof(bool)), n};
    struct flags now = {ica_scratch_array(&scratch, n, sizeof(bool)), n};
    if (scratch.failed) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "the hidden images");
    }
    status = status ? status : ica_sql_run(database, &stored, set_flag, &before, err);
    status = status ? status : ica_sql_run(database, &members, set_flag, &now, err);
    status = status ? status : ica_sql_run(database, &by_traits, set_flag, &now, err);
    if (!status && !ica_decisions_mark_hidden(decisions, now.items, n)) {
        status = ica_error_nomem(err, "the hidden images");
    }
    status = status ? status : write_difference(database, &hide, &now, &before, err);
    status = status ? status : write_difference(database, &show, &before, &now, err);
    ica_scratch_clear(&scratch);
    return status;
}
