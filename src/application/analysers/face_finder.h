/* SPDX-License-Identifier: Apache-2.0 */
/* Finds and embeds the faces of an image, also small and sideways ones. Thread-safe once it is
 * open. */
#ifndef ICA_APPLICATION_ANALYSERS_FACE_FINDER_H
#define ICA_APPLICATION_ANALYSERS_FACE_FINDER_H

#include "ports/analyser.h"
#include "ports/embedder.h"
#include "ports/inference.h"
#include "ports/model_catalogue.h"

/* At this size, all but the smallest faces that the detector finds can be embedded, and JPEGs of
 * 8 megapixels and more are decoded at half their size or less. */
#define ICA_FACE_IMAGE_SIDE 1600

struct ica_face_finder {
    struct ica_network *detector;
    struct ica_network *small_detector; /* the same graph, for a sheet of cut-outs */
    struct ica_embedder *embedder;
};

/* Load an installed face model into the all-zero `finder`, which stays so after a failure. `config`
 * gives the device, cache, streams and threads. Fails like ica_inference_open(). */
enum ica_status ica_face_finder_init(struct ica_face_finder *finder, struct ica_inference *engine,
                                     const struct ica_catalogue_entry *entry,
                                     struct ica_network_config config,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* As `analyse` of ports/analyser.h. Faces come by falling score, each with a box and a vector. */
enum ica_status ica_face_finder_run(const struct ica_face_finder *finder,
                                    const struct ica_analyser_input *input,
                                    ica_visit_annotation *visit, void *context,
                                    struct ica_error *err) ICA_MUST_CHECK;

void ica_face_finder_clear(struct ica_face_finder *finder);

#endif
