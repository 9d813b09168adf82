/* SPDX-License-Identifier: Apache-2.0 */
/* Reading the settings. Sources are read from the strongest to the weakest - flags, environment,
 * config file, defaults - and each checks all of its values but stores only those that no stronger
 * one has given. */
#include "cli/settings.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "application/describing/user_vocabulary.h"
#include "application/sorting/categories.h"
#include "application/sorting/learnt_classes.h"
#include "base/file_io.h"
#include "base/outside_links.h"
#include "base/text_file.h"
#include "base/word_list.h"
#include "cli/command_table.h"
#include "cli/console.h"
#include "cli/option.h"
#include "cli/output_file.h"
#include "cli/store_location.h"
#include "cli/wsl.h"
#include "domain/dataset/class_list.h"
#include "ports/describer.h"

#define MAX_VOCABULARY_FILE ((size_t)16 << 20) /* a table may have many other columns */
#define MAX_CONFIG_BYTES    (64 * 1024)
#define MAX_ORIGIN          200
#define PATH_ARGUMENTS      "DIR FILE FILE.html NAMES PATH PLACE" /* these may be paths */

/* Where a setting comes from, the stronger the higher. */
enum source { SOURCE_NONE, SOURCE_DEFAULT, SOURCE_FILE, SOURCE_ENVIRONMENT, SOURCE_FLAG };

struct reading {
    struct ica_settings *settings;
    uint8_t sources[sizeof(struct ica_settings)]; /* enum source of the member that begins there */
};

/* Check a value, and store it unless a stronger source has given one. */
static enum ica_status take(struct reading *reading, const struct ica_option *option,
                            const char *value, enum source source, const char *origin,
                            struct ica_error *err)
{
    if (option->flag_only && (source == SOURCE_ENVIRONMENT || source == SOURCE_FILE)) {
        if (!reading->settings->quiet) {
            ica_complain("%s is ignored: --%s counts only as a flag", origin, option->name);
        }
        return ICA_OK;
    }
    uint8_t *known = &reading->sources[option->offset];
    bool store = source >= *known;
    if (store) {
        *known = (uint8_t)source;
    }
    bool takes_path = option->argument && ica_word_is_listed(option->argument, PATH_ARGUMENTS);
    const char *path = takes_path ? ica_wsl_path(value, &reading->settings->wsl_paths) : NULL;
    return ica_option_set(option, path ? path : value, origin, store, reading->settings, err);
}

/* What follows the dashes of one argument. */
struct flag {
    char name[ICA_MAX_OPTION_NAME]; /* cut if too long, and unknown then */
    const char *value;              /* after "=", or NULL */
    bool is_letter;
};

/* A negative value such as "-2h" or "-33.9,151.2" is an argument. */
static bool is_flag(const char *argument)
{
    return argument[0] == '-' && argument[1] && !(strchr("0123456789", argument[1]) && argument[2]);
}

static struct flag split_flag(const char *argument)
{
    struct flag flag = {.is_letter = argument[1] != '-'};
    const char *name = argument + (flag.is_letter ? 1 : 2);
    size_t length = strcspn(name, "=");
    flag.value = name[length] ? name + length + 1 : NULL;
    (void)snprintf(flag.name, sizeof flag.name, "%.*s",
                   length < sizeof flag.name ? (int)length : (int)sizeof flag.name, name);
    return flag;
}

static const struct ica_option *find_flag(enum ica_command command, const struct flag *flag)
{
    if (!flag->is_letter) {
        return ica_option_find(command, flag->name);
    }
    return flag->name[1] ? NULL : ica_option_find_letter(command, flag->name[0]);
}

/* The command is the first argument that is neither a flag nor a flag's value. */
static const char *command_argument(int argc, char *argv[])
{
    for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++) {
        if (argv[i][0] != '-') {
            return argv[i];
        }
        struct flag flag = split_flag(argv[i]);
        const struct ica_option *option = find_flag(ICA_COMMAND_UNSET, &flag);
        i += option && option->type != ICA_OPTION_FLAG && !flag.value;
    }
    return NULL;
}

