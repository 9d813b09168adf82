/* SPDX-License-Identifier: Apache-2.0 */
/* The texts of --help. What can be made from the tables of options and status codes is made from
 * them. */
#include "cli/help.h"

#include <stdio.h>
#include <string.h>

#include "cli/command_table.h"
#include "cli/console.h"
#include "cli/option.h"
#include "domain/image/format.h"

#define COLUMNS        96
#define HELP_INDENT    36
#define MAX_RANGE      160
#define MAX_FORMATS    512
#define LAST_EXIT_CODE 9

#define USAGE_INDENT 18 /* a command and its arguments */

static const char about[] =
    "\nMany images in, meaningful groups out, each with a short description. Works offline.\n";

static const char examples[] =
    "\nExamples:\n"
    "  image-cluster-ai cluster holiday/\n"
    "  image-cluster-ai cluster -r photos/ --gallery groups.html\n"
    "  image-cluster-ai search \"red shoes\" photos/\n"
    "  image-cluster-ai serve --port 9000\n"
    "  curl -F files=@a.jpg -F files=@b.jpg http://127.0.0.1:8001/cluster-images\n";

static const char sources_text[] =
    "\nEnvironment and config file:\n"
    "  Each option can also be given as a variable (--min-samples is ICA_MIN_SAMPLES) or as a "
    "line\n"
    "  of the config file (min-samples = 3). A flag counts more than a variable, and that more "
    "than\n"
    "  the file. NO_COLOR=1 switches colours off, COLUMNS sets the width of the table.\n";

static const char exclude_text[] =
    "\nPatterns of --exclude:\n"
    "  * stands for any part of a name, ? for one character, [a-c] for one of these, ** for any\n"
    "  number of folders. raw and 2019/raw are files and folders of that name at any depth, raw/ "
    "only\n"
    "  folders, /raw only what lies directly in the folder that was named. Case matters.\n";

/* Append `text` without the backticks around single words: they are for references. */
static enum ica_status append_plain(const char *text, struct ica_buffer *out, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    while (*text && !status) {
        size_t length = strcspn(text, "`");
        status = ica_buffer_append(out, text, length, err);
        text += length;
        if (*text && !status) {
            const char *end = strchr(text + 1, '`');
            size_t quoted = end ? (size_t)(end + 1 - text) : strlen(text);
            bool is_word = end && !memchr(text, ' ', quoted);
            status = ica_buffer_append(out, text + is_word, quoted - 2 * is_word, err);
            text += quoted;
        }
    }
    return status;
}

/* "hdbscan, poc: what it is for [0 to 9; default 5]" */
enum ica_status ica_help_option_words(const struct ica_option *option, struct ica_buffer *out,
                                      struct ica_error *err)
{
    char range[MAX_RANGE] = "";
    char strategies[MAX_RANGE];
    ica_strategies_list(option->strategies, strategies, sizeof strategies);
    if (option->type != ICA_OPTION_FLAG) {
        ica_option_range(option, range, sizeof range);
    }
    const char *fallback = option->fallback ? option->fallback : "";
    enum ica_status status =
        ica_buffer_printf(out, err, "%s%s", strategies, *strategies ? ": " : "");
    if (!status) {
        status = append_plain(option->help, out, err);
    }
    if (!status && (*range || *fallback)) {
        status = ica_buffer_printf(out, err, " [%s%s%s%s]", range, *range && *fallback ? "; " : "",
                                   *fallback ? "default " : "", fallback);
    }
    return status;
}

/* "  -f, --format NAME   what goes where (default table)" */
static enum ica_status append_option(const struct ica_option *option, struct ica_buffer *out,
                                     struct ica_error *err)
{
    char letter[8] = "   ";
    if (option->letter) {
        (void)snprintf(letter, sizeof letter, "-%c,", option->letter);
    }
    char head[HELP_INDENT * 2];
    (void)snprintf(head, sizeof head, "  %s --%s%s%s", letter, option->name,
                   option->argument ? " " : "", option->argument ? option->argument : "");
    struct ica_buffer words;
    ica_buffer_init(&words, ICA_MAX_HELP_WORDS);
    enum ica_status status = ica_help_option_words(option, &words, err);
    if (!status) {
        status = strlen(head) < HELP_INDENT
                     ? ica_buffer_printf(out, err, "%-*s", HELP_INDENT, head)
                     : ica_buffer_printf(out, err, "%s\n%*s", head, HELP_INDENT, "");
    }
    if (!status) {
        status =
            ica_console_append_wrapped(out, ica_buffer_text(&words), HELP_INDENT, COLUMNS, err);
    }
    ica_buffer_clear(&words);
    return status;
}

const char *const ica_help_groups[] = {
    "Which files",
    "Searching",
    "Collections",
    "Grouping",
    "Model and descriptions",
    "Captioning server",
    "Output",
    "Adding a model",
    "Pulling and removing a model",
    "Server",
    "Access",
    "Backups",
    "Migration",
    "Program",
    NULL,
};

