/* SPDX-License-Identifier: Apache-2.0 */
/* SmolVLM's two graphs and its tokenizer, loaded. One caller at a time. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CAPTIONING_SMOLVLM_MODEL_H
#define ICA_ADAPTERS_DESCRIBERS_CAPTIONING_SMOLVLM_MODEL_H

#include "ports/captioner.h"

struct ica_smolvlm;

/* Load the model; `config` is borrowed until it is closed. ICA_ENOTFOUND, ICA_EMODEL, ICA_EINVALID
 * (the tokenizer is damaged, or does not fit the model), ICA_ENOMEM. */
enum ica_status ica_smolvlm_open(struct ica_smolvlm **out,
                                 const struct ica_captioner_config *config,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* As the operation `caption` of ports/captioner.h. */
enum ica_status ica_smolvlm_caption(struct ica_smolvlm *model, size_t n,
                                    const struct ica_pixels pictures[],
                                    const struct ica_monitor *monitor, struct ica_caption out[],
                                    struct ica_error *err) ICA_MUST_CHECK;

/* `model` may be NULL. */
void ica_smolvlm_close(struct ica_smolvlm *model);

/* Report that `n_done` of `n` pictures are encoded. ICA_ECANCELLED. */
enum ica_status ica_captioning_report(const struct ica_monitor *monitor, size_t n_done, size_t n,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
