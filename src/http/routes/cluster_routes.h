/* SPDX-License-Identifier: Apache-2.0 */
/* POST /v1/cluster and POST /cluster-images: images in, groups out; POST /v1/embed: vectors. */
#ifndef ICA_HTTP_ROUTES_CLUSTER_ROUTES_H
#define ICA_HTTP_ROUTES_CLUSTER_ROUTES_H

#include "http/replies/reply.h"

/* Open the upload of POST /v1/cluster, which takes options, or refuse. */
void ica_http_cluster_begin(struct ica_http_request *request);

/* Open the upload of POST /cluster-images, which takes only images, or refuse. */
void ica_http_cluster_images_begin(struct ica_http_request *request);

/* Open the upload of POST /v1/embed, or refuse. */
void ica_http_embed_begin(struct ica_http_request *request);

/* Receive the body, and reply with the result or with a stream of events. */
enum MHD_Result ica_http_cluster_reply(struct ica_http_request *request);

/* Refuse a request that is larger than the service takes. */
void ica_http_refuse_size(struct ica_http_request *request);

#endif
