/* SPDX-License-Identifier: Apache-2.0 */
/* Reads image-to-group lists from JSON. The format is detected from the document's members. */
#include <jansson.h>
#include <stdio.h>
#include <string.h>

#include "adapters/metadata/group_list/list_kinds.h"
#include "domain/image/format.h"

#define NUMBER_SIZE 32

/* A string, number or truth value as text, so that 1, 1.0 and "1" are the same; else "". */
static const char *text_of(const json_t *value, char digits[NUMBER_SIZE])
{
    if (json_is_integer(value)) {
        (void)snprintf(digits, NUMBER_SIZE, "%lld", (long long)json_integer_value(value));
    } else if (json_is_real(value)) {
        (void)snprintf(digits, NUMBER_SIZE, "%.15g", json_real_value(value));
    } else {
        return json_is_string(value)    ? json_string_value(value)
               : json_is_boolean(value) ? (json_is_true(value) ? "true" : "false")
                                        : "";
    }
    return digits;
}

/* Any of the JSON values may be NULL. */
static enum ica_status visit(const struct ica_list_reading *reading, const json_t *path,
                             const json_t *group, const json_t *name, const json_t *noise,
                             struct ica_error *err)
{
    char digits[ICA_N_LIST_COLUMNS][NUMBER_SIZE];
    const char *const values[ICA_N_LIST_COLUMNS] = {
        text_of(path, digits[0]), text_of(group, digits[1]), text_of(name, digits[2]),
        text_of(noise, digits[3])};
    return ica_list_visit(reading, values, err);
}

/* The element of a list that `number` names; NULL if it names none. */
static const json_t *element_at(const json_t *list, const json_t *number)
{
    char digits[NUMBER_SIZE];
    long long i = 0;
    return ica_list_number(text_of(number, digits), &i) && i >= 0 ? json_array_get(list, (size_t)i)
                                                                  : NULL;
}

static enum ica_status read_label(const struct ica_list_reading *reading, const json_t *classes,
                                  const json_t *path, const json_t *label, struct ica_error *err);

/* ---- This program's reports, and records ----------------------------------------------------- */

/* {"clusters": [{"description": "dogs", "unclustered": false}], "images": [{"id", "cluster"}]} */
static enum ica_status read_report(const struct ica_list_reading *reading, const json_t *json,
                                   struct ica_error *err)
{
    const json_t *images = json_object_get(json, "images");
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < json_array_size(images) && !status; i++) {
        const json_t *image = json_array_get(images, i);
        const json_t *number = json_object_get(image, "cluster");
        const json_t *cluster = element_at(json_object_get(json, "clusters"), number);
        status = visit(reading, json_object_get(image, "id"), number,
                       json_object_get(cluster, "description"),
                       json_object_get(cluster, "unclustered"), err);
    }
    return status;
}

/* A task of Label Studio's full export: {"data": {"image": "a.jpg"}, "annotations": [{"result":
 * [{"value": {"choices": ["dog"]}}]}]}. Its image is the first member of "data" that names one. */
static enum ica_status read_task(const struct ica_list_reading *reading, json_t *data,
                                 const json_t *annotations, struct ica_error *err)
{
    const json_t *path = json_object_get(data, "image");
    for (void *at = json_object_iter(data); at && !path; at = json_object_iter_next(data, at)) {
        const char *text = json_string_value(json_object_iter_value(at));
        path = text && ica_is_image_name(text) ? json_object_iter_value(at) : NULL;
    }
    const json_t *results = json_object_get(json_array_get(annotations, 0), "result");
    const json_t *choices = NULL;
    for (size_t i = 0; i < json_array_size(results) && !choices; i++) {
        choices = json_object_get(json_object_get(json_array_get(results, i), "value"), "choices");
    }
    return read_label(reading, NULL, path, choices, err);
}

/* An object whose members are named like the columns of a table: {"path": "a.jpg", "label": 3}. */
static enum ica_status read_record(const struct ica_list_reading *reading, json_t *record,
                                   struct ica_error *err)
{
    json_t *data = json_object_get(record, "data");
    if (json_is_object(data) && json_object_get(record, "annotations")) {
        return read_task(reading, data, json_object_get(record, "annotations"), err);
    }
    const char *keys[ICA_MAX_LIST_COLUMNS];
    const json_t *members[ICA_MAX_LIST_COLUMNS + 1] = {0};
    size_t columns[ICA_N_LIST_COLUMNS];
    size_t n = 0;
    for (void *at = json_object_iter(record); at && n < ICA_MAX_LIST_COLUMNS;
         at = json_object_iter_next(record, at)) {
        keys[n] = json_object_iter_key(at);
        members[n++] = json_object_iter_value(at);
    }
    ica_list_find_columns(reading, keys, n, columns);
    ica_list_tell_column(reading, keys, n, columns[ICA_COLUMN_GROUP]);
    if (json_is_array(members[columns[ICA_COLUMN_GROUP]])) {
        return read_label(reading, NULL, members[columns[0]], members[columns[1]], err);
    }
    return visit(reading, members[columns[0]], members[columns[1]], members[columns[2]],
                 members[columns[3]], err);
}

static enum ica_status read_records(const struct ica_list_reading *reading, const json_t *list,
                                    struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < json_array_size(list) && !status; i++) {
        status = read_record(reading, json_array_get(list, i), err);
    }
    return status;
}

/* JSON Lines. If even the first line is invalid, report `whole`, the error from parsing the entire
 * text. */
