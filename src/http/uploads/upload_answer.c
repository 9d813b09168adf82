/* SPDX-License-Identifier: Apache-2.0 */
/* Builds the response to a complete upload: fetches the images given by URL, then writes groups,
 * embeddings or an error. */
#include "http/uploads/upload_answer.h"

#include <jansson.h>
#include <microhttpd.h>
#include <stdio.h>
#include <stdlib.h>

#include "application/runs/result_sheets.h"
#include "base/memory.h"
#include "base/text.h"
#include "base/writer.h"
#include "domain/stages.h"
#include "exports/classifier_file.h"
#include "http/metrics/metrics.h"
#include "http/routes/handlers.h"
#include "http/uploads/upload.h"
#include "http/uploads/upload_state.h"
#include "support/json/domain_json.h"

/* ---- Images given by URL --------------------------------------------------------------------- */

static bool should_continue(void *context, size_t bytes)
{
    struct ica_http_upload *upload = context;
    upload->fetched_bytes = bytes;
    return ica_http_upload_wait_for_memory(upload, NULL) == ICA_OK;
}

static enum ica_status on_fetched(void *context, const char *url, struct ica_buffer *content,
                                  const struct ica_error *failure, struct ica_error *err)
{
    struct ica_http_upload *upload = context;
    uint64_t limit = upload->service->shared->limits.max_request_bytes;
    upload->taken_bytes += content->size;
    if (upload->taken_bytes > limit) {
        upload->limit = limit;
        return ica_error_set(err, ICA_ETOOLARGE,
                             "The total size of the images exceeds the limit of %s.",
                             ica_size_text(limit).text);
    }
    upload->refusal = *failure;
    ica_buffer_clear(&upload->name);
    ica_buffer_move(&upload->file, content);
    if (failure->status == ICA_ETOOLARGE) {
        ica_http_upload_refuse_size(upload);
    }
    enum ica_status status = ica_buffer_append_text(&upload->name, url, err);
    return status ? status : ica_http_upload_add_file(upload, err);
}

/* Download the images that the form lists by URL. Fails with ICA_ETOOLARGE (total size) or the
 * run's error. */
static enum ica_status fetch_urls(struct ica_http_upload *upload, struct ica_error *err)
{
    const struct ica_fetch fetch = {
        .urls = upload->urls.items,
        .n_urls = upload->urls.n,
        .max_bytes = upload->service->config.max_file_bytes,
        .context = upload,
        .may_go_on = should_continue,
        .take = on_fetched,
    };
    if (fetch.n_urls == 0) {
        return ICA_OK;
    }
    struct ica_fetcher *fetcher = upload->service->config.fetcher;
    enum ica_status status = fetcher->ops->fetch(fetcher, &fetch, err);
    upload->fetched_bytes = 0;
    upload->share.takes_more = false;
    return status;
}

/* ---- Embeddings as the answer ---------------------------------------------------------------- */

struct writer {
    struct ica_buffer *answer;
    size_t dim;
    size_t n_embedded;
    struct ica_error first_failure;
};

/* Append `before`, then `value`, taking ownership of it. NULL is treated as out of memory. */
static void write_value(struct ica_writer *answer, const char *before, json_t *value)
{
    char *text = value ? json_dumps(value, JSON_COMPACT | JSON_ENCODE_ANY) : NULL;
    ICA_WRITE_WITH(answer, text ? ICA_OK : ica_error_nomem(answer->err, "the answer"));
    ica_write(answer, "%s%s", before, text ? text : "");
    free(text);
    json_decref(value);
}

static enum ica_status write_image(void *context, const struct ica_run_finding *finding,
                                   struct ica_error *err)
{
    struct writer *writer = context;
    struct ica_writer *out = ICA_WRITER(writer->answer, err);
    write_value(out, finding->file ? ",{\"id\":" : "{\"id\":", json_string(finding->id));
    if (finding->features) {
        writer->n_embedded++;
        ica_write_text(out, ",\"embedding\":");
        for (size_t i = 0; i < writer->dim; i++) { /* nine digits round-trip a float */
            ica_write(out, "%c%.9g", i ? ',' : '[', (double)finding->features->numbers[i]);
        }
        ica_write_text(out, "]");
    } else {
        writer->first_failure =
            writer->first_failure.status ? writer->first_failure : *finding->failure;
        write_value(out, ",\"error\":", json_string(finding->failure->text));
    }
    ica_write_text(out, "}");
    return out->status;
}

