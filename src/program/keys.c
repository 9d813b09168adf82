/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the store of API keys. */
#include <stdio.h>
#include <unistd.h>

#include "adapters/network/remote_collections/remote_collections.h"
#include "adapters/stores/key_file/key_file.h"
#include "base/log.h"
#include "cli/secret.h"
#include "program/database.h"
#include "program/program.h"

/* In the folder of the collections, so that it is not lost with the key file or its folder. */
#define HAD_KEYS "had-keys"

/* --keys is no error here, because the container image and the systemd unit always set it. */
static enum ica_status open_in_database(struct ica_key_store **out,
                                        const struct ica_settings *settings, struct ica_error *err)
{
    struct ica_sql_pool *pool;
    if (*settings->keys && access(settings->keys, F_OK) == 0) {
        ica_log(ICA_LOG_WARNING, "keys",
                "%.200s is ignored: with PostgreSQL, the keys are in the database", settings->keys);
    }
    enum ica_status status =
        ica_open_database(&pool, settings->collections, settings->database_connections, err);
    status = status ? status : ica_open_database_keys(out, pool, err);
    ica_pool_release(pool);
    return status;
}

static enum ica_status open_in_file(struct ica_key_store **out, const struct ica_settings *settings,
                                    struct ica_error *err)
{
    char path[ICA_MAX_PATH];
    char store[ICA_MAX_PATH];
    char marker[ICA_MAX_PATH + sizeof "/" HAD_KEYS] = "";
    if (!ica_path_of(store, ICA_DATA_COLLECTIONS, settings->collections, NULL)) {
        (void)snprintf(marker, sizeof marker, "%s/" HAD_KEYS, store);
    }
    enum ica_status status = ica_path_of(path, ICA_DATA_KEYS, settings->keys, err);
    return status ? status : ica_key_file_open(out, path, marker, err);
}

enum ica_status ica_program_open_keys(struct ica_program *self, const struct ica_settings *settings,
                                      struct ica_key_store **out, struct ica_error *err)
{
    struct program *program = (struct program *)self;
    enum ica_status status = ica_is_database_url(settings->collections)
                                 ? open_in_database(&program->keys, settings, err)
                                 : open_in_file(&program->keys, settings, err);
    *out = program->keys;
    return status;
}

enum ica_status ica_program_open_api_client(const struct ica_settings *settings,
                                            struct ica_api_client **out, struct ica_error *err)
{
    const struct ica_secret_source source = {
        .option = "--key-file", .file = settings->key_file, .variable = "ICA_KEY"};
    struct ica_buffer key;
    enum ica_status status = ica_secret_read(&source, &key, err);
    if (!status) {
        status = ica_api_client_open(out, settings->server, ica_buffer_text(&key), err);
    }
    ica_secret_clear(&key);
    return status;
}

enum ica_status ica_program_rotate_remote_key(const struct ica_settings *settings, const char *key,
                                              char secret[ICA_KEY_SECRET_SIZE],
                                              struct ica_error *err)
{
    struct ica_api_client *client = NULL;
    enum ica_status status = ica_program_open_api_client(settings, &client, err);
    status = status ? status : ica_remote_rotate_key(client, key, secret, ICA_KEY_SECRET_SIZE, err);
    ica_api_client_close(client);
    return status;
}
