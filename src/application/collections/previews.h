/* SPDX-License-Identifier: Apache-2.0 */
/* Previews that are kept in the blob store. The collection store then holds a preview's SHA-256 in
 * place of the JPEG, as 64 digits; no JPEG is that short. */
#ifndef ICA_APPLICATION_COLLECTIONS_PREVIEWS_H
#define ICA_APPLICATION_COLLECTIONS_PREVIEWS_H

#include "ports/blob_store.h"

/* Put the JPEGs into the blob store, several at a time, and replace each with its reference. Empty
 * ones are left alone. Fails like the blob store. */
enum ica_status ica_previews_offload(struct ica_blob_store *blobs,
                                     struct ica_buffer *const previews[], size_t n,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* If the collection store has returned a reference, replace it with the JPEG, or with nothing if
 * that is lost. Otherwise fails like the blob store. */
enum ica_status ica_preview_resolve(struct ica_blob_store *blobs, struct ica_buffer *preview,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Resolve `n` previews, several at a time. */
enum ica_status ica_previews_resolve(struct ica_blob_store *blobs,
                                     struct ica_buffer *const previews[], size_t n,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
