/* SPDX-License-Identifier: Apache-2.0 */
/* `models add` and `models pull`. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "application/models/add_model.h"
#include "application/models/pull_model.h"
#include "base/file_io.h"
#include "base/text.h"
#include "cli/console.h"
#include "cli/interrupt.h"
#include "cli/models/byte_progress.h"
#include "cli/models/models_command.h"
#include "ports/analyser.h"

#define MAX_ANSWER 16
#define MAX_SAID   2048

/* To stderr, without what a terminal could take for a command: names and addresses are those of
 * manifests that anybody may have written. Line ends are the caller's. */
static void tell(const char *end, const char *format, ...) __attribute__((format(printf, 2, 3)));

static void tell(const char *end, const char *format, ...)
{
    char said[MAX_SAID];
    va_list args;
    va_start(args, format);
    (void)vsnprintf(said, sizeof said, format, args);
    va_end(args);
    struct ica_buffer clean = {.max_bytes = sizeof said * 3};
    if (ica_console_append(&clean, said, SIZE_MAX, NULL) == ICA_OK) {
        (void)fprintf(stderr, "%s%s", ica_buffer_text(&clean), end);
    }
    ica_buffer_clear(&clean);
}

/* ---- add --------------------------------------------------------------------------------------
 */

static enum ica_status tell_faces(const char *verb, const char *name, struct ica_error *err)
{
    return ica_say(err, "%s %s. Use it with `cluster --by person`.\n", verb, name);
}

static enum ica_status tell_added(const struct ica_model *model,
                                  const struct ica_model_package *package, struct ica_error *err)
{
    if (ica_model_is_captioner(model)) {
        return ica_say(err, "Added %s, which writes captions. Use it with --describer %s\n",
                       model->name, model->caption.architecture);
    }
    return ica_say(
        err,
        "Added %s: %u x %u pixels (%s%s), %zu dimensions from output %s%s%s.\nUse it with --model "
        "%s, or make it the default: image-cluster-ai models default %s\n",
        model->name, model->crop.size, model->crop.size, *package->preset ? "preset " : "",
        *package->preset ? package->preset : "preprocessing from its manifest", model->dim,
        model->embedding_output, model->n_classes ? ", 1000 classes" : "",
        package->text_graph[0] ? ", text encoder" : "", model->name, model->name);
}

static bool has_file(const char *folder, const char *name)
{
    char *path = ica_file_path(folder, name);
    bool is_there = path && access(path, F_OK) == 0;
    free(path);
    return is_there;
}

/* The owned absolute path of the checkpoint that `path` is the folder or the weights of; NULL if it
 * is something else. A folder with a manifest is described by that. */
static char *find_checkpoint(const char *path)
{
    const char *name = ica_path_name(path);
    bool is_weights = strcmp(name, ICA_CHECKPOINT_WEIGHTS) == 0;
    char *given = NULL;
    if (asprintf(&given, "%.*s%s", (int)(is_weights ? (size_t)(name - path) : strlen(path)), path,
                 is_weights ? "." : "") < 0) {
        return NULL;
    }
    bool is_checkpoint =
        is_weights || (has_file(given, ICA_CHECKPOINT_CONFIG) && !has_file(given, "manifest.json"));
    char *folder = is_checkpoint ? realpath(given, NULL) : NULL;
    free(given);
    return folder;
}

/* The face models are published without a manifest, so their folder is known by its file names. */
static const struct ica_catalogue_entry *find_bare(const struct ica_model_catalogue *catalogue,
                                                   const char *folder)
{
    const struct ica_catalogue_entry *entry = ica_catalogue_find(catalogue, ICA_FACES);
    bool is_bare =
        entry && entry->package.face_detector[0] && !has_file(folder, "manifest.json") &&
        (has_file(folder, entry->package.face_detector) || has_file(folder, entry->package.graph));
    return is_bare ? entry : NULL;
}

static struct ica_add_request make_request(const struct ica_settings *settings, const char *source)
{
    return (struct ica_add_request){
        .graph = source,
        .text_graph = settings->text,
        .tokenizer = settings->tokenizer,
        .preset = settings->preset,
        .name = settings->name,
        .version = settings->model_version,
        .title = settings->title,
        .licence = settings->licence,
        .output = settings->output,
    };
}

enum ica_status ica_models_add(struct ica_models_command *command, const char *path,
                               struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    struct ica_byte_progress progress;
    struct ica_model model = {0};
    struct ica_model_package *package = calloc(1, sizeof *package);
    if (!package) {
        return ica_error_nomem(err, "a model");
    }
    ica_interrupt_watch();
    ica_byte_progress_init(&progress, command->models.clock, settings->quiet);
    ica_byte_progress_begin(&progress, "copying");
    char *checkpoint = find_checkpoint(path);
    struct ica_add_request request = make_request(settings, checkpoint ? checkpoint : path);
    request.known = find_bare(command->models.catalogue, path);
    enum ica_status status = (checkpoint                 ? ica_add_checkpoint
                              : ica_path_is_folder(path) ? ica_add_folder
                                                         : ica_add_model)(
        &command->models.tools, &request, &progress.monitor, &model, package, err);
    free(checkpoint);
    ica_byte_progress_erase(&progress);
    if (!status) {
        status = package->face_detector[0] ? tell_faces("Added", model.name, err)
                                           : tell_added(&model, package, err);
    }
    free(package);
    return status;
}

