/* SPDX-License-Identifier: Apache-2.0 */
/* Folding text, splitting it into the terms of a small vocabulary, and scoring them. */
#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/search/folded_text.h"
#include "domain/search/parsed_query.h"
#include "domain/search/query_evidence.h"
#include "support/cmocka_all.h"
#include "support/test_random.h"
#include "support/test_rounds.h"

enum entry {
    ANIMAL,
    DOG,
    PUPPY,
    CAT,
    HOT_DOG,
    BEACH,
    PERSON,
    ORANGE,
    BENCH,
    ON_BEACH,
    IN_WATER,
    IS_ORANGE,
    N_ENTRIES
};

/* The first English phrase names the entry in the tests. */
static const char *const phrases[N_ENTRIES][ICA_LANGUAGE_COUNT] = {
    [ANIMAL] = {"animal", "animal", "animal"},
    [DOG] = {"dog", "cachorro, cão", "perro"},
    [PUPPY] = {"puppy", "filhote de cachorro", "cachorro"},
    [CAT] = {"cat", "gato", "gato"},
    [HOT_DOG] = {"hot dog", "cachorro-quente", "perrito caliente"},
    [BEACH] = {"beach", "praia", "playa"},
    [PERSON] = {"person, people", "pessoa", "persona"},
    [ORANGE] = {"orange", "laranja", "naranja"},
    [BENCH] = {"bench, pulpy", "banco", "banco"},
    [ON_BEACH] = {"on the beach", "na praia", "en la playa"},
    [IN_WATER] = {"in the water", "na água", "en el agua"},
    [IS_ORANGE] = {"orange coloured, orange", "laranja", "naranja"},
};

static const char *const function_words[][ICA_LANGUAGE_COUNT] = {
    [ICA_TERM_STOP] = {"a, the, in, on, to, and, with, of, photos", "um, o, na, no, de",
                       "un, el, la, en"},
    [ICA_TERM_NEGATION] = {"without, no", "sem", "sin"},
    [ICA_TERM_ALTERNATIVE] = {"or", "ou", "o"},
};

static struct ica_term_index terms;

static int build_index(void **state)
{
    static const struct ica_term_link links[] = {{PUPPY, DOG}, {DOG, ANIMAL}, {CAT, ANIMAL}};
    (void)state;
    for (enum ica_language language = 0; language < ICA_LANGUAGE_COUNT; language++) {
        for (uint32_t entry = 0; entry < N_ENTRIES; entry++) {
            const struct ica_term_meaning meaning = {
                language, entry < ON_BEACH ? ICA_TERM_NAME : ICA_TERM_MODIFIER, ICA_TERM_MAIN,
                entry};
            assert_int_equal(ica_term_index_add(&terms, phrases[entry][language], meaning, NULL),
                             ICA_OK);
        }
        for (enum ica_term_role role = ICA_TERM_STOP; role <= ICA_TERM_ALTERNATIVE; role++) {
            const struct ica_term_meaning meaning = {language, role, ICA_TERM_MAIN, ICA_NO_TERM};
            assert_int_equal(
                ica_term_index_add(&terms, function_words[role][language], meaning, NULL), ICA_OK);
        }
    }
    for (size_t i = 0; i < ICA_ARRAY_LEN(links); i++) {
        assert_int_equal(ica_term_links_add(&terms.names, links[i], NULL), ICA_OK);
    }
    ica_term_index_sort(&terms);
    return 0;
}

static int clear_index(void **state)
{
    (void)state;
    ica_term_index_clear(&terms);
    return 0;
}

static void parse(struct ica_parsed_query *out, const char *text, enum ica_language preferred)
{
    struct ica_vocabulary_entry entries[N_ENTRIES] = {[ON_BEACH].kind = ICA_ENTRY_SETTING,
                                                      [IN_WATER].kind = ICA_ENTRY_SETTING,
                                                      [IS_ORANGE].kind = ICA_ENTRY_COLOUR};
    const struct ica_vocabulary vocabulary = {.entries = entries, .n = N_ENTRIES};
    ica_query_parse(out, &terms, text, preferred);
    ica_query_find_settings(out, &terms, &vocabulary);
}

/* `expected` is the language and the terms: "?" marks an unknown word, "-" an excluded term and "|"
 * an alternative. "~" marks a corrected word, and "/" precedes a setting. */
