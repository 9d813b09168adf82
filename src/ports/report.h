/* SPDX-License-Identifier: Apache-2.0 */
/* Port: report. Writes a result in one format. Thread-safe, without state. */
#ifndef ICA_PORTS_REPORT_H
#define ICA_PORTS_REPORT_H

#include <stdbool.h>
#include <string.h>

#include "base/buffer.h"
#include "base/error.h"
#include "domain/result.h"

struct ica_report_options {
    bool name_is_text; /* clusters[].name is the short text instead of the number */
    bool hierarchy;    /* include the levels above and below the clusters, if the format can */
    bool thumbnails;   /* images[].thumbnail, where there is one and the format has it */
    /* For dataset formats, whose file names are relative to a folder: its local path (NULL if
     * unknown), and the length of the folder prefix in each image id. */
    const char *folder;
    size_t folder_length;
    /* The gallery lists these paths, each of which ends with a zero byte. May be NULL. */
    const struct ica_buffer *videos;
};

struct ica_report {
    const char *name; /* as the user selects it: "json", "csv", "ndjson", "html" */

    /* Append the report to `out`. ICA_ENOMEM, ICA_ETOOLARGE. */
    enum ica_status (*write)(const struct ica_result *result,
                             const struct ica_report_options *options, struct ica_buffer *out,
                             struct ica_error *err);
};

/* Find a report by name in the NULL-terminated `reports`; NULL if there is none. */
static inline const struct ica_report *ica_report_find(const struct ica_report *const reports[],
                                                       const char *name)
{
    while (*reports && strcmp((*reports)->name, name) != 0) {
        reports++;
    }
    return *reports;
}

#endif
