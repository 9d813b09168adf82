/* SPDX-License-Identifier: Apache-2.0 */
/* Cursor pagination. A cursor is a truncated hash of list and position, followed by the position,
 * all in hex. */
#include "http/request/pages.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/sha256.h"
#include "support/json/json_building.h"

#define CHECK_DIGITS    16
#define MAX_CURSOR_SIZE (CHECK_DIGITS + 2 * ICA_MAX_HTTP_POSITION)

static void make_cursor(const char *list, const char *position, char cursor[MAX_CURSOR_SIZE])
{
    char check[ICA_SHA256_TEXT_SIZE];
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, list, strlen(list) + 1);
    ica_sha256_add(&hash, position, strlen(position));
    ica_sha256_text(&hash, check);
    (void)snprintf(cursor, MAX_CURSOR_SIZE, "%.*s", CHECK_DIGITS, check);
    for (size_t i = 0; position[i]; i++) {
        (void)snprintf(cursor + CHECK_DIGITS + 2 * i, 3, "%02x", (unsigned char)position[i]);
    }
}

/* Decode the cursor's position. False if its length is wrong; other damage shows when the position
 * is encoded again. */
static bool read_position(const char *cursor, char position[ICA_MAX_HTTP_POSITION])
{
    size_t size = strlen(cursor);
    if (size < CHECK_DIGITS || size % 2 || size >= MAX_CURSOR_SIZE) {
        return false;
    }
    size_t n = 0;
    for (const char *c = cursor + CHECK_DIGITS; *c; c += 2) {
        position[n++] = (char)strtoul((const char[]){c[0], c[1], 0}, NULL, 16);
    }
    position[n] = 0;
    return true;
}

bool ica_http_page_begin(struct ica_http_request *request, const struct ica_http_page *page,
                         const char *list, char position[ICA_MAX_HTTP_POSITION])
{
    char expected[MAX_CURSOR_SIZE];
    position[0] = 0;
    if (!page->cursor) {
        return true;
    }
    bool good = read_position(page->cursor, position);
    if (good) {
        make_cursor(list, position, expected);
        good = strcmp(page->cursor, expected) == 0;
    }
    if (!good) {
        ica_http_refuse_field(
            request, "cursor",
            "Invalid cursor. Use the \"next\" value from a response to the same query.");
    }
    return good;
}

json_t *ica_http_page_end(json_t *answer, const char *list, const char *position)
{
    char cursor[MAX_CURSOR_SIZE];
    assert(!position || strlen(position) < ICA_MAX_HTTP_POSITION);
    if (position) {
        make_cursor(list, position, cursor);
    }
    ica_json_set(&answer, "next", position ? json_string(cursor) : json_null());
    return answer;
}
