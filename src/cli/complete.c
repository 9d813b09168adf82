/* SPDX-License-Identifier: Apache-2.0 */
/* Shell completion. The scripts are short and call the program, so they never go out of date. */
#include "cli/complete.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "base/writer.h"
#include "cli/command_table.h"
#include "cli/option.h"

#define MAX_EXPLANATION 72

struct line {
    enum ica_command command;
    const struct ica_option *option; /* the last word is this option's value; or NULL */
    size_t n_arguments;              /* arguments between the command and the last word */
    const char *last;
    size_t prefix_length; /* length of the last word's "--name=" prefix, which candidates repeat */
};

static const struct ica_option *find_option(enum ica_command command, const char *word,
                                            size_t length)
{
    char name[ICA_MAX_OPTION_NAME];
    if (length < 2 || word[0] != '-' || length - 2 >= sizeof name) {
        return NULL;
    }
    if (word[1] != '-') {
        return length == 2 ? ica_option_find_letter(command, word[1]) : NULL;
    }
    (void)snprintf(name, sizeof name, "%.*s", (int)length - 2, word + 2);
    return ica_option_find(command, name);
}

/* bash makes "=" a word of its own. */
static struct line read_line(char *const words[], size_t n)
{
    struct line line = {.last = n > 0 ? words[n - 1] : ""};
    for (size_t i = 0; i + 1 < n; i++) {
        const struct ica_option *option = find_option(line.command, words[i], strlen(words[i]));
        if (strcmp(words[i], "=") == 0) {
            continue;
        }
        if (line.option) {
            line.option = NULL; /* this was its value */
        } else if (words[i][0] == '-') {
            line.option = option && option->type != ICA_OPTION_FLAG ? option : NULL;
        } else if (!line.command) {
            line.command = ica_command_find(words[i]);
        } else {
            line.n_arguments++;
        }
    }
    if (strcmp(line.last, "=") == 0) {
        line.last = "";
    }
    const char *equals = strchr(line.last, '=');
    if (!line.option && equals) {
        line.option = find_option(line.command, line.last, (size_t)(equals - line.last));
        line.prefix_length = line.option ? (size_t)(equals + 1 - line.last) : 0;
    }
    return line;
}

/* Append "--name=value<tab>explanation" if it completes the last word. */
static void add_candidate(const struct line *line, const char *candidate, const char *explanation,
                          struct ica_writer *out)
{
    const char *begin = line->last + line->prefix_length;
    if (ica_text_starts_with(candidate, begin)) {
        ica_write(out, "%.*s%s%s%.*s\n", (int)line->prefix_length, line->last, candidate,
                  *explanation ? "\t" : "", MAX_EXPLANATION, explanation);
    }
}

static void complete_values(const struct line *line, struct ica_writer *out)
{
    const struct ica_option *option = line->option;
    const char *argument = option->argument ? option->argument : "";
    if (strcmp(option->name, "model") == 0) {
        ica_write_text(out, ICA_COMPLETE_MODELS "\n");
    } else if (strcmp(option->name, "format") == 0 && !option->choices) {
        ica_write(out, ICA_COMPLETE_FORMATS "%s\n", ica_command_name(line->command));
    } else if (strncmp(argument, "FILE", 4) == 0 || strcmp(argument, "PATH") == 0) {
        ica_write_text(out, ICA_COMPLETE_FILES "\n");
    } else if (strcmp(argument, "DIR") == 0) {
        ica_write_text(out, ICA_COMPLETE_FOLDERS "\n");
    } else {
        for (const struct ica_choice *c = option->choices; c && c->name; c++) {
            add_candidate(line, c->name, "", out);
        }
    }
}

/* The first part of a help text, without backticks. */
static void summarize_help(const char *help, char out[MAX_EXPLANATION + 1])
{
    size_t n = 0;
    for (; *help && *help != ';' && n < MAX_EXPLANATION; help++) {
        out[n] = *help;
        n += *help != '`';
    }
    out[n] = 0;
}

static void complete_flags(const struct line *line, struct ica_writer *out)
{
    const struct ica_option *option;
    for (size_t i = 0; (option = ica_option_at(i)); i++) {
        char flag[ICA_MAX_OPTION_NAME];
        char help[MAX_EXPLANATION + 1];
        (void)snprintf(flag, sizeof flag, "--%s", option->name);
        summarize_help(option->help, help);
        if (ica_option_is_for(option, line->command)) {
            add_candidate(line, flag, help, out);
        }
    }
}

