/* SPDX-License-Identifier: Apache-2.0 */
/* Collections from files to groups and decisions, on a real store and real folders; pictures are of
 * one colour (memory_decoder.h). */
#include "support/cmocka_all.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "adapters/codecs/jpeg/jpeg_codec.h"
#include "adapters/stores/blob_folder/blob_folder.h"
#include "adapters/system/folder/walked_folder.h"
#include "adapters/system/system_clock/system_clock.h"
#include "application/collections/update/collection_update.h"
#include "application/jobs/maintenance.h"
#include "application/media/media_file.h"
#include "base/outside_links.h"
#include "support/memory_decoder.h"
#include "support/memory_embedder.h"
#include "support/serial_executor.h"
#include "support/sql/test_stores.h"

#define SIDE     8
#define MAX_FILE 1024

struct fixture {
    char folder[64];
    char photos[80];
    struct ica_engine engine;
    struct ica_collections_config config;
    struct ica_collections *collections;
    struct ica_collection_summary summary;
    struct ica_error err;
};

static enum ica_status open_folder(void *context, const char *path, struct ica_image_folder **out,
                                   struct ica_error *err)
{
    static const struct ica_walked_folder_options options = {.recursive = true,
                                                             .max_file_bytes = MAX_FILE};
    (void)context;
    return ica_walked_folder_open(out, path, &options, err);
}

static void open_collections(struct fixture *f)
{
    char path[100];
    (void)snprintf(path, sizeof path, "%s/store.db", f->folder);
    f->config.store = test_collection_store_open(path);
    (void)snprintf(path, sizeof path, "%s/files", f->folder);
    assert_int_equal(ica_blob_folder_open(&f->config.blobs, path, &f->err), ICA_OK);
    assert_int_equal(ica_collections_open(&f->collections, &f->config, &f->err), ICA_OK);
}

static void close_collections(struct fixture *f)
{
    ica_collections_close(f->collections);
    f->config.store->ops->destroy(f->config.store);
    ica_blob_store_destroy(f->config.blobs);
}

static int set_up(void **state)
{
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    (void)snprintf(f->folder, sizeof f->folder, "/tmp/ica-collections-XXXXXX");
    assert_non_null(mkdtemp(f->folder));
    (void)snprintf(f->photos, sizeof f->photos, "%s/photos", f->folder);
    assert_int_equal(mkdir(f->photos, 0700), 0);
    f->engine.clock = &ica_system_clock;
    f->engine.encoder = &ica_jpeg_encoder;
    assert_int_equal(ica_serial_executor_open(&f->engine.executor, NULL), ICA_OK);
    assert_int_equal(ica_memory_decoder_open(&f->engine.decoder, NULL), ICA_OK);
    assert_int_equal(ica_memory_embedder_open(&f->engine.embedder, SIDE, NULL), ICA_OK);
    f->config = (struct ica_collections_config){.engine = &f->engine,
                                                .grouping = ica_grouping_options_default(),
                                                .max_file_bytes = MAX_FILE,
                                                .open_folder = open_folder};
    f->config.grouping.describer = ICA_NO_DESCRIBER;
    f->config.grouping.clustering.strategy = ICA_STRATEGY_POC;
    open_collections(f);
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    char command[100];
    close_collections(f);
    ica_executor_destroy(f->engine.executor);
    ica_embedder_destroy(f->engine.embedder);
    ica_decoder_destroy(f->engine.decoder);
    (void)snprintf(command, sizeof command, "rm -r %s", f->folder);
    assert_int_equal(system(command), 0);
    free(f);
    return 0;
}

static void write_photo(const struct fixture *f, const char *name, const char *content)
{
    char path[200];
    (void)snprintf(path, sizeof path, "%s/%s", f->photos, name);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs(content, file) >= 0);
    assert_int_equal(fclose(file), 0);
}

