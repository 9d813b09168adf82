/* SPDX-License-Identifier: Apache-2.0 */
/* A smoke test for a model that was just added or pulled, before anybody relies on it. */
#ifndef ICA_APPLICATION_MODELS_SMOKE_TEST_H
#define ICA_APPLICATION_MODELS_SMOKE_TEST_H

#include "base/error.h"
#include "domain/model.h"
#include "ports/captioner.h"
#include "ports/inference.h"
#include "ports/tokenizer.h"

/* Embed a grey and a patterned picture with the graph at `graph_path` and, unless `tokenizer` is
 * NULL, two texts with the one at `text_path`. The shapes must match the model, the numbers must be
 * finite, and the two results of a pair must differ. Stores the model's fingerprint
 * (model_proof.h). Takes ownership of `tokenizer`, even on failure. Fails with ICA_EMODEL (the
 * message says which check failed), ICA_ENOTFOUND, ICA_ENOMEM. */
enum ica_status ica_model_smoke_test(struct ica_inference *engine, struct ica_model *model,
                                     const char *graph_path, const char *text_path,
                                     struct ica_tokenizer *tokenizer,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Let a captioning model describe the patterned picture. It fails as `open` and the captioner do.
 */
enum ica_status ica_captioner_smoke_test(ica_open_captioner *open,
                                         const struct ica_captioner_config *config,
                                         struct ica_error *err) ICA_MUST_CHECK;

#endif
