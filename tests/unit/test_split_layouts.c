/* SPDX-License-Identifier: Apache-2.0 */
/* The split and the class that each layout of folders gives an image. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "domain/dataset/dataset.h"

#define MAX_IMAGES 4

static const struct {
    const char *paths[MAX_IMAGES];
    const char *expected; /* "split:class " of each; "!" marks a held-out image */
} layouts[] = {
    {{"train/shoes/boots/1", "val2017/hats/1", "other/1"}, "train:shoes/boots val2017:hats! : "},
    {{"training_set/training_set/a/1", "test_set/test_set/a/1"}, "training_set:a test_set:a! "},
    {{"train/train/1", "train/bus/1", "test/train/1"}, "train:train train:bus test:train! "},
    {{"seg_train/seg_train/a/1", "seg_test/a/1", "seg_pred/1"}, "seg_train:a seg_test:a! : "},
    {{"TrainImages/a/1", "testset/a/1"}, "TrainImages:a testset:a! "},
    {{"a/train/1", "a/test/1", "b/train/1"}, "train:a test:a! train:b "},
    {{"train/a/images/1", "val/images/a/1"}, "train:a val:a! "},
    {{"preview", "data/train/a/1", "data/test/a/1"}, ": train:a test:a! "},
    /* No splits */
    {{"steam train/1", "test tube/1", "bus/1"}, ":steam train :test tube :bus "},
    {{"trips/train/1", "school/test/1", "trips/Rome/1", "home/1"},
     ":trips/train :school/test :trips/Rome :home "},
};

static void test_layouts(void **state)
{
    (void)state;
    for (size_t k = 0; k < ICA_ARRAY_LEN(layouts); k++) {
        struct ica_collection_image images[MAX_IMAGES] = {0};
        const int64_t numbers[MAX_IMAGES] = {1, 2, 3, 4};
        size_t n = 0;
        for (; n < MAX_IMAGES && layouts[k].paths[n]; n++) {
            images[n].path = layouts[k].paths[n];
        }
        struct ica_dataset dataset;
        assert_int_equal(
            ica_dataset_make(&dataset, images, numbers, n, &(struct ica_decisions){0}, NULL),
            ICA_OK);
        const struct ica_split_layout layout = ica_split_layout_find(images, n);
        char found[256] = "";
        for (size_t i = 0; i < n; i++) {
            size_t used = strlen(found);
            (void)snprintf(found + used, sizeof found - used, "%s:%s%s ", dataset.samples[i].split,
                           dataset.samples[i].label,
                           ica_split_is_held_out(&layout, images[i].path) ? "!" : "");
        }
        assert_string_equal(found, layouts[k].expected);
        ica_dataset_clear(&dataset);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_layouts)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
