/* SPDX-License-Identifier: Apache-2.0 */
/* Turns faces on and off, and lists, exports and corrects the people of a collection. */

#include <stdlib.h>
#include <string.h>

#include "application/collections/analysis/analysis.h"
#include "application/collections/analysis/collection_people.h"
#include "application/people/person_groups.h"
#include "base/memory.h"
#include "base/text.h"
#include "cli/collections/collection_verbs.h"
#include "cli/collections/export_check.h"
#include "cli/console.h"
#include "cli/folders.h"
#include "cli/interrupt.h"
#include "cli/listing.h"

#define NAME_COLUMNS 28
#define FACES_ARE_OFF                                                                              \
    "Faces are off. Turn them on with `image-cluster-ai collections update %s --faces on`."

/* ---- On and off ---- */

enum ica_status ica_collection_read_people(const struct ica_collection_command *command,
                                           const char *id, bool *is_on, struct ica_people *out,
                                           struct ica_error *err)
{
    struct ica_collection_queries *queries = NULL;
    enum ica_analysis_state state = ICA_ANALYSIS_OFF;
    enum ica_status status = ica_collections_query(command->tools.collections, id, &queries, err);
    status = status ? status : queries->ops->analysis_state(queries, ICA_FACES, &state, err);
    status = status || !out ? status : ica_collection_people_load(queries, false, out, err);
    ica_collection_queries_close(queries);
    *is_on = state != ICA_ANALYSIS_OFF;
    return status;
}

enum ica_status ica_collection_prepare_faces(const struct ica_collection_command *command,
                                             struct ica_error *err)
{
    enum ica_faces_switch wanted = command->settings->faces;
    enum ica_status status =
        wanted == ICA_FACES_KEEP ? ICA_OK : ica_collection_require_local(command, "--faces", err);
    return status || wanted != ICA_FACES_ON
               ? status
               : ica_person_groups_prepare(
                     ica_collections_config(command->tools.collections)->engine, true,
                     &ica_interrupt_monitor, err);
}

enum ica_status ica_collection_switch_faces(const struct ica_collection_command *command,
                                            const char *id, struct ica_error *err)
{
    if (command->settings->faces == ICA_FACES_KEEP) {
        return ICA_OK;
    }
    bool is_wanted = command->settings->faces == ICA_FACES_ON;
    bool is_on = false;
    enum ica_status status = ica_collection_read_people(command, id, &is_on, NULL, err);
    if (status || is_on == is_wanted) { /* people who are shared stay so */
        return status;
    }
    return ica_analysis_switch(command->tools.collections, id, ICA_FACES,
                               is_wanted ? ICA_ANALYSIS_PRIVATE : ICA_ANALYSIS_OFF, false, NULL,
                               err);
}

/* ---- Lists ---- */

struct view {
    const struct ica_collection_command *command;
    const struct ica_snapshot *snapshot;
    struct ica_people people;
    bool is_on;
};

/* "" if the face's image is newer than the snapshot. */
static const char *path_of(const struct view *view, size_t face)
{
    const struct ica_snapshot_images *images = view->snapshot->images;
    size_t i = ica_snapshot_find_image(view->snapshot,
                                       ica_annotation_image(view->people.faces.items[face].id));
    return i == SIZE_MAX ? "" : images->items[i].path;
}

/* Hidden people are listed with a mark, like hidden groups, so that they can be shown again. */
static bool is_listed(const struct ica_person *person)
{
    return person->is_hidden || !person->is_stranger;
}

static void append_person(struct ica_writer *out, const struct view *view,
                          const struct ica_person *person)
{
    const char *name = person->name ? person->name : "(no name yet)";
    ica_write(out, "%10lld %s %7zu  ", (long long)person->id, person->is_hidden ? "-" : " ",
              person->n_images);
    ica_write_cell(out, name, NAME_COLUMNS);
    ica_write_text(out, "  ");
    ica_write_line(out, path_of(view, person->cover), ICA_MAX_COLLECTION_PATH);
}

