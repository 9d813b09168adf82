/* SPDX-License-Identifier: Apache-2.0 */
/* Finds and renews the key for S3; docs/blobs.md lists the sources. Thread-safe. */
#ifndef ICA_ADAPTERS_STORES_S3_S3_CREDENTIALS_H
#define ICA_ADAPTERS_STORES_S3_S3_CREDENTIALS_H

#include <pthread.h>

#include "adapters/stores/s3/s3_settings.h"
#include "adapters/stores/s3/s3_xml.h"

struct ica_s3_credentials {
    const struct ica_s3_address *address;
    pthread_mutex_t mutex;
    struct ica_s3_key key;
    struct ica_error failure; /* why the last renewal failed */
    double expires_s;         /* These three are on the clock of ica_now_s(). */
    double renew_s;
    double fetched_s;
};

/* Borrows `address`. */
void ica_s3_credentials_init(struct ica_s3_credentials *self, const struct ica_s3_address *address);
void ica_s3_credentials_clear(struct ica_s3_credentials *self);

/* Copy the current key. It is renewed first if that is due, or if S3 rejected it. ICA_EINVALID (the
 * settings), ICA_EIO (the source). Messages never quote a secret. */
enum ica_status ica_s3_credentials_get(struct ica_s3_credentials *self, bool was_rejected,
                                       struct ica_s3_key *out,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
