/* SPDX-License-Identifier: Apache-2.0 */
/* The command `index`: what searches have kept. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "cli/commands.h"
#include "cli/console.h"
#include "cli/interrupt.h"
#include "cli/listing.h"
#include "cli/search/index_folders.h"
#include "cli/search/search_model.h"

#define MODEL_COLUMNS  32
#define COLUMNS_BEFORE 64 /* those of the folder */

/* ---- list -------------------------------------------------------------------------------------
 */

struct table {
    struct ica_writer *text;
    size_t columns; /* of the folder */
    json_t *rows;   /* for JSON and CSV */
};

static enum ica_status append_generation(void *context, const char *folder,
                                         const struct ica_index_generation *generation,
                                         struct ica_error *err)
{
    struct table *table = context;
    const struct ica_model *model = &generation->model;
    char name[ICA_MAX_MODEL_NAME + ICA_MAX_MODEL_VERSION + 1];
    (void)snprintf(name, sizeof name, "%s@%s", model->name, model->version);
    double mebibytes =
        (double)generation->n_images * (double)model->dim * sizeof(float) / (1 << 20);
    char *shown = ica_text_copy_utf8(folder, strlen(folder));
    if (!shown) {
        return ica_error_nomem(err, "a path");
    }
    ica_json_add(&table->rows,
                 json_pack("{s:o, s:s, s:s, s:I, s:I, s:b}", "folder", ica_json_text(folder),
                           "model", model->name, "version", model->version, "images",
                           (json_int_t)generation->n_images, "failed",
                           (json_int_t)generation->n_failed, "complete", generation->is_current));
    ica_write(table->text, "%-*s %8zu %6zu %8.1fM  ", MODEL_COLUMNS, name, generation->n_images,
              generation->n_failed, mebibytes);
    ica_write_cut(table->text, shown, table->columns);
    ica_write_text(table->text, generation->is_current ? "\n" : " (incomplete)\n");
    free(shown);
    return table->text->status;
}

static enum ica_status list(struct ica_image_index *index, const struct ica_settings *settings,
                            struct ica_error *err)
{
    size_t columns = ica_console_of(stdout).columns;
    struct ica_writer *text = ICA_OUTPUT(err);
    struct table table = {text, columns > COLUMNS_BEFORE ? columns - COLUMNS_BEFORE : 1,
                          json_array()};
    ica_write(text, "%-*s %8s %6s %9s  %s\n", MODEL_COLUMNS, "model", "images", "failed", "size",
              "folder");
    size_t head = text->buffer->size;
    ICA_WRITE_WITH(text, ica_image_index_list(index, NULL, append_generation, &table, err));
    if (text->buffer->size == head) {
        ica_buffer_clear(text->buffer);
        ica_write_text(text, "Nothing is indexed yet. Search a folder to index it, or run:\n"
                             "  image-cluster-ai index update DIR\n");
    }
    return ica_listing_finish(settings, text, table.rows, "folders",
                              "folder,model,version,images,failed,complete");
}

/* ---- update -----------------------------------------------------------------------------------
 */

static enum ica_status update(struct ica_program *program, const struct ica_settings *settings,
                              struct ica_image_index *index, struct ica_error *err)
{
    struct ica_index_folders folders = {0};
    struct ica_models models;
    const char *model = NULL;
    struct ica_engine engine;
    ica_interrupt_watch();
    enum ica_status status = ica_index_folders_open(
        &folders, program, settings, settings->paths + 1, settings->n_paths - 1, err);
    status = status ? status : program->open_models(program, settings, false, &models, err);
    if (!status) {
        status = ica_search_model_choose(&models, index, folders.items[0]->path, settings->model,
                                         false, &model, err);
    }
    status = status ? status : program->open_search(program, settings, model, &engine, err);
    status =
        status ? status : ica_index_folders_update(&folders, settings, true, index, &engine, err);
    ica_index_folders_clear(&folders);
    return status;
}

/* ---- remove -----------------------------------------------------------------------------------
 */

/* A folder that is gone is known by the name that it was given under. */
static enum ica_status remove_folder(const struct ica_settings *settings,
                                     struct ica_image_index *index, const char *given,
                                     struct ica_error *err)
{
    char *found = realpath(given, NULL);
    const char *model = *settings->model ? settings->model : NULL;
    size_t n_removed = 0;
    enum ica_status status =
        ica_image_index_remove(index, found ? found : given, model, &n_removed, err);
    free(found);
    return status || n_removed > 0
               ? status
               : ica_error_set(err, ICA_ENOTFOUND,
                               "%.300s is not in the index%s%.100s. `image-cluster-ai index list` "
                               "shows the indexed folders.",
                               given, model ? " with model " : "", model ? model : "");
}

enum ica_status ica_command_index(struct ica_program *program, const struct ica_settings *settings,
                                  struct ica_error *err)
{
    const char *verb = settings->n_paths > 0 ? settings->paths[0] : "list";
    bool is_list = strcmp(verb, "list") == 0 && settings->n_paths <= 1;
    bool is_update = strcmp(verb, "update") == 0 && settings->n_paths > 1;
    bool is_remove = strcmp(verb, "remove") == 0 && settings->n_paths > 1;
    struct ica_image_index *index;
    if (!is_list && !is_update && !is_remove) {
        return ica_error_set(err, ICA_EINVALID, "index takes list, update DIR... or remove DIR...");
    }
    enum ica_status status =
        ica_format_check(settings, verb, is_list ? ICA_LISTING_FORMATS : ICA_TABLE_ONLY, err);
    status = status ? status : program->open_index(program, settings, &index, err);
    if (!status && !is_remove) {
        return is_list ? list(index, settings, err) : update(program, settings, index, err);
    }
    for (size_t i = 1; i < settings->n_paths && !status; i++) {
        status = remove_folder(settings, index, settings->paths[i], err);
    }
    return status;
}
