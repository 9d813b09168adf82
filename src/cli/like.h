/* SPDX-License-Identifier: Apache-2.0 */
/* The option --like: gets classes from a folder of examples, a saved classifier or a collection. */
#ifndef ICA_CLI_LIKE_H
#define ICA_CLI_LIKE_H

#include "application/sorting/learnt_classes.h"
#include "cli/collections/collection_command.h"
#include "cli/feed.h"
#include "ports/group_list.h"

#define ICA_MAX_LIKE_WARNING_BYTES ((size_t)256 << 20)

/* Starts all zero, and is to be cleared whatever is returned. */
struct ica_like {
    struct ica_collection_command collection; /* input for a collection: `program` and `tools` */
    struct ica_feed examples;                 /* input: its `monitor` and `takeout` */
    const struct ica_group_list *tables;      /* input: reads the labels beside examples */
    struct ica_settings settings;             /* a shallow copy, for reading the examples */
    bool drops_numbers;                       /* input: the folder "03 dogs" is the class "dogs" */
    const struct ica_engine *engine;
    struct ica_learnt_classes classes;
    const char **labels;        /* each example file's class; `classes` owns them */
    struct ica_buffer warnings; /* one on each line */
};

bool ica_like_names_collection(const struct ica_settings *settings);

/* Check all that needs no embedding, and settle the effort of `settings`. Borrows `engine`. */
enum ica_status ica_like_open(struct ica_like *self, const struct ica_engine *engine,
                              struct ica_settings *settings, struct ica_error *err) ICA_MUST_CHECK;

/* `feed` has found the new images at `paths`. If their folder holds that of the examples, or the
 * other way round, leave the inner one out of the outer one. */
void ica_like_separate(struct ica_like *self, struct ica_feed *feed, char *const paths[], size_t n);

/* Learn the classes, unless they were saved ones. */
enum ica_status ica_like_learn(struct ica_like *self, const struct ica_monitor *monitor,
                               struct ica_error *err) ICA_MUST_CHECK;

/* Get the classes of the loaded `collection`: download them from --server, or else learn them with
 * the settled models. */
enum ica_status ica_like_ask_collection(struct ica_like *self, const struct ica_monitor *monitor,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Write --save-classifier, if it is given. Without `classes`, only check that they could be saved.
 */
enum ica_status ica_classifier_save(const struct ica_settings *settings,
                                    const struct ica_learnt_classes *classes,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Print the warnings on stderr. */
void ica_like_warn(struct ica_like *self);

void ica_like_clear(struct ica_like *self);

#endif
