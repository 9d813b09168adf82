/* SPDX-License-Identifier: Apache-2.0 */
#include "support/json/quality_json.h"

json_t *ica_json_quality(const struct ica_quality *quality)
{
    if (!quality->is_measured) {
        return json_null();
    }
    json_t *flags = json_array();
    json_t *scores = json_object();
    json_t *json = json_pack("{s:o, s:o}", "flags", flags, "scores", scores);
    for (enum ica_fault fault = 0; fault < ICA_N_FAULTS && json; fault++) {
        const char *name = ica_faults[fault].name;
        if (json_object_set_new(scores, name, json_real(ica_quality_score(quality, fault))) ||
            (ica_quality_has(quality, fault) && json_array_append_new(flags, json_string(name)))) {
            json_decref(json);
            json = NULL;
        }
    }
    return json;
}

struct ica_quality ica_json_read_quality(const json_t *json)
{
    const json_t *scores = json_object_get(json, "scores");
    struct ica_quality quality = {.is_measured = json_is_object(scores)};
    for (enum ica_fault fault = 0; fault < ICA_N_FAULTS; fault++) {
        ica_quality_set(&quality, fault,
                        json_number_value(json_object_get(scores, ica_faults[fault].name)));
    }
    return quality;
}

static json_t *tally_json(struct ica_clean_up_tally tally)
{
    return json_pack("{s:I, s:I}", "images", (json_int_t)tally.n_images, "size_bytes",
                     (json_int_t)tally.size_bytes);
}

static json_t *sections_json(const struct ica_clean_up_tally tallies[])
{
    return json_pack("{s:o, s:o, s:o}", "duplicates", tally_json(tallies[ICA_CLEAN_UP_DUPLICATES]),
                     "bursts", tally_json(tallies[ICA_CLEAN_UP_BURSTS]), "bad_shots",
                     tally_json(tallies[ICA_CLEAN_UP_BAD_SHOTS]));
}

json_t *ica_json_clean_up_summary(const struct ica_clean_up_summary *summary)
{
    return json_pack("{s:o, s:o, s:o}", "aside", tally_json(summary->aside), "suggested",
                     sections_json(summary->suggested), "certain", sections_json(summary->certain));
}
