/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: switch a server to another model. A thread downloads the missing files while the server
 * keeps running, then a callback asks for the switch. Thread-safe. */
#ifndef ICA_APPLICATION_MODELS_MODEL_CHANGE_H
#define ICA_APPLICATION_MODELS_MODEL_CHANGE_H

#include <stdint.h>

#include "application/models/model_tools.h"
#include "base/error.h"
#include "ports/model_catalogue.h"

enum ica_model_change_stage {
    ICA_MODEL_CHANGE_NONE,   /* not requested, or cancelled */
    ICA_MODEL_CHANGE_COMING, /* downloading */
    ICA_MODEL_CHANGE_READY,  /* installed; the server is about to switch */
    ICA_MODEL_CHANGE_FAILED,
};

struct ica_model_change_state {
    enum ica_model_change_stage stage;
    char name[ICA_MAX_MODEL_NAME];
    bool only_installs;   /* the server keeps grouping with the model that it has */
    uint64_t done_bytes;  /* download progress */
    uint64_t total_bytes; /* sum of the known file sizes */
    struct ica_error failure;
};

struct ica_model_change_config {
    const struct ica_model_catalogue *catalogue; /* borrowed */
    struct ica_model_tools tools;                /* used by the thread alone from now on */
    void (*tell_ready)(void *context);           /* called from the download thread */
    void *context;
};

struct ica_model_change;

/* Fails with ICA_ENOMEM. */
enum ica_status ica_model_change_open(struct ica_model_change **out,
                                      const struct ica_model_change_config *config,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* The models that were known at the start. */
const struct ica_model_catalogue *ica_model_change_catalogue(const struct ica_model_change *change);

/* Whether a server may switch to the model: it is installed, or downloadable with known hashes. */
bool ica_model_change_offers(const struct ica_catalogue_entry *entry);

/* Start switching to the model of that name. Fails with ICA_ENOTFOUND (it is not offered),
 * ICA_EBUSY (another change is in progress), ICA_ENOMEM. */
enum ica_status ica_model_change_begin(struct ica_model_change *change, const char *name,
                                       bool only_installs, struct ica_error *err) ICA_MUST_CHECK;

/* Get the current stage and progress. */
void ica_model_change_read(struct ica_model_change *change, struct ica_model_change_state *out);

/* Cancel the change, unless it is ready. Partial downloads are kept for the next attempt. */
void ica_model_change_cancel(struct ica_model_change *change);

/* Cancel, and release everything. `change` may be NULL. */
void ica_model_change_close(struct ica_model_change *change);

#endif
