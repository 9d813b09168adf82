/* SPDX-License-Identifier: Apache-2.0 */
/* Albums: folders in which the owner has gathered the photos of one occasion or trip. */
#ifndef ICA_DOMAIN_EVENTS_ALBUMS_H
#define ICA_DOMAIN_EVENTS_ALBUMS_H

#include "base/error.h"
#include "base/scratch.h"
#include "domain/events/capture.h"
#include "domain/events/folder_name.h"

struct ica_album {
    size_t index; /* below the number of images, in the order of the folders' paths */
    char title[ICA_MAX_ALBUM_TITLE];
};

/* Give each capture the album that paths[i] lies in, if any. An undated one gets the date in its
 * folders' names, unless its album has dated photos. The folders that all paths share are ignored.
 * The albums live in `memory`. O(n log n). Fails with ICA_ENOMEM. */
enum ica_status ica_albums_find(struct ica_capture captures[], const char *const paths[], size_t n,
                                struct ica_scratch *memory, struct ica_error *err) ICA_MUST_CHECK;

/* The album that names the event captures[members[i]], or NULL. */
const struct ica_album *ica_album_of_event(const struct ica_capture captures[],
                                           const size_t members[], size_t n);

#endif
