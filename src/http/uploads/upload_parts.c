/* SPDX-License-Identifier: Apache-2.0 */
/* Handles the parts of an upload's form. Each `files` part is buffered up to the limit and passed
 * to the run once complete; each `url` is recorded. Other parts are options or are ignored. */
#include <stdio.h>
#include <stdlib.h>

#include "application/describing/user_vocabulary.h"
#include "base/log.h"
#include "base/text.h"
#include "base/text_file.h"
#include "domain/collection/settings_text.h"
#include "domain/dataset/class_list.h"
#include "exports/classifier_file.h"
#include "http/uploads/upload_state.h"

#define FIELD     "files"
#define URL_FIELD "url"
#define MAX_SHOWN 40 /* bytes of an unknown field's name */

/* Count another image; `part` says whether it is a file or a URL. */
static enum ica_status begin_image(struct ica_http_upload *upload, enum ica_http_part part,
                                   struct ica_error *err)
{
    size_t max_images = upload->service->shared->limits.max_images;
    if (ica_run_counts(upload->run).received + upload->urls.n >= max_images) {
        upload->limit = max_images;
        return ica_error_set(err, ICA_EINVALID, "Too many images: the limit is %zu in one request.",
                             max_images);
    }
    upload->part = part;
    return upload->client.count_image ? upload->client.count_image(upload->client.context, err)
                                      : ICA_OK;
}

static void note_field(struct ica_http_upload *upload, const char *name)
{
    (void)snprintf(upload->field, sizeof upload->field, "%.*s", (int)ica_text_cut(name, MAX_SHOWN),
                   name);
}

static void note_option(struct ica_http_upload *upload)
{
    char name[ICA_MAX_OPTION_NAME];
    ica_option_field_name(upload->option, name);
    note_field(upload, name);
}

static bool is_vocabulary(const struct ica_http_upload *upload)
{
    return strcmp(upload->option->name, ICA_VOCABULARY_OPTION) == 0;
}

static bool is_like(const struct ica_http_upload *upload)
{
    return upload->option->offset == offsetof(struct ica_http_options, like);
}

static enum ica_status begin_option(struct ica_http_upload *upload,
                                    const struct ica_multipart_part *part, struct ica_error *err)
{
    bool is_allowed = !upload->classes || ica_slice_is(part->field, "language") ||
                      ica_slice_is(part->field, "thumbnails") ||
                      ica_slice_is(part->field, "sheets") ||
                      ica_slice_is(part->field, "describe_images");
    upload->option = is_allowed ? ica_http_field_find(part->field) : NULL;
    if (upload->option) {
        upload->part = ICA_HTTP_PART_OPTION;
        ica_buffer_init(&upload->value, is_vocabulary(upload) ? ICA_MAX_VOCABULARY_BYTES
                                        : is_like(upload)     ? ICA_MAX_HTTP_CLASSIFIER_BYTES
                                                              : ICA_MAX_HTTP_OPTION_BYTES);
        return ica_buffer_append(&upload->name, part->file_name.bytes, part->file_name.size, err);
    }
    char *name = ica_text_copy_utf8(part->field.bytes, part->field.size);
    if (!name) {
        return ica_error_nomem(err, "a field's name");
    }
    note_field(upload, *name ? name : "?");
    free(name);
    return is_allowed ? ica_http_field_unknown(upload->field, err)
                      : ica_error_set(err, ICA_EINVALID,
                                      "Classifying takes the fields files, url, language, "
                                      "describe_images, sheets and thumbnails, but not \"%s\".",
                                      upload->field);
}

static enum ica_status part_begin(void *context, const struct ica_multipart_part *part,
                                  struct ica_error *err)
{
    struct ica_http_upload *upload = context;
    upload->part = ICA_HTTP_PART_IGNORED;
    upload->refusal.status = ICA_OK;
    ica_buffer_clear(&upload->name);
    ica_buffer_clear(&upload->file);
    ica_buffer_clear(&upload->value);
    if (ica_slice_is(part->field, FIELD)) {
        enum ica_status status = begin_image(upload, ICA_HTTP_PART_FILE, err);
        return status ? status
                      : ica_buffer_append(&upload->name, part->file_name.bytes,
                                          part->file_name.size, err);
    }
    if (upload->form.has_options && ica_slice_is(part->field, URL_FIELD)) {
        return begin_image(upload, ICA_HTTP_PART_URL, err);
    }
    return upload->form.has_options ? begin_option(upload, part, err) : ICA_OK;
}

static enum ica_status add_to_option(struct ica_http_upload *upload, const uint8_t *bytes,
                                     size_t size, struct ica_error *err)
{
    enum ica_status status = ica_buffer_append(&upload->value, bytes, size, err);
    if (status != ICA_ETOOLARGE) {
        return status;
    }
    note_option(upload);
    return ica_error_set(err, ICA_EINVALID, "The field \"%s\" is longer than %zu bytes.",
                         upload->field, upload->value.max_bytes);
}

void ica_http_upload_refuse_size(struct ica_http_upload *upload)
{
    ica_buffer_clear(&upload->file);
    ica_error_set(&upload->refusal, ICA_ETOOLARGE, "The file is larger than the limit of %s.",
                  ica_size_text(upload->service->config.max_file_bytes).text);
}

