/* SPDX-License-Identifier: Apache-2.0 */
/* Google Takeout splits an export into parts, and a photo's JSON file may be in another one. */
#ifndef ICA_SUPPORT_TAKEOUT_OTHER_PARTS_H
#define ICA_SUPPORT_TAKEOUT_OTHER_PARTS_H

#include "ports/image_folder.h"

/* The image folder port's `list_other_parts`. Of `folder`, it needs only the path. */
enum ica_status ica_takeout_list_other_parts(struct ica_image_folder *folder,
                                             const struct ica_folder_files *files,
                                             struct ica_folder_files *out,
                                             struct ica_error *err) ICA_MUST_CHECK;

#endif
