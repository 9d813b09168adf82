/* SPDX-License-Identifier: Apache-2.0 */
/* Notes are the text that people added to a photo, as one string of lines: the title, then keywords
 * and remarks. A remark (a caption or a person's name) begins with a space. */
#include "domain/image/photo_notes.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "domain/image/box.h"
#include "domain/image/photo_facts.h"

/* A face is "  X Y WIDTH HEIGHT NAME". Whole numbers read the same in every locale. */
#define BOX_UNITS 10000.0F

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

static bool parse_face(struct ica_note line, struct ica_named_face *out)
{
    if (!ica_note_is_face(line.text)) {
        return false;
    }
    const char *at = line.text + 2;
    float numbers[4];
    for (size_t i = 0; i < 4; i++) {
        size_t n_digits = strspn(at, "0123456789");
        if (n_digits == 0 || at[n_digits] != ' ') {
            return false;
        }
        numbers[i] = (float)strtol(at, NULL, 10) / BOX_UNITS;
        at += n_digits + 1;
    }
    out->box = ica_box_clamp((struct ica_box){numbers[0], numbers[1], numbers[2], numbers[3]});
    out->name = line_at(at);
    return out->name.size > 0;
}

bool ica_notes_next_face(const char **cursor, struct ica_named_face *out)
{
    while (*cursor && **cursor) {
        const struct ica_note line = line_at(*cursor);
        *cursor += line.size + (line.text[line.size] == '\n');
        if (parse_face(line, out)) {
            return true;
        }
    }
    return false;
}

void ica_note_lines_add_face(struct ica_note_lines *lines, struct ica_named_face face)
{
    const struct ica_box box = ica_box_clamp(face.box);
    char name[ICA_MAX_NOTE_BYTES];
    ica_photo_text(face.name.text, face.name.size, name, sizeof name);
    size_t length = strlen(name);
    ica_note_lines_add(lines, name, length, true);
    struct ica_named_face old;
    for (const char *cursor = lines->text; ica_notes_next_face(&cursor, &old);) {
        if (box.width > 0 ? ica_boxes_coincide(old.box, box)
                          : old.name.size == length && memcmp(old.name.text, name, length) == 0) {
            return;
        }
    }
    size_t room = sizeof lines->text - lines->size;
    size_t size =
        (size_t)snprintf(lines->text + lines->size, room, "  %ld %ld %ld %ld %s\n",
                         lrintf(box.x * BOX_UNITS), lrintf(box.y * BOX_UNITS),
                         lrintf(box.width * BOX_UNITS), lrintf(box.height * BOX_UNITS), name);
    lines->size += length > 0 && size < room ? size : 0;
    lines->text[lines->size] = '\0';
}

char *ica_notes_new(const char *title, const char *lines)
{
    if (!*title && !*lines) {
        return NULL;
    }
    char *notes;
    return asprintf(&notes, "%s\n%s", title, lines) < 0 ? NULL : notes;
}

static void copy_lines(struct ica_note_lines *lines, const char *notes, bool with_keywords)
{
    for (struct ica_note line = next_line(ica_notes_title(notes)); line.text;
         line = next_line(line)) {
        struct ica_named_face face;
        if (parse_face(line, &face)) {
            ica_note_lines_add_face(lines, face);
        } else if (with_keywords || *line.text == ' ') {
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
