/* SPDX-License-Identifier: Apache-2.0 */
/* The contract of the collection store port. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "support/sql/test_stores.h"
#include "support/test_threads.h"

#define ID    "0123456789abcdef"
#define OTHER "fedcba9876543210"
#define DIM   4
#define HASH  "f12d555a67abdd17e79111a2ec13c8b1a34af75595bc405391a46c65c1d71086"

static const struct ica_model model = {
    .name = "m", .version = "1", .weights_sha256 = "w", .dim = DIM, .n_classes = 2};

struct fixture {
    char folder[64];
    char path[80];
    struct ica_collection_store *store;
    struct ica_error err;
};

static void open_store(struct fixture *f)
{
    f->store = test_collection_store_open(f->path);
}

/* Reopen the store, so that later reads come from its persistent data. */
static void open_again(struct fixture *f)
{
    ica_collection_store_destroy(f->store);
    open_store(f);
}

static const struct ica_grouping first_grouping = {
    .id = 1, .name = "", .settings = "strategy=auto", .reason = "", .is_due = true};

static enum ica_status create(struct fixture *f, const char *id, const char *folder)
{
    struct ica_collection collection = {.name = "Family", .created_s = 1700000000};
    (void)snprintf(collection.id, sizeof collection.id, "%s", id);
    (void)snprintf(collection.folder, sizeof collection.folder, "%s", folder);
    return f->store->ops->create(f->store, &collection, &first_grouping, &f->err);
}

static int set_up(void **state)
{
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    (void)snprintf(f->folder, sizeof f->folder, "/tmp/ica-store-XXXXXX");
    assert_non_null(mkdtemp(f->folder));
    (void)snprintf(f->path, sizeof f->path, "%s/store.db", f->folder);
    open_store(f);
    assert_int_equal(create(f, ID, ""), ICA_OK);
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    char command[100];
    ica_collection_store_destroy(f->store);
    (void)snprintf(command, sizeof command, "rm -r %s", f->folder);
    assert_int_equal(system(command), 0);
    free(f);
    return 0;
}

static void change(struct fixture *f, const struct ica_collection_change *wanted)
{
    if (f->store->ops->change(f->store, ID, 0, wanted, NULL, &f->err)) {
        fail_msg("%s", f->err.text);
    }
}

static enum ica_status take_head(void *context, const struct ica_collection *collection,
                                 struct ica_error *err)
{
    (void)err;
    *(struct ica_collection *)context = *collection;
    return ICA_OK;
}

static struct ica_collection head(struct fixture *f, const char *id)
{
    struct ica_collection found = {0};
    assert_int_equal(f->store->ops->list(f->store, id, take_head, &found, &f->err), ICA_OK);
    return found;
}

/* ---- Recording visitors ---------------------------------------------------------------------- */

struct notes {
    char text[2000];
};

__attribute__((format(printf, 2, 3))) static enum ica_status note(struct notes *notes,
                                                                  const char *format, ...)
{
    size_t used = strlen(notes->text);
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(notes->text + used, sizeof notes->text - used, format, arguments);
    va_end(arguments);
    return ICA_OK;
}

static enum ica_status note_collection(void *context, const struct ica_collection *collection,
                                       struct ica_error *err)
{
    (void)err;
    return note(context, "%s %s;", collection->id, collection->folder);
}

static enum ica_status note_image(void *context, const struct ica_collection_image *image,
                                  struct ica_error *err)
{
    (void)err;
    return note(context, "%lld %s %s%s%s;", (long long)image->number, image->path,
                image->problem ? image->problem : "good", image->is_embedded ? " seen" : "",
                image->is_gone ? " gone" : "");
}

static enum ica_status note_features(void *context, int64_t image,
                                     const struct ica_image_features *features,
                                     struct ica_error *err)
{
    (void)err;
    return note(context, "%lld %zu %g %g;", (long long)image, features->n_numbers,
                features->numbers[0], features->numbers[DIM]);
}

