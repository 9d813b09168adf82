/* SPDX-License-Identifier: Apache-2.0 */
/* The queries of the collection store: filters, consistent reads, and that the stored assignments
 * always equal a replay of all decisions. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/collections.h"
#include "application/collections/lookups.h"
#include "base/memory.h"
#include "support/sql/test_stores.h"
#include "support/test_random.h"
#include "support/test_rounds.h"

#define ID       "0123456789abcdef"
#define N_IMAGES 24
#define N_GROUPS 5
#define N_STEPS  60

struct fixture {
    char folder[64];
    struct ica_collection_store *store;
    struct ica_collections *collections;
    struct test_random random;
};

static void create(struct fixture *f)
{
    const struct ica_collection collection = {.id = ID, .name = "Family"};
    const struct ica_grouping grouping = {.id = 1, .name = "", .settings = "", .reason = ""};
    assert_int_equal(f->store->ops->create(f->store, &collection, &grouping, NULL), ICA_OK);
}

static int set_up(void **state)
{
    static const struct ica_engine engine = {0};
    struct fixture *f = *state = calloc(1, sizeof *f);
    char path[80];
    assert_non_null(f);
    (void)snprintf(f->folder, sizeof f->folder, "/tmp/ica-queries-XXXXXX");
    assert_non_null(mkdtemp(f->folder));
    (void)snprintf(path, sizeof path, "%s/store.db", f->folder);
    f->store = test_collection_store_open(path);
    const struct ica_collections_config config = {.store = f->store, .engine = &engine};
    assert_int_equal(ica_collections_open(&f->collections, &config, NULL), ICA_OK);
    create(f);
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    char command[100];
    ica_collections_close(f->collections);
    ica_collection_store_destroy(f->store);
    (void)snprintf(command, sizeof command, "rm -r %s", f->folder);
    assert_int_equal(system(command), 0);
    free(f);
    return 0;
}

static void change(struct fixture *f, struct ica_collection_change wanted)
{
    struct ica_error err = {0};
    if (f->store->ops->change(f->store, ID, 0, &wanted, NULL, &err)) {
        fail_msg("%s", err.text);
    }
}

static void put(struct fixture *f, struct ica_collection_image image, bool is_new)
{
    const struct ica_image_entry entry = {.image = image, .is_new = is_new};
    change(f, (struct ica_collection_change){
                  .images = &entry, .n_images = 1, .next_image = image.number + 1});
}

static struct ica_collection_queries *open_queries(struct fixture *f)
{
    struct ica_collection_queries *queries;
    assert_int_equal(f->store->ops->query(f->store, ID, &queries, NULL), ICA_OK);
    return queries;
}

/* `expected` has a digit for each image. */
static void assert_found(struct ica_collection_queries *queries, struct ica_image_filter filter,
                         const char *expected)
{
    const struct ica_image_query query = {.grouping = 1, .filter = filter, .limit = 9};
    struct ica_number_list found = {0};
    char digits[10] = "";
    size_t n;
    assert_int_equal(ica_lookup_images(queries, &query, &found, NULL), ICA_OK);
    assert_int_equal(queries->ops->count(queries, &query, &n, NULL, NULL), ICA_OK);
    for (size_t i = 0; i < found.n; i++) {
        digits[i] = (char)('0' + found.items[i]);
    }
    free(found.items);
    assert_string_equal(digits, expected);
    assert_int_equal(n, strlen(expected));
}

#define FOUND(expected, ...) assert_found(queries, (struct ica_image_filter){__VA_ARGS__}, expected)

