/* SPDX-License-Identifier: Apache-2.0 */
/* Port: model catalogue. The models that the program knows by manifest, and where their files are.
 * Read once at start; thread-safe afterwards. */
#ifndef ICA_PORTS_MODEL_CATALOGUE_H
#define ICA_PORTS_MODEL_CATALOGUE_H

#include <stddef.h>
#include <string.h>

#include "domain/model.h"
#include "domain/model_package.h"

struct ica_catalogue_entry {
    struct ica_model model;
    struct ica_model_package package;
    /* Owned by the catalogue. For a missing file, the path is its expected location. */
    char *manifest_path;
    char *folder;          /* holds the model's files */
    char *graph_path;      /* the file that the engine reads; NULL for a checkpoint to be pulled */
    char *int8_graph_path; /* the 8-bit graph; NULL unless all its files exist */
    char *text_graph_path; /* NULL without a text tower */
    char *int8_text_graph_path; /* the 8-bit text graph; NULL unless all its files exist */
    char *tokenizer_path;       /* NULL without a text tower */
    char *problem;              /* why a manifest of the store cannot be used, or NULL */
    bool in_store;    /* the manifest is from the model store, not shipped with the program */
    bool installed;   /* complete, and all files are there with the sizes it gives */
    bool is_outdated; /* the program now builds faster graphs from its checkpoint */
};

struct ica_model_catalogue {
    struct ica_catalogue_entry *entries; /* sorted by name */
    size_t n_entries;
};

/* Whether the model is installed and embeds images, unlike a captioner or a face model. */
static inline bool ica_catalogue_can_embed(const struct ica_catalogue_entry *entry)
{
    return entry->installed && !ica_model_is_captioner(&entry->model) &&
           !entry->package.face_detector[0];
}

/* The entry of that name; NULL if there is none. */
static inline const struct ica_catalogue_entry *
ica_catalogue_find(const struct ica_model_catalogue *catalogue, const char *name)
{
    for (size_t i = 0; i < catalogue->n_entries; i++) {
        if (strcmp(catalogue->entries[i].model.name, name) == 0) {
            return &catalogue->entries[i];
        }
    }
    return NULL;
}

#endif
