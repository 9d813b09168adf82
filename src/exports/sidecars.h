/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the metadata in sidecar files for the images of a run. */
#ifndef ICA_EXPORTS_SIDECARS_H
#define ICA_EXPORTS_SIDECARS_H

#include "application/folders/outside_facts.h"
#include "application/runs/cluster_images.h"

struct ica_sidecars {
    struct ica_fact_readers readers;
    const char *const *names; /* the paths that the run was given */
};

/* Add to each image the metadata and notes from the sidecars of names[source]. Fails with
 * ICA_ENOMEM. */
enum ica_status ica_sidecars_read(const struct ica_sidecars *sidecars,
                                  struct ica_result_image images[], size_t n,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Tell for each of the `n` photos whether Takeout marks it as locked or binned. ICA_ENOMEM. */
enum ica_status ica_sidecars_find_private(ica_takeout_read *takeout, const char *const paths[],
                                          size_t n, bool is_private[],
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Have the run read the files beside its images (outside_facts.h). `sidecars` is borrowed until the
 * run has finished. */
void ica_sidecars_attach(struct ica_sidecars *sidecars, struct ica_run *run);

#endif
