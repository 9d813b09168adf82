/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/labels/label_tables.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/percent_encoding.h"
#include "base/text.h"
#include "base/text_file.h"
#include "cli/console.h"
#include "domain/file_names/file_names.h"

#define MAX_LIST_BYTES ((size_t)1 << 30)
#define MAX_WARNINGS   10 /* warnings printed per kind of problem */

struct listing {
    struct ica_label_tables *tables;
    char place[PATH_MAX]; /* the table's path below the images' folder; "" if it is elsewhere */
    size_t n_rows;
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

static enum ica_status put_images(struct listing *listing, const struct ica_named_images *found,
                                  const char *group, const char *name, struct ica_error *err)
{
    struct ica_label_tables *tables = listing->tables;
    enum ica_status status = check_spelling(listing, group, err);
    listing->n_labelled++;
    for (size_t i = 0; i < found->n && !status; i++) {
        size_t image = found->items[i];
        const char *before = tables->groups[image];
        if (before && strcmp(before, group) != 0 && listing->n_relabelled++ < MAX_WARNINGS) {
            ica_complain("%s is listed as \"%s\" and as \"%s\"; using the last one",
                         tables->images[image].path, before, group);
        }
        free(tables->groups[image]);
        free(tables->labels[image]);
        tables->groups[image] = ica_text_copy(group);
        tables->labels[image] = ica_text_copy(name);
        if (!tables->groups[image] || !tables->labels[image]) {
            status = ica_error_nomem(err, "a label");
        }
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

static enum ica_status find_spelt(struct ica_label_tables *tables, const char *name,
                                  enum ica_spelling spelling, bool is_whole,
                                  struct ica_named_images *out, struct ica_error *err)
{
    struct ica_image_names *names = &tables->names[spelling];
    enum ica_status status =
        names->keys ? ICA_OK
                    : ica_image_names_init(names, tables->images, tables->n, spelling, err);
    return status ? status : ica_image_names_find(names, name, is_whole, out, err);
}

/* Splits may have the same file names. So "1.jpg" in "train/metadata.csv", or in "train.csv", is
 * first of all "train/1.jpg". */
static enum ica_status find_near_table(struct listing *listing, const char *name,
                                       enum ica_spelling spelling, struct ica_named_images *out,
                                       struct ica_error *err)
{
    const char *place = listing->place;
    int folder = (int)(ica_path_name(place) - place);
    const char *relative = ica_text_starts_with(name, "./") ? name + 2 : name;
    char path[2 * PATH_MAX];
    (void)snprintf(path, sizeof path, "%.*s%s", folder, place, relative);
    enum ica_status status = find_spelt(listing->tables, path, spelling, true, out, err);
    if (!status && out->n == 0 && *place) {
        (void)snprintf(path, sizeof path, "%.*s/%s", (int)ica_path_stem_length(place), place,
                       relative);
        status = find_spelt(listing->tables, path, spelling, true, out, err);
    }
    return status || out->n > 0 ? status
                                : find_spelt(listing->tables, name, spelling, false, out, err);
}

/* The name as it is written comes first, because a file may be called "100%25.jpg". */
static enum ica_status find_listed(struct listing *listing, const char *name,
                                   struct ica_named_images *out, struct ica_error *err)
{
    enum ica_status status = find_near_table(listing, name, ICA_SPELT_AS_FILE, out, err);
    if (status || out->n > 0) {
        return status;
    }
    char *url = ica_text_copy(name);
    if (!url) {
        return ica_error_nomem(err, "the name of an image");
    }
    const char *path = path_of_url(url);
    const char *upload = name_of_upload(path);
    status = find_spelt(listing->tables, path, ICA_SPELT_AS_FILE, false, out, err);
    if (!status && out->n == 0 && !out->is_ambiguous) {
        status = upload ? find_spelt(listing->tables, upload, ICA_SPELT_AS_UPLOAD, false, out, err)
                        : find_near_table(listing, name, ICA_SPELT_AS_NUMBER, out, err);
    }
    free(url);
    return status;
}

static enum ica_status visit(void *context, const struct ica_listed_image *image,
                             struct ica_error *err)
{
    struct listing *listing = context;
    struct ica_named_images found = {0};
    if (!*image->path) {
        listing->n_gaps[image->gap]++;
        return ICA_OK;
    }
    enum ica_status status = find_listed(listing, image->path, &found, err);
    bool may_be_header = listing->n_rows++ == 0 && !strpbrk(image->path, "0123456789./\\");
    if (status || (may_be_header && found.n == 0 && !found.is_ambiguous)) {
        return status;
    }
    if (found.is_ambiguous && listing->n_ambiguous++ < MAX_WARNINGS) {
        ica_complain("%s matches several images and is skipped: include its folder", image->path);
    } else if (!found.is_ambiguous && found.n == 0 && listing->n_unknown++ < MAX_WARNINGS) {
        ica_complain("%s is not in the collection", image->path);
    }
    listing->n_found += found.n > 0;
    if (found.n == 0) {
        return ICA_OK;
    }
    char *group = ica_text_copy(image->group);
    if (!group) {
        return ica_error_nomem(err, "a label");
    }
    ica_text_tidy_spaces(group);
    listing->n_gaps[image->gap ? image->gap : ICA_GAP_LABEL] += !*group;
    status = *group ? put_images(listing, &found, group, image->name, err) : ICA_OK;
    free(group);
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
                             listing->n_rows);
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

static void find_place(struct listing *listing, const char *path)
{
    char table[PATH_MAX];
    char folder[PATH_MAX];
    char real[PATH_MAX];
    const char *name = ica_path_name(path); /* the table itself may be a link */
    (void)snprintf(table, sizeof table, "%.*s.", (int)(name - path), path);
    if (!realpath(listing->tables->folder, folder) || !realpath(table, real)) {
        return;
    }
    const char *below = ica_text_starts_with(real, folder) ? real + strlen(folder) : "elsewhere";
    if (!*below || *below == '/') {
        (void)snprintf(listing->place, sizeof listing->place, "%s%s%s", below + (*below == '/'),
                       *below ? "/" : "", name);
    }
}

enum ica_status ica_label_tables_read(struct ica_label_tables *self, const char *path,
                                      struct ica_error *err)
{
    self->groups = self->groups ? self->groups : ica_array_new(self->n, sizeof *self->groups);
    self->labels = self->labels ? self->labels : ica_array_new(self->n, sizeof *self->labels);
    if (!self->groups || !self->labels) {
        return ica_error_nomem(err, "the labels");
    }
    struct ica_buffer text = {.max_bytes = MAX_LIST_BYTES};
    struct listing listing = {.tables = self};
    struct ica_error warning = {0};
    char column[ICA_MAX_COLUMN_TITLE] = "";
    const struct ica_list_reading reading = {self->settings->path_column,
                                             self->settings->label_column,
                                             visit,
                                             &listing,
                                             &warning,
                                             column};
    find_place(&listing, path);
    enum ica_status status = ica_text_file_read(path, &text, err);
    status = status ? status : self->reader->read(&text, &reading, err);
    status = status ? status : summarize(&listing, err);
    if (!status && *warning.text) {
        ica_complain("%s", warning.text);
    } else if (!status && *column && !self->settings->quiet) {
        ica_complain("the labels are from the column %s", column);
    }
    ica_buffer_clear(&text);
    ica_taken_names_clear(&listing.labels);
    return status ? ica_error_prefix(err, status, "%.300s: ", path) : ICA_OK;
}

void ica_label_tables_clear(struct ica_label_tables *self)
{
    for (size_t i = 0; i < ICA_N_SPELLINGS; i++) {
        ica_image_names_clear(&self->names[i]);
    }
    ica_texts_free(self->groups, self->groups ? self->n : 0);
    ica_texts_free(self->labels, self->labels ? self->n : 0);
}
