/* SPDX-License-Identifier: Apache-2.0 */
/* The four S3 requests that a blob store needs: signed by libcurl, on reused connections, and
 * retried with back-off. Keys are relative to the URL's prefix. Thread-safe.
 *
 * All requests fail with ICA_EBUSY (the server is unreachable or overloaded, also after the
 * retries), ICA_EDENIED, ICA_EIO or ICA_ENOMEM. */
#ifndef ICA_ADAPTERS_STORES_S3_S3_CLIENT_H
#define ICA_ADAPTERS_STORES_S3_S3_CLIENT_H

#include "adapters/stores/s3/s3_xml.h"

struct ica_s3_client;

/* Makes no request. ICA_EINVALID (see s3_settings.h), ICA_EUNAVAILABLE (libcurl is too old),
 * ICA_ENOMEM. */
enum ica_status ica_s3_client_open(struct ica_s3_client **out, const char *url,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* From now on, a failure that is not about one object is an outage: its cause is logged once, and
 * callers get ICA_EBUSY without the endpoint or the bucket. Call before the client is shared.
 * A refused download is about one object if an object under `witness_url` can still be read. Fails
 * like ica_s3_client_open(). */
enum ica_status ica_s3_client_report_outages(struct ica_s3_client *client, const char *witness_url,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* Whether there is such an outage. */
bool ica_s3_client_is_down(struct ica_s3_client *client);

/* Sent with its SHA-256 and MD5, for the server to verify. ICA_EFULL. */
enum ica_status ica_s3_put(struct ica_s3_client *client, const char *key, const void *bytes,
                           size_t size, const char *sha256, struct ica_error *err) ICA_MUST_CHECK;

/* Append the object to `out`, which is unchanged on failure. ICA_ENOTFOUND, ICA_ETOOLARGE,
 * ICA_EWITHHELD. */
enum ica_status ica_s3_get(struct ica_s3_client *client, const char *key, struct ica_buffer *out,
                           struct ica_error *err) ICA_MUST_CHECK;

/* ICA_OK also if there is no such object. */
enum ica_status ica_s3_delete(struct ica_s3_client *client, const char *key,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Visit all objects whose keys begin with `start`, in key order. `visit` may use the client. */
enum ica_status ica_s3_list(struct ica_s3_client *client, const char *start,
                            ica_visit_s3_object *visit, void *context,
                            struct ica_error *err) ICA_MUST_CHECK;

/* Accepts NULL. */
void ica_s3_client_close(struct ica_s3_client *client);

#endif
