/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: install a user's graph file as a model in the store. */
#ifndef ICA_APPLICATION_MODELS_ADD_MODEL_H
#define ICA_APPLICATION_MODELS_ADD_MODEL_H

#include "application/models/model_tools.h"
#include "base/error.h"

/* Unset strings are "". */
struct ica_add_request {
    const char *graph;      /* an ONNX or IR file */
    const char *text_graph; /* the text encoder's graph; needs `tokenizer` */
    const char *tokenizer;
    const char *preset; /* "": inferred from the graph's name */
    const char *name;   /* "": made from the graph's name or its folder's */
    const char *version;
    const char *title;
    const char *licence;
    const char *output; /* name of the embedding output; "": detected */
};

/* Copy the files into the store, detect the graph's inputs and outputs, test the model and commit
 * it. The all-zero `model` and `package` receive the manifest's contents. Fails with ICA_EINVALID
 * (the message says what to give), ICA_EMODEL, and the statuses of the ports. */
enum ica_status ica_add_model(const struct ica_model_tools *tools,
                              const struct ica_add_request *request,
                              const struct ica_monitor *monitor, struct ica_model *model,
                              struct ica_model_package *package,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Fill the all-zero `model` and `package` of a checkpoint from the request: by default it is named
 * after the last part of `request->graph`. `*preset` is NULL unless one was asked for. Fails with
 * ICA_EINVALID. */
enum ica_status ica_name_checkpoint(const struct ica_add_request *request, struct ica_model *model,
                                    struct ica_model_package *package,
                                    const struct ica_model_preset **preset,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