/* What `command` takes of one group, under its heading. */
static enum ica_status append_group(const char *group, enum ica_command command,
                                    struct ica_buffer *out, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    const struct ica_option *option;
    bool is_first = true;
    for (size_t i = 0; !status && (option = ica_option_at(i)); i++) {
        if (strcmp(option->group, group) != 0 || !ica_option_is_for(option, command)) {
            continue;
        }
        if (is_first) {
            status = ica_buffer_printf(out, err, "\n%s:\n", group);
            is_first = false;
        }
        if (!status) {
            status = append_option(option, out, err);
        }
    }
    return status;
}

static enum ica_status append_options(enum ica_command command, struct ica_buffer *out,
                                      struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (const char *const *group = ica_help_groups; *group && !status; group++) {
        status = append_group(*group, command, out, err);
    }
    return status;
}

/* "JPEG, PNG, GIF": the formats of which that is true; `words` stays empty if there is none. */
static void list_formats(enum ica_format_use use, char *words, size_t size)
{
    size_t used = 0;
    words[0] = 0;
    for (const struct ica_format *format = ica_formats; format->name && used < size; format++) {
        if (format->use == use) {
            used += (size_t)snprintf(words + used, size - used, "%s%s", used ? ", " : "",
                                     format->title);
        }
    }
}

static enum ica_status append_formats(struct ica_buffer *out, struct ica_error *err)
{
    char words[MAX_FORMATS];
    list_formats(ICA_FORMAT_READ, words, sizeof words);
    enum ica_status status = ica_buffer_append_text(out, "\nFormats of images:\n  ", err);
    if (!status) {
        status = ica_console_append_wrapped(out, words, 2, COLUMNS, err);
    }
    list_formats(ICA_FORMAT_NOT_BUILT, words, sizeof words);
    return status || !*words ? status
                             : ica_buffer_printf(out, err, "  Not in this build: %s\n", words);
}

/* "       image-cluster-ai cluster PATH...   group images, print what the groups are" */
static enum ica_status append_usage_line(const char *name, const char *arguments,
                                         const char *summary, struct ica_buffer *out,
                                         struct ica_error *err)
{
    char command[USAGE_INDENT + 1];
    (void)snprintf(command, sizeof command, "%s %s", name, arguments);
    return ica_buffer_printf(out, err, "%s image-cluster-ai %-*s %s\n",
                             out->size ? "      " : "Usage:", USAGE_INDENT, command, summary);
}

/* "  3  not a known image, damaged image" for each exit code. */
static enum ica_status append_exit_codes(struct ica_buffer *out, struct ica_error *err)
{
    enum ica_status status = ica_buffer_append_text(out, "\nExit codes:", err);
    for (int code = 0; code <= LAST_EXIT_CODE; code++) {
        bool is_first = true;
        for (int s = ICA_OK; s < ICA_STATUS_COUNT && !status; s++) {
            const char *text = ica_status_text((enum ica_status)s);
            if (ica_status_exit((enum ica_status)s) == code) {
                status = !is_first ? ica_buffer_printf(out, err, ", %s", text)
                                   : ica_buffer_printf(out, err, "\n  %d  %s", code, text);
                is_first = false;
            }
        }
    }
    return status ? status : ica_buffer_append_text(out, "\n", err);
}

enum ica_status ica_help_usage(struct ica_buffer *out, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (int c = ICA_COMMAND_UNSET + 1; c < ICA_COMMAND_COUNT && !status; c++) {
        const struct ica_command_info *info = &ica_commands[c];
        if (info->summary) {
            status = append_usage_line(info->name, info->arguments, info->summary, out, err);
        }
    }
    return status ? status
                  : append_usage_line("COMMAND", "--help", "all about a command", out, err);
}

/* What the program is, its commands and a few examples. */
static enum ica_status append_whole(struct ica_buffer *out, struct ica_error *err)
{
    enum ica_status status = ica_help_usage(out, err);
    if (!status) {
        status = ica_buffer_append_text(out, about, err);
    }
    return status ? status : ica_buffer_append_text(out, examples, err);
}

enum ica_status ica_help_write(enum ica_command command, struct ica_buffer *out,
                               struct ica_error *err)
{
    const char *text = ica_commands[command].text;
    enum ica_status status = text ? ica_buffer_append_text(out, text, err) : append_whole(out, err);
    if (!status && text) {
        status = append_options(command, out, err);
    }
    if (!status && text && ica_option_is_for(ica_option_find(command, "exclude"), command)) {
        status = ica_buffer_append_text(out, exclude_text, err);
    }
    if (!status && command == ICA_COMMAND_CLUSTER) {
        status = append_formats(out, err);
    }
    if (!status) {
        status = ica_buffer_append_text(out, sources_text, err);
    }
    return status ? status : append_exit_codes(out, err);
}

enum ica_status ica_help_notes(struct ica_buffer *out, struct ica_error *err)
{
    enum ica_status status = ica_buffer_append_text(out, exclude_text, err);
    if (!status) {
        status = append_formats(out, err);
    }
    if (!status) {
        status = ica_buffer_append_text(out, sources_text, err);
    }
    return status ? status : append_exit_codes(out, err);
}