static void check(const char *text, enum ica_language preferred, const char *expected)
{
    struct ica_parsed_query query;
    char found[256];
    parse(&query, text, preferred);
    size_t used = (size_t)snprintf(found, sizeof found, "%s", ica_language_code(query.language));
    for (size_t i = 0; i < query.n_terms; i++) {
        const struct ica_query_term *term = &query.terms[i];
        bool is_known = term->entry != ICA_NO_TERM;
        const char *mark = is_known ? "" : "?";
        const char *name = is_known ? phrases[term->entry][ICA_LANGUAGE_EN] : term->typed;
        used += (size_t)snprintf(found + used, sizeof found - used, ", %s%s%s%.*s",
                                 term->is_excluded ? "-" : "", term->is_alternative ? "|" : "",
                                 term->is_corrected ? "~" : mark,
                                 (int)(is_known ? strcspn(name, ",") : term->typed_size), name);
        if (term->setting != ICA_NO_TERM) {
            used += (size_t)snprintf(found + used, sizeof found - used, "/%s",
                                     phrases[term->setting][ICA_LANGUAGE_EN]);
        }
    }
    assert_string_equal(found, expected);
}

static void test_folding(void **state)
{
    static const char *const cases[][2] = {
        {"  São_João2019/IMG-07.JPG", "sao joao 2019 img 07 jpg"},
        {"Sa\xcc\x83o", "sao"},
        {"¿NIÑOS? — ŁÓDŹ", "ninos lodz"},
        {"МОСКВА 東京、猫", "москва 東京 猫"},
        {"a\xff\xc3z", "a z"},
        {"?!", ""},
    };
    char folded[64];
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
        assert_int_equal(ica_text_fold(cases[i][0], folded, sizeof folded), strlen(cases[i][1]));
        assert_string_equal(folded, cases[i][1]);
    }
    assert_int_equal(ica_text_fold("one two", folded, 7), 3);
}

static void test_the_longest_phrase_wins(void **state)
{
    (void)state;
    check("Photos of a PUPPY on the beach!", ICA_LANGUAGE_EN, "en, puppy, on the beach");
    check("hot dogs", ICA_LANGUAGE_EN, "en, hot dog");
    check("hotdog", ICA_LANGUAGE_EN, "en, hot dog");
    check("cachorro quente", ICA_LANGUAGE_EN, "pt, hot dog");
}

static void test_plurals_and_diminutives(void **state)
{
    (void)state;
    check("puppies and beaches", ICA_LANGUAGE_EN, "en, puppy, beach/on the beach");
    check("caes animais", ICA_LANGUAGE_EN, "pt, dog, animal");
    check("filhotes de cachorro", ICA_LANGUAGE_EN, "pt, puppy");
    check("gatitos", ICA_LANGUAGE_EN, "es, cat");
    check("dog toes", ICA_LANGUAGE_EN, "en, dog, ?toes");
}

static void test_the_other_words_and_the_option_choose_the_language(void **state)
{
    (void)state;
    check("cachorro", ICA_LANGUAGE_EN, "pt, dog");
    check("cachorro", ICA_LANGUAGE_ES, "es, puppy");
    check("cachorro en la playa", ICA_LANGUAGE_PT, "es, puppy, on the beach");
    check("cachorro na praia", ICA_LANGUAGE_ES, "pt, dog, on the beach");
    check("cachorro on the beach", ICA_LANGUAGE_EN, "en, dog, on the beach");
}

static void test_a_colour_beside_a_name(void **state)
{
    (void)state;
    check("orange cat", ICA_LANGUAGE_EN, "en, orange coloured, cat");
    check("gato laranja", ICA_LANGUAGE_EN, "pt, cat, orange coloured");
    check("orange with a cat", ICA_LANGUAGE_EN, "en, orange, cat");
}

static void test_exclusions_and_alternatives(void **state)
{
    (void)state;
    check("beach without people or a dog", ICA_LANGUAGE_EN, "en, beach, -person, -dog");
    check("no people on the beach", ICA_LANGUAGE_EN, "en, -person, on the beach");
    check("gato no cachorro", ICA_LANGUAGE_EN, "pt, cat, dog");
    check("cats or dogs", ICA_LANGUAGE_EN, "en, cat, |dog");
    check("beach \"no dogs\"", ICA_LANGUAGE_EN, "en, beach/on the beach, dog");
    check("-\"cats and dogs\" beach", ICA_LANGUAGE_EN, "en, -cat, -dog, beach");
    check("cat -\"hot dog\"", ICA_LANGUAGE_EN, "en, cat, -hot dog");
    check("dog without Mia and Tom", ICA_LANGUAGE_EN, "en, dog, -?Mia, -?Tom");
    check("dog without Mia and with Tom", ICA_LANGUAGE_EN, "en, dog, -?Mia, ?Tom");
    check("dog –Tom —“Mia”", ICA_LANGUAGE_EN, "en, dog, -?Tom, -?Mia");
}

