/* SPDX-License-Identifier: Apache-2.0 */
/* Where the result of `search` goes. */
#ifndef ICA_CLI_SEARCH_SEARCH_OUTPUT_H
#define ICA_CLI_SEARCH_SEARCH_OUTPUT_H

#include "application/search/folder_search.h"
#include "cli/progress.h"
#include "cli/settings.h"
#include "ports/image_folder.h"
#include "ports/search_report.h"

/* Starts all zero. */
struct ica_search_findings {
    struct ica_search_hits hits;  /* sorted */
    struct ica_text_results text; /* all zero in a search by image */
};

/* Starts all zero. */
struct ica_search_output {
    struct ica_file_source files; /* of the hits */
    const struct ica_settings *settings;
    const struct ica_search_report *report;  /* NULL: the table or paths */
    const struct ica_search_report *gallery; /* NULL: none is wanted */
    char **paths;                            /* owned; of the hits, as the user would name them */
    char **ids;                              /* owned; the same in UTF-8 */
    char **path_bytes;                       /* owned; base/path_bytes.h */
    struct ica_buffer *pictures;             /* owned; NULL: none are wanted */
    size_t n;
};

/* Only a table can mark weaker matches as such, so other outputs get them only with --weaker. */
enum ica_search_reach ica_search_reach_of(const struct ica_settings *settings);

/* What a table says above a hit, given the one before it (NULL: none). Often "". Static. */
const char *ica_search_heading(enum ica_match match, const enum ica_match *previous);

/* Find out where the result is to go. ICA_EINVALID and others: it cannot go there. */
enum ica_status ica_search_output_prepare(struct ica_search_output *output,
                                          const struct ica_search_report *const reports[],
                                          const struct ica_settings *settings,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Write what was found in the `folders` with `words` (NULL: by the settings' image), to all
 * of these places. The engine makes the pictures of a gallery. A file that cannot be copied stops
 * nothing, and is what is failed with at the end. */
enum ica_status ica_search_output_write(struct ica_search_output *output,
                                        const struct ica_search_findings *found,
                                        struct ica_image_folder *const folders[], const char *words,
                                        const struct ica_engine *engine,
                                        struct ica_progress *progress,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Free everything and return to all zero. */
void ica_search_output_clear(struct ica_search_output *output);

#endif
