/* SPDX-License-Identifier: Apache-2.0 */
/* Named faces in metadata, read and written. ExifTool wrote regions.xmp. */
#include "support/cmocka_all.h"

#include <stdlib.h>
#include <string.h>

#include "adapters/metadata/takeout/takeout_json.h"
#include "adapters/metadata/xmp/xmp_sidecar.h"
#include "base/file_io.h"
#include "domain/image/box.h"
#include "domain/image/pixels.h"
#include "support/xmp/xmp_people.h"

#define USERS_FACES "Ana 10 10 20 40;Rui 50 20 10 30;Zé 0 0 0 0;"
#define PACKET(list)                                                                               \
    "<r:RDF xmlns:r='http://www.w3.org/1999/02/22-rdf-syntax-ns#'><r:Description "                 \
    "xmlns:m='" ICA_XMP_MWG "' xmlns:a='" ICA_XMP_AREA                                             \
    "'><m:Regions r:parseType='Resource'><m:RegionList>" list                                      \
    "</m:RegionList></m:Regions></r:Description></r:RDF>"

static const struct ica_named_face faces[] = {{{"E&a", 3}, {0.8F, 0.7F, 0.1F, 0.2F}},
                                              {{"Ana", 3}, {0.11F, 0.1F, 0.2F, 0.4F}}};

static struct ica_buffer buffer_of(const char *text)
{
    struct ica_buffer buffer;
    ica_buffer_init(&buffer, ICA_MAX_SIDECAR_BYTES);
    assert_int_equal(ica_buffer_append_text(&buffer, text, NULL), ICA_OK);
    return buffer;
}

static struct ica_buffer users_sidecar(void)
{
    struct ica_buffer sidecar = buffer_of("");
    assert_int_equal(ica_file_read(ICA_TEST_DATA "/xmp/regions.xmp", &sidecar, NULL), ICA_OK);
    return sidecar;
}

/* Boxes are in percent. */
static void assert_notes(const char *notes, const char *expected)
{
    struct ica_buffer text = buffer_of("");
    struct ica_named_face face;
    while (ica_notes_next_face(&notes, &face)) {
        assert_int_equal(
            ica_buffer_printf(&text, NULL, "%.*s %.0f %.0f %.0f %.0f;", (int)face.name.size,
                              face.name.text, 100 * (double)face.box.x, 100 * (double)face.box.y,
                              100 * (double)face.box.width, 100 * (double)face.box.height),
            ICA_OK);
    }
    assert_string_equal(ica_buffer_text(&text), expected);
    ica_buffer_clear(&text);
}

static void assert_faces(const struct ica_buffer *sidecar, unsigned orientation,
                         const char *expected)
{
    struct ica_image_info info = {.orientation = orientation};
    char *notes = NULL;
    ica_xmp_sidecar.read(sidecar->data, sidecar->size, &info, &notes);
    assert_notes(notes, expected);
    assert_null(ica_notes_next(ica_notes_title(notes)).text); /* no keywords */
    free(notes);
}

/* Write the first `n` faces, and check that doing so again changes nothing. */
static void write_faces(struct ica_buffer *sidecar, size_t n, unsigned orientation,
                        const struct ica_buffer *source)
{
    const struct ica_image_info info = {.width = 400, .height = 300, .orientation = orientation};
    const struct ica_keyword_change change = {.faces = faces,
                                              .n_faces = n,
                                              .info = &info,
                                              .sources = &source,
                                              .n_sources = source != NULL};
    for (int round = 0; round < 2; round++) {
        struct ica_buffer out = buffer_of("");
        assert_int_equal(
            ica_xmp_sidecar.write("a.jpg", sidecar->data, sidecar->size, &change, &out, NULL),
            ICA_OK);
        if (round) {
            assert_string_equal(ica_buffer_text(&out), ica_buffer_text(sidecar));
        }
        ica_buffer_clear(sidecar);
        *sidecar = out;
    }
}

/* Change the last letter of the first `text`. */
static void edit(struct ica_buffer *sidecar, const char *text)
{
    char *at = strstr((char *)sidecar->data, text);
    assert_non_null(at);
    at[strlen(text) - 1] = 'x';
}