/* Wait for the embeddings and append them as the answer. Fails with ICA_EINVALID (no images),
 * ICA_ETOOLARGE (the answer), or the first image's error if none is readable. */
static enum ica_status write_embeddings(struct ica_http_upload *upload, struct ica_buffer *answer,
                                        struct ica_error *err)
{
    const struct ica_embedder *chosen = upload->options.embedder;
    const struct ica_model *model =
        chosen ? &chosen->model : &upload->service->engine.embedder->model;
    struct writer writer = {.answer = answer, .dim = model->dim};
    if (ica_run_counts(upload->run).received == 0) {
        return ica_error_set(err, ICA_EINVALID, "No image was given: add at least one file.");
    }
    struct ica_writer *out = ICA_WRITER(answer, err);
    write_value(out, "{\"model\":", ica_json_model(model));
    ica_write_text(out, ",\"images\":[");
    ICA_WRITE_WITH(out, ica_run_embed(upload->run, write_image, &writer, err));
    if (!out->status && writer.n_embedded == 0) {
        return ica_error_set(err, writer.first_failure.status, "No image could be read: %s",
                             writer.first_failure.text);
    }
    ica_write_text(out, "]}\n");
    return out->status;
}

/* ---- Groups as the answer -------------------------------------------------------------------- */

/* /health reports the outcome of the last run that reached the model. */
static void record_health(struct ica_http_service *service, enum ica_status status)
{
    if (status == ICA_OK || status == ICA_EMODEL) {
        atomic_store(&service->model_fails, status == ICA_EMODEL);
    }
}

/* Record a span for each stage. The stages are consecutive, and the last has just ended. */
static void trace_stages(struct ica_tracer *tracer, const struct ica_timings *timings)
{
    const struct {
        const char *name;
        double duration_s;
    } stages[] = {
        {ICA_STAGE_DESCRIBING, timings->describe_s},
        {ICA_STAGE_CLUSTERING, timings->cluster_s},
        {ICA_STAGE_EMBEDDING, timings->embed_s},
    };
    double ended_s = 0;
    for (size_t i = 0; i < ICA_ARRAY_LEN(stages); i++) {
        const struct ica_span span = {.trace = ica_trace_current(),
                                      .stage = stages[i].name,
                                      .began_s = ended_s + stages[i].duration_s,
                                      .ended_s = ended_s};
        ica_tracer_record(tracer, &span);
        ended_s = span.began_s;
    }
}

static enum ica_status write_answer(struct ica_http_upload *upload, const struct ica_result *result,
                                    const struct ica_buffer *sheets, const char *classifier,
                                    struct ica_buffer *answer, struct ica_error *err)
{
    const struct ica_report_options report = {
        .name_is_text = upload->options.grouping.name_is_text,
        .hierarchy = upload->form.has_options,
        .thumbnails = true,
        .sheets = sheets,
        .classifier = classifier,
    };
    enum ica_status status = upload->service->json->write(result, &report, answer, err);
    if (status != ICA_ETOOLARGE) {
        return status;
    }
    upload->limit = answer->max_bytes;
    return ica_error_set(err, ICA_ETOOLARGE,
                         "The result is larger than the limit of %s: send fewer images, or ask for "
                         "fewer thumbnails.",
                         ica_size_text(answer->max_bytes).text);
}

static enum ica_status show_preview(void *context, const struct ica_result *result,
                                    struct ica_error *err)
{
    struct ica_http_upload *upload = context;
    struct ica_buffer json = {.max_bytes = ICA_MAX_HTTP_ANSWER_BYTES};
    enum ica_status status = write_answer(upload, result, NULL, NULL, &json, err);
    status = status ? status : upload->preview.take(upload->preview.context, &json, err);
    ica_buffer_clear(&json);
    return status;
}

void ica_http_upload_set_preview_sink(struct ica_http_upload *upload,
                                      struct ica_http_preview_sink sink)
{
    upload->preview = sink;
}

