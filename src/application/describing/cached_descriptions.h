/* SPDX-License-Identifier: Apache-2.0 */
/* A describer behind a cache: it is asked only about the clusters whose images it has not captioned
 * yet. That suits a describer that looks at each cluster alone. */
#ifndef ICA_APPLICATION_DESCRIBING_CACHED_DESCRIPTIONS_H
#define ICA_APPLICATION_DESCRIBING_CACHED_DESCRIPTIONS_H

#include "ports/describer.h"
#include "ports/description_cache.h"

/* Replace `*describer` with one of the same name, which owns it. `cache` is borrowed. Fails with
 * ICA_ENOMEM, and then changes nothing. */
enum ica_status ica_describer_add_cache(struct ica_describer **describer,
                                        struct ica_description_cache *cache,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
