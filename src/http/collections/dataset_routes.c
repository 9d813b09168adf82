/* SPDX-License-Identifier: Apache-2.0 */
/* GET /v1/collections/{id}/dataset: a collection as training data, in JSON, CSV, COCO or
 * FiftyOne. */
#include "application/collections/derived/dataset_export.h"
#include "base/memory.h"
#include "http/collections/collection_request.h"
#include "http/replies/json_reply.h"
#include "http/request/parameters.h"
#include "http/request/request.h"
#include "http/routes/handlers.h"
#include "support/json/listing_rows.h"

#define MAX_REPLY_BYTES ((size_t)1 << 30)

enum format { JSON, CSV, COCO, FIFTYONE };

static const struct ica_choice formats[] = {
    {"json", JSON}, {"csv", CSV}, {"coco", COCO}, {"fiftyone", FIFTYONE}, {0}};
static const struct ica_choice row_names[] = {
    {"kept", ICA_ROWS_KEPT}, {"changes", ICA_ROWS_CHANGES}, {"leaks", ICA_ROWS_LEAKS}, {0}};

struct parameters {
    int format;
    int rows;
    const char *split;
    uint64_t grouping;
    int drop_leaks;
    int drop_duplicates;
    int drop_hidden;
};

#define INTO(member) .offset = offsetof(struct parameters, member)

/* clang-format off */
static const struct ica_option options[] = {
    {.name = "format", .type = ICA_OPTION_CHOICE, INTO(format), .fallback = "json", .choices = formats},
    {.name = "rows", .type = ICA_OPTION_CHOICE, INTO(rows), .fallback = "kept", .choices = row_names},
    {.name = "split", .type = ICA_OPTION_TEXT, INTO(split)},
    {.name = "grouping", .type = ICA_OPTION_NUMBER, INTO(grouping), .max = 1000000},
    {.name = "drop_leaks", .type = ICA_OPTION_CHOICE, INTO(drop_leaks), .choices = ica_http_truths},
    {.name = "drop_duplicates", .type = ICA_OPTION_CHOICE, INTO(drop_duplicates), .choices = ica_http_truths},
    {.name = "drop_hidden", .type = ICA_OPTION_CHOICE, INTO(drop_hidden), .choices = ica_http_truths},
};
/* clang-format on */

static enum MHD_Result reply_as(struct ica_http_request *request, int format,
                                const struct ica_dataset *dataset,
                                const struct ica_dataset_query *query, const char *folder)
{
    if (format == JSON) {
        return ica_http_reply_value(request,
                                    json_pack("{s:o}", "images", ica_json_samples(dataset, query)));
    }
    struct ica_error error = {0};
    struct ica_buffer body = {.max_bytes = MAX_REPLY_BYTES};
    enum ica_status status;
    if (format == CSV) {
        json_t *rows = ica_json_samples(dataset, query);
        status = rows ? ica_listing_append_csv(&body, rows, ICA_DATASET_COLUMNS, &error)
                      : ica_error_nomem(&error, "the export");
        json_decref(rows);
    } else {
        const struct ica_report *report =
            ica_report_find(request->service->config.reports, ica_choice_name(formats, format));
        status = ica_dataset_export_report(dataset, query, report, folder, &body, &error);
    }
    if (status) {
        ica_buffer_clear(&body);
        return ica_http_reply_collection_failure(request, &error);
    }
    return format == CSV ? ica_http_reply_text(request, &body, "text/csv; charset=utf-8")
                         : ica_http_reply_json(request, &body);
}

enum MHD_Result ica_http_dataset_reply(struct ica_http_request *request)
{
    struct parameters wanted = {0};
    const struct ica_snapshot *snapshot =
        ica_http_begin_snapshot(request, options, ICA_ARRAY_LEN(options), &wanted);
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    const struct ica_dataset_query query = {.rows = wanted.rows,
                                            .split = wanted.split,
                                            .grouping = (int64_t)wanted.grouping,
                                            .drops_leaks = wanted.drop_leaks,
                                            .drops_duplicates = wanted.drop_duplicates,
                                            .drops_hidden = wanted.drop_hidden};
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    struct ica_dataset dataset = {0};
    struct ica_error error = {0};
    enum ica_status status = ica_dataset_export_plan(&dataset, request->service->config.collections,
                                                     snapshot, &query, &monitor, &error);
    enum MHD_Result answer =
        status ? ica_http_reply_collection_failure(request, &error)
               : reply_as(request, wanted.format, &dataset, &query, snapshot->collection.folder);
    ica_dataset_clear(&dataset);
    return answer;
}
