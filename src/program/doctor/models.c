/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the inference engine and the default model. */
#include "program/doctor/checks.h"

static void check_engine(struct program *program, struct ica_checkup *checkup)
{
    struct ica_device devices[ICA_MAX_DEVICES];
    struct ica_error err = {0};
    size_t n = 0;
    enum ica_status status = ica_program_open_inference(program, &err);
    if (!status) {
        status = ica_inference_devices(program->inference, devices, &n, &err);
    }
    if (status) {
        ica_checkup_add(checkup, "engine", ICA_CHECK_PROBLEM, "%s", err.text);
    }
    for (size_t i = 0; i < n && !status; i++) {
        ica_checkup_add(checkup, "engine", ICA_CHECK_OK, "%s: %s", devices[i].name,
                        devices[i].title);
    }
}

/* Loading a model also tests it on a known image. */
static void check_default(struct program *program, const struct ica_settings *settings,
                          struct ica_checkup *checkup)
{
    struct ica_error err = {0};
    enum ica_status status =
        ica_program_open_model_set(program, settings, ica_program_n_threads(settings), &err);
    if (!status) {
        status = ica_program_choose_model(program, settings, &err);
    }
    if (status) {
        ica_checkup_add(checkup, "model", ICA_CHECK_PROBLEM, "%s", err.text);
    } else {
        const struct ica_model *model = &program->embedder->model;
        ica_checkup_add(checkup, "model", ICA_CHECK_OK, "%s@%s embedded a test image", model->name,
                        model->version);
    }
}

static void check_siglip(const struct program *program, struct ica_checkup *checkup)
{
    const struct ica_catalogue_entry *entry =
        program->catalogue ? ica_catalogue_find(program->catalogue, ICA_SIGLIP_MODEL) : NULL;
    if (ica_program_missing_siglip(program)) {
        ica_checkup_add(checkup, "SigLIP", ICA_CHECK_NOTE,
                        "Not installed. For better names and search, run `image-cluster-ai models "
                        "pull %s` (%.0f MB).",
                        ICA_SIGLIP_MODEL, (double)ica_model_package_bytes(&entry->package) / 1e6);
    } else if (entry && entry->installed) {
        ica_checkup_add(checkup, "SigLIP", ICA_CHECK_OK,
                        "installed: it names groups (describer cascade) and refines text search");
    }
}

void ica_check_models(struct program *program, const struct ica_settings *settings,
                      struct ica_checkup *checkup)
{
    check_engine(program, checkup);
    check_default(program, settings, checkup);
    check_siglip(program, checkup);
    for (size_t i = 0; program->catalogue && i < program->catalogue->n_entries; i++) {
        const struct ica_catalogue_entry *entry = &program->catalogue->entries[i];
        if (entry->problem) {
            ica_checkup_add(checkup, "model", ICA_CHECK_NOTE, "%s", entry->problem);
        }
    }
}