/* ---- pull -------------------------------------------------------------------------------------
 */

struct pulling {
    const struct ica_settings *settings;
    const struct ica_catalogue_entry *entry;
    bool has_told; /* how much will come */
    struct ica_byte_progress progress;
};

/* "NAME: 3 files, 608.0 MB, licence MIT" */
static void tell_whole(const struct ica_catalogue_entry *entry)
{
    const struct ica_model_package *package = &entry->package;
    bool is_known = true;
    for (size_t i = 0; i < package->n_files; i++) {
        is_known = is_known && package->files[i].size_bytes > 0;
    }
    char size[32];
    ica_file_size_format(size, sizeof size, is_known ? ica_model_package_bytes(package) : 0);
    tell("\n", "%s: %zu file%s, %s, licence %s", entry->model.name, package->n_files,
         ica_plural(package->n_files), size, entry->model.licence);
}

static void begin_file(void *context, const struct ica_model_file *file)
{
    struct pulling *pulling = context;
    char size[32];
    ica_file_size_format(size, sizeof size, file->size_bytes);
    ica_byte_progress_begin(&pulling->progress, file->name);
    if (pulling->settings->quiet) {
        return;
    }
    if (!pulling->has_told) {
        pulling->has_told = true;
        tell_whole(pulling->entry);
    }
    tell("\n", "Pulling %s (%s)", file->name, size);
}

/* Only a person or --trust may decide this: nobody else knows whether it is the right file. */
static bool trust(void *context, const struct ica_model_file *file)
{
    struct pulling *pulling = context;
    ica_byte_progress_erase(&pulling->progress);
    tell("\n", "%s: %llu bytes, SHA-256 %s", file->name, (unsigned long long)file->size_bytes,
         file->sha256);
    if (pulling->settings->trust) {
        return true;
    }
    if (!isatty(STDIN_FILENO) || !isatty(STDERR_FILENO)) {
        tell("\n", "Cannot prompt without a terminal. Compare the hash with the publisher's, then "
                   "pull again with --trust.");
        return false;
    }
    char answer[MAX_ANSWER] = "";
    tell("", "The manifest has no hash for this file. Trust it? [y/N] ");
    (void)fflush(stderr);
    return fgets(answer, sizeof answer, stdin) && (answer[0] == 'y' || answer[0] == 'Y');
}

/* What can be done where the network does not give a file. */
static void advise(const struct ica_models_command *command,
                   const struct ica_catalogue_entry *entry)
{
    const char *store = command->models.tools.store->folder;
    tell("\n", "Offline? Put these files into %s/%s:", store, entry->model.name);
    for (size_t i = 0; i < entry->package.n_files; i++) {
        const struct ica_model_file *file = &entry->package.files[i];
        tell("\n", "  %s  from  %s", file->name, file->url);
    }
    tell("\n", "then run: image-cluster-ai models verify %s", entry->model.name);
}

static enum ica_status tell_pulled(const struct ica_model *model, struct ica_error *err)
{
    bool is_captioner = ica_model_is_captioner(model);
    return ica_say(err, "Installed %s. Use it with %s %s.\n", model->name,
                   is_captioner ? "--describer" : "--model",
                   is_captioner ? model->caption.architecture : model->name);
}

static enum ica_status pull_entry(const struct ica_models_command *command, struct pulling *pulling,
                                  struct ica_error *err)
{
    const struct ica_pull_request request = {
        .entry = pulling->entry,
        .max_bytes = command->settings->max_model_bytes,
        .begin_file = begin_file,
        .trust = trust,
        .context = pulling,
        .monitor = &pulling->progress.monitor,
    };
    enum ica_status status = ica_pull_model(&command->models.tools, &request, err);
    ica_byte_progress_erase(&pulling->progress);
    if (!status && pulling->entry->package.face_detector[0]) {
        return tell_faces("Installed", pulling->entry->model.name, err);
    }
    return status ? status : tell_pulled(&pulling->entry->model, err);
}

static enum ica_status pull_repository(const struct ica_models_command *command,
                                       const char *repository, struct pulling *pulling,
                                       struct ica_error *err)
{
    const struct ica_add_request request = make_request(command->settings, repository);
    struct ica_catalogue_entry *entry = calloc(1, sizeof *entry);
    if (!entry) {
        return ica_error_nomem(err, "a model");
    }
    pulling->entry = entry;
    ica_byte_progress_begin(&pulling->progress, repository);
    enum ica_status status =
        ica_hub_entry(&command->models.tools, &request, &pulling->progress.monitor, entry, err);
    ica_byte_progress_erase(&pulling->progress);
    status = status ? status : pull_entry(command, pulling, err);
    free(entry);
    return status;
}

enum ica_status ica_models_pull(struct ica_models_command *command, const char *name,
                                struct ica_error *err)
{
    struct pulling pulling = {.settings = command->settings};
    ica_interrupt_watch();
    ica_byte_progress_init(&pulling.progress, command->models.clock, command->settings->quiet);
    if (strchr(name, '/')) {
        return pull_repository(command, name, &pulling, err);
    }
    enum ica_status status = ica_models_find(command, name, &pulling.entry, err);
    status = status ? status : pull_entry(command, &pulling, err);
    if (status == ICA_EUNAVAILABLE && !command->settings->fail_fast) {
        advise(command, pulling.entry);
    }
    return status;
}
