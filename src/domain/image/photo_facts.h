/* SPDX-License-Identifier: Apache-2.0 */
/* Photo metadata ("facts"): date, camera, lens, place and rating.
 *
 * The functions accept raw strings from files: any bytes, padded with spaces or zeros. Invalid
 * values are dropped, so a fact is either right or missing. */
#ifndef ICA_DOMAIN_IMAGE_PHOTO_FACTS_H
#define ICA_DOMAIN_IMAGE_PHOTO_FACTS_H

#include <stddef.h>

#define ICA_CAMERA_SIZE     48
#define ICA_LENS_SIZE       64
#define ICA_UTC_OFFSET_SIZE 7
#define ICA_MAX_RATING      5 /* stars */

/* The source of an image's date (`taken_at`); higher values take precedence. */
enum ica_date_kind {
    ICA_DATE_NONE,
    ICA_DATE_CHANGED,   /* EXIF modification date, or a date in the file name */
    ICA_DATE_DIGITIZED, /* date of a scan, for instance, or from a photo service's export */
    ICA_DATE_TAKEN,
};

/* Signs that a photo is worth more than its pixels; a bit each. The values are stored. */
enum ica_photo_trait {
    ICA_TRAIT_CHOSEN = 1,    /* a favourite, or given a rating, label or pick flag */
    ICA_TRAIT_DESCRIBED = 2, /* has a title, caption, keyword or named face */
    ICA_TRAIT_EDITED = 4,    /* an edit, or has development settings */
    ICA_TRAIT_SERIES = 8,    /* belongs with other frames, as in an exposure bracket */
    ICA_TRAIT_VIDEO = 16,    /* a Live Photo or motion photo */
    ICA_ALL_TRAITS = 31,
    ICA_TRAIT_IN_LIBRARY = 32, /* another program's library owns the file; not stored */
    ICA_TRAIT_PRIVATE = 64,    /* locked or binned in Google Photos; only a sidecar says so */
    ICA_TRAIT_TURNED = 128,    /* its orientation is a sidecar's, which browsers do not see */
    ICA_TRAIT_STRETCHED =
        256, /* its samples use so little of their range that browsers show nothing */
    /* It embeds a preview that is ignored, because it may show the picture before an edit. Versions
     * up to 0.7.0 used that preview, so what they computed from it is not reused. */
    ICA_TRAIT_DOUBTFUL_PREVIEW = 512,
    ICA_TRAIT_TURNED_PAGE = 1024, /* its text is not upright, so models see it turned */
    /* Clean-up never suggests removing a photo that has one of these. */
    ICA_PROTECTING_TRAITS = (ICA_ALL_TRAITS & ~ICA_TRAIT_VIDEO) | ICA_TRAIT_IN_LIBRARY,
    /* It joined a collection as a likely copy or edit of a hidden photo. */
    ICA_TRAIT_LIKE_HIDDEN = 2048,
    /* A collection hides a photo with one of these until a user shows it, and never drops them. */
    ICA_HIDING_TRAITS = ICA_TRAIT_PRIVATE | ICA_TRAIT_LIKE_HIDDEN,
};

/* For messages about ICA_TRAIT_PRIVATE, after "photos". */
#define ICA_PRIVATE_PHOTOS                                                                         \
    "that Google Takeout marks as locked or binned, or keeps among such photos"

/* All texts are valid UTF-8 without control characters; "" where nothing is known. */
struct ica_photo_facts {
    enum ica_date_kind date_kind;
    char utc_offset[ICA_UTC_OFFSET_SIZE]; /* the date's offset: "+02:00" */
    char camera[ICA_CAMERA_SIZE];         /* "Canon EOS 80D" */
    char lens[ICA_LENS_SIZE];
    bool has_place;
    double latitude;  /* degrees, WGS 84; north is positive */
    double longitude; /* degrees; east is positive */
    int rating;       /* 1 to 5 stars; -1 = rejected, 0 = not rated */
    unsigned traits;  /* enum ica_photo_trait, from metadata; see ica_photo_traits() */
};

struct ica_image_info;

/* Copy a string as text (base/encoding.h), because old cameras do not write UTF-8. Trims and
 * collapses spaces, and truncates to `size`. */
void ica_photo_text(const char *bytes, size_t n_bytes, char *out, size_t size);

/* Set the image's date, unless it has one of this kind or a better one. Accepts the EXIF form,
 * "2019:05:01 10:20:30", and the XMP form, "2019-05-01T10:20:30.5+02:00"; a missing time is
 * midnight. `offset` is EXIF's separate UTC offset, or NULL. */
void ica_photo_take_date(struct ica_image_info *info, enum ica_date_kind kind, const char *date,
                         size_t date_bytes, const char *offset, size_t offset_bytes);

/* Name the camera as people do: the maker once, without its legal form. */
void ica_photo_take_camera(struct ica_photo_facts *facts, const char *make, size_t make_bytes,
                           const char *model, size_t model_bytes);

/* Set the lens name, ignoring placeholders such as "----". */
void ica_photo_take_lens(struct ica_photo_facts *facts, const char *bytes, size_t n_bytes);

/* Set the position, in degrees. Ignores 0, 0, which devices write without a GPS fix. */
void ica_photo_take_place(struct ica_photo_facts *facts, double latitude, double longitude);

/* Kilometres from where the photo was taken; infinity if that is not known. */
double ica_photo_distance_km(const struct ica_photo_facts *facts, double latitude,
                             double longitude);

/* False for an empty caption, and for those that cameras write into every file. */
bool ica_photo_caption_is_personal(const char *caption);

/* The traits of the metadata, together with those that the rating and the file name imply. */
unsigned ica_photo_traits(const struct ica_photo_facts *facts, const char *path);

/* Fill in the date and facts that `info` lacks from `more`. */
void ica_photo_complete(struct ica_image_info *info, const struct ica_image_info *more);

#endif