static void update(struct fixture *f, const char *id)
{
    enum ica_status status = ica_collection_update(f->collections, NULL, NULL, id, ICA_UPDATE_USUAL,
                                                   NULL, &f->summary, &f->err);
    if (status) {
        fail_msg("%s", f->err.text);
    }
}

static struct ica_snapshot *look(struct fixture *f, const char *id)
{
    struct ica_snapshot *snapshot;
    assert_int_equal(ica_collections_snapshot(f->collections, id, &snapshot, &f->err), ICA_OK);
    return snapshot;
}

/* The group of the image at that path in the first grouping. */
static int64_t group_of(const struct ica_snapshot *snapshot, const char *path)
{
    for (size_t i = 0; i < snapshot->images->n; i++) {
        if (strcmp(snapshot->images->items[i].path, path) == 0) {
            return snapshot->groups[0].groups[i];
        }
    }
    fail_msg("there is no %s", path);
    return ICA_NO_CLUSTER;
}

static struct ica_collection make_folder_collection(struct fixture *f)
{
    struct ica_collection collection;
    write_photo(f, "r1.jpg", "rgb 250 0 0");
    write_photo(f, "r2.jpg", "rgb 240 2 0");
    write_photo(f, "b1.jpg", "rgb 0 0 250");
    write_photo(f, "b2.jpg", "rgb 0 3 240");
    write_photo(f, "notes.txt", "hello");
    write_photo(f, "bad.jpg", "rgb 1 2");
    assert_int_equal(
        ica_collections_create(f->collections, "Family", f->photos, "", "", &collection, &f->err),
        ICA_OK);
    update(f, collection.id);
    return collection;
}

static void test_folder(void **state)
{
    struct fixture *f = *state;
    struct ica_collection collection = make_folder_collection(f);
    assert_int_equal(f->summary.n_seen, 4);
    assert_int_equal(f->summary.n_failed, 1);
    struct ica_snapshot *snapshot = look(f, collection.id);
    assert_int_equal(snapshot->images->n, 5); /* The note is not an image. */
    assert_int_equal(snapshot->groups[0].n_groups, 2);
    assert_int_equal(group_of(snapshot, "r1.jpg"), group_of(snapshot, "r2.jpg"));
    assert_int_not_equal(group_of(snapshot, "r1.jpg"), group_of(snapshot, "b1.jpg"));
    assert_int_equal(group_of(snapshot, "bad.jpg"), ICA_NO_CLUSTER);
    ica_snapshot_release(snapshot);
    /* No image is embedded twice. */
    update(f, collection.id);
    assert_int_equal(f->summary.n_seen, 0);
    /* A folder can have only one collection. */
    assert_int_equal(
        ica_collections_create(f->collections, "Again", f->photos, "", "", &collection, &f->err),
        ICA_EINVALID);
}

static void test_growth_moves_and_losses(void **state)
{
    struct fixture *f = *state;
    struct ica_collection collection = make_folder_collection(f);
    struct ica_snapshot *before = look(f, collection.id);
    char from[200];
    char to[200];
    write_photo(f, "r3.jpg", "rgb 245 1 0");
    write_photo(f, "g1.jpg", "rgb 0 250 0");
    write_photo(f, "g2.jpg", "rgb 1 240 0");
    (void)snprintf(from, sizeof from, "%s/r1.jpg", f->photos);
    (void)snprintf(to, sizeof to, "%s/red.jpg", f->photos);
    assert_int_equal(rename(from, to), 0);
    (void)snprintf(from, sizeof from, "%s/b2.jpg", f->photos);
    assert_int_equal(unlink(from), 0);
    update(f, collection.id);
    assert_int_equal(f->summary.n_seen, 3);
    assert_int_equal(f->summary.n_moved, 1);
    assert_int_equal(f->summary.n_gone, 1);
    struct ica_snapshot *after = look(f, collection.id);
    assert_int_equal(group_of(after, "red.jpg"), group_of(before, "r1.jpg"));
    assert_int_equal(group_of(after, "r3.jpg"), group_of(before, "r1.jpg"));
    assert_int_equal(group_of(after, "b1.jpg"), group_of(before, "b1.jpg"));
    assert_int_equal(group_of(after, "g1.jpg"), group_of(after, "g2.jpg"));
    assert_true(group_of(after, "g1.jpg") >= before->collection.next_group);
    ica_snapshot_release(before);
    ica_snapshot_release(after);
}

