/* SPDX-License-Identifier: Apache-2.0 */
/* The settings of an S3 client, read as the AWS tools read them. */
#ifndef ICA_ADAPTERS_STORES_S3_S3_SETTINGS_H
#define ICA_ADAPTERS_STORES_S3_S3_SETTINGS_H

#include "base/buffer.h"
#include "base/error.h"

/* ---- Environment variables and profiles ------------------------------------------------------ */

/* An empty variable counts as unset. */
const char *ica_s3_variable(const char *name, const char *fallback);

/* A setting that is missing is NULL. The others point into the files' texts. */
struct ica_s3_profile {
    const char *access_key;
    const char *secret_key;
    const char *session_token;
    const char *process;
    const char *role;
    const char *token_file;
    const char *session_name;
    const char *role_source; /* whose key assumes the role; unsupported */
    const char *sign_in;     /* a setting of SSO or `aws login`; unsupported */
    const char *region;
    const char *name; /* NULL unless a variable names the profile */
    bool is_found;
    struct ica_buffer config;
    struct ica_buffer credentials;
};

/* Read the profile AWS_PROFILE, else AWS_DEFAULT_PROFILE. An unreadable file counts as empty. */
void ica_s3_profile_read(struct ica_s3_profile *out);
void ica_s3_profile_clear(struct ica_s3_profile *profile);

/* Add the settings of the section [name] or [profile name]. Writes to `text`. */
void ica_s3_profile_parse(struct ica_s3_profile *profile, char *text, const char *name);

/* ---- The bucket's address -------------------------------------------------------------------- */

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
