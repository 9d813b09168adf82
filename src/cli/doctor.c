/* SPDX-License-Identifier: Apache-2.0 */
/* The `doctor` command: checks the installation and suggests fixes. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "cli/checkup.h"
#include "cli/commands.h"
#include "cli/console.h"
#include "cli/listing.h"

static const char *const state_names[] = {
    [ICA_CHECK_OK] = "ok",
    [ICA_CHECK_NOTE] = "note",
    [ICA_CHECK_PROBLEM] = "problem",
};

void ica_checkup_add(struct ica_checkup *checkup, const char *part, enum ica_check_state state,
                     const char *format, ...)
{
    if (checkup->n == ICA_MAX_CHECKS) {
        return;
    }
    struct ica_check *check = &checkup->items[checkup->n++];
    va_list arguments;
    check->part = part;
    check->state = state;
    va_start(arguments, format);
    (void)vsnprintf(check->text, sizeof check->text, format, arguments);
    va_end(arguments);
}

static void append_table(const struct ica_checkup *checkup, struct ica_writer *out)
{
    for (size_t i = 0; i < checkup->n; i++) {
        const struct ica_check *check = &checkup->items[i];
        ica_write(out, "%-8s %-12s ", state_names[check->state], check->part);
        ica_write_line(out, check->text, SIZE_MAX);
    }
}

static void append_json(const struct ica_checkup *checkup, size_t n_problems,
                        struct ica_writer *out)
{
    json_t *list = json_array();
    for (size_t i = 0; i < checkup->n; i++) {
        const struct ica_check *check = &checkup->items[i];
        char *text = ica_text_copy_utf8(check->text, strlen(check->text)); /* paths are bytes */
        (void)json_array_append_new(list,
                                    json_pack("{s:s, s:s, s:s*}", "part", check->part, "state",
                                              state_names[check->state], "text", text));
        free(text);
    }
    ICA_WRITE_WITH(out, ica_json_text_append(
                            json_pack("{s:b, s:o}", "healthy", n_problems == 0, "checks", list),
                            out->buffer, out->err));
}

enum ica_status ica_command_doctor(struct ica_program *program, const struct ica_settings *settings,
                                   struct ica_error *err)
{
    struct ica_checkup *checkup = ica_array_new(1, sizeof *checkup);
    if (!checkup) {
        return ica_error_nomem(err, "the checks");
    }
    program->examine(program, settings, checkup);
    size_t n_problems = 0;
    for (size_t i = 0; i < checkup->n; i++) {
        n_problems += checkup->items[i].state == ICA_CHECK_PROBLEM;
    }
    struct ica_writer *text = ICA_OUTPUT(err);
    if (settings->json) {
        append_json(checkup, n_problems, text);
    } else {
        append_table(checkup, text);
    }
    enum ica_status status = ica_console_finish(text, ICA_OK);
    free(checkup);
    return status || n_problems == 0 ? status
                                     : ica_error_set(err, ICA_EUNFIT, "Found %zu problem%s.",
                                                     n_problems, ica_plural(n_problems));
}
