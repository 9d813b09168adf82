/* SPDX-License-Identifier: Apache-2.0 */
/* What differs in the Windows Subsystem for Linux, version 2. */
#ifndef ICA_CLI_WSL_H
#define ICA_CLI_WSL_H

#include "base/scratch.h"

/* "/mnt/c/Users" for "C:\Users" or "C:/Users", wherever that drive is mounted. NULL for any other
 * text, if there is no such drive, or if `memory` fails. */
char *ica_wsl_path(const char *path, struct ica_scratch *memory);

/* Whether this is WSL2 with its default network, whose addresses only Windows itself can reach. */
bool ica_wsl_is_behind_nat(void);

#endif
