/* SPDX-License-Identifier: Apache-2.0 */
/* `collections share`, `unshare` and `transfer`: which API keys may use a collection. */
#include <string.h>

#include "cli/collections/collection_verbs.h"
#include "cli/console.h"
#include "cli/listing.h"

enum ica_status ica_collection_load_keys(const struct ica_collection_command *command,
                                         struct ica_access_keys *out, struct ica_error *err)
{
    struct ica_program *program = command->program;
    struct ica_key_store *store;
    if (*command->settings->server) {
        return ICA_OK;
    }
    enum ica_status status = program->open_keys(program, command->settings, &store, err);
    return status ? status : store->ops->load(store, out, err);
}

const char *ica_collection_key_name(const struct ica_access_keys *keys, const char *id,
                                    const char *remote_name)
{
    const struct ica_access_key *key = ica_access_keys_find_id(keys, id);
    return key ? key->name : *remote_name ? remote_name : *id ? id : "-";
}

struct listing {
    const char *id;
    const struct ica_access_keys *keys;
    struct ica_writer *table;
    json_t *rows; /* the table's rows, for JSON and CSV */
};

static void append_key(struct listing *listing, enum ica_role role, const char *id,
                       const char *remote_name)
{
    const char *name = *id ? ica_collection_key_name(listing->keys, id, remote_name) : NULL;
    ica_json_add(&listing->rows,
                 json_pack("{s:s, s:s?, s:o}", "role", ica_choice_name(ica_role_names, (int)role),
                           "id", *id ? id : NULL, "name", ica_json_text(name)));
    ica_write(listing->table, "%-5s  %-16s  ", ica_choice_name(ica_role_names, (int)role),
              *id ? id : "-");
    ica_write_line(listing->table, ica_collection_key_name(listing->keys, id, remote_name),
                   ICA_MAX_ACCESS_KEY_NAME);
}

static enum ica_status append_access(void *context, const struct ica_collection *collection,
                                     struct ica_error *err)
{
    struct listing *listing = context;
    if (strcmp(collection->id, listing->id) != 0) {
        return ICA_OK;
    }
    (void)err;
    ica_write(listing->table, "%-5s  %-16s  key\n", "role", "id");
    append_key(listing, ICA_ROLE_OWNER, collection->owner, collection->owner_name);
    for (size_t i = 0; i < collection->grants.n; i++) {
        const struct ica_grant *grant = &collection->grants.items[i];
        append_key(listing, grant->role, grant->key, grant->name);
    }
    return listing->table->status;
}

/* Prints nothing if a server no longer shows the collection, as after a transfer. */
static enum ica_status print_access(const struct ica_collection_command *command, const char *id,
                                    const struct ica_access_keys *keys, struct ica_error *err)
{
    struct ica_collection_client *client = command->tools.client;
    struct listing listing = {
        .id = id, .keys = keys, .table = ICA_OUTPUT(err), .rows = json_array()};
    ICA_WRITE_WITH(listing.table, client->ops->list(client, append_access, &listing, err));
    return ica_listing_finish(command->settings, listing.table, listing.rows, "keys",
                              "role,id,name");
}

/* Give the role to the key of the second argument, if there is one, and print who has access. */
static enum ica_status set_role(const struct ica_collection_command *command, enum ica_role role,
                                struct ica_error *err)
{
    struct ica_collection_client *client = command->tools.client;
    struct ica_access_keys keys = {0};
    char id[ICA_COLLECTION_ID_SIZE];
    enum ica_status status = ica_collection_find(command, command->arguments[0], id, err);
    if (!status) {
        status = ica_collection_load_keys(command, &keys, err);
    }
    if (!status && command->n_arguments > 1) {
        status = client->ops->share(client, id, &keys, command->arguments[1], role, err);
    }
    status = status ? status : print_access(command, id, &keys, err);
    ica_access_keys_clear(&keys);
    return status;
}

static int count_role_flags(const struct ica_settings *settings)
{
    return settings->view_only + settings->read_only + settings->can_edit;
}

enum ica_status ica_collections_share_verb(struct ica_collection_command *command,
                                           struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    if (count_role_flags(settings) > 1) {
        return ica_error_set(err, ICA_EINVALID,
                             "Give either --view-only, --read-only or --can-edit.");
    }
    enum ica_role role = settings->can_edit    ? ICA_ROLE_WRITE
                         : settings->read_only ? ICA_ROLE_READ
                                               : ICA_ROLE_VIEW;
    enum ica_status status = set_role(command, role, err);
    if (!status && role != ICA_ROLE_VIEW && command->n_arguments > 1) {
        ica_complain("%s can also see hidden images. To keep them private, share with --view-only.",
                     command->arguments[1]);
    }
    return status;
}

enum ica_status ica_collections_unshare_verb(struct ica_collection_command *command,
                                             struct ica_error *err)
{
    return set_role(command, ICA_ROLE_NONE, err);
}

enum ica_status ica_collections_transfer_verb(struct ica_collection_command *command,
                                              struct ica_error *err)
{
    if (count_role_flags(command->settings) > 0) {
        return ica_error_set(err, ICA_EINVALID,
                             "--view-only, --read-only and --can-edit are for collections share: "
                             "an owner can always write.");
    }
    return set_role(command, ICA_ROLE_OWNER, err);
}
