/* SPDX-License-Identifier: Apache-2.0 */
/* Notes: the text that people have added to a photo, as one string of lines. First comes the title,
 * which may be empty, then each keyword and remark. A remark is a caption or a person's name, and
 * begins with a space. A line that begins with two spaces is a named face, which is neither shown
 * nor searched. Valid UTF-8, without control characters except the line feed that ends each line.
 * NULL stands for no notes. */
#ifndef ICA_DOMAIN_IMAGE_PHOTO_NOTES_H
#define ICA_DOMAIN_IMAGE_PHOTO_NOTES_H

#include <stddef.h>

#include "domain/image/annotation.h"

#define ICA_MAX_NOTES_BYTES 16384 /* further keywords are dropped */
#define ICA_MAX_NOTE_BYTES  512   /* longer titles and keywords are truncated */

/* One line, not null-terminated. */
struct ica_note {
    const char *text; /* NULL after the last */
    size_t size;
};

/* The title; of size 0 without one. */
struct ica_note ica_notes_title(const char *notes);

/* The keyword after the `previous` note: the title, or another keyword. */
struct ica_note ica_notes_next(struct ica_note previous);

/* A person whom the metadata names. The box is all zero if it does not say where they are. */
struct ica_named_face {
    struct ica_note name;
    struct ica_box box;
};

/* Get the next named face; false after the last. `*cursor` starts as the notes, which may be NULL.
 * A name can come several times, with and without a box. */
bool ica_notes_next_face(const char **cursor, struct ica_named_face *out);

/* Whether a line of notes is a named face. */
static inline bool ica_note_is_face(const char *line)
{
    return line[0] == ' ' && line[1] == ' ';
}

/* The keywords and remarks of notes that are being put together. Starts all zero. */
struct ica_note_lines {
    char text[ICA_MAX_NOTES_BYTES];
    size_t size;
};

/* Tidy `text` like ica_photo_text() and add it, unless it is empty, repeated or does not fit. */
void ica_note_lines_add(struct ica_note_lines *lines, const char *text, size_t size,
                        bool is_remark);

/* Add the name as a remark. Add the face too, unless an earlier one is in the same place, or it has
 * no box and an earlier one has its name. */
void ica_note_lines_add_face(struct ica_note_lines *lines, struct ica_named_face face);

/* Make notes of a title and further lines. NULL if both are empty, or when out of memory. */
char *ica_notes_new(const char *title, const char *lines);

/* Give the owned `*notes` the remarks and faces of `more`, its title if they have none, and its
 * keywords if they have none. They stay unchanged when out of memory. */
void ica_notes_complete(char **notes, const char *more);

#endif