static enum ica_status print(const struct view *view, struct ica_error *err)
{
    struct ica_writer *text = ICA_OUTPUT(err);
    json_t *rows = json_array();
    if (view->is_on) {
        ica_write(text, "    person    images  %-*s  cover\n", NAME_COLUMNS, "name");
    } else {
        ica_write(text, FACES_ARE_OFF "\n", view->snapshot->collection.id);
    }
    for (size_t p = 0; p < view->people.n; p++) {
        const struct ica_person *person = &view->people.items[p];
        if (is_listed(person)) {
            append_person(text, view, person);
            ica_json_add(&rows, json_pack("{s:I, s:o, s:I, s:b, s:o}", "id", (json_int_t)person->id,
                                          "name", ica_json_text(person->name), "images",
                                          (json_int_t)person->n_images, "hidden", person->is_hidden,
                                          "cover", ica_json_text(path_of(view, person->cover))));
        }
    }
    return ica_listing_finish_document(
        view->command->settings, text,
        json_pack("{s:b, s:o}", "enabled", view->is_on, "people", rows), "people",
        "id,name,images,hidden,cover");
}

enum ica_status ica_collection_print_people(const struct ica_collection_command *command,
                                            const struct ica_snapshot *snapshot,
                                            struct ica_error *err)
{
    struct view view = {.command = command, .snapshot = snapshot};
    enum ica_status status = ica_collection_read_people(command, snapshot->collection.id,
                                                        &view.is_on, &view.people, err);
    status = status ? status : print(&view, err);
    ica_people_clear(&view.people);
    return status;
}

/* A collage can show someone twice. */
static enum ica_status list_images(const struct ica_people *people, int64_t id,
                                   struct ica_number_list *out, struct ica_error *err)
{
    const struct ica_person *person = ica_people_find(people, id);
    enum ica_status status = ICA_OK;
    for (size_t m = 0; m < person->n_faces && !status; m++) {
        int64_t image = ica_annotation_image(people->faces.items[person->faces[m]].id);
        bool is_repeated = out->n > 0 && out->items[out->n - 1] == image;
        status = is_repeated ? ICA_OK : ica_number_list_add(out, image, err);
    }
    return status;
}

/* ---- A folder per person ---- */

static enum ica_status regroup(const void *people, struct ica_collection_result *outline,
                               struct ica_error *err)
{
    struct ica_clustering *clustering = &outline->result.clustering;
    int64_t *numbers = ica_array_new(outline->result.n_images, sizeof *numbers);
    if (!numbers) {
        return ica_error_nomem(err, "the people");
    }
    for (size_t row = 0; row < outline->result.n_images; row++) {
        numbers[row] = outline->images[row]->number;
    }
    enum ica_status status = ica_person_groups_apply(&outline->result, people, numbers, err);
    free(numbers);
    /* The rest of the library was not asked for. */
    if (clustering->n_clusters > 0 &&
        clustering->clusters[clustering->n_clusters - 1].unclustered) {
        free(clustering->clusters[--clustering->n_clusters].members);
    }
    return status;
}

static enum ica_status fill_folders(const struct view *view, struct ica_error *err)
{
    enum ica_status status =
        ica_collection_fill_folders(view->command, false, regroup, &view->people, err);
    return status ? status : ica_collection_print_people(view->command, view->snapshot, err);
}

/* ---- Corrections ---- */

#define FIRST_OPERAND 3 /* after the collection, the action and the person */

