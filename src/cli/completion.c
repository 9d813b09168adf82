/* SPDX-License-Identifier: Apache-2.0 */
/* The commands `completion` and, for its scripts, `complete`. */
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "cli/commands.h"
#include "cli/complete.h"
#include "cli/console.h"

enum ica_status ica_command_completion(const struct ica_settings *settings, struct ica_error *err)
{
    const char *script = settings->n_paths == 1 ? ica_completion_script(settings->paths[0]) : NULL;
    if (!script) {
        return ica_error_set(err, ICA_EINVALID, "completion takes bash, zsh or fish.");
    }
    return ica_say(err, "%s", script);
}

/* Append `name` if it completes the last word, which may have the form "--option=name". */
static void add_candidate(const struct ica_settings *settings, const char *name,
                          struct ica_writer *out)
{
    const char *word = settings->paths[settings->n_paths - 1];
    const char *equals = strchr(word, '=');
    const char *begin = equals ? equals + 1 : word;
    int prefix_length =
        word[0] == '-' ? (int)(begin - word) : 0; /* bash makes "=" a separate word */
    if (strncmp(name, begin, strlen(begin)) == 0) {
        ica_write(out, "%.*s%s\n", prefix_length, word, name);
    }
}

static void complete_models(struct ica_program *program, const struct ica_settings *settings,
                            struct ica_writer *out)
{
    struct ica_models models;
    out->status = program->open_models(program, settings, false, &models, out->err);
    for (size_t i = 0; !out->status && i < models.catalogue->n_entries; i++) {
        const struct ica_catalogue_entry *entry = &models.catalogue->entries[i];
        if (ica_catalogue_can_embed(entry)) {
            add_candidate(settings, entry->model.name, out);
        }
    }
}

static void complete_formats(const struct ica_program *program, enum ica_command command,
                             const struct ica_settings *settings, struct ica_writer *out)
{
    bool of_search = command == ICA_COMMAND_SEARCH;
    bool of_groups = command == ICA_COMMAND_CLUSTER || command == ICA_COMMAND_COLLECTIONS;
    add_candidate(settings, "table", out);
    if (!of_groups) {
        add_candidate(settings, of_search ? "paths" : "json", out);
        add_candidate(settings, "csv", out);
    }
    for (size_t i = 0; of_search && program->search_reports[i]; i++) {
        add_candidate(settings, program->search_reports[i]->name, out);
    }
    for (size_t i = 0; of_groups && program->reports[i]; i++) {
        add_candidate(settings, program->reports[i]->name, out);
    }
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
    struct ica_writer *out = ICA_OUTPUT(err);
    enum ica_status status = ica_complete(settings->paths, settings->n_paths, out->buffer, err);
    const char *found = ica_buffer_text(out->buffer);
    if (!status && strcmp(found, ICA_COMPLETE_MODELS "\n") == 0) {
        ica_buffer_clear(out->buffer);
        complete_models(program, settings, out);
    } else if (!status && ica_text_starts_with(found, ICA_COMPLETE_FORMATS)) {
        enum ica_command command = command_of(found);
        ica_buffer_clear(out->buffer);
        complete_formats(program, command, settings, out);
    }
    return ica_console_finish(out, status);
}
