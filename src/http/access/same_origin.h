/* SPDX-License-Identifier: Apache-2.0 */
/* Which web pages that are open in a user's browser may use the API.
 *
 * The option `origins` lists some, "https://photos.example.org https://example.org:8443", which may
 * use all of it, as the server's own pages do. "*" lets pages of any origin use what is not private
 * (routes.h), as they could in the proof of concept. */
#ifndef ICA_HTTP_ACCESS_SAME_ORIGIN_H
#define ICA_HTTP_ACCESS_SAME_ORIGIN_H

#include <stdbool.h>

#include "http/replies/reply.h"

/* Whether a program, a page of this very server or one of a listed origin asks. It does not if the
 * browser says that another page does (Sec-Fetch-Site, Origin), or if a server for this machine
 * alone is called by the name of another one, as after DNS rebinding. To be asked in the port's
 * thread. */
bool ica_http_is_same_origin(const struct ica_http_request *request);

/* Note whose pages may read the reply. The route is known; likewise. */
void ica_http_note_origin(struct ica_http_request *request);

#endif
