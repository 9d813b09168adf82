/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/network/download/curl_downloader.h"

#include <stdlib.h>
#include <string.h>

#include "adapters/network/download/hub_cache.h"
#include "adapters/network/download/transfer.h"
#include "base/hash_cache.h"

struct curl_downloader {
    struct ica_downloader base;
    struct ica_curl_downloader_config config;
};

/* The part is whole: is it the file that was meant? What is not is of no use later. */
static enum ica_status check_content(struct ica_part_file *part, struct ica_model_file *file,
                                     struct ica_error *err)
{
    char sha256[ICA_SHA256_TEXT_SIZE];
    ica_sha256_text(&part->hash, sha256);
    bool is_whole = part->size > 0 && (!file->size_bytes || part->size == file->size_bytes);
    if (!is_whole) {
        ica_part_file_discard(part);
        return ica_error_set(
            err, ICA_EMODEL, "The download of %s has %llu bytes, but the manifest expects %llu.",
            file->name, (unsigned long long)part->size, (unsigned long long)file->size_bytes);
    }
    if (file->sha256[0] && strcmp(file->sha256, sha256) != 0) {
        ica_part_file_discard(part);
        return ica_error_set(err, ICA_EMODEL,
                             "Checksum mismatch: %s has the SHA-256 %s, but the manifest expects "
                             "%s. The download was removed.",
                             file->name, sha256, file->sha256);
    }
    file->size_bytes = part->size;
    memcpy(file->sha256, sha256, sizeof file->sha256);
    return ICA_OK;
}

static enum ica_status choose_url(struct ica_transfer *transfer, struct ica_error *err)
{
    enum ica_status status =
        ica_hub_request_url(&transfer->config->hub, transfer->file->url, transfer->url, err);
    return status ? status : ica_transfer_check_url(transfer->url, err);
}

/* A part as long as the file is whole already: it was interrupted just before its end. */
static enum ica_status bring(struct curl_downloader *self, const struct ica_download *download,
                             const struct ica_model_file *file, struct ica_part_file *part,
                             struct ica_error *err)
{
    struct ica_transfer transfer = {.config = &self->config,
                                    .download = download,
                                    .file = file,
                                    .part = part,
                                    .monitor = download->monitor};
    if (file->size_bytes && part->size == file->size_bytes && file->sha256[0]) {
        return ICA_OK;
    }
    bool copied = false;
    enum ica_status status =
        ica_hub_cache_copy(&self->config.hub, download, file, part, &copied, err);
    if (!status && !copied && part->size < file->size_bytes) {
        status = ica_part_file_reserve(part, file->size_bytes - part->size, err);
    }
    if (status || copied) {
        return status;
    }
    status = choose_url(&transfer, err);
    return status ? status : ica_transfer_run(&transfer, err);
}

static enum ica_status fetch(struct ica_downloader *self, const struct ica_download *download,
                             struct ica_model_file *file, struct ica_error *err)
{
    struct curl_downloader *downloader = (struct curl_downloader *)self;
    struct ica_part_file part;
    enum ica_status status = ica_transfer_check_url(file->url, err);
    if (status) {
        return status;
    }
    status = ica_part_file_open(&part, download->path, err);
    if (!status) {
        status = bring(downloader, download, file, &part, err);
    }
    if (!status) {
        status = check_content(&part, file, err);
    }
    if (!status) {
        status = ica_part_file_finish(&part, err);
    }
    ica_part_file_close(&part);
    if (!status) {
        downloader->config.probe_s = 0;
        ica_hash_cache_put(downloader->config.cache_dir, download->path, file->sha256);
    }
    return status;
}

static enum ica_status describe(struct ica_downloader *self, struct ica_model_file *file,
                                const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_transfer transfer = {
        .config = &((struct curl_downloader *)self)->config, .file = file, .monitor = monitor};
    const struct ica_hub *hub = &transfer.config->hub;
    struct ica_hub_file parts;
    if (!ica_hub_parse_url(file->url, &parts)) {
        return ica_error_set(err, ICA_EINVALID, "%.200s is not a file on the Hugging Face hub.",
                             file->url);
    }
    enum ica_status status =
        hub->is_offline ? ica_hub_cache_describe(hub, &parts, file) : ICA_EUNAVAILABLE;
    if (status != ICA_EUNAVAILABLE) {
        return status ? ica_error_set(err, status, "%.200s does not exist.", file->url) : ICA_OK;
    }
    status = choose_url(&transfer, err);
    return status ? status : ica_hub_ask_metadata(&transfer, &parts, file, err);
}

static void destroy(struct ica_downloader *self)
{
    free(self);
}

static const struct ica_downloader_ops ops = {
    .fetch = fetch, .describe = describe, .destroy = destroy};

enum ica_status ica_curl_downloader_open(struct ica_downloader **out,
                                         const struct ica_curl_downloader_config *config,
                                         struct ica_error *err)
{
    *out = NULL;
    struct curl_downloader *self = calloc(1, sizeof *self);
    if (!self) {
        return ica_error_nomem(err, "downloads");
    }
    self->base.ops = &ops;
    self->config = *config;
    *out = &self->base;
    return ICA_OK;
}
