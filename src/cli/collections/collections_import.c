/* SPDX-License-Identifier: Apache-2.0 */
/* `collections import`: takes existing groups from a label list or from the folder structure. */
#include <stdlib.h>
#include <string.h>

#include "application/collections/grouping_import.h"
#include "base/text.h"
#include "base/text_file.h"
#include "cli/collections/collection_verbs.h"
#include "cli/collections/image_names.h"
#include "cli/console.h"
#include "domain/file_names/file_names.h"

#define MAX_LIST_BYTES ((size_t)1 << 30)
#define MAX_NAMED      10 /* warnings printed per kind of problem */

struct listing {
    struct ica_grouping_import *import;
    struct ica_image_names names;
    struct ica_taken_names labels;
    size_t n_found;
    size_t n_labelled;
    size_t n_unknown;
    size_t n_ambiguous;
    size_t n_relabelled;
    size_t n_respelt;
};

/* Only warns: "dog" and "Dog" may be a typo, but "a" and "A" may be two classes. */
static enum ica_status check_spelling(struct listing *listing, const char *group,
                                      struct ica_error *err)
{
    struct ica_taken_name *first;
    enum ica_status status = ica_taken_names_add(&listing->labels, group, &first, err);
    if (!status && strcmp(first->name, group) != 0 && listing->n_respelt++ < MAX_NAMED) {
        ica_complain("the labels \"%s\" and \"%s\" differ only in spelling, and are two groups",
                     first->name, group);
    }
    return status;
}

static enum ica_status put_images(struct listing *listing, const struct ica_named_images *found,
                                  const char *group, const char *name, struct ica_error *err)
{
    const struct ica_snapshot_images *images = listing->names.snapshot->images;
    enum ica_status status = check_spelling(listing, group, err);
    listing->n_labelled++;
    for (size_t i = 0; i < found->n && !status; i++) {
        size_t image = found->items[i];
        const char *before = ica_grouping_import_group_of(listing->import, image);
        if (before && strcmp(before, group) != 0 && listing->n_relabelled++ < MAX_NAMED) {
            ica_complain("%s is listed as \"%s\" and as \"%s\"; using the last one",
                         images->items[image].path, before, group);
        }
        status = ica_grouping_import_put(listing->import, images->numbers[image], group, name, err);
    }
    return status;
}

static enum ica_status visit(void *context, const struct ica_listed_image *image,
                             struct ica_error *err)
{
    struct listing *listing = context;
    struct ica_named_images found;
    enum ica_status status = ica_image_names_find(&listing->names, image->path, &found, err);
    if (!status && found.is_ambiguous && listing->n_ambiguous++ < MAX_NAMED) {
        ica_complain("%s matches several images and is skipped: include its folder", image->path);
    } else if (!status && !found.is_ambiguous && found.n == 0 && listing->n_unknown++ < MAX_NAMED) {
        ica_complain("%s is not in the collection", image->path);
    }
    listing->n_found += found.n > 0;
    if (status || found.n == 0 || !*image->group) {
        return status;
    }
    char *group = ica_text_copy_legacy(image->group, strlen(image->group));
    char *name = ica_text_copy_legacy(image->name, strlen(image->name));
    status = group && name ? put_images(listing, &found, group, name, err)
                           : ica_error_nomem(err, "a label");
    free(group);
    free(name);
    return status;
}

static enum ica_status sum_up(const struct listing *listing, struct ica_error *err)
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
                     n_unknown == 1 ? "" : "s", n_unknown == 1 ? "is" : "are");
    }
    if (listing->n_ambiguous > MAX_NAMED || listing->n_relabelled > MAX_NAMED) {
        ica_complain("in total, %zu names match several images and %zu images have several labels",
                     listing->n_ambiguous, listing->n_relabelled);
    }
    return ICA_OK;
}

static enum ica_status read_list(const struct ica_collection_command *command, const char *path,
                                 const struct ica_snapshot *snapshot,
                                 struct ica_grouping_import *import, struct ica_error *err)
{
    struct ica_buffer text;
    struct listing listing = {.import = import};
    const struct ica_list_reading reading = {command->settings->path_column,
                                             command->settings->label_column, visit, &listing};
    ica_buffer_init(&text, MAX_LIST_BYTES);
    enum ica_status status = ica_image_names_init(&listing.names, snapshot, err);
    status = status ? status : ica_text_file_read(path, &text, err);
    status = status ? status : command->group_list->read(&text, &reading, err);
    status = status ? status : sum_up(&listing, err);
    ica_buffer_clear(&text);
    ica_taken_names_clear(&listing.labels);
    ica_image_names_clear(&listing.names);
    return status ? ica_error_prefix(err, status, "%.300s: ", path) : ICA_OK;
}

/* "lists/labels.csv" -> "labels" */
static void name_after(const char *path, char out[ICA_MAX_COLLECTION_NAME])
{
    const char *slash = strrchr(path, '/');
    const char *file = slash ? slash + 1 : path;
    const char *dot = strrchr(file, '.');
    size_t length = dot && dot != file ? (size_t)(dot - file) : strlen(file);
    (void)snprintf(out, ICA_MAX_COLLECTION_NAME, "%.*s", (int)length, file);
}

enum ica_status ica_collections_import_verb(const struct ica_collection_command *command,
                                            struct ica_error *err)
{
    const char *list = command->n_arguments > 1 ? command->arguments[1] : NULL;
    char name[ICA_MAX_COLLECTION_NAME] = "folders";
    struct ica_grouping_import *import = NULL;
    struct ica_snapshot *snapshot;
    size_t grouping;
    int64_t made;
    enum ica_status status = ica_collection_load_argument(command, &snapshot, &grouping, err);
    if (status) {
        return status;
    }
    if (*command->settings->name) {
        (void)snprintf(name, sizeof name, "%s", command->settings->name);
    } else if (list) {
        name_after(list, name);
    }
    status = ica_grouping_import_open(&import, snapshot, err);
    if (!status) {
        status = list ? read_list(command, list, snapshot, import, err)
                      : ica_grouping_import_folders(import, err);
    }
    if (!status) {
        status = ica_grouping_import_save(import, command->tools.collections, name, &made, err);
    }
    ica_grouping_import_close(import);
    if (!status) {
        status = ica_collection_print_now(command, snapshot->collection.id, made, err);
    }
    ica_snapshot_release(snapshot);
    return status;
}
