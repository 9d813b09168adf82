/* SPDX-License-Identifier: Apache-2.0 */
/* Explains a clustering to the user in a sentence or two, in their language. */
#ifndef ICA_DOMAIN_REASON_H
#define ICA_DOMAIN_REASON_H

#include "domain/clustering/clustering.h"
#include "domain/description/words/language.h"

#define ICA_MAX_REASON 512 /* bytes with the final 0, enough for any */

/* What decided the groups, if the strategy is `auto`. All zero stands for what the images show. */
struct ica_basis {
    enum {
        ICA_BY_CONTENT,
        ICA_BY_EMBEDDINGS,
        ICA_BY_ASPECT,
        ICA_BY_NAMES,
        ICA_BY_EXAMPLES,
        ICA_BY_USER
    } kind;
    const char *aspect; /* as the user has typed it; borrowed */
};

/* Say what a clustering with `options` chose and why. */
void ica_reason_write(const struct ica_clustering_options *options, struct ica_basis basis,
                      const struct ica_clustering *clustering, enum ica_language language,
                      char text[ICA_MAX_REASON]);

/* Whether `text` says no more about the clustering than how many images and groups it has. */
bool ica_reason_only_counts(const struct ica_clustering *clustering, enum ica_language language,
                            const char *text);

/* The explanation for groups that a user has corrected, which no strategy accounts for. */
void ica_reason_write_corrected(const struct ica_clustering *clustering, enum ica_language language,
                                char text[ICA_MAX_REASON]);

/* For groups whose images have changed since the strategy explained them. */
void ica_reason_write_counts(size_t n_images, struct ica_tally found, enum ica_language language,
                             char text[ICA_MAX_REASON]);

/* What is worth telling about one of the user's own categories. */
enum ica_category_doubt { ICA_CATEGORY_EMPTY, ICA_CATEGORY_GUESSED };

/* Append a sentence that lists the `n` names, as many as fit; nothing if `n` is 0. */
void ica_reason_add_categories(enum ica_category_doubt doubt, const char *const names[], size_t n,
                               enum ica_language language, char text[ICA_MAX_REASON]);

/* Append a sentence that says that the user's names as a whole do not suit the images. */
void ica_reason_add_poor_names(enum ica_language language, char text[ICA_MAX_REASON]);

#endif
