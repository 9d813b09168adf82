/* SPDX-License-Identifier: Apache-2.0 */
/* Takes the files that must stay where they are out of a run that fills folders, before they can
 * form groups of their own. */
#ifndef ICA_CLI_SORTING_STAYING_INPUTS_H
#define ICA_CLI_SORTING_STAYING_INPUTS_H

#include "cli/settings.h"
#include "support/files/walk.h"

/* Mark those among `found` as ignored, and count them on stderr. Fails with ICA_ENOMEM, and with
 * ICA_EINVALID if no image is left because an input itself must stay. */
enum ica_status ica_staying_inputs_skip(struct ica_found_list *found,
                                        const struct ica_settings *settings,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
