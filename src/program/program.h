/* SPDX-License-Identifier: Apache-2.0 */
/* The composition root: the only folder that names concrete adapters. It chooses and connects them
 * for the command that the command line asks for. */
#ifndef ICA_PROGRAM_PROGRAM_H
#define ICA_PROGRAM_PROGRAM_H

#include "adapters/network/remote_collections/api_client.h"
#include "adapters/stores/sqlite/store_folder.h"
#include "application/models/model_change.h"
#include "application/models/model_set.h"
#include "cli/program.h"
#include "domain/description/words/phrases.h"
#include "http/server/server.h"
#include "ports/captioner.h"
#include "ports/download.h"
#include "ports/fetcher.h"
#include "ports/inference.h"
#include "ports/model_store.h"
#include "ports/tracer.h"
#include "ports/vector_cache.h"
#include "program/paths.h"
#include "support/sql/pool.h"

/* Everything that was opened; NULL or empty until then. */
struct program {
    struct ica_program base;
    struct ica_model_store *store; /* NULL where the user has no home */
    struct ica_model_catalogue *catalogue;
    bool had_siglip; /* SigLIP's folder existed when the catalogue was read */
    struct ica_downloader *downloader;
    struct ica_executor *executor;
    struct ica_colour *colour; /* NULL: sandboxed decoders have their own */
    struct ica_decoder *decoder;
    struct ica_inference *inference;
    char cache_dir[ICA_MAX_PATH];    /* for compiled models; "" if there is none */
    struct ica_weight_rows everyday; /* extra classes for the default model */
    struct ica_weight_rows metric;   /* the metric that `auto` applies to SigLIP embeddings */
    struct ica_model_set *models;
    /* Closing then leaves the networks to the system, because freeing each takes half a second. */
    bool ends_with_process;
    struct ica_embedder *embedder; /* one of the models */
    struct ica_concept_store *own_concepts;
    struct ica_description_cache *descriptions;
    struct ica_captioner *captioner; /* NULL unless its model is installed */
    struct ica_phrases class_names;
    struct ica_phrases phrases; /* the user's vocabulary (--phrases) */
    struct ica_phrase_vectors *class_vectors;
    struct ica_phrase_vectors *phrase_vectors;
    struct ica_taxonomy taxonomy;
    struct ica_vector_cache *word_vectors;
    struct ica_vocabulary_source *vocabulary;
    struct ica_second_embedder *siglip;                    /* NULL unless it is installed */
    struct ica_feature_cache *cache;                       /* may be NULL */
    struct ica_feature_cache *features;                    /* the same, unless --no-cache */
    struct ica_describer *describers[ICA_MAX_DESCRIBERS];  /* any may be NULL */
    struct ica_analyser *analysers[ICA_MAX_ANALYSERS + 1]; /* NULL after the last */
    struct ica_image_index *index;
    struct ica_library *library;          /* that of --library, or NULL */
    struct ica_api_client *remote;        /* client of --server; NULL: local collections */
    struct ica_store_folder store_folder; /* holds the collections, unless `database` does */
    struct ica_sql_pool *database;        /* NULL unless --collections is a URL */
    struct ica_collection_store *collection_store;
    struct ica_blob_store *blobs;
    struct ica_job_store *job_store;
    struct ica_collection_client *collection_client;
    struct ica_collections *collections;
    struct ica_jobs *jobs;        /* the server's job runner */
    struct ica_event_log *events; /* the server's event log */
    struct ica_server_state server_state;
    struct ica_key_store *keys;
    struct ica_fetcher *fetcher;
    struct ica_tracer *tracer;             /* NULL: no tracing */
    struct ica_model_change *model_change; /* switches the server's model */
    struct ica_backend
        *backend; /* server only: holds the model-dependent parts instead of the members above */
    struct ica_http_server *server;
};

/* ---- For the command line; see cli/program.h ------------------------------------------------- */

enum ica_status ica_program_open_engine(struct ica_program *self,
                                        const struct ica_settings *settings, struct ica_engine *out,
                                        struct ica_error *err);
enum ica_status ica_program_open_search(struct ica_program *self,
                                        const struct ica_settings *settings, const char *model,
                                        struct ica_engine *out, struct ica_error *err);
enum ica_status ica_program_open_index(struct ica_program *self,
                                       const struct ica_settings *settings,
                                       struct ica_image_index **out, struct ica_error *err);
enum ica_status ica_program_open_folder(const struct ica_settings *settings, const char *given,
                                        bool recursive, struct ica_image_folder **out,
                                        struct ica_error *err);
enum ica_status ica_program_open_models(struct ica_program *self,
                                        const struct ica_settings *settings, bool with_engine,
                                        struct ica_models *out, struct ica_error *err);
enum ica_status ica_program_open_collections(struct ica_program *self,
                                             const struct ica_settings *settings, bool looks,
                                             struct ica_collection_tools *out,
                                             struct ica_error *err);
enum ica_status ica_program_migrate_collections(const struct ica_settings *settings,
                                                const struct ica_migration_request *request,
                                                struct ica_migration_summary *summary,
                                                struct ica_error *err);
enum ica_status ica_program_copy_collections(const struct ica_settings *settings, bool is_restore,
                                             const struct ica_backup_request *request,
                                             struct ica_backup_summary *summary,
                                             struct ica_error *err);
