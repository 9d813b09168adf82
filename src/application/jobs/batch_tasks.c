/* SPDX-License-Identifier: Apache-2.0 */
/* Each field is a text that ends with a 0 byte; numbers are decimal. An empty path or the number 0
 * stands for a part that the task does not have. */
#include "application/jobs/batch_tasks.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

bool ica_task_is_shareable(const struct ica_image_task *task)
{
    const struct ica_collection_image *known = task->known;
    return !(task->file && task->file->failure) &&
           (!known || (task->is_same && !known->is_embedded && !known->problem));
}

/* ---- Encoding ---- */

struct writer {
    struct ica_buffer *out;
    enum ica_status status; /* the first failure */
    struct ica_error *err;
};

static void put_text(struct writer *writer, const char *text)
{
    if (!writer->status) {
        writer->status = ica_buffer_append(writer->out, text, strlen(text) + 1, writer->err);
    }
}

static void put_number(struct writer *writer, int64_t number)
{
    char text[24];
    (void)snprintf(text, sizeof text, "%" PRId64, number);
    put_text(writer, text);
}

static void put_file(struct writer *writer, const struct ica_folder_file *file)
{
    put_text(writer, file ? file->path : "");
    if (file) {
        put_number(writer, (int64_t)file->size_bytes);
        put_number(writer, file->mtime_ns);
        put_number(writer, file->ctime_ns);
        put_number(writer, file->named);
    }
}

/* Write only the fields that embedding does not replace. */
static void put_image(struct writer *writer, const struct ica_collection_image *image)
{
    put_number(writer, image ? image->number : 0);
    if (image) {
        put_text(writer, image->path);
        put_text(writer, image->sha256);
        put_number(writer, (int64_t)image->size_bytes);
        put_number(writer, image->mtime_ns);
        put_text(writer, image->tags ? image->tags : "");
        put_text(writer, image->sidecar.sha256);
        put_number(writer, image->sidecar.naming);
    }
}

enum ica_status ica_batch_tasks_encode(const struct ica_image_task tasks[], size_t n,
                                       struct ica_buffer *out, struct ica_error *err)
{
    struct writer writer = {.out = out, .err = err};
    for (const struct ica_image_task *task = tasks; task < tasks + n; task++) {
        put_image(&writer, task->known);
        put_file(&writer, task->file);
        put_file(&writer, task->beside.json);
        put_file(&writer, task->beside.xmp[0]);
        put_file(&writer, task->beside.xmp[1]);
        put_number(&writer, (int64_t)task->beside.title_bytes);
        put_number(&writer, task->facts_stamp);
    }
    return writer.status;
}

/* ---- Decoding ---- */

struct reader {
    char *next;
    size_t left;
    bool is_damaged;
    char nothing[1];
};

static char *get_text(struct reader *reader)
{
    char *text = reader->next;
    const char *end = reader->left ? memchr(text, 0, reader->left) : NULL;
    if (!end) {
        reader->is_damaged = true;
        return reader->nothing;
    }
    reader->left -= (size_t)(end + 1 - text);
    reader->next += end + 1 - text;
    return text;
}

static int64_t get_number(struct reader *reader)
{
    const char *text = get_text(reader);
    char *end = NULL;
    int64_t number = strtoll(text, &end, 10);
    reader->is_damaged |= end == text || *end;
    return number;
}

static const struct ica_folder_file *get_file(struct reader *reader, struct ica_folder_file *file)
{
    file->path = get_text(reader);
    if (!*file->path) {
        return NULL;
    }
    file->size_bytes = (uint64_t)get_number(reader);
    file->mtime_ns = get_number(reader);
    file->ctime_ns = get_number(reader);
    file->named = get_number(reader) != 0;
    return file;
}

static const struct ica_collection_image *get_image(struct reader *reader,
                                                    struct ica_collection_image *image)
{
    image->number = get_number(reader);
    if (image->number == 0) {
        return NULL;
    }
    image->info = (struct ica_image_info){.format = "", .orientation = ICA_ORIENTATION_UPRIGHT};
    image->path = get_text(reader);
    (void)snprintf(image->sha256, sizeof image->sha256, "%s", get_text(reader));
    image->size_bytes = (uint64_t)get_number(reader);
    image->mtime_ns = get_number(reader);
    image->tags = get_text(reader);
    (void)snprintf(image->sidecar.sha256, sizeof image->sidecar.sha256, "%s", get_text(reader));
    image->sidecar.naming = (enum ica_sidecar_naming)get_number(reader);
    return image;
}

enum ica_status ica_batch_tasks_decode(const struct ica_buffer *bytes, struct ica_batch_tasks *out,
                                       struct ica_error *err)
{
    struct reader reader = {.next = (char *)bytes->data, .left = bytes->size};
    while (reader.left > 0 && !reader.is_damaged && out->n < ICA_IMAGE_CHUNK) {
        struct ica_task_parts *parts = &out->parts[out->n];
        struct ica_image_task *task = &out->items[out->n++];
        task->known = get_image(&reader, &parts->known);
        task->is_same = task->known != NULL;
        task->file = get_file(&reader, &parts->file);
        task->beside.json = get_file(&reader, &parts->beside[0]);
        task->beside.xmp[0] = get_file(&reader, &parts->beside[1]);
        task->beside.xmp[1] = get_file(&reader, &parts->beside[2]);
        task->beside.title_bytes = (size_t)get_number(&reader);
        task->facts_stamp = get_number(&reader);
        reader.is_damaged |= !task->known && !task->file;
    }
    return reader.is_damaged || reader.left > 0 || out->n == 0
               ? ica_error_set(err, ICA_ECORRUPT, "A batch of the job is damaged.")
               : ICA_OK;
}
