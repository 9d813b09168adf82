/* SPDX-License-Identifier: Apache-2.0 */
/* `collections import`: takes existing groups from a label list or from the folder structure. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/grouping_import.h"
#include "application/collections/snapshot.h"
#include "base/memory.h"
#include "base/order.h"
#include "base/percent_encoding.h"
#include "base/text.h"
#include "base/text_file.h"
#include "cli/collections/collection_verbs.h"
#include "cli/console.h"
#include "domain/file_names/file_names.h"

/* ---- Finding images by loosely written names ------------------------------------------------- */

/* A list may name an image with more or fewer folders, without the suffix, with backslashes, or in
 * another letter case or Unicode form; or by a URL, or as Label Studio renamed its upload. */

#define MAX_NAMED_IMAGES 16

struct image_names {
    const struct ica_snapshot *snapshot; /* borrowed */
    char **keys;                         /* owned: each image's normalised path */
    struct image_name *items;            /* owned; sorted */
    size_t n;
    bool as_uploads;
};

/* Indices of the matching images. Several match if they differ only in the omitted suffix, or are
 * uploads with the same name. */
struct named_images {
    size_t items[MAX_NAMED_IMAGES];
    size_t n;
    bool is_ambiguous; /* matches in several folders or spellings; `n` is 0 */
};

struct image_name {
    const char *text; /* part of a key; not terminated */
    size_t length;
    size_t image;
    bool is_stem;
};

/* Label Studio turns the blanks of an uploaded file's name into "_", and drops its punctuation. */
static void spell_as_upload(char *key)
{
    char *to = key;
    for (; *key; key++) {
        if (!ispunct((unsigned char)*key) || strchr("/-_.", *key)) {
            *to++ = (char)(*key == ' ' ? '_' : *key);
        }
    }
    *to = 0;
}

/* Owned; NULL when memory is short. */
static char *make_key(const char *path, bool as_upload)
{
    char *text = ica_text_copy_legacy(path, strlen(path));
    char *key = text ? ica_name_key(text) : NULL;
    for (char *slash = key; slash && (slash = strchr(slash, '\\'));) {
        *slash = '/';
    }
    if (key && as_upload) {
        spell_as_upload(key);
    }
    free(text);
    return key;
}

/* The byte `i` from the end. The start of a path, then a slash, sort before all others. */
static int byte_from_end(const struct image_name *name, size_t i)
{
    int byte = i < name->length ? (unsigned char)name->text[name->length - 1 - i] : -2;
    return byte == '/' ? -1 : byte;
}

static int compare_ends(const struct image_name *a, const struct image_name *b, size_t n)
{
    int order = 0;
    for (size_t i = 0; i < n && order == 0; i++) {
        order = byte_from_end(a, i) - byte_from_end(b, i);
    }
    return order;
}

static int compare_names(const void *a, const void *b)
{
    const struct image_name *left = a;
    const struct image_name *right = b;
    int order = compare_ends(left, right, ica_size_min(left->length, right->length) + 1);
    return order ? order : left->is_stem - right->is_stem;
}

/* Fails with ICA_ENOMEM. Clear `names` even on failure. */
static enum ica_status image_names_init(struct image_names *names,
                                        const struct ica_snapshot *snapshot, bool as_uploads,
                                        struct ica_error *err)
{
    size_t n = snapshot->images->n;
    *names = (struct image_names){.snapshot = snapshot,
                                  .as_uploads = as_uploads,
                                  .keys = ica_array_new(n, sizeof *names->keys),
                                  .items = ica_array_new(2 * n, sizeof *names->items)};
    bool is_whole = names->keys && names->items;
    for (size_t i = 0; i < n && is_whole; i++) {
        const char *key = names->keys[i] = make_key(snapshot->images->items[i].path, as_uploads);
        is_whole = key != NULL;
        if (key) {
            names->items[names->n++] = (struct image_name){key, strlen(key), i, false};
        }
        if (key && key[ica_path_stem_length(key)]) {
            names->items[names->n++] = (struct image_name){key, ica_path_stem_length(key), i, true};
        }
    }
    if (!is_whole) {
        return ica_error_nomem(err, "the names of the images");
    }
    qsort(names->items, names->n, sizeof *names->items, compare_names);
    return ICA_OK;
}