static void test_filters(void **state)
{
    struct fixture *f = *state;
    put(f,
        (struct ica_collection_image){.number = 1,
                                      .path = "2019/Caf\xe9%.jpg",
                                      .size_bytes = 10,
                                      .tags = "dog, outdoors",
                                      .sha256 = "aa",
                                      .info = {.taken_at = "2019:05:01 10:00:00",
                                               .facts = {.camera = "O'Neil",
                                                         .has_place = true,
                                                         .latitude = 41,
                                                         .longitude = 2}}},
        true);
    put(f,
        (struct ica_collection_image){.number = 2,
                                      .path = "2019.jpg",
                                      .size_bytes = 20,
                                      .tags = "hot dog",
                                      .info.taken_at = "2020:01:01 00:00:00"},
        true);
    put(f, (struct ica_collection_image){.number = 3, .path = "broken.jpg", .problem = "Cut off."},
        true);
    put(f, (struct ica_collection_image){.number = 4, .path = "2019/notes", .problem = ""}, true);
    put(f, (struct ica_collection_image){.number = 5, .path = "2019/gone.jpg", .is_gone = true},
        true);
    struct ica_collection_queries *queries = open_queries(f);
    FOUND("123", 0);
    FOUND("1", .tag = "dog");
    FOUND("", .tag = "dog, outdoors");
    FOUND("2", .tag = "hot dog");
    FOUND("", .tag = "");
    FOUND("1", .folder = "2019/");
    FOUND("1", .folder = "2019");
    FOUND("", .folder = "201");
    FOUND("123", .folder = "");
    FOUND("", .name = "caf\xc9"); /* only ASCII letters have a case */
    FOUND("", .camera = "\xff");
    FOUND("12", .taken_to = "2020-01-01T00");
    FOUND("", .near = (const double[]){0, 0});
    FOUND("", .place = "no such place");
    FOUND("13", .except = (const int64_t[]){2}, .n_except = 1);
    FOUND("1", .name = "CAF\xe9%");
    FOUND("", .name = "_");
    FOUND("1", .camera = "O'Neil");
    FOUND("1", .sha256 = "aa");
    FOUND("", .colour = "no colour");
    FOUND("", .media = ICA_MEDIA_VIDEO);
    FOUND("2", .taken_from = "2019-05-02");
    FOUND("1", .taken_from = "2019", .taken_to = "2019-05-01");
    FOUND("1", .near = (const double[]){41.1, 2});
    FOUND("1", .min_size_bytes = 1, .max_size_bytes = &(uint64_t){19});
    FOUND("3", .has_problem = true);
    FOUND("13", .numbers = (const int64_t[]){3, 5, 1, 3}, .n_numbers = 4);
    FOUND("123", .group = &(int64_t){ICA_NO_CLUSTER});
    FOUND("2", .group = &(int64_t){ICA_NO_CLUSTER}, .numbers = &(int64_t){2}, .n_numbers = 1);
    FOUND("", .group = &(int64_t){7}, .numbers = &(int64_t){2}, .n_numbers = 1);
    FOUND("1", .group = &(int64_t){ICA_NO_CLUSTER}, .sha256 = "aa");
    ica_collection_queries_close(queries);
}

static void test_queries_see_one_revision(void **state)
{
    struct fixture *f = *state;
    put(f, (struct ica_collection_image){.number = 1, .path = "a"}, true);
    struct ica_collection_queries *queries = open_queries(f);
    put(f, (struct ica_collection_image){.number = 2, .path = "b"}, true);
    FOUND("1", .name = "");
    ica_collection_queries_close(queries);
    queries = open_queries(f);
    FOUND("12", .name = "");
    ica_collection_queries_close(queries);
}

/* More images than one round trip to PostgreSQL carries. */
static void test_long_lists(void **state)
{
    enum { N = 1300, LIMIT = 600 };
    struct fixture *f = *state;
    static struct ica_image_entry entries[N];
    static int64_t numbers[N];
    for (size_t i = 0; i < N; i++) {
        entries[i] = (struct ica_image_entry){.image.path = "x", .is_new = true};
        numbers[i] = N - (int64_t)i;
    }
    change(f, (struct ica_collection_change){.images = entries, .n_images = N});
    change(f, (struct ica_collection_change){.gone = (const int64_t[]){1, 1, N + 1}, .n_gone = 3});
    struct ica_collection_queries *queries = open_queries(f);
    assert_int_equal(queries->reader.collection.n_images, N - 1);
    const struct ica_image_filter filters[] = {{.numbers = numbers, .n_numbers = N},
                                               {.except = (const int64_t[]){N}, .n_except = 1},
                                               {.name = "x"}};
    for (size_t i = 0; i < ICA_ARRAY_LEN(filters); i++) {
        const struct ica_image_query query = {
            .grouping = 1, .filter = filters[i], .after = 10, .limit = LIMIT};
        struct ica_number_list found = {0};
        size_t n;
        assert_int_equal(ica_lookup_images(queries, &query, &found, NULL), ICA_OK);
        assert_int_equal(found.n, LIMIT);
        for (size_t k = 0; k < found.n; k++) {
            assert_int_equal(found.items[k], 11 + k);
        }
        free(found.items);
        assert_int_equal(queries->ops->count(queries, &query, &n, NULL, NULL), ICA_OK);
        assert_int_equal(n, N - 1 - filters[i].n_except);
    }
    ica_collection_queries_close(queries);
}

