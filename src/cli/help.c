/* SPDX-License-Identifier: Apache-2.0 */
/* The texts of --help. They are generated from the tables of commands and options. */
#include "cli/help.h"

#include <stdio.h>
#include <string.h>

#include "cli/command_table.h"
#include "cli/console.h"
#include "cli/option.h"
#include "domain/image/format.h"

#define COLUMNS     96
#define HELP_INDENT 36
#define MAX_RANGE   160
#define MAX_FORMATS 512

#define USAGE_INDENT      18 /* a command and its arguments */
#define SUBCOMMAND_INDENT 14

static const char overview[] = "\n" ICA_HELP_ABOUT "\nExamples:\n"
                               "  image-cluster-ai cluster holiday/\n"
                               "  image-cluster-ai cluster -r photos/ --gallery groups.html\n"
                               "  image-cluster-ai search \"red shoes\" photos/\n"
                               "  image-cluster-ai collections add ~/Pictures --name family\n"
                               "  image-cluster-ai serve\n";

static const char sources_text[] =
    "\nEnvironment and config file:\n"
    "  An option can also be set by an environment variable (ICA_MIN_SAMPLES for --min-samples)\n"
    "  or in the config file (min-samples = 3), unless it is marked \"flag only\", as those that\n"
    "  move or delete something are. Flags override variables, which override the file.\n"
    "  NO_COLOR=1 disables colours, and COLUMNS sets the width of tables.\n";

static const char exclude_text[] =
    "\nPatterns for --exclude:\n"
    "  * matches any part of a name, ? one character, [a-c] one of a set, and ** any number of\n"
    "  folders. raw and 2019/raw match files and folders at any depth, raw/ only folders, and\n"
    "  /raw only at the top of the given folder. Patterns are case-sensitive.\n";

/* For the exit codes of base/status.h. Its own texts are part of the API, and too terse. */
static const char exit_codes_text[] =
    "\nExit codes:\n"
    "  0  success\n"
    "  1  doctor found a problem\n"
    "  2  invalid arguments or input\n"
    "  3  unrecognised or damaged image\n"
    "  4  limit exceeded\n"
    "  5  not found, permission denied, I/O error or disk full\n"
    "  6  out of memory\n"
    "  7  busy, rate limit or quota exceeded, or conflicting change\n"
    "  8  cancelled\n"
    "  9  model failed, or feature not available\n";

/* Append `text` without the backticks around single words: they are for references. */
static void append_plain(const char *text, struct ica_writer *out)
{
    while (*text) {
        size_t length = strcspn(text, "`");
        ica_write_bytes(out, text, length);
        text += length;
        if (*text) {
            const char *end = strchr(text + 1, '`');
            size_t quoted = end ? (size_t)(end + 1 - text) : strlen(text);
            bool is_word = end && !memchr(text, ' ', quoted);
            ica_write_bytes(out, text + is_word, quoted - 2 * is_word);
            text += quoted;
        }
    }
}

/* "hdbscan, poc: what it is for [0 to 9; default 5]" */
void ica_help_option_words(const struct ica_option *option, struct ica_writer *out)
{
    char range[MAX_RANGE] = "";
    char strategies[MAX_RANGE];
    ica_strategies_list(option->strategies, strategies, sizeof strategies);
    if (option->type != ICA_OPTION_FLAG) {
        ica_option_range(option, range, sizeof range);
    }
    const char *fallback = option->fallback ? option->fallback : "";
    ica_write(out, "%s%s", strategies, *strategies ? ": " : "");
    append_plain(option->help, out);
    if (*range || *fallback) {
        ica_write(out, " [%s%s%s%s]", range, *range && *fallback ? "; " : "",
                  *fallback ? "default " : "", fallback);
    }
    if (option->flag_only) {
        ica_write_text(out, " [flag only]");
    }
    if (option->details) {
        ica_write_text(out, ". ");
        append_plain(option->details, out);
    }
}

