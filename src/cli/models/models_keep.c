/* SPDX-License-Identifier: Apache-2.0 */
/* `models verify`, `models remove` and `models default`. */
#include <stdio.h>
#include <string.h>

#include "application/models/pull_model.h"
#include "cli/console.h"
#include "cli/interrupt.h"
#include "cli/models/byte_progress.h"
#include "cli/models/models_command.h"

/* ---- verify -----------------------------------------------------------------------------------
 */

struct verifying {
    const struct ica_models_command *command;
    struct ica_byte_progress progress;
    struct ica_writer *text;
    size_t n_wrong;
};

static void append_result(struct verifying *verifying, const struct ica_catalogue_entry *entry,
                          size_t i, enum ica_file_state state, const struct ica_model_file *found)
{
    static const char *const words[] = {
        [ICA_FILE_OK] = "ok",
        [ICA_FILE_MISSING] = "missing",
        [ICA_FILE_UNREADABLE] = "cannot be read",
        [ICA_FILE_WRONG_SIZE] = "wrong size",
        [ICA_FILE_DIFFERS] = "differs",
    };
    const struct ica_model_file *file = &entry->package.files[i];
    struct ica_writer *text = verifying->text;
    bool is_left_out = state == ICA_FILE_MISSING && file->is_optional;
    ica_write(text, "%-30s %-14s ", entry->model.name, is_left_out ? "missing" : words[state]);
    ica_write_cut(text, file->name, SIZE_MAX);
    if (state == ICA_FILE_WRONG_SIZE) {
        ica_write(text, "  (%llu bytes instead of %llu)", (unsigned long long)found->size_bytes,
                  (unsigned long long)file->size_bytes);
    }
    if (state == ICA_FILE_DIFFERS) {
        ica_write(text, "  (SHA-256 %s)", found->sha256);
    }
    verifying->n_wrong += state != ICA_FILE_OK && !is_left_out;
    ica_write_text(text, "\n");
}

/* A failure, such as a read-only store, is only reported: the model is intact and still works. */
static enum ica_status rebuild(struct verifying *verifying, const struct ica_catalogue_entry *entry,
                               struct ica_error *err)
{
    const char *name = entry->model.name;
    struct ica_error failure = {0};
    ica_byte_progress_begin(&verifying->progress, name);
    enum ica_status status = ica_rebuild_model(&verifying->command->models.tools, entry,
                                               &verifying->progress.monitor, &failure);
    if (status == ICA_ECANCELLED) {
        return ica_error_set(err, status, "%s", failure.text);
    }
    if (status) {
        ica_write(verifying->text, "%-30s works, but could not be rebuilt with faster graphs: %s\n",
                  name, failure.text);
    } else {
        ica_write(verifying->text,
                  "%-30s was rebuilt with faster graphs. Restart any server that uses it.\n", name);
    }
    return ICA_OK;
}

static enum ica_status verify_entry(struct verifying *verifying,
                                    const struct ica_catalogue_entry *entry, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    if (entry->problem) {
        verifying->n_wrong++;
        ica_write(verifying->text, "%-30s %-14s ", entry->model.name, "problem");
        ica_write_line(verifying->text, entry->problem, SIZE_MAX);
        return ICA_OK;
    }
    size_t n_wrong_before = verifying->n_wrong;
    for (size_t i = 0; i < entry->package.n_files && !status; i++) {
        enum ica_file_state state = ICA_FILE_OK;
        struct ica_model_file found;
        ica_byte_progress_begin(&verifying->progress, entry->package.files[i].name);
        status = ica_verify_file(verifying->command->models.tools.store, entry, i,
                                 &verifying->progress.monitor, &state, &found, err);
        if (!status) {
            append_result(verifying, entry, i, state, &found);
        }
    }
    bool is_intact = !status && verifying->n_wrong == n_wrong_before;
    return is_intact && entry->is_outdated ? rebuild(verifying, entry, err) : status;
}

/* Files that were put there by hand become a model when they are verified. */
static enum ica_status adopt(struct verifying *verifying, const struct ica_catalogue_entry *entry,
                             struct ica_error *err)
{
    const struct ica_pull_request request = {.entry = entry,
                                             .monitor = &verifying->progress.monitor};
    ica_byte_progress_begin(&verifying->progress, entry->model.name);
    enum ica_status status = ica_adopt_model(&verifying->command->models.tools, &request, err);
    if (status == ICA_ENOTFOUND) {
        return ica_error_prefix(err, status,
                                "The model %s is not complete: pull it, or put its files into "
                                "%.200s/%s. ",
                                entry->model.name, verifying->command->models.tools.store->folder,
                                entry->model.name);
    }
    return status ? status
                  : ica_buffer_printf(verifying->text->buffer, err,
                                      "%-30s was built from the files in its folder; it works.\n",
                                      entry->model.name);
}

