/* SPDX-License-Identifier: Apache-2.0 */
/* Opens an engine with the caller's options. */
#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "base/memory.h"
#include "base/word_list.h"
#include "capi/capi.h"
#include "cli/option.h"

/* ---- Settings ---- */

/* The library parses its options as command-line arguments, so that both have the same options,
 * defaults and messages. */

/* Fixed arguments: the program, the command and --quiet before the options; "--" and a dummy path
 * after them, since the command requires one. */
#define N_FIRST 3
#define N_LAST  2

/* Options that runs accept in addition to the grouping options. */
static const char run_options[] =
    "recursive exclude max-images max-file-size pixels videos like save-classifier "
    "new-groups describe-images";
static const char engine_and_run_options[] = "model";
static const char of_engines_and_vectors[] = "threads";
/* Options that only make sense on the command line. */
static const char of_nobody[] =
    "format gallery copy-to link-to quiet config version help "
    "collections blobs grouping server key-file move-to move-back move-catalogued dry-run";

static bool is_grouping_option(const struct ica_option *option)
{
    return option->offset < sizeof(struct ica_grouping_options);
}

static bool applies_to(enum ica_capi_reader reader, const struct ica_option *option)
{
    bool is_run_option =
        is_grouping_option(option) || ica_word_is_listed(option->name, run_options);
    switch (reader) {
    case ICA_CAPI_EMBEDDING:
    case ICA_CAPI_CLUSTERING:
        return is_run_option || ica_word_is_listed(option->name, engine_and_run_options);
    case ICA_CAPI_VECTORS:
        return is_grouping_option(option) ||
               ica_word_is_listed(option->name, of_engines_and_vectors);
    case ICA_CAPI_ENGINE:
    default:
        return !is_run_option && !ica_word_is_listed(option->name, of_nobody);
    }
}

/* Unknown options pass, and are rejected by the parser. */
static enum ica_status check(enum ica_capi_reader reader, const char *text, struct ica_error *err)
{
    static const char *const readers[] = {
        [ICA_CAPI_ENGINE] = "opening an engine",
        [ICA_CAPI_EMBEDDING] = "embedding images",
        [ICA_CAPI_CLUSTERING] = "grouping images",
        [ICA_CAPI_VECTORS] = "grouping embeddings",
    };
    char name[ICA_MAX_OPTION_NAME];
    (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(text, "="), text);
    const struct ica_option *option = ica_option_find(ICA_COMMAND_CLUSTER, name);
    return !option || applies_to(reader, option)
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID, "%s is not a valid option for %s.", name,
                               readers[reader]);
}

/* Build the argument vector. Parsing permutes it, so the strings are owned by a separate block. */
static enum ica_status write_arguments(struct ica_capi_settings *settings, const char *command,
                                       const char *const options[], size_t n, struct ica_error *err)
{
    const char *const first[N_FIRST] = {"image-cluster-ai", command, "--quiet"};
    const char *const last[N_LAST] = {"--", "."};
    size_t size = 0;
    for (size_t i = 0; i < n; i++) {
        size += strlen(options[i]) + sizeof "--";
    }
    settings->arguments = ica_array_new(N_FIRST + n + N_LAST, sizeof *settings->arguments);
    settings->texts = ica_array_new(size, 1);
    if (!settings->arguments || !settings->texts) {
        return ica_error_nomem(err, "the options");
    }
    char **argument = settings->arguments;
    char *text = settings->texts;
    for (size_t i = 0; i < N_FIRST; i++) {
        *argument++ = (char *)(uintptr_t)first[i]; /* never written to */
    }
    for (size_t i = 0; i < n; i++) {
        *argument++ = text;
        text += snprintf(text, size - (size_t)(text - settings->texts), "--%s", options[i]) + 1;
    }
    for (size_t i = 0; i < N_LAST; i++) {
        *argument++ = (char *)(uintptr_t)last[i];
    }
    return ICA_OK;
}

enum ica_status ica_capi_settings_read(struct ica_capi_settings *settings,
                                       enum ica_capi_reader reader, const char *const options[],
                                       struct ica_error *err)
{
    size_t n = 0;
    for (; options && options[n]; n++) {
        enum ica_status status = check(reader, options[n], err);
        if (status) {
            return status;
        }
    }
    const char *command = reader == ICA_CAPI_EMBEDDING ? "embed" : "cluster";
    enum ica_status status = write_arguments(settings, command, options, n, err);
    return status ? status
                  : ica_settings_read(&settings->base, (int)(N_FIRST + n + N_LAST),
                                      settings->arguments, err);
}

void ica_capi_settings_clear(struct ica_capi_settings *settings)
{
    ica_settings_clear(&settings->base);
    free(settings->arguments);
    free(settings->texts);
    *settings = (struct ica_capi_settings){0};
}

/* ---- The engine ---- */

int icai_engine_open(struct icai_engine **out, const char *const options[], struct icai_error *err)
{
    struct ica_error reason = {0};
    struct icai_engine *engine = calloc(1, sizeof *engine);
    enum ica_status status =
        engine ? ica_capi_settings_read(&engine->settings, ICA_CAPI_ENGINE, options, &reason)
               : ica_error_nomem(&reason, "the engine");
    if (!status) {
        ica_log_set_level((enum ica_log_level)engine->settings.base.log_level); /* process-wide */
        status = ica_program_open_engine(&engine->program.base, &engine->settings.base,
                                         &engine->ports, &reason);
    }
    if (status) {
        icai_engine_close(engine);
        engine = NULL;
    }
    *out = engine;
    return ica_capi_finish(status, &reason, err);
}

void icai_engine_close(struct icai_engine *engine)
{
    if (engine) {
        ica_program_close_engine(&engine->program);
        ica_capi_settings_clear(&engine->settings);
        free(engine);
    }
}
