/* SPDX-License-Identifier: Apache-2.0 */
/* Bursts among drawn scenes. The embeddings are all the same, so the pictures and times decide. */
#include "domain/bursts/stacking.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buffer.h"
#include "base/memory.h"
#include "domain/collection/decision.h"
#include "domain/image/photo_name.h"
#include "domain/image/pixels.h"
#include "support/cmocka_all.h"
#include "support/test_random.h"

#define WIDTH      144
#define HEIGHT     108
#define MAX_FRAMES 48

struct shot {
    const char *path; /* NULL: a serial name */
    int second;
    unsigned scene;
    unsigned item; /* an object in the middle of the scene; 0: none */
    double shift;  /* share of the width */
    double degrees;
    double dimming; /* share of the light that is missing */
    bool is_blurred;
    int rating;
    const char *camera;
};

struct roll {
    struct ica_frame frames[MAX_FRAMES];
    struct ica_image_info infos[MAX_FRAMES];
    char names[MAX_FRAMES][16];
    size_t n;
};

/* Waves in many directions; a blurred frame lacks the short ones. */
static double light_at(double x, double y, unsigned scene, bool is_blurred)
{
    struct test_random random = {scene * 7919U + 1};
    double light = 120;
    for (int i = 0; i < 16; i++) {
        double angle = 6.28 * test_random_double(&random);
        double wave = sin((6 + i * i * 0.6) * (x * cos(angle) + y * sin(angle)) + 40 * angle);
        light += (is_blurred && i > 10 ? 0 : 26.0 / (1 + 0.4 * i)) * wave;
    }
    return fmin(fmax(light, 0), 255);
}

static void paint(const struct shot *shot, struct ica_frame *frame)
{
    static uint8_t samples[3 * WIDTH * HEIGHT];
    double angle = shot->degrees * M_PI / 180;
    for (size_t i = 0; i < (size_t)WIDTH * HEIGHT; i++) {
        size_t row = i / WIDTH;
        double u = (double)(i % WIDTH) / WIDTH - 0.5;
        double v = ((double)row - HEIGHT / 2.0) / WIDTH;
        double x = u * cos(angle) - v * sin(angle) + shot->shift;
        double y = u * sin(angle) + v * cos(angle);
        unsigned scene =
            shot->item && fabs(x) < 0.22 && fabs(y) < 0.22 ? 100 + shot->item : shot->scene;
        memset(samples + 3 * i,
               (int)((1 - shot->dimming) * light_at(x, y, scene, shot->is_blurred)), 3);
    }
    const struct ica_pixels pixels = {.samples = samples, .width = WIDTH, .height = HEIGHT};
    assert_int_equal(ica_miniature_make(&frame->miniature, &pixels, NULL), ICA_OK);
    frame->sharpness = ica_sharpness(&pixels);
}

/* The image's number is its place in the roll, from 1. */
static void shoot(struct roll *roll, struct shot shot)
{
    static const float embedding[] = {1};
    size_t i = roll->n++;
    (void)snprintf(roll->names[i], sizeof roll->names[i], "IMG_%04u.JPG", (unsigned)(i % 100));
    roll->infos[i] = (struct ica_image_info){.format = "jpeg", .width = 4000, .height = 3000};
    roll->infos[i].facts.rating = shot.rating;
    (void)snprintf(roll->infos[i].facts.camera, ICA_CAMERA_SIZE, "%s",
                   shot.camera ? shot.camera : "");
    roll->frames[i] = (struct ica_frame){.image = (int64_t)roll->n,
                                         .path = shot.path ? shot.path : roll->names[i],
                                         .sha256 = roll->names[i],
                                         .info = &roll->infos[i],
                                         .clock_s = shot.second,
                                         .embedding = embedding,
                                         .dim = 1};
    paint(&shot, &roll->frames[i]);
}

/* "[1 2*+3]": a burst of two shots; the second has two files and is the best. "!" is suggested too.
 */
