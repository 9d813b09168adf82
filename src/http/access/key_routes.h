/* SPDX-License-Identifier: Apache-2.0 */
/* POST /v1/keys/rotate: a new secret for a key. */
#ifndef ICA_HTTP_ACCESS_KEY_ROUTES_H
#define ICA_HTTP_ACCESS_KEY_ROUTES_H

#include "http/replies/reply.h"

enum MHD_Result ica_http_key_rotate_reply(struct ica_http_request *request);

#endif
