/* SPDX-License-Identifier: Apache-2.0 */
/* /v1/collections/{id}/clean-up and .../clean-up/review: suggests photos to set aside. The review
 * presents "questions" for the user to decide. A shot is one photo with all its files; a keeper is
 * the image that stays in place of a removed one. */
#include "application/collections/derived/clean_up.h"
#include "application/collections/derived/copy_check.h"
#include "domain/best_copy.h"
#include "domain/bursts/burst.h"
#include "http/collections/collection_request.h"
#include "http/replies/json_reply.h"
#include "http/request/body_members.h"
#include "http/request/request.h"
#include "http/routes/handlers.h"
#include "support/json/domain_json.h"

static const struct ica_choice trait_names[] = {
    {"chosen", ICA_TRAIT_CHOSEN},
    {"described", ICA_TRAIT_DESCRIBED},
    {"edited", ICA_TRAIT_EDITED},
    {"series", ICA_TRAIT_SERIES},
    {"video", ICA_TRAIT_VIDEO},
    {"library", ICA_TRAIT_IN_LIBRARY},
    {0},
};

/* The state of one request. */
struct job {
    struct ica_clean_up plan;
    struct ica_clean_up rechecked;
    struct ica_error error;
};

static enum ica_status start(struct job *job, struct ica_http_request *request, const char *id,
                             bool verifies)
{
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    struct ica_collections *collections = request->service->config.collections;
    *job = (struct job){0};
    enum ica_status status =
        ica_collections_snapshot(collections, id, &request->snapshot, &job->error);
    status = status ? status
                    : ica_clean_up_plan(&job->plan, collections, request->snapshot, &monitor,
                                        &job->error);
    return status || !verifies ? status : ica_clean_up_verify(&job->plan, &monitor, &job->error);
}

/* `body` is NULL after a failure. */
static enum MHD_Result finish(struct job *job, struct ica_http_request *request,
                              enum ica_status status, json_t *body)
{
    ica_clean_up_clear(&job->plan);
    ica_clean_up_clear(&job->rechecked);
    return ica_http_reply_outcome(request, body, status, &job->error);
}

enum MHD_Result ica_http_clean_up_reply(struct ica_http_request *request)
{
    struct ica_collection collection;
    if (!ica_http_find_collection(request, &collection)) {
        return ica_http_reply_problem(request);
    }
    struct job job;
    struct ica_clean_up_summary summary;
    enum ica_status status = start(&job, request, collection.id, true);
    status = status ? status : ica_clean_up_summarize(&job.plan, &summary, &job.error);
    return finish(&job, request, status, status ? NULL : ica_json_clean_up_summary(&summary));
}

enum MHD_Result ica_http_clean_up_accept_reply(struct ica_http_request *request)
{
    struct ica_http_members members = ica_http_members_of(request);
    struct ica_collection collection;
    unsigned whole_sections = 0;
    for (const struct ica_choice *section = ica_clean_up_sections; section->name; section++) {
        bool is_whole = false;
        (void)ica_http_member_flag(&members, section->name, &is_whole);
        whole_sections |= (unsigned)is_whole << section->value;
    }
    if (!ica_http_members_end(&members) || !ica_http_find_collection(request, &collection) ||
        !ica_http_may_change_collection(request, &collection, true)) {
        return ica_http_reply_problem(request);
    }
    struct job job;
    bool is_decided = false;
    enum ica_status status = start(&job, request, collection.id, true);
    status = status ? status
                    : ica_clean_up_accept(&job.plan, ICA_ALL_CLEAN_UP_SECTIONS, whole_sections,
                                          &is_decided, &job.error);
    status = status
                 ? status
                 : ica_collection_read(ica_collections_config(job.plan.collections)->store,
                                       request->snapshot->collection.id, &collection, &job.error);
    return finish(
        &job, request, status,
        status ? NULL
               : json_pack("{s:I, s:n}", "revision", (json_int_t)collection.revision, "group"));
}

/* ---- The review ---- */

static json_t *number_json(const struct ica_snapshot *snapshot, size_t image)
{
    return json_integer(image == ICA_NO_KEEPER ? 0 : snapshot->images->numbers[image]);
}