static unsigned describe(struct roll *roll, struct ica_buffer *text)
{
    struct ica_bursts bursts;
    unsigned because = 0;
    assert_int_equal(ica_bursts_find(&bursts, roll->frames, roll->n, ICA_WORK_ALONE, NULL), ICA_OK);
    for (size_t i = 0; i < bursts.n; i++) {
        const struct ica_burst_file *file = &bursts.files[i];
        const char *before = file->begins_burst ? "[" : file->begins_shot ? " " : "+";
        const char *mark = file->is_best ? "*" : file->is_suggested ? "!" : "";
        assert_int_equal(ica_buffer_printf(text, NULL, "%s%d%s%s", before, (int)file->image,
                                           file->begins_shot ? mark : "",
                                           ica_burst_end(&bursts, i) == i + 1 ? "]" : ""),
                         ICA_OK);
        because |= file->because;
    }
    free(bursts.files);
    return because;
}

/* In either order of the frames. Clears the roll, and returns the reasons for the best shots. */
static unsigned assert_bursts(struct roll *roll, const char *expected)
{
    unsigned because = 0;
    for (int round = 0; round < 2; round++) {
        struct ica_buffer text;
        ica_buffer_init(&text, 1024);
        because = describe(roll, &text);
        assert_string_equal(ica_buffer_text(&text), expected);
        ica_buffer_clear(&text);
        for (size_t i = 0; i < roll->n / 2; i++) {
            const struct ica_frame frame = roll->frames[i];
            roll->frames[i] = roll->frames[roll->n - 1 - i];
            roll->frames[roll->n - 1 - i] = frame;
        }
    }
    for (size_t i = 0; i < roll->n; i++) {
        ica_miniature_clear(&roll->frames[i].miniature);
    }
    roll->n = 0;
    return because;
}

static void a_handheld_burst_is_found_around_a_stray_shot(void **state)
{
    struct roll roll = {0};
    (void)state;
    shoot(&roll, (struct shot){.second = 0, .shift = -0.06, .is_blurred = true});
    shoot(&roll, (struct shot){.second = 4, .shift = 0.06, .degrees = 2});
    shoot(&roll, (struct shot){.second = 5, .scene = 1});
    shoot(&roll, (struct shot){.second = 8, .degrees = -1.5, .dimming = 0.6});
    shoot(&roll, (struct shot){.second = 9, .camera = "another"});
    shoot(&roll, (struct shot){.second = 9 + ICA_MAX_BURST_PAUSE_S});
    assert_true(assert_bursts(&roll, "[1 2* 4]") & ICA_SHOT_EXPOSURE);
}

static void stars_count_more_than_sharpness(void **state)
{
    struct roll roll = {0};
    (void)state;
    shoot(&roll, (struct shot){.second = 0});
    shoot(&roll, (struct shot){.second = 1, .is_blurred = true, .rating = 4});
    shoot(&roll, (struct shot){.second = 1, .is_blurred = true, .rating = 1});
    assert_int_equal(assert_bursts(&roll, "[1 2* 3!]"), ICA_SHOT_RATING);
    shoot(&roll, (struct shot){.second = 0, .is_blurred = true});
    shoot(&roll, (struct shot){.second = 0});
    assert_int_equal(assert_bursts(&roll, "[1 2*]"), ICA_SHOT_SHARPNESS);
}

static void versions_and_copies_are_one_shot(void **state)
{
    struct roll roll = {0};
    (void)state;
    shoot(&roll, (struct shot){.path = "raw/DSC_1.NEF"});
    roll.infos[0].format = "raw";
    shoot(&roll, (struct shot){.path = "DSC_1.JPG"});
    shoot(&roll, (struct shot){.path = "holiday.jpg"});
    assert_bursts(&roll, "");
    shoot(&roll, (struct shot){.path = "IMG_1.JPG", .is_blurred = true});
    shoot(&roll, (struct shot){.path = "IMG_2.JPG"});
    shoot(&roll, (struct shot){.path = "IMG_E1.JPG", .scene = 5});
    assert_bursts(&roll, "[1!+3 2*]");
}

static void items_on_one_backdrop_stay_apart(void **state)
{
    struct roll roll = {0};
    (void)state;
    for (unsigned i = 1; i <= 5; i++) {
        shoot(&roll, (struct shot){.second = 4 * (int)i, .item = i});
    }
    assert_bursts(&roll, "");
}

static void walks_and_time_lapses_are_not_one_burst(void **state)
{
    struct roll roll = {0};
    (void)state;
    for (int i = 0; i < 12; i++) {
        shoot(&roll, (struct shot){.second = 5 * i});
    }
    assert_bursts(&roll, "");
    for (int i = 0; i < 8; i++) {
        shoot(&roll, (struct shot){.second = 3 * i, .shift = 0.15 * i, .rating = i % 4 == 0});
    }
    assert_bursts(&roll, "[1* 2! 3! 4!][5* 6! 7! 8!]"); /* a pan keeps all its frames */
}

