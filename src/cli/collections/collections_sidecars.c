/* SPDX-License-Identifier: Apache-2.0 */
/* Exports a collection's groups as keywords in XMP sidecars, to a separate folder; the photo folder
 * is only read. Users copy the result over their own sidecars, so a file is written only if it
 * preserves all metadata of the photo and its sidecars. */
#include <assert.h>
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "application/collections/collection_result.h"
#include "application/media/media_file.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "base/scratch.h"
#include "base/text.h"
#include "cli/collections/collection_verbs.h"
#include "cli/console.h"
#include "cli/interrupt.h"
#include "cli/output_file.h"
#include "domain/places/photo_place.h"
#include "exports/companions.h"
#include "exports/confined_path.h"

/* ---- Reading a photo's current metadata ------------------------------------------------------ */

struct sources {
    struct ica_buffer sidecars[ICA_N_SIDECAR_NAMINGS]; /* empty where there is none */
    /* The sidecars' paths as spelt on disk, in the form of the image's path. Owned; may be NULL. */
    char *names[ICA_N_SIDECAR_NAMINGS];
    struct ica_buffer embedded; /* the photo's XMP */
    struct ica_buffer iptc;     /* its IPTC, as XMP */
};

/* `part` is the last segment of the file's API URL. */
static enum ica_status read_upload(const struct ica_collection_command *command,
                                   const struct ica_collection *collection,
                                   const struct ica_collection_image *image, const char *part,
                                   const char *sha256, struct ica_buffer *out,
                                   struct ica_error *err)
{
    char path[128];
    struct ica_collections *collections = command->tools.collections;
    struct ica_blob_store *blobs = collections ? ica_collections_config(collections)->blobs : NULL;
    (void)snprintf(path, sizeof path, "/v1/collections/%s/images/%lld/%s", collection->id,
                   (long long)image->number, part);
    assert(blobs || command->tools.fetch); /* A collection is either local or remote. */
    return blobs ? blobs->ops->read(blobs, sha256, out, err)
                 : command->tools.fetch(command->program, path, out, err);
}

static enum ica_status read_uploaded_sidecar(const struct ica_collection_command *command,
                                             const struct ica_collection *collection,
                                             const struct ica_collection_image *image,
                                             struct sources *out, struct ica_error *err)
{
    bool is_remote = command->tools.fetch != NULL; /* remote lists do not mention sidecars */
    enum ica_sidecar_naming naming = image->sidecar.naming;
    if (!is_remote && !*image->sidecar.sha256) {
        return ICA_OK;
    }
    enum ica_status status = read_upload(command, collection, image, "sidecar",
                                         image->sidecar.sha256, &out->sidecars[naming], err);
    if (is_remote && status == ICA_ENOTFOUND) {
        ica_buffer_clear(&out->sidecars[naming]);
        return ICA_OK;
    }
    out->names[naming] = ica_sidecar_path(image->path, naming);
    return out->names[naming] ? status : ica_error_nomem(err, "a path");
}

/* Read the sidecar with the given naming scheme from beside the photo, ignoring letter case. */
static enum ica_status read_local_sidecar(const struct ica_photo_set *set, size_t folder_length,
                                          enum ica_sidecar_naming naming, struct sources *out,
                                          struct ica_error *err)
{
    char *usual = ica_sidecar_path(set->paths[0], naming);
    const char *found = NULL;
    for (size_t i = 1; usual && i < set->n; i++) {
        bool is_better = !found || strcmp(set->paths[i], usual) == 0;
        found = is_better && strcasecmp(set->paths[i], usual) == 0 ? set->paths[i] : found;
    }
    out->names[naming] = found ? strdup(found + folder_length) : NULL;
    bool is_short = !usual || (found && !out->names[naming]);
    free(usual);
    if (is_short || !found) {
        return is_short ? ica_error_nomem(err, "a path") : ICA_OK;
    }
    enum ica_status status = ica_file_read(found, &out->sidecars[naming], err);
    return status ? ica_error_prefix(err, status, "%.200s: ", out->names[naming]) : ICA_OK;
}

