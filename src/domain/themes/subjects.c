/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/themes/subjects.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "domain/clustering/partition.h"
#include "domain/description/thresholds.h"

#define THEME_WEIGHT  5.0F /* a theme weighs as much as a name with 150 others below it */
#define BREADTH_POWER 0.4  /* how much a narrow subject is preferred */
#define LIST_POWER    0.1  /* the same in a list of subjects, where coverage matters more */

/* A group under one of these themes would be a heap of unrelated photos. */
static const char *const heaps[] = {"objects", "household goods", "places", "outdoor life"};
/* These names join several themes, as people do when they have few photos of each. */
static const struct {
    const char *singular;
    size_t max_images;
} umbrellas[] = {
    {"animal", SIZE_MAX},
    {"vehicle", SIZE_MAX},
    {"outdoor area", 100}, /* "outdoor places" would be a heap in a larger set */
};

struct ica_subjects ica_subjects_new(const struct ica_name_tree *tree,
                                     const struct ica_name_scores scores[], size_t n_images,
                                     struct ica_scratch *scratch)
{
    size_t n = ica_theme_label_count(tree);
    uint16_t *breadths = ica_scratch_array(scratch, n, sizeof *breadths);
    const struct ica_subjects self = {tree,
                                      scores,
                                      breadths,
                                      {.of = ica_scratch_array(scratch, n, sizeof(float)),
                                       .names = ica_scratch_array(scratch, n, sizeof(uint16_t))}};
    if (scratch->failed) {
        return self;
    }
    for (uint16_t i = 0; i < tree->n_everyday; i++) {
        breadths[i] = ica_may_name_group(tree, i) ? tree->names[i].size : 0;
        for (uint16_t t = tree->names[i].theme; t != ICA_NO_THEME; t = tree->themes[t].broader) {
            breadths[tree->n_names + t]++;
        }
    }
    for (size_t i = 0; i < ICA_ARRAY_LEN(umbrellas); i++) {
        uint16_t name = ica_name_find(tree, umbrellas[i].singular, "");
        if (name != ICA_NO_NAME && n_images <= umbrellas[i].max_images) {
            breadths[name] = tree->names[name].size;
        }
    }
    for (size_t t = 0; t < tree->n_themes; t++) {
        const char *words = tree->themes[t].names[ICA_LANGUAGE_EN];
        uint16_t name = tree->themes[t].synonym;
        bool is_out = false;
        for (size_t i = 0; i < ICA_ARRAY_LEN(heaps); i++) {
            is_out |= strcmp(words, heaps[i]) == 0;
        }
        if (name != ICA_NO_NAME &&
            breadths[name] > 0) { /* "plants" would be a twin of "plants and gardens" */
            is_out |= strcmp(words, tree->names[name].nouns[ICA_LANGUAGE_EN].plural) == 0;
            breadths[name] =
                is_out || tree->names[name].level <= ICA_CONCEPT_BASIC ? breadths[name] : 0;
        }
        breadths[tree->n_names + t] = is_out ? 0 : breadths[tree->n_names + t];
    }
    return self;
}

/* A group is about people unless nearly all of its images are without them. */
static bool shows_people(const struct ica_subjects *self, struct ica_rows rows)
{
    size_t n = 0;
    for (size_t i = 0; i < rows.n; i++) {
        n += self->scores[rows.items[i]].shows_person;
    }
    return (double)n >= (1 - ICA_NEARLY_ALL) * (double)rows.n;
}

/* All images count equally: one that no name fits well still shows its broad kind. People are never
 * filed under animals, nor listed beside them. */
static const float *weigh(struct ica_subjects *self, struct ica_rows rows, bool has_people)
{
    const struct ica_name_tree *tree = self->tree;
    ica_support_reset(&self->support);
    for (size_t i = 0; i < rows.n; i++) {
        const struct ica_name_scores *image = &self->scores[rows.items[i]];
        double total = 0;
        for (size_t k = 0; k < image->n; k++) {
            total += (double)image->shares[k];
        }
        double weight = total > 0 ? 1 / (total * (double)rows.n) : 0;
        for (size_t k = 0; k < image->n; k++) {
            const struct ica_name *name = &tree->names[image->names[k]];
            float share =
                has_people && name->is_animal ? 0 : (float)(weight * (double)image->shares[k]);
            for (size_t b = 0; b < name->n_broader; b++) {
                ica_support_add(&self->support, name->broader[b], share);
            }
            for (uint16_t t = name->theme; t != ICA_NO_THEME; t = tree->themes[t].broader) {
                ica_support_add(&self->support, (uint16_t)(tree->n_names + t), share);
            }
        }
    }
    return self->support.of;
}

