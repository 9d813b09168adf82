/* SPDX-License-Identifier: Apache-2.0 */
/* Runs all checks of the `doctor` command. */
#include "program/doctor/checks.h"

void ica_program_examine(struct ica_program *self, const struct ica_settings *settings,
                         struct ica_checkup *checkup)
{
    struct program *program = (struct program *)self;
    ica_check_machine(checkup);
    ica_check_models(program, settings, checkup);
    ica_check_decoders(settings, checkup);
    ica_check_storage(settings, checkup);
    ica_check_network(program, settings, checkup);
}
