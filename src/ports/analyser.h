/* SPDX-License-Identifier: Apache-2.0 */
/* Port: analyser. Finds annotations in the pixels of one image. Thread-safe. */
#ifndef ICA_PORTS_ANALYSER_H
#define ICA_PORTS_ANALYSER_H

#include "base/parallel.h"
#include "domain/collection/collection.h"
#include "domain/image/annotation.h"
#include "domain/image/pixels.h"

#define ICA_FACES           "faces"
#define ICA_TEXT_ANALYSER   "text" /* gives one annotation: the lines, each ended by a line feed */
#define ICA_MAX_ANALYSERS   2
#define ICA_MAX_ANNOTATIONS 256 /* per image and analyser */

typedef enum ica_status ica_visit_annotation(void *context, const struct ica_annotation *annotation,
                                             struct ica_error *err);

struct ica_analyser_input {
    const struct ica_pixels *pixels; /* sRGB, as the image is shown */
    /* Fill the empty `out` with the same picture, of up to `side` <= ICA_MAX_PICTURE_SIDE pixels.
     * This decodes the file again. NULL if there is no larger picture. */
    enum ica_status (*enlarge)(void *context, uint32_t side, struct ica_pixels *out,
                               struct ica_error *err);
    void *context;
};

/* When an analyser runs in a collection, and what follows it. The application defines this. */
struct ica_analysis_plan;

struct ica_analyser {
    const char *name;
    const char *version; /* stored with its annotations */
    uint32_t side;       /* the longer side of the picture that it gets, at most */
    bool skips_videos;   /* else it gets each of their frames */
    const struct ica_analysis_plan *plan;

    /* Whether the image is worth the time, if the analysis is selective. NULL if it never is. */
    bool (*is_promising)(const struct ica_collection_image *image);

    /* Load what it needs, unless that is done. With `downloads`, missing models are installed
     * first. ICA_EUNAVAILABLE (the message says what to install), ICA_EMODEL, ICA_ENOMEM. */
    enum ica_status (*prepare)(struct ica_analyser *self, bool downloads,
                               const struct ica_monitor *monitor, struct ica_error *err);

    /* Visit the annotations of an image, after `prepare` has succeeded. Fails with
     * ICA_EMODEL, ICA_ENOMEM, like ica_tool_run(), or like `enlarge` and `visit`. */
    enum ica_status (*analyse)(struct ica_analyser *self, const struct ica_analyser_input *input,
                               ica_visit_annotation *visit, void *context, struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_analyser *self);
};

#endif