static enum ica_status note_vector(void *context, int64_t image, const float *vector,
                                   struct ica_error *err)
{
    (void)err;
    return note(context, "%lld %g;", (long long)image, vector[DIM - 1]);
}

static enum ica_status note_grouping(void *context, const struct ica_grouping *grouping,
                                     struct ica_error *err)
{
    (void)err;
    (void)note(context, "%lld %s %s%s", (long long)grouping->id, grouping->name, grouping->settings,
               grouping->is_due ? " due" : "");
    for (size_t i = 0; i < grouping->n_assignments; i++) {
        (void)note(context, " %lld>%lld.%u", (long long)grouping->assignments[i].image,
                   (long long)grouping->assignments[i].group, grouping->assignments[i].position);
    }
    for (size_t i = 0; i < grouping->n_texts; i++) {
        (void)note(context, " %lld=%s", (long long)grouping->texts[i].group,
                   grouping->texts[i].text);
    }
    for (size_t i = 0; i < grouping->n_drafts; i++) {
        const struct ica_class_draft *draft = &grouping->drafts[i];
        (void)note(context, " %lld%c%lld", (long long)draft->image, draft->is_confirmed ? '!' : '?',
                   (long long)draft->group);
    }
    if (grouping->answers_stamp) {
        (void)note(context, " #%lld", (long long)grouping->answers_stamp);
    }
    return note(context, ";");
}

static enum ica_status note_decision(void *context, const struct ica_decision *decision,
                                     struct ica_error *err)
{
    (void)err;
    (void)note(context, "%lld %s %s%s%s", (long long)decision->number,
               ica_choice_name(ica_decision_kinds, (int)decision->kind), decision->text,
               decision->is_undone ? " undone" : "", decision->is_past ? " past" : "");
    for (size_t i = 0; i < decision->n_images; i++) {
        (void)note(context, " %lld", (long long)decision->images[i]);
    }
    for (size_t i = 0; i < decision->n_groups; i++) {
        (void)note(context, " +%lld", (long long)decision->groups[i]);
    }
    return note(context, ";");
}

static enum ica_status note_place(void *context, const struct ica_map_place *place,
                                  struct ica_error *err)
{
    (void)err;
    return note(context, "%lld %g %g;", (long long)place->image, place->x, place->y);
}

static void assert_images(struct fixture *f, const struct ica_model *of, const char *expected)
{
    struct notes notes = {0};
    assert_int_equal(f->store->ops->images(f->store, ID, of, note_image, &notes, &f->err), ICA_OK);
    assert_string_equal(notes.text, expected);
}

static void assert_features(struct fixture *f, const struct ica_model *of, const int64_t which[],
                            size_t n, const char *expected)
{
    struct notes notes = {0};
    assert_int_equal(
        f->store->ops->features(f->store, ID, of, which, n, note_features, &notes, &f->err),
        ICA_OK);
    assert_string_equal(notes.text, expected);
}

static void assert_vectors(struct fixture *f, const char *expected)
{
    struct notes notes = {0};
    assert_int_equal(f->store->vectors->ops->scan(f->store->vectors, ID, &model, NULL, 0,
                                                  note_vector, &notes, &f->err),
                     ICA_OK);
    assert_string_equal(notes.text, expected);
}

static struct ica_collection_reader *open_reader(struct fixture *f)
{
    struct ica_collection_queries *queries;
    assert_int_equal(f->store->ops->query(f->store, ID, &queries, &f->err), ICA_OK);
    return &queries->reader;
}

static void assert_groupings(struct fixture *f, const char *expected)
{
    struct notes notes = {0};
    struct ica_collection_reader *reader = open_reader(f);
    assert_int_equal(reader->ops->groupings(reader, note_grouping, &notes, &f->err), ICA_OK);
    reader->ops->close(reader);
    assert_string_equal(notes.text, expected);
}

