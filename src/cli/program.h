/* SPDX-License-Identifier: Apache-2.0 */
/* The interface between the command line and the composition root (src/program), which keeps the
 * command line independent of concrete adapters. */
#ifndef ICA_CLI_PROGRAM_H
#define ICA_CLI_PROGRAM_H

#include "application/access/access.h"
#include "application/collections/collections.h"
#include "application/models/model_tools.h"
#include "application/runs/cluster_images.h"
#include "base/error.h"
#include "cli/checkup.h"
#include "cli/settings.h"
#include "ports/clock.h"
#include "ports/collection_client.h"
#include "ports/embedder.h"
#include "ports/group_list.h"
#include "ports/image_folder.h"
#include "ports/image_index.h"
#include "ports/key_store.h"
#include "ports/model_catalogue.h"
#include "ports/report.h"
#include "ports/sidecar.h"
#include "ports/store_copy.h"

struct ica_program;

/* Dependencies of the `models` command. */
struct ica_models {
    const struct ica_model_catalogue *catalogue;
    struct ica_model_tools tools;
    struct ica_clock *clock;
};

/* Dependencies of the `collections` command. */
struct ica_collection_tools {
    struct ica_collection_client *client;
    struct ica_collections *collections; /* NULL with --server */

    struct ica_clock *clock;
    /* Download the API `path` from --server and append it to `out`; NULL without that option. */
    enum ica_status (*fetch)(struct ica_program *program, const char *path, struct ica_buffer *out,
                             struct ica_error *err);
};

/* Each function opens only what a command needs, and is called at most once, before `close`. The
 * results belong to the program and live until `close`. */
struct ica_program {
    const char *version; /* "1.2.3" */
    int argc;            /* the arguments, once the command line runs */
    char **argv;
    const struct ica_report *const *reports; /* NULL after the last */
    const struct ica_search_report *const *search_reports;
    ica_takeout_read *takeout;
    const struct ica_sidecar *sidecar;
    /* Append the XMP packet of an image's file to the empty `packet`, if it has one. */
    void (*find_xmp)(const uint8_t *bytes, size_t size, struct ica_buffer *packet);
    const struct ica_group_list *group_list;
    struct ica_clock *clock;

    enum ica_status (*open_engine)(struct ica_program *self, const struct ica_settings *settings,
                                   struct ica_engine *out, struct ica_error *err);

    /* An engine that embeds with the model of that name, and has no describer. */
    enum ica_status (*open_search)(struct ica_program *self, const struct ica_settings *settings,
                                   const char *model, struct ica_engine *out,
                                   struct ica_error *err);

    enum ica_status (*open_index)(struct ica_program *self, const struct ica_settings *settings,
                                  struct ica_image_index **out, struct ica_error *err);

    /* Open an image folder according to the settings. The caller owns it and may open several.
     * Error messages name the folder. */
    enum ica_status (*open_folder)(const struct ica_settings *settings, const char *given,
                                   bool recursive, struct ica_image_folder **out,
                                   struct ica_error *err);

    /* Without `with_engine`, start-up is faster and the tools that need an engine are NULL. */
    enum ica_status (*open_models)(struct ica_program *self, const struct ica_settings *settings,
                                   bool with_engine, struct ica_models *out, struct ica_error *err);

    /* `looks` also opens the image models; without it, start-up is faster. */
    enum ica_status (*open_collections)(struct ica_program *self,
                                        const struct ica_settings *settings, bool looks,
                                        struct ica_collection_tools *out, struct ica_error *err);

    /* Back up the store of collections, or restore it; it must not be open in this process. */
    enum ica_status (*copy_collections)(const struct ica_settings *settings, bool is_restore,
                                        const struct ica_backup_request *request,
                                        struct ica_backup_summary *summary, struct ica_error *err);

    /* Copy one store of collections into another; neither may be open in this process. */
    enum ica_status (*migrate_collections)(const struct ica_settings *settings,
                                           const struct ica_migration_request *request,
                                           struct ica_migration_summary *summary,
                                           struct ica_error *err);

    enum ica_status (*open_concepts)(struct ica_program *self, const struct ica_settings *settings,
                                     struct ica_concept_store **out, struct ica_error *err);

    enum ica_status (*open_keys)(struct ica_program *self, const struct ica_settings *settings,
                                 struct ica_key_store **out, struct ica_error *err);

    /* Ask --server to rotate the API key with the name or id `key`. */
    enum ica_status (*rotate_remote_key)(const struct ica_settings *settings, const char *key,
                                         char secret[ICA_KEY_SECRET_SIZE], struct ica_error *err);

    /* Check every part of the installation. A failed check does not stop the others. */
    void (*examine)(struct ica_program *self, const struct ica_settings *settings,
                    struct ica_checkup *checkup);

    /* After a command has succeeded: suggest SigLIP on stderr, once, if it is not installed. */
    void (*hint)(struct ica_program *self, const struct ica_settings *settings);

    /* Run the jobs of the store of collections until a signal ends it. */
    enum ica_status (*work)(struct ica_program *self, const struct ica_settings *settings,
                            struct ica_error *err);

    /* Serve the HTTP API and the web client until a signal ends it. */
    enum ica_status (*serve)(struct ica_program *self, const struct ica_settings *settings,
                             struct ica_error *err);

    /* Release whatever was opened; nothing if nothing was. */
    void (*close)(struct ica_program *self);
};

/* Run the command that the arguments name and return the exit code. The order of `argv` may
 * change. */
int ica_cli_main(struct ica_program *program, int argc, char *argv[]);

#endif
