/* SPDX-License-Identifier: Apache-2.0 */
/* Lists of groups as this program, spreadsheets, COCO and FiftyOne write them. */
#include "support/cmocka_all.h"

#include <string.h>

#include "adapters/metadata/group_list/group_list.h"
#include "base/memory.h"
#include "base/text_file.h"
#include "support/test_random.h"

#define MAX_BYTES 4096

/* "path|group|name;" of each image */
static enum ica_status append(void *context, const struct ica_listed_image *image,
                              struct ica_error *err)
{
    return ica_buffer_printf(context, err, "%s|%s|%s;", image->path, image->group, image->name);
}

static enum ica_status read_list(const char *bytes, size_t size, struct ica_buffer *out,
                                 struct ica_error *err)
{
    struct ica_buffer text;
    ica_buffer_init(&text, MAX_BYTES);
    ica_buffer_init(out, 2 * MAX_BYTES);
    enum ica_status status = ica_buffer_append(&text, bytes, size, err);
    status = status ? status : ica_text_decode(&text, err);
    const struct ica_list_reading reading = {.visit = append, .context = out};
    status = status ? status : ica_group_list.read(&text, &reading, err);
    ica_buffer_clear(&text);
    return status;
}

static const char *const lists[][2] = {
    /* Tables */
    {"path,label\na.jpg,dogs\nb/c.jpg,cats\n", "a.jpg|dogs|dogs;b/c.jpg|cats|cats;"},
    {"a.jpg,dogs\nb.jpg,cats", "a.jpg|dogs|dogs;b.jpg|cats|cats;"},
    {"\xEF\xBB\xBF"
     "Filename;Category\r\n\r\na.jpg;dogs, big\r\n",
     "a.jpg|dogs, big|dogs, big;"},
    {"sep=|\nimage|class\n\"a|1.jpg\"|\"the \"\"dogs\"\"\"\n",
     "a|1.jpg|the \"dogs\"|the \"dogs\";"},
    {"label\tscore\tfile name\nDogs\t0.5\tmy dog.jpg\n", "my dog.jpg|Dogs|Dogs;"},
    {"path,cluster,description,noise\n'=1.jpg,3,dogs,0\nb.jpg,4,,1\n", "=1.jpg|3|dogs;b.jpg||;"},
    /* Tables whose contents show the columns */
    {"a.jpg,11,10,200,200,mug\nb.jpg,,,,,\n", "a.jpg|mug|mug;b.jpg||;"},
    {"a.jpg,n/a,x\nb.jpg,1.1E+01,x\nc.jpg,12,x\n", "a.jpg|x|x;b.jpg|x|x;c.jpg|x|x;"},
    {"0;dogs;a.jpg\n1;cats;b.jpg\n", "a.jpg|dogs|dogs;b.jpg|cats|cats;"},
    {"a.jpg,0.98,3\nb.jpg,1,0\n", "a.jpg|3|3;b.jpg|0|0;"},
    {"a,photo 1\nb.jpg,photo\n", "a|photo 1|photo 1;b.jpg|photo|photo;"},
    {"a.jpg,dogs,in the hall\n", "a.jpg|dogs|dogs;"},
    {"image label\nmy a.jpg 0\nb.jpg  tench, a fish\n",
     "my a.jpg|0|0;b.jpg|tench, a fish|tench, a fish;"},
    {"a.jpg 10 20 sea lion 2\n", "a.jpg|sea lion 2|sea lion 2;"},
    {",filename, clock, mug\n0,a.jpg, 0, 1\n1,b.jpg, 1.0, True\n2,c.jpg,-1,\n",
     "a.jpg|mug|mug;b.jpg|clock|clock;b.jpg|mug|mug;c.jpg||;"},
    /* This program's JSON */
    {"{\"clusters\":[{\"description\":\"dogs\",\"unclustered\":false},{\"unclustered\":true}],"
     "\"images\":[{\"id\":\"a.jpg\",\"cluster\":0},{\"id\":\"b.jpg\",\"cluster\":1}]}",
     "a.jpg|0|dogs;b.jpg||;"},
    {"{\"id\":\"a.jpg\",\"cluster\":2,\"noise\":false,\"description\":\"dogs\"}\n"
     "{\"id\":\"b.jpg\",\"cluster\":3,\"noise\":true}\n{\"id\":\"c.jpg\",\"error\":\"broken\"}\n",
     "a.jpg|2|dogs;b.jpg||;c.jpg||;"},
    /* Other programs' JSON */
    {"{\"images\":[{\"id\":7,\"file_name\":\"a.jpg\"},{\"id\":8,\"file_name\":\"b.jpg\"}],"
     "\"annotations\":[{\"image_id\":7,\"category_id\":2},{\"image_id\":7,\"category_id\":1},"
     "{\"image_id\":9,\"category_id\":2}],\"categories\":[{\"id\":2,\"name\":\"dog\"}]}",
     "a.jpg|2|dog;||;||;"},
    {"{\"classes\":[\"cats\",\"dogs\"],\"labels\":{\"2019/a\":1,\"b\":\"birds\",\"c\":null}}",
     "2019/a|1|dogs;b|birds|birds;c||;"},
    /* As people save them */
    {"path, label\na.jpg , \"Big, dogs\" \nb.jpg,\xC2\xA0\xC3\xA0\xC2\xA0\n",
     "a.jpg|Big, dogs|Big, dogs;b.jpg|\xC3\xA0|\xC3\xA0;"},
    {"My photos, sorted\n;;\n\n;File Name;Choice\n1;a.jpg;dogs\n;;\n", "a.jpg|dogs|dogs;"},
    {"path,label,description\na.jpg,dogs,in the hall\n", "a.jpg|dogs|dogs;"},
    {"a.jpg,dogs|cats\nb.jpg,cats|cows\n", "a.jpg|dogs|cats|dogs|cats;b.jpg|cats|cows|cats|cows;"},
    {"Shop, 2024\nBy Ana, Rui\npath;score;label\na.jpg;0,5;12\" pizza\n",
     "a.jpg|12\" pizza|12\" pizza;"},
    {"id;label;note\n7;dogs;\"one,\ntwo,\nthree,\nfour,\"\n", "7|dogs|dogs;"},
    {"a.jpg,\"Weird Al\" Yankovic\nb.jpg,\"dogs\"\n",
     "a.jpg|Weird Al Yankovic|Weird Al Yankovic;b.jpg|dogs|dogs;"},
    {"Shop | 2024\nx|y,a.jpg\n", "a.jpg|x|y|x|y;"},
    {"name,labels\na.jpg,dogs\n", "a.jpg|dogs|dogs;"},
    {"path;cluster\na.jpg;0,0\nb.jpg;-1\nc.jpg;-1.0\nd.jpg;007\n",
     "a.jpg|0|0;b.jpg||;c.jpg||;d.jpg|007|007;"},
    {"path,cluster,noise\na.jpg,1,True\n", "a.jpg||;"},
    {"[1].jpg,dogs\n", "[1].jpg|dogs|dogs;"},
    {"{\"classes\":[\"cats\",\"dogs\",\"2\"],\"labels\":{\"a\":0.0,\"b\":\"1\",\"c\":\"2\",\"d\":-"
     "1,\"e\":[0,{\"label\":1}]}}",
     "a|0|cats;b|1|dogs;c|2|2;d||;e|0|cats;e|1|dogs;"},
    {"{\"images\":[{\"id\":\"x\",\"file_name\":\"a.jpg\"}],\"annotations\":[{\"image_id\":\"x\","
     "\"category_id\":2.0}],\"categories\":[{\"id\":\"2\",\"name\":\"dog\"}]}",
     "a.jpg|2|dog;"},
    {"[{\"File Name\":\"a.jpg\",\"Label\":\"dogs\"}]", "a.jpg|dogs|dogs;"},
    {"{\"a.jpg\":\"dogs\"}", "a.jpg|dogs|dogs;"},
};

