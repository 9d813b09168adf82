/* SPDX-License-Identifier: Apache-2.0 */
/* The report port in CSV (RFC 4180). */
#include "adapters/reports/csv/csv_report.h"

#include <string.h>

#include "base/base64.h"
#include "base/csv_field.h"
#include "base/writer.h"
#include "domain/image/exif.h"
#include "domain/places/photo_place.h"
#include "domain/quality/quality.h"

#define BYTE_ORDER_MARK "\xEF\xBB\xBF"

static const char header[] = "path,cluster,description,probability,outlier_score,nearest_cluster,"
                             "margin,noise,format,width,height,taken_at,error,"
                             "duplicate_set,model,weights_sha256,tags,path_bytes,"
                             "town,region,country,country_code," ICA_QUALITY_COLUMNS;

/* Whose vectors the row rests on. */
static void append_model(const struct ica_model *model, struct ica_writer *out)
{
    ica_write(out, ",%s@%s,%s,", model->name, model->version, model->weights_sha256);
}

/* The exact path where the first column does not have it. */
static void append_path_bytes(const char *id, const char *path_bytes, struct ica_writer *out)
{
    ica_write_text(out, ",");
    if (path_bytes) {
        ica_write_text(out, path_bytes);
    } else if (ica_csv_is_guarded(id)) {
        ICA_WRITE_WITH(out,
                       ica_base64_append(out->buffer, (const uint8_t *)id, strlen(id), out->err));
    }
}

static void append_place(const struct ica_photo_facts *facts, enum ica_language language,
                         struct ica_writer *out)
{
    struct ica_location location;
    (void)ica_photo_locate(facts, language, &location);
    const char *const names[] = {location.town.name, location.region.name, location.country.name,
                                 location.country.country_code};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        ica_write_text(out, ",");
        ica_write_csv_field(out, names[i]);
    }
}

/* "dog 0.93; outdoors 0.88" */
static void append_tags(const struct ica_image_tags *tags, struct ica_writer *out)
{
    for (size_t i = 0; tags && i < tags->n; i++) {
        ica_write(out, "%s%s %.2f", i > 0 ? "; " : "", tags->items[i].name,
                  (double)tags->items[i].certainty);
    }
}

static void append_facts(const struct ica_membership *membership, const struct ica_image_info *info,
                         struct ica_writer *out)
{
    ica_write(out, ",%.9g,%.9g,", membership->probability, membership->outlier_score);
    if (membership->nearest != ICA_NOISE) {
        ica_write(out, "%d,%.9g", (int)membership->nearest, membership->margin);
    } else {
        ica_write_text(out, ",");
    }
    ica_write(out, ",%d,%s,%u,%u,", membership->noise != 0, info->format, info->width,
              info->height);
    char date[ICA_TAKEN_AT_SIZE];
    ica_image_date(info, date);
    ica_write(out, "%s,,", date);
    if (membership->duplicate_set != ICA_NOISE) {
        ica_write(out, "%d", (int)membership->duplicate_set);
    }
}

/* A collection has one more column. `group_id` is NULL for other results, negative for no group. */
static void append_rest(const struct ica_quality *quality, const int64_t *group_id,
                        const char *theme, const char *last, struct ica_writer *out)
{
    ica_write_text(out, ",");
    ICA_WRITE_WITH(out, ica_quality_append_csv(out->buffer, quality, out->err));
    if (group_id) {
        if (*group_id < 0) {
            ica_write_text(out, ",");
        } else {
            ica_write(out, ",%lld", (long long)*group_id);
        }
    }
    ica_write_text(out, ",");
    ica_write_csv_field(out, theme);
    ica_write_text(out, last);
}

