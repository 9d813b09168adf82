/* SPDX-License-Identifier: Apache-2.0 */
/* Finds and renews the S3 credentials (the "key"): from the environment, an AWS profile, a web
 * identity token or a container's agent. */
#include "adapters/stores/s3/s3_credentials.h"

#include <jansson.h>
#include <math.h>

#include "adapters/stores/s3/s3_settings.h"
#include "base/deadline.h"
#include "base/file_io.h"
#include "base/helper.h"
#include "base/log.h"
#include "support/curl/client.h"

#define TIMEOUT_S   10
#define MIN_PAUSE_S 1  /* shortest interval between renewals */
#define REREAD_S    60 /* renewal interval for a key without an expiry, and after a failure */
#define MAX_BYTES   ((size_t)64 << 10)
#define URL_SIZE    2048
#define ECS_AGENT   "http://169.254.170.2/"

/* One search for a key, and what has to be freed after it. */
struct lookup {
    const struct ica_s3_address *address;
    struct ica_s3_profile profile;
    struct ica_buffer token;
    struct ica_buffer form;
    struct ica_call call;
    struct ica_buffer response;
    struct ica_s3_key key;
};

static void set_key(struct ica_s3_key *key, const char *id, const char *secret, const char *token)
{
    ica_s3_key_set(key, "AccessKeyId", id);
    ica_s3_key_set(key, "SecretAccessKey", secret);
    ica_s3_key_set(key, "SessionToken", token);
}

static void parse_json(struct lookup *lookup)
{
    json_t *object = json_loads(ica_buffer_text(&lookup->response), 0, NULL);
    for (void *at = json_object_iter(object); at; at = json_object_iter_next(object, at)) {
        ica_s3_key_set(&lookup->key, json_object_iter_key(at),
                       json_string_value(json_object_iter_value(at)));
    }
    json_decref(object);
}

/* POST the form, or GET if there is none. */
static enum ica_status send_request(struct lookup *lookup, const char *url, bool is_direct,
                                    struct ica_error *err)
{
    struct ica_call_response *response = &lookup->call.response;
    lookup->call.request = (struct ica_call_request){
        .url = url,
        .body = lookup->form.data,
        .body_size = lookup->form.size,
        .timeout_ms = TIMEOUT_S * 1000,
        .max_answer_bytes = MAX_BYTES,
        .is_direct = is_direct,
        .ca_bundle = lookup->address->ca_bundle,
    };
    ica_client_send(NULL, &lookup->call, NULL);
    ica_buffer_move(&lookup->response, &response->answer);
    if (response->code) {
        return ica_error_set(err, ICA_EIO, "%s.", curl_easy_strerror(response->code));
    }
    const struct ica_s3_failure failure = ica_s3_parse_failure(&lookup->response);
    return response->status == 200
               ? ICA_OK
               : ica_error_set(err, ICA_EIO, "HTTP %ld %s", response->status, failure.code);
}

/* Kubernetes replaces the file, so it is read for each renewal. */
static enum ica_status read_token(struct lookup *lookup, const char *path, struct ica_error *err)
{
    enum ica_status status = ica_file_read(path, &lookup->token, err);
    return status ? ica_error_prefix(err, status, "%.200s: ", path) : ICA_OK;
}

static enum ica_status add_field(struct ica_buffer *form, const char *lead, const char *value,
                                 struct ica_error *err)
{
    char *encoded = curl_easy_escape(NULL, value, (int)strcspn(value, "\r\n"));
    enum ica_status status = encoded ? ica_buffer_printf(form, err, "%s=%s", lead, encoded)
                                     : ica_error_nomem(err, "an STS request");
    curl_free(encoded);
    return status;
}

