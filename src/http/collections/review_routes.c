/* SPDX-License-Identifier: Apache-2.0 */
/* The questions about a grouping by category. Their answers are decisions. */
#include <math.h>

#include "application/collections/learning/review.h"
#include "base/memory.h"
#include "http/collections/collection_request.h"
#include "http/replies/json_reply.h"
#include "http/request/request.h"
#include "http/routes/handlers.h"

struct parameters {
    uint64_t grouping;
    uint64_t group;
    uint64_t limit;
};

#define INTO(member) .offset = offsetof(struct parameters, member)

/* clang-format off */
static const struct ica_option options[] = {
    {.name = "grouping", .type = ICA_OPTION_NUMBER, INTO(grouping), .max = 1000000},
    {.name = "group", .type = ICA_OPTION_NUMBER, INTO(group), .max = 1e15},
    {.name = "limit", .type = ICA_OPTION_NUMBER, INTO(limit), .fallback = "20", .min = 1, .max = 1000},
};
/* clang-format on */

static json_t *class_json(const struct ica_review *review, const struct ica_class *class)
{
    const struct ica_class_survey survey = ica_review_survey(review, class->id);
    json_t *examples = json_array();
    for (size_t i = 0; i < survey.size && i < ICA_CLASS_EXAMPLES; i++) {
        ica_json_add(&examples, json_integer(ica_review_image(review, survey.examples[i])));
    }
    return json_pack("{s:I, s:o, s:I, s:I, s:o}", "id", (json_int_t)class->id, "name",
                     ica_json_text(class->name), "size", (json_int_t)survey.size, "confirmed",
                     (json_int_t)survey.n_confirmed, "examples", examples);
}

static json_t *question_json(const struct ica_review *review, size_t index)
{
    size_t row = review->questions.rows[index];
    const struct ica_guess *guess = &review->study.guesses[row];
    json_t *likely = json_array();
    for (size_t i = 0; i < ICA_N_LIKELY; i++) {
        int64_t group = ica_class_study_group(&review->study, guess->likely[i]);
        if (group != ICA_NO_CLUSTER) {
            ica_json_add(&likely, json_pack("{s:I, s:f}", "group", (json_int_t)group, "chance",
                                            (double)guess->chances[i]));
        }
    }
    return json_pack("{s:I, s:o, s:o, s:b}", "image", (json_int_t)ica_review_image(review, row),
                     "group", ica_json_id(ica_class_study_group(&review->study, guess->label)),
                     "likely", likely, "doubted", (int)(index < review->n_doubted));
}

static json_t *review_json(const struct ica_review *review)
{
    json_t *classes = json_array();
    json_t *questions = json_array();
    json_t *pairs = json_array();
    for (size_t c = 0; c < review->n_classes; c++) {
        ica_json_add(&classes, class_json(review, &review->classes[c]));
    }
    for (size_t i = 0; i < review->questions.n_rows; i++) {
        ica_json_add(&questions, question_json(review, i));
    }
    for (size_t i = 0; i < review->n_pairs; i++) {
        ica_json_add(&pairs, ica_json_integers(review->pairs[i].groups, 2));
    }
    json_t *errors =
        review->has_estimate ? json_integer(llround(review->questions.n_errors)) : json_null();
    return json_pack("{s:I, s:I, s:I, s:I, s:o, s:I, s:o, s:o, s:o}",               //
                     "grouping", (json_int_t)review->grouping,                      //
                     "revision", (json_int_t)review->snapshot->collection.revision, //
                     "images", (json_int_t)review->study.lesson.n,                  //
                     "confirmed", (json_int_t)review->n_confirmed,                  //
                     "errors_left", errors,                                         //
                     "unsorted", (json_int_t)review->n_unsorted,                    //
                     "classes", classes, "questions", questions, "pairs", pairs);
}

static json_t *parts_json(const struct ica_review_part parts[], size_t n)
{
    json_t *list = json_array();
    for (size_t i = 0; i < n; i++) {
        ica_json_add(&list,
                     json_pack("{s:o}", "images", ica_json_integers(parts[i].images, parts[i].n)));
    }
    return json_pack("{s:o}", "parts", list);
}

static enum MHD_Result reply(struct ica_http_request *request, bool divides)
{
    struct ica_collections *collections = request->service->config.collections;
    struct parameters wanted = {.group = (uint64_t)ICA_NO_CLUSTER};
    size_t n_options = ICA_ARRAY_LEN(options) - divides; /* parts have no limit */
    const struct ica_snapshot *snapshot =
        ica_http_begin_snapshot(request, options, n_options, &wanted);
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    const struct ica_review_query query = {(int64_t)wanted.grouping, (int64_t)wanted.group,
                                           wanted.limit, &monitor};
    struct ica_review review = {0};
    struct ica_review_part *parts = NULL;
    size_t n_parts = 0;
    struct ica_error error = {0};
    enum ica_status status = ica_review_make(&review, collections, snapshot, &query, &error);
    if (!status && divides) {
        status = ica_review_divide(&review, collections, &query, &parts, &n_parts, &error);
    }
    json_t *answer = status ? NULL : divides ? parts_json(parts, n_parts) : review_json(&review);
    ica_class_study_clear(&review.study);
    return ica_http_reply_outcome(request, answer, status, &error);
}

enum MHD_Result ica_http_review_reply(struct ica_http_request *request)
{
    return reply(request, false);
}

enum MHD_Result ica_http_review_parts_reply(struct ica_http_request *request)
{
    return reply(request, true);
}
