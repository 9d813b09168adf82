/* SPDX-License-Identifier: Apache-2.0 */
/* The registry of inference engines. Their devices are combined behind one interface. */
#ifndef ICA_PROGRAM_ENGINES_ENGINES_H
#define ICA_PROGRAM_ENGINES_ENGINES_H

#include <stddef.h>

#include "ports/inference.h"

typedef enum ica_status ica_open_inference(struct ica_inference **out, struct ica_error *err);

/* Where two engines have a device of the same name, that of the first is used. */
extern ica_open_inference *const ica_engines[];
extern const size_t ica_n_engines;

/* Open `n` engines, 1 to ICA_MAX_DEVICES, as one. Besides a device name, a network may ask for
 * "gpu" (the first GPU) or "auto" (the first GPU, else the CPU). Fails with an engine's error. */
enum ica_status ica_engines_open(struct ica_inference **out, ica_open_inference *const engines[],
                                 size_t n, struct ica_error *err) ICA_MUST_CHECK;

#endif
