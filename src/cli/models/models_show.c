/* SPDX-License-Identifier: Apache-2.0 */
/* `models show`: everything of one model, for people. */
#include <stdio.h>

#include "cli/console.h"
#include "cli/models/byte_progress.h"
#include "cli/models/models_command.h"

/* "licence:      Apache-2.0"; nothing where there is no text. */
static void append_line(struct ica_writer *out, const char *label, const char *text)
{
    if (!*text) {
        return;
    }
    ica_write(out, "%-13s ", label);
    ica_write_line(out, text, SIZE_MAX);
}

static void append_identity(const struct ica_catalogue_entry *entry, struct ica_writer *out)
{
    append_line(out, "name:", entry->model.name);
    append_line(out, "title:", entry->package.title);
    append_line(out, "good for:", entry->package.use);
    append_line(out, "version:", entry->model.version);
    append_line(out, "licence:", entry->model.licence);
    append_line(out, "source:", entry->package.source);
    append_line(out, "installed:", ica_models_state(entry));
    append_line(out, "outdated:",
                entry->is_outdated ? "`models verify` rebuilds it with faster graphs" : "");
    append_line(out, "problem:", entry->problem ? entry->problem : "");
    append_line(out, "folder:", entry->folder);
    append_line(out, "manifest:", entry->manifest_path);
    append_line(out, "preset:", entry->package.preset);
}

/* The whole way from picture to numbers in one sentence. */
static void describe_pixels(const struct ica_model *model, char *text, size_t size)
{
    const struct ica_crop *crop = &model->crop;
    const char *filter = crop->filter == ICA_FILTER_BILINEAR ? "bilinear" : "bicubic";
    char way[160];
    switch (crop->rule) {
    case ICA_RESIZE_STRETCH:
        (void)snprintf(way, sizeof way, "stretched to %u x %u (%s)", crop->size, crop->size,
                       filter);
        break;
    case ICA_RESIZE_PAD:
        (void)snprintf(way, sizeof way,
                       "longer side resized to %u (%s), padded with colour %u, %u, %u", crop->size,
                       filter, crop->padding[0], crop->padding[1], crop->padding[2]);
        break;
    case ICA_RESIZE_CROP:
    default:
        (void)snprintf(way, sizeof way,
                       "shorter side resized to %u (%s%s), centre-cropped to %u x %u",
                       crop->short_side, filter,
                       crop->rounding != ICA_ROUND_NEAREST ? ", longer side rounded down" : "",
                       crop->size, crop->size);
        break;
    }
    const float *mean = model->input.mean;
    const float *scale = model->input.scale;
    char numbers[160] = "the graph normalises the samples itself";
    if (model->input.is_float) {
        (void)snprintf(numbers, sizeof numbers,
                       "samples minus %.6g, %.6g, %.6g, times %.6g, %.6g, %.6g (red, green, blue)",
                       (double)mean[0], (double)mean[1], (double)mean[2], (double)scale[0],
                       (double)scale[1], (double)scale[2]);
    }
    (void)snprintf(text, size, "%s; %s; %s", way, model->input.is_bgr ? "BGR" : "RGB", numbers);
}

static void append_tensors(const struct ica_catalogue_entry *entry, struct ica_writer *out)
{
    const struct ica_model *model = &entry->model;
    char text[512];
    if (!model->input.name[0]) {
        (void)snprintf(text, sizeof text,
                       "%u pixels, %zu dimensions; tensors are detected when it is pulled",
                       model->crop.size, model->dim);
        append_line(out, "pictures:", entry->problem ? "" : text);
        return;
    }
    describe_pixels(model, text, sizeof text);
    append_line(out, "pictures:", text);
    (void)snprintf(text, sizeof text, "%s, %s %s", model->input.name,
                   model->input.layout == ICA_LAYOUT_NCHW ? "NCHW" : "NHWC",
                   model->input.is_float ? "f32" : "u8");
    append_line(out, "input:", text);
    if (ica_model_is_captioner(model)) {
        (void)snprintf(text, sizeof text, "%s, at most %zu tokens of %zu",
                       model->caption.architecture, model->caption.max_length,
                       model->caption.n_tokens);
        append_line(out, "captions:", text);
        return;
    }
    (void)snprintf(text, sizeof text, "%s, %zu dimensions%s", model->embedding_output, model->dim,
                   model->pooling == ICA_POOLING_FIRST  ? " (the first token's)"
                   : model->pooling == ICA_POOLING_MEAN ? " (the mean of all tokens)"
                                                        : "");
    append_line(out, "embedding:", text);
    if (model->n_classes > 0) {
        (void)snprintf(text, sizeof text, "%s, %zu of %s", model->logits_output, model->n_classes,
                       entry->package.class_set[0] ? entry->package.class_set : "its own");
        append_line(out, "classes:", text);
    }
    if (model->text.input[0]) {
        (void)snprintf(text, sizeof text, "%s (%zu tokens)%s%s to %s", model->text.input,
                       model->text.context, model->text.mask[0] ? " and " : "", model->text.mask,
                       model->text.output);
        append_line(out, "words:", text);
    }
}

static void append_files(const struct ica_catalogue_entry *entry, struct ica_writer *out)
{
    for (size_t i = 0; i < entry->package.n_files; i++) {
        const struct ica_model_file *file = &entry->package.files[i];
        char size[32];
        ica_file_size_format(size, sizeof size, file->size_bytes);
        append_line(out, i ? "" : "files:", file->name);
        ica_write(out, "%-13s   %s, SHA-256 %s\n", "", size,
                  file->sha256[0] ? file->sha256 : "unknown");
        if (file->url[0]) {
            ica_write(out, "%-13s   ", "");
            ica_write_line(out, file->url, SIZE_MAX);
        }
    }
}

enum ica_status ica_models_show(struct ica_models_command *command, const char *name,
                                struct ica_error *err)
{
    const struct ica_catalogue_entry *entry = NULL;
    struct ica_writer *text = ICA_OUTPUT(err);
    enum ica_status status = ica_models_find(command, name, &entry, err);
    if (!status && ica_models_want_json(command)) {
        status = ica_models_append_entry_json(command, entry, text->buffer, err);
    } else if (!status) {
        append_identity(entry, text);
        append_tensors(entry, text);
        append_files(entry, text);
    }
    return ica_console_finish(text, status);
}
