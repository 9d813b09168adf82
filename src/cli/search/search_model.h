/* SPDX-License-Identifier: Apache-2.0 */
/* Which model a search or an index works with. */
#ifndef ICA_CLI_SEARCH_SEARCH_MODEL_H
#define ICA_CLI_SEARCH_SEARCH_MODEL_H

#include "cli/program.h"
#include "ports/image_index.h"

/* Set `*out` to the model's name, borrowed from `wanted` or the catalogue. If `wanted` is "",
 * choose among the suitable installed models (with `words`, those that support text search), in
 * this order: the store's default, if `folder` is indexed with it; another that it is indexed with;
 * the default; any. With `words`, a text encoder is preferred to the built-in model, unless it is
 * SigLIP and not the store's default. Fails with ICA_ENOTFOUND (none is suitable; the message says
 * how to get one), or the error of the index or store. */
enum ica_status ica_search_model_choose(const struct ica_models *models,
                                        struct ica_image_index *index, const char *folder,
                                        const char *wanted, bool words, const char **out,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
