/* SPDX-License-Identifier: Apache-2.0 */
/* Describes each image of a collection. The descriptions are made on demand, and not stored. */
#ifndef ICA_APPLICATION_COLLECTIONS_NAMING_IMAGE_DESCRIPTIONS_H
#define ICA_APPLICATION_COLLECTIONS_NAMING_IMAGE_DESCRIPTIONS_H

#include "application/collections/shown_images.h"

/* An owned array with the description of each shown image. If the grouping is named by a captioning
 * server, that writes them, unless hidden images are shown. Fails like ica_run_finish(), or with
 * ICA_ECONFLICT if images have gone since the snapshot. */
enum ica_status ica_collection_describe_shown(struct ica_image_description **out,
                                              struct ica_collections *collections,
                                              const struct ica_snapshot *snapshot,
                                              const struct ica_result_options *options,
                                              const struct ica_shown_images *shown,
                                              struct ica_error *err) ICA_MUST_CHECK;

/* The description of one image, from stored embeddings alone. Fails likewise, or with ICA_ENOTFOUND
 * if the image is hidden or unreadable. */
enum ica_status ica_collection_describe_image(struct ica_image_description *out,
                                              struct ica_collections *collections,
                                              const struct ica_snapshot *snapshot, int64_t number,
                                              const struct ica_monitor *monitor,
                                              struct ica_error *err) ICA_MUST_CHECK;

#endif
