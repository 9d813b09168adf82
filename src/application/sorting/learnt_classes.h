/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: learn named classes from the images of one run, and sort another run's into them. */
#ifndef ICA_APPLICATION_SORTING_LEARNT_CLASSES_H
#define ICA_APPLICATION_SORTING_LEARNT_CLASSES_H

#include "application/runs/kept_features.h"
#include "base/writer.h"
#include "domain/agreement/classifier.h"
#include "domain/dataset/dataset.h"

#define ICA_MAX_LEARNT_CLASSES 2000

struct ica_model_identity {
    char name[ICA_MAX_MODEL_NAME];
    char weights_sha256[ICA_SHA256_HEX_SIZE];
};

/* Starts all zero. Clear `memory` to free it, also after a failure. */
struct ica_learnt_classes {
    struct ica_classifier classifier;
    char (*names)[ICA_MAX_CLASS_NAME + 1];
    struct ica_model_identity models[2]; /* the run's model, then SigLIP if it is used too */
    size_t n_models;
    /* Input: examples labelled "Other photos" are known to fit no class, and not just unsorted.
     * They are learnt as a class of that name. */
    bool has_counter_examples;
    bool starts_groups; /* input: images of a new kind get a group, and not "Other photos" */
    struct ica_scratch memory;
};

/* Set the effort of both runs, so that SigLIP embeds every image or none. Classes that are yet to
 * be learnt take the engine's models; others fail with ICA_EINVALID unless it has theirs. */
enum ica_status ica_learnt_classes_settle(struct ica_learnt_classes *self,
                                          const struct ica_engine *engine, enum ica_effort *effort,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Name the classes after the distinct `labels`, except "" and those of ungrouped images. Fails with
 * ICA_EINVALID (none, too many, a long name) or ICA_ENOMEM, so it can check labels early. */
enum ica_status ica_learnt_classes_name(struct ica_learnt_classes *self, const char *const labels[],
                                        size_t n, struct ica_error *err) ICA_MUST_CHECK;

/* Learn the settled classes from `run`, instead of finishing it; each of its files has a label.
 * `warnings` gets a line for each unusable example. Fails as above, and like
 * ica_run_embed_images(). */
enum ica_status ica_learnt_classes_learn(struct ica_learnt_classes *self, struct ica_run *run,
                                         const char *const labels[], struct ica_writer *warnings,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Add a class for each group of `result` that is not one yet, with that group's name or else its
 * number. If `self` has classes, the result was sorted by them. Fails like
 * ica_learnt_classes_name(), or with ICA_ECANCELLED. */
enum ica_status ica_learnt_classes_add_groups(struct ica_learnt_classes *self,
                                              const struct ica_result *result,
                                              const struct ica_kept_features *kept,
                                              struct ica_work work,
                                              struct ica_error *err) ICA_MUST_CHECK;

/* Whether the options leave the groups and their names to the classes. */
bool ica_learnt_classes_suit(const struct ica_grouping_options *options);

/* Fill the clustering and the descriptions of `result` with these classes. New groups get no text.
 * Fails with ICA_EMODEL,
 * ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_learnt_classes_sort(const struct ica_learnt_classes *self,
                                        struct ica_embedded_images *images,
                                        struct ica_result *result,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
