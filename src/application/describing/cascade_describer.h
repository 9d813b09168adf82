/* SPDX-License-Identifier: Apache-2.0 */
/* The describer `cascade`: the same as `concepts`, after the run has embedded images with SigLIP
 * (runs/run_scores.h). Callers keep the files available, as for any describer that needs pixels. */
#ifndef ICA_APPLICATION_DESCRIBING_CASCADE_DESCRIBER_H
#define ICA_APPLICATION_DESCRIBING_CASCADE_DESCRIBER_H

#include "ports/describer.h"

/* `concepts` is borrowed until the describer is destroyed. ICA_ENOMEM. */
enum ica_status ica_cascade_describer_open(struct ica_describer **out,
                                           struct ica_describer *concepts,
                                           struct ica_error *err) ICA_MUST_CHECK;

#endif