static void assert_decisions(struct fixture *f, const char *expected)
{
    struct notes notes = {0};
    struct ica_collection_reader *reader = open_reader(f);
    assert_int_equal(reader->ops->decisions(reader, note_decision, &notes, &f->err), ICA_OK);
    reader->ops->close(reader);
    assert_string_equal(notes.text, expected);
}

static void assert_preview(struct fixture *f, int64_t image, const char *expected)
{
    struct ica_buffer jpeg;
    ica_buffer_init(&jpeg, 100);
    assert_int_equal(f->store->ops->preview(f->store, ID, image, &jpeg, &f->err), ICA_OK);
    assert_string_equal(ica_buffer_text(&jpeg), expected);
    ica_buffer_clear(&jpeg);
}

/* ---- Images ---------------------------------------------------------------------------------- */

static struct ica_image_entry entry(int64_t number, const char *path)
{
    return (struct ica_image_entry){
        .image = {.number = number,
                  .path = path,
                  .sha256 = HASH,
                  .info = {.format = "png", .orientation = ICA_ORIENTATION_UPRIGHT},
                  .tags = ""},
        .is_new = true,
    };
}

/* Store images 1 to 3; the last two have embeddings. */
static void put_images(struct fixture *f)
{
    float numbers[2][DIM + 2] = {{2, 0, 0, 20, 0.5F, 0.5F}, {3, 0, 0, 30, 1, 0}};
    struct ica_image_features features[2] = {{.n_numbers = DIM + 2, .numbers = numbers[0]},
                                             {.n_numbers = DIM + 2, .numbers = numbers[1]}};
    struct ica_buffer preview;
    ica_buffer_init(&preview, 10);
    assert_int_equal(ica_buffer_append_text(&preview, "jpeg", &f->err), ICA_OK);
    struct ica_image_entry entries[] = {entry(1, "a\xe9"), entry(2, "b"), entry(3, "c")};
    for (size_t i = 0; i < 2; i++) {
        entries[i + 1].features = &features[i];
        entries[i + 1].image.is_embedded = true;
    }
    entries[2].preview = &preview;
    change(f, &(struct ica_collection_change){
                  .model = &model, .images = entries, .n_images = 3, .next_image = 4});
    ica_buffer_clear(&preview);
}

static void test_no_analyser_for_a_missing_collection(void **state)
{
    struct fixture *f = *state;
    struct ica_annotation_store *store = f->store->annotations;
    const struct ica_analyser analyser = {.name = ICA_TEXT_ANALYSER, .version = "1"};
    const struct ica_analysis missing = {"0000000000000000", &analyser};
    assert_int_equal(store->ops->set_state(store, missing, ICA_ANALYSIS_SELECTIVE, &f->err),
                     ICA_ENOTFOUND);
}

static void test_images(void **state)
{
    struct fixture *f = *state;
    struct ica_model newer = model;
    struct ica_model wider = model;
    (void)snprintf(newer.version, sizeof newer.version, "2");
    wider.n_classes = 3;
    put_images(f);
    open_again(f);
    assert_images(f, &model, "1 a\xe9 good;2 b good seen;3 c good seen;");
    assert_images(f, &newer, "1 a\xe9 good;2 b good;3 c good;");
    assert_images(f, NULL, "1 a\xe9 good;2 b good seen;3 c good seen;");
    assert_features(f, &model, NULL, 0, "2 6 2 0.5;3 6 3 1;");
    assert_features(f, &model, (const int64_t[]){1, 3, 9}, 3, "3 6 3 1;");
    assert_features(f, &newer, NULL, 0, "");
    assert_features(f, &wider, NULL, 0, "");
    assert_vectors(f, "2 20;3 30;");
    assert_preview(f, 3, "jpeg");
    assert_preview(f, 2, "");
    assert_int_equal(head(f, ID).n_images, 3);
    assert_int_equal(head(f, ID).next_image, 4);
}

