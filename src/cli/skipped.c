/* SPDX-License-Identifier: Apache-2.0 */
/* Summarises unsupported files in one line: "3 files skipped: 2 MOV, 1 PDF". */
#include "cli/skipped.h"

#include <stdio.h>

#include "cli/console.h"
#include "domain/image/photo_facts.h"

struct ica_format_counts ica_skipped_counts(const struct ica_result_skipped *files, size_t n)
{
    struct ica_format_counts counts = {0};
    for (size_t i = 0; i < n; i++) {
        ica_format_count(&counts, files[i].format);
    }
    return counts;
}

static size_t most_frequent_format(const struct ica_format_counts *counts)
{
    size_t most = 0;
    for (size_t i = 1; i < ICA_MAX_FORMATS; i++) {
        most = counts->of[i] > counts->of[most] ? i : most;
    }
    return most;
}

void ica_skipped_text(const struct ica_format_counts *counts, char text[ICA_SKIPPED_TEXT_SIZE])
{
    struct ica_format_counts rest = *counts;
    size_t used = 0;
    text[0] = '\0';
    for (size_t most = most_frequent_format(&rest);
         rest.of[most] > 0 && used < ICA_SKIPPED_TEXT_SIZE; most = most_frequent_format(&rest)) {
        const struct ica_format *format = &ica_formats[most];
        used += (size_t)snprintf(text + used, ICA_SKIPPED_TEXT_SIZE - used, "%s%zu %s%s",
                                 used ? ", " : "", rest.of[most], format->title,
                                 format->use == ICA_FORMAT_NOT_BUILT ? " (not in this build)" : "");
        rest.of[most] = 0;
    }
}

void ica_skipped_tell(const struct ica_format_counts *counts)
{
    char text[ICA_SKIPPED_TEXT_SIZE];
    if (counts->total > 0) {
        ica_skipped_text(counts, text);
        ica_complain("%zu %s skipped: %s", counts->total, counts->total == 1 ? "file" : "files",
                     text);
    }
}

void ica_skipped_tell_folders(size_t n, const char *first)
{
    if (n > 0) {
        ica_complain("%zu %s ignored (%s%.300s): thumbnails, trash or .nomedia. To include one, "
                     "pass it as an argument",
                     n, n == 1 ? "folder" : "folders", n == 1 ? "" : "the first is ", first);
    }
}

void ica_skipped_tell_sorted(size_t n, const char *first)
{
    if (n > 0) {
        ica_complain("%zu %s of earlier output ignored (%s%.300s). To include one, pass it as an "
                     "argument",
                     n, n == 1 ? "folder" : "folders", n == 1 ? "" : "the first is ", first);
    }
}

void ica_skipped_tell_annotations(size_t n)
{
    if (n > 0) {
        ica_complain("the labels, captions or masks of %zu image%s are in files that stay where "
                     "they are",
                     n, ica_plural(n));
    }
}

void ica_skipped_tell_private(size_t n)
{
    if (n > 0) {
        ica_complain("skipped %zu photo%s " ICA_PRIVATE_PHOTOS, n, ica_plural(n));
    }
}
