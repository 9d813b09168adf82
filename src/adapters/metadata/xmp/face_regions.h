/* SPDX-License-Identifier: Apache-2.0 */
/* Writes named faces into a sidecar, as MWG regions and PersonInImage. Like keywords, they are
 * recorded, so that a later export replaces them and nothing else. */
#ifndef ICA_ADAPTERS_METADATA_XMP_FACE_REGIONS_H
#define ICA_ADAPTERS_METADATA_XMP_FACE_REGIONS_H

#include "adapters/metadata/xmp/properties.h"
#include "ports/sidecar.h"

/* Remove the faces that this program added. A damaged packet stays as it is. ICA_ETOOLARGE. */
enum ica_status ica_face_regions_remove(struct ica_buffer *packet,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Replace them with the change's faces in a whole packet. ICA_EUNAVAILABLE (its people are written
 * in an unusual way), ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_face_regions_write(struct ica_buffer *packet,
                                       const struct ica_xmp_properties *properties,
                                       const struct ica_keyword_change *change,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
