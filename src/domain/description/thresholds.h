/* SPDX-License-Identifier: Apache-2.0 */
/* The thresholds that grouping and naming share, so that "likely" or "nearly all" means the same in
 * every rule. They were chosen with bench/scoreboard.py and its contact sheets. */
#ifndef ICA_DOMAIN_DESCRIPTION_THRESHOLDS_H
#define ICA_DOMAIN_DESCRIPTION_THRESHOLDS_H

/* A name's support is its share of the evidence of an image or a group. */
#define ICA_SOME_SUPPORT   0.09 /* it may be true */
#define ICA_LIKELY_SUPPORT 0.28 /* it is probably true */
#define ICA_MAIN_SUPPORT   0.5  /* it is the main subject */
#define ICA_PLAUSIBLE_FIT  0.2  /* it fits an image with this part of the best name's support */

#define ICA_CLEAR_LEAD 1.0 /* in logits: a smaller lead may be chance */
#define ICA_NEARLY_ALL 0.8 /* as a share */

#define ICA_SAMPLE_SIZE 24 /* a rule looks at this many of a group's members */

/* What sets a group apart is its mean embedding, less this part of that of the other images. */
#define ICA_BACKGROUND_WEIGHT 0.4

/* A set's centre is shrunk as if this many zero vectors were added: the mean of a few images is
 * their subject. */
#define ICA_CENTRE_PRIOR 50

#endif
