/* SPDX-License-Identifier: Apache-2.0 */
/* Shell completion of the command line. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <string.h>

#include "cli/complete.h"

#define MAX_WORDS 8

/* The candidates for a line, whose words are cut at its blanks; without their explanations. */
static void assert_offers(const char *line, const char *expected)
{
    char copy[256];
    char *words[MAX_WORDS];
    char found[1024] = "";
    size_t n = 0;
    struct ica_buffer out;
    (void)snprintf(copy, sizeof copy, "%s", line);
    char *rest = copy;
    for (char *word; n < MAX_WORDS && (word = strsep(&rest, " ")); n++) {
        words[n] = word;
    }
    ica_buffer_init(&out, 64 * 1024);
    assert_int_equal(ica_complete(words, n, &out, NULL), ICA_OK);
    for (const char *at = ica_buffer_text(&out); *at; at += strcspn(at, "\n") + 1) {
        size_t used = strlen(found);
        (void)snprintf(found + used, sizeof found - used, "%s%.*s", used ? " " : "",
                       (int)strcspn(at, "\t\n"), at);
    }
    ica_buffer_clear(&out);
    assert_string_equal(found, expected);
}

static void test_words(void **state)
{
    (void)state;
    assert_offers("cl", "cluster");
    assert_offers("complet", "completion"); /* The internal command is not offered. */
    assert_offers("help se", "search serve");
    assert_offers("-q s", "search serve");
    assert_offers("models re", "remove");
    assert_offers("collections res", "restore");
    assert_offers("completion ", "bash zsh fish");
    assert_offers("cluster pho", ":files");
    assert_offers("serve ", "");
    assert_offers("nonsense ", "cluster embed issues search index collections serve worker health "
                               "doctor models concepts keys "
                               "completion manual version");
}

static void test_options(void **state)
{
    (void)state;
    assert_offers("cluster --min-", "--min-cluster-size --min-samples");
    assert_offers("health --min-", "");
    assert_offers("cluster --strategy h", "hdbscan");
    assert_offers("cluster --strategy=h", "--strategy=hdbscan");
    assert_offers("cluster --strategy = h", "hdbscan"); /* Bash splits at "=". */
    assert_offers("cluster --linkage =", "average complete ward");
    assert_offers("--log-level error cluster --no", "--noise --no-cache");
    assert_offers("cluster -r --noise g", "group");
    assert_offers("cluster -g ", ":files");
    assert_offers("search --copy-to ", ":folders");
    assert_offers("cluster --model ", ":models");
    assert_offers("search -f ", ":formats search");
    assert_offers("cluster --clusters ", "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_words),
        cmocka_unit_test(test_options),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
