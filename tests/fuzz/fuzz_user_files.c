/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: the JSON files for API keys and user-defined concepts. Accepted entries are complete
 * and within their limits. */
#include "adapters/stores/concept_file/concept_file.h"
#include "adapters/stores/key_file/key_file.h"
#include "fuzz.h"

static void read_keys(const char *path)
{
    struct ica_access_keys keys = {0};
    struct ica_key_store *store;
    ica_fuzz_check(ica_key_file_open(&store, path, "", NULL) == ICA_OK);
    if (store->ops->load(store, &keys, NULL) == ICA_OK) {
        ica_fuzz_check(keys.n <= ICA_MAX_ACCESS_KEYS);
        for (size_t i = 0; i < keys.n; i++) {
            ica_fuzz_check(keys.items[i].id[0] && keys.items[i].rights != ICA_RIGHTS_NONE);
        }
    } else {
        ica_fuzz_check(keys.n == 0);
    }
    ica_access_keys_clear(&keys);
    ica_key_store_destroy(store);
}

static void read_concepts(const char *path)
{
    struct ica_own_concepts concepts = {0};
    struct ica_concept_store *store;
    ica_fuzz_check(ica_concept_file_open(&store, path, NULL) == ICA_OK);
    (void)!ica_concept_store_load(store, &concepts, NULL);
    for (size_t i = 0; i < concepts.n; i++) {
        const struct ica_own_concept *concept = &concepts.items[i];
        ica_fuzz_check(ica_own_name_check(concept->name, NULL) == ICA_OK);
        ica_fuzz_check(concept->dim > 0 && concept->prototype);
    }
    ica_own_concepts_clear(&concepts);
    ica_concept_store_destroy(store);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char path[ICA_FUZZ_PATH_BYTES];
    int file = ica_fuzz_file(data, size, path);
    read_keys(path);
    read_concepts(path);
    (void)close(file);
    return 0;
}
