/* SPDX-License-Identifier: Apache-2.0 */
/* The two graphs of a BLIP model in an engine: the vision encoder, which runs once per picture and
 * gives the keys and values of all cross-attention, and the text decoder, which adds one token to
 * all captions of a batch at once. One caller at a time. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CAPTIONING_BLIP_GRAPHS_H
#define ICA_ADAPTERS_DESCRIBERS_CAPTIONING_BLIP_GRAPHS_H

#include <stdbool.h>
#include <stddef.h>

#include "base/parallel.h"
#include "domain/image/pixels.h"
#include "ports/captioner.h"

#define ICA_MAX_BLIP_CROSS (2 * ICA_MAX_CAPTION_LAYERS) /* keys and values of each layer */

struct ica_blip_look; /* one run of the vision encoder */

struct ica_blip_graphs {
    const struct ica_captioner_config *config; /* borrowed */
    const struct ica_caption_decoder *shape;   /* the decoder's dimensions */
    struct ica_network *vision;
    struct ica_network *decoder;
    struct ica_blip_look *looks; /* owned: one per concurrent run */
    size_t n_looks;
    char cross_names[ICA_MAX_BLIP_CROSS][32]; /* vision outputs and decoder inputs */
};

/* The vision encoder's output for a batch: cross-attention keys and values. */
struct ica_blip_sight {
    float *cross;     /* owned: for each layer keys, then values; each n x heads x patches x size */
    size_t n;         /* pictures */
    size_t n_numbers; /* floats per picture in each key or value tensor */
};

/* Compile both graphs into the all-zero `*graphs`, which borrows `config`. Fails like
 * ica_inference_open(), leaving `*graphs` empty. */
enum ica_status ica_blip_graphs_open(struct ica_blip_graphs *graphs,
                                     const struct ica_captioner_config *config,
                                     struct ica_error *err) ICA_MUST_CHECK;

void ica_blip_graphs_close(struct ica_blip_graphs *graphs);

/* Encode `n` pictures of the model's input size into the all-zero `*sight`, reporting progress
 * after each. Fails with ICA_ECANCELLED, ICA_EMODEL or ICA_ENOMEM, leaving `*sight` empty. */
enum ica_status ica_blip_graphs_look(struct ica_blip_graphs *graphs, size_t n,
                                     const struct ica_pixels pictures[],
                                     const struct ica_monitor *monitor,
                                     struct ica_blip_sight *sight,
                                     struct ica_error *err) ICA_MUST_CHECK;

void ica_blip_sight_clear(struct ica_blip_sight *sight);

/* List the cross-attention tensors (per layer: keys, then values) of picture `begin` (`n` = 1) or
 * of all pictures (0 and `sight->n`), for either graph. `cross` borrows from `graphs` and
 * `sight`. */
void ica_blip_graphs_list_cross(const struct ica_blip_graphs *graphs,
                                const struct ica_blip_sight *sight, size_t begin, size_t n,
                                struct ica_tensor cross[ICA_MAX_BLIP_CROSS]);

#endif
