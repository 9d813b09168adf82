/* SPDX-License-Identifier: Apache-2.0 */
/* All settings of all commands, and where they come from: the flags, the environment, the config
 * file and the defaults, in this order of precedence. option.h has the list of them. */
#ifndef ICA_CLI_SETTINGS_H
#define ICA_CLI_SETTINGS_H

#include <stddef.h>
#include <stdint.h>

#include "application/runs/grouping_options.h"
#include "base/buffer.h"
#include "base/error.h"
#include "base/path_pattern.h"
#include "base/scratch.h"

/* The embedding model, unless the user or the model store chooses another. */
#define ICA_DEFAULT_MODEL "efficientnet-lite2"

enum ica_command {
    ICA_COMMAND_UNSET, /* none was given */
    ICA_COMMAND_CLUSTER,
    ICA_COMMAND_EMBED,
    ICA_COMMAND_ISSUES,
    ICA_COMMAND_SEARCH,
    ICA_COMMAND_INDEX,
    ICA_COMMAND_COLLECTIONS,
    ICA_COMMAND_SERVE,
    ICA_COMMAND_WORKER,
    ICA_COMMAND_HEALTH,
    ICA_COMMAND_DOCTOR,
    ICA_COMMAND_MODELS,
    ICA_COMMAND_CONCEPTS,
    ICA_COMMAND_KEYS,
    ICA_COMMAND_COMPLETION,
    ICA_COMMAND_MANUAL,
    ICA_COMMAND_VERSION,
    ICA_COMMAND_HELP,
    ICA_COMMAND_COMPLETE, /* called by shell completion scripts */
    ICA_COMMAND_COUNT,
};

/* Whether images are decoded in processes that can reach neither files nor the network. */
enum ica_sandbox_use {
    ICA_SANDBOX_AUTO, /* as far as the system supports it */
    ICA_SANDBOX_ON,   /* required: fail without it */
    ICA_SANDBOX_OFF,
};

enum ica_sidecar_names {
    ICA_SIDECAR_NAMES_AUTO,
    ICA_SIDECAR_NAMES_FULL,
    ICA_SIDECAR_NAMES_LIGHTROOM
};

enum ica_faces_switch { ICA_FACES_KEEP, ICA_FACES_ON, ICA_FACES_OFF };

#define ICA_TEXT_KEEP (-1)

/* Strings are never NULL, and "" when unset; they are borrowed from the arguments, the environment
 * and `config_text`. An int choice holds a value of the enum named beside it. Only the settings of
 * `command` are meaningful. */
struct ica_settings {
    struct ica_grouping_options grouping; /* must be first, for the option offsets */
    enum ica_command command;
    bool help;          /* only print the command's help */
    bool help_all;      /* help with every option */
    bool version;       /* only print the version */
    char *const *paths; /* positional arguments */
    size_t n_paths;

    /* The program */
    const char *config;
    const char *data_dir;   /* "": beside the program */
    const char *models_dir; /* the model store; "": in the user's data folder */
    const char *cache_dir;  /* "": the user's cache folder */
    bool no_cache;          /* bypass the embedding cache */
    uint64_t cache_size_bytes;
    int log_level;  /* enum ica_log_level */
    int log_format; /* enum ica_log_format */
    bool quiet;

    /* Input files */
    bool recursive;
    bool videos;
    struct ica_path_patterns excluded;
    const char *follow_links_to; /* see ica_settings_followed() */
    uint64_t max_images;
    uint64_t max_file_size_bytes;
    uint64_t max_pixels;
    int sandbox; /* enum ica_sandbox_use */

    /* Searching */
    const char *image; /* query image; "": search by text */
    const char *flag;  /* quality flags; "": any */
    uint64_t limit;
    bool has_limit;   /* `limit` was set explicitly */
    double threshold; /* minimum score */
    bool weaker;      /* a text search lists weaker matches too */
    int media;        /* enum ica_media */
    bool favourite;   /* search only the favourites */
    bool no_update;   /* search the index without updating it */
    bool forget_missing;
    bool ends_in_0;    /* end paths with a 0 byte instead of a newline */
    const char *index; /* "": in the user's data folder */

    /* Collections */
    const char *collections; /* the store's location; "": in the user's data folder */
    const char *blobs;       /* an S3 URL or a folder for their uploads; "": with the collections */
    const char *server;      /* URL of a remote server; "": local collections */
    const char *key_file;    /* holds the API key for `server`; "": see secret.h */
    const char *split;       /* the only split of a dataset to export; "": all */
    bool drop_leaks;
    bool drop_duplicates;
    bool rest;              /* duplicates: print only the redundant copies */
    bool include_albums;    /* duplicates: copies in albums are redundant too */
    bool include_uncertain; /* clean-up: --accept takes every suggestion */
    const char *move_rest;  /* folder to move redundant copies to; "": do not move */
    enum ica_sidecar_names sidecar_names;
    enum ica_faces_switch faces;
    int text_mode;           /* enum ica_analysis_state, or ICA_TEXT_KEEP */
    int default_text;        /* enum ica_analysis_state */
    const char *accept;      /* the sections whose clean-up suggestions are taken; "": none */
    const char *move_to;     /* the folder that sorted or set-aside photos move to; "": none */
    const char *move_back;   /* folder to restore moved photos from; "": none */
    bool move_catalogued;    /* moves also take the photos that a catalogue refers to */
    const char *path_column; /* column of an imported list; "": try the usual titles */
    const char *label_column;
    bool share_collections; /* open them to everyone who can reach the server */
    bool no_jobs;           /* the server leaves jobs to worker processes */
    bool no_background_embedding;
    const char *classes_from;
    const char *embeddings; /* the model that a grouping uses; "": the default */
    uint64_t job_lease_s;
    uint64_t database_connections;
    const char *grouping_name; /* name or number; "": the first */