/* The last columns, if the result describes its images. */
static void end_line(const struct ica_result *result, size_t row, struct ica_writer *out)
{
    static const struct ica_image_description none = {};
    if (result->image_descriptions) {
        const struct ica_image_description *own =
            row < result->n_images ? &result->image_descriptions[row] : &none;
        ica_write_text(out, ",");
        ica_write_csv_field(out, own->text);
        for (size_t i = 0; i < ICA_N_ATTRIBUTES; i++) {
            ica_write_text(out, ",");
            ica_write_csv_field(out, own->attributes[i]);
        }
    }
    ica_write_text(out, "\r\n");
}

static void append_image(const struct ica_result *result, size_t i, size_t c,
                         struct ica_writer *out)
{
    const struct ica_membership *membership = &result->clustering.memberships[i];
    ica_write_csv_field(out, result->images[i].id);
    ica_write(out, ",%zu,", c);
    ica_write_csv_field(out, result->descriptions[c].text);
    append_facts(membership, &result->images[i].info, out);
    append_model(&result->model, out);
    append_tags(result->tags ? &result->tags[i] : NULL, out);
    const struct ica_result_image *image = &result->images[i];
    append_path_bytes(image->id, image->path_bytes, out);
    append_place(&image->info.facts, result->language, out);
    const int64_t *group_id = result->group_ids ? &result->group_ids[c] : NULL;
    const char *theme = result->descriptions[c].theme;
    const char *confirmed = image->is_confirmed ? ",1" : ",0";
    append_rest(&image->quality, group_id, theme, result->has_confirmations ? confirmed : "", out);
    end_line(result, i, out);
}

static void append_error(const struct ica_result_error *error, const struct ica_result *result,
                         struct ica_writer *out)
{
    ica_write_csv_field(out, error->id);
    ica_write_text(out, ",,,,,,,,,,,,");
    ica_write_csv_field(out, error->reason);
    ica_write_text(out, ",");
    append_model(&result->model, out);
    append_path_bytes(error->id, error->path_bytes, out);
    ica_write_text(out, ",,,,");
    const int64_t none = -1;
    append_rest(&(struct ica_quality){0}, result->group_ids ? &none : NULL, "",
                result->has_confirmations ? "," : "", out);
    end_line(result, SIZE_MAX, out);
}

static enum ica_status write_csv(const struct ica_result *result,
                                 const struct ica_report_options *options,
                                 struct ica_buffer *buffer, struct ica_error *err)
{
    struct ica_writer *out = ICA_WRITER(buffer, err);
    (void)options;
    const struct ica_clustering *clustering = &result->clustering;
    ica_write(out, "%s%s,theme%s%s\r\n", header, result->group_ids ? ",group_id" : "",
              result->has_confirmations ? ",confirmed" : "",
              result->image_descriptions ? ",image_description,kind,colour,material,pattern" : "");
    for (size_t i = 0; i < result->n_images; i++) {
        append_image(result, i, (size_t)clustering->memberships[i].cluster, out);
    }
    /* Groups of people overlap: an image gets another row for each further person. */
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        for (size_t m = 0; m < clustering->clusters[c].n_members; m++) {
            size_t i = clustering->clusters[c].members[m];
            if ((size_t)clustering->memberships[i].cluster != c) {
                append_image(result, i, c, out);
            }
        }
    }
    for (size_t e = 0; e < result->n_errors; e++) {
        append_error(&result->errors[e], result, out);
    }
    return out->status;
}

/* Excel takes a file for one of the system's 8-bit code page unless it begins with the mark; other
 * programs take the mark for a part of the first column's name. */
static enum ica_status write_csv_for_excel(const struct ica_result *result,
                                           const struct ica_report_options *options,
                                           struct ica_buffer *out, struct ica_error *err)
{
    enum ica_status status = ica_buffer_append_text(out, BYTE_ORDER_MARK, err);
    return status ? status : write_csv(result, options, out, err);
}

const struct ica_report ica_csv_report = {
    .name = "csv",
    .write = write_csv,
};

const struct ica_report ica_csv_excel_report = {
    .name = "csv-excel",
    .write = write_csv_for_excel,
};
