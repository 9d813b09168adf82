/* SPDX-License-Identifier: Apache-2.0 */
/* Streams a multipart request body into a clustering run. Buffers one file at a time. */
#ifndef ICA_HTTP_UPLOADS_UPLOAD_H
#define ICA_HTTP_UPLOADS_UPLOAD_H

#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"
#include "http/server/service.h"
#include "http/uploads/header_value.h"
#include "http/uploads/upload_client.h"

struct ica_http_upload;
struct ica_learnt_classes;

/* Prepare for a body with this Content-Type, without any slow work. The run is cancelled if the
 * client leaves or the service closes. Fails with ICA_EINVALID (no boundary) or ICA_ENOMEM. */
enum ica_status ica_http_upload_open(struct ica_http_upload **out, struct ica_http_service *service,
                                     struct ica_http_form form, struct ica_slice content_type,
                                     struct ica_http_client client,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Before it begins: sort the images into these classes, which are borrowed until it has finished.
 * Fails like ica_learnt_classes_settle(). */
enum ica_status ica_http_upload_set_classes(struct ica_http_upload *upload,
                                            struct ica_learnt_classes *classes,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Get ready for the first bytes. ICA_ENOMEM. */
enum ica_status ica_http_upload_begin(struct ica_http_upload *upload,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Take the next bytes of the body; waits while the workers are behind, and while the images of all
 * requests take too much memory. A file over the limit is left out and reported; ICA_EINVALID
 * (malformed, too many images, a wrong option), ICA_ETOOLARGE (a part's headers), ICA_ECANCELLED
 * and ICA_ENOMEM end the upload. */
enum ica_status ica_http_upload_feed(struct ica_http_upload *upload, const uint8_t *bytes,
                                     size_t size, struct ica_error *err) ICA_MUST_CHECK;

/* Wait until the shared memory budget allows more images. Fails with ICA_ECANCELLED. */
enum ica_status ica_http_upload_wait_for_memory(struct ica_http_upload *upload,
                                                struct ica_error *err) ICA_MUST_CHECK;

/* Signal the end of the body. Fails with ICA_EINVALID if it was truncated. */
enum ica_status ica_http_upload_end(struct ica_http_upload *upload,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* File counts so far, for progress reports. */
struct ica_run_counts ica_http_upload_counts(const struct ica_http_upload *upload);

/* Cancel what is left of the run and release everything. */
void ica_http_upload_close(struct ica_http_upload *upload);

#endif
