/* SPDX-License-Identifier: Apache-2.0 */
/* Image tasks as bytes, so that another process can run them without listing the folder or loading
 * the collection. */
#ifndef ICA_APPLICATION_JOBS_BATCH_TASKS_H
#define ICA_APPLICATION_JOBS_BATCH_TASKS_H

#include "application/collections/update/image_chunk.h"

#define ICA_MAX_BATCH_BYTES ((size_t)4 << 20)

/* Points into itself, and into the bytes that it was decoded from. */
struct ica_batch_tasks {
    struct ica_image_task items[ICA_IMAGE_CHUNK];
    size_t n;
    struct ica_task_parts {
        struct ica_collection_image known;
        struct ica_folder_file file;
        struct ica_folder_file beside[3];
    } parts[ICA_IMAGE_CHUNK];
};

/* Whether the task can be encoded: a readable new file, or an unchanged image that lacks its
 * embedding. The others need all that is stored of their image. */
bool ica_task_is_shareable(const struct ica_image_task *task);

/* Append up to ICA_IMAGE_CHUNK shareable tasks to `out`. ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_batch_tasks_encode(const struct ica_image_task tasks[], size_t n,
                                       struct ica_buffer *out,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Fill the all-zero `out`. ICA_ECORRUPT. */
enum ica_status ica_batch_tasks_decode(const struct ica_buffer *bytes, struct ica_batch_tasks *out,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
