/* SPDX-License-Identifier: Apache-2.0 */
#include "http/collections/settings_member.h"

#include "support/json/domain_json.h"

#define MEMBER "settings"

bool ica_http_member_settings(struct ica_http_members *members,
                              char settings[ICA_MAX_GROUPING_SETTINGS + 1])
{
    const json_t *object = ica_http_member_object(members, MEMBER);
    if (!ica_json_settings_text(object, settings)) {
        ica_http_member_refuse(
            members, MEMBER,
            "an object whose values are numbers or strings; \"into\" may be a list "
            "of names, of under " ICA_TEXT_OF(ICA_MAX_OPTION_LIST) " bytes in all");
        return false;
    }
    return object != NULL;
}