static const struct action {
    const char *name;
    enum ica_decision_kind kind; /* unset: it only lists */
    const char *text;
    size_t min_operands;
    size_t max_operands;
    const char *takes;
} actions[] = {
    {"images", ICA_DECISION_UNSET, "", 0, 0, "a person"},
    {"name", ICA_DECISION_PERSON_NAME, "", 1, 1, "a person and a name"},
    {"merge", ICA_DECISION_PERSON_MERGE, "", 1, 1, "two people"},
    {"remove", ICA_DECISION_PERSON_REMOVE, "", 1, SIZE_MAX, "a person and images"},
    {"hide", ICA_DECISION_PERSON_HIDE, "yes", 0, 0, "a person"},
    {"unhide", ICA_DECISION_PERSON_HIDE, "", 0, 0, "a person"},
    {"cover", ICA_DECISION_PERSON_COVER, "", 1, 1, "a person and an image"},
};

/* Find a person by id or by unique name. */
static enum ica_status find_person(const struct ica_people *people, const char *name, int64_t *id,
                                   struct ica_error *err)
{
    uint64_t number = 0;
    size_t n = 0;
    if (ica_text_parse_uint(name, 1, INT64_MAX, &number) &&
        ica_people_find(people, (int64_t)number)) {
        *id = (int64_t)number;
        return ICA_OK;
    }
    for (size_t p = 0; p < people->n; p++) {
        if (people->items[p].name && strcmp(people->items[p].name, name) == 0) {
            *id = people->items[p].id;
            n++;
        }
    }
    return n == 1 ? ICA_OK : ica_collection_refuse_name("Person", name, n, "people", err);
}

static enum ica_status read_people_if_on(const struct ica_collection_command *command,
                                         const char *id, struct ica_people *out,
                                         struct ica_error *err)
{
    bool is_on = false;
    enum ica_status status = ica_collection_read_people(command, id, &is_on, out, err);
    return status || is_on ? status : ica_error_set(err, ICA_EINVALID, FACES_ARE_OFF, id);
}

enum ica_status ica_collection_person_images(const struct ica_collection_command *command,
                                             const char *id, const char *name,
                                             struct ica_number_list *out, struct ica_error *err)
{
    struct ica_people people = {0};
    int64_t person = 0;
    enum ica_status status = read_people_if_on(command, id, &people, err);
    status = status ? status : find_person(&people, name, &person, err);
    status = status ? status : list_images(&people, person, out, err);
    ica_people_clear(&people);
    return status;
}

/* Append the person's faces in the image at `path`. */
static enum ica_status add_faces(const struct view *view, int64_t person, const char *path,
                                 struct ica_number_list *out, struct ica_error *err)
{
    const struct ica_faces *faces = &view->people.faces;
    size_t image = ica_collection_find_image(view->snapshot, path);
    const struct ica_face_range range =
        image == SIZE_MAX ? (struct ica_face_range){0}
                          : ica_faces_of_image(faces, view->snapshot->images->numbers[image]);
    size_t n_before = out->n;
    enum ica_status status = ICA_OK;
    for (size_t i = range.first; i < range.end && !status; i++) {
        const struct ica_person *owner = ica_people_of_face(&view->people, i);
        status = owner && owner->id == person ? ica_number_list_add(out, faces->items[i].id, err)
                                              : ICA_OK;
    }
    return status || out->n > n_before
               ? status
               : ica_error_set(err, ICA_ENOTFOUND,
                               "Image %.200s not found among this person's. Use its path relative "
                               "to the collection's folder.",
                               path);
}

/* A single face is not listed, so the user needs its number to say who it is instead. */
static void report_removed(const struct view *view, const struct ica_number_list *faces)
{
    for (size_t i = 0; i < faces->n && !view->command->settings->quiet; i++) {
        int64_t person = ICA_DETACHED_CLUSTER + faces->items[i];
        ica_complain("the face in %s is now person %lld, whom you can name or merge",
                     path_of(view, ica_faces_find(&view->people.faces, faces->items[i])),
                     (long long)person);
    }
}

