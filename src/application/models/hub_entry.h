/* SPDX-License-Identifier: Apache-2.0 */
/* A catalogue entry for any checkpoint on the Hugging Face hub, so that it can be pulled like a
 * model of the catalogue. */
#ifndef ICA_APPLICATION_MODELS_HUB_ENTRY_H
#define ICA_APPLICATION_MODELS_HUB_ENTRY_H

#include "application/models/add_model.h"
#include "ports/model_catalogue.h"

/* Fill the all-zero `entry` for `request->graph`, which is OWNER/NAME or OWNER/NAME@REVISION. All
 * files are of one commit and have sizes and hashes; only small ones are downloaded for that, and
 * nothing is left in the store. The entry owns no memory. ICA_EINVALID, ICA_EMODEL (an unsupported
 * architecture), ICA_ENOTFOUND, and the statuses of the downloader and the store. */
enum ica_status ica_hub_entry(const struct ica_model_tools *tools,
                              const struct ica_add_request *request,
                              const struct ica_monitor *monitor, struct ica_catalogue_entry *entry,
                              struct ica_error *err) ICA_MUST_CHECK;

#endif