static enum ica_status from_web_identity(struct lookup *lookup, const char *role,
                                         const char *token_file, struct ica_error *err)
{
    const char *session = ica_s3_variable("AWS_ROLE_SESSION_NAME", lookup->profile.session_name);
    const char *url = lookup->address->sts_endpoint;
    struct ica_buffer *form = &lookup->form;
    if (!role || !token_file) {
        return ica_error_set(err, ICA_EINVALID,
                             "Both a role and a token file are needed. To assume a role in another "
                             "way, use credential_process.");
    }
    enum ica_status status = read_token(lookup, token_file, err);
    status = status ? status : add_field(form, "Action", "AssumeRoleWithWebIdentity", err);
    status = status ? status : add_field(form, "&Version", "2011-06-15", err);
    status = status ? status : add_field(form, "&RoleArn", role, err);
    status = status
                 ? status
                 : add_field(form, "&RoleSessionName", session ? session : "image-cluster-ai", err);
    status = status ? status
                    : add_field(form, "&WebIdentityToken", ica_buffer_text(&lookup->token), err);
    status = status ? status : send_request(lookup, url, ica_url_is_near(url), err);
    ica_s3_parse_key(&lookup->response, &lookup->key);
    return status;
}

/* As in the AWS SDKs, only loopback and the agents of ECS and EKS are asked without TLS. */
static bool is_local_agent(const char *url)
{
    return strstr(url, ECS_AGENT) == url || strstr(url, "http://169.254.170.23/") == url ||
           strstr(url, "http://[fd00:ec2::23]/") == url || ica_url_is_near(url);
}

static enum ica_status from_container(struct lookup *lookup, const char *url, struct ica_error *err)
{
    const char *file = ica_s3_variable("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", NULL);
    if (!is_local_agent(url) && strstr(url, "https://") != url) {
        return ica_error_set(err, ICA_EINVALID,
                             "AWS_CONTAINER_CREDENTIALS_FULL_URI must use HTTPS, loopback, or the "
                             "address of the ECS or EKS agent.");
    }
    enum ica_status status = file ? read_token(lookup, file, err) : ICA_OK;
    const char *token = file ? ica_buffer_text(&lookup->token)
                             : ica_s3_variable("AWS_CONTAINER_AUTHORIZATION_TOKEN", "");
    ica_call_add_header(&lookup->call, "Authorization: %s", token); /* left out if empty */
    status = status ? status : send_request(lookup, url, is_local_agent(url), err);
    parse_json(lookup);
    return status;
}

/* A profile that cannot be honoured must not leave the choice to another source. */
static enum ica_status check_profile(const struct ica_s3_profile *profile, struct ica_error *err)
{
    const char *name = profile->name ? profile->name : "default";
    if (profile->name && !profile->is_found) {
        return ica_error_set(err, ICA_EINVALID, "The profile %.100s does not exist.", name);
    }
    bool chains_roles =
        profile->role && !profile->token_file &&
        (profile->role_source ||
         strcmp(ica_s3_variable("AWS_ROLE_ARN", profile->role), profile->role) != 0);
    if (chains_roles || (profile->sign_in && !profile->process)) {
        return ica_error_set(
            err, ICA_EINVALID,
            "The profile %.100s %s, which is not supported: use credential_process.", name,
            chains_roles ? "assumes a role without a token file" : "needs SSO or `aws login`");
    }
    return ICA_OK;
}

/* Only the first source that is configured is used: falling back would change the identity. */
static enum ica_status from_first_source(struct lookup *lookup, const char **source,
                                         struct ica_error *err)
{
    const struct ica_s3_profile *profile = &lookup->profile;
    const char *id = ica_s3_variable("AWS_ACCESS_KEY_ID", NULL);
    const char *secret = ica_s3_variable("AWS_SECRET_ACCESS_KEY", NULL);
    const char *token_file = ica_s3_variable("AWS_WEB_IDENTITY_TOKEN_FILE", profile->token_file);
    const char *path = ica_s3_variable("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", NULL);
    const char *url = ica_s3_variable("AWS_CONTAINER_CREDENTIALS_FULL_URI", NULL);
    char agent_url[URL_SIZE];
    if (id || secret) {
        *source = "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";
        set_key(&lookup->key, id, secret, getenv("AWS_SESSION_TOKEN"));
        return ICA_OK;
    }
    *source = "the AWS profile";
    enum ica_status status = check_profile(profile, err);
    if (status) {
        return status;
    }
    if (token_file || profile->role) {
        *source = "web identity";
        return from_web_identity(lookup, ica_s3_variable("AWS_ROLE_ARN", profile->role), token_file,
                                 err);
    }
    if (profile->process && !profile->access_key) {
        *source = "credential_process";
        status = ica_helper_run_shell(profile->process, TIMEOUT_S, &lookup->response, err);
        parse_json(lookup);
        return status;
    }
    if (profile->access_key || profile->secret_key) {
        set_key(&lookup->key, profile->access_key, profile->secret_key, profile->session_token);
        return ICA_OK;
    }
    if (path) {
        (void)snprintf(agent_url, sizeof agent_url, ECS_AGENT "%s", path + (*path == '/'));
        url = agent_url;
    }
    *source = url ? "the container endpoint" : "any source";
    return url ? from_container(lookup, url, err)
               : ica_error_set(err, ICA_EINVALID,
                               "Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or use a profile, "
                               "web identity or container credentials.");
}