static enum ica_status refuse_flag(enum ica_command command, const char *argument,
                                   const struct flag *flag, const struct ica_option *option,
                                   struct ica_error *err)
{
    if (option) {
        return ica_error_set(err, ICA_EINVALID, "%s is not an option of %s.", argument,
                             *ica_command_name(command) ? ica_command_name(command) : "this");
    }
    const char *meant = flag->is_letter ? NULL : ica_option_suggest(command, flag->name);
    return ica_error_set(err, ICA_EINVALID, "Unknown option %.80s%s%s%s", argument,
                         meant ? "; did you mean --" : "", meant ? meant : "", meant ? "?" : ".");
}

/* Read the flag at argv[*i], and its value if that is the next argument. */
static enum ica_status read_flag(struct reading *reading, int argc, char *argv[], int *i,
                                 struct ica_error *err)
{
    const char *argument = argv[*i];
    enum ica_command command = reading->settings->command;
    struct flag flag = split_flag(argument);
    const struct ica_option *option = find_flag(command, &flag);
    if (!option || !ica_option_is_for(option, command)) {
        return refuse_flag(command, argument, &flag, option, err);
    }
    char origin[MAX_ORIGIN];
    (void)snprintf(origin, sizeof origin, "--%s", option->name);
    const char *value = flag.value;
    if (!value && option->type == ICA_OPTION_FLAG) {
        value = "true";
    } else if (!value && *i + 1 < argc && strncmp(argv[*i + 1], "--", 2) != 0) {
        value = argv[++*i];
    }
    if (!value) {
        char expected[MAX_ORIGIN];
        ica_option_expectation(option, expected, sizeof expected);
        return ica_error_set(err, ICA_EINVALID, "%s needs a value: %s.", origin, expected);
    }
    return take(reading, option, value, SOURCE_FLAG, origin, err);
}

static enum ica_status refuse_command(const char *name, struct ica_error *err)
{
    char known[MAX_ORIGIN] = "";
    size_t used = 0;
    for (int c = ICA_COMMAND_UNSET + 1; c < ICA_COMMAND_COUNT && used < sizeof known; c++) {
        if (ica_commands[c].summary) {
            used += (size_t)snprintf(known + used, sizeof known - used, "%s%s", used ? ", " : "",
                                     ica_commands[c].name);
        }
    }
    return ica_error_set(err, ICA_EINVALID,
                         "Unknown command \"%.80s\"; expected one of %s. To group images: "
                         "image-cluster-ai cluster %.80s",
                         name, known, name);
}

/* Read all flags; the other arguments behind the command are moved to the front of `argv`. */
static enum ica_status read_arguments(struct reading *reading, int argc, char *argv[],
                                      struct ica_error *err)
{
    struct ica_settings *settings = reading->settings;
    const char *command = command_argument(argc, argv);
    settings->command = command ? ica_command_find(command) : ICA_COMMAND_UNSET;
    if (command && !settings->command) {
        return refuse_command(command, err);
    }
    settings->paths = argv + 1;
    if (settings->command == ICA_COMMAND_COMPLETE) { /* flags are what it is asked about */
        settings->paths = argv + 2;
        settings->n_paths = (size_t)(argc - 2);
        return ICA_OK;
    }
    bool flags_end = false;
    for (int i = 1; i < argc; i++) {
        if (!flags_end && strcmp(argv[i], "--") == 0) {
            flags_end = true;
        } else if (!flags_end && is_flag(argv[i])) {
            enum ica_status status = read_flag(reading, argc, argv, &i, err);
            if (status) {
                return status;
            }
        } else if (argv[i] != command) {
            char *path = ica_wsl_path(argv[i], &settings->wsl_paths);
            argv[1 + settings->n_paths++] = path ? path : argv[i];
        }
    }
    return ICA_OK;
}

static enum ica_status read_environment(struct reading *reading, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    const struct ica_option *option;
    for (size_t i = 0; !status && (option = ica_option_at(i)); i++) {
        char variable[ICA_MAX_OPTION_NAME];
        ica_option_variable(option, variable);
        const char *value = getenv(variable);
        if (value && ica_option_is_for(option, reading->settings->command)) {
            status = take(reading, option, value, SOURCE_ENVIRONMENT, variable, err);
        }
    }
    return status;
}

/* Numbers and names that the program knows have no '#': there it always begins a comment. */
static char *read_value(const struct ica_option *option, char *text)
{
    bool may_have_mark = option->type == ICA_OPTION_TEXT || option->type == ICA_OPTION_PATTERNS ||
                         option->type == ICA_OPTION_LIST;
    if (!may_have_mark || option->choices) {
        text[strcspn(text, "#")] = 0;
    }
    return ica_text_value(text);
}

