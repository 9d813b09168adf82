/* SPDX-License-Identifier: Apache-2.0 */
/* The stages reported to progress callbacks (base/parallel.h), in order, with the unit of
 * `done`. */
#ifndef ICA_DOMAIN_STAGES_H
#define ICA_DOMAIN_STAGES_H

#define ICA_STAGE_FINDING    "finding"    /* done: files; the total is unknown, so 0 */
#define ICA_STAGE_EMBEDDING  "embedding"  /* done: images */
#define ICA_STAGE_CLUSTERING "clustering" /* done: steps of the strategy */
#define ICA_STAGE_DESCRIBING "describing" /* done: clusters */
#define ICA_STAGE_MAPPING    "mapping"    /* done: steps of a map (map/map.h) */
#define ICA_STAGE_GALLERY    "gallery"    /* done: pictures */

/* The command line shows these parts of "embedding" and "clustering" on their own. */
#define ICA_STAGE_SIGLIP     "SigLIP"     /* done: images that were not cached */
#define ICA_STAGE_VOCABULARY "vocabulary" /* done: names that were not cached */

#define ICA_STAGE_CONVERTING "converting" /* installing a model; done: bytes of weights */

/* Stages of a migration; done: rows of the current table, or files. */
#define ICA_STAGE_COPYING   "copying"
#define ICA_STAGE_VERIFYING "verifying"

#endif
