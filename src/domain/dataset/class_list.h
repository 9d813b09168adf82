/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a list of class names as people type it and as datasets ship it. */
#ifndef ICA_DOMAIN_DATASET_CLASS_LIST_H
#define ICA_DOMAIN_DATASET_CLASS_LIST_H

#include "base/buffer.h"

/* Append each name of `text` to `out` as a line. The names are in one row, on a line each, in a
 * column of a table, or in a tree (class_tree.h); headers, numbering and quotes are removed. Fails
 * with ICA_EINVALID if the list is ambiguous, and like ica_buffer_append(). */
enum ica_status ica_class_list_read(const char *text, struct ica_buffer *out,
                                    struct ica_error *err) ICA_MUST_CHECK;

#define ICA_MAX_CLASS_LINES 65536 /* bytes; the paths of a tree are longer than its drawing */

/* The same for the value of an option. Its lines are not split again: they come from an array, or
 * from a file that has been read already. */
enum ica_status ica_class_option_read(const char *value, struct ica_buffer *out,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Replace the bytes of such a file, in any usual encoding, with its names. Fails in the same ways,
 * and with ICA_EINVALID if it has none. */
enum ica_status ica_class_list_decode(struct ica_buffer *file,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* What the entries of a list have in common. */
struct ica_class_style {
    bool has_codes;        /* "n01440764 tench", "21 - Mugs" */
    const char *separator; /* between the parts of a path, or NULL */
};

/* `list` is as for ica_option_list_next(). */
struct ica_class_style ica_class_style_of(const char *list);

/* Narrow an entry of `length` bytes to its name, and return that one's length, 0 for a comment. The
 * name has no code, is the last part of a path, and the first of WordNet's synonyms or of any that
 * exceed `max_bytes`. */
size_t ica_class_name(struct ica_class_style style, const char **entry, size_t length,
                      size_t max_bytes);

#define ICA_MAX_CLASS_PARENTS 8 /* deeper ones are left out */

/* A piece of a list's text. */
struct ica_class_part {
    const char *text;
    size_t length;
};

struct ica_class_path {
    struct ica_class_part parents[ICA_MAX_CLASS_PARENTS]; /* the outermost first */
    size_t n_parents;
    struct ica_class_part name;
};

/* The path of the entry that is `name`, or whose name that is by ica_class_name(). It has no
 * parents if there is no such entry. */
struct ica_class_path ica_class_list_find_path(const char *list, const char *name,
                                               size_t max_bytes);

#endif
