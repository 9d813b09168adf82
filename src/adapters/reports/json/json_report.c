/* SPDX-License-Identifier: Apache-2.0 */
/* The report port in JSON. A result may have a million images: only one element at a time is built
 * as a JSON value, and what joins the elements is written as text. */
#include "adapters/reports/json/json_report.h"

#include "adapters/reports/json/json_values.h"
#include "support/json/domain_json.h"

struct writer {
    const struct ica_result *result;
    const struct ica_report_options *options;
    struct ica_contents contents;
    struct ica_scratch memory;
    const struct ica_capture *captures;
    struct ica_writer *out;
};

static enum ica_status find_dates(struct writer *writer)
{
    writer->captures = ica_result_captures(writer->result, &writer->memory);
    return writer->captures ? ICA_OK : ica_error_nomem(writer->out->err, "the dates of the images");
}

static json_t *cluster(const struct writer *writer, size_t i)
{
    return ica_json_cluster(writer->result, writer->captures, i, writer->options->name_is_text);
}

static json_t *theme(const struct writer *writer, size_t i)
{
    return ica_json_theme(&writer->contents.themes[i]);
}

static json_t *image(const struct writer *writer, size_t i)
{
    return ica_json_image(writer->result, writer->captures, i, writer->options->thumbnails);
}

static json_t *error(const struct writer *writer, size_t i)
{
    return ica_json_error(writer->result, i);
}

static json_t *skipped(const struct writer *writer, size_t i)
{
    return ica_json_skipped(writer->result, i);
}

static json_t *duplicate_set(const struct writer *writer, size_t i)
{
    return ica_json_duplicate_set(writer->result, i);
}

static json_t *best_copy(const struct writer *writer, size_t i)
{
    return ica_json_best_copy(writer->result, i);
}

static json_t *warning(const struct writer *writer, size_t i)
{
    return ica_json_unused_option(&writer->result->unused[i]);
}

static json_t *merge(const struct writer *writer, size_t i)
{
    return ica_json_merge(writer->result, i);
}

static json_t *level(const struct writer *writer, size_t i)
{
    return json_integer((json_int_t)writer->result->clustering.hierarchy.levels[i]);
}

static json_t *node(const struct writer *writer, size_t i)
{
    return ica_json_node(writer->result, i);
}

/* "key":[element(0),...,element(n - 1)], */
static void list(struct writer *writer, const char *key, size_t n,
                 json_t *(*element)(const struct writer *writer, size_t i))
{
    ica_write(writer->out, "\"%s\":[", key);
    for (size_t i = 0; i < n && !writer->out->status; i++) {
        ica_write_text(writer->out, i ? "," : "");
        ica_write_json(writer->out, element(writer, i));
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
    const struct ica_hierarchy *tree = &writer->result->clustering.hierarchy;
    if (tree->n == 0) {
        member(writer, "hierarchy", json_null(), ",");
        return;
    }
    ica_write_text(writer->out, "\"hierarchy\":{");
    list(writer, "merges", tree->n - 1, merge);
    list(writer, "levels", tree->n_levels, level);
    list(writer, "nodes", tree->n_nodes, node);
    member(writer, "chosen", json_integer((json_int_t)tree->n_chosen), "},");
}

static enum ica_status write_json(const struct ica_result *result,
                                  const struct ica_report_options *options, struct ica_buffer *out,
                                  struct ica_error *err)
{
    struct writer writer = {.result = result, .options = options, .out = ICA_WRITER(out, err)};
    writer.out->status = ica_contents_list(result, &writer.contents, err);
    ICA_WRITE_WITH(writer.out, find_dates(&writer));
    ica_write_text(writer.out, "{");
    if (writer.contents.n_themes > 0) {
        list(&writer, "themes", writer.contents.n_themes, theme);
    }
    list(&writer, "clusters", result->clustering.n_clusters, cluster);
    list(&writer, "images", result->n_images, image);
    list(&writer, "errors", result->n_errors, error);
    if (result->n_skipped > 0) {
        list(&writer, "skipped", result->n_skipped, skipped);
    }
    if (options->hierarchy) {
        hierarchy(&writer);
    }
    list(&writer, "near_duplicates", result->clustering.near_duplicates.n_sets, duplicate_set);
    list(&writer, "best_copies", result->clustering.near_duplicates.n_sets, best_copy);
    list(&writer, "warnings", result->n_unused, warning);
    member(&writer, "model", ica_json_model(&result->model), ",");
    member(&writer, "strategy", json_string(result->clustering.strategy), ",");
    member(&writer, "granularity", ica_json_real(result->granularity), ",");
    member(&writer, "approximate", json_boolean(result->clustering.neighbours.approximate), ",");
    member(&writer, "recall", ica_json_real(result->clustering.neighbours.recall), ",");
    member(&writer, "duplicate_threshold", ica_json_real(result->duplicate_threshold), ",");
    member(&writer, "reason", json_string(result->reason), ",");
    member(&writer, "describer", json_string(result->describer), ",");
    member(&writer, "language", json_string(ica_language_code(result->language)), ",");
    if (result->siglip.n_seen + result->siglip.n_skipped > 0) {
        member(&writer, "siglip",
               json_pack("{s:I, s:I}", "seen", (json_int_t)result->siglip.n_seen, "skipped",
                         (json_int_t)result->siglip.n_skipped),
               ",");
    }
    member(&writer, "timings", ica_json_timings(&result->timings), "}\n");
    ica_contents_clear(&writer.contents);
    ica_scratch_clear(&writer.memory);
    return writer.out->status;
}

/* What a line says that the document says elsewhere. Takes `line`; NULL when memory is short. */
static json_t *complete(json_t *line, const struct ica_description *description,
                        const struct ica_model *model)
{
    json_t *id = json_sprintf("%s@%s", model->name, model->version);
    if (line &&
        (json_object_set_new(line, "description", json_string(description->text)) |
         json_object_set_new(line, "theme",
                             *description->theme ? json_string(description->theme) : json_null()) |
         json_object_set(line, "model", id) |
         json_object_set_new(line, "weights_sha256", json_string(model->weights_sha256)))) {
        json_decref(line);
        line = NULL;
    }
    json_decref(id);
    return line;
}

/* One object per line: each image with its group's description and theme, then each file that could
 * not be read. */
static enum ica_status write_ndjson(const struct ica_result *result,
                                    const struct ica_report_options *options,
                                    struct ica_buffer *out, struct ica_error *err)
{
    struct writer writer = {.result = result, .options = options, .out = ICA_WRITER(out, err)};
    writer.out->status = find_dates(&writer);
    for (size_t i = 0; i < result->n_images && !writer.out->status; i++) {
        const struct ica_description *description =
            &result->descriptions[result->clustering.memberships[i].cluster];
        json_t *line = ica_json_image(result, writer.captures, i, false);
        ica_write_json(writer.out, complete(line, description, &result->model));
        ica_write_text(writer.out, "\n");
    }
    for (size_t e = 0; e < result->n_errors && !writer.out->status; e++) {
        ica_write_json(writer.out, ica_json_error(result, e));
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
