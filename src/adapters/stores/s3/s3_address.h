/* SPDX-License-Identifier: Apache-2.0 */
/* Where a bucket is: from s3://BUCKET/PREFIX and the AWS_* variables. */
#ifndef ICA_ADAPTERS_STORES_S3_S3_ADDRESS_H
#define ICA_ADAPTERS_STORES_S3_S3_ADDRESS_H

#include "base/error.h"

#define ICA_S3_MAX_PREFIX 768 /* leaves room for our names within the 1,024 bytes of a key */

struct ica_s3_address {
    char bucket[64];
    char prefix[ICA_S3_MAX_PREFIX + 2]; /* "" or ending in a slash */
    char endpoint[512];                 /* the bucket's URL, without a final slash */
    char region[64];
    char sts_endpoint[512];
    const char *ca_bundle; /* borrowed from the environment; NULL: the default */
};

/* Makes no request. ICA_EINVALID; messages never quote a credential. */
enum ica_status ica_s3_address_parse(struct ica_s3_address *out, const char *url,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
