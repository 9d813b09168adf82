/* SPDX-License-Identifier: Apache-2.0 */
/* A catalogue entry for any checkpoint on the Hugging Face hub, so that it can be pulled like a
 * model of the catalogue. */
#include "application/models/add_model.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/models/install_model.h"
#include "base/file_io.h"

#define HUB      "https://huggingface.co/"
#define MAX_PART 96
/* size limit for files that the hub gives no hash for */
#define MAX_SMALL_BYTES ((uint64_t)64 << 20)

struct lookup {
    const struct ica_model_tools *tools;
    const struct ica_monitor *monitor;
    char repository[2 * MAX_PART + 2];
    char base_url[ICA_MAX_MODEL_URL - ICA_MAX_MODEL_FILE_NAME]; /* up to the slash before a file */
    struct ica_staging *staging;
    struct ica_model_package *package;
    struct ica_error *err;
};

/* The length of the owner, name or revision that `text` begins with; 0 if it is invalid. */
static size_t part_length(const char *text)
{
    size_t length =
        strspn(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-");
    return length <= MAX_PART && text[0] != '.' ? length : 0;
}

static enum ica_status parse(struct lookup *lookup, const char *text)
{
    text += strncmp(text, HUB, strlen(HUB)) == 0 ? strlen(HUB) : 0; /* accept a full URL */
    size_t owner = part_length(text);
    size_t name = owner && text[owner] == '/' ? part_length(text + owner + 1) : 0;
    const char *rest = name ? text + owner + 1 + name : "";
    const char *revision = *rest == '@' ? rest + 1 : "main";
    if (!name || (*rest && *rest != '@') || !*revision || revision[part_length(revision)]) {
        return ica_error_set(lookup->err, ICA_EINVALID,
                             "Invalid repository \"%.200s\": expected OWNER/NAME or "
                             "OWNER/NAME@REVISION. For a folder, use `models add`.",
                             text);
    }
    (void)snprintf(lookup->repository, sizeof lookup->repository, "%.*s", (int)(rest - text), text);
    (void)snprintf(lookup->base_url, sizeof lookup->base_url, HUB "%s/resolve/%.96s/",
                   lookup->repository, revision);
    return ICA_OK;
}

/* Download the file into the staging folder, which gives it a hash; `kind` may be NULL. */
static enum ica_status fetch(const struct lookup *lookup, struct ica_model_file *file,
                             struct ica_checkpoint_kind *kind)
{
    const struct ica_model_tools *tools = lookup->tools;
    char *path = ica_file_path(lookup->staging->folder, file->name);
    const struct ica_download download = {path, MAX_SMALL_BYTES, lookup->monitor};
    enum ica_status status =
        path ? tools->downloader->ops->fetch(tools->downloader, &download, file, lookup->err)
             : ica_error_nomem(lookup->err, "a path");
    if (!status && kind) {
        status = tools->checkpoints->identify(lookup->staging->folder, kind, lookup->err);
    }
    free(path);
    return status;
}

/* Add a file to the package. With `kind`, it is the config, and is identified. */
static enum ica_status add_file(struct lookup *lookup, const char *name, const char *advice,
                                struct ica_checkpoint_kind *kind)
{
    struct ica_model_file *file = &lookup->package->files[lookup->package->n_files];
    *file = (struct ica_model_file){0};
    (void)snprintf(file->name, sizeof file->name, "%s", name);
    (void)snprintf(file->url, sizeof file->url, "%s%s", lookup->base_url, name);
    struct ica_downloader *downloader = lookup->tools->downloader;
    enum ica_status status =
        downloader->ops->describe(downloader, file, lookup->monitor, lookup->err);
    if (status == ICA_ENOTFOUND && !kind) {
        return advice ? ica_error_set(lookup->err, status, "%s has no %s. %s", lookup->repository,
                                      name, advice)
                      : ICA_OK;
    }
    if (status) {
        return status;
    }
    lookup->package->n_files++;
    /* The URL now names a commit; fetch the remaining files from the same one. */
    (void)snprintf(lookup->base_url, sizeof lookup->base_url, "%.*s",
                   (int)(strlen(file->url) - strlen(name)), file->url);
    return kind || !file->sha256[0] ? fetch(lookup, file, kind) : ICA_OK;
}

static enum ica_status add_files(struct lookup *lookup, struct ica_model *model)
{
    struct ica_checkpoint_kind kind = {0};
    enum ica_status status = add_file(lookup, ICA_CHECKPOINT_CONFIG, NULL, &kind);
    const struct ica_checkpoint_files wanted = ica_checkpoint_files(kind);
    if (kind.is_captioner) {
        (void)snprintf(model->caption.architecture, sizeof model->caption.architecture, "%s",
                       kind.architecture);
    }
    for (size_t i = 1; i < wanted.n && !status; i++) {
        status = add_file(lookup, wanted.files[i].name, wanted.files[i].advice, NULL);
    }
    return status;
}

enum ica_status ica_hub_entry(const struct ica_model_tools *tools,
                              const struct ica_add_request *request,
                              const struct ica_monitor *monitor, struct ica_catalogue_entry *entry,
                              struct ica_error *err)
{
    struct ica_model_package *package = &entry->package;
    struct lookup lookup = {.tools = tools, .monitor = monitor, .package = package, .err = err};
    struct ica_add_request named = *request;
    const struct ica_model_preset *preset = NULL;
    named.graph = lookup.repository;
    enum ica_status status = parse(&lookup, request->graph);
    status = status ? status : ica_name_checkpoint(&named, &entry->model, package, &preset, err);
    if (!status) {
        status = tools->store->ops->begin(tools->store, entry->model.name, ICA_STAGING_NEW,
                                          &lookup.staging, err);
    }
    if (status) {
        return status;
    }
    (void)snprintf(package->source, sizeof package->source, HUB "%s", lookup.repository);
    status = add_files(&lookup, &entry->model);
    tools->store->ops->end(tools->store, lookup.staging);
    return status;
}
