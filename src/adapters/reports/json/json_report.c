/* SPDX-License-Identifier: Apache-2.0 */
/* The report port in JSON. A result may have a million images: only one element at a time is built
 * as a JSON value, and what joins the elements is written as text. */
#include "adapters/reports/json/json_report.h"

#include "adapters/reports/json/json_values.h"
#include "base/base64.h"
#include "support/json/domain_json.h"
#include "support/json/json_building.h"

struct writer {
    struct ica_json_source source;
    struct ica_scratch memory;
    struct ica_writer *out;
};

static enum ica_status find_dates(struct writer *writer)
{
    writer->source.captures = ica_result_captures(writer->source.result, &writer->memory);
    return writer->source.captures ? ICA_OK
                                   : ica_error_nomem(writer->out->err, "the dates of the images");
}

static json_t *level(const struct ica_json_source *source, size_t i)
{
    return json_integer((json_int_t)source->result->clustering.hierarchy.levels[i]);
}

/* "key":[element(0),...,element(n - 1)], */
static void list(struct writer *writer, const char *key, size_t n,
                 json_t *(*element)(const struct ica_json_source *source, size_t i))
{
    ica_write(writer->out, "\"%s\":[", key);
    for (size_t i = 0; i < n && !writer->out->status; i++) {
        ica_write_text(writer->out, i ? "," : "");
        ica_write_json(writer->out, element(&writer->source, i));
    }
    ica_write_text(writer->out, "],");
}

/* "key":value, and then `end`. */
static void member(struct writer *writer, const char *key, json_t *json, const char *end)
{
    ica_write(writer->out, "\"%s\":", key);
    ica_write_json(writer->out, json);
    ica_write_text(writer->out, end);
}

/* "hierarchy":{...}, */
static void hierarchy(struct writer *writer)
{
    const struct ica_hierarchy *tree = &writer->source.result->clustering.hierarchy;
    if (tree->n == 0) {
        member(writer, "hierarchy", json_null(), ",");
        return;
    }
    ica_write_text(writer->out, "\"hierarchy\":{");
    list(writer, "merges", tree->n - 1, ica_json_merge);
    list(writer, "levels", tree->n_levels, level);
    list(writer, "nodes", tree->n_nodes, ica_json_node);
    member(writer, "chosen", json_integer((json_int_t)tree->n_chosen), "},");
}

static enum ica_status write_json(const struct ica_result *result,
                                  const struct ica_report_options *options, struct ica_buffer *out,
                                  struct ica_error *err)
{
    struct writer writer = {.source = {.result = result, .options = options},
                            .out = ICA_WRITER(out, err)};
    writer.out->status = ica_contents_list(result, &writer.source.contents, err);
    ICA_WRITE_WITH(writer.out, find_dates(&writer));
    ica_write_text(writer.out, "{");
    if (writer.source.contents.n_themes > 0) {
        list(&writer, "themes", writer.source.contents.n_themes, ica_json_theme);
    }
    list(&writer, "clusters", result->clustering.n_clusters, ica_json_cluster);
    list(&writer, "images", result->n_images, ica_json_image);
    list(&writer, "errors", result->n_errors, ica_json_error);
    if (result->n_skipped > 0) {
        list(&writer, "skipped", result->n_skipped, ica_json_skipped);
    }
    if (options->hierarchy) {
        hierarchy(&writer);
    }
    list(&writer, "near_duplicates", result->clustering.near_duplicates.n_sets,
         ica_json_duplicate_set);
    list(&writer, "best_copies", result->clustering.near_duplicates.n_sets, ica_json_best_copy);
    list(&writer, "warnings", result->n_unused, ica_json_unused_option);
    member(&writer, "model", ica_json_model(&result->model), ",");
    member(&writer, "strategy", json_string(result->clustering.strategy), ",");
    member(&writer, "granularity", ica_json_real(result->granularity), ",");
    member(&writer, "approximate", json_boolean(result->clustering.neighbours.approximate), ",");
    member(&writer, "recall", ica_json_real(result->clustering.neighbours.recall), ",");
    member(&writer, "duplicate_threshold", ica_json_real(result->duplicate_threshold), ",");
    member(&writer, "reason", json_string(result->reason), ",");
    if (result->suggested_by.n > 0) {
        member(&writer, "suggested_by", ica_json_criteria(&result->suggested_by), ",");
    }
    member(&writer, "describer", json_string(result->describer), ",");
    member(&writer, "language", json_string(ica_language_code(result->language)), ",");
    if (result->siglip.n_seen + result->siglip.n_skipped > 0) {
        member(&writer, "siglip",
               json_pack("{s:I, s:I}", "seen", (json_int_t)result->siglip.n_seen, "skipped",
                         (json_int_t)result->siglip.n_skipped),
               ",");
    }
    if (options->sheets) {
        ica_write_text(writer.out, "\"sheets\":\"");
        ICA_WRITE_WITH(writer.out, ica_base64_append_url(out, "image/jpeg", options->sheets->data,
                                                         options->sheets->size, err));
        ica_write_text(writer.out, "\",");
    }
    if (options->classifier) {
        member(&writer, "classifier", json_loads(options->classifier, 0, NULL), ",");
    }
    member(&writer, "timings", ica_json_timings(&result->timings), "}\n");
    ica_contents_clear(&writer.source.contents);
    ica_scratch_clear(&writer.memory);
    return writer.out->status;
}

/* One object per line: each image with its group's description and theme, then each file that could
 * not be read. */
static enum ica_status write_ndjson(const struct ica_result *result,
                                    const struct ica_report_options *options,
                                    struct ica_buffer *out, struct ica_error *err)
{
    struct writer writer = {
        .source = {.result = result, .options = &(struct ica_report_options){0}},
        .out = ICA_WRITER(out, err)};
    (void)options; /* a line never has a thumbnail */
    writer.out->status = find_dates(&writer);
    const struct ica_model *model = &result->model;
    for (size_t i = 0; i < result->n_images && !writer.out->status; i++) {
        const struct ica_description *description =
            &result->descriptions[result->clustering.memberships[i].cluster];
        json_t *line = ica_json_image(&writer.source, i);
        ica_json_add_image_description(&line, result, i, "image_description");
        ica_json_set(&line, "description", json_string(description->text));
        ica_json_set(&line, "theme",
                     *description->theme ? json_string(description->theme) : json_null());
        ica_json_set(&line, "model", json_sprintf("%s@%s", model->name, model->version));
        ica_json_set(&line, "weights_sha256", json_string(model->weights_sha256));
        ica_write_json(writer.out, line);
        ica_write_text(writer.out, "\n");
    }
    for (size_t e = 0; e < result->n_errors && !writer.out->status; e++) {
        ica_write_json(writer.out, ica_json_error(&writer.source, e));
        ica_write_text(writer.out, "\n");
    }
    ica_scratch_clear(&writer.memory);
    return writer.out->status;
}

const struct ica_report ica_json_report = {
    .name = "json",
    .write = write_json,
};

const struct ica_report ica_ndjson_report = {
    .name = "ndjson",
    .write = write_ndjson,
};
