/* SPDX-License-Identifier: Apache-2.0 */
/* An upload's private state, shared by form parsing (upload_parts.c), the run (upload.c) and the
 * answer (upload_answer.c). */
#ifndef ICA_HTTP_UPLOADS_UPLOAD_STATE_H
#define ICA_HTTP_UPLOADS_UPLOAD_STATE_H

#include "application/sorting/learnt_classes.h"
#include "base/buffer.h"
#include "http/replies/problem.h"
#include "http/server/service.h"
#include "http/uploads/file_spool.h"
#include "http/uploads/multipart.h"
#include "http/uploads/option_fields.h"
#include "http/uploads/upload_client.h"
#include "http/uploads/url_list.h"

/* The kind of a multipart part. */
enum ica_http_part {
    ICA_HTTP_PART_IGNORED,
    ICA_HTTP_PART_FILE,
    ICA_HTTP_PART_OPTION,
    ICA_HTTP_PART_URL,
};

struct ica_http_upload {
    struct ica_http_service *service;
    struct ica_http_client client;
    struct ica_http_form form;
    struct ica_http_options options;
    const struct ica_learnt_classes *classes; /* NULL: the groups are to be found */
    struct ica_learnt_classes own_classes;    /* those of the fields `like` and `save_classifier` */
    struct ica_monitor monitor;
    const struct ica_monitor *watcher; /* the caller's progress callback; NULL: none */
    struct ica_http_preview_sink preview;
    struct ica_multipart parser;
    struct ica_run *run;
    bool has_place;              /* holds a slot of the clustering semaphore */
    struct ica_http_share share; /* share of the image memory budget */
    struct ica_file_spool kept;  /* files that may be read again */
    bool keeps_all_files; /* the describer needs the pixels; else only HEIC and AVIF are spooled */
    struct ica_text_list urls; /* images to download */
    size_t fetched_bytes;      /* bytes of downloads in flight */
    uint64_t taken_bytes;      /* bytes of finished downloads */
    /* The limit or field that caused the last failure */
    uint64_t limit;
    char field[ICA_MAX_HTTP_FIELD];
    /* The part that is being read */
    enum ica_http_part part;
    const struct ica_option *option;
    struct ica_buffer name; /* file name or URL */
    struct ica_buffer file;
    struct ica_buffer value;  /* option value */
    char *vocabulary;         /* owned; `options` borrows it */
    struct ica_error refusal; /* set if the file is skipped as too large; else ICA_OK */
    bool first_refused; /* the first file was skipped; a run without images reports its status */
};

/* Multipart callbacks; their context is the upload. */
extern const struct ica_multipart_events ica_http_upload_parts;

/* Skip the current file as too large. */
void ica_http_upload_refuse_size(struct ica_http_upload *upload);

/* Pass `file`, or its `refusal`, to the run. Fails with the run's error. */
enum ica_status ica_http_upload_add_file(struct ica_http_upload *upload,
                                         struct ica_error *err) ICA_MUST_CHECK;

#endif
