/* SPDX-License-Identifier: Apache-2.0 */
/* Grouping compares the square roots of class probabilities, describing needs the probabilities. In
 * a large run the two take the same memory, one after the other: meanwhile the probabilities are
 * spilled to an unlinked temporary file. */
#ifndef ICA_APPLICATION_RUNS_CLASS_ROOTS_H
#define ICA_APPLICATION_RUNS_CLASS_ROOTS_H

#include "application/runs/run_features.h"

/* Replace the probabilities with their square roots. Returns the spill file's descriptor, or 0,
 * with nothing changed, if it cannot be written. */
int ica_class_roots_begin(struct ica_run_features *features);

/* Restore the probabilities from `file` and close it. Does nothing for 0. */
void ica_class_roots_end(struct ica_run_features *features, int file);

#endif
