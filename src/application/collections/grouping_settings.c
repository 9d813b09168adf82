/* SPDX-License-Identifier: Apache-2.0 */
/* Parses and writes a grouping's options in their stored form: "strategy=kmeans&clusters=12". */
#include "application/collections/grouping_settings.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "domain/collection/collection.h"

#define EMBEDDINGS "embeddings"
#define SLIDER     "slider" /* the page keeps the stops of its slider here */

static const struct ica_option *find_option(const char *name)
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

/* Stores of 0.7.0 and older may name these describers. The default one stands in for them. */
static bool is_retired_describer(const char *name, const char *value)
{
    return strcmp(name, "describer") == 0 &&
           (strcmp(value, "florence") == 0 || strcmp(value, "blip") == 0);
}

static enum ica_status set_option(const char *name, const char *value,
                                  struct ica_grouping_options *out, struct ica_error *err)
{
    char expected[200];
    if (strcmp(name, SLIDER) == 0 || is_retired_describer(name, value)) {
        return ICA_OK;
    }
    if (strcmp(name, ICA_CLASSES_FROM) == 0 || strcmp(name, ICA_STOP_OF) == 0) {
        return *value > '0' && !value[strspn(value, "0123456789")]
                   ? ICA_OK
                   : ica_error_set(err, ICA_EINVALID,
                                   "The option \"%s\" takes the id of a grouping.", name);
    }
    if (strcmp(name, EMBEDDINGS) == 0) {
        return *value && strlen(value) < ICA_MAX_MODEL_NAME
                   ? ICA_OK
                   : ica_error_set(err, ICA_EINVALID,
                                   "The option \"" EMBEDDINGS "\" takes the name of a model.");
    }
    const struct ica_option *option = find_option(name);
    if (!option) {
        return ica_error_set(err, ICA_EINVALID, "Unknown grouping option \"%.40s\".", name);
    }
    if (ica_option_parse(option, value, (char *)out + option->offset)) {
        return ICA_OK;
    }
    ica_option_expectation(option, expected, sizeof expected);
    return ica_error_set(err, ICA_EINVALID,
                         "The option \"%s\" has the invalid value \"%.*s\": expected %s.", name,
                         (int)ica_text_cut(value, 40), value, expected);
}

enum ica_status ica_grouping_settings_read(const char *settings,
                                           const struct ica_grouping_options *defaults,
                                           struct ica_grouping_options *out, struct ica_error *err)
{
    char *text = ica_text_copy(settings);
    char *rest = text;
    enum ica_status status = text ? ICA_OK : ica_error_nomem(err, "the options");
    *out = *defaults;
    for (const char *name, *value; !status && (name = ica_settings_text_next(&rest, &value));) {
        if (strcmp(name, ICA_VOCABULARY_OPTION) == 0) {
            out->stored_settings = settings;
        } else if (strcmp(name, ICA_DRAFT) == 0) {
            status = ica_grouping_draft(settings) && ica_grouping_classes_from(settings)
                         ? ICA_OK
                         : ica_error_set(err, ICA_EINVALID,
                                         "The option \"" ICA_DRAFT
                                         "\" takes the id of a grouping or \"labels\", and needs "
                                         "\"" ICA_CLASSES_FROM "\".");
        } else if (*name) {
            status = set_option(name, value, out, err);
        }
    }
    free(text);
    return status ? status : ica_clustering_options_check(&out->clustering, err);
}

enum ica_status ica_grouping_settings_check_change(const char *old, const char *settings,
                                                   struct ica_error *err)
{
    return ica_grouping_classes_from(old) || ica_grouping_classes_from(settings)
               ? ica_error_set(err, ICA_EINVALID,
                               "Your own classes are a grouping of their own, which is never "
                               "regrouped. Add another grouping instead.")
               : ICA_OK;
}

bool ica_grouping_settings_have_own_words(const char *settings)
{
    struct ica_grouping_options options = {0};
    ica_settings_text_get(settings, "by", options.by, sizeof options.by);
    return ica_grouping_has_own_words(&options);
}

void ica_grouping_settings_model(const char *settings, char model[ICA_MAX_MODEL_NAME])
{
    ica_settings_text_get(settings, EMBEDDINGS, model, ICA_MAX_MODEL_NAME);
}

enum ica_status ica_grouping_settings_write(const struct ica_grouping_options *options,
                                            const char *model, struct ica_buffer *settings,
                                            struct ica_error *err)
{
    enum ica_status status =
        *model ? ica_settings_text_add(settings, EMBEDDINGS, model, err) : ICA_OK;
    for (size_t i = 0; i < ica_n_grouping_options() && !status; i++) {
        const struct ica_option *option = ica_grouping_option_at(i);
        char name[ICA_MAX_OPTION_NAME];
        char value[ICA_MAX_OPTION_LIST];
        if (options->given >> i & 1) {
            ica_option_field_name(option, name);
            ica_option_value(option, (const char *)options + option->offset, value, sizeof value);
            bool is_long = strcmp(name, ICA_VOCABULARY_OPTION) == 0;
            status =
                ica_settings_text_add(settings, name, is_long ? options->vocabulary : value, err);
        }
    }
    return status;
}
