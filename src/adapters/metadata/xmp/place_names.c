/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/metadata/xmp/place_names.h"

#include <string.h>

#include "support/xmp/xml_text.h"

#define PHOTOSHOP "http://ns.adobe.com/photoshop/1.0/"
#define IPTC_CORE "http://iptc.org/std/Iptc4xmpCore/1.0/xmlns/"

enum ica_status ica_xmp_add_place_names(struct ica_xmp_properties *properties,
                                        const struct ica_location *location, bool replaces,
                                        struct ica_error *err)
{
    const struct {
        const char *key;
        const char *name;
        const char *value;
    } rows[] = {
        {PHOTOSHOP " City", "photoshop:City", location->town.name},
        {PHOTOSHOP " State", "photoshop:State", location->region.name},
        {PHOTOSHOP " Country", "photoshop:Country", location->country.name},
        {IPTC_CORE " CountryCode", "Iptc4xmpCore:CountryCode", location->country.country_code},
    };
    const size_t n_rows = sizeof rows / sizeof *rows;
    for (size_t i = 0; i < n_rows && !replaces; i++) {
        if (ica_text_set_has(&properties->names, rows[i].key, strlen(rows[i].key))) {
            return ICA_OK;
        }
    }
    struct ica_buffer *out = &properties->copied;
    enum ica_status status = ica_xmp_begin_description(properties, out, err);
    if (!status) {
        status = ica_buffer_append_text(out,
                                        "\n    xmlns:photoshop=\"" PHOTOSHOP "\""
                                        "\n    xmlns:Iptc4xmpCore=\"" IPTC_CORE "\"",
                                        err);
    }
    for (size_t i = 0; i < n_rows && !status; i++) {
        if (*rows[i].value) {
            status = ica_buffer_printf(out, err, "\n    %s", rows[i].name);
            status = status ? status : ica_xml_append_value(out, rows[i].value, err);
        }
    }
    return status ? status : ica_buffer_append_text(out, "/>\n ", err);
}
