/* SPDX-License-Identifier: Apache-2.0 */
/* Image and video formats: those that can be decoded, and those that are only recognised. Every
 * list of formats is generated from this table. */
#ifndef ICA_DOMAIN_IMAGE_FORMAT_H
#define ICA_DOMAIN_IMAGE_FORMAT_H

#include <stddef.h>
#include <stdint.h>

#define ICA_MAX_FORMATS 64 /* rows of the table */

enum ica_format_use {
    ICA_FORMAT_READ,
    ICA_FORMAT_NOT_BUILT, /* supported, but its library was missing at build time */
    ICA_FORMAT_UNREAD,
};

struct ica_format {
    const char *name;     /* as in results and GET /v1/info: "jpeg" */
    const char *title;    /* for display: "JPEG" */
    const char *suffixes; /* file extensions: "jpg jpeg jpe" */
    enum ica_format_use use;
    bool foreign; /* not every browser shows it */
};

/* Ends with a row without a name. Supported formats come first, whether built or not. */
extern const struct ica_format ica_formats[];

/* How many files there are of each format, in the order of the table. Starts all zero. */
struct ica_format_counts {
    size_t total;
    size_t of[ICA_MAX_FORMATS];
};

/* Count one file of `format`; NULL is ignored. */
void ica_format_count(struct ica_format_counts *counts, const struct ica_format *format);

/* The format with that `name`, or NULL. */
const struct ica_format *ica_format_find(const char *name);

/* The format that the file extension indicates, or NULL. */
const struct ica_format *ica_format_by_suffix(const char *path);

/* Whether the file extension is that of a readable image format. */
bool ica_is_image_name(const char *path);

/* Whether the file extension is that of a video. */
bool ica_is_video_name(const char *path);

/* Whether other kinds of files have that extension too, so that only the content tells. */
bool ica_is_ambiguous_video_name(const char *path);

/* Identify a file that no codec recognises: by its extension or, if that names a readable format,
 * by its first `size` bytes at `head`. NULL if it is neither image nor video. */
const struct ica_format *ica_format_unread(const char *path, const uint8_t *head, size_t size);

/* A sentence about a file that people mistake for images, by its first bytes; else NULL. */
const char *ica_format_advice(const uint8_t *head, size_t size);

/* Whether the format of this name can have samples that are stretched (sample_range.h). */
bool ica_format_may_be_stretched(const char *name);

/* Whether a file that begins with these bytes is in one of the usual formats of photos. */
bool ica_is_photo_content(const uint8_t *head, size_t size);

#define ICA_VIDEO_SNIFF_BYTES 400

/* Whether a file that begins with these bytes is a video. */
bool ica_is_video_content(const uint8_t *head, size_t size);

#endif
