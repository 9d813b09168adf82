/* SPDX-License-Identifier: Apache-2.0 */
/* Asks the Hugging Face hub for a file's size, hash and commit with HEAD requests. */
#ifndef ICA_ADAPTERS_NETWORK_DOWNLOAD_HUB_METADATA_H
#define ICA_ADAPTERS_NETWORK_DOWNLOAD_HUB_METADATA_H

#include "adapters/network/download/transfer.h"

/* One attempt of the port's `describe`, with its statuses. `transfer->url` follows redirects within
 * the hub; `parts` are those of `file->url`. */
enum ica_status ica_hub_ask_metadata(struct ica_transfer *transfer,
                                     const struct ica_hub_file *parts, struct ica_model_file *file,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
