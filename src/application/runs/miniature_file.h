/* SPDX-License-Identifier: Apache-2.0 */
/* The miniatures of a large run, in a temporary file without a name instead of in memory: few of
 * them are ever looked at. */
#ifndef ICA_APPLICATION_RUNS_MINIATURE_FILE_H
#define ICA_APPLICATION_RUNS_MINIATURE_FILE_H

#include <stdatomic.h>

#include "domain/image/miniature.h"

/* Starts all zero. */
struct ica_miniature_file {
    struct ica_miniature_source base;
    int fd; /* 0 = not open */
    atomic_ullong size;
};

/* Open it where temporary files are. Where that fails, miniatures stay in memory. */
void ica_miniature_file_open(struct ica_miniature_file *file);

/* Put the samples of a miniature there, if there is room. Thread-safe. */
void ica_miniature_file_put(struct ica_miniature_file *file, struct ica_miniature *miniature);

/* Close it and return to all zero. */
void ica_miniature_file_close(struct ica_miniature_file *file);

#endif
