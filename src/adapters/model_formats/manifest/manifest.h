/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes the JSON manifests of models; models/README.md gives the format. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_MANIFEST_MANIFEST_H
#define ICA_ADAPTERS_MODEL_FORMATS_MANIFEST_MANIFEST_H

#include "base/buffer.h"
#include "base/choice.h"
#include "base/error.h"
#include "domain/model.h"
#include "domain/model_package.h"
#include "support/json/json_members.h"

/* ---- Reading (manifest_reader.c) ---- */

#define ICA_MAX_MANIFEST_BYTES 65536
#define ICA_MANIFEST_FORMAT    1 /* raised when an older program would misread what is new */

/* Read the manifest at `path` into the all-zero `model` and `package`. A manifest may leave out
 * tensors, sizes and hashes if its files have addresses and it names a preset; the package is then
 * not complete. ICA_EINVALID (the message names file and member), ICA_ENOTFOUND, ICA_ENOMEM. */
enum ica_status ica_manifest_read(const char *path, struct ica_model *model,
                                  struct ica_model_package *package,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* ---- Writing (manifest_writer.c) ------------------------------------------------------------- */

/* Append the manifest; the inverse of ica_manifest_read(). Fails with ICA_ENOMEM or
 * ICA_ETOOLARGE. */
enum ica_status ica_manifest_write(const struct ica_model *model,
                                   const struct ica_model_package *package, struct ica_buffer *out,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* ---- Image preprocessing (manifest_pixels.c) ------------------------------------------------- */

/* Like all parts of the reader, these leave a failure in the status of `manifest`. */
void ica_manifest_read_crop(const struct ica_json_document *manifest, struct ica_crop *crop);
void ica_manifest_read_input(const struct ica_json_document *manifest,
                             struct ica_model_input *input);

/* ---- Captioning models: the member "captioner" (manifest_captioner.c) ------------------------ */

/* Read the member, if it is there, into `model->caption` and the roles of the package's files. */
void ica_manifest_read_captioner(const struct ica_json_document *manifest, struct ica_model *model,
                                 struct ica_model_package *package);

/* Add "captioner" to `root`. Returns non-zero if out of memory. */
int ica_manifest_put_captioner(json_t *root, const struct ica_model *model,
                               const struct ica_model_package *package);

/* ---- Enum names (manifest_words.c) ---- */

extern const struct ica_choice ica_manifest_layouts[];
extern const struct ica_choice ica_manifest_id_types[];       /* is_32_bit */
extern const struct ica_choice ica_manifest_letters[];        /* is_lower_case */
extern const struct ica_choice ica_manifest_paddings[];       /* is_padded_with_0 */
extern const struct ica_choice ica_manifest_types[];          /* is_float */
extern const struct ica_choice ica_manifest_orders[];         /* is_bgr */
extern const struct ica_choice ica_manifest_rules[];          /* enum ica_resize_rule */
extern const struct ica_choice ica_manifest_filters[];        /* enum ica_resize_filter */
extern const struct ica_choice ica_manifest_roundings[];      /* enum ica_side_rounding */
extern const struct ica_choice ica_manifest_normalisations[]; /* is_float */
extern const struct ica_choice ica_manifest_poolings[];       /* enum ica_pooling */

#endif
