/* SPDX-License-Identifier: Apache-2.0 */
/* Stores API keys in a JSON file: {"format": 1, "keys": [{"id": ..., "name": ..., "sha256": ...,
 * "rights": "write", "max_requests": 0, "max_images": 0, "created": ...}]} */
#include "adapters/stores/key_file/key_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/log.h"
#include "base/text.h"
#include "support/json/json_building.h"
#include "support/json/json_members.h"

#define FORMAT         1
#define MAX_FILE_BYTES ((size_t)4 << 20)

struct key_file {
    struct ica_key_store base;
    char *path;   /* owned */
    char *marker; /* owned */
};

/* ---- Permissions ----------------------------------------------------------------------------- */

/* Owned; NULL when memory is short. */
static char *folder_of(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash ? strndup(path, (size_t)(slash - path) + 1) : strdup(".");
}

/* Root often manages the keys of a service, which must still be able to read them. They belong to
 * the file's owner or, if that is root, to the folder's. */
static uid_t intended_owner(const char *path)
{
    struct stat info;
    if (!stat(path, &info) && info.st_uid != 0) {
        return info.st_uid;
    }
    char *folder = folder_of(path);
    uid_t owner = folder && !stat(folder, &info) ? info.st_uid : 0;
    free(folder);
    return owner;
}

/* Change the file's owner, if running as root. Links are not followed: the folder may be another
 * user's. */
static void change_owner(const char *path, uid_t owner)
{
    struct stat info;
    int fd = geteuid() == 0 && owner != 0
                 ? open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC)
                 : -1;
    if (fd < 0) {
        return;
    }
    if (!fstat(fd, &info) && S_ISREG(info.st_mode) && info.st_nlink == 1 &&
        fchown(fd, owner, (gid_t)-1)) {
        ica_log(ICA_LOG_WARNING, "keys",
                "%.200s cannot be given to user %u, whose server may not see changes to the keys",
                path, (unsigned)owner);
    }
    (void)close(fd);
}

/* Earlier versions left the file readable by everybody. */
static void make_private(const char *path)
{
    struct stat info;
    if (stat(path, &info) || !(info.st_mode & (S_IRWXG | S_IRWXO))) {
        return;
    }
    change_owner(path, intended_owner(path));
    if (chmod(path, info.st_mode & S_IRWXU) && info.st_mode & S_IRWXO) {
        ica_log(ICA_LOG_WARNING, "keys",
                "%.200s is accessible to other users, and its permissions cannot be changed", path);
    }
}

/* ---- Reading --------------------------------------------------------------------------------- */

static struct ica_access_key read_key(const struct ica_json_document *document,
                                      const json_t *object)
{
    struct ica_access_key key = {0};
    ica_member_text(document, object, "id", key.id, sizeof key.id);
    ica_member_text(document, object, "name", key.name, sizeof key.name);
    ica_member_text(document, object, "sha256", key.sha256, sizeof key.sha256);
    key.rights = (enum ica_rights)ica_member_get_word(document, object, "rights", ica_rights_names,
                                                      ICA_MEMBER_NEEDED);
    key.max_requests = ica_member_get_size(document, object, "max_requests", 0, INT64_MAX);
    key.max_images = ica_member_get_size(document, object, "max_images", 0, INT64_MAX);
    key.created_s = (int64_t)ica_member_get_size(document, object, "created", 0, INT64_MAX);
    return key;
}

static enum ica_status read_keys(const char *path, json_t *root, struct ica_access_keys *out,
                                 struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    const struct ica_json_document document = {path, root, err, &status};
    const json_t *list = json_object_get(root, "keys");
    status = ica_member_format(&document, FORMAT);
    ica_member_require(&document, json_is_array(list), "keys", "a list");
    for (size_t i = 0; i < json_array_size(list) && !status; i++) {
        const struct ica_access_key key = read_key(&document, json_array_get(list, i));
        if (!status && !ica_access_keys_add(out, &key)) {
            status = ica_error_nomem(err, "the API keys");
        }
    }
    return status;
}

static enum ica_status load(struct ica_key_store *self, struct ica_access_keys *out,
                            struct ica_error *err)
{
    const struct key_file *file = (const struct key_file *)self;
    json_t *root = NULL;
    enum ica_status status = ica_json_file_read(file->path, MAX_FILE_BYTES, &root, err);
    if (status) {
        return status == ICA_ENOTFOUND ? ICA_OK : status;
    }
    status = read_keys(file->path, root, out, err);
    json_decref(root);
    if (status) {
        ica_access_keys_clear(out);
    } else {
        make_private(file->path);
    }
    return status;
}

static uint64_t version(struct ica_key_store *self)
{
    struct stat info;
    return stat(((const struct key_file *)self)->path, &info)
               ? 0
               : (uint64_t)info.st_mtim.tv_sec * 1000000000 + (uint64_t)info.st_mtim.tv_nsec +
                     (uint64_t)info.st_ino;
}

/* ---- Whether there have been keys ------------------------------------------------------------ */

#define MARKER_TEXT "A server of this store has had API keys, so it stays closed without them.\n"

/* The key file is created with the first key, and stays when the last one is revoked. */
static bool has_had_keys(struct ica_key_store *self)
{
    const struct key_file *file = (const struct key_file *)self;
    return ica_path_exists(file->path) || ica_path_exists(file->marker);
}

static void remember_keys(struct ica_key_store *self)
{
    const struct key_file *file = (const struct key_file *)self;
    struct ica_error error = {0};
    if (*file->marker && !ica_path_exists(file->marker) &&
        ica_file_replace(file->marker, MARKER_TEXT, strlen(MARKER_TEXT), &error)) {
        ica_log(ICA_LOG_WARNING, "keys",
                "only --require-key keeps this server closed if it restarts without its keys, "
                "because %.200s cannot be written: %s",
                file->marker, error.text);
    }
}

