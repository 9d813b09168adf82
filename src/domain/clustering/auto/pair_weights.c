/* SPDX-License-Identifier: Apache-2.0 */
/* No one set of weights suits all sets of images, so a rule blends three:
 *
 *   small    A few images say little about their model, so absolute cosines and classes decide.
 *            These weights also apply where the everyday classes are sure of the images. On things
 *            that they were not taught they are unsure, and lump different kinds together.
 *   fine     Many small groups: locally scaled cosines, and walks over few neighbours.
 *   coarse   Large groups, which local scaling would break up: centred cosines and contexts.
 *
 * Which of the last two applies follows from the set's reach, a ratio that does not depend on the
 * scale of a model's cosines. Their weights rest on centred cosines and are shared by all models
 * without a metric, so that an unknown model calibrates itself on the set.
 *
 * All weights are logistic regressions over pairs of random draws from labelled, freely licensed
 * pictures. tools/training/auto_rule.py holds the same numbers. */
#include "domain/clustering/auto/pair_weights.h"

#include <math.h>

#include "domain/clustering/auto/short_walks.h"

#define FINE_NEIGHBOURS 4

/* A share that is 0 at `none`, 1 at `full`, and linear between them. */
struct ramp {
    double none;
    double full;
};

static const struct ramp fine_reach = {.none = 0.6, .full = 0.42};
static const struct ramp fine_sizes = {.none = 50, .full = 110};
static const struct ramp coarse_sizes = {.none = 50, .full = 150};
static const struct ramp confident = {.none = 0.5, .full = 0.75};

/* From tools/training/fit_auto.py, with EfficientNet-Lite0 to Lite2: photos of clothing and
 * objects, cut-out pictures and changed views of single things; without classes also synthetic
 * groups; with everyday classes everyday photos, clothing and objects. */
static const struct ica_pair_passes without_classes = {
    .first = {.cosine = 5.1292,
              .centred = 2.5386,
              .context = 2.6267,
              .mean = 2.8881,
              .spread = -1.8677,
              .constant = -4.2259},
    .second = {.cosine = 3.4666,
               .centred = 3.9723,
               .context = 1.8065,
               .mean = 4.5323,
               .spread = -3.5860,
               .walk = 6.3810,
               .large = -6.9560,
               .constant = -3.1657},
};

static const struct ica_pair_passes with_classes = {
    .first = {.cosine = 4.2937,
              .centred = 1.9482,
              .context = 2.9187,
              .classes = 1.4157,
              .mean = 8.3594,
              .spread = -8.7859,
              .constant = -5.7202},
    .second = {.cosine = 2.6419,
               .centred = 3.4235,
               .context = 2.1713,
               .classes = 1.2177,
               .mean = 7.5542,
               .spread = -7.3644,
               .walk = 4.5625,
               .large = -5.0214,
               .constant = -4.2625},
};

static const struct ica_pair_passes with_everyday = {
    .first = {.cosine = -0.7864,
              .centred = 1.5271,
              .context = 1.9127,
              .classes = 6.6624,
              .mean = 6.1573,
              .spread = -6.0433,
              .constant = -6.0322},
    .second = {.cosine = -1.5240,
               .centred = 2.4904,
               .context = 1.3618,
               .classes = 6.0290,
               .mean = 5.7738,
               .spread = -4.8847,
               .walk = 4.4242,
               .large = -3.7869,
               .constant = -5.0092},
};

/* From tools/training/fit_auto_shapes.py: everyday photos, clothing and objects, with
 * EfficientNet-Lite2 and SigLIP, and synthetic groups. */
static const struct ica_pair_passes fine = {
    .first = {.local = 17.2968, .spread = 11.6868, .constant = -6.6410},
    .second = {.local = 4.2143,
               .spread = 26.3152,
               .walk = 10.1498,
               .large = -2.8516,
               .constant = -6.0430},
};

static const struct ica_pair_passes coarse = {
    .first = {.cosine = 0.8656,
              .centred = 4.8418,
              .context = 4.2564,
              .mean = -0.6619,
              .spread = -3.1943,
              .constant = -3.7314},
    .second = {.cosine = 1.0564,
               .centred = 1.9063,
               .context = 1.6393,
               .mean = 1.4849,
               .spread = 5.1198,
               .walk = 7.0062,
               .large = -5.7976,
               .constant = -1.9712},
};

/* Fitted on the same photos with SigLIP alone. In image-text models even unrelated images have a
 * cosine of about 1/2. */