static void a_long_session_is_cut_at_its_longest_pause(void **state)
{
    static const int seconds[] = {0, 5, 11, 21, 27, 35, 36};
    struct roll roll = {0};
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(seconds); i++) {
        shoot(&roll, (struct shot){.second = seconds[i]});
    }
    assert_int_equal(assert_bursts(&roll, "[1* 2 3][4* 5 6 7]"), 0);
}

static void hundreds_of_files_with_one_date_are_not_a_burst(void **state)
{
    static struct ica_frame frames[260];
    const size_t n = ICA_ARRAY_LEN(frames);
    struct roll roll = {0};
    struct ica_bursts bursts;
    (void)state;
    shoot(&roll, (struct shot){0});
    shoot(&roll, (struct shot){0});
    for (size_t i = 0; i < n; i++) {
        frames[i] = roll.frames[i % 2];
    }
    assert_int_equal(ica_bursts_find(&bursts, frames, n, ICA_WORK_ALONE, NULL), ICA_OK);
    assert_int_equal(bursts.n, 0);
    free(bursts.files);
    (void)assert_bursts(&roll, "[1* 2]");
}

static void names_tell_versions_from_frames(void **state)
{
    (void)state;
    assert_true(ica_photo_names_are_versions("a/IMG_12.HEIC", "b/img_e12.jpg"));
    assert_true(ica_photo_names_are_versions("beach.jpg", "beach-edited.jpg"));
    assert_false(ica_photo_names_are_versions("IMG_1.JPG", "IMG_12-edit.JPG"));
    assert_false(ica_photo_names_are_versions("120000.jpg", "120000_1.jpg"));
    assert_true(ica_photo_names_are_serial("a/DSC9.JPG", "b/DSC10.JPG"));
    assert_false(ica_photo_names_are_serial("a/DSC9.JPG", "b/DSC9.JPG"));
    assert_false(ica_photo_names_are_serial("DSC9.JPG", "DSC9 (1).JPG"));
}

static void keepers_are_followed_through_later_culls(void **state)
{
    static const int64_t all[] = {1, 2, 3, 4};
    static const int64_t first[] = {2, 2};
    static const int64_t second[] = {3, 3, 0};
    struct ica_decision items[] = {
        {.number = 1, .kind = ICA_DECISION_CULL, .images = all, .instead = first, .n_images = 2},
        {.number = 2,
         .kind = ICA_DECISION_CULL,
         .images = all + 1,
         .instead = second,
         .n_images = 3},
        {.number = 3,
         .kind = ICA_DECISION_FINE,
         .images = all + 3,
         .n_images = 1,
         .is_undone = true}};
    const struct ica_decisions decisions = {.items = items, .n = 3};
    struct ica_cull_mark marks[4];
    size_t keeper = 0;
    (void)state;
    ica_cull_marks_make(&decisions, all, 4, marks);
    assert_true(ica_cull_find_keeper(marks, all, 4, 0, &keeper) && keeper == 2);
    assert_true(ica_cull_find_keeper(marks, all, 4, 3, &keeper) && keeper == SIZE_MAX);
    assert_false(ica_cull_find_keeper(marks, all, 2, 0, &keeper)); /* image 3 has left */
    items[2].is_undone = false;
    ica_cull_marks_make(&decisions, all, 4, marks);
    assert_true(marks[3].is_fine && !marks[3].is_aside);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_handheld_burst_is_found_around_a_stray_shot),
        cmocka_unit_test(stars_count_more_than_sharpness),
        cmocka_unit_test(versions_and_copies_are_one_shot),
        cmocka_unit_test(items_on_one_backdrop_stay_apart),
        cmocka_unit_test(walks_and_time_lapses_are_not_one_burst),
        cmocka_unit_test(a_long_session_is_cut_at_its_longest_pause),
        cmocka_unit_test(hundreds_of_files_with_one_date_are_not_a_burst),
        cmocka_unit_test(names_tell_versions_from_frames),
        cmocka_unit_test(keepers_are_followed_through_later_culls),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
