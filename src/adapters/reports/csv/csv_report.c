/* SPDX-License-Identifier: Apache-2.0 */
/* The report port in CSV (RFC 4180). */
#include "adapters/reports/csv/csv_report.h"

#include <stdbool.h>
#include <string.h>

#include "base/base64.h"
#include "base/csv_field.h"
#include "domain/image/exif.h"
#include "domain/places/photo_place.h"
#include "domain/quality/quality.h"

#define BYTE_ORDER_MARK "\xEF\xBB\xBF"

static const char header[] = "path,cluster,description,probability,outlier_score,nearest_cluster,"
                             "margin,noise,format,width,height,taken_at,error,"
                             "duplicate_set,model,weights_sha256,tags,path_bytes,"
                             "town,region,country,country_code," ICA_QUALITY_COLUMNS;

/* Whose vectors the row rests on. */
static enum ica_status append_model(const struct ica_model *model, struct ica_buffer *out,
                                    struct ica_error *err)
{
    return ica_buffer_printf(out, err, ",%s@%s,%s,", model->name, model->version,
                             model->weights_sha256);
}

/* The exact path where the first column does not have it. */
static enum ica_status append_path_bytes(const char *id, const char *path_bytes,
                                         struct ica_buffer *out, struct ica_error *err)
{
    enum ica_status status = ica_buffer_append_text(out, ",", err);
    if (!status && path_bytes) {
        status = ica_buffer_append_text(out, path_bytes, err);
    } else if (!status && ica_csv_is_guarded(id)) {
        status = ica_base64_append(out, (const uint8_t *)id, strlen(id), err);
    }
    return status;
}

static enum ica_status append_place(const struct ica_photo_facts *facts, enum ica_language language,
                                    struct ica_buffer *out, struct ica_error *err)
{
    struct ica_location location;
    (void)ica_photo_locate(facts, language, &location);
    const char *const names[] = {location.town.name, location.region.name, location.country.name,
                                 location.country.country_code};
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < sizeof names / sizeof *names && !status; i++) {
        status = ica_buffer_append_text(out, ",", err);
        status = status ? status : ica_csv_append_field(out, names[i], err);
    }
    return status;
}

/* "dog 0.93; outdoors 0.88" */
static enum ica_status append_tags(const struct ica_image_tags *tags, struct ica_buffer *out,
                                   struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; tags && i < tags->n && !status; i++) {
        status = ica_buffer_printf(out, err, "%s%s %.2f", i > 0 ? "; " : "", tags->items[i].name,
                                   (double)tags->items[i].certainty);
    }
    return status;
}

static enum ica_status append_facts(const struct ica_membership *membership,
                                    const struct ica_image_info *info, struct ica_buffer *out,
                                    struct ica_error *err)
{
    enum ica_status status = ica_buffer_printf(out, err, ",%.9g,%.9g,", membership->probability,
                                               membership->outlier_score);
    if (!status && membership->nearest != ICA_NOISE) {
        status =
            ica_buffer_printf(out, err, "%d,%.9g", (int)membership->nearest, membership->margin);
    } else if (!status) {
        status = ica_buffer_append_text(out, ",", err);
    }
    if (!status) {
        status = ica_buffer_printf(out, err, ",%d,%s,%u,%u,", membership->noise != 0, info->format,
                                   info->width, info->height);
    }
    char date[ICA_TAKEN_AT_SIZE];
    ica_image_date(info, date);
    if (!status) {
        status = ica_buffer_printf(out, err, "%s,,", date);
    }
    if (!status && membership->duplicate_set != ICA_NOISE) {
        status = ica_buffer_printf(out, err, "%d", (int)membership->duplicate_set);
    }
    return status;
}

/* A collection has one more column. `group_id` is NULL for other results, negative for no group. */
static enum ica_status end_line(const struct ica_quality *quality, const int64_t *group_id,
                                const char *theme, struct ica_buffer *out, struct ica_error *err)
{
    enum ica_status status = ica_buffer_append_text(out, ",", err);
    status = status ? status : ica_quality_append_csv(out, quality, err);
    if (!status && group_id) {
        status = *group_id < 0 ? ica_buffer_append_text(out, ",", err)
                               : ica_buffer_printf(out, err, ",%lld", (long long)*group_id);
    }
    status = status ? status : ica_buffer_append_text(out, ",", err);
    status = status ? status : ica_csv_append_field(out, theme, err);
    return status ? status : ica_buffer_append_text(out, "\r\n", err);
}

static enum ica_status append_image(const struct ica_result *result, size_t i, size_t c,
                                    struct ica_buffer *out, struct ica_error *err)
{
    const struct ica_membership *membership = &result->clustering.memberships[i];
    enum ica_status status = ica_csv_append_field(out, result->images[i].id, err);
    if (!status) {
        status = ica_buffer_printf(out, err, ",%zu,", c);
    }
    if (!status) {
        status = ica_csv_append_field(out, result->descriptions[c].text, err);
    }
    if (!status) {
        status = append_facts(membership, &result->images[i].info, out, err);
    }
    if (!status) {
        status = append_model(&result->model, out, err);
    }
    if (!status) {
        status = append_tags(result->tags ? &result->tags[i] : NULL, out, err);
    }
    const struct ica_result_image *image = &result->images[i];
    status = status ? status : append_path_bytes(image->id, image->path_bytes, out, err);
    status = status ? status : append_place(&image->info.facts, result->language, out, err);
    const int64_t *group_id = result->group_ids ? &result->group_ids[c] : NULL;
    const char *theme = result->descriptions[c].theme;
    return status ? status : end_line(&image->quality, group_id, theme, out, err);
}

static enum ica_status append_error(const struct ica_result_error *error,
                                    const struct ica_result *result, struct ica_buffer *out,
                                    struct ica_error *err)
{
    enum ica_status status = ica_csv_append_field(out, error->id, err);
    if (!status) {
        status = ica_buffer_append_text(out, ",,,,,,,,,,,,", err);
    }
    if (!status) {
        status = ica_csv_append_field(out, error->reason, err);
    }
    if (!status) {
        status = ica_buffer_append_text(out, ",", err);
    }
    if (!status) {
        status = append_model(&result->model, out, err);
    }
    status = status ? status : append_path_bytes(error->id, error->path_bytes, out, err);
    status = status ? status : ica_buffer_append_text(out, ",,,,", err);
    const int64_t none = -1;
    return status
               ? status
               : end_line(&(struct ica_quality){0}, result->group_ids ? &none : NULL, "", out, err);
}

static enum ica_status write_csv(const struct ica_result *result,
                                 const struct ica_report_options *options, struct ica_buffer *out,
                                 struct ica_error *err)
{
    (void)options;
    const struct ica_clustering *clustering = &result->clustering;
    enum ica_status status =
        ica_buffer_printf(out, err, "%s%s,theme\r\n", header, result->group_ids ? ",group_id" : "");
    for (size_t i = 0; i < result->n_images && !status; i++) {
        status = append_image(result, i, (size_t)clustering->memberships[i].cluster, out, err);
    }
    /* Groups of people overlap: an image gets another row for each further person. */
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        for (size_t m = 0; m < clustering->clusters[c].n_members && !status; m++) {
            size_t i = clustering->clusters[c].members[m];
            if ((size_t)clustering->memberships[i].cluster != c) {
                status = append_image(result, i, c, out, err);
            }
        }
    }
    for (size_t e = 0; e < result->n_errors && !status; e++) {
        status = append_error(&result->errors[e], result, out, err);
    }
    return status;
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
