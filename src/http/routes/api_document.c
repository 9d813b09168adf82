/* SPDX-License-Identifier: Apache-2.0 */
/* Completes the template api/openapi.json. What it omits about a form field, or a reply member that
 * echoes one, is filled in from the option of that name. */
#include "http/routes/api_document.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/sorting/categories.h"
#include "base/memory.h"
#include "http/replies/json_reply.h"
#include "http/uploads/option_fields.h"

#define TEMPLATE  "openapi.json"
#define MAX_TEXT  2000
#define MAX_NAMES 128
#define DIGITS    15 /* precision of real numbers */

static json_t *choices(const struct ica_option *option)
{
    json_t *list = json_array();
    for (const struct ica_choice *choice = option->choices; choice->name; choice++) {
        if (strcmp(choice->name, ICA_BY_PERSON) == 0) {
            continue; /* requests with it are refused, so clients must not offer it */
        }
        ica_json_add(&list, json_string(choice->name));
    }
    return list;
}

static json_t *strategies(unsigned taking)
{
    json_t *list = json_array();
    for (int s = 0; taking >> s; s++) {
        if (taking >> s & 1) {
            ica_json_add(&list, json_string(ica_strategy_name((enum ica_strategy)s)));
        }
    }
    return list;
}

/* "For hdbscan: the fewest images that make a group." */
static json_t *description(const struct ica_option *option)
{
    char taking[MAX_NAMES];
    char text[MAX_TEXT];
    ica_strategies_list(option->strategies, taking, sizeof taking);
    int length = snprintf(text, sizeof text, "%s%s%s%s.%s%s", *taking ? "For " : "", taking,
                          *taking ? ": " : "", option->help, option->details ? " " : "",
                          option->details ? option->details : "");
    text[0] = (char)toupper(text[0]);
    return length < MAX_TEXT ? json_string(text) : NULL;
}

/* Type, limits and, from the member at `place`, the default. */
static json_t *type(const struct ica_option *option, const void *place)
{
    switch (option->type) {
    case ICA_OPTION_FLAG:
        return json_pack("{s:s, s:b}", "type", "boolean", "default", *(const bool *)place);
    case ICA_OPTION_NUMBER:
    case ICA_OPTION_SIZE:
        return json_pack("{s:s, s:I, s:I, s:I}", "type", "integer", "minimum",
                         (json_int_t)option->min, "maximum", (json_int_t)option->max, "default",
                         (json_int_t) * (const uint64_t *)place);
    case ICA_OPTION_REAL:
        return json_pack("{s:s, s:f, s:f, s:f}", "type", "number", "minimum", option->min,
                         "maximum", option->max, "default", *(const double *)place);
    case ICA_OPTION_CHOICE:
        return json_pack("{s:s, s:o, s:s}", "type", "string", "enum", choices(option), "default",
                         ica_choice_name(option->choices, *(const int *)place));
    case ICA_OPTION_TEXT:
        return option->choices ? json_pack("{s:s, s:o, s:s}", "type", "string", "enum",
                                           choices(option), "default", *(const char *const *)place)
                               : json_pack("{s:s}", "type", "string");
    case ICA_OPTION_LIST:
        return json_pack("{s:s, s:s, s:o*}", "type", "string", "default", (const char *)place,
                         "x-choices", option->choices ? choices(option) : NULL);
    case ICA_OPTION_PATTERNS:
    case ICA_OPTION_UNSET:
        break;
    }
    return NULL;
}

static json_t *schema(const struct ica_option *option, const struct ica_http_options *options)
{
    json_t *whole = type(option, (const char *)options + option->offset);
    ica_json_set(&whole, "description", description(option));
    if (option->strategies) {
        ica_json_set(&whole, "x-strategies", strategies(option->strategies));
    }
    return whole;
}

json_t *ica_http_options_schema(const struct ica_grouping_options *defaults)
{
    struct ica_http_options options;
    ica_http_options_init(&options, defaults);
    options.thumbnails = ICA_THUMBNAILS_NONE;
    json_t *all = json_object();
    const struct ica_option *field;
    for (size_t i = 0; all && (field = ica_http_field_at(i)); i++) {
        char name[ICA_MAX_OPTION_NAME];
        ica_option_field_name(field, name);
        ica_json_set(&all, name, schema(field, &options));
    }
    return all;
}

