/* SPDX-License-Identifier: Apache-2.0 */
/* Use cases: download a model of the catalogue, install it from files that the user placed in the
 * store, and verify a model's files. */
#ifndef ICA_APPLICATION_MODELS_PULL_MODEL_H
#define ICA_APPLICATION_MODELS_PULL_MODEL_H

#include <stdint.h>

#include "application/models/model_tools.h"
#include "base/error.h"
#include "ports/model_catalogue.h"

struct ica_pull_request {
    const struct ica_catalogue_entry *entry;
    uint64_t max_bytes; /* limit for a file whose size the entry does not give */

    /* Called before a file is fetched. May be NULL. */
    void (*begin_file)(void *context, const struct ica_model_file *file);

    /* Whether to trust a downloaded file that has no recorded hash. `file` has its actual size and
     * hash. NULL trusts none. */
    bool (*trust)(void *context, const struct ica_model_file *file);

    void *context;
    const struct ica_monitor *monitor;
};

/* Download the entry's missing files, test the model and commit it. Fails with ICA_EINVALID (the
 * entry has no URLs, or is already installed: the message says what to do), ICA_ECANCELLED (a file
 * is not trusted; it is kept), ICA_EMODEL, and the statuses of the ports. */
enum ica_status ica_pull_model(const struct ica_model_tools *tools,
                               const struct ica_pull_request *request,
                               struct ica_error *err) ICA_MUST_CHECK;

/* Install the entry's model from files already in its store folder. They must match the entry's
 * sizes and hashes, where known. Fails with ICA_ENOTFOUND (one is missing), ICA_EMODEL (one
 * differs). */
enum ica_status ica_adopt_model(const struct ica_model_tools *tools,
                                const struct ica_pull_request *request,
                                struct ica_error *err) ICA_MUST_CHECK;

/* Build the graphs of an outdated entry again from a copy of its checkpoint, and replace the
 * installed model in one step; after a failure it is unchanged. Fails as an installation does. */
enum ica_status ica_rebuild_model(const struct ica_model_tools *tools,
                                  const struct ica_catalogue_entry *entry,
                                  const struct ica_monitor *monitor,
                                  struct ica_error *err) ICA_MUST_CHECK;

enum ica_file_state {
    ICA_FILE_OK,
    ICA_FILE_MISSING,
    ICA_FILE_UNREADABLE,
    ICA_FILE_WRONG_SIZE,
    ICA_FILE_DIFFERS, /* right size, wrong hash */
};

/* Check file `i` against the entry; `*found` gets its actual size and hash. Fails with
 * ICA_ECANCELLED. */
enum ica_status ica_verify_file(struct ica_model_store *store,
                                const struct ica_catalogue_entry *entry, size_t i,
                                const struct ica_monitor *monitor, enum ica_file_state *state,
                                struct ica_model_file *found, struct ica_error *err) ICA_MUST_CHECK;

#endif
