/* SPDX-License-Identifier: Apache-2.0 */
/* The settings of an S3 client, read as the AWS tools read them. */
#include "adapters/stores/s3/s3_settings.h"

#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/memory.h"
#include "base/text.h"
#include "base/text_file.h"

/* ---- Environment variables and profiles ------------------------------------------------------ */

#define MAX_FILE_BYTES ((size_t)4 << 20)
#define BLANKS         " \t"

const char *ica_s3_variable(const char *name, const char *fallback)
{
    const char *value = getenv(name);
    return value && *value ? value : fallback;
}

static void set(struct ica_s3_profile *profile, const char *name, const char *value)
{
    const struct {
        const char *name;
        const char **value;
    } settings[] = {
        {"aws_access_key_id", &profile->access_key},
        {"aws_secret_access_key", &profile->secret_key},
        {"aws_session_token", &profile->session_token},
        {"credential_process", &profile->process},
        {"role_arn", &profile->role},
        {"web_identity_token_file", &profile->token_file},
        {"role_session_name", &profile->session_name},
        {"source_profile", &profile->role_source},
        {"credential_source", &profile->role_source},
        {"sso_session", &profile->sign_in},
        {"sso_start_url", &profile->sign_in},
        {"sso_account_id", &profile->sign_in},
        {"sso_role_name", &profile->sign_in},
        {"login_session", &profile->sign_in},
        {"region", &profile->region},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(settings); i++) {
        if (*value && strcasecmp(name, settings[i].name) == 0) {
            *settings[i].value = value;
        }
    }
}

static size_t indent_of(const char *line, const char *text)
{
    const char *start = line;
    while (start > text && (start[-1] == ' ' || start[-1] == '\t')) {
        start--;
    }
    return (size_t)(line - start);
}

void ica_s3_profile_parse(struct ica_s3_profile *profile, char *text, const char *name)
{
    static const char lead[] = "[profile ";
    struct ica_text_lines lines = {0};
    bool is_wanted = false;
    size_t outer_indent = SIZE_MAX; /* deeper lines belong to the last setting, as under "s3 =" */
    lines.rest = text;
    for (char *line; (line = ica_text_lines_next(&lines));) {
        char *equals = strpbrk(line, "=:");
        if (*line == '[') {
            line[strcspn(line, "]")] = '\0';
            line += ica_text_starts_with(line, lead) ? strlen(lead) : 1;
            is_wanted = strcmp(ica_text_value(line), name) == 0;
            profile->is_found |= is_wanted;
            outer_indent = SIZE_MAX;
        } else if (is_wanted && equals && *line != ';' && indent_of(line, text) <= outer_indent) {
            outer_indent = indent_of(line, text);
            line[strcspn(line, BLANKS "=:")] = '\0';
            set(profile, line, equals + 1 + strspn(equals + 1, BLANKS));
        }
    }
}

static void read_file(struct ica_s3_profile *profile, const char *variable, const char *name,
                      struct ica_buffer *text)
{
    char usual[PATH_MAX];
    (void)snprintf(usual, sizeof usual, "%s/.aws/%s", ica_s3_variable("HOME", ""), name);
    ica_buffer_init(text, MAX_FILE_BYTES);
    if (!ica_text_file_read(ica_s3_variable(variable, usual), text, NULL) && text->size) {
        ica_s3_profile_parse(profile, (char *)text->data,
                             profile->name ? profile->name : "default");
    }
}

void ica_s3_profile_read(struct ica_s3_profile *out)
{
    *out = (struct ica_s3_profile){
        .name = ica_s3_variable("AWS_PROFILE", ica_s3_variable("AWS_DEFAULT_PROFILE", NULL))};
    read_file(out, "AWS_CONFIG_FILE", "config", &out->config);
    const char *key_in_config = out->access_key;
    read_file(out, "AWS_SHARED_CREDENTIALS_FILE", "credentials", &out->credentials);
    if (out->process && out->access_key == key_in_config) {
        out->access_key = NULL; /* Only a key in the credentials file comes before the command. */
    }
}

void ica_s3_profile_clear(struct ica_s3_profile *profile)
{
    ica_buffer_clear(&profile->config);
    ica_buffer_clear(&profile->credentials);
}

/* ---- The bucket's address -------------------------------------------------------------------- */

#define SCHEME     "s3://"
#define NAME_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_"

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
        if (*at == '/' || ica_text_starts_with(at, "./") || ica_text_starts_with(at, "../")) {
            return false;
        }
    }
    return true;
}

static enum ica_status parse_url(struct ica_s3_address *out, const char *url, struct ica_error *err)
{
    const char *bucket = ica_text_starts_with(url, SCHEME) ? url + strlen(SCHEME) : "";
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
    const char *domain =
        ica_text_starts_with(out->region, "cn-") ? "amazonaws.com.cn" : "amazonaws.com";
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
    } else if ((ica_text_starts_with(custom, "http://") ||
                ica_text_starts_with(custom, "https://")) &&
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
