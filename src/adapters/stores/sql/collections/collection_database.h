/* SPDX-License-Identifier: Apache-2.0 */
/* The parts of the collection store's adapter: reading and writing one collection. All functions
 * fail as the port does. */
#ifndef ICA_ADAPTERS_STORES_SQL_COLLECTIONS_COLLECTION_DATABASE_H
#define ICA_ADAPTERS_STORES_SQL_COLLECTIONS_COLLECTION_DATABASE_H

#include "domain/collection/image_fields.h"
#include "ports/collection_store.h"
#include "support/sql/lookups.h"

/* Report data that this program cannot have written. Returns ICA_ECORRUPT. */
enum ica_status ica_collection_damaged(const struct ica_database *database, struct ica_error *err);

/* Conditions on a row of `images`. */
#define ICA_SQL_IS_SHOWN    " NOT is_gone AND (problem IS NULL OR problem <> '')"
#define ICA_SQL_IS_EMBEDDED " seen_by IS NOT NULL"
#define ICA_SQL_IS_HIDDEN                                                                          \
    " ((SELECT 1 FROM hidden_images h WHERE h.collection = ?1 AND h.image = number) IS NOT NULL)"

/* The rows of `models` for all versions of an analyser. Unlike models, analysers have no hash. */
#define ICA_SQL_ANALYSER(name)                                                                     \
    "(SELECT id FROM models WHERE name = " name " AND weights_sha256 = '')"

/* SQLite's full-text index keeps deleted words until it is merged. */
#define ICA_SQLITE_PURGE_WORDS "INSERT INTO word_index (word_index) VALUES ('optimize')"

/* Joins `images` with their assignments `a` in grouping ?2. */
#define ICA_SQL_WITH_ASSIGNMENT(dialect)                                                           \
    ICA_SQL_LEFT_JOIN(dialect, "assignments", "a",                                                 \
                      "a.collection = ?1 AND a.grouping = ?2 AND a.image = number")

#define ICA_SQL_COLUMN(column, ...) #column ", "

/* The columns of ica_image_fields, then whether the image is hidden, and whether it is embedded. */
#define ICA_SQL_SELECT_IMAGE                                                                       \
    "SELECT " ICA_IMAGE_FIELDS(ICA_SQL_COLUMN) ICA_SQL_IS_HIDDEN "," ICA_SQL_IS_EMBEDDED

/* Read the columns of ICA_SQL_SELECT_IMAGE; false if they are damaged. Strings point into the row.
 */
bool ica_collection_read_image(struct ica_statement *row, struct ica_collection_image *out);

/* A column `taken_at` as ica_image_date() writes it. */
void ica_collection_iso_date(const char *taken_at, char out[ICA_TAKEN_AT_SIZE]);

enum ica_status ica_collection_is_by_event(const struct ica_database *database, const char *id,
                                           int64_t grouping, bool *out,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Visit the collection `id` or, if that is NULL, all collections, oldest first. */
enum ica_status ica_collection_list(const struct ica_database *database, const char *id,
                                    ica_visit_collection *visit, void *context,
                                    struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_collection_read_preview(const struct ica_database *database, const char *id,
                                            int64_t image, struct ica_buffer *out,
                                            struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_collection_read_images(const struct ica_database *database, const char *id,
                                           const struct ica_model *model, ica_visit_image *visit,
                                           void *context, struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_collection_read_hidden(const struct ica_database *database, const char *id,
                                           ica_visit_image *visit, void *context,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Miniatures (tiny copies for comparing near-duplicates) are loaded on demand from `shelf`, by the
 * image's row id. */
enum ica_status ica_collection_read_features(const struct ica_database *database, const char *id,
                                             const struct ica_model *model, const int64_t which[],
                                             size_t n, const struct ica_miniature_source *shelf,
                                             ica_visit_features *visit, void *context,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* One grouping, or all of them for 0. */
enum ica_status ica_collection_read_groupings(const struct ica_database *database, const char *id,
                                              int64_t grouping, ica_visit_grouping *visit,
                                              void *context, struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_collection_read_map(const struct ica_database *database, const char *id,
                                        ica_visit_map_place *visit, void *context,
                                        struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_collection_read_decisions(const struct ica_database *database, const char *id,
                                              ica_visit_decision *visit, void *context,
                                              struct ica_error *err) ICA_MUST_CHECK;

/* These add to `out`. */
enum ica_status ica_collection_load_decisions(const struct ica_database *database, const char *id,
                                              struct ica_decisions *out,
                                              struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_collection_read_grants(const struct ica_database *database, const char *id,
                                           struct ica_grants *out,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Within a transaction. */
enum ica_status ica_collection_write_grant(const struct ica_database *database, const char *id,
                                           const struct ica_grant *grant,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Within a transaction: the change's images, qualities and removed images. */
enum ica_status ica_collection_write_images(const struct ica_database *database, const char *id,
                                            const struct ica_collection_change *change,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Within a transaction. Locks the collection first, so that its writers take turns. */
enum ica_status ica_collection_write(const struct ica_database *database, const char *id,
                                     int64_t revision, const struct ica_collection_change *change,
                                     int64_t *now, struct ica_error *err) ICA_MUST_CHECK;

#endif
