/* SPDX-License-Identifier: Apache-2.0 */
/* A grouping's options in their stored form, "strategy=kmeans&clusters=12". The names are those of
 * form fields, and "embeddings": the model whose embeddings are grouped. */
#ifndef ICA_APPLICATION_COLLECTIONS_GROUPING_SETTINGS_H
#define ICA_APPLICATION_COLLECTIONS_GROUPING_SETTINGS_H

#include "application/runs/grouping_options.h"
#include "base/error.h"
#include "domain/collection/settings_text.h"
#include "domain/model.h"

/* Parse `settings`, taking missing options from `defaults`. The describer's name is static, and
 * `settings` is borrowed.
 * ICA_EINVALID: the message names the option and what is allowed. */
enum ica_status ica_grouping_settings_read(const char *settings,
                                           const struct ica_grouping_options *defaults,
                                           struct ica_grouping_options *out,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Whether valid settings have the user's own words for `by`. */
bool ica_grouping_settings_have_own_words(const char *settings);

/* The value of "embeddings" in valid settings; "" if absent. */
void ica_grouping_settings_model(const char *settings, char model[ICA_MAX_MODEL_NAME]);

/* Serialise the options that the user set (`given`), and `model` unless it is "". */
enum ica_status ica_grouping_settings_write(const struct ica_grouping_options *options,
                                            const char *model, struct ica_buffer *settings,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Fails with ICA_EINVALID if either has `classes_from`: regrouping would lose the user's answers.
 */
enum ica_status ica_grouping_settings_check_change(const char *old, const char *settings,
                                                   struct ica_error *err) ICA_MUST_CHECK;

#endif
