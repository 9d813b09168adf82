/* SPDX-License-Identifier: Apache-2.0 */
/* Which files are one shot, and which of them is shown. */
#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "domain/bursts/shots.h"
#include "support/cmocka_all.h"

static const struct row {
    const char *path;
    const char *shown; /* the best file of its shot; NULL: itself */
    int second;        /* 0: undated */
    int set;           /* 0: no near-duplicate */
    bool is_small;
    bool is_video;
    bool is_copy; /* it has the bytes of `shown` */
} rows[] = {
    {"a/DSC_1.JPG", .second = 1},
    {"a/DSC_1.NEF", "a/DSC_1.JPG", .second = 1},
    {"raw/DSC_1.NEF", "a/DSC_1.JPG", .second = 1},
    {"album/Ana.jpg", "a/DSC_1.JPG", .is_copy = true},
    {"a/DSC_1.MOV", .second = 1, .is_video = true},
    {"next year/DSC_1.JPG", .second = 2},
    {"b/IMG_2.JPG", "b/IMG_E2.JPG", .second = 3, .set = 1},
    {"b/IMG_E2.JPG", .second = 3, .is_small = true},
    {"chat/received.jpg", "b/IMG_E2.JPG", .set = 1, .is_small = true},
    {"burst/3.JPG", .second = 4, .set = 2},
    {"burst/3.NEF", "burst/3.JPG", .second = 4, .set = 2},
    {"burst/4.JPG", .second = 4, .set = 2},
    {"burst/4.NEF", "burst/4.JPG", .second = 4, .set = 2},
    {"shop/red.jpg", .set = 3},
    {"shop/pink.jpg", .set = 3},
    {"scans/Box_0001.jpg", "scans/Box_0001_a.jpg", .second = 5},
    {"scans/Box_0001_a.jpg", .second = 5},
    {"scans/Box_0001_b.jpg", .second = 5},
    {.path = "undated/5.jpg"},
    {"undated/5.NEF", .shown = "undated/5.jpg"},
    {.path = "undated/6.jpg"},
    {.path = "undated/6.png"},
    {.path = "undated2/6.NEF"},
};
#define N ICA_ARRAY_LEN(rows)

static const char *shown_for(const struct row *row)
{
    return row->shown ? row->shown : row->path;
}

static struct ica_collection_image image_of(const struct row *row)
{
    struct ica_collection_image image = {
        .path = row->path,
        .info = {.format = strstr(row->path, ".NEF") ? "raw" : "jpeg",
                 .width = row->is_small ? 40 : 80,
                 .height = 60,
                 .duration_ms = row->is_video,
                 .facts.camera = "D90"}};
    (void)snprintf(image.sha256, sizeof image.sha256, "%s", row->is_copy ? row->shown : row->path);
    if (row->second) {
        image.info.facts.date_kind = ICA_DATE_TAKEN;
        (void)snprintf(image.info.taken_at, sizeof image.info.taken_at, "2023:06:01 10:40:0%c",
                       '0' + row->second);
    }
    return image;
}

/* Each row in turn comes first, and is hidden. */
static void test_shots_and_twins_in_any_order(void **state)
{
    (void)state;
    for (size_t start = 0; start < N; start++) {
        struct ica_collection_image images[N];
        int32_t sets[N];
        for (size_t i = 0; i < N; i++) {
            images[i] = image_of(&rows[(start + i) % N]);
            sets[i] = rows[(start + i) % N].set - 1;
        }
        images[0].is_hidden = true;
        struct ica_scratch memory = {0};
        const struct ica_shot_file *shots = ica_shots_find(images, sets, N, &memory);
        assert_non_null(shots);
        for (size_t i = 0; i < N; i++) {
            const char *shown = shown_for(&rows[(start + i) % N]);
            assert_string_equal(images[shots[i].first].path, shown);
            assert_int_equal(shots[i].is_hidden_twin,
                             i > 0 && strcmp(shown, shown_for(&rows[start])) == 0);
            for (size_t k = shots[i].first; k != i; k = shots[k].next) {
                assert_true(k < N);
            }
        }
        ica_scratch_clear(&memory);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_shots_and_twins_in_any_order)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
