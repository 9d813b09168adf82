/* SPDX-License-Identifier: Apache-2.0 */
/* Where the result of `cluster` goes: standard output, a gallery, folders. */
#ifndef ICA_CLI_CLUSTER_OUTPUT_H
#define ICA_CLI_CLUSTER_OUTPUT_H

#include <stddef.h>
#include <stdint.h>

#include "application/runs/cluster_images.h"
#include "cli/progress.h"
#include "cli/settings.h"
#include "exports/folder_plan.h"
#include "ports/report.h"

struct ica_output {
    const struct ica_settings *settings;
    const struct ica_report *report;  /* NULL: the table */
    const struct ica_report *gallery; /* NULL: none wanted */
    /* For a collection, the folder that ids are relative to; "" for uploads. NULL: ids are
     * paths. */
    const char *folder;
    const struct ica_collection_image *const *stored; /* a collection's images, per row */
    bool marks_target; /* later runs may add to the folder that is filled */
};

/* Check, before any work is done, that the result can go where the settings say; makes the folder
 * that images are copied or linked to. Borrows `reports` and `settings`. With `has_classes`, that
 * folder may hold class folders, which have any name. */
enum ica_status ica_output_prepare(struct ica_output *output,
                                   const struct ica_report *const reports[],
                                   const struct ica_settings *settings, bool has_classes,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Size of the thumbnails that the result must have for `n_files` images; 0 for none. */
uint32_t ica_output_thumbnail_side(const struct ica_settings *settings, size_t n_files);

/* Whether the output needs the result's dendrogram. */
bool ica_output_has_hierarchy(const struct ica_output *output);

/* Whether there are folders to fill, or a gallery that lists their videos. */
bool ica_output_has_files(const struct ica_settings *settings);

/* Whether --gallery names a JPEG file, which gets contact sheets. */
bool ica_output_has_sheets(const struct ica_settings *settings);

/* Write them to that file. Of `output`, this needs only `settings` and `stored`. */
enum ica_status
ica_output_write_sheets(const struct ica_output *output, const struct ica_result *result,
                        const struct ica_engine *engine, struct ica_file_source *files,
                        const struct ica_monitor *monitor, struct ica_error *err) ICA_MUST_CHECK;

/* With --gallery, write the contact sheets, or replace the result's thumbnails with larger pictures
 * for the viewer. The files are decoded again for that, because a larger first decoding would
 * change the embeddings. */
enum ica_status ica_output_draw(const struct ica_output *output, struct ica_result *result,
                                const struct ica_engine *engine, struct ica_file_source *files,
                                struct ica_progress *progress,
                                struct ica_error *err) ICA_MUST_CHECK;

/* Say on stderr which strays are exported, or left out. */
void ica_output_tell_strays(const struct ica_settings *settings, const struct ica_strays *strays);

/* Print the first few of them to stderr. */
void ica_output_list_strays(const struct ica_strays *strays);

/* Fill the folders (with `progress`), write the gallery, and print the result. `sources` are used
 * only if ica_output_has_files(). A failed copy does not stop the work; its error is returned at
 * the end. */
enum ica_status ica_output_write(const struct ica_output *output, const struct ica_result *result,
                                 const struct ica_export_sources *sources,
                                 struct ica_progress *progress,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* After a move that had nothing to group, print a result without images, unless that is a table. */
enum ica_status ica_output_write_nothing(const struct ica_output *output,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Say on stderr which files could not be read, and how many were skipped. Videos that were
 * put into the folders of events do not count as skipped. */
void ica_output_warn(const struct ica_output *output, const struct ica_result *result,
                     size_t n_repeated);

#endif
