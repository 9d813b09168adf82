/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the Hugging Face hub's settings as the huggingface_hub library does, and parses and builds
 * the hub's file URLs. */
#include "adapters/network/download/hub.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/buffer.h"
#include "base/file_io.h"
#include "base/locations.h"

#define BLANKS " \t\r\n"

/* The variable's value; NULL if it is not set or empty. */
static const char *get_env(const char *name)
{
    const char *value = getenv(name);
    return value && *value ? value : NULL;
}

/* `given` with "~/" expanded, else `folder`/`name`; "" if there is neither or it is too long. */
static void choose_path(char out[PATH_MAX], const char *given, const char *folder, const char *name)
{
    const char *home = getenv("HOME");
    int length = -1;
    if (given && home && strncmp(given, "~/", 2) == 0) {
        length = snprintf(out, PATH_MAX, "%s%s", home, given + 1);
    } else if (given) {
        length = snprintf(out, PATH_MAX, "%s", given);
    } else if (*folder) {
        length = snprintf(out, PATH_MAX, "%s/%s", folder, name);
    }
    if (length < 0 || length >= PATH_MAX) {
        out[0] = 0;
    }
}

/* The token goes into a header, so it must be one word of printable ASCII. */
static void set_token(struct ica_hub *hub, const char *text, const char *setting)
{
    text += strspn(text, BLANKS);
    size_t length = 0;
    while (text[length] > ' ' && text[length] <= '~') {
        length++;
    }
    if (length >= sizeof hub->token || text[length + strspn(text + length, BLANKS)]) {
        hub->bad_setting = setting;
        return;
    }
    memcpy(hub->token, text, length);
    hub->token[length] = 0;
}

static void read_token(struct ica_hub *hub, const char *home)
{
    const char *token = get_env("HF_TOKEN");
    if (token) {
        set_token(hub, token, "HF_TOKEN");
        (void)snprintf(hub->token_source, sizeof hub->token_source, "HF_TOKEN");
        return;
    }
    struct ica_buffer text = {.max_bytes = ICA_HUB_MAX_TOKEN};
    choose_path(hub->token_source, get_env("HF_TOKEN_PATH"), home, "token");
    if (ica_file_read(hub->token_source, &text, NULL) == ICA_OK) {
        set_token(hub, ica_buffer_text(&text), "The Hugging Face token file");
    }
    ica_buffer_clear(&text);
}

static void read_endpoint(struct ica_hub *hub)
{
    const char *endpoint = get_env("HF_ENDPOINT");
    if (!endpoint) {
        return;
    }
    size_t length = strlen(endpoint);
    while (length > 0 && endpoint[length - 1] == '/') {
        length--;
    }
    bool is_http = strncmp(endpoint, "https://", 8) == 0 || strncmp(endpoint, "http://", 7) == 0;
    if (!is_http || length >= sizeof hub->endpoint || strchr(endpoint, '@')) {
        hub->bad_setting = "HF_ENDPOINT";
        return;
    }
    memcpy(hub->endpoint, endpoint, length);
}

static bool is_true(const char *value)
{
    return value && (strcmp(value, "1") == 0 || strcasecmp(value, "on") == 0 ||
                     strcasecmp(value, "yes") == 0 || strcasecmp(value, "true") == 0);
}

void ica_hub_read_environment(struct ica_hub *hub)
{
    char user_cache[PATH_MAX];
    char home[PATH_MAX];
    *hub = (struct ica_hub){
        .is_offline = is_true(get_env("HF_HUB_OFFLINE")),
    };
    if (!ica_user_folder_find(ICA_USER_CACHE, user_cache, sizeof user_cache)) {
        user_cache[0] = 0;
    }
    choose_path(home, get_env("HF_HOME"), user_cache, "huggingface");
    choose_path(hub->cache, get_env("HF_HUB_CACHE"), home, "hub");
    read_endpoint(hub);
    if (!is_true(get_env("HF_HUB_DISABLE_IMPLICIT_TOKEN"))) {
        read_token(hub, home);
    }
}

static bool is_below(const char *url, const char *base)
{
    size_t length = strlen(base);
    return strncmp(url, base, length) == 0 && url[length] == '/';
}

static const char *endpoint_of(const struct ica_hub *hub)
{
    return hub->endpoint[0] ? hub->endpoint : ICA_HUB_ORIGIN;
}

bool ica_hub_is_public_url(const char *url)
{
    return is_below(url, ICA_HUB_ORIGIN);
}

bool ica_hub_is_endpoint_url(const struct ica_hub *hub, const char *url)
{
    return is_below(url, endpoint_of(hub));
}

enum ica_status ica_hub_request_url(const struct ica_hub *hub, const char *url,
                                    char out[ICA_HUB_MAX_URL], struct ica_error *err)
{
    if (ica_hub_is_public_url(url)) {
        (void)snprintf(out, ICA_HUB_MAX_URL, "%s%s", endpoint_of(hub),
                       url + strlen(ICA_HUB_ORIGIN));
    } else {
        (void)snprintf(out, ICA_HUB_MAX_URL, "%s", url);
    }
    if (!ica_hub_is_endpoint_url(hub, out)) {
        return ICA_OK;
    }
    if (hub->is_offline) {
        return ica_error_set(err, ICA_EUNAVAILABLE,
                             "%.200s is not in the Hugging Face cache, and HF_HUB_OFFLINE forbids "
                             "downloading it.",
                             url);
    }
    if (hub->bad_setting) {
        return ica_error_set(err, ICA_EINVALID,
                             "Invalid %s: a token must not contain spaces, and an endpoint must be "
                             "an https:// URL without a user name.",
                             hub->bad_setting);
    }
    return ICA_OK;
}

/* Copy the text up to the next slash and move `*rest` past that slash. */
static bool take_segment(const char **rest, char *out, size_t size)
{
    size_t length = strcspn(*rest, "/");
    if (length == 0 || length >= size || (*rest)[length] != '/') {
        return false;
    }
    memcpy(out, *rest, length);
    out[length] = 0;
    *rest += length + 1;
    return true;
}

bool ica_hub_parse_url(const char *url, struct ica_hub_file *out)
{
    if (!ica_hub_is_public_url(url) || strstr(url, "..")) {
        return false;
    }
    char verb[sizeof "resolve"];
    const char *rest = url + strlen(ICA_HUB_ORIGIN "/");
    return take_segment(&rest, out->owner, sizeof out->owner) &&
           take_segment(&rest, out->name, sizeof out->name) &&
           take_segment(&rest, verb, sizeof verb) && strcmp(verb, "resolve") == 0 &&
           take_segment(&rest, out->revision, sizeof out->revision) && *rest &&
           snprintf(out->path, sizeof out->path, "%s", rest) < (int)sizeof out->path;
}

void ica_hub_pin_url(struct ica_model_file *file, const struct ica_hub_file *parts,
                     const char *commit)
{
    char url[ICA_MAX_MODEL_URL];
    if (ica_hub_is_hash(commit, ICA_HUB_COMMIT_DIGITS) &&
        snprintf(url, sizeof url, ICA_HUB_ORIGIN "/%s/%s/resolve/%s/%s", parts->owner, parts->name,
                 commit, parts->path) < (int)sizeof url) {
        memcpy(file->url, url, strlen(url) + 1);
    }
}

bool ica_hub_is_hash(const char *text, size_t n_digits)
{
    return strspn(text, "0123456789abcdef") == n_digits && !text[n_digits];
}
