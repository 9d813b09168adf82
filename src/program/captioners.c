/* SPDX-License-Identifier: Apache-2.0 */
/* The captioning models behind the describers "smolvlm", "florence" and "blip". */
#include <stdlib.h>
#include <string.h>

#include "adapters/describers/captioning/network_captioner.h"
#include "adapters/model_formats/manifest/manifest_catalogue.h"
#include "adapters/model_formats/tokenizer_json/tokenizer_json.h"
#include "base/log.h"
#include "program/program.h"

/* The first installed model of the architecture, else the last unusable one, else NULL. */
static const struct ica_catalogue_entry *find_captioner(const struct ica_model_catalogue *catalogue,
                                                        const char *architecture)
{
    const struct ica_catalogue_entry *found = NULL;
    for (size_t i = 0; i < catalogue->n_entries && (!found || !found->installed); i++) {
        const struct ica_catalogue_entry *entry = &catalogue->entries[i];
        bool is_broken =
            entry->problem && strncmp(entry->model.name, architecture, strlen(architecture)) == 0;
        if (is_broken || strcmp(entry->model.caption.architecture, architecture) == 0) {
            found = entry;
        }
    }
    return found;
}

/* Report that no captioning model is installed. `entry` is one that could be pulled, or NULL. */
static enum ica_status report_not_installed(const char *describer,
                                            const struct ica_settings *settings,
                                            const struct ica_catalogue_entry *entry,
                                            struct ica_error *err)
{
    char data_dir[ICA_MAX_PATH];
    if (entry) {
        return ica_error_set(err, ICA_ENOTFOUND,
                             "--describer %s needs a captioning model, and none is installed. Run "
                             "`image-cluster-ai models pull %s`.",
                             describer, entry->model.name);
    }
    enum ica_status status = ica_path_data_dir(data_dir, settings->data_dir, err);
    if (status) {
        return status;
    }
    char *plain = realpath(data_dir, NULL);
    status = ica_error_set(
        err, ICA_ENOTFOUND,
        "--describer %s needs a captioning model, and none is installed. `--describer smolvlm` "
        "has one to be pulled. For BLIP, make one with Python and add it: `python3 -m venv blip`, "
        "`blip/bin/pip install torch transformers onnx`, `blip/bin/python "
        "%.120s/tools/export_blip.py --weights Salesforce/blip-image-captioning-base blip-model`, "
        "`image-cluster-ai models add blip-model`.",
        describer, plain ? plain : data_dir);
    free(plain);
    return status;
}

static enum ica_status open_entry(struct program *program, const struct ica_catalogue_entry *entry,
                                  const struct ica_settings *settings, size_t n_threads,
                                  struct ica_captioner **out, struct ica_error *err)
{
    bool lacks_int8_files = *entry->package.int8_graph && !entry->int8_graph_path;
    const struct ica_captioner_config config = {
        .engine = program->inference,
        .model = &entry->model,
        .package = &entry->package,
        .folder = entry->folder,
        .open_tokenizer = ica_tokenizer_json_open,
        .cache_dir = program->cache_dir[0] ? program->cache_dir : NULL,
        .device = settings->device,
        .precision = lacks_int8_files ? ICA_PRECISION_F32 : (enum ica_precision)settings->precision,
        .n_threads = n_threads,
        .is_detailed = settings->detailed_captions,
        .max_pictures = ICA_DEFAULT_CAPTIONER_PICTURES,
    };
    if (entry->problem) {
        return ica_error_set(err, ICA_EINVALID, "%s", entry->problem);
    }
    enum ica_status status = ica_manifest_check_files(entry->folder, &entry->package, false, err);
    return status ? status
                  : ica_model_set_open_captioner(program->models, ica_network_captioner_open,
                                                 &config, out, err);
}

enum ica_status ica_program_open_captioner(struct program *program, const char *describer,
                                           const struct ica_settings *settings, size_t n_threads,
                                           struct ica_captioner **out, struct ica_error *err)
{
    struct ica_error failure = {0};
    bool is_wanted = strcmp(settings->grouping.describer, describer) == 0;
    enum ica_status status = ica_program_open_catalogue(program, settings, err);
    const struct ica_catalogue_entry *entry =
        status ? NULL : find_captioner(program->catalogue, describer);
    bool is_there = entry && (entry->installed || !ica_model_package_is_pullable(&entry->package));
    *out = NULL;
    if (status || !is_there) {
        return status || !is_wanted ? status
                                    : report_not_installed(describer, settings, entry, err);
    }
    failure.status = open_entry(program, entry, settings, n_threads, out, &failure);
    if (failure.status && is_wanted) {
        return ica_error_set(err, failure.status, "%s", failure.text);
    }
    if (failure.status) {
        ica_log(ICA_LOG_WARNING, describer, "%s", failure.text);
    }
    return ICA_OK;
}
