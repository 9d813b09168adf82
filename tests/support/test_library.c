/* SPDX-License-Identifier: Apache-2.0 */
#include "support/test_library.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text_file.h"
#include "domain/events/albums.h"
#include "support/test_random.h"

#define MAX_PHOTOS 20000
#define MAX_BYTES  ((size_t)MAX_PHOTOS * 300)

enum column { ALBUM, TAKEN_AT, PATH, LATITUDE, LONGITUDE, N_COLUMNS };

static struct ica_capture capture_of(char *const fields[N_COLUMNS])
{
    struct ica_image_info info = {.facts = {.date_kind = ICA_DATE_TAKEN}};
    (void)snprintf(info.taken_at, sizeof info.taken_at, "%s",
                   fields[TAKEN_AT] ? fields[TAKEN_AT] : "");
    if (fields[LATITUDE] && fields[LONGITUDE]) {
        info.facts.has_place = true;
        info.facts.latitude = strtod(fields[LATITUDE], NULL);
        info.facts.longitude = strtod(fields[LONGITUDE], NULL);
    }
    return ica_capture_of(&info);
}

struct test_roll test_library_read(const char *path, bool with_folders, struct ica_scratch *memory)
{
    struct test_roll roll = {0};
    struct test_random random = {1};
    struct ica_buffer text;
    ica_buffer_init(&text, MAX_BYTES);
    roll.captures = ica_scratch_array(memory, MAX_PHOTOS, sizeof *roll.captures);
    roll.embeddings = ica_scratch_array(memory, MAX_PHOTOS, TEST_LIBRARY_DIM * sizeof(float));
    roll.events = ica_scratch_array(memory, MAX_PHOTOS, sizeof *roll.events);
    roll.days = ica_scratch_array(memory, MAX_PHOTOS, sizeof *roll.days);
    const char **paths = ica_scratch_array(memory, MAX_PHOTOS, sizeof *paths);
    if (memory->failed || ica_text_file_read(path, &text, NULL)) {
        abort();
    }
    struct ica_text_lines lines = {.rest = (char *)text.data};
    for (char *line; roll.n < MAX_PHOTOS && (line = ica_text_lines_next(&lines));) {
        char *fields[N_COLUMNS];
        for (size_t i = 0; i < N_COLUMNS; i++) {
            fields[i] = strsep(&line, "\t");
        }
        roll.events[roll.n] = (int32_t)strtol(fields[ALBUM], NULL, 10);
        roll.captures[roll.n] = capture_of(fields);
        paths[roll.n] = with_folders && fields[PATH] ? fields[PATH] : "";
        roll.n += with_folders || roll.captures[roll.n].has_date;
    }
    for (size_t i = 0; i < roll.n * TEST_LIBRARY_DIM; i++) {
        roll.embeddings[i] = (float)test_random_normal(&random);
    }
    if (ica_albums_find(roll.captures, paths, roll.n, memory, NULL)) {
        abort();
    }
    ica_buffer_clear(&text);
    return roll;
}
