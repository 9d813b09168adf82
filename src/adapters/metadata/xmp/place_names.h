/* SPDX-License-Identifier: Apache-2.0 */
/* Place names as the IPTC Core properties that Lightroom, digiKam and darktable show. */
#ifndef ICA_ADAPTERS_METADATA_XMP_PLACE_NAMES_H
#define ICA_ADAPTERS_METADATA_XMP_PLACE_NAMES_H

#include "adapters/metadata/xmp/properties.h"
#include "domain/places/gazetteer.h"

/* Append a description with city, state, country and country code to `properties->copied`, unless
 * the target or a source has one of them: a mix of theirs and ours could be contradictory. With
 * `replaces`, the caller erases the old names and these are always added. */
enum ica_status ica_xmp_add_place_names(struct ica_xmp_properties *properties,
                                        const struct ica_location *location, bool replaces,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