enum ica_status ica_program_open_concepts(struct ica_program *self,
                                          const struct ica_settings *settings,
                                          struct ica_concept_store **out, struct ica_error *err);
enum ica_status ica_program_open_keys(struct ica_program *self, const struct ica_settings *settings,
                                      struct ica_key_store **out, struct ica_error *err);
enum ica_status ica_program_rotate_remote_key(const struct ica_settings *settings, const char *key,
                                              char secret[ICA_KEY_SECRET_SIZE],
                                              struct ica_error *err);
/* A client of --server, with the key of --key-file or ICA_KEY. The caller owns it. */
enum ica_status ica_program_open_api_client(const struct ica_settings *settings,
                                            struct ica_api_client **out, struct ica_error *err);
void ica_program_examine(struct ica_program *self, const struct ica_settings *settings,
                         struct ica_checkup *checkup);
void ica_program_hint(struct ica_program *self, const struct ica_settings *settings);
enum ica_status ica_program_work(struct ica_program *self, const struct ica_settings *settings,
                                 struct ica_error *err);
enum ica_status ica_program_serve(struct ica_program *self, const struct ica_settings *settings,
                                  struct ica_error *err);

/* Release what ica_program_open_engine() has opened, in reverse order; nothing if nothing was. */
void ica_program_close_engine(struct program *program);

/* ---- Parts of the engine, in the order in which they are opened ------------------------------ */

/* Open the inference engine, unless it is open. */
enum ica_status ica_program_open_inference(struct program *program, struct ica_error *err);

/* Open the model catalogue, unless it is open. */
enum ica_status ica_program_open_catalogue(struct program *program,
                                           const struct ica_settings *settings,
                                           struct ica_error *err);

/* SigLIP's entry in the open catalogue if it is yet to be installed; else NULL. */
const struct ica_catalogue_entry *ica_program_missing_siglip(const struct program *program);

/* The number of worker threads: from the settings, or one per processor. */
size_t ica_program_n_threads(const struct ica_settings *settings);

/* Open the image decoder, sandboxed or not according to the settings. */
enum ica_status ica_program_open_decoder(struct program *program,
                                         const struct ica_settings *settings, size_t n_threads,
                                         struct ica_error *err);

/* Needs the model set. Nothing is loaded until an analyser is prepared. */
enum ica_status ica_program_open_analysers(struct program *program,
                                           const struct ica_settings *settings, size_t n_threads,
                                           struct ica_error *err);

/* Needs the model set. The vocabulary is read lazily. */
enum ica_status ica_program_open_vocabulary(struct program *program,
                                            const struct ica_settings *settings,
                                            struct ica_error *err);

/* Needs the model set. The concept describer comes first, as it needs no pixels. */
enum ica_status ica_program_open_describers(struct program *program,
                                            const struct ica_settings *settings, size_t n_threads,
                                            struct ica_error *err);

/* Open `program->captioner` if its model is installed. A missing or damaged model is an error only
 * if the describer "smolvlm" is requested. */
enum ica_status ica_program_open_captioner(struct program *program,
                                           const struct ica_settings *settings, size_t n_threads,
                                           struct ica_error *err);

/* Open the user-taught concepts. A missing home folder is an error only if the command is about
 * them. */
enum ica_status ica_program_open_own_concepts(struct program *program,
                                              const struct ica_settings *settings,
                                              struct ica_error *err);

/* Open the catalogue and its installed models. */
enum ica_status ica_program_open_model_set(struct program *program,
                                           const struct ica_settings *settings, size_t n_threads,
                                           struct ica_error *err);

/* Open the cache of image features; on failure, run without it. Needs the model set. */
void ica_program_open_features(struct program *program, const struct ica_settings *settings);

/* Open the describer `cascade`, if SigLIP is installed. */
enum ica_status ica_program_open_cascade(struct program *program, struct ica_error *err);

/* Add the zero-shot describer if a model has a text encoder. */
enum ica_status ica_program_open_zero_shot(struct program *program,
                                           const struct ica_settings *settings,
                                           struct ica_error *err);

/* Choose the default embedding model and load it ahead of its first use. */
enum ica_status ica_program_choose_model(struct program *program,
                                         const struct ica_settings *settings,
                                         struct ica_error *err);

/* Find an installed model by name. The error message says why it is unavailable. */
enum ica_status ica_program_find_model(struct program *program, const char *name,
                                       struct ica_embedder **out, struct ica_error *err);

/* Open the request tracer, if the environment configures one. */
enum ica_status ica_program_open_tracer(struct program *program, struct ica_error *err);

/* The server's collections and the thread that works on them. */
enum ica_status ica_program_open_jobs(struct program *program, const struct ica_settings *settings,
                                      const struct ica_engine *engine, struct ica_error *err);

/* Build the server's config from the settings and the parts that are open. */
struct ica_http_config ica_program_server_config(const struct program *program,
                                                 const struct ica_settings *settings);

/* Open the engine, the server's other dependencies, and the server. */
enum ica_status ica_program_open_server(struct program *program,
                                        const struct ica_settings *settings, struct ica_error *err);

/* Whether another process has installed SigLIP since the catalogue was read. */
bool ica_program_siglip_has_arrived(const struct program *program);

#endif
