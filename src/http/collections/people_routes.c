/* SPDX-License-Identifier: Apache-2.0 */
/* Routes for the people of a collection and their faces. No route returns a face's vector. */
#include "application/collections/analysis/collection_people.h"
#include "base/memory.h"
#include "http/collections/analysis_switch.h"
#include "http/replies/json_reply.h"
#include "http/request/parameters.h"
#include "http/request/request.h"
#include "http/routes/handlers.h"

#define N_EXAMPLES 6

static json_t *person_json(const struct ica_people *people, const struct ica_person *person)
{
    const struct ica_face *faces = people->faces.items;
    json_t *examples = json_array();
    size_t n = ica_size_min(person->n_faces, N_EXAMPLES);
    for (size_t i = 0; i < n; i++) {
        ica_json_add(&examples, json_integer(faces[person->faces[i * person->n_faces / n]].id));
    }
    return json_pack("{s:I, s:s?, s:I, s:I, s:o, s:b}", "id", (json_int_t)person->id, "name",
                     person->name, "images", (json_int_t)person->n_images, "cover",
                     (json_int_t)faces[person->cover].id, "examples", examples, "hidden",
                     (int)person->is_hidden);
}

/* ---- GET and PATCH /v1/collections/{id}/people ---- */

static json_t *people_json(const struct ica_people *people, bool with_hidden,
                           enum ica_analysis_state state, struct ica_queue_progress progress)
{
    json_t *list = json_array();
    bool is_working = progress.done < progress.total;
    for (size_t p = 0; p < people->n; p++) {
        const struct ica_person *person = &people->items[p];
        if (person->is_hidden ? with_hidden : !person->is_stranger) {
            ica_json_add(&list, person_json(people, person));
        }
    }
    for (size_t i = 0; i < people->faces.n; i++) {
        is_working |= !people->faces.items[i].cluster;
    }
    return json_pack("{s:b, s:b, s:b, s:I, s:I, s:I, s:o}", "enabled", state != ICA_ANALYSIS_OFF,
                     "shared", state == ICA_ANALYSIS_SHARED, "working", (int)is_working, "done",
                     (json_int_t)progress.done, "total", (json_int_t)progress.total, "failed",
                     (json_int_t)progress.failed, "people", list);
}

/* The state and the progress are read before the people, which must not be older. */
enum MHD_Result ica_http_people_reply(struct ica_http_request *request)
{
    int with_hidden = false;
    struct ica_http_analysis faces = {0};
    struct ica_collection_queries *queries =
        ica_http_parameters_read(request, &ica_http_hidden_option, 1, &with_hidden) &&
                ica_http_analysis_read(request, ica_http_open_people(request), ICA_FACES, &faces)
            ? ica_http_open_people(request)
            : NULL;
    if (!queries) {
        return ica_http_reply_problem(request);
    }
    struct ica_people people = {0};
    struct ica_error error = {0};
    enum ica_status status = ica_collection_people_load(queries, false, &people, &error);
    json_t *answer = people_json(&people, with_hidden, faces.state, faces.progress);
    ica_people_clear(&people);
    return ica_http_reply_queried(request, queries, answer, status, &error);
}

enum MHD_Result ica_http_people_switch_reply(struct ica_http_request *request)
{
    return ica_http_analysis_switch_reply(request, ica_http_open_people(request), ICA_FACES,
                                          ica_http_people_reply);
}

/* ---- GET /v1/collections/{id}/people/questions ---- */

enum MHD_Result ica_http_people_questions_reply(struct ica_http_request *request)
{
    struct ica_collection_queries *queries = ica_http_open_people(request);
    if (!queries || ica_http_close_if_unchanged(request, queries)) {
        return ica_http_reply_early(request);
    }
    struct ica_merge_question questions[ICA_MAX_MERGE_QUESTIONS];
    struct ica_people people = {0};
    struct ica_error error = {0};
    size_t n = 0;
    json_t *list = json_array();
    enum ica_status status = ica_collection_people_load(queries, true, &people, &error);
    status = status ? status : ica_merge_questions_find(&people, questions, &n, &error);
    for (size_t i = 0; i < n; i++) {
        ica_json_add(&list,
                     json_pack("{s:o, s:o}", "person", person_json(&people, questions[i].person),
                               "other", person_json(&people, questions[i].other)));
    }
    ica_people_clear(&people);
    return ica_http_reply_queried(request, queries, json_pack("{s:o}", "questions", list), status,
                                  &error);
}

/* ---- GET /v1/collections/{id}/faces ---- */

struct faces_parameters {
    uint64_t person;
    const char *images;
};

static const struct ica_option faces_options[] = {
    {.name = "person",
     .type = ICA_OPTION_NUMBER,
     .offset = offsetof(struct faces_parameters, person),
     .max = 1e15},
    {.name = "images",
     .type = ICA_OPTION_TEXT,
     .offset = offsetof(struct faces_parameters, images)},
};

static json_t *face_json(const struct ica_face *face, const struct ica_person *person)
{
    return json_pack("{s:I, s:I, s:[f, f, f, f], s:I, s:s?}", "id", (json_int_t)face->id, "image",
                     (json_int_t)ica_annotation_image(face->id), "box", (double)face->box.x,
                     (double)face->box.y, (double)face->box.width, (double)face->box.height,
                     "person", (json_int_t)person->id, "name",
                     person->is_hidden ? NULL : person->name);
}

enum MHD_Result ica_http_faces_reply(struct ica_http_request *request)
{
    struct faces_parameters wanted = {0};
    int64_t images[ICA_MAX_HTTP_IMAGES];
    size_t n_images = 0;
    if (ica_http_parameters_read(request, faces_options, ICA_ARRAY_LEN(faces_options), &wanted) &&
        (wanted.images ? !ica_http_read_images(wanted.images, images, &n_images)
                       : !wanted.person)) {
        ica_http_refuse_field(
            request, "images",
            "Give a \"person\", or up to 100 numbers of \"images\", such as 12,15.");
    }
    struct ica_collection_queries *queries =
        request->problem.status ? NULL : ica_http_open_people(request);
    if (!queries || ica_http_close_if_unchanged(request, queries)) {
        return ica_http_reply_early(request);
    }
    struct ica_people people = {0};
    struct ica_error error = {0};
    json_t *list = json_array();
    n_images = ica_numbers_sort_unique(images, n_images);
    enum ica_status status = ica_collection_people_load(queries, false, &people, &error);
    for (size_t i = 0; i < people.faces.n && !status; i++) {
        const struct ica_face *face = &people.faces.items[i];
        const struct ica_person *person = ica_people_of_face(&people, i);
        if (person && (!wanted.person || person->id == (int64_t)wanted.person) &&
            (!wanted.images ||
             ica_number_find(images, n_images, ica_annotation_image(face->id)) != SIZE_MAX)) {
            ica_json_add(&list, face_json(face, person));
        }
    }
    ica_people_clear(&people);
    return ica_http_reply_queried(request, queries, json_pack("{s:o}", "faces", list), status,
                                  &error);
}