/* ---- Writing --------------------------------------------------------------------------------- */

static json_t *key_json(const struct ica_access_key *key)
{
    return json_pack("{s:s, s:s, s:s, s:s, s:I, s:I, s:I}",                         //
                     "id", key->id,                                                 //
                     "name", key->name,                                             //
                     "sha256", key->sha256,                                         //
                     "rights", ica_choice_name(ica_rights_names, (int)key->rights), //
                     "max_requests", (json_int_t)key->max_requests,                 //
                     "max_images", (json_int_t)key->max_images,                     //
                     "created", (json_int_t)key->created_s);
}

static enum ica_status save(const struct key_file *file, const struct ica_access_keys *keys,
                            struct ica_error *err)
{
    json_t *list = json_array();
    for (size_t i = 0; i < keys->n; i++) {
        ica_json_add(&list, key_json(&keys->items[i]));
    }
    json_t *root = json_pack("{s:i, s:o}", "format", FORMAT, "keys", list);
    char *text = json_dumps(root, JSON_INDENT(2));
    json_decref(root);
    if (!text) {
        return ica_error_nomem(err, "the API keys");
    }
    uid_t owner = intended_owner(file->path);
    enum ica_status status = ica_file_replace_private(file->path, text, strlen(text), err);
    if (!status) {
        change_owner(file->path, owner);
    }
    free(text);
    return status
               ? ica_error_prefix(err, status, "Cannot save the API keys to %.200s: ", file->path)
               : ICA_OK;
}

/* Keep other processes from changing the keys until the descriptor is closed. */
static enum ica_status lock(const struct key_file *file, int *fd, struct ica_error *err)
{
    ica_file_make_folders(file->path);
    char *folder = folder_of(file->path);
    *fd = folder ? open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC) : -1;
    free(folder);
    if (*fd < 0) {
        return ica_error_prefix_errno(err, errno,
                                      "Cannot save the API keys to %.200s: ", file->path);
    }
    (void)flock(*fd, LOCK_EX); /* some file systems have no locks */
    return ICA_OK;
}

/* One of: add a key; give the key `id` a new hash; without a hash, remove it. */
struct edit {
    const struct ica_access_key *added;
    const char *id;
    const char *sha256;
};

static enum ica_status apply(struct ica_access_keys *keys, struct edit edit, struct ica_error *err)
{
    if (edit.added) {
        return ica_access_keys_add(keys, edit.added)
                   ? ICA_OK
                   : ica_error_set(err, ICA_EFULL,
                                   "The limit of %d API keys is reached: revoke one.",
                                   ICA_MAX_ACCESS_KEYS);
    }
    struct ica_access_key *key = ica_access_keys_find_id(keys, edit.id);
    if (!key) {
        return ica_error_set(err, ICA_ENOTFOUND, "API key %.40s not found.", edit.id);
    }
    if (edit.sha256) {
        (void)snprintf(key->sha256, sizeof key->sha256, "%s", edit.sha256);
    } else {
        (void)ica_access_keys_remove(keys, edit.id);
    }
    return ICA_OK;
}

static enum ica_status change(struct ica_key_store *self, struct edit edit, struct ica_error *err)
{
    const struct key_file *file = (const struct key_file *)self;
    struct ica_access_keys keys = {0};
    int fd = -1;
    enum ica_status status = lock(file, &fd, err);
    if (!status) {
        status = load(self, &keys, err);
    }
    if (!status) {
        status = apply(&keys, edit, err);
    }
    if (!status) {
        status = save(file, &keys, err);
    }
    if (!status && ica_file_sync(fd, err)) { /* else a power cut could bring a revoked key back */
        status = ica_error_prefix(err, ICA_EIO, "Cannot save the API keys to %.200s: ", file->path);
    }
    ica_access_keys_clear(&keys);
    ica_file_release(fd);
    return status;
}

static enum ica_status add(struct ica_key_store *self, const struct ica_access_key *key,
                           struct ica_error *err)
{
    return change(self, (struct edit){.added = key}, err);
}

static enum ica_status remove_key(struct ica_key_store *self, const char *id, struct ica_error *err)
{
    return change(self, (struct edit){.id = id}, err);
}

static enum ica_status set_secret(struct ica_key_store *self, const char *id, const char *sha256,
                                  struct ica_error *err)
{
    return change(self, (struct edit){.id = id, .sha256 = sha256}, err);
}

static void destroy(struct ica_key_store *self)
{
    struct key_file *file = (struct key_file *)self;
    free(file->path);
    free(file->marker);
    free(file);
}

static const struct ica_key_store_ops ops = {.load = load,
                                             .add = add,
                                             .remove = remove_key,
                                             .set_secret = set_secret,
                                             .version = version,
                                             .has_had_keys = has_had_keys,
                                             .remember_keys = remember_keys,
                                             .destroy = destroy};

enum ica_status ica_key_file_open(struct ica_key_store **out, const char *path, const char *marker,
                                  struct ica_error *err)
{
    *out = NULL;
    struct key_file *file = calloc(1, sizeof *file);
    char *copy = ica_text_copy(path);
    char *marker_copy = ica_text_copy(marker);
    if (!file || !copy || !marker_copy) {
        free(file);
        free(copy);
        free(marker_copy);
        return ica_error_nomem(err, "the API key store");
    }
    *file =
        (struct key_file){.base = {.ops = &ops, .path = copy}, .path = copy, .marker = marker_copy};
    *out = &file->base;
    return ICA_OK;
}