static json_t *reason_json(const struct ica_question *question)
{
    if (question->section == ICA_CLEAN_UP_BURSTS) {
        return ica_json_bit_names(ica_shot_merits, question->because);
    }
    if (question->section == ICA_CLEAN_UP_DUPLICATES) {
        return ica_json_merits(question->because);
    }
    json_t *names = json_array();
    for (unsigned bit = 0; question->because >> bit; bit++) {
        if (question->because >> bit & 1U) {
            ica_json_add(&names, json_string(ica_faults[bit].name));
        }
    }
    return names;
}

static json_t *shots_json(const struct ica_clean_up *plan, const struct ica_question *question)
{
    const struct ica_snapshot *snapshot = plan->snapshot;
    const struct ica_question_file *end = question->files + question->n_files;
    json_t *shots = json_array();
    for (const struct ica_question_file *file = question->files; file < end;) {
        const struct ica_question_file *first = file;
        bool stays = !ica_question_file_goes(first) && !snapshot->marks[first->image].is_aside;
        bool is_changed = false;
        bool affects_album = false;
        json_t *images = json_array();
        do {
            is_changed |= file->is_changed;
            affects_album |= ica_clean_up_affects_album(plan, question, file);
            ica_json_add(&images, number_json(snapshot, file++->image));
        } while (file < end && !file->begins_shot);
        ica_json_add(&shots,
                     json_pack("{s:o, s:b, s:b, s:b, s:o, s:o}", "images", images, "keep", stays,
                               "changed", is_changed, "album", affects_album, "traits",
                               ica_json_bit_names(trait_names, first->traits), "differences",
                               ica_json_bit_names(ica_copy_differences, first->differences)));
    }
    return shots;
}

static json_t *questions_json(const struct ica_clean_up *plan)
{
    json_t *list = json_array();
    for (size_t i = 0; i < plan->n_questions; i++) {
        const struct ica_question *question = &plan->questions[i];
        if (!question->is_hidden) {
            ica_json_add(&list, json_pack("{s:s, s:o, s:o, s:o, s:b}", "section",
                                          ica_clean_up_sections[question->section].name, "shots",
                                          shots_json(plan, question), "best",
                                          number_json(plan->snapshot, question->best), "because",
                                          reason_json(question), "decided", question->is_decided));
        }
    }
    return list;
}

static json_t *suggested_json(const struct ica_clean_up *plan)
{
    json_t *list = json_array();
    for (size_t i = 0; i < plan->n_files; i++) {
        if (ica_question_file_goes(&plan->files[i])) {
            ica_json_add(&list, number_json(plan->snapshot, plan->files[i].image));
        }
    }
    return list;
}

static bool is_intact(const struct ica_clean_up *plan, size_t image)
{
    return image == ICA_NO_KEEPER ||
           ica_copy_is_intact(ica_collections_config(plan->collections),
                              &plan->snapshot->collection, &plan->snapshot->images->items[image]);
}

static json_t *removable_json(const struct ica_clean_up *plan)
{
    const struct ica_snapshot *snapshot = plan->snapshot;
    json_t *list = json_array();
    for (size_t image = 0; image < snapshot->images->n; image++) {
        size_t keeper = ICA_NO_KEEPER;
        if (snapshot->marks[image].is_aside &&
            !ica_clean_up_check_removal(plan, image, &keeper, NULL) && is_intact(plan, image) &&
            is_intact(plan, keeper)) {
            ica_json_add(&list, json_pack("{s:o, s:o}", "image", number_json(snapshot, image),
                                          "instead", number_json(snapshot, keeper)));
        }
    }
    return list;
}

enum MHD_Result ica_http_clean_up_review_reply(struct ica_http_request *request)
{
    struct ica_collection collection;
    if (!ica_http_find_collection(request, &collection)) {
        return ica_http_reply_problem(request);
    }
    struct job job;
    enum ica_status status = start(&job, request, collection.id, false);
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    status = status ? status
                    : ica_clean_up_recheck(&job.rechecked, job.plan.collections, request->snapshot,
                                           &monitor, &job.error);
    return finish(&job, request, status,
                  status ? NULL
                         : json_pack("{s:o, s:o, s:o}", "questions", questions_json(&job.plan),
                                     "suggested", suggested_json(&job.plan), "removable",
                                     removable_json(&job.rechecked)));
}