static enum ica_status describe_given_groups(struct ica_http_upload *upload,
                                             const struct ica_grouping_options *grouping,
                                             struct ica_result *result, struct ica_error *err)
{
    const struct ica_group_sizes *groups = &upload->options.groups;
    size_t n_files = ica_run_counts(upload->run).received;
    size_t n_given = groups->n_files + (size_t)upload->options.n_ungrouped;
    if (n_given != n_files) {
        (void)snprintf(upload->field, sizeof upload->field, "group_sizes");
        return ica_error_set(
            err, ICA_EINVALID,
            "The fields \"group_sizes\" and \"ungrouped\" add up to %zu, but %zu images were sent.",
            n_given, n_files);
    }
    int32_t *of_files = ica_array_new(n_files, sizeof *of_files);
    size_t file = 0;
    for (size_t g = 0; g < groups->n && of_files; g++) {
        for (size_t i = 0; i < groups->sizes[g]; i++) {
            of_files[file++] = (int32_t)g;
        }
    }
    while (of_files && file < n_files) {
        of_files[file++] = ICA_NOISE;
    }
    enum ica_status status =
        of_files ? ica_run_finish_groups(
                       upload->run,
                       (struct ica_known_groups){.of = of_files, .n = groups->n, .are_users = true},
                       grouping, result, err)
                 : ica_error_nomem(err, "the groups");
    free(of_files);
    return status;
}

/* Make `result` list the given groups in their order, numbered by it. It then borrows from
 * `memory`, and is good for sheets only. */
static enum ica_status keep_given_order(const struct ica_group_sizes *groups,
                                        struct ica_result *result, struct ica_scratch *memory,
                                        struct ica_error *err)
{
    struct ica_clustering *clustering = &result->clustering;
    struct ica_cluster *clusters =
        ica_scratch_array(memory, clustering->n_clusters, sizeof *clusters);
    result->group_ids =
        ica_scratch_array(memory, clustering->n_clusters, sizeof *result->group_ids);
    if (!clusters || !result->group_ids) {
        return ica_error_nomem(err, "the groups");
    }
    size_t n = 0;
    size_t group = 0;
    size_t end = groups->sizes[0];
    for (size_t row = 0; row < result->n_images; row++) { /* rows are in the order of the files */
        while (group < groups->n && result->images[row].source >= end) {
            end += ++group < groups->n ? groups->sizes[group] : 0;
        }
        const struct ica_cluster *cluster =
            &clustering->clusters[clustering->memberships[row].cluster];
        if (cluster->members[0] == row) {
            result->group_ids[n] = (int64_t)group;
            clusters[n++] = *cluster;
        }
    }
    clustering->clusters = clusters;
    return ICA_OK;
}

static enum ica_status draw_sheets(struct ica_http_upload *upload, struct ica_result result,
                                   struct ica_buffer *jpeg, struct ica_error *err)
{
    struct ica_file_source *files = ica_file_spool_files(&upload->kept);
    if (!files || upload->kept.failure.status) {
        return ica_error_set(err, ICA_EIO, "The server could not keep the images for the sheets.");
    }
    struct ica_scratch memory = {0};
    enum ica_status status = upload->options.groups.n > 0
                                 ? keep_given_order(&upload->options.groups, &result, &memory, err)
                                 : ICA_OK;
    status = status ? status
                    : ica_result_write_sheets(&result, &upload->service->engine, files,
                                              &upload->monitor, jpeg, err);
    ica_scratch_clear(&memory);
    return status;
}

/* The field `like` may come before or after those that it must agree with. */
static enum ica_status settle_like(struct ica_http_upload *upload, bool has_groups,
                                   struct ica_grouping_options *grouping, struct ica_error *err)
{
    struct ica_learnt_classes *classes = &upload->own_classes;
    struct ica_engine engine = upload->service->engine;
    if (!upload->options.like && !upload->options.new_groups) {
        return ICA_OK;
    }
    engine.embedder = upload->options.embedder ? upload->options.embedder : engine.embedder;
    classes->starts_groups = upload->options.new_groups;
    upload->classes = classes;
    enum ica_status status =
        !upload->options.like
            ? ica_error_set(err, ICA_EINVALID, "The field \"new_groups\" needs \"like\".")
        : has_groups || !ica_learnt_classes_suit(grouping)
            ? ica_error_set(err, ICA_EINVALID,
                            "The field \"like\" gives the groups and their names, so it cannot be "
                            "used with fields that choose those.")
            : ica_learnt_classes_settle(classes, &engine, &grouping->effort, err);
    if (status) {
        ica_text_store(upload->field, sizeof upload->field, "like");
    }
    return status;
}