/* "  -f, --format NAME   output format [default table]" */
static void append_option(const struct ica_option *option, struct ica_writer *out)
{
    char letter[8] = "   ";
    if (option->letter) {
        (void)snprintf(letter, sizeof letter, "-%c,", option->letter);
    }
    char head[HELP_INDENT * 2];
    (void)snprintf(head, sizeof head, "  %s --%s%s%s", letter, option->name,
                   option->argument ? " " : "", option->argument ? option->argument : "");
    struct ica_writer *words = ICA_OUTPUT(out->err);
    ica_help_option_words(option, words);
    ICA_WRITE_WITH(out, words->status);
    if (strlen(head) < HELP_INDENT) {
        ica_write(out, "%-*s", HELP_INDENT, head);
    } else {
        ica_write(out, "%s\n%*s", head, HELP_INDENT, "");
    }
    ica_write_wrapped(out, ica_buffer_text(words->buffer), HELP_INDENT, COLUMNS);
    ica_buffer_clear(words->buffer);
}

void ica_help_option_commands(const struct ica_option *option, char *text, size_t size)
{
    size_t used = 0;
    text[0] = 0;
    for (int c = ICA_COMMAND_UNSET + 1; c < ICA_COMMAND_COUNT && used < size; c++) {
        if (ica_commands[c].summary && ica_option_is_for(option, (enum ica_command)c)) {
            used += (size_t)snprintf(text + used, size - used, "%s%s", used ? ", " : "",
                                     ica_commands[c].name);
        }
    }
}

const char *const ica_help_groups[] = {
    "Input files",
    "Search",
    "Collections",
    "Grouping",
    "Model and descriptions",
    "Captioning server",
    "Output",
    "Adding a model",
    "Downloading and removing a model",
    "Server",
    "Access",
    "Backups",
    "Migration",
    "General",
    NULL,
};

/* The commands that accept an option: "For cluster, serve". */
static void append_accepting(const struct ica_option *option, struct ica_writer *out)
{
    char names[ICA_MAX_COMMAND_LIST];
    ica_help_option_commands(option, names, sizeof names);
    ica_write(out, "%*sFor ", HELP_INDENT, "");
    ica_write_wrapped(out, names, HELP_INDENT + 4, COLUMNS);
}

/* The options of one group under its heading: those of `command`, or all if that is UNSET. */
static void append_group(const char *group, enum ica_command command, struct ica_writer *out)
{
    const struct ica_option *option;
    bool is_first = true;
    for (size_t i = 0; (option = ica_option_at(i)); i++) {
        if (strcmp(option->group, group) != 0 || (command && !ica_option_is_for(option, command))) {
            continue;
        }
        if (is_first) {
            ica_write(out, "\n%s:\n", group);
            is_first = false;
        }
        append_option(option, out);
        if (!command) {
            append_accepting(option, out);
        }
    }
}

static const struct ica_command_info *info_of(struct ica_help_topic topic)
{
    return topic.subcommand ? topic.subcommand : &ica_commands[topic.command];
}

