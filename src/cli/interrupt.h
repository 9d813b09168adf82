/* SPDX-License-Identifier: Apache-2.0 */
/* Ctrl-C: the first asks the work to end cleanly, the second ends the process at once. */
#ifndef ICA_CLI_INTERRUPT_H
#define ICA_CLI_INTERRUPT_H

#include "base/parallel.h"

/* Install handlers for SIGINT and SIGTERM. */
void ica_interrupt_watch(void);

/* Whether SIGINT or SIGTERM has arrived. */
bool ica_interrupted(void);

/* A progress callback that displays nothing and cancels after either signal. */
extern const struct ica_monitor ica_interrupt_monitor;

#endif
