/* SPDX-License-Identifier: Apache-2.0 */
/* `models list` and `models devices`: which there are, as a table, JSON or CSV. */
#include <stdio.h>
#include <string.h>

#include "cli/console.h"
#include "cli/listing.h"
#include "cli/models/byte_progress.h"
#include "cli/models/models_command.h"

#define CHOICE_COLUMNS 19

/* What comes out of a model: numbers and classes, or captions. */
static void describe_output(const struct ica_catalogue_entry *entry, char *text, size_t size)
{
    const struct ica_model *model = &entry->model;
    if (ica_model_is_captioner(model)) {
        (void)snprintf(text, size, "%6s %8s  %-5s", "-", "captions", "-");
    } else if (entry->package.face_detector[0]) {
        (void)snprintf(text, size, "%6zu %8s  %-5s", model->dim, "-", "faces");
    } else {
        (void)snprintf(text, size, "%6zu %8zu  %-5s", model->dim, model->n_classes,
                       entry->package.tokenizer[0] ? "words" : "-");
    }
}

static void append_model(const struct ica_models_command *command,
                         const struct ica_catalogue_entry *entry, struct ica_writer *out)
{
    const struct ica_model *model = &entry->model;
    char size[24] = "-";
    char output[64];
    uint64_t bytes = ica_model_package_bytes(&entry->package);
    if (bytes > 0) {
        ica_bytes_format(size, sizeof size, bytes);
    }
    describe_output(entry, output, sizeof output);
    ica_write(out, "%c %-30s %-8s %6u %s  %-9s %9s  ",
              strcmp(model->name, command->default_name) == 0 ? '*' : ' ', model->name,
              model->version, model->crop.size, output, ica_models_state(entry), size);
    ica_write_cut(out, model->licence, SIZE_MAX);
    ica_write_text(out, "\n");
    if (entry->problem) {
        ica_write_text(out, "    ");
        ica_write_line(out, entry->problem, SIZE_MAX);
    }
}

/* "  finest             dinov2-vitb14                  finer differences ..." */
static void append_choice(const struct ica_catalogue_entry *entry, struct ica_writer *out)
{
    const char *choice = entry->package.choice;
    size_t columns = ica_text_columns(choice);
    int gap = columns < CHOICE_COLUMNS ? (int)(CHOICE_COLUMNS - columns) : 1;
    ica_write_text(out, "  ");
    ica_write_cut(out, choice, SIZE_MAX);
    ica_write(out, "%*s%-30s ", gap, "", entry->model.name);
    ica_write_line(out, entry->package.use, SIZE_MAX);
}

/* The manifests say what each is the one to take for. */
static void append_choices(const struct ica_model_catalogue *catalogue, struct ica_writer *out)
{
    bool is_first = true;
    for (size_t i = 0; i < catalogue->n_entries; i++) {
        const struct ica_catalogue_entry *entry = &catalogue->entries[i];
        if (!entry->package.choice[0] || entry->problem) {
            continue;
        }
        if (is_first) {
            ica_write_text(out, "\nRecommended:\n");
        }
        append_choice(entry, out);
        is_first = false;
    }
}

static void append_table(const struct ica_models_command *command, struct ica_writer *out)
{
    const struct ica_model_catalogue *catalogue = command->models.catalogue;
    ica_write(out, "  %-30s %-8s %6s %6s %8s  %-5s  %-9s %9s  %s\n", "model", "version", "pixels",
              "dim", "classes", "reads", "installed", "size", "licence");
    for (size_t i = 0; i < catalogue->n_entries; i++) {
        append_model(command, &catalogue->entries[i], out);
    }
    append_choices(catalogue, out);
}

static json_t *model_rows(const struct ica_models_command *command)
{
    const struct ica_model_catalogue *catalogue = command->models.catalogue;
    json_t *rows = json_array();
    for (size_t i = 0; i < catalogue->n_entries; i++) {
        const struct ica_catalogue_entry *entry = &catalogue->entries[i];
        const struct ica_model *model = &entry->model;
        ica_json_add(
            &rows,
            json_pack("{s:s, s:s, s:b, s:b, s:i, s:I, s:b, s:b, s:I, s:s}",                       //
                      "name", model->name,                                                        //
                      "version", model->version,                                                  //
                      "default", strcmp(model->name, command->default_name) == 0,                 //
                      "installed", entry->installed,                                              //
                      "pixels", (int)model->crop.size,                                            //
                      "dimension", (json_int_t)model->dim,                                        //
                      "text", entry->package.tokenizer[0] != 0 && !ica_model_is_captioner(model), //
                      "captioner", ica_model_is_captioner(model),                                 //
                      "size_bytes", (json_int_t)ica_model_package_bytes(&entry->package),         //
                      "licence", model->licence));
    }
    return rows;
}

enum ica_status ica_models_list(struct ica_models_command *command, const char *argument,
                                struct ica_error *err)
{
    (void)argument;
    if (strcmp(command->settings->format, "csv") == 0) {
        return ica_listing_print_rows(
            command->settings, model_rows(command), "models",
            "name,version,default,installed,pixels,dimension,text,captioner,size_bytes,licence",
            err);
    }
    struct ica_writer *text = ICA_OUTPUT(err);
    if (ica_models_want_json(command)) {
        ICA_WRITE_WITH(text, ica_models_append_list_json(command, text->buffer, text->err));
    } else {
        append_table(command, text);
    }
    return ica_console_finish(text, ICA_OK);
}

enum ica_status ica_models_devices(struct ica_models_command *command, const char *argument,
                                   struct ica_error *err)
{
    (void)argument;
    struct ica_device devices[ICA_MAX_DEVICES];
    size_t n = 0;
    json_t *rows = json_array();
    struct ica_writer *text = ICA_OUTPUT(err);
    ICA_WRITE_WITH(text, ica_inference_devices(command->models.tools.engine, devices, &n, err));
    ica_write(text, "%-10s %s\n", "device", "description");
    for (size_t i = 0; i < n && !text->status; i++) {
        ica_write(text, "%-10s ", devices[i].name);
        ica_write_line(text, devices[i].title, SIZE_MAX);
        ica_json_add(&rows, json_pack("{s:s, s:o}", "name", devices[i].name, "title",
                                      ica_json_text(devices[i].title)));
    }
    return ica_listing_finish(command->settings, text, rows, "devices", "name,title");
}