/* One line of the config file: `option = value`. It may set what only other commands know. */
static enum ica_status read_line(struct reading *reading, char *line, const char *origin,
                                 struct ica_error *err)
{
    char *equals = strchr(line, '=');
    if (!equals) {
        return ica_error_set(err, ICA_EINVALID, "%s: expected \"option = value\".", origin);
    }
    *equals = 0;
    const char *key = ica_text_value(line);
    enum ica_command command = reading->settings->command;
    const struct ica_option *option = ica_option_find(command, key);
    if (!option) {
        const char *meant = ica_option_suggest(ICA_COMMAND_UNSET, key);
        return ica_error_set(err, ICA_EINVALID, "%s: unknown option \"%.80s\"%s%s%s", origin, key,
                             meant ? "; did you mean \"" : "", meant ? meant : "",
                             meant ? "\"?" : ".");
    }
    return ica_option_is_for(option, command)
               ? take(reading, option, read_value(option, equals + 1), SOURCE_FILE, origin, err)
               : ICA_OK;
}

static enum ica_status read_config(struct reading *reading, struct ica_error *err)
{
    struct ica_settings *settings = reading->settings;
    const char *path = settings->config;
    if (!*path) {
        return ICA_OK;
    }
    ica_buffer_init(&settings->config_text, MAX_CONFIG_BYTES);
    enum ica_status status = ica_text_file_read(path, &settings->config_text, err);
    if (status) {
        return ica_error_prefix(err, status, "Config file %.200s: ", path);
    }
    if (!settings->config_text.data) {
        return ICA_OK;
    }
    struct ica_text_lines lines = {.rest = (char *)settings->config_text.data};
    for (char *line; !status && (line = ica_text_lines_next(&lines));) {
        char origin[MAX_ORIGIN];
        (void)snprintf(origin, sizeof origin, "%.150s line %zu", path, lines.number);
        status = read_line(reading, line, origin, err);
    }
    return status;
}

static enum ica_status read_defaults(struct reading *reading, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    const struct ica_option *option;
    for (size_t i = 0; !status && (option = ica_option_at(i)); i++) {
        if (option->fallback && ica_option_is_for(option, reading->settings->command)) {
            status = take(reading, option, option->fallback, SOURCE_DEFAULT, "default", err);
        }
    }
    return status;
}

/* The file of the option `name` must not replace what the arguments or any other option name. */
static enum ica_status check_output(const struct ica_settings *settings, const char *name,
                                    const char *const *output, const char *format,
                                    struct ica_error *err)
{
    const char *path = *output;
    enum ica_status status = ica_output_file_may_replace(
        path, format, (const char *const *)settings->paths, settings->n_paths, err);
    const struct ica_option *option;
    for (size_t i = 0; *path && !status && (option = ica_option_at(i)); i++) {
        const void *member = (const char *)settings + option->offset;
        const char *input = option->type == ICA_OPTION_TEXT   ? *(const char *const *)member
                            : option->type == ICA_OPTION_LIST ? member
                                                              : "";
        if (*input && member != output) {
            status = ica_output_file_may_replace(path, format, &input, 1, err);
        }
    }
    return status ? ica_error_prefix(err, status, "--%s %.200s: ", name, path) : ICA_OK;
}

/* A missing file with a usual suffix is an error, not the name of a group. */
static bool is_names_file(const char *value)
{
    const char *suffix = strrchr(value, '.');
    struct stat file;
    return suffix && (strcasecmp(suffix, ".txt") == 0 || strcasecmp(suffix, ".csv") == 0 ||
                      strcasecmp(suffix, ".tsv") == 0 || strcasecmp(suffix, ".names") == 0 ||
                      (stat(value, &file) == 0 && S_ISREG(file.st_mode)));
}

/* Replace `--into names.txt` with the names in that file. */
static enum ica_status read_names_file(struct ica_settings *settings, struct ica_error *err)
{
    const char *path = settings->grouping.into;
    if (!is_names_file(path)) {
        return ICA_OK;
    }
    struct ica_buffer names = {.max_bytes = MAX_CONFIG_BYTES};
    enum ica_status status = ica_file_read(path, &names, err);
    status = status ? status : ica_class_list_decode(&names, err);
    status = status ? ica_error_prefix(err, status, "--into %.200s: ", path)
                    : ica_option_set(ica_option_find(settings->command, "into"),
                                     ica_buffer_text(&names), path, true, settings, err);
    ica_buffer_clear(&names);
    return status;
}

