/* SPDX-License-Identifier: Apache-2.0 */
/* The rows of embeddings, which the collection store and the vector store both use. Writes belong
 * in a transaction. */
#ifndef ICA_ADAPTERS_STORES_SQL_COLLECTIONS_VECTOR_ROWS_H
#define ICA_ADAPTERS_STORES_SQL_COLLECTIONS_VECTOR_ROWS_H

#include "domain/model.h"
#include "ports/analyser.h"
#include "ports/feature_cache.h"
#include "support/sql/statement.h"

/* A model as four parameters. The conditions below expect them as ?2 to ?5. */
#define ICA_AS_MODEL(model)                                                                        \
    ICA_AS_TEXT((model)->name), ICA_AS_TEXT((model)->version),                                     \
        ICA_AS_TEXT((model)->weights_sha256), ICA_AS_INT((model)->dim + (model)->n_classes)

#define ICA_SQL_MODEL                                                                              \
    "(SELECT id FROM models WHERE name = ?2 AND version = ?3 AND weights_sha256 = ?4)"
#define ICA_SQL_VECTOR_OF_IMAGE                                                                    \
    " vectors.model = " ICA_SQL_MODEL " AND vectors.image = images.id AND n_numbers = ?5"

/* The row of `models` under which the faces of an image's earlier contents are kept. It has the
 * analyser's name, so they are read and erased with the other faces. It has no pass, so the changed
 * image is still queued. */
#define ICA_SQL_FORMER_FACES_KEY "'" ICA_FACES "', 'former', ''"
#define ICA_SQL_FORMER_FACES                                                                       \
    "(SELECT id FROM models WHERE (name, version, weights_sha256) = (" ICA_SQL_FORMER_FACES_KEY "))"

/* Starts all zero. */
struct ica_vector_writer {
    const struct ica_database *database;
    const struct ica_model *model;
    int64_t model_row;
    struct ica_statement *put_vector;
    struct ica_statement *put_look;
    struct ica_statement *drop[4]; /* run in order */
};

/* Make all processes read the collection's matrices again, after a change other than a further
 * embedding. */
enum ica_status ica_vector_rows_invalidate(const struct ica_database *database, const char *id,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* `model` is NULL if no embedding will be put. To be closed whatever is returned. */
enum ica_status ica_vector_writer_open(struct ica_vector_writer *writer,
                                       const struct ica_database *database, const char *id,
                                       const struct ica_model *model,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Replace the model's embedding of the image in row `image`. */
enum ica_status ica_vector_writer_put(struct ica_vector_writer *writer, int64_t image,
                                      const struct ica_image_features *features,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Drop all embeddings of the image if it has changed, turned or become unreadable. Its
 * grouped faces become former ones. */
enum ica_status ica_vector_writer_drop(struct ica_vector_writer *writer,
                                       const struct ica_collection_image *image,
                                       struct ica_error *err) ICA_MUST_CHECK;

void ica_vector_writer_close(struct ica_vector_writer *writer);

#endif