static enum ica_status make_classifier(struct ica_http_upload *upload,
                                       const struct ica_result *result,
                                       const struct ica_kept_features *kept, char **out,
                                       struct ica_error *err)
{
    const struct ica_work work = {&upload->service->engine.executor->parallel, &upload->monitor};
    enum ica_status status =
        ica_learnt_classes_add_groups(&upload->own_classes, result, kept, work, err);
    *out = status ? NULL : ica_classifier_file_text(&upload->own_classes);
    return status || *out ? status : ica_error_nomem(err, "the classifier");
}

static enum ica_status group(struct ica_http_upload *upload, struct ica_buffer *answer,
                             struct ica_error *err)
{
    struct ica_grouping_options grouping = upload->options.grouping;
    bool has_groups = upload->options.groups.n > 0 || upload->options.n_ungrouped > 0;
    grouping.clustering.hierarchy = upload->form.has_options && !has_groups;
    grouping.given = (unsigned)upload->options.given; /* the grouping options come first */
    struct ica_buffer sheets = {.max_bytes = ICA_MAX_SHEETS_BYTES};
    struct ica_result result = {0};
    struct ica_kept_features kept = {0};
    char *classifier = NULL;
    enum ica_status status = settle_like(upload, has_groups, &grouping, err);
    if (status) {
        return status;
    }
    ica_run_set_classes(upload->run, upload->classes);
    ica_run_set_extras(upload->run, (struct ica_run_extras){
                                        .describes_images = upload->options.describe_images,
                                        .kept = upload->options.wants_classifier ? &kept : NULL});
    ica_run_limit_thumbnails(upload->run, upload->options.thumbnails);
    if (upload->options.wants_preview && upload->preview.take) {
        ica_run_set_preview(upload->run, (struct ica_run_preview){show_preview, upload});
    }
    status = has_groups ? describe_given_groups(upload, &grouping, &result, err)
                        : ica_run_finish(upload->run, &grouping, &result, err);
    if (status == ICA_ETOOLARGE && upload->first_refused) {
        upload->limit = upload->service->config.max_file_bytes;
    }
    if (!status) {
        ica_http_metrics_count_result(upload->service->metrics, &result);
        trace_stages(upload->service->config.tracer, &result.timings);
        status = upload->options.wants_sheets ? draw_sheets(upload, result, &sheets, err) : ICA_OK;
    }
    if (!status && upload->options.wants_classifier) {
        status = make_classifier(upload, &result, &kept, &classifier, err);
    }
    status = status ? status
                    : write_answer(upload, &result, sheets.size > 0 ? &sheets : NULL, classifier,
                                   answer, err);
    free(classifier);
    ica_kept_features_clear(&kept);
    ica_buffer_clear(&sheets);
    ica_result_clear(&result);
    if (upload->has_place) {
        ica_http_semaphore_release(&upload->service->shared->semaphore);
    }
    return status;
}

enum ica_status ica_http_upload_finish(struct ica_http_upload *upload,
                                       const struct ica_monitor *monitor, struct ica_buffer *answer,
                                       struct ica_error *err)
{
    upload->watcher = monitor;
    enum ica_status status = fetch_urls(upload, err);
    if (!status) {
        status = upload->form.has_vectors ? write_embeddings(upload, answer, err)
                                          : group(upload, answer, err);
    }
    record_health(upload->service, status);
    return status;
}

void ica_http_upload_explain(const struct ica_http_upload *upload, const struct ica_error *error,
                             struct ica_http_problem *problem)
{
    *problem = (struct ica_http_problem){
        .status = upload->field[0] ? MHD_HTTP_UNPROCESSABLE_CONTENT
                                   : (unsigned)ica_status_http(error->status),
        .limit = upload->limit,
        .error = *error,
    };
    (void)snprintf(problem->field, sizeof problem->field, "%s", upload->field);
    if (error->status == ICA_ECANCELLED && atomic_load(&upload->service->shared->closing)) {
        problem->status = MHD_HTTP_SERVICE_UNAVAILABLE;
        ica_error_set(&problem->error, ICA_ECANCELLED, "The server is shutting down.");
    }
}