static enum ica_status verify_named(struct verifying *verifying, const char *name,
                                    struct ica_error *err)
{
    const struct ica_catalogue_entry *entry = NULL;
    enum ica_status status = ica_models_find(verifying->command, name, &entry, err);
    if (status) {
        return status;
    }
    bool is_promise = !entry->problem && !entry->in_store && !entry->package.is_complete;
    return is_promise ? adopt(verifying, entry, err) : verify_entry(verifying, entry, err);
}

static enum ica_status verify_all(struct verifying *verifying, struct ica_error *err)
{
    const struct ica_model_catalogue *catalogue = verifying->command->models.catalogue;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < catalogue->n_entries && !status; i++) {
        const struct ica_catalogue_entry *entry = &catalogue->entries[i];
        if (entry->installed || entry->in_store) {
            status = verify_entry(verifying, entry, err);
        }
    }
    return status;
}

enum ica_status ica_models_verify(struct ica_models_command *command, const char *name,
                                  struct ica_error *err)
{
    struct verifying verifying = {.command = command, .text = ICA_OUTPUT(err)};
    ica_interrupt_watch();
    ica_byte_progress_init(&verifying.progress, command->models.clock, command->settings->quiet);
    enum ica_status status =
        name ? verify_named(&verifying, name, err) : verify_all(&verifying, err);
    ica_byte_progress_erase(&verifying.progress);
    status = ica_console_finish(verifying.text, status);
    if (!status && verifying.n_wrong > 0) {
        status = ica_error_set(
            err, ICA_EMODEL,
            "Verification failed for %zu of the files. Remove the model and install it again.",
            verifying.n_wrong);
    }
    return status;
}

/* ---- remove and default -----------------------------------------------------------------------
 */

enum ica_status ica_models_remove(struct ica_models_command *command, const char *name,
                                  struct ica_error *err)
{
    struct ica_model_store *store = command->models.tools.store;
    const struct ica_catalogue_entry *entry = ica_catalogue_find(command->models.catalogue, name);
    bool is_default = strcmp(name, command->default_name) == 0;
    size_t length = strlen(store->folder);
    bool is_in_store =
        entry && strncmp(entry->folder, store->folder, length) == 0 && entry->folder[length] == '/';
    if (entry && entry->installed && !is_in_store) {
        return ica_error_set(err, ICA_EINVALID,
                             "The model %s is bundled with the program (%.200s). Only models in "
                             "the store %.150s can be removed.",
                             name, entry->folder, store->folder);
    }
    if (is_default && !command->settings->force) {
        return ica_error_set(err, ICA_EINVALID,
                             "The model %s is the default: choose another with `image-cluster-ai "
                             "models default NAME` first, or give --force.",
                             name);
    }
    enum ica_status status = store->ops->remove(store, name, err);
    if (!status && is_default) {
        status = store->ops->save_default(store, "", err);
    }
    return status ? status : ica_say(err, "Removed %s\n", name);
}

enum ica_status ica_models_default(struct ica_models_command *command, const char *name,
                                   struct ica_error *err)
{
    const struct ica_catalogue_entry *entry = NULL;
    if (!name) {
        return ica_say(err, "%s\n", command->default_name);
    }
    enum ica_status status = ica_models_find(command, name, &entry, err);
    if (!status && ica_model_is_captioner(&entry->model)) {
        status = ica_error_set(err, ICA_EINVALID,
                               "The model %s writes captions and cannot group images: use it with "
                               "--describer %s.",
                               name, entry->model.caption.architecture);
    } else if (!status && entry->package.face_detector[0]) {
        status = ica_error_set(err, ICA_EINVALID,
                               "The model %s is only for faces: use it with `cluster --by person`.",
                               name);
    } else if (!status && !entry->installed) {
        status = ica_error_set(err, ICA_EINVALID,
                               "The model %s is not installed: pull or add it first.", name);
    }
    if (!status) {
        struct ica_model_store *store = command->models.tools.store;
        status = store->ops->save_default(store, name, err);
    }
    return status ? status : ica_say(err, "The default is now %s\n", name);
}
