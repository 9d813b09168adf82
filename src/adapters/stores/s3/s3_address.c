/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/s3/s3_address.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"

#define SCHEME     "s3://"
#define NAME_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_"

/* An empty variable counts as unset. */
static const char *variable(const char *name, const char *fallback)
{
    const char *value = getenv(name);
    return value && *value ? value : fallback;
}

static bool starts_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

static size_t length_without_slashes(const char *text)
{
    size_t length = strlen(text);
    while (length > 0 && text[length - 1] == '/') {
        length--;
    }
    return length;
}

/* Clients and servers would each normalise an empty, "." or ".." segment in their own way. */
static bool has_plain_segments(const char *prefix)
{
    for (const char *at = prefix; *at; at = strchr(at, '/') + 1) {
        if (*at == '/' || starts_with(at, "./") || starts_with(at, "../")) {
            return false;
        }
    }
    return true;
}

static enum ica_status parse_url(struct ica_s3_address *out, const char *url, struct ica_error *err)
{
    const char *bucket = starts_with(url, SCHEME) ? url + strlen(SCHEME) : "";
    size_t length = strspn(bucket, NAME_CHARS);
    if (length < 3 || length >= sizeof out->bucket || (bucket[length] && bucket[length] != '/')) {
        return ica_error_set(err, ICA_EINVALID,
                             "Invalid S3 URL: expected s3://BUCKET/PREFIX, with a bucket name of 3 "
                             "to 63 characters. The server goes in AWS_ENDPOINT_URL, credentials "
                             "in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.");
    }
    memcpy(out->bucket, bucket, length);
    const char *prefix = bucket + length + (bucket[length] == '/');
    length = length_without_slashes(prefix);
    if (length > ICA_S3_MAX_PREFIX || !ica_text_is_utf8(prefix, length)) {
        return ica_error_set(err, ICA_EINVALID, "An S3 prefix must be UTF-8 of at most %d bytes.",
                             ICA_S3_MAX_PREFIX);
    }
    memcpy(out->prefix, prefix, length);
    out->prefix[length] = length ? '/' : '\0';
    return has_plain_segments(out->prefix)
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID,
                               "The S3 prefix %.200s has an empty, \".\" or \"..\" segment.",
                               out->prefix);
}

/* Other servers get the bucket in the path, as they rarely have a host name for each. So does a
 * name with a dot, which Amazon's certificate does not cover. */
static enum ica_status find_endpoint(struct ica_s3_address *out, struct ica_error *err)
{
    const char *custom = variable("AWS_ENDPOINT_URL_S3", variable("AWS_ENDPOINT_URL", NULL));
    const char *domain = starts_with(out->region, "cn-") ? "amazonaws.com.cn" : "amazonaws.com";
    if (!custom && strchr(out->bucket, '.')) {
        (void)snprintf(out->endpoint, sizeof out->endpoint, "https://s3.%s.%s/%s", out->region,
                       domain, out->bucket);
    } else if (!custom) {
        (void)snprintf(out->endpoint, sizeof out->endpoint, "https://%s.s3.%s.%s", out->bucket,
                       out->region, domain);
    } else if ((starts_with(custom, "http://") || starts_with(custom, "https://")) &&
               !strpbrk(custom, "@?# ") &&
               strlen(custom) < sizeof out->endpoint - sizeof out->bucket) {
        (void)snprintf(out->endpoint, sizeof out->endpoint, "%.*s/%s",
                       (int)length_without_slashes(custom), custom, out->bucket);
    } else {
        return ica_error_set(err, ICA_EINVALID,
                             "Invalid AWS_ENDPOINT_URL: expected http://HOST:PORT or https://HOST, "
                             "without credentials or a query.");
    }
    return ICA_OK;
}

static enum ica_status find_credentials(struct ica_s3_address *out, struct ica_error *err)
{
    out->access_key = variable("AWS_ACCESS_KEY_ID", NULL);
    out->secret_key = variable("AWS_SECRET_ACCESS_KEY", NULL);
    out->session_token = variable("AWS_SESSION_TOKEN", NULL);
    out->ca_bundle = variable("AWS_CA_BUNDLE", NULL);
    if (!out->access_key || !out->secret_key) {
        return ica_error_set(err, ICA_EINVALID,
                             "S3 needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; profiles and "
                             "instance roles are not read.");
    }
    if (strpbrk(out->access_key, "\r\n") || strpbrk(out->secret_key, "\r\n") ||
        (out->session_token && strpbrk(out->session_token, "\r\n"))) {
        return ica_error_set(err, ICA_EINVALID,
                             "AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY or AWS_SESSION_TOKEN "
                             "contains a line break.");
    }
    return ICA_OK;
}

enum ica_status ica_s3_address_parse(struct ica_s3_address *out, const char *url,
                                     struct ica_error *err)
{
    const char *region = variable("AWS_REGION", variable("AWS_DEFAULT_REGION", "us-east-1"));
    *out = (struct ica_s3_address){0};
    if (region[strspn(region, NAME_CHARS)] || strlen(region) >= sizeof out->region) {
        return ica_error_set(err, ICA_EINVALID, "Invalid AWS_REGION: %.100s", region);
    }
    memcpy(out->region, region, strlen(region));
    enum ica_status status = parse_url(out, url, err);
    status = status ? status : find_endpoint(out, err);
    return status ? status : find_credentials(out, err);
}