static void test_reads_names_and_boxes(void **state)
{
    (void)state;
    struct ica_buffer sidecar = users_sidecar();
    assert_faces(&sidecar, 1, USERS_FACES);
    assert_faces(&sidecar, 6, "Ana 50 10 40 20;Rui 50 50 30 10;Zé 0 0 0 0;");
    ica_buffer_clear(&sidecar);
    sidecar = buffer_of(PACKET(
        "<r:Seq><r:li><r:Description m:Name='Edge' m:Type='Face'>"
        "<m:Area a:x='0' a:y='0.5' a:w='0.2' a:h='0.2'/></r:Description></r:li>"
        "<r:li><r:Description m:Name='Odd' m:Type='Face'>"
        "<m:Area a:x='nan' a:y='1e99' a:w='0.2' a:h='0.2'/></r:Description></r:li></r:Seq>"));
    assert_faces(&sidecar, 1, "Edge 0 40 10 20;Odd 0 0 0 0;");
    ica_buffer_clear(&sidecar);

    static const char json[] = "{\"favorited\": true, \"people\": [{\"name\": \"Ana\"}, {}]}";
    struct ica_takeout_facts facts;
    assert_true(ica_takeout_json_read((const uint8_t *)json, strlen(json), &facts));
    assert_notes(facts.people.text, "Ana 0 0 0 0;");
    assert_notes("\n  \n  1 2\n  1 2 3 4 \n 1 2 3 4 caption\n  1", "");
}

static void test_boxes_turn_like_pixels(void **state)
{
    (void)state;
    for (unsigned orientation = 1; orientation <= 8; orientation++) {
        struct ica_pixels pixels = {0};
        assert_int_equal(ica_pixels_init(&pixels, 4, 4, ICA_PIXELS_RGB, NULL), ICA_OK);
        memset(pixels.samples, 0, 4 * ica_pixels_row_bytes(&pixels));
        pixels.samples[ICA_PIXELS_RGB] = 1;
        assert_int_equal(ica_orientation_apply(&pixels, orientation, NULL), ICA_OK);
        struct ica_box box =
            ica_box_to_upright((struct ica_box){0.25F, 0, 0.25F, 0.25F}, orientation);
        assert_true(
            ica_pixels_row(&pixels, (uint32_t)(4 * box.y))[ICA_PIXELS_RGB * (size_t)(4 * box.x)]);
        ica_pixels_clear(&pixels);

        struct ica_buffer sidecar = buffer_of("");
        write_faces(&sidecar, 2, orientation, NULL);
        assert_faces(&sidecar, orientation, "");
        edit(&sidecar, ICA_XMP_OWN); /* now they look like another program's */
        assert_faces(&sidecar, orientation, "E&a 80 70 10 20;Ana 11 10 20 40;");
        ica_buffer_clear(&sidecar);
    }
}

static void test_keeps_the_users_regions(void **state)
{
    (void)state;
    struct ica_buffer original = users_sidecar();
    struct ica_buffer sidecar = users_sidecar();
    write_faces(&sidecar, 2, 1, NULL);
    assert_faces(&sidecar, 1, USERS_FACES);
    write_faces(&sidecar, 0, 1, NULL);
    assert_string_equal(ica_buffer_text(&sidecar), ica_buffer_text(&original));

    write_faces(&sidecar, 2, 1, NULL);
    edit(&sidecar, "Name>E&amp;a"); /* a renamed region is the user's */
    write_faces(&sidecar, 0, 1, NULL);
    assert_faces(&sidecar, 1, "Ana 10 10 20 40;E&x 80 70 10 20;Rui 50 20 10 30;Zé 0 0 0 0;");
    ica_buffer_clear(&sidecar);

    sidecar = buffer_of(PACKET("<r:Bag/>"));
    write_faces(&sidecar, 2, 1, NULL);
    write_faces(&sidecar, 2, 1, &original); /* the photo has gained regions since */
    assert_faces(&sidecar, 1, USERS_FACES);
    ica_buffer_clear(&sidecar);
    ica_buffer_clear(&original);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_reads_names_and_boxes),
        cmocka_unit_test(test_boxes_turn_like_pixels),
        cmocka_unit_test(test_keeps_the_users_regions),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
