/* SPDX-License-Identifier: Apache-2.0 */
/* Notes are the text that people added to a photo, as one string of lines: the title, then keywords
 * and remarks. A remark (a caption or a person's name) begins with a space. */
#include "domain/image/photo_notes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "domain/image/photo_facts.h"

static struct ica_note line_at(const char *text)
{
    return (struct ica_note){text, strcspn(text, "\n")};
}

struct ica_note ica_notes_title(const char *notes)
{
    return notes ? line_at(notes) : (struct ica_note){0};
}

static struct ica_note next_line(struct ica_note previous)
{
    const char *end = previous.text ? previous.text + previous.size : "";
    return *end && end[1] ? line_at(end + 1) : (struct ica_note){0};
}

struct ica_note ica_notes_next(struct ica_note previous)
{
    struct ica_note note = next_line(previous);
    while (note.text && *note.text == ' ') {
        note = next_line(note);
    }
    return note;
}

void ica_note_lines_add(struct ica_note_lines *lines, const char *text, size_t size, bool is_remark)
{
    char line[1 + ICA_MAX_NOTE_BYTES] = " ";
    ica_photo_text(text, size, line + is_remark, ICA_MAX_NOTE_BYTES);
    size_t length = strlen(line);
    bool is_wanted = line[is_remark] && lines->size + length + 2 <= sizeof lines->text;
    for (struct ica_note old = line_at(lines->text); old.text && is_wanted; old = next_line(old)) {
        is_wanted = old.size != length || memcmp(old.text, line, length) != 0;
    }
    if (is_wanted) {
        memcpy(lines->text + lines->size, line, length);
        memcpy(lines->text + lines->size + length, "\n", 2);
        lines->size += length + 1;
    }
}

char *ica_notes_new(const char *title, const char *lines)
{
    size_t size = strlen(title) + 1 + strlen(lines) + 1;
    char *notes = *title || *lines ? malloc(size) : NULL;
    if (notes) {
        (void)snprintf(notes, size, "%s\n%s", title, lines);
    }
    return notes;
}

static void copy_lines(struct ica_note_lines *lines, const char *notes, bool with_keywords)
{
    for (struct ica_note line = next_line(ica_notes_title(notes)); line.text;
         line = next_line(line)) {
        if (with_keywords || *line.text == ' ') {
            ica_note_lines_add(lines, line.text, line.size, *line.text == ' ');
        }
    }
}

void ica_notes_complete(char **notes, const char *more)
{
    if (!more) {
        return;
    }
    const struct ica_note own = ica_notes_title(*notes);
    const struct ica_note chosen = own.size ? own : ica_notes_title(more);
    struct ica_note_lines lines = {0};
    char title[ICA_MAX_NOTE_BYTES];
    ica_photo_text(chosen.text, chosen.size, title, sizeof title);
    copy_lines(&lines, *notes, true);
    copy_lines(&lines, more, !ica_notes_next(own).text);
    char *complete = ica_notes_new(title, lines.text);
    if (complete) {
        free(*notes);
        *notes = complete;
    }
}
