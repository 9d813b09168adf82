/* SPDX-License-Identifier: Apache-2.0 */
/* Adapter: sidecar. XMP files (ISO 16684-1) as digiKam, darktable, Lightroom and immich write them;
 * keywords go into each of the lists that these programs read. */
#ifndef ICA_ADAPTERS_METADATA_XMP_XMP_SIDECAR_H
#define ICA_ADAPTERS_METADATA_XMP_XMP_SIDECAR_H

#include "ports/sidecar.h"

extern const struct ica_sidecar ica_xmp_sidecar;

#endif