static enum ica_status check_key(const struct ica_s3_key *key, struct ica_error *err)
{
    if (key->is_malformed) {
        return ica_error_set(err, ICA_EINVALID, "A value is too long or contains a line break.");
    }
    return *key->id && *key->secret
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID, "The access key or its secret is missing.");
}

/* `out` is unchanged on failure. */
static enum ica_status fetch(const struct ica_s3_address *address, struct ica_s3_key *out,
                             struct ica_error *err)
{
    struct lookup lookup = {.address = address};
    const char *source = "";
    ica_buffer_init(&lookup.token, MAX_BYTES);
    ica_buffer_init(&lookup.form, MAX_BYTES);
    ica_buffer_init(&lookup.response, MAX_BYTES);
    ica_s3_profile_read(&lookup.profile);
    enum ica_status status = from_first_source(&lookup, &source, err);
    status = status ? status : check_key(&lookup.key, err);
    ica_s3_profile_clear(&lookup.profile);
    ica_buffer_clear(&lookup.token);
    ica_buffer_clear(&lookup.form);
    ica_buffer_clear(&lookup.response);
    ica_call_clear(&lookup.call);
    if (status) {
        return ica_error_prefix(err, status == ICA_EINVALID ? status : ICA_EIO,
                                "No S3 credentials from %s: ", source);
    }
    *out = lookup.key;
    return ICA_OK;
}

/* A key is renewed half-way to its expiry, and stays in use until then if its source is down. */
static void renew(struct ica_s3_credentials *self)
{
    struct ica_error failure = {0};
    enum ica_status status = fetch(self->address, &self->key, &failure);
    double left_s = self->key.expires_s ? difftime(self->key.expires_s, time(NULL)) : HUGE_VAL;
    if (status && *self->key.id && !self->failure.status) {
        ica_log(ICA_LOG_WARNING, "s3", "%s", failure.text);
    }
    self->failure = failure;
    self->failure.status = status;
    self->fetched_s = ica_now_s();
    self->expires_s = *self->key.id ? self->fetched_s + left_s : 0;
    self->renew_s = self->fetched_s + (status || !self->key.expires_s ? REREAD_S : left_s / 2);
}

enum ica_status ica_s3_credentials_get(struct ica_s3_credentials *self, bool was_rejected,
                                       struct ica_s3_key *out, struct ica_error *err)
{
    (void)pthread_mutex_lock(&self->mutex);
    double now_s = ica_now_s();
    if ((was_rejected || now_s >= self->renew_s || now_s >= self->expires_s) &&
        now_s - self->fetched_s >= MIN_PAUSE_S) {
        renew(self);
    }
    *out = self->key;
    enum ica_status status =
        self->failure.status && now_s >= self->expires_s
            ? ica_error_set(err, self->failure.status, "%s", self->failure.text)
            : ICA_OK;
    (void)pthread_mutex_unlock(&self->mutex);
    return status;
}

void ica_s3_credentials_init(struct ica_s3_credentials *self, const struct ica_s3_address *address)
{
    *self = (struct ica_s3_credentials){.address = address, .fetched_s = -MIN_PAUSE_S};
    (void)pthread_mutex_init(&self->mutex, NULL);
}

void ica_s3_credentials_clear(struct ica_s3_credentials *self)
{
    (void)pthread_mutex_destroy(&self->mutex);
}