static void image_names_clear(struct image_names *names)
{
    ica_texts_free(names->keys, names->keys ? names->snapshot->images->n : 0);
    free(names->items);
    *names = (struct image_names){0};
}

/* Find the names equal to `end` or, with `may_be_longer`, to `end` preceded by folders. */
static struct named_images find_end(const struct image_names *names, const char *end,
                                    bool may_be_longer)
{
    const struct image_name wanted = {.text = end, .length = strlen(end)};
    struct named_images found = {0};
    size_t low = 0;
    ICA_LOWER_BOUND(low, names->n, k, compare_names(&names->items[k], &wanted) < 0);
    const struct image_name *first = &names->items[low];
    for (const struct image_name *name = first;
         name < names->items + names->n && found.n < MAX_NAMED_IMAGES; name++) {
        if (compare_ends(name, &wanted, wanted.length) != 0 ||
            byte_from_end(name, wanted.length) > (may_be_longer ? -1 : -2)) {
            break;
        }
        if (compare_ends(name, first, first->length + 1) != 0) {
            return (struct named_images){.is_ambiguous = true};
        }
        if (name->is_stem == first->is_stem) {
            found.items[found.n++] = name->image;
        }
    }
    return found;
}

/* Whether `name` ends as the image's path does, byte for byte, with or without its suffix. */
static bool has_exact_spelling(const char *path, const char *name)
{
    const size_t lengths[] = {strlen(path), ica_path_stem_length(path)};
    size_t length = strlen(name);
    bool is_alike = false;
    for (size_t i = 0; i < 2; i++) {
        size_t n = ica_size_min(lengths[i], length);
        is_alike |= memcmp(path + lengths[i] - n, name + length - n, n) == 0;
    }
    return is_alike;
}

/* "a.jpg" and "A.jpg" may both exist: then only the exact spelling counts. */
static void choose_spelling(const struct ica_snapshot *snapshot, const char *name,
                            struct named_images *found)
{
    const char *first = found->n ? snapshot->images->items[found->items[0]].path : "";
    struct named_images exact = {0};
    bool has_variants = false;
    for (size_t i = 0; i < found->n; i++) {
        const char *path = snapshot->images->items[found->items[i]].path;
        has_variants |= strncmp(path, first, ica_path_stem_length(first)) != 0;
        if (has_exact_spelling(path, name)) {
            exact.items[exact.n++] = found->items[i];
        }
    }
    exact.is_ambiguous = exact.n == 0;
    *found = exact.n > 0 || has_variants ? exact : *found;
}

/* Fails with ICA_ENOMEM. */
static enum ica_status image_names_find(const struct image_names *names, const char *name,
                                        struct named_images *out, struct ica_error *err)
{
    char *key = make_key(name, names->as_uploads);
    *out = (struct named_images){0};
    if (!key) {
        return ica_error_nomem(err, "the name of an image");
    }
    for (const char *end = key; end && *end && out->n == 0;) {
        *out = find_end(names, end, false);
        end = strchr(end, '/');
        end = end ? end + 1 : NULL;
    }
    const char *relative = strncmp(key, "./", 2) == 0 ? key + 2 : key;
    if (out->n == 0 && *relative) {
        *out = find_end(names, relative, true);
    }
    choose_spelling(names->snapshot, name, out);
    free(key);
    return ICA_OK;
}

/* ---- Importing ------------------------------------------------------------------------------- */

#define MAX_LIST_BYTES ((size_t)1 << 30)
#define MAX_WARNINGS   10 /* warnings printed per kind of problem */

struct listing {
    struct ica_grouping_import *import;
    struct image_names names;
    struct image_names uploads; /* made when first needed */
    struct ica_taken_names labels;
    size_t n_found;
    size_t n_labelled;
    size_t n_unknown;
    size_t n_ambiguous;
    size_t n_relabelled;
    size_t n_respelt;
    size_t n_gaps[ICA_N_ROW_GAPS];
};

/* Only warns: "dog" and "Dog" may be a typo, but "a" and "A" may be two classes. */
static enum ica_status check_spelling(struct listing *listing, const char *group,
                                      struct ica_error *err)
{
    struct ica_taken_name *first;
    enum ica_status status = ica_taken_names_add(&listing->labels, group, &first, err);
    if (!status && strcmp(first->name, group) != 0 && listing->n_respelt++ < MAX_WARNINGS) {
        ica_complain("the labels \"%s\" and \"%s\" differ only in spelling, and are two groups",
                     first->name, group);
    }
    return status;
}