/* Read the sidecars of `image`. `companions` has the folders of a collection on this machine.
 * `out` must be cleared whatever is returned; its names are set even if a file cannot be read. */
static enum ica_status sources_open(const struct ica_collection_command *command,
                                    const struct ica_collection *collection,
                                    const struct ica_companions *companions,
                                    const struct ica_collection_image *image, struct sources *out,
                                    struct ica_error *err)
{
    *out = (struct sources){0};
    ica_buffer_init(&out->sidecars[ICA_SIDECAR_OF_FILE], ICA_MAX_SIDECAR_BYTES);
    ica_buffer_init(&out->sidecars[ICA_SIDECAR_OF_NAME], ICA_MAX_SIDECAR_BYTES);
    if (!*collection->folder) {
        return read_uploaded_sidecar(command, collection, image, out, err);
    }
    char *photo = ica_file_path(collection->folder, image->path);
    if (!photo) {
        return ica_error_nomem(err, "a path");
    }
    const struct ica_photo_set set = ica_companions_of(companions, photo);
    size_t length = strlen(photo) - strlen(image->path);
    enum ica_status first = read_local_sidecar(&set, length, ICA_SIDECAR_OF_FILE, out, err);
    enum ica_status second =
        read_local_sidecar(&set, length, ICA_SIDECAR_OF_NAME, out, first ? NULL : err);
    free(photo);
    return first ? first : second;
}

/* A file that has changed may be another picture, which is not in the same group. */
static enum ica_status read_local_photo(const struct ica_collection *collection,
                                        const struct ica_collection_image *image,
                                        struct ica_buffer *out, struct ica_error *err)
{
    struct ica_media_file media = ica_media_empty(out->max_bytes);
    char *path = ica_file_path(collection->folder, image->path);
    enum ica_status status =
        path ? ica_media_read(path, &media, err) : ica_error_nomem(err, "a path");
    bool is_same = !status && ica_media_has_hash(&media, image->sha256);
    ica_buffer_move(out, &media.content);
    ica_media_clear(&media);
    free(path);
    return status || is_same
               ? status
               : ica_error_set(err, ICA_ECONFLICT,
                               "It has changed since the last update: run `image-cluster-ai "
                               "collections update` first.");
}

/* Read the photo's own metadata. ICA_ECONFLICT: its file has changed since the last update. */
static enum ica_status sources_read_photo(const struct ica_collection_command *command,
                                          const struct ica_collection *collection,
                                          const struct ica_collection_image *image,
                                          struct sources *sources, struct ica_error *err)
{
    struct ica_buffer photo = {.max_bytes = (size_t)command->settings->max_file_size_bytes};
    ica_buffer_init(&sources->iptc, ICA_MAX_SIDECAR_BYTES);
    enum ica_status status =
        *collection->folder
            ? read_local_photo(collection, image, &photo, err)
            : read_upload(command, collection, image, "original", image->sha256, &photo, err);
    if (!status && photo.size > 0) {
        /* A codec leaves out a packet that does not fit; the writer says if it is too large. */
        ica_buffer_init(&sources->embedded, photo.size + ICA_MAX_SIDECAR_BYTES);
        command->program->find_xmp(photo.data, photo.size, &sources->embedded);
        status = command->program->sidecar->from_iptc(photo.data, photo.size, &sources->iptc, err);
    }
    ica_buffer_clear(&photo);
    return status;
}

static void sources_clear(struct sources *sources)
{
    for (size_t i = 0; i < ICA_N_SIDECAR_NAMINGS; i++) {
        ica_buffer_clear(&sources->sidecars[i]);
        free(sources->names[i]);
    }
    ica_buffer_clear(&sources->embedded);
    ica_buffer_clear(&sources->iptc);
}

/* ---- Writing sidecars ------------------------------------------------------------------------ */

#define TOP_KEYWORD "Groups"
#define OUTDATED    ".outdated" /* suffix for an earlier export that cannot be refreshed */

