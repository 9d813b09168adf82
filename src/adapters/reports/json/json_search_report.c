/* SPDX-License-Identifier: Apache-2.0 */
/* The search report port in JSON. */
#include "adapters/reports/json/json_report.h"

#include "adapters/reports/json/json_values.h"
#include "support/json/domain_json.h"
#include "support/json/json_building.h"

static json_t *result_value(const struct ica_search_answer *answer, size_t i)
{
    const struct ica_search_result *result = &answer->results[i];
    return json_pack("{s:s, s:s*, s:o, s:s*}", "image_id", result->image_id, "path_bytes",
                     result->path_bytes, "score", ica_json_real(result->score), "match",
                     answer->english ? ica_match_names[result->match] : NULL);
}

/* Add the members of a text search to `document`, which is NULL afterwards if memory is short. */
static json_t *with_text_members(json_t *document, const struct ica_search_answer *answer)
{
    json_t *unknown = ica_json_words(answer->unknown_words, answer->n_unknown_words);
    json_t *members =
        json_pack("{s:s, s:o, s:o, s:I, s:b, s:b}",                                           //
                  "english", answer->english,                                                 //
                  "unknown_words", unknown,                                                   //
                  "refiner", answer->refiner ? ica_json_model(answer->refiner) : json_null(), //
                  "pending", (json_int_t)answer->n_pending,                                   //
                  "has_more", answer->has_more, "has_weaker", answer->has_weaker);
    ica_json_merge_into(&document, members);
    return answer->filters ? ica_json_with_search_filters(document, answer->filters) : document;
}

static enum ica_status write_json(const struct ica_search_answer *answer, struct ica_buffer *buffer,
                                  struct ica_error *err)
{
    struct ica_writer *out = ICA_WRITER(buffer, err);
    json_t *results = json_array();
    for (size_t i = 0; i < answer->n_results; i++) {
        ica_json_add(&results, result_value(answer, i));
    }
    json_t *query = json_pack("{s:s?, s:s?}", "text", answer->words, "image", answer->image);
    json_t *document = json_pack("{s:o, s:o, s:I, s:o}",                     //
                                 "query", query,                             //
                                 "model", ica_json_model(answer->model),     //
                                 "searched", (json_int_t)answer->n_searched, //
                                 "results", results);
    ica_write_json(out, answer->english ? with_text_members(document, answer) : document);
    ica_write_text(out, "\n");
    return out->status;
}

static enum ica_status write_ndjson(const struct ica_search_answer *answer,
                                    struct ica_buffer *buffer, struct ica_error *err)
{
    struct ica_writer *out = ICA_WRITER(buffer, err);
    for (size_t i = 0; i < answer->n_results; i++) {
        ica_write_json(out, result_value(answer, i));
        ica_write_text(out, "\n");
    }
    return out->status;
}

const struct ica_search_report ica_json_search_report = {
    .name = "json",
    .write = write_json,
};

const struct ica_search_report ica_ndjson_search_report = {
    .name = "ndjson",
    .write = write_ndjson,
};
