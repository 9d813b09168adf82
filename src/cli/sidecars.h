/* SPDX-License-Identifier: Apache-2.0 */
/* What people have noted beside their photos, not in them. */
#ifndef ICA_CLI_SIDECARS_H
#define ICA_CLI_SIDECARS_H

#include "application/folders/outside_facts.h"
#include "base/error.h"
#include "domain/result.h"

/* Add to the images of a result what the files beside them say (outside_facts.h). `names` are the
 * paths that the run was given. ICA_ENOMEM. */
enum ica_status ica_sidecars_read(const struct ica_fact_readers *readers, const char *const names[],
                                  struct ica_result *result, struct ica_error *err) ICA_MUST_CHECK;

#endif
