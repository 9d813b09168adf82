/* SPDX-License-Identifier: Apache-2.0 */
/* Embeds single images of a run with a second, slower model. Recent results also stay in memory,
 * which serves uploads: they never enter the feature cache. Thread-safe. */
#ifndef ICA_APPLICATION_DESCRIBING_SECOND_EMBEDDINGS_H
#define ICA_APPLICATION_DESCRIBING_SECOND_EMBEDDINGS_H

#include "application/models/cached_embeddings.h"

#define ICA_RECENT_EMBEDDINGS 4096 /* kept in memory, at most */

struct ica_second_embedder;

/* `embedder` is borrowed, and has no classes. ICA_ENOMEM. */
enum ica_status ica_second_embedder_open(struct ica_second_embedder **out,
                                         struct ica_embedder *embedder,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Write the image's embedding, if it is cached. */
bool ica_second_embedder_find(struct ica_second_embedder *self, struct ica_cached_image image,
                              float out[]);

/* Embed the image's `picture`, and cache the result. Fails like the embedder. */
enum ica_status ica_second_embedder_embed(struct ica_second_embedder *self,
                                          struct ica_cached_image image,
                                          const struct ica_pixels *picture, float out[],
                                          struct ica_error *err) ICA_MUST_CHECK;

const struct ica_model *ica_second_embedder_model(const struct ica_second_embedder *self);

/* `self` may be NULL. */
void ica_second_embedder_close(struct ica_second_embedder *self);

#endif
