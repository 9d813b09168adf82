/* SPDX-License-Identifier: Apache-2.0 */
#include "http/uploads/option_fields.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"

#define MAX_EXPECTED 512
#define MAX_SHOWN    80 /* bytes of a value in a message */

#define INTO(member) .offset = offsetof(struct ica_http_options, member)

static_assert(offsetof(struct ica_http_options, grouping) == 0,
              "the rows of grouping count from there");

static const struct ica_choice thumbnails[] = {
    {"none", ICA_THUMBNAILS_NONE},
    {"foreign", ICA_THUMBNAILS_FOREIGN},
    {"all", ICA_THUMBNAILS_ALL},
    {0},
};

/* clang-format off */
static const struct ica_option fields[] = {
    {.name = "model", .type = ICA_OPTION_TEXT, INTO(embedder),
     .help = "embedding model from `/v1/models`: a name, or `name@version`",
     .details = "Defaults to the model in `/v1/info`. It must precede the first file, because "
                "images are embedded while the upload is still in progress."},
    {.name = "group-sizes", .type = ICA_OPTION_TEXT, INTO(groups),
     .help = "describe the given groups instead of clustering: `3,2` means that the first three "
             "images form one group and the next two another",
     .details = "Up to 800 sizes, which with `ungrouped` must add up to the number of images."},
    {.name = "ungrouped", .type = ICA_OPTION_NUMBER, INTO(n_ungrouped), .max = ICA_MAX_IMAGES,
     .help = "how many images follow those of `group_sizes`, and are in no group"},
    {.name = "sheets", .type = ICA_OPTION_FLAG, INTO(wants_sheets),
     .help = "add contact sheets of the groups to the response, as `sheets`",
     .details = "It must precede the first file, because the files have to be kept for it."},
    {.name = "describe-images", .type = ICA_OPTION_FLAG, INTO(describe_images),
     .help = "also describe each image, in `images[].description`"},
    {.name = "save-classifier", .type = ICA_OPTION_FLAG, INTO(wants_classifier),
     .help = "add a classifier of the groups to the response, as `classifier`"},
    {.name = "like", .type = ICA_OPTION_TEXT, INTO(like),
     .help = "sort the images into the groups of an earlier `classifier`, sent as JSON"},
    {.name = "new-groups", .type = ICA_OPTION_FLAG, INTO(new_groups),
     .help = "with `like`, start groups for kinds of images that the classifier lacks"},
    {.name = "preview", .type = ICA_OPTION_FLAG, INTO(wants_preview),
     .help = "in an event stream, send the groups with provisional names as a `preview` event "
             "before a slower describer starts"},
    {.name = "thumbnails", .type = ICA_OPTION_CHOICE, INTO(thumbnails),
     .fallback = "none", .choices = thumbnails,
     .help = "which images get a `thumbnail` in the response: `none`; `foreign`, those in formats "
             "that browsers cannot show, such as HEIC and TIFF; or `all`"},
};
/* clang-format on */

#define N_FIELDS (sizeof fields / sizeof fields[0])

void ica_http_options_init(struct ica_http_options *options,
                           const struct ica_grouping_options *defaults)
{
    *options = (struct ica_http_options){.grouping = *defaults};
    options->grouping.given = 0; /* what the server was started with, nobody asked for here */
}

const struct ica_option *ica_http_field_at(size_t i)
{
    size_t n_shared = ica_n_grouping_options();
    if (i < n_shared) {
        return ica_grouping_option_at(i);
    }
    return i - n_shared < N_FIELDS ? &fields[i - n_shared] : NULL;
}

const struct ica_option *ica_http_field_find(struct ica_slice name)
{
    const struct ica_option *field;
    for (size_t i = 0; (field = ica_http_field_at(i)); i++) {
        char known[ICA_MAX_OPTION_NAME];
        ica_option_field_name(field, known);
        if (name.size == strlen(known) && memcmp(name.bytes, known, name.size) == 0) {
            return field;
        }
    }
    return NULL;
}

static bool has_describer(const struct ica_engine *engine, const char *name)
{
    struct ica_describer_choice choices[ICA_MAX_DESCRIBER_CHOICES];
    size_t n = ica_engine_list_describers(engine, choices);
    bool found = strcmp(name, ICA_AUTO_DESCRIBER) == 0;
    for (size_t i = 0; i < n && !found; i++) {
        found = strcmp(name, choices[i].name) == 0;
    }
    return found;
}

/* An installed model by its name, with or without its version; NULL if there is none. */
static struct ica_embedder *find_model(const struct ica_engine *engine, const char *name)
{
    struct ica_embedder *found =
        engine->models ? ica_model_set_embedder(engine->models, name) : NULL;
    bool is_own = !found && ica_model_is_called(&engine->embedder->model, name);
    return is_own ? engine->embedder : found;
}

static bool is_model(const struct ica_option *field)
{
    return field->offset == offsetof(struct ica_http_options, embedder);
}

