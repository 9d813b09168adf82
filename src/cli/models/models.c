/* SPDX-License-Identifier: Apache-2.0 */
/* The command `models`: which verb is meant. */
#include <stdio.h>
#include <string.h>

#include "cli/commands.h"
#include "cli/console.h"
#include "cli/listing.h"
#include "cli/models/models_command.h"

static const struct verb {
    const char *name;
    ica_models_verb *run;
    const char *usage;
    size_t min_arguments;
    size_t max_arguments;
    bool needs_engine;
    const char *formats;
} verbs[] = {
    {"list", ica_models_list, "", 0, 0, false, ICA_LISTING_FORMATS},
    {"show", ica_models_show, " NAME", 1, 1, false, ICA_TABLE_OR_JSON},
    {"add", ica_models_add, " FILE.onnx|FOLDER", 1, 1, true, ICA_TABLE_ONLY},
    {"pull", ica_models_pull, " NAME|OWNER/NAME", 1, 1, true, ICA_TABLE_ONLY},
    {"verify", ica_models_verify, " [NAME]", 0, 1, true, ICA_TABLE_ONLY},
    {"remove", ica_models_remove, " NAME", 1, 1, false, ICA_TABLE_ONLY},
    {"default", ica_models_default, " [NAME]", 0, 1, false, ICA_TABLE_ONLY},
    {"devices", ica_models_devices, "", 0, 0, true, ICA_LISTING_FORMATS},
    {0},
};

/* A default that cannot be read hinders nobody who sets another. */
static void find_default(struct ica_models_command *command)
{
    struct ica_model_store *store = command->models.tools.store;
    struct ica_error failure = {0};
    if (store->ops->load_default(store, command->default_name, &failure)) {
        ica_complain("%s", failure.text);
    }
    if (!command->default_name[0]) {
        (void)snprintf(command->default_name, sizeof command->default_name, "%s",
                       ICA_DEFAULT_MODEL);
    }
}

enum ica_status ica_command_models(struct ica_program *program, const struct ica_settings *settings,
                                   struct ica_error *err)
{
    const char *name = settings->n_paths > 0 ? settings->paths[0] : "list";
    size_t n_arguments = settings->n_paths > 0 ? settings->n_paths - 1 : 0;
    const struct verb *verb = verbs;
    while (verb->name && strcmp(verb->name, name) != 0) {
        verb++;
    }
    if (!verb->name) {
        return ica_error_set(
            err, ICA_EINVALID,
            "models takes list, show, add, pull, verify, remove, default or devices, "
            "but got \"%.80s\".",
            name);
    }
    if (n_arguments < verb->min_arguments || n_arguments > verb->max_arguments) {
        return ica_error_set(err, ICA_EINVALID, "Usage: image-cluster-ai models %s%s", name,
                             verb->usage);
    }
    struct ica_models_command command = {.settings = settings};
    enum ica_status status = ica_format_check(settings, name, verb->formats, err);
    if (!status) {
        status = program->open_models(program, settings, verb->needs_engine, &command.models, err);
    }
    if (!status) {
        find_default(&command);
        status = verb->run(&command, n_arguments > 0 ? settings->paths[1] : NULL, err);
    }
    return status;
}
