/* SPDX-License-Identifier: Apache-2.0 */
/* The cases of tests/data/shared-rules/strays.txt, which the page's rule passes too. */
#include <stdio.h>
#include <string.h>

#include "domain/events/strays.h"
#include "support/cmocka_all.h"

#define MAX_IMAGES 8

static void check_export(char *line)
{
    struct ica_result_image images[MAX_IMAGES] = {0};
    struct ica_image_tags tags[MAX_IMAGES] = {0};
    size_t members[MAX_IMAGES];
    size_t expected[MAX_IMAGES];
    size_t n_expected = 0;
    struct ica_cluster clusters[MAX_IMAGES] = {{.members = members}};
    struct ica_description names[MAX_IMAGES] = {0};
    size_t last = 0;
    size_t n = 0;
    for (char *entry; n < MAX_IMAGES && (entry = strsep(&line, "|")); n++) {
        if (*entry == ';') {
            clusters[++last].members = members + n;
            entry++;
        }
        clusters[last].n_members++;
        if (*entry == '!') {
            expected[n_expected++] = n;
            entry++;
        }
        images[n].id = strsep(&entry, "=");
        tags[n] = (struct ica_image_tags){.items = {{.name = entry}}, .n = entry != NULL};
        members[n] = n;
    }
    const struct ica_result result = {.n_images = n,
                                      .images = images,
                                      .tags = tags,
                                      .descriptions = names,
                                      .clustering = {.n_clusters = last + 1, .clusters = clusters}};
    struct ica_scratch memory = {0};
    struct ica_strays strays;
    assert_int_equal(ica_strays_find(&strays, &result, NULL, &memory, NULL), ICA_OK);
    assert_int_equal(strays.n, n_expected);
    assert_memory_equal(strays.rows, expected, n_expected * sizeof *expected);
    for (size_t c = 0; c < strays.rest.clustering.n_clusters; c++) {
        assert_true(strays.rest.clustering.clusters[c].n_members > 0);
        n -= strays.rest.clustering.clusters[c].n_members;
    }
    assert_int_equal(n, n_expected);
    ica_scratch_clear(&memory);
}

static void test_shared_cases(void **state)
{
    (void)state;
    FILE *cases = fopen(ICA_TEST_DATA "/shared-rules/strays.txt", "r");
    char line[256];
    size_t n = 0;
    assert_non_null(cases);
    while (fgets(line, sizeof line, cases)) {
        line[strcspn(line, "\n")] = '\0';
        if (*line != '#') {
            check_export(line);
            n++;
        }
    }
    assert_int_equal(fclose(cases), 0);
    assert_true(n > 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_shared_cases)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
