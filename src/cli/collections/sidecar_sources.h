/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the current metadata of a photo and its XMP sidecars, as input for a new sidecar. */
#ifndef ICA_CLI_COLLECTIONS_SIDECAR_SOURCES_H
#define ICA_CLI_COLLECTIONS_SIDECAR_SOURCES_H

#include "cli/collections/collection_verbs.h"
#include "exports/companions.h"

struct ica_sidecar_sources {
    struct ica_buffer sidecars[ICA_N_SIDECAR_NAMINGS]; /* empty where there is none */
    char *
        /* owned: actual spelling, in the form of the image's path; or NULL */
        names[ICA_N_SIDECAR_NAMINGS];
    struct ica_buffer embedded; /* the photo's XMP */
    struct ica_buffer iptc;     /* its IPTC, as XMP */
};

/* Read the sidecars of `image`. `companions` has the folders of a collection on this machine.
 * `out` must be cleared whatever is returned; its names are set even if a file cannot be read. */
enum ica_status ica_sidecar_sources_open(const struct ica_collection_command *command,
                                         const struct ica_collection *collection,
                                         const struct ica_companions *companions,
                                         const struct ica_collection_image *image,
                                         struct ica_sidecar_sources *out,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Read the photo's own metadata. ICA_ECONFLICT: its file has changed since the last update. */
enum ica_status ica_sidecar_sources_read_photo(const struct ica_collection_command *command,
                                               const struct ica_collection *collection,
                                               const struct ica_collection_image *image,
                                               struct ica_sidecar_sources *sources,
                                               struct ica_error *err) ICA_MUST_CHECK;

void ica_sidecar_sources_clear(struct ica_sidecar_sources *sources);

#endif
