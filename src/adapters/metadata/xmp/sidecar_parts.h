/* SPDX-License-Identifier: Apache-2.0 */
/* What xmp_sidecar.c writes into a sidecar: keywords and named faces. Both are recorded, so that a
 * later export replaces them and nothing else. */
#ifndef ICA_ADAPTERS_METADATA_XMP_SIDECAR_PARTS_H
#define ICA_ADAPTERS_METADATA_XMP_SIDECAR_PARTS_H

#include "adapters/metadata/xmp/properties.h"
#include "adapters/metadata/xmp/text_set.h"
#include "base/error.h"
#include "ports/sidecar.h"

/* ---- Keywords (keywords.c) ----
 * Photo managers store them in three lists: dc:subject has the leaves, lr:hierarchicalSubject
 * "animals|dogs", digiKam:TagsList "animals/dogs". As in immich, a list's separator within a level
 * is replaced by the other separator. */

enum ica_keyword_list {
    ICA_LIST_FLAT,
    ICA_LIST_BARS,
    ICA_LIST_SLASHES,
    ICA_LIST_ADDED, /* items of the first two lists that only this program added */
    ICA_N_KEYWORD_LISTS
};

/* Add the keywords of one packet's lists to `to`, except those that this program added, and all
 * below `top` unless that is NULL. ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_keywords_keep(const struct ica_text_set from[ICA_N_KEYWORD_LISTS],
                                  const char *top, struct ica_text_set to[ICA_N_KEYWORD_LISTS],
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Add the change's keywords to `lists`, and record those that are new. Every list ends up with all
 * keywords, because each program reads only one. Fails with ICA_ETOOLARGE or ICA_ENOMEM. */
enum ica_status ica_keywords_add(const struct ica_keyword_change *change,
                                 struct ica_text_set lists[ICA_N_KEYWORD_LISTS],
                                 struct ica_error *err) ICA_MUST_CHECK;

/* ---- Named faces (face_regions.c) ----
 * They are written as MWG regions and PersonInImage. */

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