struct exporter {
    const struct ica_collection_command *command;
    const struct ica_snapshot *snapshot;
    struct ica_companions companions;
    struct ica_target_folder target;
    struct ica_taken_names stems; /* stems whose IMG.xmp an earlier image has claimed */
    struct ica_people people;
    bool has_faces_on;
    struct ica_named_face faces[ICA_MAX_ANNOTATIONS]; /* named faces in the current image */
    size_t n_faces;
    const char **descriptions; /* per image of the snapshot; NULL where there is none */
    size_t n_written;
    size_t n_failed;
    enum ica_status first_failure;
};

/* IMG.xmp can serve only one of IMG.CR2 and IMG.JPG; the other gets IMG.JPG.xmp. */
static enum ica_status choose_naming(struct exporter *exporter, const char *path,
                                     const struct sources *sources, enum ica_sidecar_naming *out,
                                     struct ica_error *err)
{
    struct ica_taken_name *taken = NULL;
    enum ica_sidecar_names wanted = exporter->command->settings->sidecar_names;
    bool has_only_short =
        sources->names[ICA_SIDECAR_OF_NAME] && !sources->names[ICA_SIDECAR_OF_FILE];
    *out = ICA_SIDECAR_OF_FILE;
    char *stem = ica_sidecar_path(path, ICA_SIDECAR_OF_NAME);
    enum ica_status status = stem ? ica_taken_names_find(&exporter->stems, stem, &taken, err)
                                  : ica_error_nomem(err, "a path");
    if (!status && !taken) {
        bool is_short = wanted == ICA_SIDECAR_NAMES_LIGHTROOM ||
                        (wanted == ICA_SIDECAR_NAMES_AUTO && has_only_short);
        *out = is_short ? ICA_SIDECAR_OF_NAME : ICA_SIDECAR_OF_FILE;
        status = ica_taken_names_add(&exporter->stems, stem, &taken, err);
    }
    free(stem);
    return status;
}

/* A sidecar that exists keeps its spelling, so that the new one replaces it. */
static enum ica_status choose_target(struct exporter *exporter, const char *path,
                                     const struct sources *sources, enum ica_sidecar_naming naming,
                                     char **out, struct ica_error *err)
{
    const char *existing = sources->names[naming];
    char *name = existing ? strdup(existing) : ica_sidecar_path(path, naming);
    if (!name) {
        return ica_error_nomem(err, "a path");
    }
    char suffix[sizeof ".xmp"];
    char *dot = name + strlen(name) - strlen(".xmp");
    memcpy(suffix, dot, sizeof suffix);
    *dot = 0;
    enum ica_status status = ica_confined_path(&exporter->target, name, suffix, out, err);
    free(name);
    return status;
}

struct corrections {
    struct ica_image_info info; /* has a date or position only if the user set one */
    bool has_any;
    bool has_undone;
};

static struct corrections corrections_of(const struct exporter *exporter,
                                         const struct ica_collection_image *image)
{
    const struct ica_decisions *decisions = exporter->snapshot->decisions;
    struct corrections found = {0};
    for (size_t d = 0; d < decisions->n; d++) {
        const struct ica_decision *one = &decisions->items[d];
        if (!ica_decision_is_correction(one->kind) || !ica_decision_names(one, image->number)) {
            continue;
        }
        found.has_any |= !one->is_undone;
        if (one->is_undone) {
            found.has_undone = true;
        } else if (one->kind == ICA_DECISION_DATE) {
            memcpy(found.info.taken_at, image->info.taken_at, sizeof found.info.taken_at);
            memcpy(found.info.facts.utc_offset, image->info.facts.utc_offset, ICA_UTC_OFFSET_SIZE);
        } else {
            found.info.facts = image->info.facts;
        }
    }
    return found;
}

static const char *description_of(const struct exporter *exporter,
                                  const struct ica_collection_image *image)
{
    return exporter->descriptions[image - exporter->snapshot->images->items];
}

/* Edit the content of the sidecar that will be replaced, and fill its gaps from the others. An
 * earlier export has the lowest priority, and is used only if the photo has no sidecar and no
 * undone correction. */