static enum ica_status correct(const struct view *view, const struct action *action, int64_t person,
                               struct ica_error *err)
{
    const struct ica_collection_command *command = view->command;
    struct ica_collection_client *client = command->tools.client;
    struct ica_number_list faces = {0};
    int64_t other = 0;
    struct ica_edit edit = {
        .kind = action->kind, .group = person, .groups = &other, .text = action->text};
    enum ica_status status = ICA_OK;
    for (size_t i = FIRST_OPERAND; i < command->n_arguments && !status; i++) {
        if (edit.kind == ICA_DECISION_PERSON_NAME) {
            edit.text = command->arguments[i];
        } else if (edit.kind == ICA_DECISION_PERSON_MERGE) {
            edit.n_groups = 1;
            status = find_person(&view->people, command->arguments[i], &other, err);
        } else {
            status = add_faces(view, person, command->arguments[i], &faces, err);
        }
    }
    edit.images = faces.items;
    edit.n_images = faces.n;
    status = status ? status
                    : client->ops->edit(client, view->snapshot->collection.id,
                                        view->snapshot->collection.revision, &edit, err);
    if (!status && edit.kind == ICA_DECISION_PERSON_REMOVE) {
        report_removed(view, &faces);
    }
    free(faces.items);
    return status ? status : ica_collection_print_people(command, view->snapshot, err);
}

static enum ica_status act(const struct view *view, struct ica_error *err)
{
    char *const *arguments = view->command->arguments;
    size_t n = view->command->n_arguments;
    const struct action *action = NULL;
    for (size_t i = 0; i < ICA_ARRAY_LEN(actions); i++) {
        action = strcmp(actions[i].name, arguments[1]) == 0 ? &actions[i] : action;
    }
    if (!action) {
        return ica_error_set(
            err, ICA_EINVALID,
            "Unknown action \"%.40s\". `image-cluster-ai collections people --help` lists them.",
            arguments[1]);
    }
    if (n < FIRST_OPERAND + action->min_operands || n - FIRST_OPERAND > action->max_operands) {
        return ica_error_set(err, ICA_EINVALID, "The action %s takes %s.", action->name,
                             action->takes);
    }
    int64_t person = 0;
    enum ica_status status = find_person(&view->people, arguments[2], &person, err);
    if (status || action->kind) {
        return status ? status : correct(view, action, person, err);
    }
    struct ica_number_list images = {0};
    status = list_images(&view->people, person, &images, err);
    status = status ? status : ica_collection_print_paths(view->command, &images, err);
    free(images.items);
    return status;
}

static enum ica_status list_exported(const struct ica_collection_command *command,
                                     struct ica_number_list *out, struct ica_error *err)
{
    struct ica_people people = {0};
    enum ica_status status =
        read_people_if_on(command, command->snapshot->collection.id, &people, err);
    for (size_t p = 0; p < people.n && !status; p++) {
        const struct ica_person *person = &people.items[p];
        status = person->is_hidden || person->is_stranger
                     ? ICA_OK
                     : list_images(&people, person->id, out, err);
    }
    ica_people_clear(&people);
    return status;
}

enum ica_status ica_collections_people_verb(struct ica_collection_command *command,
                                            struct ica_error *err)
{
    bool copies = *ica_folders_wanted(command->settings, NULL).path != 0;
    bool acts = command->n_arguments > 1;
    if (*command->settings->move_to) {
        return ica_error_set(err, ICA_EINVALID,
                             "--move-to cannot sort by person, as a photo can show several. Use "
                             "--copy-to or --link-to.");
    }
    if (copies && acts) {
        return ica_error_set(err, ICA_EINVALID,
                             "--copy-to and --link-to export all people, and take no action.");
    }
    enum ica_status status = ica_collection_load_argument(command, err);
    status = status || !copies ? status : ica_export_check(command, list_exported, err);
    if (status || !(copies || acts)) {
        return status ? status : ica_collection_print_people(command, command->snapshot, err);
    }
    struct view view = {.command = command, .snapshot = command->snapshot};
    status = read_people_if_on(command, command->snapshot->collection.id, &view.people, err);
    status = status ? status : (acts ? act : fill_folders)(&view, err);
    ica_people_clear(&view.people);
    return status;
}
