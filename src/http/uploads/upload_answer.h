/* SPDX-License-Identifier: Apache-2.0 */
/* Turns a complete upload into its answer: groups, embeddings or a problem. */
#ifndef ICA_HTTP_UPLOADS_UPLOAD_ANSWER_H
#define ICA_HTTP_UPLOADS_UPLOAD_ANSWER_H

#include "base/parallel.h"
#include "http/replies/problem.h"
#include "http/uploads/upload.h"

#define ICA_MAX_HTTP_ANSWER_BYTES ((size_t)256 << 20) /* size of the JSON result */

/* Without a sink no preview is made. */
void ica_http_upload_set_preview_sink(struct ica_http_upload *upload,
                                      struct ica_http_preview_sink sink);

/* Cluster the images, or only embed them, and append the result to `answer` as one line of JSON.
 * Queues behind other clustering requests. `monitor` (may be NULL) gets progress and may cancel.
 * Fails with the run's error, or ICA_ETOOLARGE if the answer is too large. */
enum ica_status ica_http_upload_finish(struct ica_http_upload *upload,
                                       const struct ica_monitor *monitor, struct ica_buffer *answer,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Convert the upload's error into problem details for the client. */
void ica_http_upload_explain(const struct ica_http_upload *upload, const struct ica_error *error,
                             struct ica_http_problem *problem);

#endif