static enum ica_status check_members(void *context, const struct ica_group *group,
                                     struct ica_error *err)
{
    static const int64_t expected[][3] = {{3, 1, 4}, {2}};
    for (size_t limit = 0; limit <= 3; limit++) {
        struct ica_number_list found = {0};
        assert_int_equal(ica_lookup_members(context, 1, group->id, limit, &found, err), ICA_OK);
        assert_int_equal(found.n, limit < group->n_images ? limit : group->n_images);
        for (size_t i = 0; i < found.n; i++) {
            assert_int_equal(found.items[i], expected[group->id][i]);
        }
        free(found.items);
    }
    return ICA_OK;
}

static void test_members_while_listing_groups(void **state)
{
    static const struct ica_assignment found[] = {{1, 0, 1}, {2, 1, 0}, {3, 0, 0}, {4, 0, 2}};
    const struct ica_grouping grouping = {.id = 1,
                                          .name = "",
                                          .settings = "",
                                          .reason = "",
                                          .assignments = found,
                                          .n_assignments = 4};
    struct fixture *f = *state;
    for (int64_t number = 1; number <= 4; number++) {
        put(f, (struct ica_collection_image){.number = number, .path = "x"}, true);
    }
    change(f, (struct ica_collection_change){.grouping = &grouping});
    struct ica_collection_queries *queries = open_queries(f);
    const struct ica_group_query query = {.grouping = 1, .n_members = 2};
    assert_int_equal(queries->ops->groups(queries, &query, check_members, queries, NULL), ICA_OK);
    ica_collection_queries_close(queries);
}

/* ---- Stored assignments equal a replay ------------------------------------------------------- */

static void assert_same_text(const char *a, const char *b)
{
    assert_string_equal(a ? a : "(none)", b ? b : "(none)");
}

static void assert_same_groups(const struct ica_decided_groups *stored,
                               const struct ica_decided_groups *replayed)
{
    assert_memory_equal(stored->groups, replayed->groups, stored->n * sizeof *stored->groups);
    assert_int_equal(stored->n_groups, replayed->n_groups);
    for (size_t g = 0; g < stored->n_groups; g++) {
        const struct ica_decided_group *a = &stored->items[g];
        const struct ica_decided_group *b = &replayed->items[g];
        assert_int_equal(a->id, b->id);
        assert_int_equal(a->n_members, b->n_members);
        assert_memory_equal(a->members, b->members, a->n_members * sizeof *a->members);
        assert_int_equal(a->cover, b->cover);
        assert_int_equal(a->is_hidden, b->is_hidden);
        assert_int_equal(a->is_pinned, b->is_pinned);
        assert_same_text(a->name, b->name);
        assert_same_text(a->description, b->description);
        assert_same_text(a->theme, b->theme);
    }
}

static void assert_equals_replay(const struct ica_snapshot *now)
{
    for (size_t i = 0; i < now->groupings->n; i++) {
        const struct ica_grouping *found = &now->groupings->items[i];
        struct ica_decided_groups replayed;
        assert_int_equal(ica_decided_groups_make(&replayed, now->images->numbers, now->images->n,
                                                 found, now->decisions->items, now->decisions->n,
                                                 NULL),
                         ICA_OK);
        assert_same_groups(&now->groups[i], &replayed);
        for (size_t d = 0; d < now->decisions->n && i == 0; d++) {
            assert_int_equal(now->decisions->items[d].holds, replayed.holds[d]);
        }
        ica_decided_groups_clear(&replayed);
    }
}

static const char *const themes[] = {"", "a", "b"};

static int64_t below(struct fixture *f, int64_t bound)
{
    return (int64_t)test_random_below(&f->random, (size_t)bound);
}