static void append_common_options(struct ica_help_topic topic, struct ica_writer *out)
{
    const struct ica_common_option *common = info_of(topic)->options;
    ica_write_text(out, "\nCommon options:\n");
    for (size_t i = 0; i < ICA_MAX_COMMON_OPTIONS && common[i].name; i++) {
        struct ica_option brief = *ica_option_find(topic.command, common[i].name);
        brief.help = common[i].help ? common[i].help : brief.help;
        brief.details = NULL;
        brief.flag_only = false; /* the full help says so */
        append_option(&brief, out);
    }
    append_option(ica_option_find(topic.command, "help-all"), out);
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

static void append_formats(struct ica_writer *out)
{
    char words[MAX_FORMATS];
    list_formats(ICA_FORMAT_READ, words, sizeof words);
    ica_write_text(out, "\nImage formats:\n  ");
    ica_write_wrapped(out, words, 2, COLUMNS);
    list_formats(ICA_FORMAT_NOT_BUILT, words, sizeof words);
    if (*words) {
        ica_write(out, "  Not in this build: %s\n", words);
    }
}

/* "       image-cluster-ai cluster PATH...   group images, print what the groups are" */
static void append_usage_line(const char *name, const char *arguments, const char *summary,
                              struct ica_writer *out)
{
    char command[USAGE_INDENT + 1];
    (void)snprintf(command, sizeof command, "%s %s", name, arguments);
    ica_write(out, "%s image-cluster-ai %-*s %s\n",
              out->buffer->size ? "      " : "Usage:", USAGE_INDENT, command, summary);
}

void ica_help_usage(struct ica_writer *out)
{
    for (int c = ICA_COMMAND_UNSET + 1; c < ICA_COMMAND_COUNT; c++) {
        const struct ica_command_info *info = &ica_commands[c];
        if (info->summary) {
            append_usage_line(info->name, info->arguments, info->summary, out);
        }
    }
    append_usage_line("COMMAND", "--help", "show the examples and options of a command", out);
}

/* "Usage: image-cluster-ai models pull [OPTION]... NAME", and any other forms below it. */
static void append_synopsis(struct ica_help_topic topic, struct ica_writer *out)
{
    const char *const *usage = info_of(topic)->usage;
    const char *subcommand = topic.subcommand ? topic.subcommand->name : "";
    for (size_t i = 0; i < ICA_MAX_USAGES && (i == 0 || usage[i]); i++) {
        ica_write(out, "%s image-cluster-ai %s%s%s%s%s\n",
                  i ? "      " : "Usage:", ica_command_name(topic.command), *subcommand ? " " : "",
                  subcommand, usage[i] ? " " : "", usage[i] ? usage[i] : "");
    }
}

void ica_help_describe(struct ica_help_topic topic, struct ica_writer *out)
{
    const struct ica_command_info *info = info_of(topic);
    append_synopsis(topic, out);
    ica_write(out, "\n%s%s", info->text, info->subcommands ? "\nSubcommands:\n" : "");
    for (const struct ica_command_info *s = info->subcommands; s && s->name; s++) {
        ica_write(out, "  %-*s%s\n", SUBCOMMAND_INDENT, s->name, s->summary);
    }
    ica_write(out, "\nExamples:\n%s", info->examples);
}

static void append_overview(struct ica_writer *out)
{
    ica_help_usage(out);
    ica_write_text(out, overview);
}

enum ica_status ica_help_write(struct ica_help_topic topic, struct ica_buffer *buffer,
                               struct ica_error *err)
{
    struct ica_writer *out = ICA_WRITER(buffer, err);
    const struct ica_command_info *info = info_of(topic);
    if (!info->summary) {
        append_overview(out);
        ica_write_text(out, sources_text);
        ica_write_text(out, exit_codes_text);
        ica_write_text(out, "\nRun `image-cluster-ai --help-all` for every command and option.\n");
        return out->status;
    }
    ica_help_describe(topic, out);
    append_common_options(topic, out);
    if (info->subcommands) {
        ica_write(out, "\nRun `image-cluster-ai %s SUBCOMMAND --help` for help on a subcommand.\n",
                  info->name);
    }
    return out->status;
}

/* A command or subcommand, then each of its subcommands, with a blank line before each. */
static void describe_tree(struct ica_help_topic topic, struct ica_writer *out)
{
    ica_write_text(out, out->buffer->size ? "\n" : "");
    ica_help_describe(topic, out);
    for (const struct ica_command_info *s = info_of(topic)->subcommands; s && s->name; s++) {
        ica_write_text(out, "\n");
        ica_help_describe((struct ica_help_topic){topic.command, s}, out);
    }
}

enum ica_status ica_help_write_all(struct ica_help_topic topic, struct ica_buffer *buffer,
                                   struct ica_error *err)
{
    struct ica_writer *out = ICA_WRITER(buffer, err);
    enum ica_command command = info_of(topic)->summary ? topic.command : ICA_COMMAND_UNSET;
    if (command) {
        describe_tree(topic, out);
    } else {
        append_overview(out);
        for (int c = ICA_COMMAND_UNSET + 1; c < ICA_COMMAND_COUNT; c++) {
            if (ica_commands[c].summary) {
                describe_tree((struct ica_help_topic){.command = (enum ica_command)c}, out);
            }
        }
    }
    for (const char *const *group = ica_help_groups; *group; group++) {
        append_group(*group, command, out);
    }
    ica_help_notes(out);
    return out->status;
}

void ica_help_notes(struct ica_writer *out)
{
    ica_write_text(out, exclude_text);
    append_formats(out);
    ica_write_text(out, sources_text);
    ica_write_text(out, exit_codes_text);
}
