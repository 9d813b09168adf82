/* SPDX-License-Identifier: Apache-2.0 */
/* Recognises stores of collections and their backups, which no walk enters. */
#ifndef ICA_SUPPORT_FILES_STORE_ENTRY_H
#define ICA_SUPPORT_FILES_STORE_ENTRY_H

#include <stdbool.h>

/* Whether the file or folder at `path` is a store's database, its folder of uploads, or a store
 * that a restore has replaced. Other entries of the same folder are the user's. */
bool ica_is_store_entry(const char *path);

/* Whether `path`, with all links resolved, is such an entry or lies below one. */
bool ica_leads_into_store(const char *path);

#endif
