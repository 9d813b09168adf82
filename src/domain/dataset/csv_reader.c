/* SPDX-License-Identifier: Apache-2.0 */
/* Reads delimited text as people and spreadsheets write it: RFC 4180, but with any delimiter and
 * with blanks around the fields. */
#include "domain/dataset/csv_reader.h"

#include <string.h>
#include <strings.h>

#include "base/text.h"
#include "domain/image/format.h"

#define IMAGE_VOTES 64 /* more than the lines of any title above a table */

/* The bytes of the blank that `text` begins with; 0 if there is none. */
static size_t blank_length(const char *text, char delimiter)
{
    return *text == '\t' && delimiter != '\t' ? 1 : ica_text_space_size(text);
}

/* The next field, without its quotes and the blanks around it; `*end` gets what ended it. */
static const char *read_field(struct ica_csv_reader *reader, char *end)
{
    char *from = reader->at;
    for (size_t n; (n = blank_length(from, reader->delimiter));) {
        from += n;
    }
    char *field = from;
    char *to = field;
    char *trimmed = field; /* end of the field without trailing blanks */
    bool is_quoted = *from == '"';
    size_t n_blank = 0;
    for (from += is_quoted; *from && (is_quoted || (*from != reader->delimiter && *from != '\n'));
         from++) {
        if (is_quoted && *from == '"' && from[1] != '"') {
            is_quoted = false; /* the rest of the field is literal */
            continue;
        }
        from += is_quoted && *from == '"';
        n_blank = n_blank > 1 ? n_blank - 1 : blank_length(from, reader->delimiter);
        *to++ = *from;
        trimmed = n_blank ? trimmed : to;
    }
    reader->has_open_quote |= is_quoted;
    *end = *from;
    reader->at = from + (*end != 0);
    *trimmed = 0;
    return field;
}

bool ica_csv_read_row(struct ica_csv_reader *reader)
{
    reader->n_fields = 0;
    if (!*reader->at) {
        return false;
    }
    char end;
    do {
        const char *field = read_field(reader, &end);
        if (reader->n_fields < ICA_MAX_CSV_FIELDS) {
            reader->fields[reader->n_fields++] = field;
        }
    } while (end == reader->delimiter);
    return true;
}

/* Whether the field from `begin` to `end` is an image's name. */
static bool is_image(const char *begin, char *end)
{
    while (end > begin && strchr(" \"", end[-1])) {
        end--;
    }
    char kept = *end;
    *end = 0;
    bool is_found = ica_is_image_name(begin);
    *end = kept;
    return is_found;
}

/* The first delimiter of any kind, or the end of the row, after the field that begins at `at`. */
static char *end_of_field(char *at)
{
    at += strspn(at, " ");
    while (*at == '"') {
        at = strchrnul(at + 1, '"');
        at += *at != 0;
    }
    return at + strcspn(at, ICA_CSV_DELIMITERS "\n");
}

size_t ica_csv_count_votes(char *text, char delimiter)
{
    size_t n = 0;
    size_t row_votes = 0;
    char before = '\n';
    for (char *field = text; before;) {
        char *end = end_of_field(field);
        bool ends_row = !*end || *end == '\n';
        bool is_beside = (ends_row ? before : *end) == delimiter;
        if (is_beside && row_votes < IMAGE_VOTES) {
            row_votes = is_image(field, end) ? IMAGE_VOTES : 1;
        }
        if (ends_row) {
            n += row_votes;
            row_votes = 0;
        }
        before = *end;
        field = end + 1;
    }
    return n;
}

char ica_csv_find_delimiter(char **text)
{
    if (strncasecmp(*text, "sep=", 4) == 0 && (*text)[4]) {
        char declared = (*text)[4];
        *text += 4 + strcspn(*text + 4, "\n");
        return declared;
    }
    char best = ',';
    size_t most = 1;
    for (const char *delimiter = ICA_CSV_DELIMITERS; *delimiter; delimiter++) {
        size_t n = ica_csv_count_votes(*text, *delimiter);
        if (n >= most) {
            best = *delimiter;
            most = n;
        }
    }
    return best;
}

static const char *skip_marks(const char *text)
{
    return text + strspn(text, " _-.#:");
}

bool ica_csv_is_title(const char *a, const char *b)
{
    for (a = skip_marks(a), b = skip_marks(b); *a && *b;
         a = skip_marks(a + 1), b = skip_marks(b + 1)) {
        if (strncasecmp(a, b, 1) != 0) {
            return false;
        }
    }
    return !*a && !*b;
}
