/* SPDX-License-Identifier: Apache-2.0 */
/* Manages the API keys of another server. */
#include "adapters/network/remote_collections/remote_collections.h"

#include <stdio.h>

#include "support/json/json_members.h"

enum ica_status ica_remote_rotate_key(struct ica_api_client *client, const char *key, char *secret,
                                      size_t size, struct ica_error *err)
{
    const struct ica_api_request request = {
        .method = "POST", .path = "/v1/keys/rotate", .body = json_pack("{s:s}", "key", key)};
    json_t *answer = NULL;
    enum ica_status status = ica_api_client_ask(client, &request, &answer, err);
    (void)snprintf(secret, size, "%s", ica_member_string(answer, "secret"));
    json_decref(request.body);
    json_decref(answer);
    return status || *secret
               ? status
               : ica_error_set(err, ICA_EIO, "%.200s returned no secret for the API key.",
                               ica_api_client_url(client));
}
