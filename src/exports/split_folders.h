/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the splits of a dataset apart in an export, so that no test image gets among the training
 * images: "train/00 dogs" and "test/00 dogs". */
#ifndef ICA_EXPORTS_SPLIT_FOLDERS_H
#define ICA_EXPORTS_SPLIT_FOLDERS_H

#include "exports/folder_plan.h"

/* Divide the finished plan's folders by `sources.splits`. Files that are in no split keep their
 * places. Fails with ICA_ENOMEM. */
enum ica_status ica_folder_plan_split(struct ica_folder_plan *plan,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