/* The same for `--vocabulary`, where any value that is not a list is a path. */
static enum ica_status read_vocabulary(struct ica_settings *settings, struct ica_error *err)
{
    const char *path = settings->grouping.vocabulary;
    if (!*path || strchr(path, '\n') || (strchr(path, ',') && !is_names_file(path))) {
        return ICA_OK;
    }
    struct ica_phrases names = {0};
    ica_buffer_init(&settings->vocabulary, MAX_VOCABULARY_FILE);
    enum ica_status status = ica_file_read(path, &settings->vocabulary, err);
    status = status ? status : ica_class_list_decode(&settings->vocabulary, err);
    settings->grouping.vocabulary = ica_buffer_text(&settings->vocabulary);
    status = status ? status : ica_user_vocabulary_read(&settings->grouping, &names, err);
    ica_phrases_clear(&names);
    return status ? ica_error_prefix(err, status, "--vocabulary %.200s: ", path) : ICA_OK;
}

/* What the user gave. What is in the config file for another strategy than that of a flag is no
 * wish of this run. */
static void note_given(const struct reading *reading, struct ica_grouping_options *grouping)
{
    size_t strategy = offsetof(struct ica_settings, grouping.clustering.strategy);
    for (size_t i = 0; i < ica_n_grouping_options(); i++) {
        uint8_t source = reading->sources[ica_grouping_option_at(i)->offset];
        bool is_given = source > SOURCE_DEFAULT && source >= reading->sources[strategy];
        grouping->given |= (unsigned)is_given << i;
    }
}

static enum ica_status check_like(const struct ica_settings *settings, struct ica_error *err)
{
    if (*settings->save_classifier && strcmp(settings->save_classifier, settings->gallery) == 0) {
        return ica_error_set(err, ICA_EINVALID, "--save-classifier needs a file of its own.");
    }
    if (settings->new_groups && !*settings->like) {
        return ica_error_set(err, ICA_EINVALID, "--new-groups needs --like.");
    }
    if (*settings->like && (!ica_learnt_classes_suit(&settings->grouping) || *settings->phrases)) {
        return ica_error_set(err, ICA_EINVALID,
                             "--like takes the groups and their names from the examples, so it "
                             "cannot be used with --by, --into, --strategy, --clusters, "
                             "--granularity, --vocabulary, --phrases or --themes on.");
    }
    return ICA_OK;
}

/* Moves often run unattended, on downloads. Other runs do without the sandbox, because starting its
 * processes is a noticeable part of a small run. */
static void default_to_sandbox_for_moves(const struct reading *reading)
{
    bool is_default = reading->sources[offsetof(struct ica_settings, sandbox)] == SOURCE_DEFAULT;
    if (is_default && *reading->settings->move_to) {
        reading->settings->sandbox = ICA_SANDBOX_AUTO;
    }
}

static enum ica_status check_sorting(const struct ica_settings *settings, struct ica_error *err)
{
    bool copies = *settings->copy_to || *settings->link_to;
    const char *problem =
        *settings->move_back && (copies || *settings->move_to)
            ? "--move-back takes no other target."
        : *settings->move_to && copies ? "--move-to cannot be used with --copy-to or --link-to."
        : *settings->move_to && ica_grouping_is_by_person(&settings->grouping)
            ? "--move-to cannot be used with --by person, since a photo may show several people."
        : settings->dry_run && !copies && !*settings->move_to && !*settings->move_back
            ? "--dry-run needs --copy-to, --link-to, --move-to or --move-back."
        : settings->dry_run && *settings->save_classifier
            ? "--dry-run writes nothing, so it cannot be used with --save-classifier."
            : NULL;
    return problem ? ica_error_set(err, ICA_EINVALID, "%s", problem) : ICA_OK;
}

