/* SPDX-License-Identifier: Apache-2.0 */
/* Use cases that add a model which the catalogue does not list. */
#ifndef ICA_APPLICATION_MODELS_ADD_MODEL_H
#define ICA_APPLICATION_MODELS_ADD_MODEL_H

#include "application/models/model_tools.h"
#include "base/error.h"
#include "ports/model_catalogue.h"

/* ---- Graph files (add_model.c) ---- */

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
    /* Stands in for the manifest of a folder that has none. May be NULL. */
    const struct ica_catalogue_entry *known;
};

/* Copy the files into the store, detect the graph's inputs and outputs, test the model and commit
 * it. The all-zero `model` and `package` receive the manifest's contents. Fails with ICA_EINVALID
 * (the message says what to give), ICA_EMODEL, and the statuses of the ports. */
enum ica_status ica_add_model(const struct ica_model_tools *tools,
                              const struct ica_add_request *request,
                              const struct ica_monitor *monitor, struct ica_model *model,
                              struct ica_model_package *package,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Copy the texts that the request gives for the manifest. ICA_EINVALID (one is too long, or has
 * control characters): the message names its option. */
enum ica_status ica_add_request_apply(const struct ica_add_request *request,
                                      struct ica_model *model, struct ica_model_package *package,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Fill the all-zero `model` and `package` of a checkpoint from the request: by default it is named
 * after the last part of `request->graph`. `*preset` is NULL unless one was asked for. Fails with
 * ICA_EINVALID. */
enum ica_status ica_name_checkpoint(const struct ica_add_request *request, struct ica_model *model,
                                    struct ica_model_package *package,
                                    const struct ica_model_preset **preset,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* ---- Folders with a manifest ----
 * A folder that has a manifest already, as tools/export_*.py write it, becomes a model of the
 * store. */

/* As ica_add_model(), with a folder as `request->graph`. Name, version, title and licence are the
 * manifest's where the request gives none; other request options are refused. ICA_EINVALID also for
 * a file that does not match the manifest. */
enum ica_status ica_add_folder(const struct ica_model_tools *tools,
                               const struct ica_add_request *request,
                               const struct ica_monitor *monitor, struct ica_model *model,
                               struct ica_model_package *package,
                               struct ica_error *err) ICA_MUST_CHECK;

/* ---- Checkpoints ----
 * A folder that transformers has saved becomes a model of the store. */

/* As ica_add_model(), with the folder as `request->graph`. A preset replaces the checkpoint's own
 * preprocessing. ICA_ENOTFOUND names a file that is missing. */
enum ica_status ica_add_checkpoint(const struct ica_model_tools *tools,
                                   const struct ica_add_request *request,
                                   const struct ica_monitor *monitor, struct ica_model *model,
                                   struct ica_model_package *package,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* ---- Hub checkpoints (hub_entry.c) ----
 * A catalogue entry for any checkpoint on the Hugging Face hub, so that it can be pulled like a
 * model of the catalogue. */

/* Fill the all-zero `entry` for `request->graph`, which is OWNER/NAME or OWNER/NAME@REVISION. All
 * files are of one commit and have sizes and hashes; only small ones are downloaded for that, and
 * nothing is left in the store. The entry owns no memory. ICA_EINVALID, ICA_EMODEL (an unsupported
 * architecture), ICA_ENOTFOUND, and the statuses of the downloader and the store. */
enum ica_status ica_hub_entry(const struct ica_model_tools *tools,
                              const struct ica_add_request *request,
                              const struct ica_monitor *monitor, struct ica_catalogue_entry *entry,
                              struct ica_error *err) ICA_MUST_CHECK;

#endif
