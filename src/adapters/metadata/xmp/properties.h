/* SPDX-License-Identifier: Apache-2.0 */
/* Copies properties from source XMP packets into a target packet, without interpreting them. */
#ifndef ICA_ADAPTERS_METADATA_XMP_PROPERTIES_H
#define ICA_ADAPTERS_METADATA_XMP_PROPERTIES_H

#include "adapters/metadata/xmp/text_set.h"
#include "base/writer.h"
#include "support/xmp/xmp_visit.h"

struct ica_xmp_properties {
    struct ica_text_set names; /* the target's properties, as "NAMESPACE NAME" */
    struct ica_buffer about;   /* the target's rdf:about, which all its descriptions must share */
    struct ica_buffer copied;  /* rdf:Descriptions to insert into the target */
};

/* All packets must be whole (ica_xmp_visit()). `properties` must be cleared whatever is returned.
 * ICA_ETOOLARGE, ICA_EUNAVAILABLE (an unusual use of namespaces), ICA_ENOMEM. */
enum ica_status ica_xmp_properties_init(struct ica_xmp_properties *properties,
                                        struct ica_xmp_bytes target,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Copy what the target and earlier sources lack, except keywords, and what would change the
 * photo's date or orientation. */
enum ica_status ica_xmp_properties_copy(struct ica_xmp_properties *properties,
                                        struct ica_xmp_bytes source,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Copy a packet to the empty `out`, with spaces in place of the properties that have these keys. */
enum ica_status ica_xmp_properties_erase(struct ica_xmp_bytes packet,
                                         const struct ica_text_set *keys, struct ica_buffer *out,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Append the start tag of a description of the target, without its ">". */
void ica_xmp_begin_description(const struct ica_xmp_properties *properties, struct ica_writer *out);

void ica_xmp_properties_clear(struct ica_xmp_properties *properties);

#endif
