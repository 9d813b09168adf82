/* SPDX-License-Identifier: Apache-2.0 */
/* A checkpoint while it is converted: its config and its weights.
 *
 * Errors are sticky, so that an architecture reads like its definition: the first failure is kept
 * in `status`, later calls do nothing and return harmless values, and the caller checks once. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_CHECKPOINT_H
#define ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_CHECKPOINT_H

#include "adapters/model_formats/checkpoint/safetensors.h"
#include "base/choice.h"
#include "base/parallel.h"

#define ICA_MAX_WEIGHT_NAME 160
#define ICA_ANY_SIDE        0 /* wildcard dimension in an expected shape */

struct ica_checkpoint {
    const char *folder;
    json_t *config;
    struct ica_safetensors file;
    char scope[ICA_MAX_WEIGHT_NAME]; /* current prefix of tensor names */
    const struct ica_monitor *monitor;
    uint64_t bytes_read;
    enum ica_status status;
    struct ica_error *err;
};

/* The dimensions of a tensor; written as ICA_SHAPE(2, 3). */
struct ica_shape {
    size_t rank;
    int64_t sides[ICA_MAX_WEIGHT_RANK];
};

#define ICA_COUNT_OF(type, ...) (sizeof((type[]){__VA_ARGS__}) / sizeof(type))
#define ICA_SHAPE(...) ((struct ica_shape){ICA_COUNT_OF(int64_t, __VA_ARGS__), {__VA_ARGS__}})

/* Read a JSON object of a checkpoint. ICA_ENOTFOUND, ICA_EINVALID, ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_checkpoint_read_json(const char *folder, const char *name, json_t **out,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Open config and weights in `folder`. Must be closed whatever `status` says. */
void ica_checkpoint_open(struct ica_checkpoint *checkpoint, const char *folder,
                         const struct ica_monitor *monitor, struct ica_error *err);

void ica_checkpoint_close(struct ica_checkpoint *checkpoint);

/* Fail with ICA_EMODEL unless `holds`; the message says what the config must satisfy. */
void ica_checkpoint_require(struct ica_checkpoint *checkpoint, bool holds, const char *requirement);

/* Members of a section of the config. transformers leaves out what has its default value, which is
 * `fallback`. An integer is within 1 and `max`. */
int64_t ica_config_integer(struct ica_checkpoint *checkpoint, const json_t *section,
                           const char *member, int64_t fallback, int64_t max);
float ica_config_real(struct ica_checkpoint *checkpoint, const json_t *section, const char *member,
                      float fallback);
int ica_config_choice(struct ica_checkpoint *checkpoint, const json_t *section, const char *member,
                      const struct ica_choice *choices, int fallback);

void ica_checkpoint_enter(struct ica_checkpoint *checkpoint, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Whether the scope has the tensor `name` followed by `suffix`. */
bool ica_checkpoint_has(const struct ica_checkpoint *checkpoint, const char *name,
                        const char *suffix);

/* The tensor `name` + `suffix`, which must hold floats and have `shape`; all zero after a
 * failure. */
struct ica_weight ica_checkpoint_weight(struct ica_checkpoint *checkpoint, const char *name,
                                        const char *suffix, struct ica_shape shape);

/* Owned values of a tensor; NULL after a failure. Reports progress, and may be cancelled. */
float *ica_checkpoint_read(struct ica_checkpoint *checkpoint, const struct ica_weight *weight);

/* A zeroed array to be freed; NULL after a failure. */
void *ica_checkpoint_array(struct ica_checkpoint *checkpoint, size_t count, size_t element_size);

#endif
