/* SPDX-License-Identifier: Apache-2.0 */
/* Reads lists that assign images to groups: tables with a column of paths and one of groups, and
 * JSON as this program, COCO and FiftyOne (classification) write it. */
#include "adapters/metadata/group_list/group_list.h"

#include <string.h>

#include "adapters/metadata/group_list/list_kinds.h"

static const char *skip_blanks(const char *text)
{
    return text + strspn(text, " \t\n");
}

/* A file name may begin with a bracket. JSON after a comment or a Markdown fence counts, so that
 * it is reported as invalid JSON rather than read as a table. */
static bool is_json(const char *text)
{
    text = skip_blanks(text);
    while (*text == '#' || strncmp(text, "//", 2) == 0 || strncmp(text, "```", 3) == 0) {
        text = skip_blanks(text + strcspn(text, "\n"));
    }
    return *(*text == '[' ? skip_blanks(text + 1) : text) == '{';
}

static enum ica_status read_list(struct ica_buffer *text, const struct ica_list_reading *reading,
                                 struct ica_error *err)
{
    return is_json(ica_buffer_text(text)) ? ica_group_json_read(text, reading, err)
                                          : ica_group_table_read(text, reading, err);
}

const struct ica_group_list ica_group_list = {.read = read_list};