static enum ica_status compose(const struct exporter *exporter,
                               const struct ica_collection_image *image, const char *group,
                               const struct sources *sources, enum ica_sidecar_naming naming,
                               const char *target, struct ica_buffer *out, struct ica_error *err)
{
    const struct ica_buffer *same = &sources->sidecars[naming];
    const struct ica_buffer *other = &sources->sidecars[ICA_N_SIDECAR_NAMINGS - 1 - naming];
    const struct ica_buffer *base = same->size ? same : other;
    struct ica_buffer earlier = {.max_bytes = ICA_MAX_SIDECAR_BYTES};
    const struct corrections corrections = corrections_of(exporter, image);
    enum ica_status status =
        base->size || corrections.has_undone ? ICA_ENOTFOUND : ica_file_read(target, &earlier, err);
    const struct ica_keyword keyword = {.levels = {TOP_KEYWORD, group}};
    const struct ica_buffer *const more[] = {other, &sources->embedded, &sources->iptc, &earlier};
    struct ica_location location;
    bool has_location = ica_photo_locate(&image->info.facts,
                                         exporter->command->settings->grouping.language, &location);
    const struct ica_keyword_change change = {
        .keywords = &keyword,
        .n_keywords = *group ? 1 : 0,
        .top = TOP_KEYWORD,
        .sources = more,
        .n_sources = ICA_ARRAY_LEN(more),
        .location = has_location ? &location : NULL,
        .description = description_of(exporter, image),
        .corrected = corrections.has_any ? &corrections.info : NULL,
        .faces = exporter->has_faces_on ? exporter->faces : NULL,
        .n_faces = exporter->n_faces,
        .info = &image->info,
    };
    if (!status || status == ICA_ENOTFOUND) {
        status = exporter->command->program->sidecar->write(ica_path_name(image->path), base->data,
                                                            base->size, &change, out, err);
    }
    ica_buffer_clear(&earlier);
    return status;
}

/* Rename a stale export: copying it next to the photo would undo later edits there. */
static void mark_outdated(const char *target)
{
    char *outdated = NULL;
    if (target && !ica_output_file_may_replace(target, "xmp", NULL, 0, NULL) &&
        asprintf(&outdated, "%s" OUTDATED, target) >= 0) {
        if (rename(target, outdated) == 0) {
            ica_complain("the earlier export is renamed to %s", outdated);
        }
        free(outdated);
    }
}

static enum ica_status write_sidecar(struct exporter *exporter,
                                     const struct ica_collection_image *image, const char *group,
                                     struct sources *sources, enum ica_sidecar_naming naming,
                                     const char *target, struct ica_error *err)
{
    struct ica_buffer text = {.max_bytes = 2 * ICA_MAX_SIDECAR_BYTES};
    enum ica_status status =
        sources_read_photo(exporter->command, &exporter->snapshot->collection, image, sources, err);
    status = status ? status : compose(exporter, image, group, sources, naming, target, &text, err);
    status = status ? status : ica_output_file_write(target, "xmp", text.data, text.size, err);
    ica_buffer_clear(&text);
    return status;
}

/* For a photo without a group, description, face or correction, only an earlier export is
 * refreshed. A failure does not stop the other photos. */
static void export_image(struct exporter *exporter, const struct ica_collection_image *image,
                         const char *group)
{
    struct ica_error error = {0};
    struct sources sources;
    enum ica_sidecar_naming naming = ICA_SIDECAR_OF_FILE;
    char *target = NULL;
    enum ica_status read = sources_open(exporter->command, &exporter->snapshot->collection,
                                        &exporter->companions, image, &sources, &error);
    enum ica_status status = choose_naming(exporter, image->path, &sources, &naming, &error);
    status =
        status ? status : choose_target(exporter, image->path, &sources, naming, &target, &error);
    if (*group || description_of(exporter, image) || exporter->n_faces > 0 ||
        corrections_of(exporter, image).has_any || (target && access(target, F_OK) == 0)) {
        status = status ? status : read;
        status = status ? status
                        : write_sidecar(exporter, image, group, &sources, naming, target, &error);
        exporter->n_written += !status;
        if (status) {
            ica_complain("no sidecar for %s: %s", image->path, error.text);
            mark_outdated(target);
            exporter->first_failure = exporter->n_failed++ ? exporter->first_failure : status;
        }
    }
    free(target);
    sources_clear(&sources);
}

