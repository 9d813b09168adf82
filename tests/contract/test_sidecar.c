/* SPDX-License-Identifier: Apache-2.0 */
/* XMP sidecars as other programs write them: read, and given more keywords. exiftool.xmp and
 * exiv2.xmp are those tools' own work, which immich, digiKam and darktable use; camera-raw.xmp has
 * the form of Adobe's programs. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/metadata/xmp/xmp_sidecar.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "domain/image/photo_name.h"
#include "domain/image/photo_notes.h"
#include "support/test_random.h"

#define MAX_BYTES ((size_t)1 << 20)

static const char *const samples[] = {"exiftool.xmp", "exiv2.xmp", "camera-raw.xmp"};

struct sidecar_facts {
    struct ica_image_info info;
    char *notes;
};

static struct ica_buffer read_sample(const char *name)
{
    char path[512];
    struct ica_buffer content;
    ica_buffer_init(&content, MAX_BYTES);
    (void)snprintf(path, sizeof path, "%s/xmp/%s", ICA_TEST_DATA, name);
    assert_int_equal(ica_file_read(path, &content, NULL), ICA_OK);
    return content;
}

static struct sidecar_facts read_facts(const struct ica_buffer *sidecar)
{
    struct sidecar_facts facts = {0};
    ica_xmp_sidecar.read(sidecar->data, sidecar->size, &facts.info, &facts.notes);
    return facts;
}

/* The sidecar with these keywords. */
static struct ica_buffer change(const struct ica_buffer *sidecar,
                                const struct ica_keyword *keywords, size_t n, const char *top)
{
    const struct ica_keyword_change wanted = {.keywords = keywords, .n_keywords = n, .top = top};
    struct ica_buffer out;
    struct ica_error err = {0};
    ica_buffer_init(&out, MAX_BYTES);
    if (ica_xmp_sidecar.write("IMG.NEF", sidecar ? sidecar->data : NULL,
                              sidecar ? sidecar->size : 0, &wanted, &out, &err)) {
        fail_msg("%s", err.text);
    }
    return out;
}

static void test_reads_what_programs_write(void **state)
{
    (void)state;
    static const struct {
        const char *taken_at;
        const char *utc_offset;
        const char *camera;
        double latitude;
        int rating;
        const char *notes;
    } expected[] = {
        {"2023:07:01 18:30:00", "+02:00", "", 47.37, 5, "\n Am See\nZürich\nAnna & Ben\n"},
        {"2021:03:04 05:06:07", "", "Panasonic DMC-FZ8", 47.37, 3,
         "Am See\ncolours\nVierecke <4>\nZürich\nAnna\n"},
        {"2022:08:14 07:15:02", "", "NIKON Z 6", 0, -1, "\nanimals\nheron\n"},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(samples); i++) {
        struct ica_buffer sidecar = read_sample(samples[i]);
        struct sidecar_facts said = read_facts(&sidecar);
        assert_string_equal(said.info.taken_at, expected[i].taken_at);
        assert_string_equal(said.info.facts.utc_offset, expected[i].utc_offset);
        assert_string_equal(said.info.facts.camera, expected[i].camera);
        assert_float_equal(said.info.facts.latitude, expected[i].latitude, 1e-6);
        assert_int_equal(said.info.facts.rating, expected[i].rating);
        assert_string_equal(said.notes, expected[i].notes);
        free(said.notes);
        ica_buffer_clear(&sidecar);
    }
}

/* The sidecar's values override the photo's; missing ones fall back to the photo. */
static void test_counts_more_than_the_photo(void **state)
{
    (void)state;
    struct ica_buffer sidecar = read_sample("exiftool.xmp");
    struct ica_image_info info = {
        .taken_at = "2000:01:01 00:00:00",
        .facts = {.date_kind = ICA_DATE_TAKEN, .camera = "Canon EOS 80D", .rating = 1}};
    char *notes = strdup("\nold\n");
    ica_xmp_sidecar.read(sidecar.data, sidecar.size, &info, &notes);
    assert_string_equal(info.taken_at, "2023:07:01 18:30:00");
    assert_string_equal(info.facts.camera, "Canon EOS 80D");
    assert_int_equal(info.facts.rating, 5);
    assert_string_equal(notes, "\n Am See\nZürich\nAnna & Ben\n");
    free(notes);
    ica_buffer_clear(&sidecar);
}