static void test_decisions_survive(void **state)
{
    struct fixture *f = *state;
    struct ica_collection collection = make_folder_collection(f);
    struct ica_snapshot *snapshot = look(f, collection.id);
    int64_t red = group_of(snapshot, "r1.jpg");
    int64_t blue = group_of(snapshot, "b1.jpg");
    int64_t revision = snapshot->collection.revision;
    const struct ica_edit name = {.kind = ICA_DECISION_NAME, .group = red, .text = "Anna"};
    const struct ica_edit merge = {
        .kind = ICA_DECISION_GATHER, .group = red, .groups = &blue, .n_groups = 1};
    ica_snapshot_release(snapshot);
    assert_int_equal(
        ica_collections_edit(f->collections, collection.id, revision, &name, NULL, &f->err),
        ICA_OK);
    /* An edit of an outdated revision overwrites nothing. */
    assert_int_equal(
        ica_collections_edit(f->collections, collection.id, revision, &merge, NULL, &f->err),
        ICA_ECONFLICT);
    assert_int_equal(ica_collections_edit(f->collections, collection.id, 0, &merge, NULL, &f->err),
                     ICA_OK);
    close_collections(f);
    open_collections(f);
    snapshot = look(f, collection.id);
    assert_int_equal(snapshot->groups[0].n_groups, 1);
    assert_string_equal(ica_snapshot_group_name(&snapshot->groups[0].items[0]), "Anna");
    ica_snapshot_release(snapshot);
    assert_int_equal(
        ica_collections_undo(f->collections, collection.id, 0, (struct ica_undo){0}, &f->err),
        ICA_OK);
    /* Another strategy: the name stays. */
    int64_t grouping = 1;
    assert_int_equal(ica_collections_put_grouping(f->collections, collection.id, 0, &grouping, NULL,
                                                  "strategy=kmeans&clusters=2", &f->err),
                     ICA_OK);
    update(f, collection.id);
    snapshot = look(f, collection.id);
    assert_int_equal(snapshot->groups[0].n_groups, 2);
    const struct ica_decided_group *anna =
        ica_decided_groups_find(&snapshot->groups[0], group_of(snapshot, "r2.jpg"));
    assert_string_equal(anna->name, "Anna");
    ica_snapshot_release(snapshot);
    assert_int_equal(ica_collections_undo(f->collections, collection.id, 0,
                                          (struct ica_undo){.redoes = true}, &f->err),
                     ICA_OK);
    snapshot = look(f, collection.id);
    assert_int_equal(snapshot->groups[0].n_groups, 1);
    ica_snapshot_release(snapshot);
    assert_int_equal(ica_collections_undo(f->collections, collection.id, 0,
                                          (struct ica_undo){.redoes = true}, &f->err),
                     ICA_EINVALID);
}

static void test_sent_images(void **state)
{
    struct fixture *f = *state;
    struct ica_collection collection;
    static const char *const contents[] = {"rgb 250 0 0", "rgb 250 9 0", "rgb 250 0 0",
                                           "rgb 0 0 250", "rgb 0 9 250"};
    struct ica_uploaded_file files[5];
    int64_t sent[5];
    assert_int_equal(
        ica_collections_create(f->collections, "Shop", "", "", "", &collection, &f->err), ICA_OK);
    for (size_t i = 0; i < 5; i++) {
        files[i] = (struct ica_uploaded_file){.name = i == 2 ? "copy.jpg" : "a.jpg",
                                              .size_bytes = strlen(contents[i])};
        assert_int_equal(f->config.blobs->ops->put(f->config.blobs, contents[i],
                                                   files[i].size_bytes, files[i].sha256, &f->err),
                         ICA_OK);
    }
    assert_int_equal(ica_collections_upload(f->collections, collection.id, files, 5, sent, &f->err),
                     ICA_OK);
    update(f, collection.id);
    assert_int_equal(f->summary.n_seen, 5);
    struct ica_snapshot *snapshot = look(f, collection.id);
    assert_int_equal(snapshot->images->n, 5);
    assert_int_equal(snapshot->images->numbers[2], sent[2]);
    assert_int_equal(snapshot->groups[0].n_groups, 2);
    ica_snapshot_release(snapshot);
    assert_int_equal(ica_collections_remove(f->collections, collection.id, &f->err), ICA_OK);
    assert_int_equal(ica_collections_snapshot(f->collections, collection.id, &snapshot, &f->err),
                     ICA_ENOTFOUND);
}

