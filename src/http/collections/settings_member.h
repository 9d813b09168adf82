/* SPDX-License-Identifier: Apache-2.0 */
/* The options of a grouping as a member of a JSON body: {"strategy": "kmeans", "clusters": 12}. */
#ifndef ICA_HTTP_COLLECTIONS_SETTINGS_MEMBER_H
#define ICA_HTTP_COLLECTIONS_SETTINGS_MEMBER_H

#include "application/collections/grouping_settings.h"
#include "http/request/body_members.h"

/* Convert the member "settings" to the text format of grouping_settings.h. False if it is absent or
 * refused. The collection validates the values later. */
bool ica_http_member_settings(struct ica_http_members *members,
                              char settings[ICA_MAX_GROUPING_SETTINGS + 1]);

#endif