static void test_excluded_words_form_phrases(void **state)
{
    static const char *const cases[][2] = {
        {"-\"Mia Smith\"", "mia smith"},
        {"without Mia Smith", "mia smith"},
        {"no orange cats", "orange cats"},
        {"-\"cats and dogs\"", "cats and dogs"},
        {"-Mia -Tom", "tom"},
        {"without Mia, Tom", "tom"},
        {"-\"Mia\" -\"Tom\"", "tom"},
        {"without cats dogs", "dogs"},
    };
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
        struct ica_parsed_query query;
        parse(&query, cases[i][0], ICA_LANGUAGE_EN);
        assert_string_equal(query.terms[1].phrase, cases[i][1]);
        assert_int_equal(query.terms[1].extends_exclusion, strchr(cases[i][1], ' ') != NULL);
    }
}

static void test_unknown_words_stay_as_typed(void **state)
{
    (void)state;
    check("dog with Zoë", ICA_LANGUAGE_EN, "en, dog, ?Zoë");
    check("the photos", ICA_LANGUAGE_EN, "en, ?the, ?photos");
    check("...", ICA_LANGUAGE_PT, "pt");
}

static void test_a_place_beside_a_name_is_also_a_setting(void **state)
{
    (void)state;
    check("beach dog", ICA_LANGUAGE_EN, "en, beach/on the beach, dog");
    check("puppy on teh beach", ICA_LANGUAGE_EN, "en, puppy, ?teh, beach/on the beach");
    check("cachorro praia", ICA_LANGUAGE_EN, "pt, dog, beach/on the beach");
    check("perro agua", ICA_LANGUAGE_EN, "es, dog, in the water");
    check("beach", ICA_LANGUAGE_EN, "en, beach");
    check("water", ICA_LANGUAGE_EN, "en, ?water");
    check("dog or beach", ICA_LANGUAGE_EN, "en, dog, |beach");
    check("dog without beach", ICA_LANGUAGE_EN, "en, dog, -beach");
}

static void test_typos(void **state)
{
    (void)state;
    check("pupy", ICA_LANGUAGE_EN, "en, ~puppy"); /* rather than "pulpy" */
    check("puppyy oragne persin", ICA_LANGUAGE_EN, "en, ~puppy, ~orange coloured, ~person");
    check("dog baech", ICA_LANGUAGE_EN, "en, dog, ~beach/on the beach");
    check("cachoro", ICA_LANGUAGE_EN, "en, ~dog");
    check("beech", ICA_LANGUAGE_EN, "en, ?beech"); /* beach or bench */
    check("Pupy dogg pupi", ICA_LANGUAGE_EN, "en, ?Pupy, ?dogg, ?pupi");
}

static double score(const char *text, struct ica_match_evidence evidence)
{
    struct ica_parsed_query query;
    parse(&query, text, ICA_LANGUAGE_EN);
    return ica_match_score(&query, &evidence);
}

static void test_the_second_name_need_not_be_the_main_subject(void **state)
{
    const struct ica_match_evidence small = {.seen = 3, .odds = {3, -5}};
    const struct ica_match_evidence absent = {.seen = 3, .odds = {3, -10}};
    (void)state;
    assert_true(score("dog and cat", small) >= ica_match_cutoff(0.8));
    assert_true(score("dog and cat", absent) < ica_match_cutoff(0));
}

static void test_a_wrong_correction_does_not_hide_what_the_sentence_matches(void **state)
{
    struct ica_match_evidence evidence = {
        .seen = 1, .odds = {-9}, .has_sentence = true, .sentence_odds = 4};
    (void)state;
    assert_true(score("poppy", evidence) > 0.9);
    evidence.odds[0] = 4;
    evidence.sentence_odds = -9;
    assert_true(score("poppy", evidence) > 0.9);
}

/* `typed` and `vocabulary` are the log-odds of the whole text and of its first term. */
static double score_words(const char *text, double typed, double vocabulary)
{
    return score(
        text, (struct ica_match_evidence){
                  .seen = 1, .odds = {vocabulary}, .has_sentence = true, .sentence_odds = typed});
}

static void test_a_known_word_scores_at_least_as_an_unknown_one(void **state)
{
    static const char *const texts[] = {"dog", "orange cat", "cats or dogs", "dog or okapi"};
    (void)state;
    for (int typed = -8; typed <= 8; typed++) {
        const struct ica_match_evidence unknown = {
            .has_sentence = true, .sentence_odds = typed, .may_be_nonsense = true};
        for (size_t i = 0; i < ICA_ARRAY_LEN(texts); i++) {
            assert_true(score_words(texts[i], typed, -20) >= score("okapi", unknown));
        }
    }
}