static void test_images_are_replaced(void **state)
{
    struct fixture *f = *state;
    put_images(f);
    struct ica_image_entry entries[] = {entry(2, "moved"), entry(3, "c"), entry(1, "a")};
    entries[0].is_new = entries[1].is_new = entries[2].is_new = false;
    entries[0].image.is_embedded = true; /* The embedding is kept. */
    entries[1].image.problem = "cut";
    entries[2].image.is_gone = true;
    change(f, &(struct ica_collection_change){.images = entries, .n_images = 3});
    open_again(f);
    assert_images(f, &model, "1 a good gone;2 moved good seen;3 c cut;");
    assert_vectors(f, "2 20;");
    assert_int_equal(head(f, ID).n_images, 2);
    change(f, &(struct ica_collection_change){.gone = (const int64_t[]){2, 1}, .n_gone = 2});
    assert_images(f, &model, "3 c cut;");
    assert_vectors(f, "");
    assert_int_equal(head(f, ID).next_image, 4);
}

static enum ica_status take_image(void *context, const struct ica_collection_image *image,
                                  struct ica_error *err)
{
    const struct ica_image_info *info = &image->info;
    (void)err;
    return note(context, "%s %llu %lld %s %ux%u %u %s %s %g %g %d %s %g %s %x %s %d", image->sha256,
                (unsigned long long)image->size_bytes, (long long)image->mtime_ns, info->format,
                info->width, info->height, info->orientation, info->taken_at, info->facts.camera,
                info->facts.latitude, info->facts.longitude, info->facts.rating, image->notes,
                image->sharpness, image->tags, image->colours, image->sidecar.sha256,
                image->sidecar.naming);
}

static void test_facts(void **state)
{
    struct fixture *f = *state;
    struct ica_image_entry photo = entry(7, "x");
    struct notes notes = {0};
    photo.image.size_bytes = 5;
    photo.image.mtime_ns = 6;
    photo.image.notes = "Sea\nAnna\n";
    photo.image.sharpness = 0.25;
    photo.image.tags = "dog, outdoors";
    photo.image.colours = 0x402;
    photo.image.sidecar = (struct ica_sent_sidecar){"5c", ICA_SIDECAR_OF_NAME};
    photo.image.info.width = 8;
    photo.image.info.height = 9;
    photo.image.info.orientation = 6;
    (void)snprintf(photo.image.info.taken_at, ICA_TAKEN_AT_SIZE, "2024:05:01 10:20:30");
    photo.image.info.facts = (struct ica_photo_facts){
        .camera = "Canon", .has_place = true, .latitude = -1.5, .longitude = 2, .rating = 3};
    change(f, &(struct ica_collection_change){.images = &photo, .n_images = 1});
    open_again(f);
    assert_int_equal(f->store->ops->images(f->store, ID, NULL, take_image, &notes, &f->err),
                     ICA_OK);
    assert_string_equal(notes.text, HASH " 5 6 png 8x9 6 2024:05:01 10:20:30 Canon -1.5 2 3 "
                                         "Sea\nAnna\n 0.25 dog, outdoors 402 5c 1");
}

/* ---- Collections, groupings, decisions ------------------------------------------------------- */