static void complete_commands(const struct line *line, struct ica_writer *out)
{
    for (int c = ICA_COMMAND_UNSET + 1; c < ICA_COMMAND_COUNT; c++) {
        const struct ica_command_info *info = &ica_commands[c];
        if (info->summary) {
            add_candidate(line, info->name, info->summary, out);
        }
    }
}

static void complete_subcommands(const struct line *line, struct ica_writer *out)
{
    for (const struct ica_command_info *s = ica_commands[line->command].subcommands; s->name; s++) {
        add_candidate(line, s->name, s->summary, out);
    }
}

enum ica_status ica_complete(char *const words[], size_t n, struct ica_buffer *buffer,
                             struct ica_error *err)
{
    struct ica_writer *out = ICA_WRITER(buffer, err);
    const struct line line = read_line(words, n);
    if (line.option) {
        complete_values(&line, out);
    } else if (line.last[0] == '-') {
        complete_flags(&line, out);
    } else if (!line.command || line.command == ICA_COMMAND_HELP) {
        complete_commands(&line, out);
    } else if (ica_commands[line.command].subcommands && line.n_arguments == 0) {
        complete_subcommands(&line, out);
    } else if (ica_commands[line.command].takes_arguments) {
        ica_write_text(out, ICA_COMPLETE_FILES "\n");
    }
    return out->status;
}

/* ---- Scripts --------------------------------------------------------------------------------- */

static const char bash[] =
    "# Completion of image-cluster-ai for bash.\n"
    "_image_cluster_ai() {\n"
    "    local line word=${COMP_WORDS[COMP_CWORD]}\n"
    "    [[ $word == = ]] && word=\n"
    "    COMPREPLY=()\n"
    "    while IFS= read -r line; do\n"
    "        case $line in\n"
    "            :files) compopt -o filenames 2>/dev/null\n"
    "                mapfile -t COMPREPLY < <(compgen -f -- \"$word\") ;;\n"
    "            :folders) compopt -o filenames 2>/dev/null\n"
    "                mapfile -t COMPREPLY < <(compgen -d -- \"$word\") ;;\n"
    "            *) COMPREPLY+=(\"${line%%$'\\t'*}\") ;;\n"
    "        esac\n"
    "    done < <(\"$1\" complete \"${COMP_WORDS[@]:1:COMP_CWORD}\" 2>/dev/null)\n"
    "}\n"
    "complete -F _image_cluster_ai image-cluster-ai\n";

static const char zsh[] =
    "#compdef image-cluster-ai\n"
    "# Completion of image-cluster-ai for zsh.\n"
    "_image_cluster_ai() {\n"
    "    local line\n"
    "    local -a found\n"
    "    while IFS= read -r line; do\n"
    "        case $line in\n"
    "            :files) [[ $PREFIX == --*=* ]] && compset -P '*='; _files; return ;;\n"
    "            :folders) [[ $PREFIX == --*=* ]] && compset -P '*='; _files -/; return ;;\n"
    "            *) found+=(\"${${line//:/\\\\:}/$'\\t'/:}\") ;;\n"
    "        esac\n"
    "    done < <(\"${words[1]}\" complete \"${(@)words[2,CURRENT]}\" 2>/dev/null)\n"
    "    _describe -t values 'image-cluster-ai' found\n"
    "}\n"
    "if [[ ${funcstack[1]} == _image-cluster-ai ]]; then\n"
    "    _image_cluster_ai \"$@\"\n"
    "else\n"
    "    compdef _image_cluster_ai image-cluster-ai\n"
    "fi\n";

static const char fish[] = "# Completion of image-cluster-ai for fish.\n"
                           "function __image_cluster_ai\n"
                           "    set -l words (commandline -opc) (commandline -ct)\n"
                           "    for line in ($words[1] complete $words[2..-1] 2>/dev/null)\n"
                           "        switch $line\n"
                           "            case :files\n"
                           "                __fish_complete_path (commandline -ct)\n"
                           "            case :folders\n"
                           "                __fish_complete_directories (commandline -ct)\n"
                           "            case '*'\n"
                           "                echo $line\n"
                           "        end\n"
                           "    end\n"
                           "end\n"
                           "complete -c image-cluster-ai -f -a '(__image_cluster_ai)'\n";

const char *ica_completion_script(const char *shell)
{
    return strcmp(shell, "bash") == 0   ? bash
           : strcmp(shell, "zsh") == 0  ? zsh
           : strcmp(shell, "fish") == 0 ? fish
                                        : NULL;
}
