/* SPDX-License-Identifier: Apache-2.0 */
/* Lists of class names as people type them and as datasets ship them. */
#include "support/cmocka_all.h"

#include <string.h>

#include "base/memory.h"
#include "base/option.h"
#include "domain/dataset/class_list.h"
#include "support/test_random.h"

#define MAX_BYTES 4096
#define NAMES     "mugs\nwall clocks\ncandles\n"
#define TREE                                                                                       \
    ".\n├── Kitchen\n│\u00A0\u00A0 └── mugs\n├── Wall\n│\u00A0\u00A0 └── wall clocks\n└── "        \
    "candles\n"

static const char *const lists[][2] = {
    {"mugs; wall clocks; candles", NAMES},
    {"mugs\twall clocks\tcandles\n", NAMES},
    {"mugs | wall clocks | candles", NAMES},
    {"mugs, wall clocks, candles;", NAMES},
    {"mugs, wall clocks,\ncandles\n", NAMES},
    {"\"mugs\",\"wall clocks\",\"candles\"\n", NAMES},
    {"['mugs', 'wall clocks', 'candles']", NAMES},
    {"[\n  \"mugs\",\n  \"wall clocks\",\n  \"candles\"\n]\n", NAMES},
    {"# my classes\n- mugs\n- wall clocks\n\n- candles", NAMES},
    {"category\nmugs\nwall clocks\ncandles\n", NAMES},
    {"mugs,0\nwall clocks,1\ncandles,2\n", NAMES},
    {"n0144,mugs\nn0145,wall clocks\nn0146,candles\n", NAMES},
    {"Nr;Art\n1;mugs\n2;wall clocks\n3;candles\n", NAMES},
    {"Shop;;\n\nlabel;Class Name;note\n0;mugs;new\n1;wall clocks;\n2;candles;\n", NAMES},
    {"0 mugs\n1 wall clocks\n2 candles\n", NAMES},
    {"1. mugs, 2. wall clocks, 3. candles", NAMES},
    {"1.\u00A0mugs\u200B\n2.\u3000wall\u202F clocks\n3. can\uFEFFdles\u2003\n", NAMES},
    {"mugs 0\nwall clocks 1\ncandles 2\n", NAMES},
    {"names:\n  0: mugs\n  1: 'wall clocks'\n  2: candles\n", NAMES},
    {"Thing,Count\nmugs,3\nwall clocks,2\ncandles,9\n", NAMES},
    {"Thing,Count,Price\nmugs,,1\nwall clocks,2,N/A\ncandles,9,3\n", NAMES},
    {"artigo;preço\nmugs;R$ 9,90\nwall clocks;19,00 €\ncandles;3\n", NAMES},
    {"class,scientific_name,common_name\nAves,Pica pica,Magpie\nAves,Parus,\n", "Magpie\nParus\n"},
    {"Home > mugs\nHome>Decor>wall clocks\ncandles\n", NAMES},
    {"Home/Kitchen/mugs\nHome/wall clocks\ncandles\n", NAMES},
    {"# Version: 1\n7 - Food, Drink\n21 - Food, Drink > Tea/Coffee\n", "Food, Drink\nTea/Coffee\n"},
    {"gid://shop/a : mugs\ngid://shop/b-1 : Decor › wall clocks\ngid://shop/b-2: candles", NAMES},
    {"n00000011 mugs\nn00000012 wall clocks\nn00000013 candles, tapers\n", NAMES},
    {"mugs, beakers, tankards, steins, large cups\nwall clocks\ncandles\n", NAMES},
    /* Trees */
    {TREE, NAMES},
    {"Kitchen\n\tmugs\nWall\n\twall clocks\ncandles\n", NAMES},
    {"Shop\n|-- mugs/\n|-- wall clocks/\n`-- candles/\n\n3 directories\n", NAMES},
    /* What only looks like a path or a code */
    {"tv/monitor\nAC/DC\n", "tv/monitor\nAC/DC\n"},
    {"size > 10\nsize >= 5\n", "size > 10\nsize >= 5\n"},
    {"1957 Chevrolet\nA380 cabin\n", "1957 Chevrolet\nA380 cabin\n"},
    {"2 - 4 years\n5 - 9 years\n", "2 - 4 years\n5 - 9 years\n"},
    /* What only looks like a table, a header or numbering */
    {"tench, Tinca tinca\ngoldfish\n", "tench, Tinca tinca\ngoldfish\n"},
    {"0 tench, Tinca tinca\n1 goldfish\n", "tench, Tinca tinca\ngoldfish\n"},
    {"\"cups, saucers\"; mugs", "cups, saucers\nmugs\n"},
    {"bottle\nlabel\ncork\n", "bottle\nlabel\ncork\n"},
    {"labels, receipts", "labels\nreceipts\n"},
    {"1 euro\n2 euro\n", "1 euro\n2 euro\n"},
    {"2 wheels, 4 legs", "2 wheels\n4 legs\n"},
    {"3d\n4k\n", "3d\n4k\n"},
};

