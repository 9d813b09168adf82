/* SPDX-License-Identifier: Apache-2.0 */
/* The settings that AWS tools share: variables, and a profile in two INI files. */
#ifndef ICA_ADAPTERS_STORES_S3_S3_PROFILE_H
#define ICA_ADAPTERS_STORES_S3_S3_PROFILE_H

#include "base/buffer.h"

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
    const char *region;
    struct ica_buffer config;
    struct ica_buffer credentials;
};

/* Read the profile AWS_PROFILE. A file that cannot be read counts as empty. */
void ica_s3_profile_read(struct ica_s3_profile *out);
void ica_s3_profile_clear(struct ica_s3_profile *profile);

/* Add the settings of the section [name] or [profile name]. Writes to `text`. */
void ica_s3_profile_parse(struct ica_s3_profile *profile, char *text, const char *name);

#endif