static void test_known_lists(void **state)
{
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(lists); i++) {
        struct ica_buffer out;
        struct ica_error err = {0};
        if (read_list(lists[i][0], strlen(lists[i][0]), &out, &err)) {
            fail_msg("%s: %s", lists[i][0], err.text);
        }
        assert_string_equal(ica_buffer_text(&out), lists[i][1]);
        ica_buffer_clear(&out);
    }
}

static void test_says_what_is_wrong(void **state)
{
    (void)state;
    static const char *const bad[][2] = {
        {"", "Expected a table"},
        {"// exported\n[{\"path\": \"a.jpg\", \"label\": \"x\"}]", "Line 1: invalid JSON"},
        {"one column\na.jpg\n", "Expected a table"},
        {"path,width\na.jpg,12\n", "None of the columns"},
        {"path,species,blurred,dark\na.jpg,dog,0,1\n", "None of the columns"},
        {"path,cat,dog\na.jpg,0.2,0.8\n", "None of the columns"},
        {"a.jpg,11,10,200,200,3\n", "5 columns"},
        {"path,cat,dog,cow\na.jpg,n/a,1,0\nb.jpg,1,0,0\nc.jpg,0,0,1\n", "Column 2 has values"},
        {"a.jpg,11,mug,train\n", "2 columns"},
        {"{\"dogs\":[]}", "No clusters, annotations or labels"},
        {"{\"id\":\"a.jpg\",\"cluster\":2}\n{\"id\":\n", "Line 2"},
        {"{\n\"labels\": {\n\"a\": 1,}}", "Line 3: invalid JSON"},
        {"{\"classes\":[\"cats\"],\"labels\":{\"a\":1}}", "there are 1 classes"},
        {"path,label\na.jpg,\"dogs\nb.jpg,cats\n", "Unclosed quote"},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(bad); i++) {
        struct ica_buffer out;
        struct ica_error err = {0};
        assert_int_equal(read_list(bad[i][0], strlen(bad[i][0]), &out, &err), ICA_EINVALID);
        assert_non_null(strstr(err.text, bad[i][1]));
        ica_buffer_clear(&out);
    }
}

/* Whatever is wrong with a list, it is read or refused. */
static void test_damaged_lists(void **state)
{
    (void)state;
    struct test_random random = {.state = 18};
    for (size_t round = 0; round < 2000; round++) {
        char bytes[MAX_BYTES];
        const char *list = lists[test_random_next(&random) % ICA_ARRAY_LEN(lists)][0];
        size_t size = strlen(list);
        memcpy(bytes, list, size);
        for (size_t n = test_random_next(&random) % 4; n > 0; n--) {
            static const char marks[] = "\",;{}[]:\n\t'=0 \xFF";
            bytes[test_random_next(&random) % size] =
                marks[test_random_next(&random) % (sizeof marks - 1)];
        }
        struct ica_buffer out;
        struct ica_error err = {0};
        enum ica_status status =
            read_list(bytes, test_random_next(&random) % (size + 1), &out, &err);
        assert_true(status == ICA_OK || (status == ICA_EINVALID && *err.text));
        ica_buffer_clear(&out);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_known_lists),
        cmocka_unit_test(test_says_what_is_wrong),
        cmocka_unit_test(test_damaged_lists),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
