/* SPDX-License-Identifier: Apache-2.0 */
/* The port for lists of groups: tables with a column of paths and one of groups, and JSON as this
 * program, COCO and FiftyOne (classification) write it. */
#ifndef ICA_ADAPTERS_METADATA_GROUP_LIST_GROUP_LIST_H
#define ICA_ADAPTERS_METADATA_GROUP_LIST_GROUP_LIST_H

#include "ports/group_list.h"

extern const struct ica_group_list ica_group_list;

#endif
