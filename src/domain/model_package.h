/* SPDX-License-Identifier: Apache-2.0 */
/* A model's package: its files, their sources and their hashes. */
#ifndef ICA_DOMAIN_MODEL_PACKAGE_H
#define ICA_DOMAIN_MODEL_PACKAGE_H

#include <stddef.h>
#include <stdint.h>

#include "domain/model.h"

#define ICA_MAX_MODEL_FILES      32
#define ICA_MAX_MODEL_FILE_NAME  128
#define ICA_MAX_MODEL_URL        512
#define ICA_MAX_MODEL_FILE_BYTES (UINT64_C(1) << 40)

/* A file of the model; it lies in the model's own folder. */
struct ica_model_file {
    char name[ICA_MAX_MODEL_FILE_NAME];
    uint64_t size_bytes;   /* 0 when it is not known yet */
    uint64_t memory_bytes; /* for a graph: size of the weights that it loads; 0 when unknown */
    char sha256[ICA_SHA256_HEX_SIZE]; /* lower-case hex; "" when it is not known yet */
    char url[ICA_MAX_MODEL_URL];      /* download URL, or "" */
    bool is_optional;                 /* the model can be used without it */
};

/* Rises when the graphs that the program builds from a checkpoint become faster. */
#define ICA_GRAPH_VERSION 2

struct ica_model_package {
    char title[128];
    char use[128];         /* recommended use, for display */
    char choice[32];       /* the goal that it is the best choice for, e.g. "finest"; or "" */
    char source[256];      /* origin of the weights, for display */
    char preset[32];       /* preprocessing preset; "" if it defines its own */
    char class_set[32];    /* name of the set of classes; "" if none */
    char architecture[32]; /* "siglip": its graphs are built from a checkpoint */
    char graph[ICA_MAX_MODEL_FILE_NAME];   /* one of `files` */
    char weights[ICA_MAX_MODEL_FILE_NAME]; /* one of `files`; the graph itself if it embeds them */
    char int8_graph[ICA_MAX_MODEL_FILE_NAME]; /* the quantized graph, one of `files`; "" for none */
    /* One of `files`: it finds the faces that `graph` embeds. "" for a model of whole images. */
    char face_detector[ICA_MAX_MODEL_FILE_NAME];
    /* Files of the text encoder or caption decoder; "" if the model has neither. */
    char text_graph[ICA_MAX_MODEL_FILE_NAME]; /* one of `files` */
    char tokenizer[ICA_MAX_MODEL_FILE_NAME];  /* one of `files`; for a captioner, its vocabulary */
    char int8_text_graph[ICA_MAX_MODEL_FILE_NAME]; /* `text_graph` quantized; "" for none */
    bool is_complete;       /* tensors, dimension and hashes are known; else a pull finds them */
    bool needs_convert;     /* converted from a Python package by tools/setup.sh */
    bool merges_tokens;     /* the int8 image graph of a checkpoint trades accuracy for speed */
    uint64_t graph_version; /* 0 if the manifest records no version for its graphs */
    size_t n_files;
    struct ica_model_file files[ICA_MAX_MODEL_FILES];
};

/* Whether its int8 image graph may use bfloat16, which was measured for the current graph that
 * merges tokens. */
static inline bool ica_model_package_allows_bf16(const struct ica_model_package *package)
{
    return package->merges_tokens && package->graph_version == ICA_GRAPH_VERSION;
}

/* The package's file of that name, or NULL. */
const struct ica_model_file *ica_model_package_find(const struct ica_model_package *package,
                                                    const char *name);

/* Whether `found` has the size and hash of `promised`, where those are known. */
bool ica_model_file_is_as_promised(const struct ica_model_file *promised,
                                   const struct ica_model_file *found);

/* Whether every file has a download URL. */
bool ica_model_package_is_pullable(const struct ica_model_package *package);

/* Total size of the files whose size is known. */
uint64_t ica_model_package_bytes(const struct ica_model_package *package);

/* Roughly the memory that one of its graphs takes when it is loaded. */
uint64_t ica_model_package_graph_bytes(const struct ica_model_package *package, const char *graph);

/* Whether `name` is a valid model name: 1 to 63 letters, digits, '.', '_' and '-', no dot first. */
bool ica_model_name_is_plain(const char *name);

/* Whether `name` is a valid file name: no path, nothing hidden, no control character. */
bool ica_model_file_name_is_plain(const char *name);

#endif