/* What no single value can show. */
static enum ica_status check_together(const struct ica_settings *settings, struct ica_error *err)
{
    enum ica_command command = settings->command;
    if (*settings->copy_to && *settings->link_to) {
        return ica_error_set(err, ICA_EINVALID, "--copy-to and --link-to cannot be used together.");
    }
    if (settings->grouping.clustering.n_clusters > 0 &&
        settings->grouping.clustering.distance_threshold >= 0) {
        return ica_error_set(err, ICA_EINVALID,
                             "--clusters and --distance-threshold cannot be used together.");
    }
    if (!ica_followed_folders_are_absolute(settings->follow_links_to)) {
        return ica_error_set(err, ICA_EINVALID,
                             "--follow-links-to takes absolute paths, separated by commas.");
    }
    bool describes = command == ICA_COMMAND_CLUSTER || command == ICA_COMMAND_COLLECTIONS ||
                     command == ICA_COMMAND_SERVE;
    if (describes && strcmp(settings->grouping.describer, ICA_OPENAI_DESCRIBER) == 0 &&
        !*settings->openai_url) {
        return ica_error_set(err, ICA_EINVALID,
                             "The describer openai needs a captioning server: give its address "
                             "with --openai-url, such as http://localhost:8080/v1.");
    }
    if ((command == ICA_COMMAND_CLUSTER || command == ICA_COMMAND_EMBED ||
         command == ICA_COMMAND_ISSUES) &&
        settings->n_paths == 0 && !*settings->move_back) {
        return ica_error_set(err, ICA_EINVALID, "Nothing to %s: name at least one image or folder.",
                             command == ICA_COMMAND_CLUSTER ? "group"
                             : command == ICA_COMMAND_EMBED ? "embed"
                                                            : "check");
    }
    if (!ica_commands[command].takes_arguments && settings->n_paths > 0) {
        return ica_error_set(err, ICA_EINVALID, "%s takes no argument, but got \"%.80s\".",
                             ica_command_name(command), settings->paths[0]);
    }
    return ICA_OK;
}

enum ica_status ica_settings_read(struct ica_settings *settings, int argc, char *argv[],
                                  struct ica_error *err)
{
    struct reading reading = {.settings = settings};
    const struct ica_option *option;
    for (size_t i = 0; (option = ica_option_at(i)); i++) {
        if (option->type == ICA_OPTION_TEXT) {
            *(const char **)((char *)settings + option->offset) = "";
        }
    }
    enum ica_status status = read_arguments(&reading, argc, argv, err);
    if (status || settings->help || settings->help_all || settings->version ||
        settings->command == ICA_COMMAND_HELP || settings->command == ICA_COMMAND_VERSION ||
        settings->command == ICA_COMMAND_UNSET) {
        return status; /* those answer whatever else is wrong */
    }
    status = read_environment(&reading, err);
    if (!status) {
        status = read_config(&reading, err);
    }
    if (!status) {
        status = read_defaults(&reading, err);
    }
    if (!status && settings->wsl_paths.failed) {
        status = ica_error_nomem(err, "a path");
    }
    /* Outputs are checked while the lists are still paths. */
    status = status ? status : check_output(settings, "gallery", &settings->gallery, "html", err);
    status =
        status ? status
               : check_output(settings, "save-classifier", &settings->save_classifier, "json", err);
    status = status ? status : read_names_file(settings, err);
    status = status ? status : read_vocabulary(settings, err);
    note_given(&reading, &settings->grouping);
    settings->has_limit = reading.sources[offsetof(struct ica_settings, limit)] > SOURCE_DEFAULT;
    settings->has_format_flag =
        reading.sources[offsetof(struct ica_settings, format)] == SOURCE_FLAG;
    status =
        status ? status : ica_store_location_check(settings->collections, "--collections", err);
    status = status ? status : check_like(settings, err);
    if (!status && settings->command == ICA_COMMAND_CLUSTER) {
        default_to_sandbox_for_moves(&reading);
        status = check_sorting(settings, err);
    }
    return status ? status : check_together(settings, err);
}

const char *ica_settings_scheme(const struct ica_settings *settings)
{
    return *settings->tls_certificate ? "https" : "http";
}

const char *ica_settings_followed(const struct ica_settings *settings)
{
    bool serves = settings->command == ICA_COMMAND_SERVE || settings->command == ICA_COMMAND_WORKER;
    return serves ? settings->follow_links_to : NULL;
}

void ica_settings_clear(struct ica_settings *settings)
{
    ica_buffer_clear(&settings->config_text);
    ica_buffer_clear(&settings->vocabulary);
    ica_scratch_clear(&settings->wsl_paths);
    *settings = (struct ica_settings){0};
}
