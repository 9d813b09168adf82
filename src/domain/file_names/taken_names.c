/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/file_names/taken_names.h"

#include <search.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "domain/file_names/portable_name.h"

static int by_key(const void *a, const void *b)
{
    return strcmp(((const struct ica_taken_name *)a)->key, ((const struct ica_taken_name *)b)->key);
}

static void free_name(void *item)
{
    struct ica_taken_name *name = item;
    free(name->key);
    free(name->name);
    free(name);
}

enum ica_status ica_taken_names_find(const struct ica_taken_names *names, const char *name,
                                     struct ica_taken_name **out, struct ica_error *err)
{
    struct ica_taken_name wanted = {.key = ica_name_key(name)};
    *out = NULL;
    if (!wanted.key) {
        return ica_error_nomem(err, "a file name");
    }
    void *node = tfind(&wanted, &names->tree, by_key);
    *out = node ? *(struct ica_taken_name **)node : NULL;
    free(wanted.key);
    return ICA_OK;
}

enum ica_status ica_taken_names_add(struct ica_taken_names *names, const char *name,
                                    struct ica_taken_name **out, struct ica_error *err)
{
    struct ica_taken_name *added = calloc(1, sizeof *added);
    if (added) {
        added->key = ica_name_key(name);
        added->name = ica_text_copy(name);
    }
    void *node = added && added->key && added->name ? tsearch(added, &names->tree, by_key) : NULL;
    *out = node ? *(struct ica_taken_name **)node : NULL;
    if (added && *out != added) {
        free_name(added);
    }
    return node ? ICA_OK : ica_error_nomem(err, "a file name");
}

enum ica_status ica_taken_names_add_unique(struct ica_taken_names *names, char name[ICA_NAME_SIZE],
                                           struct ica_error *err)
{
    size_t length = strlen(name);
    struct ica_taken_name *first;
    enum ica_status status = ica_taken_names_add(names, name, &first, err);
    for (struct ica_taken_name *taken = first; !status && taken->number++ > 0;) {
        first->number += taken != first;
        (void)snprintf(name + length, ICA_NAME_SIZE - length, " (%zu)", first->number);
        status = ica_taken_names_add(names, name, &taken, err);
    }
    return status;
}

void ica_taken_names_clear(struct ica_taken_names *names)
{
    tdestroy(names->tree, free_name);
    names->tree = NULL;
}
