/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the files in which a dataset keeps an image's boxes, masks or captions. */
#ifndef ICA_EXPORTS_ANNOTATIONS_H
#define ICA_EXPORTS_ANNOTATIONS_H

#include <stdint.h>

/* When an annotation of the image at `path` last changed (its ctime, in nanoseconds since the
 * epoch); 0 if it has none. Thread-safe. */
int64_t ica_annotation_time_ns(const char *path);

#endif