static void test_collections(void **state)
{
    struct fixture *f = *state;
    struct notes notes = {0};
    assert_int_equal(create(f, OTHER, "/photos"), ICA_OK);
    assert_int_equal(create(f, ID, "/elsewhere"), ICA_EINVALID);
    assert_int_equal(create(f, "00000000000000aa", "/photos"), ICA_EINVALID);
    open_again(f);
    assert_int_equal(f->store->ops->list(f->store, NULL, note_collection, &notes, &f->err), ICA_OK);
    assert_string_equal(notes.text, ID " ;" OTHER " /photos;");
    assert_int_equal(head(f, ID).revision, 1);
    assert_groupings(f, "1  strategy=auto due;");
    put_images(f);
    assert_int_equal(f->store->ops->remove(f->store, ID, &f->err), ICA_OK);
    assert_int_equal(f->store->ops->remove(f->store, ID, &f->err), ICA_ENOTFOUND);
    assert_images(f, NULL, "");
    assert_vectors(f, "");
    struct ica_collection_queries *queries;
    assert_int_equal(f->store->ops->query(f->store, ID, &queries, &f->err), ICA_ENOTFOUND);
    assert_string_equal(head(f, ID).id, "");
    assert_string_equal(head(f, OTHER).folder, "/photos");
    const struct ica_collection_change none = {0};
    assert_int_equal(f->store->ops->change(f->store, ID, 0, &none, NULL, &f->err), ICA_ENOTFOUND);
}

static void test_groupings(void **state)
{
    struct fixture *f = *state;
    const struct ica_assignment assignments[] = {{1, 5, 0}, {2, ICA_NO_CLUSTER, 1}};
    const struct ica_group_text texts[] = {{.group = 5, .text = "dogs", .score = 0.5}};
    struct ica_grouping grouping = {.id = 2,
                                    .name = "fine",
                                    .settings = "clusters=9",
                                    .reason = "why",
                                    .assignments = assignments,
                                    .n_assignments = 2,
                                    .texts = texts,
                                    .n_texts = 1};
    change(f, &(struct ica_collection_change){.grouping = &grouping, .next_group = 6});
    open_again(f);
    assert_groupings(f, "1  strategy=auto due;2 fine clusters=9 1>5.0 2>-1.4294967295 5=dogs;");
    assert_int_equal(head(f, ID).next_group, 6);
    grouping.n_assignments = 1;
    grouping.n_texts = 0;
    grouping.drafts = (const struct ica_class_draft[]){{1, 4, true}, {2, ICA_NO_CLUSTER, false}};
    grouping.n_drafts = 2;
    grouping.answers_stamp = -5000000000;
    change(f, &(struct ica_collection_change){.grouping = &grouping, .next_group = 3});
    assert_int_equal(head(f, ID).next_group, 6); /* no number is used twice */
    change(f, &(struct ica_collection_change){.removed_grouping = 1});
    assert_groupings(f, "2 fine clusters=9 1>5.0 1!4 2?-1 #-5000000000;");
}

static void test_map(void **state)
{
    struct fixture *f = *state;
    const struct ica_map_place map[] = {{1, 0.5, -1}, {4, 0, 0.25}};
    struct notes notes = {0};
    change(f, &(struct ica_collection_change){.map = map, .n_map = 2});
    change(f, &(struct ica_collection_change){.name = "Other"});
    open_again(f);
    assert_int_equal(f->store->ops->map(f->store, ID, note_place, &notes, &f->err), ICA_OK);
    assert_string_equal(notes.text, "1 0.5 -1;4 0 0.25;");
}

static void test_decisions(void **state)
{
    struct fixture *f = *state;
    const int64_t images[] = {2, 3};
    struct ica_decision decisions[] = {
        {.number = 1, .kind = ICA_DECISION_NAME, .text = "Anna"},
        {.number = 2, .kind = ICA_DECISION_GATHER, .images = images, .n_images = 2, .text = ""},
    };
    decisions[1].groups = (const int64_t[]){7, 8};
    decisions[1].n_groups = 2;
    change(f, &(struct ica_collection_change){.decision = &decisions[0]});
    change(f, &(struct ica_collection_change){.decision = &decisions[1]});
    change(f, &(struct ica_collection_change){.toggled_decision = 2});
    open_again(f);
    assert_decisions(f, "1 name Anna;2 gather  undone 2 3 +7 +8;");
    decisions[0].number = 3;
    change(f, &(struct ica_collection_change){.decision = decisions});
    open_again(f);
    assert_decisions(f, "1 name Anna;2 gather  undone past 2 3 +7 +8;3 name Anna;");
}