static const struct ica_pair_passes image_text = {
    .first = {.cosine = 6.3332,
              .centred = 4.3827,
              .context = 2.8423,
              .mean = 14.0729,
              .spread = -6.2548,
              .constant = -12.8550},
    .second = {.cosine = 5.8794,
               .centred = 4.2100,
               .context = 1.8265,
               .mean = 12.8134,
               .spread = -3.5640,
               .walk = 8.3951,
               .large = -6.8133,
               .constant = -11.8434},
};

/* Fitted on the same photos, with SigLIP's learnt metric. */
static const struct ica_pair_passes metric_small = {
    .first = {.cosine = 6.8894,
              .centred = 0.9507,
              .context = 3.0735,
              .mean = 2.7785,
              .spread = -3.5880,
              .constant = -2.9884},
    .second = {.cosine = 6.2106,
               .centred = 1.4735,
               .context = 1.9572,
               .mean = 2.8131,
               .spread = -2.4348,
               .walk = 7.5288,
               .large = -5.9230,
               .constant = -2.7518},
};

static const struct ica_pair_passes metric_fine = {
    .first = {.local = 26.1035, .mean = 3.3297, .spread = -22.0433, .constant = -6.7815},
    .second = {.local = 12.2825,
               .mean = 8.9347,
               .spread = -15.4574,
               .walk = 7.5178,
               .large = 0.9890,
               .constant = -6.7066},
};

static const struct ica_pair_passes metric_coarse = {
    .first = {.cosine = -2.9171,
              .centred = 8.1436,
              .context = 8.9960,
              .mean = 10.2918,
              .spread = -10.0792,
              .constant = -7.0429},
    .second = {.cosine = 0.1621,
               .centred = 2.9454,
               .context = 5.7831,
               .mean = 7.2090,
               .spread = -0.1093,
               .walk = 6.7251,
               .large = -5.3684,
               .constant = -4.4235},
};

struct ica_pair_rule {
    const struct ica_pair_passes *small;
    const struct ica_pair_passes *fine;
    const struct ica_pair_passes *coarse;
};

const struct ica_pair_rule *ica_pair_rule_for(const struct ica_features *features)
{
    static const struct ica_pair_rule plain_rule = {&without_classes, &fine, &coarse};
    static const struct ica_pair_rule classes_rule = {&with_classes, &fine, &with_classes};
    static const struct ica_pair_rule everyday_rule = {&with_everyday, &fine, &coarse};
    static const struct ica_pair_rule image_text_rule = {&image_text, &fine, &coarse};
    static const struct ica_pair_rule metric_rule = {&metric_small, &metric_fine, &metric_coarse};
    if (features->metric || features->is_mapped) {
        return &metric_rule;
    }
    if (features->n_classes == 0) {
        return features->is_image_text ? &image_text_rule : &plain_rule;
    }
    return features->n_everyday > 0 ? &everyday_rule : &classes_rule;
}

static double share_at(struct ramp ramp, double value)
{
    return fmin(1, fmax(0, (value - ramp.none) / (ramp.full - ramp.none)));
}

static void add_weights(struct ica_pair_weights *sum, double share,
                        const struct ica_pair_weights *weights)
{
    sum->cosine += share * weights->cosine;
    sum->centred += share * weights->centred;
    sum->local += share * weights->local;
    sum->context += share * weights->context;
    sum->classes += share * weights->classes;
    sum->mean += share * weights->mean;
    sum->spread += share * weights->spread;
    sum->walk += share * weights->walk;
    sum->large += share * weights->large;
    sum->constant += share * weights->constant;
}

static void add_looks(struct ica_pair_passes *sum, double share,
                      const struct ica_pair_passes *looks)
{
    add_weights(&sum->first, share, &looks->first);
    add_weights(&sum->second, share, &looks->second);
}

struct ica_pair_calibration ica_pair_rule_calibrate(const struct ica_pair_rule *rule,
                                                    struct ica_set_shape shape)
{
    double unsure = 1 - share_at(confident, shape.confidence);
    double small_groups = share_at(fine_reach, shape.reach);
    double fine_share = unsure * small_groups * share_at(fine_sizes, (double)shape.n);
    double coarse_share = unsure * (1 - small_groups) * share_at(coarse_sizes, (double)shape.n);
    struct ica_pair_calibration calibration = {
        .n_neighbours = (size_t)floor(0.5 + ICA_WALK_NEIGHBOURS -
                                      fine_share * (ICA_WALK_NEIGHBOURS - FINE_NEIGHBOURS)),
    };
    add_looks(&calibration.looks, 1 - fine_share - coarse_share, rule->small);
    add_looks(&calibration.looks, fine_share, rule->fine);
    add_looks(&calibration.looks, coarse_share, rule->coarse);
    return calibration;
}