static enum ica_status part_data(void *context, const uint8_t *bytes, size_t size,
                                 struct ica_error *err)
{
    struct ica_http_upload *upload = context;
    if (upload->part == ICA_HTTP_PART_OPTION) {
        return add_to_option(upload, bytes, size, err);
    }
    if (upload->part == ICA_HTTP_PART_URL) {
        return ica_http_url_append(&upload->name, bytes, size, err);
    }
    if (upload->part != ICA_HTTP_PART_FILE || upload->refusal.status) {
        return ICA_OK;
    }
    enum ica_status status = ica_buffer_append(&upload->file, bytes, size, err);
    if (status == ICA_ETOOLARGE) {
        ica_http_upload_refuse_size(upload);
        return ICA_OK;
    }
    return status;
}

/* The names themselves, or a file like those of the command line. */
static enum ica_status end_vocabulary(struct ica_http_upload *upload, struct ica_error *err)
{
    const struct ica_engine *engine = &upload->service->engine;
    enum ica_status status =
        upload->name.size > 0 ? ica_class_list_decode(&upload->value, err) : ICA_OK;
    free(upload->vocabulary);
    upload->vocabulary = ica_text_copy_exact(ica_buffer_text(&upload->value), upload->value.size);
    if (!status) {
        status = upload->vocabulary ? ica_http_field_set(upload->option, upload->vocabulary, engine,
                                                         &upload->options, err)
                                    : ica_error_nomem(err, "the vocabulary");
    }
    status = status ? status : ica_user_vocabulary_check(engine, &upload->options.grouping, err);
    if (status) {
        note_option(upload);
    }
    return status;
}

static enum ica_status end_like(struct ica_http_upload *upload, struct ica_error *err)
{
    enum ica_status status =
        ica_http_field_set(upload->option, "", &upload->service->engine, &upload->options, err);
    if (!status) {
        (void)!ica_text_decode(&upload->value, NULL); /* the parser refuses what is not text */
        status = ica_classifier_file_parse(&upload->own_classes, ica_buffer_text(&upload->value),
                                           upload->value.size, err);
    }
    if (status) {
        note_option(upload);
    }
    return status;
}

static enum ica_status end_option(struct ica_http_upload *upload, struct ica_error *err)
{
    const char *sent = ica_buffer_text(&upload->value);
    char *value = upload->option->type == ICA_OPTION_LIST /* it may have line breaks */
                      ? ica_text_copy_exact(sent, upload->value.size)
                      : ica_text_copy_utf8(sent, upload->value.size);
    if (!value) {
        return ica_error_nomem(err, "a field's value");
    }
    enum ica_status status =
        ica_http_field_set(upload->option, value, &upload->service->engine, &upload->options, err);
    free(value);
    if (!status && upload->option->offset == offsetof(struct ica_http_options, wants_sheets) &&
        upload->options.wants_sheets && ica_run_counts(upload->run).received > 0) {
        status =
            ica_error_set(err, ICA_EINVALID, "The field \"sheets\" must precede the first file.");
    }
    if (!status && upload->options.embedder) {
        status = ica_run_set_embedder(upload->run, upload->options.embedder, err);
    }
    if (status) {
        note_option(upload);
    } else if (upload->options.thumbnails) {
        ica_run_limit_thumbnails(upload->run, upload->options.thumbnails);
    }
    return status;
}

/* Every file gets a spool entry, which is empty for a rejected one. A spool failure does not end
 * the request: the step that later needs the file reports it in the answer. */
static void spool_file(struct ica_http_upload *upload)
{
    struct ica_error error = {0};
    const struct ica_buffer *file = &upload->file;
    bool may_be_heif = file->size >= 8 && memcmp(file->data + 4, "ftyp", 4) == 0;
    bool is_kept = !upload->refusal.status &&
                   (upload->keeps_all_files || upload->options.wants_sheets || may_be_heif);
    if (ica_file_spool_add(&upload->kept, file->data, is_kept ? file->size : 0, &error)) {
        ica_log(ICA_LOG_WARNING, "http", "%s", error.text);
    }
}

enum ica_status ica_http_upload_add_file(struct ica_http_upload *upload, struct ica_error *err)
{
    const char *name = ica_buffer_text(&upload->name);
    if (upload->name.size == 0 && upload->file.size == 0 && !upload->refusal.status) {
        return ICA_OK; /* a file input that was left empty */
    }
    spool_file(upload);
    if (upload->refusal.status) {
        upload->first_refused |= ica_run_counts(upload->run).received == 0;
        return ica_run_reject(upload->run, name, upload->name.size, &upload->refusal, err);
    }
    if (upload->keeps_all_files) { /* later fields may still ask for less effort */
        (void)ica_run_keep_pictures(upload->run, &upload->options.grouping);
    }
    return ica_run_add(upload->run, name, upload->name.size, &upload->file, err);
}

static enum ica_status end_url(struct ica_http_upload *upload, struct ica_error *err)
{
    enum ica_status status =
        ica_http_urls_add(&upload->urls, &upload->service->config, &upload->name, err);
    if (status) {
        note_field(upload, URL_FIELD);
    }
    return status;
}

static enum ica_status part_end(void *context, struct ica_error *err)
{
    struct ica_http_upload *upload = context;
    switch (upload->part) {
    case ICA_HTTP_PART_FILE:
        return ica_http_upload_add_file(upload, err);
    case ICA_HTTP_PART_OPTION:
        return is_vocabulary(upload) ? end_vocabulary(upload, err)
               : is_like(upload)     ? end_like(upload, err)
                                     : end_option(upload, err);
    case ICA_HTTP_PART_URL:
        return end_url(upload, err);
    case ICA_HTTP_PART_IGNORED:
        break;
    }
    return ICA_OK;
}

const struct ica_multipart_events ica_http_upload_parts = {
    .part_begin = part_begin,
    .part_data = part_data,
    .part_end = part_end,
};
