/* SPDX-License-Identifier: Apache-2.0 */
/* Unlinked temporary files, which disappear when closed, however the program ends. */
#ifndef ICA_BASE_TEMPORARY_FILE_H
#define ICA_BASE_TEMPORARY_FILE_H

/* Open a read-write file in TMPDIR, else in /var/tmp (which is on disk) or /tmp. `*folder` gets the
 * folder used or last tried. On failure, returns -1 and sets errno. */
int ica_temporary_file_open(const char **folder);

#endif
