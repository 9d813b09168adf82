/* SPDX-License-Identifier: Apache-2.0 */
#include "application/engine.h"

#include <string.h>

struct ica_analyser *ica_engine_analyser(const struct ica_engine *engine, const char *name)
{
    for (size_t i = 0; engine->analysers && engine->analysers[i]; i++) {
        if (strcmp(engine->analysers[i]->name, name) == 0) {
            return engine->analysers[i];
        }
    }
    return NULL;
}

bool ica_engine_has_siglip(const struct ica_engine *engine)
{
    const struct ica_vocabulary *vocabulary = NULL;
    return engine->siglip && !ica_vocabulary_get(engine->vocabulary, &vocabulary, NULL) &&
           ica_vocabulary_fits(vocabulary, ica_second_embedder_model(engine->siglip));
}
