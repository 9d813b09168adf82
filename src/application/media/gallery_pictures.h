/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the large pictures of a gallery from the files. They are re-encoded, so they have no
 * metadata. The page sizes them by the same rule in web/js/export/gallery-pictures.js. */
#ifndef ICA_APPLICATION_MEDIA_GALLERY_PICTURES_H
#define ICA_APPLICATION_MEDIA_GALLERY_PICTURES_H

#include "application/runs/run.h"

struct ica_gallery_pictures {
    const struct ica_engine *engine;
    struct ica_file_source *files;
    struct ica_result_image *images; /* each gets its picture as its thumbnail */
    const size_t *rows;              /* the images that are shown, each once; NULL: the first `n` */
    size_t n;
    bool is_folder; /* otherwise all pictures share the 20 MB of one file */
    /* Optional. Called in order, and soon enough to free each picture before many more are made. */
    enum ica_status (*take)(void *context, size_t position, struct ica_error *err);
    void *context;
};

/* The longer side of an image's picture, where an ordinary photo gets `side`. A panorama gets as
 * many pixels as such a photo. */
uint32_t ica_gallery_side(uint32_t side, const struct ica_image_info *info);

/* An image keeps its thumbnail if its file cannot be read, or if one file has no room for larger
 * ones. Fails with ICA_ECANCELLED, and like `take`. */
enum ica_status ica_gallery_pictures_make(struct ica_gallery_pictures *pictures,
                                          const struct ica_monitor *monitor,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
