/* SPDX-License-Identifier: Apache-2.0 */
/* The captioning model behind the describer "smolvlm". */
#include <string.h>

#include "adapters/describers/captioning/network_captioner.h"
#include "adapters/model_formats/manifest/manifest_catalogue.h"
#include "adapters/model_formats/tokenizer_json/tokenizer_json.h"
#include "base/log.h"
#include "program/program.h"

/* The first installed model of the architecture, else the last unusable one, else NULL. */
static const struct ica_catalogue_entry *find_captioner(const struct ica_model_catalogue *catalogue)
{
    const char *architecture = ICA_CAPTIONER_ARCHITECTURE;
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

static enum ica_status open_entry(struct program *program, const struct ica_catalogue_entry *entry,
                                  const struct ica_settings *settings, size_t n_threads,
                                  struct ica_error *err)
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
        .max_pictures = ICA_DEFAULT_CAPTIONER_PICTURES,
    };
    if (entry->problem) {
        return ica_error_set(err, ICA_EINVALID, "%s", entry->problem);
    }
    enum ica_status status = ica_manifest_check_files(entry->folder, &entry->package, false, err);
    return status ? status
                  : ica_model_set_open_captioner(program->models, ica_network_captioner_open,
                                                 &config, &program->captioner, err);
}

enum ica_status ica_program_open_captioner(struct program *program,
                                           const struct ica_settings *settings, size_t n_threads,
                                           struct ica_error *err)
{
    enum ica_status status = ica_program_open_catalogue(program, settings, err);
    if (status) {
        return status;
    }
    const struct ica_catalogue_entry *entry = find_captioner(program->catalogue);
    bool is_there = entry && (entry->installed || !ica_model_package_is_pullable(&entry->package));
    bool is_wanted = strcmp(settings->grouping.describer, ICA_SMOLVLM_DESCRIBER) == 0;
    if (is_wanted && !is_there) {
        return ica_error_set(err, ICA_ENOTFOUND,
                             "--describer " ICA_SMOLVLM_DESCRIBER " needs a captioning model, and "
                             "none is installed. Run `image-cluster-ai models pull %s`.",
                             entry ? entry->model.name : "smolvlm-256m");
    }
    if (is_wanted) {
        return open_entry(program, entry, settings, n_threads, err);
    }
    struct ica_error failure = {0};
    if (is_there && open_entry(program, entry, settings, n_threads, &failure)) {
        ica_log(ICA_LOG_WARNING, ICA_SMOLVLM_DESCRIBER, "%s", failure.text);
    }
    return ICA_OK;
}
