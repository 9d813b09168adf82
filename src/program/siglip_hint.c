/* SPDX-License-Identifier: Apache-2.0 */
/* Suggests SigLIP to users who lack it, once per command. */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "program/program.h"

const struct ica_catalogue_entry *ica_program_missing_siglip(const struct program *program)
{
    const struct ica_catalogue_entry *entry =
        program->catalogue ? ica_catalogue_find(program->catalogue, ICA_SIGLIP_MODEL) : NULL;
    return entry && !entry->installed && !entry->problem ? entry : NULL;
}

static bool has_chosen_describer(const struct ica_settings *settings)
{
    for (size_t i = 0; i < ica_n_grouping_options(); i++) {
        if (strcmp(ica_grouping_option_at(i)->name, "describer") == 0) {
            return settings->grouping.given >> i & 1;
        }
    }
    return false;
}

/* An empty file in the cache remembers the hint. Where none can be made, there is no hint. */
static bool is_first_time(const struct program *program, const struct ica_settings *settings)
{
    const char *name = settings->command == ICA_COMMAND_SEARCH ? "hint-search" : "hint-cluster";
    char path[ICA_MAX_PATH];
    if (!program->cache_dir[0] || ica_path_join(path, program->cache_dir, name, NULL)) {
        return false;
    }
    int file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    return file >= 0 && close(file) == 0;
}

void ica_program_hint(struct ica_program *self, const struct ica_settings *settings)
{
    const struct program *program = (const struct program *)self;
    const struct ica_catalogue_entry *siglip = ica_program_missing_siglip(program);
    if (!siglip || settings->quiet || *settings->model || has_chosen_describer(settings) ||
        !is_first_time(program, settings)) {
        return;
    }
    (void)fprintf(
        stderr,
        "Hint: for better names and search, run `image-cluster-ai models pull %s` (%.0f MB).\n",
        siglip->model.name, (double)ica_model_package_bytes(&siglip->package) / 1e6);
}
