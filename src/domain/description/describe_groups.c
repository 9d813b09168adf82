/* SPDX-License-Identifier: Apache-2.0 */
/* Describing, the last part of the main job: propose, rank, tell apart. */
#include "domain/description/describe_groups.h"

#include "domain/description/naming.h"

enum ica_status ica_describe_groups(const struct ica_naming_input *input,
                                    const struct ica_monitor *monitor, struct ica_description *out,
                                    struct ica_error *err)
{
    struct ica_naming naming = {.input = input, .monitor = monitor, .out = out};
    bool are_events = input->features->captures != NULL; /* their titles will tell them apart */
    enum ica_status status = ica_naming_propose(&naming, err);
    status = status ? status : ica_naming_rank(&naming, err);
    if (!status && are_events) {
        ica_naming_find_occasions(&naming);
    } else if (!status) {
        status = ica_naming_tell_apart(&naming, err);
    }
    if (!status) {
        ica_naming_list_alternatives(&naming);
    }
    ica_scratch_clear(&naming.scratch);
    return status;
}
