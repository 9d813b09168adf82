/* SPDX-License-Identifier: Apache-2.0 */
/* A describer behind a cache: only clusters that were never described are described. */
#ifndef ICA_APPLICATION_DESCRIBING_CACHED_DESCRIPTIONS_H
#define ICA_APPLICATION_DESCRIBING_CACHED_DESCRIPTIONS_H

#include "ports/describer.h"
#include "ports/description_cache.h"

/* Like ica_describer_describe(). The cache key covers the members' embeddings, the language and the
 * describer, so a merged or split cluster is described again. Failures are not cached. The
 * describer's texts must not depend on the other clusters of a request. */
enum ica_status ica_describe_cached(struct ica_description_cache *cache,
                                    struct ica_describer *describer,
                                    const struct ica_describe_request *request,
                                    const struct ica_monitor *monitor, struct ica_description *out,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
