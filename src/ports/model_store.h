/* SPDX-License-Identifier: Apache-2.0 */
/* Port: model store. Holds the models that the user has installed. A model is assembled in a hidden
 * staging folder and committed atomically; one process writes at a time. Monitors receive progress
 * in bytes. Used from one thread. */
#ifndef ICA_PORTS_MODEL_STORE_H
#define ICA_PORTS_MODEL_STORE_H

#include "base/error.h"
#include "base/parallel.h"
#include "domain/model.h"
#include "domain/model_package.h"

enum ica_staging_kind {
    ICA_STAGING_NEW,    /* an empty folder, deleted unless committed */
    ICA_STAGING_RESUME, /* reuses the files of an earlier attempt, and keeps them for the next */
    ICA_STAGING_PLACED, /* the model's own folder, in which the user has put the files by hand */
    ICA_STAGING_REPLACEMENT, /* as NEW, for an installed model, which stays until the commit */
};

/* An installation in progress; owned by the store. */
struct ica_staging {
    enum ica_staging_kind kind;
    char name[ICA_MAX_MODEL_NAME];
    char *folder; /* receives the files; becomes the model's folder on commit */
};

struct ica_model_store;

struct ica_model_store_ops {
    /* Lock the store until end(), remove abandoned installations, and open a folder for the model.
     * Fails with ICA_EBUSY (another process writes to the store), ICA_EINVALID (there is such a
     * model already, or nothing was placed), ICA_ENOTFOUND (none to replace), ICA_EDENIED, ICA_EIO,
     * ICA_ENOMEM. */
    enum ica_status (*begin)(struct ica_model_store *self, const char *name,
                             enum ica_staging_kind kind, struct ica_staging **out,
                             struct ica_error *err);

    /* Copy the file at `path` into the staging under the name that `file` holds, and fill in size
     * and hash. ICA_ENOTFOUND, ICA_EINVALID (no regular file, or the name is taken), ICA_EIO (a
     * full disk is named), ICA_ECANCELLED. */
    enum ica_status (*put)(struct ica_model_store *self, struct ica_staging *staging,
                           const char *path, struct ica_model_file *file,
                           const struct ica_monitor *monitor, struct ica_error *err);

    /* Remove an unneeded file from the staging folder, if it exists. Fails with ICA_EIO,
     * ICA_ENOMEM. */
    enum ica_status (*drop)(struct ica_model_store *self, struct ica_staging *staging,
                            const char *name, struct ica_error *err);

    /* Write the manifest and publish the model. Fails with ICA_EIO, ICA_ENOMEM. */
    enum ica_status (*commit)(struct ica_model_store *self, struct ica_staging *staging,
                              const struct ica_model *model,
                              const struct ica_model_package *package, struct ica_error *err);

    /* Unlock the store and free `staging`, which may be NULL. */
    void (*end)(struct ica_model_store *self, struct ica_staging *staging);

    /* Fill in size and hash of a file at any path. Fails with ICA_ENOTFOUND, ICA_EINVALID, ICA_EIO,
     * ICA_ECANCELLED. */
    enum ica_status (*hash)(struct ica_model_store *self, const char *path,
                            struct ica_model_file *file, const struct ica_monitor *monitor,
                            struct ica_error *err);

    /* Remove the model and all that is left of it. ICA_ENOTFOUND, ICA_EBUSY, ICA_EIO. */
    enum ica_status (*remove)(struct ica_model_store *self, const char *name,
                              struct ica_error *err);

    /* Read the default model's name; "" if unset. Fails with ICA_EIO. */
    enum ica_status (*load_default)(struct ica_model_store *self, char name[ICA_MAX_MODEL_NAME],
                                    struct ica_error *err);

    /* Set the default model's name; "" unsets it. Fails with ICA_EDENIED, ICA_EIO. */
    enum ica_status (*save_default)(struct ica_model_store *self, const char *name,
                                    struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_model_store *self);
};

struct ica_model_store {
    const struct ica_model_store_ops *ops;
    const char *folder; /* for messages; constant after open */
};

static inline void ica_model_store_destroy(struct ica_model_store *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
