/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the cache of the huggingface_hub library: models--OWNER--NAME/{refs,snapshots,blobs}.
 * Nothing is written there, and files are copied out of it, not linked. */
#ifndef ICA_ADAPTERS_NETWORK_DOWNLOAD_HUB_CACHE_H
#define ICA_ADAPTERS_NETWORK_DOWNLOAD_HUB_CACHE_H

#include "adapters/network/download/hub.h"
#include "adapters/network/download/part_file.h"
#include "ports/download.h"

/* The port's `describe`, from the cache alone. ICA_ENOTFOUND if the cache records that the file
 * does not exist, ICA_EUNAVAILABLE if it knows nothing about it. */
enum ica_status ica_hub_cache_describe(const struct ica_hub *hub, const struct ica_hub_file *parts,
                                       struct ica_model_file *file) ICA_MUST_CHECK;

/* Fill `part` with the cached copy of `file`, if there is one with the expected size and hash.
 * Without a known hash the cache is only used offline. `*copied` says whether `part` is now
 * complete. ICA_EIO, ICA_ECANCELLED. */
enum ica_status ica_hub_cache_copy(const struct ica_hub *hub, const struct ica_download *download,
                                   const struct ica_model_file *file, struct ica_part_file *part,
                                   bool *copied, struct ica_error *err) ICA_MUST_CHECK;

#endif
