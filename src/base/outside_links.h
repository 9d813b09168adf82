/* SPDX-License-Identifier: Apache-2.0 */
/* Tells whether symbolic links lead out of a folder. A server checks this, because whoever can put
 * a link into a folder must not get at everything that the server can read.
 *
 * In all functions, `folder` is absolute and is taken literally, and `path` is relative to it.
 * `followed` lists the other folders that links may lead into, as ica_option_list_next() reads
 * them. With NULL, links may lead anywhere. */
#ifndef ICA_BASE_OUTSIDE_LINKS_H
#define ICA_BASE_OUTSIDE_LINKS_H

#include "base/error.h"

/* Whether every folder in the list is absolute. */
bool ica_followed_folders_are_absolute(const char *followed);

/* Whether the absolute path `real`, which has no links, is neither in `folder` nor in a followed
 * one. */
bool ica_lies_outside(const char *followed, const char *folder, const char *real);

/* Whether links lead from `path` to such a place. A path that leads nowhere is judged by its
 * nearest folder that exists. The answer can be outdated at once, so it must not decide whether a
 * file is read. */
bool ica_leads_outside(const char *followed, const char *folder, const char *path);

/* ICA_ENOTFOUND unless the file `fd`, which was opened as `path`, lies inside. Swapping links
 * meanwhile cannot make a file pass. */
enum ica_status ica_check_file_inside(const char *followed, const char *folder, const char *path,
                                      int fd, struct ica_error *err) ICA_MUST_CHECK;

#endif
