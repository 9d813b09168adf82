/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/grouping_settings.h"

#include <stdio.h>
#include <string.h>

#define EMBEDDINGS "embeddings"

static const struct ica_option *find(const char *name)
{
    char known[ICA_MAX_OPTION_NAME];
    for (size_t i = 0; i < ica_n_grouping_options(); i++) {
        ica_option_field_name(ica_grouping_option_at(i), known);
        if (strcmp(known, name) == 0) {
            return ica_grouping_option_at(i);
        }
    }
    return NULL;
}

static enum ica_status set(const char *name, const char *value, struct ica_grouping_options *out,
                           struct ica_error *err)
{
    char expected[200];
    if (strcmp(name, EMBEDDINGS) == 0) {
        return *value && strlen(value) < ICA_MAX_MODEL_NAME
                   ? ICA_OK
                   : ica_error_set(err, ICA_EINVALID,
                                   "The option \"" EMBEDDINGS "\" takes the name of a model.");
    }
    const struct ica_option *option = find(name);
    if (!option) {
        return ica_error_set(err, ICA_EINVALID, "Unknown grouping option \"%.40s\".", name);
    }
    if (ica_option_parse(option, value, (char *)out + option->offset)) {
        return ICA_OK;
    }
    ica_option_expectation(option, expected, sizeof expected);
    return ica_error_set(err, ICA_EINVALID,
                         "The option \"%s\" has the invalid value \"%.40s\": expected %s.", name,
                         value, expected);
}

enum ica_status ica_grouping_settings_read(const char *settings,
                                           const struct ica_grouping_options *defaults,
                                           struct ica_grouping_options *out, struct ica_error *err)
{
    char text[ICA_MAX_GROUPING_SETTINGS + 1];
    enum ica_status status = ICA_OK;
    *out = *defaults;
    if (strlen(settings) >= sizeof text) {
        return ica_error_set(err, ICA_EINVALID,
                             "The grouping's options exceed the limit of %d bytes.",
                             ICA_MAX_GROUPING_SETTINGS);
    }
    (void)snprintf(text, sizeof text, "%s", settings);
    for (char *rest = text, *pair; !status && (pair = strsep(&rest, "&"));) {
        char *value = strchr(pair, '=');
        if (value) {
            *value++ = 0;
        }
        status = *pair ? set(pair, value ? value : "", out, err) : ICA_OK;
    }
    return status ? status : ica_clustering_options_check(&out->clustering, err);
}

void ica_grouping_settings_model(const char *settings, char model[ICA_MAX_MODEL_NAME])
{
    static const char key[] = EMBEDDINGS "=";
    model[0] = 0;
    for (const char *pair = settings; *pair; pair += strspn(pair, "&")) {
        size_t length = strcspn(pair, "&");
        if (strncmp(pair, key, strlen(key)) == 0) {
            (void)snprintf(model, ICA_MAX_MODEL_NAME, "%.*s", (int)(length - strlen(key)),
                           pair + strlen(key));
        }
        pair += length;
    }
}

void ica_grouping_settings_write(const struct ica_grouping_options *options, const char *model,
                                 char settings[ICA_MAX_GROUPING_SETTINGS + 1])
{
    size_t size = ICA_MAX_GROUPING_SETTINGS + 1;
    settings[0] = 0;
    size_t used = *model ? (size_t)snprintf(settings, size, EMBEDDINGS "=%s", model) : 0;
    for (size_t i = 0; i < ica_n_grouping_options() && used < size; i++) {
        const struct ica_option *option = ica_grouping_option_at(i);
        char name[ICA_MAX_OPTION_NAME];
        char value[40];
        if (options->given >> i & 1) {
            ica_option_field_name(option, name);
            ica_option_value(option, (const char *)options + option->offset, value, sizeof value);
            used += (size_t)snprintf(settings + used, size - used, "%s%s=%s", used ? "&" : "", name,
                                     value);
        }
    }
}
