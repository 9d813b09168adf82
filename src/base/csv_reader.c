/* SPDX-License-Identifier: Apache-2.0 */
/* Reads delimited text as people and spreadsheets write it: RFC 4180, but with any delimiter and
 * with blanks around the fields. */
#include "base/csv_reader.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "base/text.h"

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

char ica_csv_declared_delimiter(char **text)
{
    if (strncasecmp(*text, "sep=", 4) != 0 || !(*text)[4]) {
        return 0;
    }
    char delimiter = (*text)[4];
    *text += 4 + strcspn(*text + 4, "\n");
    return delimiter;
}

static const char *skip_marks(const char *text)
{
    return text + strspn(text, " _-.#:");
}

bool ica_csv_is_title(const char *a, const char *b)
{
    for (a = skip_marks(a), b = skip_marks(b); *a && *b;
         a = skip_marks(a + 1), b = skip_marks(b + 1)) {
        if (tolower((unsigned char)*a) != tolower((unsigned char)*b)) {
            return false;
        }
    }
    return !*a && !*b;
}
