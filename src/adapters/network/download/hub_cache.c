/* SPDX-License-Identifier: Apache-2.0 */
/* Finds files in the cache of the huggingface_hub library, and copies them out of it. Its layout is
 * models--OWNER--NAME/{refs,snapshots,blobs}. */
#include "adapters/network/download/hub_cache.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/buffer.h"
#include "base/file_io.h"
#include "base/log.h"

#define CHUNK_BYTES (64 * 1024)
#define COMMIT_SIZE (ICA_HUB_COMMIT_DIGITS + 1)

/* REPOSITORY/`folder`/`key`, followed by /`file` unless that is NULL. */
static bool make_path(char out[PATH_MAX], const struct ica_hub *hub,
                      const struct ica_hub_file *parts, const char *folder, const char *key,
                      const char *file)
{
    return hub->cache[0] &&
           snprintf(out, PATH_MAX, "%s/models--%s--%s/%s/%s%s%s", hub->cache, parts->owner,
                    parts->name, folder, key, file ? "/" : "", file ? file : "") < PATH_MAX;
}

/* The revision itself if it is a commit, else the commit that refs/ records for it. */
static bool find_commit(const struct ica_hub *hub, const struct ica_hub_file *parts,
                        char commit[COMMIT_SIZE])
{
    char path[PATH_MAX];
    struct ica_buffer text = {.max_bytes = COMMIT_SIZE};
    commit[0] = 0;
    if (ica_hub_is_hash(parts->revision, ICA_HUB_COMMIT_DIGITS)) {
        memcpy(commit, parts->revision, COMMIT_SIZE);
    } else if (make_path(path, hub, parts, "refs", parts->revision, NULL) &&
               ica_file_read_head(path, ICA_HUB_COMMIT_DIGITS, &text, NULL) == ICA_OK) {
        (void)snprintf(commit, COMMIT_SIZE, "%s", ica_buffer_text(&text));
    }
    ica_buffer_clear(&text);
    return ica_hub_is_hash(commit, ICA_HUB_COMMIT_DIGITS);
}

/* 0 unless `path` is, or links to, a regular file. */
static uint64_t size_of(const char *path)
{
    struct stat info;
    return stat(path, &info) == 0 && S_ISREG(info.st_mode) ? (uint64_t)info.st_size : 0;
}

/* A snapshot links to a blob, and the blob of a large file is named by its SHA-256. */
static void read_blob_name(const char *path, char sha256[ICA_SHA256_HEX_SIZE])
{
    char target[PATH_MAX] = "";
    const char *slash = readlink(path, target, sizeof target - 1) > 0 ? strrchr(target, '/') : NULL;
    sha256[0] = 0;
    if (slash && ica_hub_is_hash(slash + 1, ICA_SHA256_HEX_SIZE - 1)) {
        memcpy(sha256, slash + 1, ICA_SHA256_HEX_SIZE);
    }
}

enum ica_status ica_hub_cache_describe(const struct ica_hub *hub, const struct ica_hub_file *parts,
                                       struct ica_model_file *file)
{
    char commit[COMMIT_SIZE];
    char path[PATH_MAX];
    if (!find_commit(hub, parts, commit)) {
        return ICA_EUNAVAILABLE;
    }
    uint64_t size =
        make_path(path, hub, parts, "snapshots", commit, parts->path) ? size_of(path) : 0;
    if (size == 0) {
        bool is_known_absent = make_path(path, hub, parts, ".no_exist", commit, parts->path) &&
                               access(path, F_OK) == 0;
        return is_known_absent ? ICA_ENOTFOUND : ICA_EUNAVAILABLE;
    }
    file->size_bytes = size;
    read_blob_name(path, file->sha256);
    ica_hub_pin_url(file, parts, commit);
    return ICA_OK;
}

/* The blob with the file's hash, whichever revision brought it; else the file in its snapshot. */
static bool find_file(const struct ica_hub *hub, const struct ica_model_file *file,
                      char path[PATH_MAX])
{
    struct ica_hub_file parts;
    char commit[COMMIT_SIZE];
    if (!ica_hub_parse_url(file->url, &parts)) {
        return false;
    }
    if (file->sha256[0] && make_path(path, hub, &parts, "blobs", file->sha256, NULL) &&
        size_of(path) > 0) {
        return true;
    }
    return find_commit(hub, &parts, commit) &&
           make_path(path, hub, &parts, "snapshots", commit, parts.path);
}

/* A read error ends the copy early; the caller sees that from the size. */
static enum ica_status copy_bytes(int fd, uint64_t size, const struct ica_monitor *monitor,
                                  struct ica_part_file *part, struct ica_error *err)
{
    uint8_t chunk[CHUNK_BYTES];
    enum ica_status status = ica_part_file_restart(part, "", err);
    status = status ? status : ica_part_file_reserve(part, size, err);
    while (!status && part->size < size) {
        if (!ica_monitor_step(monitor, "pulling", (size_t)part->size, (size_t)size)) {
            return ica_error_set(err, ICA_ECANCELLED, "The copy was cancelled.");
        }
        ssize_t got = read(fd, chunk, sizeof chunk);
        if (got <= 0) {
            break;
        }
        status = ica_part_file_append(part, chunk, (size_t)got, err);
    }
    return status;
}

static bool has_hash(const struct ica_part_file *part, const char *expected)
{
    struct ica_sha256 hash = part->hash;
    char sha256[ICA_SHA256_TEXT_SIZE];
    ica_sha256_text(&hash, sha256);
    return !*expected || strcmp(sha256, expected) == 0;
}

enum ica_status ica_hub_cache_copy(const struct ica_hub *hub, const struct ica_download *download,
                                   const struct ica_model_file *file, struct ica_part_file *part,
                                   bool *copied, struct ica_error *err)
{
    char path[PATH_MAX];
    *copied = false;
    if ((!file->sha256[0] && !hub->is_offline) || !find_file(hub, file, path)) {
        return ICA_OK;
    }
    uint64_t size = size_of(path);
    bool fits = file->size_bytes ? size == file->size_bytes : size <= download->max_bytes;
    int fd = size > 0 && fits ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (fd < 0) {
        return ICA_OK;
    }
    enum ica_status status = copy_bytes(fd, size, download->monitor, part, err);
    (void)close(fd);
    if (status) {
        return status;
    }
    *copied = part->size == size && has_hash(part, file->sha256);
    if (*copied) {
        ica_log(ICA_LOG_INFO, "download", "Copied %s from the Hugging Face cache.", file->name);
        return ICA_OK;
    }
    ica_log(ICA_LOG_WARNING, "download", "%s has the wrong content and is ignored.", path);
    return ica_part_file_restart(part, "", err);
}
