/* SPDX-License-Identifier: Apache-2.0 */
/* The `keys` command: manages a server's API keys. */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "application/access/access.h"
#include "cli/commands.h"
#include "cli/console.h"
#include "cli/listing.h"

#define NAME_COLUMNS 24

/* The secret alone goes to standard output, so that a script can take it. */
static enum ica_status print_secret(const struct ica_settings *settings, const char *name,
                                    const char *secret, struct ica_error *err)
{
    if (!settings->quiet) {
        ica_complain("save this API key for %s: it is not shown again. A running server accepts it "
                     "within seconds",
                     name);
    }
    return ica_say(err, "%s\n", secret);
}

static enum ica_status create(struct ica_key_store *store, const struct ica_settings *settings,
                              struct ica_error *err)
{
    struct ica_access_key key = {.rights = (enum ica_rights)settings->rights,
                                 .max_requests = settings->rate,
                                 .max_images = settings->quota};
    char secret[ICA_KEY_SECRET_SIZE];
    if (strlen(settings->paths[1]) >= sizeof key.name) {
        return ica_error_set(err, ICA_EINVALID, "The key name is too long: the limit is %zu bytes.",
                             sizeof key.name - 1);
    }
    (void)snprintf(key.name, sizeof key.name, "%s", settings->paths[1]);
    enum ica_status status = ica_access_new_key(store, &key, secret, err);
    return status ? status : print_secret(settings, key.name, secret, err);
}

static const char *limit_text(uint64_t limit, char text[24])
{
    (void)snprintf(text, 24, "%llu", (unsigned long long)limit);
    return limit ? text : "any";
}

static json_t *limit_json(uint64_t limit)
{
    return limit ? json_integer((json_int_t)limit) : json_null();
}

/* Write the line of the table, and return the row for JSON and CSV. */
static json_t *list_key(const struct ica_access_key *key, struct ica_writer *out)
{
    char requests[24];
    char images[24];
    char day[16] = "";
    struct tm parts;
    time_t moment = (time_t)key->created_s;
    if (localtime_r(&moment, &parts)) {
        (void)strftime(day, sizeof day, "%Y-%m-%d", &parts);
    }
    ica_write_cell(out, key->name, NAME_COLUMNS);
    ica_write(out, "  %-16s  %-6s  %12s  %10s  %s\n", key->id,
              ica_choice_name(ica_rights_names, (int)key->rights),
              limit_text(key->max_requests, requests), limit_text(key->max_images, images), day);
    return json_pack(
        "{s:s, s:o, s:s, s:o, s:o, s:o}", "id", key->id, "name", ica_json_text(key->name), "rights",
        ica_choice_name(ica_rights_names, (int)key->rights), "rate", limit_json(key->max_requests),
        "quota", limit_json(key->max_images), "created_at", ica_json_time(key->created_s));
}

static enum ica_status list(struct ica_key_store *store, const struct ica_settings *settings,
                            struct ica_error *err)
{
    struct ica_access_keys keys = {0};
    struct ica_writer *table = ICA_OUTPUT(err);
    ICA_WRITE_WITH(table, store->ops->load(store, &keys, err));
    if (keys.n == 0) {
        ica_write_text(table,
                       "There are no API keys. Create one:\n  image-cluster-ai keys create NAME\n");
    } else {
        ica_write(table, "%-*s  %-16s  %-6s  %12s  %10s  %s\n", NAME_COLUMNS, "name", "id",
                  "rights", "requests/min", "images/day", "created");
    }
    json_t *rows = json_array();
    for (size_t i = 0; i < keys.n; i++) {
        ica_json_add(&rows, list_key(&keys.items[i], table));
    }
    ica_access_keys_clear(&keys);
    return ica_listing_finish(settings, table, rows, "keys",
                              "id,name,rights,rate,quota,created_at");
}

/* `given` is an id, or a name that only one key has. */
static enum ica_status find(struct ica_key_store *store, const char *given,
                            struct ica_access_key *out, struct ica_error *err)
{
    struct ica_access_keys keys = {0};
    enum ica_status status = store->ops->load(store, &keys, err);
    status = status ? status : ica_access_keys_resolve(&keys, given, out, err);
    ica_access_keys_clear(&keys);
    return status;
}

static enum ica_status revoke(struct ica_key_store *store, const char *given, struct ica_error *err)
{
    struct ica_access_key key;
    enum ica_status status = find(store, given, &key, err);
    return status ? status : store->ops->remove(store, key.id, err);
}

static enum ica_status rotate(struct ica_key_store *store, const struct ica_settings *settings,
                              struct ica_error *err)
{
    struct ica_access_key key;
    char secret[ICA_KEY_SECRET_SIZE];
    enum ica_status status = find(store, settings->paths[1], &key, err);
    status = status ? status : ica_access_rotate_key(store, key.id, secret, err);
    return status ? status : print_secret(settings, key.name, secret, err);
}

static enum ica_status rotate_remote(const struct ica_program *program,
                                     const struct ica_settings *settings, struct ica_error *err)
{
    char secret[ICA_KEY_SECRET_SIZE];
    enum ica_status status = program->rotate_remote_key(settings, settings->paths[1], secret, err);
    return status ? status : print_secret(settings, settings->paths[1], secret, err);
}

/* Only the flag counts: a server in the environment or config file is meant for other commands. */
bool ica_has_server_flag(const struct ica_program *program)
{
    bool found = false;
    for (int i = 1; i < program->argc && !found; i++) {
        found = strncmp(program->argv[i], "--server", strlen("--server")) == 0;
    }
    return found;
}

enum ica_status ica_command_keys(struct ica_program *program, const struct ica_settings *settings,
                                 struct ica_error *err)
{
    const char *verb = settings->n_paths > 0 ? settings->paths[0] : "list";
    bool is_list = strcmp(verb, "list") == 0 && settings->n_paths <= 1;
    bool is_create = strcmp(verb, "create") == 0 && settings->n_paths == 2;
    bool is_revoke = strcmp(verb, "revoke") == 0 && settings->n_paths == 2;
    bool is_rotate = strcmp(verb, "rotate") == 0 && settings->n_paths == 2;
    struct ica_key_store *store;
    if (!is_list && !is_create && !is_revoke && !is_rotate) {
        return ica_error_set(err, ICA_EINVALID,
                             "keys takes create NAME, list, rotate NAME|ID or revoke NAME|ID.");
    }
    enum ica_status status =
        ica_format_check(settings, verb, is_list ? ICA_LISTING_FORMATS : ICA_TABLE_ONLY, err);
    if (status) {
        return status;
    }
    if (*settings->server && is_rotate) {
        return rotate_remote(program, settings, err);
    }
    if (*settings->server && ica_has_server_flag(program)) {
        return ica_error_set(err, ICA_EINVALID,
                             "keys %s works on the server's machine, not with --server.", verb);
    }
    status = program->open_keys(program, settings, &store, err);
    if (status) {
        return status;
    }
    return is_list     ? list(store, settings, err)
           : is_create ? create(store, settings, err)
           : is_rotate ? rotate(store, settings, err)
                       : revoke(store, settings->paths[1], err);
}