/* ---- Changes as a whole ---------------------------------------------------------------------- */

static void test_all_or_nothing(void **state)
{
    struct fixture *f = *state;
    put_images(f);
    struct ica_collection before = head(f, ID);
    struct ica_image_entry entries[] = {entry(4, "new"), entry(2, "taken")};
    const struct ica_collection_change wrong = {
        .name = "Other", .images = entries, .n_images = 2, .next_image = 9};
    const struct ica_collection_change right = {.name = "Other"};
    int64_t now;
    assert_int_equal(f->store->ops->change(f->store, ID, 0, &wrong, &now, &f->err), ICA_ECONFLICT);
    assert_images(f, &model, "1 a\xe9 good;2 b good seen;3 c good seen;");
    assert_string_equal(head(f, ID).name, "Family");
    assert_int_equal(head(f, ID).next_image, before.next_image);
    assert_int_equal(head(f, ID).revision, before.revision);
    assert_int_equal(
        f->store->ops->change(f->store, ID, before.revision - 1, &right, &now, &f->err),
        ICA_ECONFLICT);
    assert_int_equal(f->store->ops->change(f->store, ID, before.revision, &right, &now, &f->err),
                     ICA_OK);
    assert_int_equal(now, before.revision + 1);
    assert_string_equal(head(f, ID).name, "Other");
}

/* Assert which parts the last revision changed (images, groupings, decisions), and whether
 * unannounced changes are pending. */
static void assert_changed(struct fixture *f, const char *expected)
{
    struct ica_collection now = head(f, ID);
    char parts[5];
    (void)snprintf(parts, sizeof parts, "%c%c%c%c", now.images_revision == now.revision ? 'i' : '-',
                   now.groupings_revision == now.revision ? 'g' : '-',
                   now.decisions_revision == now.revision ? 'd' : '-', now.has_news ? 'n' : '-');
    assert_string_equal(parts, expected);
}

static void test_revisions(void **state)
{
    struct fixture *f = *state;
    struct ica_image_entry photo = entry(9, "x");
    const struct ica_decision decision = {.number = 1, .kind = ICA_DECISION_NAME, .text = "A"};
    assert_changed(f, "igd-");
    put_images(f);
    assert_changed(f, "i---");
    change(f, &(struct ica_collection_change){.images = &photo, .n_images = 1, .is_quiet = true});
    assert_changed(f, "i--n"); /* Up-to-date clients need not reload. */
    change(f, &(struct ica_collection_change){.grouping = &first_grouping});
    assert_changed(f, "-g-n");
    change(f, &(struct ica_collection_change){.decision = &decision});
    assert_changed(f, "--dn");
    open_again(f);
    change(f, &(struct ica_collection_change){.ends_quiet = true});
    assert_changed(f, "i---");
}

static void test_uses(void **state)
{
    struct fixture *f = *state;
    static const char unknown[] =
        "0000000000000000000000000000000000000000000000000000000000000000";
    const struct ica_image_entry photo = entry(1, "x");
    bool used = true;
    assert_int_equal(create(f, OTHER, "/photos"), ICA_OK);
    assert_int_equal(
        f->store->ops->change(f->store, OTHER, 0,
                              &(struct ica_collection_change){.images = &photo, .n_images = 1},
                              NULL, &f->err),
        ICA_OK);
    assert_int_equal(f->store->ops->uses(f->store, HASH, &used, &f->err), ICA_OK);
    assert_false(used); /* a folder has its own */
    put_images(f);
    assert_int_equal(f->store->ops->uses(f->store, HASH, &used, &f->err), ICA_OK);
    assert_true(used);
    assert_int_equal(f->store->ops->uses(f->store, unknown, &used, &f->err), ICA_OK);
    assert_false(used);
    struct ica_image_entry with_sidecar = entry(9, "y");
    memcpy(with_sidecar.image.sidecar.sha256, unknown, sizeof unknown);
    change(f, &(struct ica_collection_change){.images = &with_sidecar, .n_images = 1});
    assert_int_equal(f->store->ops->uses(f->store, unknown, &used, &f->err), ICA_OK);
    assert_true(used);
}

