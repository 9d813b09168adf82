/* SPDX-License-Identifier: Apache-2.0 */
/* The blob store port in an S3 bucket. The server must have strongly consistent listings. */
#ifndef ICA_ADAPTERS_STORES_S3_S3_BLOB_STORE_H
#define ICA_ADAPTERS_STORES_S3_S3_BLOB_STORE_H

#include "ports/blob_store.h"

/* Open the store at s3://BUCKET/PREFIX with the AWS_* variables, without making a request.
 * ICA_EINVALID, ICA_EUNAVAILABLE (libcurl is too old), ICA_ENOMEM. */
enum ica_status ica_s3_blob_store_open(struct ica_blob_store **out, const char *url,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Make such a store fail with ICA_EBUSY whenever the bucket is unusable, and log the cause. Without
 * this it returns the cause, as start-up and `doctor` need. `witness_url` holds small
 * objects, which are read to tell one refused file from a refused bucket. Fails like opening. */
enum ica_status ica_s3_blob_store_report_outages(struct ica_blob_store *store,
                                                 const char *witness_url,
                                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
