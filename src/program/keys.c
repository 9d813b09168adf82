/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of those who may use the server. */
#include "adapters/network/remote_collections/remote_keys.h"
#include "adapters/stores/key_file/key_file.h"
#include "cli/secret.h"
#include "program/program.h"

enum ica_status ica_program_open_keys(struct ica_program *self, const struct ica_settings *settings,
                                      struct ica_key_store **out, struct ica_error *err)
{
    struct program *program = (struct program *)self;
    char path[ICA_MAX_PATH];
    enum ica_status status = ica_path_keys(path, settings->keys, err);
    if (!status) {
        status = ica_key_file_open(&program->keys, path, err);
    }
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
