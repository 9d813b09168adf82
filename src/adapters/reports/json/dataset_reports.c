/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a result as a COCO or FiftyOne dataset, with groups as classes; ungrouped images have no
 * class. Only one element at a time is built as a JSON value: there may be a million. */
#include "adapters/reports/json/json_report.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/reports/json/json_values.h"
#include "base/file_io.h"
#include "base/log.h"
#include "base/text.h"
#include "domain/image/exif.h"
#include "domain/places/photo_place.h"
#include "support/json/domain_json.h"

#define FIRST_TRANSPOSED 5 /* from this EXIF orientation on, width and height swap */

struct writer {
    const struct ica_result *result;
    const struct ica_report_options *options;
    struct ica_writer *out;
    bool has_element; /* the current list is not empty */
};

static void begin_list(struct writer *writer, const char *before)
{
    ica_write_text(writer->out, before);
    writer->has_element = false;
}

/* Takes `json`, which may be NULL for lack of memory. */
static void write_element(struct writer *writer, json_t *json)
{
    ica_write_text(writer->out, writer->has_element ? "," : "");
    writer->has_element = true;
    ica_write_json(writer->out, json);
}

/* Takes `key`; the value follows as an element. */
static void begin_member(struct writer *writer, json_t *key)
{
    write_element(writer, key);
    begin_list(writer, ":");
}

/* The class of an image, from 0 on; -1 for none. */
static json_int_t class_of(const struct ica_result *result, size_t image)
{
    int32_t cluster = result->clustering.memberships[image].cluster;
    return result->clustering.clusters[cluster].unclustered ? -1 : cluster;
}

/* Relative to the dataset's folder, which readers are given as their data path. */
static const char *name_of(const struct writer *writer, size_t image)
{
    return writer->result->images[image].id + writer->options->folder_length;
}

/* NULL, which leaves the member out, unless the result has confirmations. */
static json_t *confirmed(const struct ica_result *result, size_t image)
{
    return result->has_confirmations ? json_boolean(result->images[image].is_confirmed) : NULL;
}

/* ---- COCO ------------------------------------------------------------------------------------ */

struct size {
    json_int_t width;
    json_int_t height;
};

static struct size upright_size(const struct ica_image_info *info)
{
    return info->orientation >= FIRST_TRANSPOSED ? (struct size){info->height, info->width}
                                                 : (struct size){info->width, info->height};
}

static json_t *coco_image(const struct writer *writer, size_t i)
{
    const struct ica_image_info *info = &writer->result->images[i].info;
    const struct size size = upright_size(info);
    char taken_at[ICA_TAKEN_AT_SIZE];
    ica_image_date(info, taken_at);
    return json_pack("{s:I, s:s, s:I, s:I, s:s*}", "id", (json_int_t)i + 1, "file_name",
                     name_of(writer, i), "width", size.width, "height", size.height,
                     "date_captured", *taken_at ? taken_at : NULL);
}

static json_t *coco_annotation(const struct ica_result *result, size_t i)
{
    const struct size size = upright_size(&result->images[i].info);
    return json_pack("{s:I, s:I, s:I, s:[I, I, I, I], s:I, s:i, s:o*}", "id", (json_int_t)i + 1,
                     "image_id", (json_int_t)i + 1, "category_id", class_of(result, i) + 1, "bbox",
                     (json_int_t)0, (json_int_t)0, size.width, size.height, "area",
                     size.width * size.height, "iscrowd", 0, "confirmed", confirmed(result, i));
}

static enum ica_status write_coco(const struct ica_result *result,
                                  const struct ica_report_options *options, struct ica_buffer *out,
                                  struct ica_error *err)
{
    struct writer writer = {.result = result, .options = options, .out = ICA_WRITER(out, err)};
    begin_list(
        &writer,
        "{\"info\":{\"description\":\"Groups of Image Cluster AI\"},\"licenses\":[],\"images\":[");
    for (size_t i = 0; i < result->n_images; i++) {
        write_element(&writer, coco_image(&writer, i));
    }
    begin_list(&writer, "],\"annotations\":[");
    for (size_t i = 0; i < result->n_images; i++) {
        if (class_of(result, i) >= 0) {
            write_element(&writer, coco_annotation(result, i));
        }
    }
    begin_list(&writer, "],\"categories\":[");
    for (size_t c = 0; c < result->clustering.n_clusters; c++) {
        if (!result->clustering.clusters[c].unclustered) {
            const char *theme = result->descriptions[c].theme;
            write_element(&writer, json_pack("{s:I, s:s, s:s}", "id", (json_int_t)c + 1, "name",
                                             result->descriptions[c].text, "supercategory",
                                             *theme ? theme : "group"));
        }
    }
    ica_write_text(writer.out, "]}\n");
    return writer.out->status;
}

const struct ica_report ica_coco_report = {.name = "coco", .write = write_coco};

/* ---- FiftyOne -------------------------------------------------------------------------------- */