static void test_the_vocabulary_adds_matches_behind_those_of_the_typed_word(void **state)
{
    double disputed = score_words("dog", 2, -10);
    double added = score_words("dog", -4, 5);
    (void)state;
    assert_true(disputed > added);
    assert_true(added >= ica_match_cutoff(disputed));
    assert_true(score_words("dog", -4, -4) < ica_match_cutoff(0));
}

static bool is_choice(const char *text)
{
    struct ica_parsed_query query;
    parse(&query, text, ICA_LANGUAGE_EN);
    return ica_query_is_choice(&query);
}

static void test_a_choice_has_only_alternatives(void **state)
{
    (void)state;
    assert_true(is_choice("cats or dogs or okapis"));
    assert_true(is_choice("cats or dogs without people"));
    assert_false(is_choice("cats"));
    assert_false(is_choice("cats and dogs"));
    assert_false(is_choice("cats or dogs on the beach"));
}

static void test_broader_and_narrower_names(void **state)
{
    bool below[N_ENTRIES] = {[ANIMAL] = true};
    bool above[N_ENTRIES] = {[PUPPY] = true};
    (void)state;
    ica_term_index_mark_narrower(&terms, below);
    ica_term_index_mark_broader(&terms, above);
    for (size_t entry = 0; entry < N_ENTRIES; entry++) {
        assert_int_equal(below[entry], entry <= CAT);
        assert_int_equal(above[entry], entry <= PUPPY);
    }
}

static void test_any_bytes_give_ordered_terms_within_the_text(void **state)
{
    static const char *const pieces[] = {
        " ",       " ",        "dog",      "s",
        "on the ", "beach",    "no ",      "or ",
        "é",       "\xcc\x83", "\xe2\x80", "\xf0\x9f\x90\xb6",
        "\xff",    "7",        "Я",        "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"};
    struct test_random random = {.state = 32};
    (void)state;
    for (size_t round = 0; round < test_rounds(2000); round++) {
        char text[4096] = "";
        char folded[2][2 * sizeof text];
        size_t used = 0;
        for (size_t n = test_random_below(&random, 120); n > 0; n--) {
            used += (size_t)snprintf(text + used, sizeof text - used, "%s",
                                     pieces[test_random_below(&random, ICA_ARRAY_LEN(pieces))]);
        }
        size_t length = ica_text_fold(text, folded[0], sizeof folded[0]);
        assert_true(ica_text_is_utf8(folded[0], length));
        (void)ica_text_fold(folded[0], folded[1], sizeof folded[1]);
        assert_string_equal(folded[0], folded[1]);

        struct ica_parsed_query query;
        const char *end = text;
        parse(&query, text, (enum ica_language)(round % ICA_LANGUAGE_COUNT));
        assert_int_equal(query.n_terms > 0, length > 0);
        for (size_t i = 0; i < query.n_terms; i++) {
            assert_true(query.terms[i].typed >= end);
            end = query.terms[i].typed + query.terms[i].typed_size;
            assert_true(end <= text + used);
            assert_non_null(strstr(folded[0], query.terms[i].folded));
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_folding),
        cmocka_unit_test(test_the_longest_phrase_wins),
        cmocka_unit_test(test_plurals_and_diminutives),
        cmocka_unit_test(test_the_other_words_and_the_option_choose_the_language),
        cmocka_unit_test(test_a_colour_beside_a_name),
        cmocka_unit_test(test_exclusions_and_alternatives),
        cmocka_unit_test(test_excluded_words_form_phrases),
        cmocka_unit_test(test_unknown_words_stay_as_typed),
        cmocka_unit_test(test_a_place_beside_a_name_is_also_a_setting),
        cmocka_unit_test(test_typos),
        cmocka_unit_test(test_the_second_name_need_not_be_the_main_subject),
        cmocka_unit_test(test_a_wrong_correction_does_not_hide_what_the_sentence_matches),
        cmocka_unit_test(test_a_known_word_scores_at_least_as_an_unknown_one),
        cmocka_unit_test(test_the_vocabulary_adds_matches_behind_those_of_the_typed_word),
        cmocka_unit_test(test_a_choice_has_only_alternatives),
        cmocka_unit_test(test_broader_and_narrower_names),
        cmocka_unit_test(test_any_bytes_give_ordered_terms_within_the_text),
    };
    return cmocka_run_group_tests(tests, build_index, clear_index);
}
