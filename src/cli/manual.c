/* SPDX-License-Identifier: Apache-2.0 */
/* The man page, generated from the tables of commands and options. */
#include <string.h>

#include "cli/command_table.h"
#include "cli/commands.h"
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
static enum ica_status append(const char *text, size_t size, struct ica_buffer *out,
                              struct ica_error *err)
{
    enum ica_status status =
        size > 0 && strchr(".'", *text) ? ica_buffer_append_text(out, "\\&", err) : ICA_OK;
    for (size_t i = 0; i < size && !status; i++) {
        const char *special = text[i] == '\\' ? "\\e" : text[i] == '-' ? "\\-" : NULL;
        status = special ? ica_buffer_append_text(out, special, err)
                         : ica_buffer_append(out, &text[i], 1, err);
    }
    return status;
}

/* Append help text. Code lines stay verbatim; roff fills the others. */
static enum ica_status append_text(const char *text, struct ica_buffer *out, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    bool is_code = false;
    while (*text && !status) {
        size_t length = strcspn(text, "\n");
        bool was_code = is_code;
        is_code = length > 0 && (*text == ' ' || strncmp(text, "Usage:", 6) == 0);
        if (is_code != was_code) {
            status = ica_buffer_append_text(out, is_code ? ".PP\n.nf\n" : ".fi\n", err);
        }
        if (!status) {
            status =
                length ? append(text, length, out, err) : ica_buffer_append_text(out, ".PP", err);
        }
        if (!status) {
            status = ica_buffer_append_text(out, "\n", err);
        }
        text += length + (text[length] == '\n');
    }
    return status || !is_code ? status : ica_buffer_append_text(out, ".fi\n", err);
}

static enum ica_status append_topic(struct ica_help_topic topic, struct ica_buffer *out,
                                    struct ica_error *err)
{
    struct ica_buffer text;
    ica_buffer_init(&text, ICA_MAX_HELP_BYTES);
    enum ica_status status = ica_buffer_printf(
        out, err, ".SS %s%s%s\n", ica_command_name(topic.command), topic.subcommand ? " " : "",
        topic.subcommand ? topic.subcommand->name : "");
    if (!status) {
        status = ica_help_describe(topic, &text, err);
    }
    if (!status) {
        status = append_text(ica_buffer_text(&text), out, err);
    }
    ica_buffer_clear(&text);
    return status;
}

static enum ica_status append_commands(struct ica_buffer *out, struct ica_error *err)
{
    enum ica_status status = ica_buffer_append_text(out, ".SH COMMANDS\n", err);
    for (int c = ICA_COMMAND_UNSET + 1; c < ICA_COMMAND_COUNT && !status; c++) {
        const struct ica_command_info *info = &ica_commands[c];
        struct ica_help_topic topic = {.command = (enum ica_command)c};
        if (info->summary) {
            status = append_topic(topic, out, err);
        }
        for (const struct ica_command_info *s = info->subcommands; s && s->name && !status; s++) {
            topic.subcommand = s;
            status = append_topic(topic, out, err);
        }
    }
    return status;
}

static enum ica_status append_option(const struct ica_option *option, struct ica_buffer *out,
                                     struct ica_error *err)
{
    struct ica_buffer words;
    ica_buffer_init(&words, ICA_MAX_HELP_WORDS);
    enum ica_status status = ica_buffer_append_text(out, ".TP\n", err);
    if (!status && option->letter) {
        status = ica_buffer_printf(out, err, "\\fB\\-%c\\fR, ", option->letter);
    }
    if (!status) {
        status = ica_buffer_append_text(out, "\\fB\\-\\-", err);
    }
    if (!status) {
        status = append(option->name, strlen(option->name), out, err);
    }
    if (!status) {
        status = ica_buffer_printf(out, err, option->argument ? "\\fR \\fI%s\\fR\n" : "\\fR\n",
                                   option->argument);
    }
    if (!status) {
        status = ica_help_option_words(option, &words, err);
    }
    if (!status) {
        status = append(ica_buffer_text(&words), words.size, out, err);
    }
    ica_buffer_clear(&words);
    char commands[ICA_MAX_COMMAND_LIST];
    ica_help_option_commands(option, commands, sizeof commands);
    return status ? status : ica_buffer_printf(out, err, "\n.br\nFor %s.\n", commands);
}

static enum ica_status append_options(struct ica_buffer *out, struct ica_error *err)
{
    enum ica_status status = ica_buffer_append_text(out, ".SH OPTIONS\n", err);
    for (const char *const *group = ica_help_groups; *group && !status; group++) {
        const struct ica_option *option;
        status = ica_buffer_printf(out, err, ".SS %s\n", *group);
        for (size_t i = 0; !status && (option = ica_option_at(i)); i++) {
            status = strcmp(option->group, *group) == 0 ? append_option(option, out, err) : ICA_OK;
        }
    }
    return status;
}

enum ica_status ica_manual_write(const char *version, struct ica_buffer *out, struct ica_error *err)
{
    struct ica_buffer more;
    ica_buffer_init(&more, ICA_MAX_HELP_BYTES);
    enum ica_status status = ica_buffer_printf(
        out, err,
        ".\\\" SPDX-License-Identifier: Apache-2.0\n"
        ".TH IMAGE\\-CLUSTER\\-AI 1 \"\" \"image\\-cluster\\-ai %s\" \"User Commands\"\n"
        ".SH NAME\nimage\\-cluster\\-ai \\- group, search and clean up images by content\n"
        ".SH SYNOPSIS\n.B image\\-cluster\\-ai\n.I command\n"
        "[\\fIoption\\fR]... [\\fIargument\\fR]...\n"
        ".SH DESCRIPTION\n" ICA_HELP_ABOUT,
        version);
    if (!status) {
        status = append_commands(out, err);
    }
    if (!status) {
        status = append_options(out, err);
    }
    if (!status) {
        status = ica_help_notes(&more, err);
    }
    if (!status) {
        status = ica_buffer_append_text(out, ".SH NOTES\n", err);
    }
    if (!status) {
        status = append_text(ica_buffer_text(&more), out, err);
    }
    ica_buffer_clear(&more);
    return status ? status : ica_buffer_append_text(out, files, err);
}