static enum ica_status read_names(const char *text, struct ica_buffer *out, struct ica_error *err)
{
    struct ica_buffer entries = {.max_bytes = MAX_BYTES};
    enum ica_status status = ica_class_list_read(text, &entries, err);
    const char *list = ica_buffer_text(&entries);
    for (size_t at = 0, n; !status && (n = ica_option_list_next(list, &at)); at += n) {
        const char *name = list + at;
        size_t size = ica_class_name(ica_class_style_of(list), &name, n, 32);
        assert_true(name >= list + at && name + size <= list + at + n);
        status = size ? ica_buffer_printf(out, err, "%.*s\n", (int)size, name) : ICA_OK;
    }
    ica_buffer_clear(&entries);
    return status;
}

static void test_known_lists(void **state)
{
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(lists); i++) {
        struct ica_buffer out;
        struct ica_error err = {0};
        ica_buffer_init(&out, MAX_BYTES);
        if (read_names(lists[i][0], &out, &err)) {
            fail_msg("%s: %s", lists[i][0], err.text);
        }
        assert_string_equal(ica_buffer_text(&out), lists[i][1]);
        ica_buffer_clear(&out);
    }
}

static void test_trees_become_paths(void **state)
{
    (void)state;
    static const char *const trees[] = {
        "$ tree shop\nshop\n├── Home\n│   ├── Kitchen\n│   │   └── Mugs\n│   │       └── a.jpg\n"
        "│   └── Pots, pans\n├── list.txt\n└── Toys -> /mnt/toys\n\n6 directories, 2 files\n",
        ".\n|-- Home/\n|   |-- Kitchen/\n|   |   `-- Mugs/\n|   `-- Pots, pans/\n`-- Toys/\n",
        "Folder PATH listing\r\nVolume serial number is 1A2B-3C4D\r\nC:.\r\n│   a.jpg\r\n│\r\n"
        "├───Home\r\n│   ├───Kitchen\r\n│   │   └───Mugs\r\n│   └───Pots, pans\r\n└───Toys\r\n",
        "D:\\SHOP\n+---Home\n|   +---Kitchen\n|   |   \\---Mugs\n|   \\---Pots, pans\n\\---Toys\n",
        "C:.\nÃÄÄÄHome\n³   ÃÄÄÄKitchen\n³   ³   ÀÄÄÄMugs\n³   ÀÄÄÄPots, pans\nÀÄÄÄToys\n",
        "```\nHome\n├─ Kitchen\n│  └─ Mugs   # and cups\n└─ Pots, pans\nToys\n```\n",
        "# Shop\n- Home\n  * Kitchen\n    • Mugs\n  * Pots, pans\n- Toys\n",
        "1. Home\n   1. Kitchen\n      1) Mugs\n   2. Pots, pans\n2. Toys",
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(trees); i++) {
        struct ica_buffer out = {.max_bytes = MAX_BYTES};
        assert_int_equal(ica_class_option_read(trees[i], &out, NULL), ICA_OK);
        assert_string_equal(ica_buffer_text(&out),
                            "Home › Kitchen › Mugs\nHome › Pots, pans\nToys\n");
        ica_buffer_clear(&out);
    }
}

