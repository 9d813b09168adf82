/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/group_list/group_list.h"

#include <string.h>

#include "adapters/group_list/list_kinds.h"

static const char *skip_blanks(const char *text)
{
    return text + strspn(text, " \t\n");
}

/* A file's name may begin with a bracket. */
static bool is_json(const char *text)
{
    text = skip_blanks(text);
    return *(*text == '[' ? skip_blanks(text + 1) : text) == '{';
}

static enum ica_status read_list(struct ica_buffer *text, const struct ica_list_reading *reading,
                                 struct ica_error *err)
{
    return is_json(ica_buffer_text(text)) ? ica_group_json_read(text, reading, err)
                                          : ica_group_table_read(text, reading, err);
}

const struct ica_group_list ica_group_list = {.read = read_list};
