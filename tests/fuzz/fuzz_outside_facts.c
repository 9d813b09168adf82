/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: a photo's file name, a line feed, and the content of its Google Takeout sidecar. Any
 * resulting date is well-formed. */
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/metadata/takeout/takeout_json.h"
#include "application/folders/outside_facts.h"

#define MAX_NAME 255

struct folder {
    struct ica_image_folder base;
    const uint8_t *json;
    size_t size;
};

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static enum ica_status read_file(struct ica_image_folder *self, const char *path, size_t max_bytes,
                                 struct ica_buffer *out, struct ica_error *err)
{
    const struct folder *folder = (const struct folder *)self;
    (void)path;
    (void)max_bytes;
    return ica_buffer_append(out, folder->json, folder->size, err);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const uint8_t *end = size ? memchr(data, '\n', size) : NULL;
    if (!end || end - data > MAX_NAME || *data == '/') { /* a listing has relative paths */
        return 0;
    }
    char name[MAX_NAME + 1] = "";
    char json[MAX_NAME + 1];
    memcpy(name, data, (size_t)(end - data));
    (void)snprintf(json, sizeof json, "%.46s.json", name);
    struct ica_folder_file file = {.path = json};
    const struct ica_folder_files files = {.items = &file, .n_items = 1};
    struct folder folder = {{.read = read_file}, end + 1, size - (size_t)(end + 1 - data)};
    const struct ica_fact_readers readers = {.takeout = ica_takeout_json_read};
    struct ica_fact_files index = {0};
    struct ica_image_info info = {0};
    char *notes = NULL;
    if (!ica_fact_files_index(&index, &folder.base, &files, readers.takeout, NULL)) {
        const struct ica_photo_files found = ica_fact_files_of(&index, name);
        ica_outside_facts_read(&readers, &folder.base, name, &found, &info, &notes);
    }
    if (*info.taken_at && strlen(info.taken_at) != ICA_TAKEN_AT_SIZE - 1) {
        abort();
    }
    free(notes);
    ica_fact_files_clear(&index);
    return 0;
}
