/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/s3/s3_profile.h"

#include <limits.h>
#include <stdbool.h>
#include <strings.h>

#include "base/text_file.h"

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
        {"region", &profile->region},
    };
    for (size_t i = 0; i < sizeof settings / sizeof *settings; i++) {
        if (*value && strcasecmp(name, settings[i].name) == 0) {
            *settings[i].value = value;
        }
    }
}

void ica_s3_profile_parse(struct ica_s3_profile *profile, char *text, const char *name)
{
    static const char lead[] = "[profile ";
    struct ica_text_lines lines = {0};
    bool is_wanted = false;
    lines.rest = text;
    for (char *line; (line = ica_text_lines_next(&lines));) {
        char *equals = strchr(line, '=');
        if (*line == '[') {
            line[strcspn(line, "]")] = '\0';
            line += strncmp(line, lead, strlen(lead)) == 0 ? strlen(lead) : 1;
            is_wanted = strcmp(ica_text_value(line), name) == 0;
        } else if (is_wanted && equals) {
            line[strcspn(line, BLANKS "=")] = '\0';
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
                             ica_s3_variable("AWS_PROFILE", "default"));
    }
}

void ica_s3_profile_read(struct ica_s3_profile *out)
{
    *out = (struct ica_s3_profile){0};
    read_file(out, "AWS_CONFIG_FILE", "config", &out->config);
    read_file(out, "AWS_SHARED_CREDENTIALS_FILE", "credentials", &out->credentials);
}

void ica_s3_profile_clear(struct ica_s3_profile *profile)
{
    ica_buffer_clear(&profile->config);
    ica_buffer_clear(&profile->credentials);
}
