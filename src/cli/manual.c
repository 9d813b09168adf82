/* SPDX-License-Identifier: Apache-2.0 */
/* The man page, generated from the tables of commands and options. */
#include <string.h>

#include "cli/command_table.h"
#include "cli/commands.h"
#include "cli/console.h"
#include "cli/help.h"
#include "cli/option.h"

static const char files[] =
    ".SH FILES\n"
    ".TP\n.I /etc/image\\-cluster\\-ai/image\\-cluster\\-ai.conf\n"
    "configuration of image\\-cluster\\-ai.service, which is installed but not enabled:\n"
    ".B systemctl enable \\-\\-now image\\-cluster\\-ai\n"
    ".TP\n.I /usr/share/image\\-cluster\\-ai\nmodels and concepts\n"
    ".TP\n.I ~/.local/share/image\\-cluster\\-ai\n"
    "added models, custom concepts, collections and the search index\n"
    ".TP\n.I ~/.cache/image\\-cluster\\-ai\ncache of compiled models and embeddings; can be "
    "deleted at any time\n";

/* Escape text for roff, so that hyphens can be copied and no line looks like a request. */
static void append(const char *text, size_t size, struct ica_writer *out)
{
    if (size > 0 && strchr(".'", *text)) {
        ica_write_text(out, "\\&");
    }
    for (size_t i = 0; i < size; i++) {
        const char *special = text[i] == '\\' ? "\\e" : text[i] == '-' ? "\\-" : NULL;
        if (special) {
            ica_write_text(out, special);
        } else {
            ica_write_bytes(out, &text[i], 1);
        }
    }
}

/* Append help text. Code lines stay verbatim; roff fills the others. */
static void append_text(const char *text, struct ica_writer *out)
{
    bool is_code = false;
    while (*text) {
        size_t length = strcspn(text, "\n");
        bool was_code = is_code;
        is_code = length > 0 && (*text == ' ' || strncmp(text, "Usage:", 6) == 0);
        if (is_code != was_code) {
            ica_write_text(out, is_code ? ".PP\n.nf\n" : ".fi\n");
        }
        if (length) {
            append(text, length, out);
        } else {
            ica_write_text(out, ".PP");
        }
        ica_write_text(out, "\n");
        text += length + (text[length] == '\n');
    }
    if (is_code) {
        ica_write_text(out, ".fi\n");
    }
}

static void append_topic(struct ica_help_topic topic, struct ica_writer *out)
{
    struct ica_writer *text = ICA_OUTPUT(out->err);
    ica_write(out, ".SS %s%s%s\n", ica_command_name(topic.command), topic.subcommand ? " " : "",
              topic.subcommand ? topic.subcommand->name : "");
    ica_help_describe(topic, text);
    ICA_WRITE_WITH(out, text->status);
    append_text(ica_buffer_text(text->buffer), out);
    ica_buffer_clear(text->buffer);
}

static void append_commands(struct ica_writer *out)
{
    ica_write_text(out, ".SH COMMANDS\n");
    for (int c = ICA_COMMAND_UNSET + 1; c < ICA_COMMAND_COUNT; c++) {
        const struct ica_command_info *info = &ica_commands[c];
        struct ica_help_topic topic = {.command = (enum ica_command)c};
        if (info->summary) {
            append_topic(topic, out);
        }
        for (const struct ica_command_info *s = info->subcommands; s && s->name; s++) {
            topic.subcommand = s;
            append_topic(topic, out);
        }
    }
}

static void append_option(const struct ica_option *option, struct ica_writer *out)
{
    struct ica_writer *words = ICA_OUTPUT(out->err);
    ica_write_text(out, ".TP\n");
    if (option->letter) {
        ica_write(out, "\\fB\\-%c\\fR, ", option->letter);
    }
    ica_write_text(out, "\\fB\\-\\-");
    append(option->name, strlen(option->name), out);
    ica_write(out, option->argument ? "\\fR \\fI%s\\fR\n" : "\\fR\n", option->argument);
    ica_help_option_words(option, words);
    ICA_WRITE_WITH(out, words->status);
    append(ica_buffer_text(words->buffer), words->buffer->size, out);
    ica_buffer_clear(words->buffer);
    char commands[ICA_MAX_COMMAND_LIST];
    ica_help_option_commands(option, commands, sizeof commands);
    ica_write(out, "\n.br\nFor %s.\n", commands);
}

static void append_options(struct ica_writer *out)
{
    ica_write_text(out, ".SH OPTIONS\n");
    for (const char *const *group = ica_help_groups; *group; group++) {
        const struct ica_option *option;
        ica_write(out, ".SS %s\n", *group);
        for (size_t i = 0; (option = ica_option_at(i)); i++) {
            if (strcmp(option->group, *group) == 0) {
                append_option(option, out);
            }
        }
    }
}

enum ica_status ica_manual_write(const char *version, struct ica_buffer *buffer,
                                 struct ica_error *err)
{
    struct ica_writer *out = ICA_WRITER(buffer, err);
    struct ica_writer *more = ICA_OUTPUT(out->err);
    ica_write(out,
              ".\\\" SPDX-License-Identifier: Apache-2.0\n"
              ".TH IMAGE\\-CLUSTER\\-AI 1 \"\" \"image\\-cluster\\-ai %s\" \"User Commands\"\n"
              ".SH NAME\nimage\\-cluster\\-ai \\- group, search and clean up images by content\n"
              ".SH SYNOPSIS\n.B image\\-cluster\\-ai\n.I command\n"
              "[\\fIoption\\fR]... [\\fIargument\\fR]...\n"
              ".SH DESCRIPTION\n" ICA_HELP_ABOUT,
              version);
    append_commands(out);
    append_options(out);
    ica_help_notes(more);
    ICA_WRITE_WITH(out, more->status);
    ica_write_text(out, ".SH NOTES\n");
    append_text(ica_buffer_text(more->buffer), out);
    ica_buffer_clear(more->buffer);
    ica_write_text(out, files);
    return out->status;
}