/* Any group so far may get images, also one that a decision has founded, as it does by growth. */
static void regroup(struct fixture *f, int64_t id, int64_t n_ids)
{
    struct ica_assignment assignments[N_IMAGES];
    for (int64_t i = 0; i < N_IMAGES; i++) {
        assignments[i] =
            (struct ica_assignment){i + 1, below(f, n_ids + 1) - 1, (uint32_t)below(f, 9)};
    }
    struct ica_group_text texts[N_GROUPS];
    for (int64_t g = 0; g < N_GROUPS; g++) {
        texts[g] = (struct ica_group_text){.group = g, .text = "", .theme = themes[below(f, 3)]};
    }
    const struct ica_grouping grouping = {.id = id,
                                          .name = "",
                                          .settings = "",
                                          .reason = "",
                                          .texts = texts,
                                          .n_texts = below(f, 3) ? N_GROUPS : 0,
                                          .assignments = assignments,
                                          .n_assignments = N_IMAGES};
    change(f, (struct ica_collection_change){.grouping = &grouping, .next_group = n_ids});
}

static void decide(struct fixture *f, const struct ica_snapshot *now)
{
    static const char *const texts[] = {"", "a", "b"};
    const int64_t images[] = {1 + below(f, N_IMAGES), 1 + below(f, N_IMAGES)};
    const int64_t merged = below(f, now->collection.next_group);
    struct ica_edit edit = {.grouping = 1 + below(f, 2), .images = images, .n_images = 2};
    edit.kind = below(f, 2) ? ICA_DECISION_GATHER
                            : (enum ica_decision_kind)(ICA_DECISION_NAME + below(f, 6));
    edit.group = below(f, now->collection.next_group + 2) - 2; /* also a new group, and none */
    edit.text = texts[below(f, 3)];
    if (below(f, 5) == 0) {
        edit.kind = ICA_DECISION_THEME;
        edit.theme = below(f, 2) ? themes[below(f, 3)] : NULL;
    }
    edit.groups = &merged;
    edit.n_groups = edit.kind == ICA_DECISION_GATHER && below(f, 4) == 0;
    enum ica_status status = ica_collections_edit(f->collections, ID, 0, &edit, NULL, NULL);
    assert_true(status == ICA_OK || status == ICA_ENOTFOUND || status == ICA_EINVALID);
}

static void take_step(struct fixture *f, const struct ica_snapshot *now)
{
    int64_t step = below(f, 20);
    if (step == 0) {
        regroup(f, 1 + below(f, 2), now->collection.next_group);
    } else if (step == 1) {
        put(f,
            (struct ica_collection_image){
                .number = 1 + below(f, N_IMAGES), .path = "x", .is_gone = below(f, 2)},
            false);
    } else if (step == 2) {
        put(f, (struct ica_collection_image){.number = now->collection.next_image, .path = "new"},
            true);
    } else if (step == 3) {
        const struct ica_group_text text = {
            .group = below(f, N_GROUPS), .text = "new", .theme = themes[below(f, 3)]};
        const struct ica_grouping named = {.id = 1 + below(f, 2), .texts = &text, .n_texts = 1};
        change(f, (struct ica_collection_change){.grouping_texts = &named});
    } else if (step < 7) {
        enum ica_status status = ica_collections_undo(f->collections, ID, 0,
                                                      (struct ica_undo){.redoes = step >= 6}, NULL);
        assert_true(status == ICA_OK || status == ICA_EINVALID);
    } else {
        decide(f, now);
    }
}

static void test_assignments_equal_a_replay(void **state)
{
    struct fixture *f = *state;
    size_t n_decisions = 0;
    for (uint64_t seed = 1; seed <= test_rounds(12); seed++) {
        f->random.state = seed;
        for (int64_t number = 1; number <= N_IMAGES; number++) {
            put(f, (struct ica_collection_image){.number = number, .path = "x"}, true);
        }
        regroup(f, 1, N_GROUPS);
        regroup(f, 2, N_GROUPS);
        for (size_t step = 0; step < N_STEPS; step++) {
            struct ica_snapshot *now;
            assert_int_equal(ica_collections_snapshot(f->collections, ID, &now, NULL), ICA_OK);
            assert_equals_replay(now);
            take_step(f, now);
            n_decisions += step == N_STEPS - 1 ? now->decisions->n : 0;
            ica_snapshot_release(now);
        }
        assert_int_equal(f->store->ops->remove(f->store, ID, NULL), ICA_OK);
        create(f);
    }
    assert_true(n_decisions > N_STEPS / 2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_filters, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_queries_see_one_revision, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_long_lists, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_members_while_listing_groups, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_assignments_equal_a_replay, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