/* FiftyOne finds an image by its path without the suffix, among all files of the folder, sidecars
 * included. Where that is ambiguous, it takes an absolute path as it is. */

/* `stems` maps a stem to its only file, or to true if there are several. */
static void index_file(json_t *stems, const char *name)
{
    char *stem = strndup(name, ica_path_stem_length(name));
    const json_t *known = stem ? json_object_get(stems, stem) : NULL;
    bool is_other =
        known && (!json_is_string(known) || strcmp(json_string_value(known), name) != 0);
    if (stem) {
        (void)json_object_set_new(stems, stem, is_other ? json_true() : json_string(name));
    }
    free(stem);
}

/* `inner` is "" or a subfolder with its slash. */
static void index_folder(json_t *stems, const char *root, const char *inner)
{
    char *path = ica_file_path(root, inner);
    DIR *folder = path ? opendir(path) : NULL;
    for (const struct dirent *entry; folder && (entry = readdir(folder));) {
        char *name = NULL;
        if (entry->d_type != DT_DIR && asprintf(&name, "%s%s", inner, entry->d_name) >= 0) {
            index_file(stems, name);
            free(name);
        }
    }
    if (folder) {
        (void)closedir(folder);
    }
    free(path);
}

static json_t *find_stems(const struct writer *writer)
{
    json_t *stems = json_object();
    json_t *folders = json_object();
    for (size_t i = 0; i < writer->result->n_images; i++) {
        const char *name = name_of(writer, i);
        const char *slash = strrchr(name, '/');
        char *inner = strndup(name, slash ? (size_t)(slash + 1 - name) : 0);
        index_file(stems, name);
        if (writer->options->folder && inner && !json_object_get(folders, inner)) {
            (void)json_object_set_new(folders, inner, json_true());
            index_folder(stems, writer->options->folder, inner);
        }
        free(inner);
    }
    json_decref(folders);
    return stems;
}

static json_t *key_of(const struct writer *writer, const json_t *stems, size_t image, bool warns)
{
    const char *name = name_of(writer, image);
    json_t *stem = json_stringn(name, ica_path_stem_length(name));
    if (*name != '/' && (!stem || !json_is_true(json_object_get(stems, json_string_value(stem))))) {
        return stem;
    }
    json_decref(stem);
    json_t *absolute = *name != '/' && writer->options->folder
                           ? json_sprintf("%s/%s", writer->options->folder, name)
                           : NULL;
    if (warns && !absolute && *name != '/') {
        ica_log(ICA_LOG_WARNING, "fiftyone",
                "%s has the same stem as another file: FiftyOne needs an absolute path to find it",
                name);
    }
    return absolute ? absolute : json_string(name);
}

/* The place, quality, confirmation and description of the images that have any, by the keys of the
 * labels. */
static void list_attributes(struct writer *writer, const json_t *stems)
{
    const struct ica_result *result = writer->result;
    for (size_t i = 0; i < result->n_images; i++) {
        const struct ica_result_image *image = &result->images[i];
        struct ica_location location;
        bool has_place = ica_photo_locate(&image->info.facts, result->language, &location);
        if (has_place || result->has_confirmations || result->image_descriptions ||
            ica_quality_flags(&image->quality)) {
            json_t *attributes = json_pack(
                "{s:o, s:o, s:o*}", "place", has_place ? ica_json_location(&location) : json_null(),
                "quality", ica_json_quality(&image->quality), "confirmed", confirmed(result, i));
            ica_json_add_image_description(&attributes, result, i, "description");
            begin_member(writer, key_of(writer, stems, i, false));
            write_element(writer, attributes);
        }
    }
}

static enum ica_status write_fiftyone(const struct ica_result *result,
                                      const struct ica_report_options *options,
                                      struct ica_buffer *out, struct ica_error *err)
{
    struct writer writer = {.result = result, .options = options, .out = ICA_WRITER(out, err)};
    begin_list(&writer, "{\"classes\":[");
    for (size_t c = 0; c < result->clustering.n_clusters; c++) {
        if (!result->clustering.clusters[c].unclustered) { /* unclustered groups come last */
            write_element(&writer, json_string(result->descriptions[c].text));
        }
    }
    begin_list(&writer, "],\"labels\":{");
    json_t *stems = find_stems(&writer);
    for (size_t i = 0; i < result->n_images; i++) {
        begin_member(&writer, key_of(&writer, stems, i, true));
        if (class_of(result, i) >= 0) {
            write_element(&writer, json_integer(class_of(result, i)));
        } else {
            ica_write_text(writer.out, "null");
            writer.has_element = true;
        }
    }
    begin_list(&writer, "},\"attributes\":{");
    list_attributes(&writer, stems);
    json_decref(stems);
    ica_write_text(writer.out, "}}\n");
    return writer.out->status;
}

const struct ica_report ica_fiftyone_report = {.name = "fiftyone", .write = write_fiftyone};
