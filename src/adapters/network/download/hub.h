/* SPDX-License-Identifier: Apache-2.0 */
/* The Hugging Face hub: its settings, which are those of the huggingface_hub library, and the parts
 * of its file URLs. */
#ifndef ICA_ADAPTERS_NETWORK_DOWNLOAD_HUB_H
#define ICA_ADAPTERS_NETWORK_DOWNLOAD_HUB_H

#include <limits.h>

#include "base/error.h"
#include "domain/model_package.h"

#define ICA_HUB_ORIGIN        "https://huggingface.co"
#define ICA_HUB_MAX_TOKEN     4096
#define ICA_HUB_MAX_URL       ((size_t)2 * ICA_MAX_MODEL_URL)
#define ICA_HUB_COMMIT_DIGITS 40

/* All zero: the public hub, without a token or a cache. */
struct ica_hub {
    char endpoint[ICA_MAX_MODEL_URL]; /* replaces ICA_HUB_ORIGIN; no slash at the end */
    char token[ICA_HUB_MAX_TOKEN];    /* secret: never in a message or a log */
    char token_source[PATH_MAX];      /* its variable or file */
    bool is_token_refused;            /* it is no longer sent */
    char cache[PATH_MAX];             /* folder that holds models--OWNER--NAME; only read */
    bool is_offline;                  /* no request goes to the hub */
    const char *bad_setting;          /* name of a setting that cannot be used, or NULL; static */
};

/* The parts of ICA_HUB_ORIGIN/OWNER/NAME/resolve/REVISION/FILE. */
struct ica_hub_file {
    char owner[100];
    char name[100];
    char revision[256];
    char path[ICA_MAX_MODEL_URL];
};

/* Read HF_ENDPOINT, HF_TOKEN (else the file HF_TOKEN_PATH or HF_HOME/token), HF_HUB_CACHE (else
 * HF_HOME/hub) and HF_HUB_OFFLINE. HF_HOME defaults to XDG_CACHE_HOME/huggingface. */
void ica_hub_read_environment(struct ica_hub *hub);

/* Whether `url` begins with ICA_HUB_ORIGIN and a slash. */
bool ica_hub_is_public_url(const char *url);

/* Whether `url` is below the configured endpoint. Only such URLs get the token. */
bool ica_hub_is_endpoint_url(const struct ica_hub *hub, const char *url);

/* The URL to request for `url`: the endpoint replaces ICA_HUB_ORIGIN, other URLs stay as they are.
 * For URLs of the hub, ICA_EINVALID (a bad setting) or ICA_EUNAVAILABLE (offline). */
enum ica_status ica_hub_request_url(const struct ica_hub *hub, const char *url,
                                    char out[ICA_HUB_MAX_URL],
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Split a file URL of the public hub. False for any other URL, or one with ".." in it. */
bool ica_hub_parse_url(const char *url, struct ica_hub_file *out);

/* Rewrite `file->url`, whose parts are `parts`, to name `commit`. Does nothing if `commit` is not
 * a commit hash or the URL would be too long. */
void ica_hub_pin_url(struct ica_model_file *file, const struct ica_hub_file *parts,
                     const char *commit);

/* Whether `text` is exactly `n_digits` lower-case hexadecimal digits. */
bool ica_hub_is_hash(const char *text, size_t n_digits);

#endif
