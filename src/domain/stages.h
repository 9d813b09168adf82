/* SPDX-License-Identifier: Apache-2.0 */
/* The stages that a monitor hears of (base/parallel.h), in their order. */
#ifndef ICA_DOMAIN_STAGES_H
#define ICA_DOMAIN_STAGES_H

#define ICA_STAGE_FINDING    "finding" /* done: files; how many there are is not known: total is 0 */
#define ICA_STAGE_EMBEDDING  "embedding"  /* done: images */
#define ICA_STAGE_CLUSTERING "clustering" /* done: steps of the strategy */
#define ICA_STAGE_DESCRIBING "describing" /* done: clusters */
#define ICA_STAGE_MAPPING    "mapping"    /* done: steps of a map (map/map.h) */

/* Internal: a describer encodes its phrases. Callers of a run see "describing" with these counts.
 */
#define ICA_STAGE_PHRASES "phrases" /* done: phrases */

#define ICA_STAGE_CONVERTING "converting" /* of a model's installation; done: bytes of weights */

/* Of a migration; done: rows of the current table, or files. */
#define ICA_STAGE_COPYING   "copying"
#define ICA_STAGE_VERIFYING "verifying"

#endif
