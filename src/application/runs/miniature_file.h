/* SPDX-License-Identifier: Apache-2.0 */
/* Spills a large run's miniatures (tiny copies for confirming near-duplicates) to an unlinked
 * temporary file, since few are ever read. */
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

/* Create the temporary file. If that fails, miniatures stay in memory. */
void ica_miniature_file_open(struct ica_miniature_file *file);

/* Move a miniature's pixels to the file, if there is room. Thread-safe. */
void ica_miniature_file_put(struct ica_miniature_file *file, struct ica_miniature *miniature);

/* Close it and return to all zero. */
void ica_miniature_file_close(struct ica_miniature_file *file);

#endif