static enum ica_status find_companions(struct exporter *exporter, struct ica_scratch *scratch,
                                       struct ica_error *err)
{
    const struct ica_snapshot *snapshot = exporter->snapshot;
    size_t n = *snapshot->collection.folder ? snapshot->images->n : 0;
    const char **paths = ica_scratch_array(scratch, n, sizeof *paths);
    for (size_t i = 0; i < n && !scratch->failed; i++) {
        size_t size =
            strlen(snapshot->collection.folder) + strlen(snapshot->images->items[i].path) + 2;
        char *path = ica_scratch_array(scratch, size, 1);
        if (path) {
            (void)snprintf(path, size, "%s/%s", snapshot->collection.folder,
                           snapshot->images->items[i].path);
        }
        paths[i] = path;
    }
    return scratch->failed ? ica_error_nomem(err, "the images")
                           : ica_companions_find(&exporter->companions, paths, n, err);
}

/* For each image the name of its group; NULL if there is none, or if the image is hidden or set
 * aside. */
static const char **name_groups(const struct ica_snapshot *snapshot, size_t grouping,
                                struct ica_scratch *scratch)
{
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    const char **names = ica_scratch_array(scratch, snapshot->images->n, sizeof *names);
    for (size_t g = 0; names && g < groups->n_groups; g++) {
        const struct ica_decided_group *group = &groups->items[g];
        for (size_t m = 0; m < group->n_members; m++) {
            size_t image = group->members[m];
            bool is_withheld =
                snapshot->marks[image].is_aside || snapshot->images->items[image].is_hidden;
            names[image] = is_withheld ? NULL : ica_snapshot_group_name(group);
        }
    }
    return names;
}

/* Like its group, an image's description is withheld if it is hidden or set aside. */
static enum ica_status describe_images(struct exporter *exporter, struct ica_scratch *scratch,
                                       struct ica_error *err)
{
    const struct ica_collection_command *command = exporter->command;
    const struct ica_snapshot *snapshot = exporter->snapshot;
    const struct ica_result_options options = {.grouping = command->grouping,
                                               .trusts_stamps = true,
                                               .only_names = true,
                                               .describes_images = true,
                                               .monitor = &ica_interrupt_monitor};
    struct ica_collection_result made = {0};
    exporter->descriptions =
        ica_scratch_array(scratch, snapshot->images->n, sizeof *exporter->descriptions);
    enum ica_status status = ICA_OK;
    if (command->settings->describe_images) {
        status = ica_collection_require_local(command, "sidecars --describe-images", err);
        status = status ? status
                        : ica_collection_result_make(&made, command->tools.collections, snapshot,
                                                     &options, err);
    }
    for (size_t row = 0; row < made.result.n_images && !status && !scratch->failed; row++) {
        const char *text = made.result.image_descriptions[row].text;
        exporter->descriptions[ica_snapshot_find_image(snapshot, made.images[row]->number)] =
            *text ? ica_scratch_text(scratch, text) : NULL;
    }
    ica_collection_result_clear(&made);
    return status || !scratch->failed ? status : ica_error_nomem(err, "the descriptions");
}