/* Add the form's fields. The template's own values take precedence. */
static int add_fields(json_t *properties, json_t *options)
{
    int failures = 0;
    const char *name;
    json_t *option;
    json_object_foreach(options, name, option)
    {
        json_t *own = json_incref(json_object_get(properties, name));
        (void)json_object_del(properties, name); /* re-added in the order of the options */
        failures += own && json_object_update(option, own);
        failures += json_object_set(properties, name, option);
        json_decref(own);
    }
    return failures;
}

/* Give untyped reply members the type of the option with the same name, and a list's items that of
 * the option in their "x-option". Generators of clients cannot follow a reference to a field. */
static int add_types(json_t *properties, const json_t *options)
{
    static const char *const keys[] = {"type", "enum", "minimum", "maximum"};
    int failures = 0;
    const char *name;
    json_t *member;
    json_object_foreach(properties, name, member)
    {
        json_t *items = json_object_get(member, "items");
        const char *listed = json_string_value(json_object_get(items, "x-option"));
        const json_t *option = json_object_get(options, listed ? listed : name);
        member = listed ? items : member;
        bool has_type = json_object_get(member, "type") || json_object_get(member, "$ref");
        for (size_t k = 0; option && !has_type && k < ICA_ARRAY_LEN(keys); k++) {
            json_t *value = json_object_get(option, keys[k]);
            failures += value && json_object_set(member, keys[k], value);
        }
    }
    return failures;
}

/* Adjust the upload forms: images may be given by URL only if the server fetches them. */
static void adjust_url_fields(json_t *schemas, bool are_fetched)
{
    static const char *const forms[] = {"ClusterForm", "CollectionForm", "ClassifyForm"};
    for (size_t i = 0; i < ICA_ARRAY_LEN(forms); i++) {
        json_t *form = json_object_get(schemas, forms[i]);
        (void)(are_fetched ? json_object_del(form, "required")
                           : json_object_del(json_object_get(form, "properties"), "url"));
    }
}

static const struct ica_embedded_bytes *find_template(void)
{
    const struct ica_embedded_file *file = ica_api_files;
    while (strcmp(file->name, TEMPLATE) != 0) {
        file++;
    }
    return &file->plain;
}

enum ica_status ica_http_api_document_make(struct ica_embedded_file *out,
                                           const struct ica_http_config *config,
                                           struct ica_error *err)
{
    const struct ica_embedded_bytes *template = find_template();
    json_t *root = json_loadb((const char *)template->bytes, template->size, 0, NULL);
    json_t *options = ica_http_options_schema(&config->grouping);
    json_t *info = NULL;
    json_t *form = NULL;
    json_t *groups = NULL;
    json_t *lists = NULL;
    char *text = NULL;
    if (options &&
        json_unpack(root, "{s:o, s:{s:{s:{s:o}, s:{s:o}, s:{s:o}}}}", "info", &info, "components",
                    "schemas", "ClusterForm", "properties", &form, "Groups", "properties", &groups,
                    "Info", "properties", &lists) == 0 &&
        json_object_set_new(info, "version", json_string(config->version)) == 0 &&
        add_types(groups, options) == 0 && add_types(lists, options) == 0 &&
        add_types(json_object_get(json_object_get(lists, "defaults"), "properties"), options) ==
            0 &&
        add_fields(form, options) == 0) {
        adjust_url_fields(json_object_get(json_object_get(root, "components"), "schemas"),
                          config->fetcher != NULL);
        text = json_dumps(root, JSON_COMPACT | JSON_REAL_PRECISION(DIGITS));
    }
    json_decref(options);
    json_decref(root);
    if (!text) {
        return ica_error_nomem(err, "the description of the API");
    }
    *out = (struct ica_embedded_file){
        .name = TEMPLATE,
        .plain = {(const unsigned char *)text, strlen(text)},
    };
    return ICA_OK;
}

void ica_http_api_document_clear(struct ica_embedded_file *document)
{
    free((void *)document->plain.bytes);
    *document = (struct ica_embedded_file){0};
}