static enum ica_status put_images(struct listing *listing, const struct named_images *found,
                                  const char *group, const char *name, struct ica_error *err)
{
    const struct ica_snapshot_images *images = listing->names.snapshot->images;
    enum ica_status status = check_spelling(listing, group, err);
    listing->n_labelled++;
    for (size_t i = 0; i < found->n && !status; i++) {
        size_t image = found->items[i];
        const char *before = ica_grouping_import_group_of(listing->import, image);
        if (before && strcmp(before, group) != 0 && listing->n_relabelled++ < MAX_WARNINGS) {
            ica_complain("%s is listed as \"%s\" and as \"%s\"; using the last one",
                         images->items[image].path, before, group);
        }
        status = ica_grouping_import_put(listing->import, images->numbers[image], group, name, err);
    }
    return status;
}

/* The path in a URL, in place. Label Studio serves local files as "/data/local-files/?d=PATH". */
static char *path_of_url(char *url)
{
    char *local = strstr(url, "?d=");
    char *path = local ? local + strlen("?d=") : url;
    path[strcspn(path, "?")] = 0;
    ica_percent_decode(path);
    return path;
}

/* The file's own name in "upload/3/1a2b3c4d-mug.jpg"; NULL if it has no such prefix. */
static const char *name_of_upload(const char *path)
{
    const size_t n_digits = 8;
    const char *file = ica_path_name(path);
    bool has_prefix = strspn(file, "0123456789abcdef") == n_digits && file[n_digits] == '-';
    return has_prefix ? file + n_digits + 1 : NULL;
}

/* The name as it is written comes first, because a file may be called "100%25.jpg". */
static enum ica_status find_listed(struct listing *listing, const char *name,
                                   struct named_images *out, struct ica_error *err)
{
    enum ica_status status = image_names_find(&listing->names, name, out, err);
    if (status || out->n > 0) {
        return status;
    }
    char *url = ica_text_copy(name);
    if (!url) {
        return ica_error_nomem(err, "the name of an image");
    }
    const char *path = path_of_url(url);
    const char *upload = name_of_upload(path);
    status = image_names_find(&listing->names, path, out, err);
    if (!status && upload && out->n == 0 && !out->is_ambiguous) {
        if (!listing->uploads.snapshot) {
            status = image_names_init(&listing->uploads, listing->names.snapshot, true, err);
        }
        status = status ? status : image_names_find(&listing->uploads, upload, out, err);
    }
    free(url);
    return status;
}

static enum ica_status visit(void *context, const struct ica_listed_image *image,
                             struct ica_error *err)
{
    struct listing *listing = context;
    struct named_images found;
    if (!*image->path) {
        listing->n_gaps[image->gap]++;
        return ICA_OK;
    }
    enum ica_status status = find_listed(listing, image->path, &found, err);
    if (!status && found.is_ambiguous && listing->n_ambiguous++ < MAX_WARNINGS) {
        ica_complain("%s matches several images and is skipped: include its folder", image->path);
    } else if (!status && !found.is_ambiguous && found.n == 0 &&
               listing->n_unknown++ < MAX_WARNINGS) {
        ica_complain("%s is not in the collection", image->path);
    }
    listing->n_found += found.n > 0;
    if (status || found.n == 0) {
        return status;
    }
    char *group = ica_text_copy_legacy(image->group, strlen(image->group));
    char *name = ica_text_copy_legacy(image->name, strlen(image->name));
    if (group && name) {
        ica_text_tidy_spaces(group);
        listing->n_gaps[image->gap ? image->gap : ICA_GAP_LABEL] += !*group;
        status = *group ? put_images(listing, &found, group, name, err) : ICA_OK;
    } else {
        status = ica_error_nomem(err, "a label");
    }
    free(group);
    free(name);
    return status;
}

