/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a corrected date and position into a sidecar. */
#ifndef ICA_ADAPTERS_METADATA_XMP_CORRECTED_FACTS_H
#define ICA_ADAPTERS_METADATA_XMP_CORRECTED_FACTS_H

#include "adapters/metadata/xmp/properties.h"
#include "domain/image/image.h"
#include "domain/places/gazetteer.h"

/* Copy the whole `packet` to the empty `out`, and erase what `corrected` replaces. The new values
 * go to `properties`, and no later source can bring the old ones back. Offsets stay the same. Fails
 * as ica_xmp_properties_init() does. */
enum ica_status ica_xmp_correct(struct ica_xmp_properties *properties, struct ica_xmp_bytes packet,
                                const struct ica_image_info *corrected,
                                const struct ica_location *location, struct ica_buffer *out,
                                struct ica_error *err) ICA_MUST_CHECK;

#endif