static bool is_describer(const struct ica_option *field)
{
    return field->offset == offsetof(struct ica_http_options, grouping.describer);
}

static bool is_group_sizes(const struct ica_option *field)
{
    return field->offset == offsetof(struct ica_http_options, groups);
}

/* False unless `text` is 1 to ICA_MAX_GIVEN_GROUPS positive numbers with commas between them. */
static bool parse_group_sizes(const char *text, struct ica_group_sizes *out)
{
    struct ica_group_sizes groups = {0};
    do {
        size_t size = 0;
        while (*text >= '0' && *text <= '9' && size <= ICA_MAX_IMAGES) {
            size = 10 * size + (size_t)(*text++ - '0');
        }
        if (size == 0 || size > ICA_MAX_IMAGES || groups.n == ICA_MAX_GIVEN_GROUPS ||
            (*text && *text != ',')) {
            return false;
        }
        groups.sizes[groups.n++] = size;
        groups.n_files += size;
    } while (*text++);
    *out = groups;
    return true;
}

static bool parse(const struct ica_option *field, const char *value,
                  const struct ica_engine *engine, struct ica_http_options *options)
{
    if (is_model(field)) {
        options->embedder = find_model(engine, value);
        return options->embedder != NULL;
    }
    if (is_group_sizes(field)) {
        return parse_group_sizes(value, &options->groups);
    }
    return (!is_describer(field) || has_describer(engine, value)) &&
           ica_option_parse(field, value, (char *)options + field->offset);
}

/* Append ", name" or, as the first, "one of name". */
static void list_name(char *text, const char *name)
{
    size_t used = strlen(text);
    (void)snprintf(text + used, MAX_EXPECTED - used, "%s%s", used ? ", " : "one of ", name);
}

/* The model that the server runs comes first. */
static void list_models(const struct ica_engine *engine, char *text)
{
    list_name(text, engine->embedder->model.name);
    struct ica_embedder *other;
    for (size_t i = 0; engine->models && (other = ica_model_set_at(engine->models, i)); i++) {
        if (other != engine->embedder) {
            list_name(text, other->model.name);
        }
    }
}

static void list_describers(const struct ica_engine *engine, char *text)
{
    struct ica_describer_choice choices[ICA_MAX_DESCRIBER_CHOICES];
    size_t n = ica_engine_list_describers(engine, choices);
    for (size_t i = 0; i < n; i++) {
        list_name(text, choices[i].name);
    }
    list_name(text, ICA_AUTO_DESCRIBER);
}

/* What the field may be set to: "a number from 0 to 2", "one of eom, leaf". */
static void expect(const struct ica_option *field, const struct ica_engine *engine,
                   char text[MAX_EXPECTED])
{
    text[0] = 0;
    if (is_model(field)) {
        list_models(engine, text);
    } else if (is_describer(field)) {
        list_describers(engine, text);
    } else if (is_group_sizes(field)) {
        (void)snprintf(text, MAX_EXPECTED, "a list of up to %d positive numbers, such as 3,2",
                       ICA_MAX_GIVEN_GROUPS);
    } else {
        ica_option_expectation(field, text, MAX_EXPECTED);
    }
}

enum ica_status ica_http_field_unknown(const char *name, struct ica_error *err)
{
    char names[MAX_EXPECTED] = "";
    const struct ica_option *field;
    for (size_t i = 0; (field = ica_http_field_at(i)); i++) {
        char known[ICA_MAX_OPTION_NAME];
        ica_option_field_name(field, known);
        list_name(names, known);
    }
    return ica_error_set(err, ICA_EINVALID,
                         "Unknown field \"%.*s\". Send images as \"files\"; an option must be %s.",
                         (int)ica_text_cut(name, MAX_SHOWN), name, names);
}

/* Whether the field comes for the second time. */
static bool is_repeated(const struct ica_option *field, struct ica_http_options *options)
{
    size_t i = 0;
    while (ica_http_field_at(i) != field) {
        i++;
    }
    bool repeated = options->given >> i & 1;
    options->given |= UINT64_C(1) << i;
    return repeated;
}

enum ica_status ica_http_field_set(const struct ica_option *field, const char *value,
                                   const struct ica_engine *engine,
                                   struct ica_http_options *options, struct ica_error *err)
{
    char name[ICA_MAX_OPTION_NAME];
    ica_option_field_name(field, name);
    if (is_repeated(field, options)) {
        return ica_error_set(err, ICA_EINVALID, "The field \"%s\" may be given only once.", name);
    }
    if (parse(field, value, engine, options)) {
        return ICA_OK;
    }
    char expected[MAX_EXPECTED];
    expect(field, engine, expected);
    return ica_error_set(err, ICA_EINVALID,
                         "The field \"%s\" has the invalid value \"%.*s\"; expected %s.", name,
                         (int)ica_text_cut(value, MAX_SHOWN), value, expected);
}