/* Another client, whose upload comes just before each of the next changes. */
static struct {
    struct ica_collections *collections;
    const struct ica_collection_store_ops *real_ops;
    struct ica_uploaded_file file;
    size_t n_left;
} rival;

static enum ica_status change_after_rival(struct ica_collection_store *store, const char *id,
                                          int64_t revision,
                                          const struct ica_collection_change *change, int64_t *now,
                                          struct ica_error *err)
{
    if (rival.n_left > 0 && change->images[0].image.path != rival.file.name) {
        rival.file.size_bytes = rival.n_left--;
        assert_int_equal(
            ica_collections_upload(rival.collections, id, &rival.file, 1, &(int64_t){0}, err),
            ICA_OK);
    }
    return rival.real_ops->change(store, id, revision, change, now, err);
}

static void test_an_upload_that_loses_races(void **state)
{
    struct fixture *f = *state;
    struct ica_collection shop;
    struct ica_uploaded_file files[2] = {{.name = "a.jpg"}, {.name = "b.jpg", .size_bytes = 2}};
    struct ica_collection_store_ops ops = *f->config.store->ops;
    int64_t numbers[2];
    memset(files[0].sha256, 'a', sizeof files->sha256 - 1);
    memset(files[1].sha256, 'b', sizeof files->sha256 - 1);
    assert_int_equal(ica_collections_create(f->collections, "Shop", "", "", "", &shop, &f->err),
                     ICA_OK);
    rival.collections = f->collections;
    rival.real_ops = f->config.store->ops;
    rival.file = files[1];
    ops.change = change_after_rival;
    f->config.store->ops = &ops;

    rival.n_left = 3; /* its second file is our second one */
    assert_int_equal(ica_collections_upload(f->collections, shop.id, files, 2, numbers, &f->err),
                     ICA_OK);
    assert_int_equal(numbers[0], 4);
    assert_int_equal(numbers[1], 2);

    rival.n_left = 1000;
    files[0].name = "c.jpg";
    assert_int_equal(ica_collections_upload(f->collections, shop.id, files, 1, numbers, &f->err),
                     ICA_EBUSY);
    f->config.store->ops = rival.real_ops;
}

static void test_files_that_nobody_needs(void **state)
{
    struct fixture *f = *state;
    struct ica_collection collection;
    struct ica_blob_usage room;
    struct ica_uploaded_file files[2] = {{.name = "a.jpg"}, {.name = "b.jpg"}};
    int64_t sent;
    assert_int_equal(
        ica_collections_create(f->collections, "Shop", "", "", "", &collection, &f->err), ICA_OK);
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(
            f->config.blobs->ops->put(f->config.blobs, files[i].name, 5, files[i].sha256, &f->err),
            ICA_OK);
    }
    assert_int_equal(
        ica_collections_upload(f->collections, collection.id, files, 1, &sent, &f->err), ICA_OK);
    /* The other one's upload may be under way. */
    assert_int_equal(ica_maintenance_sweep(f->collections, time(NULL) - 60, NULL, &room, &f->err),
                     ICA_OK);
    assert_int_equal(room.n, 2);
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(
            ica_maintenance_sweep(f->collections, time(NULL) + 1, NULL, &room, &f->err), ICA_OK);
        assert_int_equal(room.n, 1);
    }
    assert_int_equal(ica_collections_remove(f->collections, collection.id, &f->err), ICA_OK);
    assert_int_equal(ica_maintenance_sweep(f->collections, time(NULL) + 1, NULL, &room, &f->err),
                     ICA_OK);
    assert_int_equal(room.n, 0);
}