static enum ica_status read_lines(const struct ica_list_reading *reading, char *text,
                                  const json_error_t *whole, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    bool has_record = false;
    int number = 0;
    for (char *line; (line = strsep(&text, "\n")) && !status;) {
        json_error_t problem;
        json_t *record = json_loads(line, 0, &problem);
        number++;
        if (record) {
            status = read_record(reading, record, err);
            has_record = true;
        } else if (line[strspn(line, " \t")]) {
            status = ica_error_set(err, ICA_EINVALID, "Line %d: invalid JSON (%s).",
                                   has_record ? number : whole->line,
                                   has_record ? problem.text : whole->text);
        }
        json_decref(record);
    }
    return status;
}

/* ---- COCO and FiftyOne ----------------------------------------------------------------------- */

/* Index a list's elements by id: {"12": element, ...}. */
static json_t *by_id(const json_t *list)
{
    char digits[NUMBER_SIZE];
    json_t *found = json_object();
    for (size_t i = 0; i < json_array_size(list); i++) {
        json_t *element = json_array_get(list, i);
        (void)json_object_set(found, text_of(json_object_get(element, "id"), digits), element);
    }
    return found;
}

static json_t *find(const json_t *elements, const json_t *id)
{
    char digits[NUMBER_SIZE];
    return json_object_get(elements, text_of(id, digits));
}

/* COCO: an image with several annotations is in the group of the first. */
static enum ica_status read_coco(const struct ica_list_reading *reading, const json_t *json,
                                 struct ica_error *err)
{
    const json_t *annotations = json_object_get(json, "annotations");
    json_t *images = by_id(json_object_get(json, "images"));
    json_t *categories = by_id(json_object_get(json, "categories"));
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < json_array_size(annotations) && !status; i++) {
        const json_t *annotation = json_array_get(annotations, i);
        json_t *id = json_object_get(annotation, "category_id");
        json_t *image = find(images, json_object_get(annotation, "image_id"));
        const json_t *first = json_object_get(image, "first category");
        if (first) {
            const struct ica_listed_image further = {"", "", "", ICA_GAP_FURTHER};
            status =
                json_equal(first, id) ? ICA_OK : reading->visit(reading->context, &further, err);
        } else {
            status = visit(reading, json_object_get(image, "file_name"), id,
                           json_object_get(find(categories, id), "name"), NULL, err);
            (void)json_object_set(image, "first category", id ? id : json_null());
        }
    }
    json_decref(images);
    json_decref(categories);
    return status;
}

static bool is_class(const json_t *classes, const json_t *name)
{
    for (size_t i = 0; json_is_string(name) && i < json_array_size(classes); i++) {
        if (json_equal(json_array_get(classes, i), name)) {
            return true;
        }
    }
    return false;
}

/* A label is a name, the index of a class, an object with one of these, or a list of labels. */
static enum ica_status read_label(const struct ica_list_reading *reading, const json_t *classes,
                                  const json_t *path, const json_t *label, struct ica_error *err)
{
    char digits[NUMBER_SIZE];
    long long index = 0;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < json_array_size(label) && !status; i++) {
        status = read_label(reading, classes, path, json_array_get(label, i), err);
    }
    if (json_array_size(label) > 0) {
        return status;
    }
    label = json_is_object(label) ? json_object_get(label, "label") : label;
    bool is_index = json_array_size(classes) > 0 &&
                    ica_list_number(text_of(label, digits), &index) && index != -1 &&
                    !is_class(classes, label);
    const json_t *name = is_index ? element_at(classes, label) : NULL;
    return is_index && !name
               ? ica_error_set(err, ICA_EINVALID,
                               "The label of %.200s is %lld, but there are %zu classes.",
                               json_string_value(path), index, json_array_size(classes))
               : visit(reading, path, label, name, NULL, err);
}

/* FiftyOne's classification: {"classes": ["dogs"], "labels": {"2019/a": 0, "b": "cats"}} */
static enum ica_status read_labels(const struct ica_list_reading *reading, const json_t *classes,
                                   json_t *labels, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (void *at = json_object_iter(labels); at && !status;
         at = json_object_iter_next(labels, at)) {
        json_t *path = json_string(json_object_iter_key(at));
        status = path ? read_label(reading, classes, path, json_object_iter_value(at), err)
                      : ica_error_nomem(err, "the list");
        json_decref(path);
    }
    return status;
}

/* {"a.jpg": "dogs", ...}; the first key decides. */
static bool has_files_as_keys(json_t *json)
{
    void *first = json_object_iter(json);
    return first && ica_format_by_suffix(json_object_iter_key(first));
}

enum ica_status ica_group_json_read(struct ica_buffer *text, const struct ica_list_reading *reading,
                                    struct ica_error *err)
{
    json_error_t problem;
    json_t *json = json_loadb((const char *)text->data, text->size, 0, &problem);
    enum ica_status status;
    if (!json) {
        status = read_lines(reading, (char *)text->data, &problem, err);
    } else if (json_is_array(json)) {
        status = read_records(reading, json, err);
    } else if (json_object_get(json, "clusters")) {
        status = read_report(reading, json, err);
    } else if (json_object_get(json, "annotations")) {
        status = read_coco(reading, json, err);
    } else if (json_is_object(json_object_get(json, "labels"))) {
        status = read_labels(reading, json_object_get(json, "classes"),
                             json_object_get(json, "labels"), err);
    } else if (has_files_as_keys(json)) {
        status = read_labels(reading, NULL, json, err);
    } else if (json_object_get(json, "cluster") ||
               json_object_get(json, "label")) { /* a single line */
        status = read_record(reading, json, err);
    } else {
        status = ica_error_set(err, ICA_EINVALID,
                               "No clusters, annotations or labels found: expected this program's "
                               "JSON, COCO or FiftyOne format.");
    }
    json_decref(json);
    return status;
}
