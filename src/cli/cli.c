/* SPDX-License-Identifier: Apache-2.0 */
/* The command line: read the settings, do what they say, turn the status into the exit code. */
#include <stdio.h>

#include "base/log.h"
#include "cli/commands.h"
#include "cli/console.h"
#include "cli/help.h"
#include "cli/program.h"

/* The command and subcommand that --help follows, or that `help` names. */
static struct ica_help_topic help_topic(const struct ica_settings *settings)
{
    struct ica_help_topic topic = {.command = settings->command};
    size_t next = 0;
    if (topic.command == ICA_COMMAND_HELP && settings->n_paths > 0) {
        topic.command = ica_command_find(settings->paths[next++]);
    }
    if (next < settings->n_paths) {
        topic.subcommand = ica_subcommand_find(topic.command, settings->paths[next]);
    }
    return topic;
}

static enum ica_status print_help(const struct ica_settings *settings, struct ica_error *err)
{
    struct ica_writer *text = ICA_OUTPUT(err);
    struct ica_help_topic topic = help_topic(settings);
    return ica_console_finish(text, settings->help_all
                                        ? ica_help_write_all(topic, text->buffer, err)
                                        : ica_help_write(topic, text->buffer, err));
}

static enum ica_status print_version(const struct ica_program *program, struct ica_error *err)
{
    return ica_say(err, "image-cluster-ai %s\n", program->version);
}

static enum ica_status print_manual(const struct ica_program *program, struct ica_error *err)
{
    struct ica_writer *text = ICA_OUTPUT(err);
    return ica_console_finish(text, ica_manual_write(program->version, text->buffer, err));
}

/* Options that the strategy does not take. */
static void warn_of_unused(const struct ica_grouping_options *grouping)
{
    struct ica_unused_option unused[ICA_MAX_UNUSED_OPTIONS];
    size_t n = ica_unused_options(&grouping->clustering, grouping->given, unused);
    for (size_t i = 0; i < n; i++) {
        ica_complain("--%s %s", unused[i].option->name, unused[i].reason);
    }
}

static enum ica_status run_command(struct ica_program *program, const struct ica_settings *settings,
                                   struct ica_error *err)
{
    if (settings->help || settings->help_all) {
        return print_help(settings, err);
    }
    if (settings->version) {
        return print_version(program, err);
    }
    enum ica_log_level level =
        settings->quiet ? ICA_LOG_ERROR : (enum ica_log_level)settings->log_level;
    ica_log_set_level(level);
    ica_log_set_format((enum ica_log_format)settings->log_format);
    if (level >= ICA_LOG_WARNING) {
        warn_of_unused(&settings->grouping);
    }
    switch (settings->command) {
    case ICA_COMMAND_CLUSTER:
        return ica_command_cluster(program, settings, err);
    case ICA_COMMAND_EMBED:
        return ica_command_embed(program, settings, err);
    case ICA_COMMAND_ISSUES:
        return ica_command_issues(program, settings, err);
    case ICA_COMMAND_SEARCH:
        return ica_command_search(program, settings, err);
    case ICA_COMMAND_INDEX:
        return ica_command_index(program, settings, err);
    case ICA_COMMAND_COLLECTIONS:
        return ica_command_collections(program, settings, err);
    case ICA_COMMAND_SERVE:
        return program->serve(program, settings, err);
    case ICA_COMMAND_WORKER:
        return program->work(program, settings, err);
    case ICA_COMMAND_HEALTH:
        return ica_command_health(settings, err);
    case ICA_COMMAND_DOCTOR:
        return ica_command_doctor(program, settings, err);
    case ICA_COMMAND_MODELS:
        return ica_command_models(program, settings, err);
    case ICA_COMMAND_CONCEPTS:
        return ica_command_concepts(program, settings, err);
    case ICA_COMMAND_KEYS:
        return ica_command_keys(program, settings, err);
    case ICA_COMMAND_VERSION:
        return print_version(program, err);
    case ICA_COMMAND_COMPLETION:
        return ica_command_completion(settings, err);
    case ICA_COMMAND_COMPLETE:
        return ica_command_complete(program, settings, err);
    case ICA_COMMAND_MANUAL:
        return print_manual(program, err);
    case ICA_COMMAND_HELP:
        return print_help(settings, err);
    case ICA_COMMAND_UNSET:
    case ICA_COMMAND_COUNT:
        break;
    }
    return ica_error_set(err, ICA_EINVALID, "No command given.");
}

/* Tell what went wrong and, when the arguments are at fault, where help is. */
static void explain(const struct ica_settings *settings, enum ica_status status, bool usage_fault,
                    const struct ica_error *err)
{
    const char *text = status == err->status ? err->text : ica_status_text(status);
    if (settings->log_format == ICA_LOG_JSON &&
        (settings->command == ICA_COMMAND_SERVE || settings->command == ICA_COMMAND_WORKER)) {
        ica_log_set_format(ICA_LOG_JSON);
        ica_log(ICA_LOG_ERROR, ica_command_name(settings->command), "%s", text);
        return;
    }
    ica_complain("%s", text);
    if (usage_fault) {
        const char *command = ica_command_name(settings->command);
        (void)fprintf(stderr, "Try `image-cluster-ai %s%s--help`.\n", command, *command ? " " : "");
    }
}

/* What the program says when it is called with nothing. */
static enum ica_status print_usage(struct ica_error *err)
{
    struct ica_writer *text = ICA_OUTPUT(err);
    ica_help_usage(text);
    (void)fputs(ica_buffer_text(text->buffer), stderr);
    ica_buffer_clear(text->buffer);
    return text->status ? text->status : ICA_EINVALID;
}

int ica_cli_main(struct ica_program *program, int argc, char *argv[])
{
    struct ica_settings settings = {0};
    struct ica_error err = {0};
    if (argc <= 1) {
        return ica_status_exit(print_usage(&err));
    }
    ica_console_start();
    program->argc = argc;
    program->argv = argv;
    enum ica_status status = ica_settings_read(&settings, argc, argv, &err);
    if (status) {
        explain(&settings, status, true, &err);
    } else {
        status = run_command(program, &settings, &err);
        if (status) {
            explain(&settings, status, settings.command == ICA_COMMAND_UNSET, &err);
        }
        program->close(program);
    }
    ica_settings_clear(&settings);
    return ica_status_exit(status);
}