/* Another process embedded images, and was killed before it announced them. */
static void test_news_of_the_killed(void **state)
{
    struct fixture *f = *state;
    struct ica_collection collection = make_folder_collection(f);
    struct ica_snapshot *snapshot = look(f, collection.id);
    struct ica_image_entry late = {
        .image = {.number = snapshot->collection.next_image,
                  .path = "late.jpg",
                  .problem = "bad",
                  .size_bytes = 7,
                  .info = {.format = "", .orientation = ICA_ORIENTATION_UPRIGHT},
                  .tags = ""},
        .is_new = true,
    };
    struct stat facts;
    char path[200];
    write_photo(f, "late.jpg", "rgb 1 2");
    (void)snprintf(path, sizeof path, "%s/late.jpg", f->photos);
    assert_int_equal(stat(path, &facts), 0);
    late.image.mtime_ns =
        (int64_t)facts.st_mtim.tv_sec * INT64_C(1000000000) + facts.st_mtim.tv_nsec;
    const struct ica_collection_change quiet = {.images = &late,
                                                .n_images = 1,
                                                .next_image = snapshot->collection.next_image + 1,
                                                .is_quiet = true};
    assert_int_equal(
        f->config.store->ops->change(f->config.store, collection.id, 0, &quiet, NULL, &f->err),
        ICA_OK);
    size_t before = snapshot->images->n;
    ica_snapshot_release(snapshot);
    update(f, collection.id);
    assert_int_equal(f->summary.n_seen, 0);
    snapshot = look(f, collection.id);
    assert_int_equal(snapshot->images->n, before + 1);
    ica_snapshot_release(snapshot);
}

/* A link can be swapped in after the listing, and swapped out again after the file is opened. */
static void test_no_file_outside_the_folder_is_read(void **state)
{
    struct fixture *f = *state;
    const struct ica_walked_folder_options options = {.followed = ""};
    struct ica_image_folder *folder = NULL;
    char link[200];
    (void)snprintf(link, sizeof link, "%s/link.mp4", f->photos);
    assert_int_equal(ica_walked_folder_open(&folder, f->photos, &options, NULL), ICA_OK);
    write_photo(f, "own.mp4", "....ftypmp42 own");
    write_photo(f, "../private.mp4", "....ftypmp42 private");
    assert_int_equal(symlink("../private.mp4", link), 0);

    struct ica_media_file media = ica_media_empty(MAX_FILE);
    assert_int_equal(ica_image_folder_read(folder, "link.mp4", 0, &media.content, NULL),
                     ICA_ENOTFOUND);
    assert_int_equal(ica_media_read_in(folder, "link.mp4", &media, NULL), ICA_ENOTFOUND);
    ica_media_clear(&media);

    int fd = open(link, O_RDONLY | O_CLOEXEC);
    assert_true(fd >= 0);
    assert_int_equal(unlink(link), 0);
    assert_int_equal(symlink("own.mp4", link), 0);
    assert_int_equal(ica_check_file_inside("", folder->path, "link.mp4", fd, NULL), ICA_ENOTFOUND);
    assert_int_equal(close(fd), 0);
    assert_int_equal(ica_media_read_in(folder, "link.mp4", &media, NULL), ICA_OK);
    ica_media_clear(&media);
    ica_image_folder_destroy(folder);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_folder, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_growth_moves_and_losses, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_decisions_survive, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_sent_images, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_an_upload_that_loses_races, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_files_that_nobody_needs, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_news_of_the_killed, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_no_file_outside_the_folder_is_read, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
