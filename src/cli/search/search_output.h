/* SPDX-License-Identifier: Apache-2.0 */
/* Where the result of `search` goes. */
#ifndef ICA_CLI_SEARCH_SEARCH_OUTPUT_H
#define ICA_CLI_SEARCH_SEARCH_OUTPUT_H

#include "application/search/folder_search.h"
#include "cli/progress.h"
#include "cli/settings.h"
#include "ports/image_folder.h"
#include "ports/report.h"

/* Starts all zero. */
struct ica_search_findings {
    struct ica_search_hits hits;  /* sorted */
    struct ica_text_results text; /* all zero in a search by image */
};

/* Starts all zero. */
struct ica_search_output {
    struct ica_file_source files; /* reads the hits' files */
    const struct ica_settings *settings;
    const struct ica_engine *engine;         /* while the pictures are made */
    const struct ica_search_report *report;  /* NULL: the table or paths */
    const struct ica_search_report *gallery; /* NULL: none is wanted */
    char **paths;                /* owned; the hits' paths, as the user would type them */
    char **ids;                  /* owned; `paths` as valid UTF-8 */
    char **path_bytes;           /* owned; exact paths in base64 */
    struct ica_buffer *pictures; /* owned; NULL: none are wanted */
    size_t n;
};

/* Only a table can mark weaker matches as such, so other outputs get them only with --weaker. */
enum ica_search_reach ica_search_reach_of(const struct ica_settings *settings);

/* The table heading above a hit, given the previous hit's match (NULL: none). Static; often "". */
const char *ica_search_heading(enum ica_match match, const enum ica_match *previous);

/* Determine and check the outputs. Fails with ICA_EINVALID or another error if one is unusable. */
enum ica_status ica_search_output_prepare(struct ica_search_output *output,
                                          const struct ica_search_report *const reports[],
                                          const struct ica_settings *settings,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Write the hits for `words` (NULL: a search by image) in `folders` to all outputs. The engine
 * makes the gallery's thumbnails. A failed copy does not stop the work; its error is returned at
 * the end. */
enum ica_status ica_search_output_write(struct ica_search_output *output,
                                        const struct ica_search_findings *found,
                                        struct ica_image_folder *const folders[], const char *words,
                                        const struct ica_engine *engine,
                                        struct ica_progress *progress,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Free everything and return to all zero. */
void ica_search_output_clear(struct ica_search_output *output);

#endif
