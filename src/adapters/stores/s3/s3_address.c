/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/s3/s3_address.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/s3/s3_profile.h"
#include "base/text.h"

#define SCHEME     "s3://"
#define NAME_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_"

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

/* Servers other than Amazon's get path-style URLs, as they rarely have a host name per bucket. So
 * does a bucket name with a dot, which Amazon's certificate does not cover. */
static enum ica_status find_endpoint(struct ica_s3_address *out, struct ica_error *err)
{
    const char *custom =
        ica_s3_variable("AWS_ENDPOINT_URL_S3", ica_s3_variable("AWS_ENDPOINT_URL", NULL));
    const char *domain = starts_with(out->region, "cn-") ? "amazonaws.com.cn" : "amazonaws.com";
    const char *sts =
        ica_s3_variable("AWS_ENDPOINT_URL_STS", ica_s3_variable("AWS_ENDPOINT_URL", NULL));
    if (sts) {
        (void)snprintf(out->sts_endpoint, sizeof out->sts_endpoint, "%s", sts);
    } else {
        (void)snprintf(out->sts_endpoint, sizeof out->sts_endpoint, "https://sts.%s.%s",
                       out->region, domain);
    }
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

static enum ica_status find_region(struct ica_s3_address *out, struct ica_error *err)
{
    struct ica_s3_profile profile;
    enum ica_status status = ICA_OK;
    ica_s3_profile_read(&profile);
    const char *region =
        ica_s3_variable("AWS_REGION", ica_s3_variable("AWS_DEFAULT_REGION", profile.region));
    region = region ? region : "us-east-1";
    if (region[strspn(region, NAME_CHARS)] || strlen(region) >= sizeof out->region) {
        status = ica_error_set(err, ICA_EINVALID, "Invalid AWS_REGION: %.100s", region);
    } else {
        memcpy(out->region, region, strlen(region));
    }
    ica_s3_profile_clear(&profile);
    return status;
}

enum ica_status ica_s3_address_parse(struct ica_s3_address *out, const char *url,
                                     struct ica_error *err)
{
    *out = (struct ica_s3_address){.ca_bundle = ica_s3_variable("AWS_CA_BUNDLE", NULL)};
    enum ica_status status = parse_url(out, url, err);
    status = status ? status : find_region(out, err);
    return status ? status : find_endpoint(out, err);
}
