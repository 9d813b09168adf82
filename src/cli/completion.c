/* SPDX-License-Identifier: Apache-2.0 */
/* The commands `completion` and, for its scripts, `complete`. */
#include <stdio.h>
#include <string.h>

#include "cli/commands.h"
#include "cli/complete.h"
#include "cli/console.h"

#define MAX_BYTES ((size_t)1 << 20)

static enum ica_status print(struct ica_buffer *text, enum ica_status status, struct ica_error *err)
{
    if (!status) {
        status = ica_console_print(text, err);
    }
    ica_buffer_clear(text);
    return status;
}

enum ica_status ica_command_completion(const struct ica_settings *settings, struct ica_error *err)
{
    const char *script = settings->n_paths == 1 ? ica_completion_script(settings->paths[0]) : NULL;
    if (!script) {
        return ica_error_set(err, ICA_EINVALID, "completion takes bash, zsh or fish.");
    }
    struct ica_buffer text = {.max_bytes = MAX_BYTES};
    return print(&text, ica_buffer_append_text(&text, script, err), err);
}

/* Append `name` if it completes the last word, which may have the form "--option=name". */
static enum ica_status add_candidate(const struct ica_settings *settings, const char *name,
                                     struct ica_buffer *out, struct ica_error *err)
{
    const char *word = settings->paths[settings->n_paths - 1];
    const char *equals = strchr(word, '=');
    const char *begin = equals ? equals + 1 : word;
    int prefix_length =
        word[0] == '-' ? (int)(begin - word) : 0; /* bash makes "=" a separate word */
    return strncmp(name, begin, strlen(begin)) == 0
               ? ica_buffer_printf(out, err, "%.*s%s\n", prefix_length, word, name)
               : ICA_OK;
}

static enum ica_status complete_models(struct ica_program *program,
                                       const struct ica_settings *settings, struct ica_buffer *out,
                                       struct ica_error *err)
{
    struct ica_models models;
    enum ica_status status = program->open_models(program, settings, false, &models, err);
    for (size_t i = 0; !status && i < models.catalogue->n_entries; i++) {
        const struct ica_catalogue_entry *entry = &models.catalogue->entries[i];
        status = ica_catalogue_can_embed(entry)
                     ? add_candidate(settings, entry->model.name, out, err)
                     : ICA_OK;
    }
    return status;
}

static enum ica_status complete_formats(const struct ica_program *program, enum ica_command command,
                                        const struct ica_settings *settings, struct ica_buffer *out,
                                        struct ica_error *err)
{
    bool of_search = command == ICA_COMMAND_SEARCH;
    bool of_groups = command == ICA_COMMAND_CLUSTER || command == ICA_COMMAND_COLLECTIONS;
    enum ica_status status = add_candidate(settings, "table", out, err);
    if (!status && !of_groups) {
        status = add_candidate(settings, of_search ? "paths" : "json", out, err);
        status = status ? status : add_candidate(settings, "csv", out, err);
    }
    for (size_t i = 0; !status && of_search && program->search_reports[i]; i++) {
        status = add_candidate(settings, program->search_reports[i]->name, out, err);
    }
    for (size_t i = 0; !status && of_groups && program->reports[i]; i++) {
        status = add_candidate(settings, program->reports[i]->name, out, err);
    }
    return status;
}

/* The command that follows ICA_COMPLETE_FORMATS in `line`. */
static enum ica_command command_of(const char *line)
{
    char name[ICA_MAX_OPTION_NAME];
    const char *rest = line + strlen(ICA_COMPLETE_FORMATS);
    (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(rest, "\n"), rest);
    return ica_command_find(name);
}

enum ica_status ica_command_complete(struct ica_program *program,
                                     const struct ica_settings *settings, struct ica_error *err)
{
    struct ica_buffer text = {.max_bytes = MAX_BYTES};
    enum ica_status status = ica_complete(settings->paths, settings->n_paths, &text, err);
    const char *found = ica_buffer_text(&text);
    bool wants_models = strcmp(found, ICA_COMPLETE_MODELS "\n") == 0;
    bool wants_formats = strncmp(found, ICA_COMPLETE_FORMATS, sizeof ICA_COMPLETE_FORMATS - 1) == 0;
    enum ica_command command = wants_formats ? command_of(found) : ICA_COMMAND_UNSET;
    if (!status && (wants_models || wants_formats)) {
        ica_buffer_clear(&text);
        status = wants_models ? complete_models(program, settings, &text, err)
                              : complete_formats(program, command, settings, &text, err);
    }
    return print(&text, status, err);
}
