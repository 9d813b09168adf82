/* SPDX-License-Identifier: Apache-2.0 */
/* Summarises unsupported images and videos in one line: "3 files skipped: 2 MOV, 1 PDF". */
#ifndef ICA_CLI_SKIPPED_H
#define ICA_CLI_SKIPPED_H

#include <stddef.h>

#include "domain/result.h"

#define ICA_SKIPPED_TEXT_SIZE 512

struct ica_format_counts ica_skipped_counts(const struct ica_result_skipped *files, size_t n);

/* "2 MOV, 1 PDF": most frequent first, as many as fit. */
void ica_skipped_text(const struct ica_format_counts *counts, char text[ICA_SKIPPED_TEXT_SIZE]);

/* Print the summary on stderr, if any files were skipped. */
void ica_skipped_tell(const struct ica_format_counts *counts);

/* Report `n` skipped folders, if any, on stderr, with `first` as an example. */
void ica_skipped_tell_folders(size_t n, const char *first);

/* Report the photos that were skipped for ICA_TRAIT_PRIVATE, if any. */
void ica_skipped_tell_private(size_t n);

/* The same for folders of earlier output. */
void ica_skipped_tell_sorted(size_t n, const char *first);

/* Say for how many copied or moved images ica_leaves_annotation_files() holds. */
void ica_skipped_tell_annotations(size_t n);

#endif