/* With --server, people are not exported, so warn if the collection has faces on. */
static enum ica_status load_people(struct exporter *exporter, struct ica_error *err)
{
    const struct ica_collection_command *command = exporter->command;
    const char *id = exporter->snapshot->collection.id;
    if (!command->tools.fetch) {
        return ica_collection_read_people(command, id, &exporter->has_faces_on, &exporter->people,
                                          err);
    }
    char path[128];
    struct ica_buffer text = {.max_bytes = ICA_MAX_SIDECAR_BYTES};
    (void)snprintf(path, sizeof path, "/v1/collections/%s/people", id);
    json_t *answer = command->tools.fetch(command->program, path, &text, NULL)
                         ? NULL
                         : json_loadb(ica_buffer_text(&text), text.size, 0, NULL);
    if (json_is_true(json_object_get(answer, "enabled"))) {
        ica_complain("people are not written with --server: run this on the server's machine");
    }
    json_decref(answer);
    ica_buffer_clear(&text);
    return ICA_OK;
}

/* The named people in image `i`. Like its group, they are withheld if it is hidden or set aside. */
static void choose_faces(struct exporter *exporter, size_t i)
{
    const struct ica_faces *all = &exporter->people.faces;
    const struct ica_face_range range =
        ica_faces_of_image(all, exporter->snapshot->images->numbers[i]);
    exporter->n_faces = 0;
    for (size_t f = range.first; f < range.end && exporter->n_faces < ICA_MAX_ANNOTATIONS; f++) {
        const struct ica_person *person = ica_people_of_face(&exporter->people, f);
        if (person && person->name && !person->is_hidden &&
            !exporter->snapshot->marks[i].is_aside) {
            exporter->faces[exporter->n_faces++] =
                (struct ica_named_face){{person->name, strlen(person->name)}, all->items[f].box};
        }
    }
}

/* Raw files come first, so that they get the name IMG.xmp. */
static enum ica_status export_all(struct exporter *exporter, const char *const groups[],
                                  struct ica_error *err)
{
    const struct ica_snapshot *snapshot = exporter->snapshot;
    for (int wants_raw = 1; wants_raw >= 0; wants_raw--) {
        for (size_t i = 0; i < snapshot->images->n && !ica_interrupted(); i++) {
            const struct ica_collection_image *image = &snapshot->images->items[i];
            if ((image->info.format && strcmp(image->info.format, "raw") == 0) == wants_raw) {
                choose_faces(exporter, i);
                export_image(exporter, image, groups[i] ? groups[i] : "");
            }
        }
    }
    (void)printf("%zu sidecars in %s\n", exporter->n_written, exporter->target.path);
    if (ica_interrupted()) {
        return ica_error_set(err, ICA_ECANCELLED, "The export was cancelled.");
    }
    return exporter->n_failed ? ica_error_set(err, exporter->first_failure,
                                              "Could not write a sidecar for %zu photo%s.",
                                              exporter->n_failed, ica_plural(exporter->n_failed))
                              : ICA_OK;
}

enum ica_status ica_collections_sidecars_verb(struct ica_collection_command *command,
                                              struct ica_error *err)
{
    const struct ica_snapshot *snapshot = command->snapshot;
    const char *folder = snapshot->collection.folder;
    struct ica_scratch scratch = {0};
    struct exporter exporter = {
        .command = command,
        .snapshot = snapshot,
        .target = {.path = command->arguments[1],
                   .has_local_names = *folder != 0,
                   .replaces = true},
    };
    const char **groups = name_groups(snapshot, command->grouping, &scratch);
    enum ica_status status = ICA_OK;
    if (ica_path_is_within(exporter.target.path, folder)) {
        status =
            ica_error_set(err, ICA_EINVALID,
                          "%.200s is in the collection's folder, which is treated as read-only. "
                          "Choose another folder, then copy the sidecars next to the photos.",
                          exporter.target.path);
    }
    status = status ? status : ica_output_check(exporter.target.path, ICA_OUTPUT_FOLDER, err);
    status = status ? status : find_companions(&exporter, &scratch, err);
    status = status ? status : describe_images(&exporter, &scratch, err);
    status = status ? status : load_people(&exporter, err);
    status = status ? status : export_all(&exporter, groups, err);
    ica_people_clear(&exporter.people);
    ica_taken_names_clear(&exporter.stems);
    ica_target_folder_clear(&exporter.target);
    ica_companions_clear(&exporter.companions);
    ica_scratch_clear(&scratch);
    return status;
}