static void test_a_new_sidecar(void **state)
{
    (void)state;
    static const struct ica_keyword keywords[] = {
        {{"Image Cluster AI", "a <b> & \"c\"\x01"}}, {{"black/white|grey"}}, {{""}}, {{NULL}}};
    struct ica_buffer made = change(NULL, keywords, 4, NULL);
    const char *text = ica_buffer_text(&made);
    struct sidecar_facts said = read_facts(&made);
    assert_string_equal(said.notes, "\na <b> & \"c\"\nblack/white/grey\nblack|white|grey\n");
    assert_non_null(strstr(text, "<rdf:li>Image Cluster AI/a &lt;b&gt; &amp; \"c\"</rdf:li>"));
    assert_non_null(strstr(text, "<rdf:li>Image Cluster AI|a &lt;b&gt; &amp; \"c\"</rdf:li>"));
    assert_non_null(strstr(text, "SidecarForExtension>NEF<"));
    free(said.notes);
    ica_buffer_clear(&made);
}

/* Every byte of the original is there in its order, but for the lists of keywords. */
static void test_keeps_what_others_wrote(void **state)
{
    (void)state;
    static const struct ica_keyword keyword = {{"Image Cluster AI", "water birds"}};
    static const char *const kept[] = {"Am See", "crs:Name=\"Adobe Color\"", "not a keyword",
                                       "crs:Exposure2012=\"+0.35\"", "47,22.2"};
    for (size_t i = 0; i < ICA_ARRAY_LEN(samples); i++) {
        struct ica_buffer before = read_sample(samples[i]);
        struct ica_buffer after = change(&before, &keyword, 1, NULL);
        struct ica_buffer again = change(&after, &keyword, 1, NULL);
        struct sidecar_facts old = read_facts(&before);
        struct sidecar_facts said = read_facts(&after);
        for (size_t k = 0; k < ICA_ARRAY_LEN(kept); k++) {
            assert_int_equal(!strstr(ica_buffer_text(&before), kept[k]),
                             !strstr(ica_buffer_text(&after), kept[k]));
        }
        assert_memory_equal(&old.info.facts, &said.info.facts, sizeof old.info.facts);
        assert_memory_equal(said.notes, old.notes, strlen(old.notes));
        assert_string_equal(said.notes + strlen(old.notes), "water birds\n");
        assert_string_equal(ica_buffer_text(&again), ica_buffer_text(&after));
        free(old.notes);
        free(said.notes);
        ica_buffer_clear(&before);
        ica_buffer_clear(&after);
        ica_buffer_clear(&again);
    }
}

/* Programs look only at the first list that they know: a new one needs all keywords. */
static void test_new_lists_have_the_old_keywords(void **state)
{
    (void)state;
    static const struct ica_keyword keyword = {{"birds"}};
    struct ica_buffer before = read_sample("camera-raw.xmp");
    struct ica_buffer after = change(&before, &keyword, 1, NULL);
    const char *tags = strstr(ica_buffer_text(&after), "<digiKam:TagsList");
    assert_non_null(tags);
    assert_non_null(strstr(tags, "<rdf:li>animals/heron</rdf:li>"));
    assert_non_null(strstr(tags, "<rdf:li>birds</rdf:li>"));
    ica_buffer_clear(&before);
    ica_buffer_clear(&after);
}

static void test_replaces_its_own_keywords(void **state)
{
    (void)state;
    static const struct ica_keyword first[] = {{{"groups", "heron"}}, {{"groups", "lakes"}}};
    static const struct ica_keyword second = {{"groups", "rivers"}};
    struct ica_buffer before = read_sample("camera-raw.xmp");
    struct ica_buffer once = change(&before, first, 2, "groups");
    struct ica_buffer twice = change(&once, &second, 1, "groups");
    struct sidecar_facts said = read_facts(&twice);
    assert_non_null(strstr(ica_buffer_text(&once), "groups/lakes"));
    assert_null(strstr(ica_buffer_text(&twice), "lakes"));
    assert_string_equal(said.notes, "\nanimals\nheron\nrivers\n"); /* one heron was the user's */
    free(said.notes);
    ica_buffer_clear(&before);
    ica_buffer_clear(&once);
    ica_buffer_clear(&twice);
}