/* ---- Several at once ------------------------------------------------------------------------- */

#define N_WRITERS 4
#define N_IMAGES  12 /* per writer */

/* Add images as one of several writers: read, try to write, and retry on conflict. */
static void write_images(void *context, size_t writer)
{
    struct fixture *f = context;
    struct ica_collection_store *store = f->store;
    for (size_t i = 0; i < N_IMAGES; i++) {
        enum ica_status status = ICA_ECONFLICT;
        while (status == ICA_ECONFLICT) {
            struct ica_collection now = {0};
            assert_int_equal(store->ops->list(store, ID, take_head, &now, NULL), ICA_OK);
            const struct ica_image_entry photo = entry(now.next_image, writer % 2 ? "odd" : "even");
            status = store->ops->change(
                store, ID, now.revision,
                &(struct ica_collection_change){
                    .images = &photo, .n_images = 1, .next_image = now.next_image + 1},
                NULL, NULL);
        }
        assert_int_equal(status, ICA_OK);
    }
}

static void test_writers(void **state)
{
    struct fixture *f = *state;
    struct ica_parallel threads = test_threads(N_WRITERS);
    threads.run(&threads, N_WRITERS, write_images, f);
    assert_int_equal(head(f, ID).n_images, N_WRITERS * N_IMAGES);
    assert_int_equal(head(f, ID).next_image, N_WRITERS * N_IMAGES + 1);
}

static void grant(struct fixture *f, const char *key, enum ica_role role)
{
    struct ica_grant wanted = {.role = role};
    (void)snprintf(wanted.key, sizeof wanted.key, "%s", key);
    change(f, &(struct ica_collection_change){.grant = &wanted});
}

static void test_grants(void **state)
{
    struct fixture *f = *state;
    grant(f, "a", ICA_ROLE_WRITE);
    grant(f, "a", ICA_ROLE_READ);
    grant(f, "b", ICA_ROLE_WRITE);
    grant(f, "b", ICA_ROLE_OWNER);
    grant(f, "c", ICA_ROLE_READ);
    grant(f, "c", ICA_ROLE_VIEW);
    const struct ica_collection viewed = head(f, ID);
    assert_int_equal(ica_grants_role(&viewed.grants, "c"), ICA_ROLE_VIEW);
    grant(f, "c", ICA_ROLE_NONE);
    open_again(f);
    const struct ica_collection now = head(f, ID);
    assert_string_equal(now.owner, "b");
    assert_int_equal(now.grants.n, 1);
    assert_int_equal(ica_grants_role(&now.grants, "a"), ICA_ROLE_READ);
    for (int i = 1; i < ICA_MAX_GRANTS; i++) {
        grant(f, (const char[]){'k', (char)('0' + i), 0}, ICA_ROLE_READ);
    }
    const struct ica_collection_change more = {
        .grant = &(struct ica_grant){.key = "z", .role = ICA_ROLE_READ}};
    assert_int_equal(f->store->ops->change(f->store, ID, 0, &more, NULL, NULL), ICA_EINVALID);
    grant(f, "a", ICA_ROLE_WRITE);
}

#define STORE_TEST(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORE_TEST(test_no_analyser_for_a_missing_collection),
        STORE_TEST(test_images),
        STORE_TEST(test_images_are_replaced),
        STORE_TEST(test_facts),
        STORE_TEST(test_collections),
        STORE_TEST(test_groupings),
        STORE_TEST(test_map),
        STORE_TEST(test_decisions),
        STORE_TEST(test_all_or_nothing),
        STORE_TEST(test_revisions),
        STORE_TEST(test_uses),
        STORE_TEST(test_writers),
        STORE_TEST(test_grants),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
