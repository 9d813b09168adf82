/* SPDX-License-Identifier: Apache-2.0 */
/* The keywords of a sidecar. Three lists say the same in the ways of several programs: dc:subject
 * has the lowest levels, lr:hierarchicalSubject "animals|dogs", digiKam:TagsList "animals/dogs". A
 * bar or a slash within a level stands as the other of the two, as immich has it. */
#ifndef ICA_ADAPTERS_METADATA_XMP_KEYWORDS_H
#define ICA_ADAPTERS_METADATA_XMP_KEYWORDS_H

#include "adapters/metadata/xmp/text_set.h"
#include "base/error.h"
#include "ports/sidecar.h"

enum ica_keyword_list {
    ICA_LIST_FLAT,
    ICA_LIST_BARS,
    ICA_LIST_SLASHES,
    ICA_LIST_ADDED, /* the items of the first two that only this program put there */
    ICA_N_KEYWORD_LISTS
};

/* Add the keywords of one packet's lists to `to`, except those that this program added, and all
 * below `top` unless that is NULL. ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_keywords_keep(const struct ica_text_set from[ICA_N_KEYWORD_LISTS],
                                  const char *top, struct ica_text_set to[ICA_N_KEYWORD_LISTS],
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Add the change's keywords to what was kept, and record those that are new. Each program looks at
 * one of the lists alone, so that afterwards each has all keywords. ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_keywords_add(const struct ica_keyword_change *change,
                                 struct ica_text_set lists[ICA_N_KEYWORD_LISTS],
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