    /* Model and description */
    const char *model;           /* "": the store's default; search and index pick a suitable one */
    int exact_pixels;            /* bool */
    const char *like;            /* class folders, a saved classifier or a collection; "": none */
    const char *save_classifier; /* a file; "": none */
    bool new_groups;
    bool describe_images;
    const char *phrases;         /* a file; "": the built-in vocabulary */
    const char *own_concepts;    /* "": in the user's data folder */
    uint64_t threads;            /* 0: one per processor */
    const char *device;          /* inference device: "auto", "cpu", "gpu" */
    int precision;               /* enum ica_precision */
    uint64_t model_memory_bytes; /* 0: no limit */
    uint64_t model_idle_s;       /* idle time before unloading; 0: never */

    /* The captioning server */
    const char *openai_url; /* "": there is none */
    const char *openai_model;
    const char *openai_key_file;
    const char *openai_prompt; /* a file */
    uint64_t openai_images;
    uint64_t openai_image_side;
    uint64_t openai_parallel;
    uint64_t openai_timeout_s;
    uint64_t openai_retries;
    uint64_t openai_budget;

    /* Adding models; all strings may be "" */
    const char *preset;
    const char *name; /* model or collection name */
    const char *text;
    const char *tokenizer;
    const char *output;
    const char *licence;
    const char *model_version;
    const char *title;
    uint64_t max_model_bytes;
    bool fail_fast;
    bool trust;
    bool force;
    const char *from_blobs;
    const char *to_blobs;

    /* Output of cluster, search and models */
    const char *format;   /* "table", "paths" or the name of a report */
    bool has_format_flag; /* `format` came from a flag, not the environment or config file */
    bool json;            /* for the command whose only other format is a table */
    const char *copy_to;
    const char *link_to;
    bool dry_run;       /* only print what would be copied, linked or moved */
    bool theme_folders; /* `copy_to` and `link_to` nest groups in a folder per theme */
    bool all_groups;    /* the table has a line per group, even with themes */
    const char *gallery;
    bool numbered;
    bool skip_screenshots; /* folders and galleries lack the strays: domain/events/strays.h */

    /* The server */
    const char *library; /* a folder that it keeps indexed; "": none */
    uint64_t library_interval_s;
    const char *listen;
    uint64_t port;
    uint64_t web_port;
    uint64_t max_request_size_bytes;
    const char *url_hosts; /* hosts that images may be fetched from; "": none */
    uint64_t url_timeout_s;
    uint64_t max_requests;
    uint64_t stop_timeout_s;
    uint64_t stop_delay_s;

    /* Access control */
    const char *keys;            /* a file; "": in the user's data folder */
    bool view_only;              /* share a collection with the role view, as by default */
    bool read_only;              /* share a collection with the role read */
    bool can_edit;               /* share a collection with the role write */
    bool require_key;            /* even from local clients */
    bool open_without_keys;      /* even if there have been keys */
    const char *tls_certificate; /* a PEM file; "": connections are not encrypted */
    const char *tls_key;         /* a PEM file; "": in `tls_certificate` */
    const char *origins; /* origins with full access; "*": any origin, but not to stored data */
    uint64_t rate;       /* requests a minute; 0: any number */
    uint64_t quota;      /* images a day; 0: any number */
    int rights;          /* enum ica_rights */

    struct ica_buffer config_text; /* owned; the content of the config file */
    struct ica_buffer vocabulary;  /* owned; the names in the file of --vocabulary */
    struct ica_scratch wsl_paths;  /* owned; the Linux forms of Windows paths */
};

/* Read the arguments, the environment and the config file into the all-zero `*settings`. The
 * message of ICA_EINVALID names the flag, the variable or the line, and what is allowed there;
 * other failures are those of reading the config file. To be cleared whatever is returned. */
enum ica_status ica_settings_read(struct ica_settings *settings, int argc, char *argv[],
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Free everything and return to all zero. */
void ica_settings_clear(struct ica_settings *settings);

/* How the server is addressed: "https" with a certificate, otherwise "http". */
const char *ica_settings_scheme(const struct ica_settings *settings);

/* The folders that links may lead into, for base/outside_links.h. Only servers and workers have
 * such a limit: the other commands show files to a user who can read them anyway. */
const char *ica_settings_followed(const struct ica_settings *settings);

/* The name of a command as it is typed; "" for ICA_COMMAND_UNSET. */
const char *ica_command_name(enum ica_command command);

/* The command of that name; ICA_COMMAND_UNSET if there is none. */
enum ica_command ica_command_find(const char *name);

#endif