static void test_a_name_has_the_parents_of_its_entry(void **state)
{
    (void)state;
    static const char *const cases[][3] = {
        {"Home › Kitchen › Mugs\nToys\n", "Mugs", "Home|Kitchen|Mugs"},
        {"Home › Kitchen › Mugs\nToys\n", "Toys", ""},
        {"./Kitchen/Mugs\n./Kitchen/Pans\n", "Pans", "Kitchen|Pans"},
        {"Kitchen/Mugs\nClocks\n", "Kitchen/Mugs", "Kitchen|Mugs"},
        {"Men > Shoes\nWomen > Shoes\n", "Women > Shoes", "Women|Shoes"},
        {"7 - Food\n21 - Food > Tea/Coffee\n", "Tea/Coffee", "Food|Tea/Coffee"},
        {"cat\ntv/monitor\ndog\n", "tv/monitor", ""},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
        struct ica_class_path path = ica_class_list_find_path(cases[i][0], cases[i][1], 32);
        struct ica_buffer out = {.max_bytes = MAX_BYTES};
        for (size_t k = 0; k <= path.n_parents && path.n_parents > 0; k++) {
            struct ica_class_part part = k < path.n_parents ? path.parents[k] : path.name;
            assert_int_equal(ica_buffer_printf(&out, NULL, "%s%.*s", k > 0 ? "|" : "",
                                               (int)part.length, part.text),
                             ICA_OK);
        }
        assert_string_equal(ica_buffer_text(&out), cases[i][2]);
        ica_buffer_clear(&out);
    }
}

static void test_names_the_ambiguity(void **state)
{
    (void)state;
    static const char *const bad[][2] = {
        {"mugs, cups; clocks", "both commas and semicolons"},
        {"mugs;canecas\nclocks;relógios\n", "several columns"},
        {"mugs,kitchen\nclocks,hall\ncandles,hall\n", "several columns"},
        {"mugs,n/a\nclocks,1\ncandles,2\n", "several columns"},
        {"\"mugs\nclocks\n", "not closed"},
        {"path: data\nnames:\n  0: mugs\n", "YAML or JSON"},
        {"{\"0\": \"mugs\", \"1\": \"clocks\"}", "YAML or JSON"},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(bad); i++) {
        struct ica_buffer out;
        struct ica_error err = {0};
        ica_buffer_init(&out, MAX_BYTES);
        assert_int_equal(ica_class_list_read(bad[i][0], &out, &err), ICA_EINVALID);
        assert_non_null(strstr(err.text, bad[i][1]));
        ica_buffer_clear(&out);
    }
}

/* Whatever is wrong with a list, it is refused with a reason, or gives lines that are not empty. */
static void test_damaged_lists(void **state)
{
    (void)state;
    struct test_random random = {.state = 60};
    for (size_t round = 0; round < 5000; round++) {
        static const char marks[] = "\",;|[]:\n\t'-#01>/ \xFF";
        char text[MAX_BYTES];
        const char *list = lists[test_random_below(&random, ICA_ARRAY_LEN(lists))][0];
        size_t size = strlen(list);
        memcpy(text, list, size + 1);
        for (size_t n = test_random_below(&random, 8); n > 0; n--) {
            text[test_random_below(&random, size)] =
                marks[test_random_below(&random, sizeof marks)];
        }
        struct ica_buffer out;
        struct ica_error err = {0};
        ica_buffer_init(&out, MAX_BYTES);
        enum ica_status status = read_names(text, &out, &err);
        const char *names = ica_buffer_text(&out);
        assert_true(status == ICA_OK || (status == ICA_EINVALID && *err.text));
        assert_true(*names != '\n' && !strstr(names, "\n\n") && strlen(names) == out.size);
        ica_buffer_clear(&out);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_known_lists),
        cmocka_unit_test(test_trees_become_paths),
        cmocka_unit_test(test_a_name_has_the_parents_of_its_entry),
        cmocka_unit_test(test_names_the_ambiguity),
        cmocka_unit_test(test_damaged_lists),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