const float *ica_subjects_weigh(struct ica_subjects *self, struct ica_rows rows)
{
    return weigh(self, rows, shows_people(self, rows));
}

static uint16_t find_best(const struct ica_subjects *self, double min_support, double power)
{
    uint16_t best = ICA_NO_NAME;
    double most = 0;
    for (size_t i = 0; i < self->support.n; i++) {
        uint16_t subject = self->support.names[i];
        double support = (double)self->support.of[subject];
        if (support >= min_support && self->breadths[subject] > 0) {
            double worth = support / pow(self->breadths[subject], power);
            best = worth > most ? subject : best;
            most = fmax(most, worth);
        }
    }
    return best;
}

uint16_t ica_subjects_best(const struct ica_subjects *self)
{
    return find_best(self, ICA_LIKELY_SUPPORT, BREADTH_POWER);
}

struct ica_theme_label ica_subject_label(const struct ica_name_tree *tree, uint16_t subject)
{
    return subject < tree->n_names
               ? (struct ica_theme_label){tree->names[subject].theme, subject, false}
               : (struct ica_theme_label){(uint16_t)(subject - tree->n_names), ICA_NO_NAME, false};
}

double ica_subjects_describe(struct ica_subjects *self, struct ica_rows rows, size_t max_parts,
                             enum ica_language language, char text[ICA_MAX_DESCRIPTION])
{
    size_t sample[ICA_SAMPLE_SIZE] = {0};
    size_t n = ica_size_min(rows.n, ICA_SAMPLE_SIZE);
    for (size_t i = 0; i < n; i++) {
        sample[i] = rows.items[i * rows.n / n];
    }
    double coverage = 0;
    *text = '\0';
    for (size_t part = 0, n_left = n; part < max_parts && coverage < ICA_NEARLY_ALL; part++) {
        (void)weigh(self, (struct ica_rows){sample, n_left}, shows_people(self, rows));
        uint16_t subject = find_best(self, ICA_MAIN_SUPPORT, LIST_POWER);
        subject = subject == ICA_NO_NAME ? find_best(self, ICA_SOME_SUPPORT, LIST_POWER) : subject;
        if (subject == ICA_NO_NAME) {
            break;
        }
        for (size_t i = n_left; i-- > 0;) {
            if ((double)ica_subjects_weigh(self, (struct ica_rows){&sample[i], 1})[subject] >=
                ICA_LIKELY_SUPPORT) {
                sample[i] = sample[--n_left];
            }
        }
        if (1 - (double)n_left / (double)n <= coverage) {
            break;
        }
        coverage = 1 - (double)n_left / (double)n;
        char words[ICA_MAX_DESCRIPTION];
        size_t used = strlen(text);
        ica_theme_label_write(self->tree, ica_subject_label(self->tree, subject), true, language,
                              words);
        (void)snprintf(text + used, ICA_MAX_DESCRIPTION - used, "%s%.*s", part ? ", " : "",
                       2 * ICA_MAX_PHRASE, words);
    }
    return coverage;
}

/* Each theme has a dimension of its own, and the names share the rest. Broad subjects weigh most.
 */
const float *ica_subjects_embed(struct ica_subjects *self, struct ica_rows rows,
                                struct ica_scratch *scratch)
{
    size_t n_names = self->tree->n_names;
    float *vectors = ica_scratch_array(scratch, rows.n, ICA_TOPIC_DIM * sizeof *vectors);
    for (size_t i = 0; i < rows.n && vectors; i++) {
        const float *support = ica_subjects_weigh(self, (struct ica_rows){&rows.items[i], 1});
        for (size_t k = 0; k < self->support.n; k++) {
            size_t subject = self->support.names[k];
            size_t at = subject < n_names
                            ? ICA_MAX_THEMES + subject % (ICA_TOPIC_DIM - ICA_MAX_THEMES)
                            : subject - n_names;
            vectors[i * ICA_TOPIC_DIM + at] +=
                support[subject] *
                (subject < n_names ? (float)log(1.0 + self->breadths[subject]) : THEME_WEIGHT);
        }
    }
    return vectors;
}