static void tell_gaps(const struct listing *listing)
{
    static const char *const causes[ICA_N_ROW_GAPS] = {
        [ICA_GAP_PATH] = "naming no image",
        [ICA_GAP_LABEL] = "with an empty label",
        [ICA_GAP_MINUS_ONE] = "with the label -1, which means no group: rename it if it is a class",
        [ICA_GAP_NOISE] = "marked as noise, which means no group",
        [ICA_GAP_FURTHER] = "with a further category of an image; its first one counts",
    };
    for (size_t gap = ICA_GAP_PATH; gap < ICA_N_ROW_GAPS; gap++) {
        size_t n = listing->n_gaps[gap];
        if (n > 0) {
            ica_complain("took no label from %zu row%s %s", n, ica_plural(n), causes[gap]);
        }
    }
}

static enum ica_status summarize(const struct listing *listing, struct ica_error *err)
{
    size_t n_unknown = listing->n_unknown;
    if (listing->n_found == 0) {
        return ica_error_set(err, ICA_EINVALID,
                             "None of its %zu images matches a path in the collection. Select the "
                             "path column with --path-column.",
                             n_unknown + listing->n_ambiguous);
    }
    if (listing->n_labelled == 0) {
        return ica_error_set(
            err, ICA_EINVALID,
            "None of its %zu images has a label. Select the label column with --label-column.",
            listing->n_found);
    }
    if (n_unknown > 0) {
        ica_complain("%zu image%s of the list %s not in the collection", n_unknown,
                     ica_plural(n_unknown), n_unknown == 1 ? "is" : "are");
    }
    tell_gaps(listing);
    if (listing->n_ambiguous > MAX_WARNINGS || listing->n_relabelled > MAX_WARNINGS) {
        ica_complain("in total, %zu names match several images and %zu images have several labels",
                     listing->n_ambiguous, listing->n_relabelled);
    }
    return ICA_OK;
}

static enum ica_status read_list(const struct ica_collection_command *command, const char *path,
                                 const struct ica_snapshot *snapshot,
                                 struct ica_grouping_import *import, struct ica_error *err)
{
    struct ica_buffer text = {.max_bytes = MAX_LIST_BYTES};
    struct listing listing = {.import = import};
    struct ica_error warning = {0};
    char column[ICA_MAX_COLUMN_TITLE] = "";
    const struct ica_list_reading reading = {command->settings->path_column,
                                             command->settings->label_column,
                                             visit,
                                             &listing,
                                             &warning,
                                             column};
    enum ica_status status = image_names_init(&listing.names, snapshot, false, err);
    status = status ? status : ica_text_file_read(path, &text, err);
    status = status ? status : command->program->group_list->read(&text, &reading, err);
    status = status ? status : summarize(&listing, err);
    if (!status && *warning.text) {
        ica_complain("%s", warning.text);
    } else if (!status && *column && !command->settings->quiet) {
        ica_complain("the labels are from the column %s", column);
    }
    ica_buffer_clear(&text);
    image_names_clear(&listing.uploads);
    ica_taken_names_clear(&listing.labels);
    image_names_clear(&listing.names);
    return status ? ica_error_prefix(err, status, "%.300s: ", path) : ICA_OK;
}

/* "lists/labels.csv" -> "labels" */
static void name_from_path(const char *path, char out[ICA_MAX_COLLECTION_NAME])
{
    const char *file = ica_path_name(path);
    (void)snprintf(out, ICA_MAX_COLLECTION_NAME, "%.*s", (int)ica_path_stem_length(file), file);
}

enum ica_status ica_collections_import_verb(struct ica_collection_command *command,
                                            struct ica_error *err)
{
    const char *list = command->n_arguments > 1 ? command->arguments[1] : NULL;
    char name[ICA_MAX_COLLECTION_NAME] = "folders";
    struct ica_grouping_import *import = NULL;
    const struct ica_snapshot *snapshot = command->snapshot;
    int64_t made;
    if (*command->settings->name) {
        (void)snprintf(name, sizeof name, "%s", command->settings->name);
    } else if (list) {
        name_from_path(list, name);
    }
    enum ica_status status = ica_grouping_import_open(&import, snapshot, err);
    if (!status) {
        status = list ? read_list(command, list, snapshot, import, err)
                      : ica_grouping_import_folders(import, err);
    }
    if (!status) {
        status = ica_grouping_import_save(import, command->tools.collections, name, &made, err);
    }
    ica_grouping_import_close(import);
    if (!status) {
        status = ica_collection_print_current(command, snapshot->collection.id, made, err);
    }
    return status;
}