static void test_refuses_what_it_would_spoil(void **state)
{
    (void)state;
    static const char *const bad[] = {
        "no XML",
        "<x:xmpmeta xmlns:x='adobe:ns:meta/'/>",
        "<!DOCTYPE a [<!ENTITY b 'c'>]>"
        "<rdf:RDF xmlns:rdf='http://www.w3.org/1999/02/22-rdf-syntax-ns#'></rdf:RDF>",
        "<?xml version='1.0' encoding='ISO-8859-1'?>"
        "<rdf:RDF xmlns:rdf='http://www.w3.org/1999/02/22-rdf-syntax-ns#'></rdf:RDF>",
        "<rdf:RDF xmlns:rdf='http://www.w3.org/1999/02/22-rdf-syntax-ns#'><rdf:Description "
        "xmlns:dc='http://purl.org/dc/elements/1.1/' dc:subject='dog'/></rdf:RDF>",
        "<rdf:RDF xmlns:rdf='http://www.w3.org/1999/02/22-rdf-syntax-ns#'><rdf:Description "
        "xmlns:dc='http://purl.org/dc/elements/1.1/'><dc:subject rdf:nodeID='a'/>"
        "</rdf:Description></rdf:RDF>",
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(bad); i++) {
        const struct ica_keyword_change nothing = {0};
        struct ica_buffer out;
        struct ica_error err = {0};
        ica_buffer_init(&out, MAX_BYTES);
        enum ica_status status = ica_xmp_sidecar.write("a.jpg", (const uint8_t *)bad[i],
                                                       strlen(bad[i]), &nothing, &out, &err);
        assert_true(status == ICA_ECORRUPT || status == ICA_EUNAVAILABLE);
        assert_true(err.text[0] && out.size == 0);
        ica_buffer_clear(&out);
    }
}

/* Whatever bytes change, the sidecar is refused, or what comes out can be read and extended again.
 */
static void test_damaged_sidecars(void **state)
{
    (void)state;
    static const struct ica_keyword keyword = {{"birds"}};
    struct test_random random = {3};
    for (int round = 0; round < 6000; round++) {
        struct ica_buffer sidecar = read_sample(samples[round % 3]);
        const struct ica_keyword_change wanted = {
            .keywords = &keyword, .n_keywords = 1, .top = "animals"};
        struct ica_buffer out;
        ica_buffer_init(&out, MAX_BYTES);
        for (int i = 0; i < 3; i++) {
            sidecar.data[test_random_below(&random, sidecar.size)] =
                (uint8_t)test_random_below(&random, i ? 128 : 256);
        }
        sidecar.size -= round % 5 ? 0 : test_random_below(&random, sidecar.size);
        struct sidecar_facts said = read_facts(&sidecar);
        if (!ica_xmp_sidecar.write("a.jpg", sidecar.data, sidecar.size, &wanted, &out, NULL)) {
            struct ica_buffer again = change(&out, &keyword, 1, "animals");
            assert_string_equal(ica_buffer_text(&again), ica_buffer_text(&out));
            assert_non_null(strstr(ica_buffer_text(&out), "<rdf:li>birds</rdf:li>"));
            ica_buffer_clear(&again);
        }
        free(said.notes);
        ica_buffer_clear(&sidecar);
        ica_buffer_clear(&out);
    }
}

static void test_names(void **state)
{
    (void)state;
    static const char *const cases[][3] = {
        {"a.b/IMG.JPG", "a.b/IMG.JPG.xmp", "a.b/IMG.xmp"},
        {"a.b/scan", "a.b/scan.xmp", "a.b/scan.xmp"},
        {".hidden", ".hidden.xmp", ".hidden.xmp"},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
        for (int naming = 0; naming < ICA_N_SIDECAR_NAMINGS; naming++) {
            char *path = ica_sidecar_path(cases[i][0], (enum ica_sidecar_naming)naming);
            assert_string_equal(path, cases[i][naming + 1]);
            free(path);
        }
    }
    assert_int_equal(ica_sidecar_naming_of("a.b/IMG.JPG.xmp"), ICA_SIDECAR_OF_FILE);
    assert_int_equal(ica_sidecar_naming_of("a.b/IMG.xmp"), ICA_SIDECAR_OF_NAME);
    assert_int_equal(ica_sidecar_naming_of("a.b/day.one.XMP"), ICA_SIDECAR_OF_NAME);
    assert_int_equal(ica_sidecar_naming_of(""), ICA_SIDECAR_OF_NAME);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_reads_what_programs_write),
        cmocka_unit_test(test_counts_more_than_the_photo),
        cmocka_unit_test(test_a_new_sidecar),
        cmocka_unit_test(test_keeps_what_others_wrote),
        cmocka_unit_test(test_new_lists_have_the_old_keywords),
        cmocka_unit_test(test_replaces_its_own_keywords),
        cmocka_unit_test(test_refuses_what_it_would_spoil),
        cmocka_unit_test(test_damaged_sidecars),
        cmocka_unit_test(test_names),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
