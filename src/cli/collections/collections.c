/* SPDX-License-Identifier: Apache-2.0 */
/* The `collections` command: dispatches its subcommands ("verbs"). */
#include <string.h>

#include "base/memory.h"
#include "cli/collections/collection_verbs.h"
#include "cli/commands.h"
#include "cli/console.h"
#include "cli/interrupt.h"
#include "cli/listing.h"

enum need {
    MODELS = 1,   /* needs the image models */
    LOCAL = 2,    /* needs local embeddings or files, so not with --server */
    CLOSED = 4,   /* works on the store's files without opening the store */
    SNAPSHOT = 8, /* gets the collection of its first argument, loaded */
    CLASSES = 64, /* the same, but its classes are the default grouping */
                  /* --format is table, json or csv, except with these flags: */
    NO_LIST = 16, /* lists nothing */
    REPORTS = 32, /* has more formats, and checks them itself */
};

struct verb {
    const char *name;
    ica_collection_verb *run;
    unsigned needs;
    size_t min_arguments;
    size_t max_arguments;
    const char *takes; /* the expected arguments, for messages */
};

static const struct verb verbs[] = {
    {"list", ica_collections_list_verb, 0, 0, 0, "nothing"},
    {"add", ica_collections_add_verb, MODELS, 1, 1, "a folder"},
    {"update", ica_collections_update_verb, MODELS, 1, SIZE_MAX, "collections"},
    {"relocate", ica_collections_relocate_verb, MODELS, 2, 2, "a collection and its new folder"},
    {"show", ica_collections_show_verb, MODELS | REPORTS, 1, 1, "a collection"},
    {"duplicates", ica_collections_duplicates_verb, MODELS | LOCAL | SNAPSHOT, 1, 1,
     "a collection"},
    {"bursts", ica_collections_bursts_verb, MODELS | SNAPSHOT, 1, 1, "a collection"},
    {"clean-up", ica_collections_clean_up_verb, MODELS | LOCAL, 1, 1, "a collection"},
    {"search", ica_collections_search_verb, MODELS, 1, 2, ICA_SEARCH_TAKES},
    {"albums", ica_collections_albums_verb, MODELS, 1, SIZE_MAX, "a collection"},
    {"people", ica_collections_people_verb, LOCAL, 1, SIZE_MAX, "a collection"},
    {"issues", ica_collections_issues_verb, 0, 1, 1, "a collection"},
    {"outliers", ica_collections_outliers_verb, MODELS, 1, 1, "a collection"},
    {"labels", ica_collections_labels_verb, MODELS | LOCAL | SNAPSHOT, 1, 1, "a collection"},
    {"relabel", ica_collections_correct_verb, NO_LIST | SNAPSHOT, 3, SIZE_MAX,
     "a collection, a class and images"},
    {"exclude", ica_collections_correct_verb, NO_LIST | SNAPSHOT, 2, SIZE_MAX,
     "a collection and images"},
    {"include", ica_collections_correct_verb, NO_LIST | SNAPSHOT, 2, SIZE_MAX,
     "a collection and images"},
    {"leaks", ica_collections_changes_verb, MODELS | LOCAL, 1, 1, "a collection"},
    {"changes", ica_collections_changes_verb, MODELS | LOCAL, 1, 1, "a collection"},
    {"export", ica_collections_export_verb, MODELS | LOCAL | REPORTS, 1, 1, "a collection"},
    {"review", ica_collections_review_verb, MODELS | LOCAL | CLASSES, 1, 1, "a collection"},
    {"answer", ica_collections_answer_verb, MODELS | LOCAL | CLASSES, 3, SIZE_MAX,
     "a collection, a class and images"},
    {"classifier", ica_collections_classifier_verb, MODELS | NO_LIST | CLASSES, 1, 1,
     "a collection"},
    {"groupings", ica_collections_groupings_verb, SNAPSHOT, 1, 1, "a collection"},
    {"suggest", ica_collections_suggest_verb, MODELS | LOCAL | SNAPSHOT, 1, 1, "a collection"},
    {"compare", ica_collections_compare_verb, SNAPSHOT, 3, 3, "a collection and two groupings"},
    {"import", ica_collections_import_verb, LOCAL | SNAPSHOT, 1, SIZE_MAX,
     "a collection and lists of groups"},
    {"sidecars", ica_collections_sidecars_verb, NO_LIST | SNAPSHOT, 2, 2,
     "a collection and a folder"},
    {"rename", ica_collections_rename_verb, SNAPSHOT, 3, 3, "a collection, a group and its name"},
    {"merge", ica_collections_merge_verb, MODELS | SNAPSHOT, 3, SIZE_MAX,
     "a collection and its groups"},
    {"move", ica_collections_move_verb, MODELS | SNAPSHOT, 3, SIZE_MAX,
     "a collection, a group and images"},
    {"split", ica_collections_move_verb, MODELS | SNAPSHOT, 2, SIZE_MAX, "a collection and images"},
    {"themes", ica_collections_themes_verb, SNAPSHOT, 1, 1, "a collection"},
    {"rename-theme", ica_collections_rename_verb, SNAPSHOT, 3, 3,
     "a collection, a theme and its new name"},
    {"set-theme", ica_collections_rename_verb, SNAPSHOT, 3, 3, "a collection, a group and a theme"},
    {"set-date", ica_collections_set_verb, MODELS | NO_LIST | SNAPSHOT, 3, SIZE_MAX,
     "a collection, a date or a shift, and images"},
    {"set-place", ica_collections_set_verb, MODELS | NO_LIST | SNAPSHOT, 3, SIZE_MAX,
     "a collection, a place and images"},
    {"share", ica_collections_share_verb, 0, 1, 2, "a collection and a key"},
    {"unshare", ica_collections_unshare_verb, 0, 2, 2, "a collection and a key"},
    {"transfer", ica_collections_transfer_verb, 0, 2, 2, "a collection and a key"},
    {"undo", ica_collections_undo_verb, MODELS | SNAPSHOT, 1, 1, "a collection"},
    {"redo", ica_collections_undo_verb, MODELS | SNAPSHOT, 1, 1, "a collection"},
    {"regroup", ica_collections_regroup_verb, MODELS | SNAPSHOT, 1, 1, "a collection"},
    {"remove", ica_collections_remove_verb, NO_LIST, 1, 1, "a collection"},
    {"backup", ica_collections_backup_verb, LOCAL | CLOSED | NO_LIST, 1, 1, "a folder"},
    {"restore", ica_collections_backup_verb, LOCAL | CLOSED | NO_LIST, 1, 1,
     "the folder of a backup"},
    {"migrate", ica_collections_migrate_verb, LOCAL | CLOSED | NO_LIST, 2, 2,
     "a source and a target, each a folder or a postgres:// URL"},
};

static const struct verb *find_verb(const char *name)
{
    for (size_t i = 0; i < ICA_ARRAY_LEN(verbs); i++) {
        if (strcmp(verbs[i].name, name) == 0) {
            return &verbs[i];
        }
    }
    return NULL;
}

enum ica_status ica_command_collections(struct ica_program *program,
                                        const struct ica_settings *settings, struct ica_error *err)
{
    const char *name = settings->n_paths > 0 ? settings->paths[0] : "list";
    const struct verb *verb = find_verb(name);
    struct ica_collection_command command = {
        .program = program,
        .settings = settings,
        .verb = name,
        .arguments = settings->n_paths > 0 ? settings->paths + 1 : NULL,
        .n_arguments = settings->n_paths > 0 ? settings->n_paths - 1 : 0,
    };
    if (!verb) {
        return ica_error_set(
            err, ICA_EINVALID,
            "Unknown subcommand \"%.40s\". `image-cluster-ai collections --help` lists them.",
            name);
    }
    if (command.n_arguments < verb->min_arguments || command.n_arguments > verb->max_arguments) {
        return ica_error_set(err, ICA_EINVALID, "collections %s takes %s.", verb->name,
                             verb->takes);
    }
    enum ica_status status =
        verb->needs & LOCAL ? ica_collection_require_local(&command, verb->name, err) : ICA_OK;
    if (!status && !(verb->needs & REPORTS)) {
        status =
            ica_format_check(settings, verb->name,
                             verb->needs & NO_LIST ? ICA_TABLE_ONLY : ICA_LISTING_FORMATS, err);
    }
    if (settings->faces != ICA_FACES_KEEP && !settings->quiet &&
        verb->run != ica_collections_add_verb && verb->run != ica_collections_update_verb) {
        ica_complain("--faces is ignored: it is for `collections add` and `collections update`");
    }
    /* An export may have to update the collection, or to describe its images. */
    const bool needs_models = verb->needs & MODELS || *settings->copy_to || *settings->link_to ||
                              settings->describe_images;
    ica_interrupt_watch();
    if (!status && !(verb->needs & CLOSED)) {
        status = program->open_collections(program, settings, needs_models, &command.tools, err);
    }
    if (!status && verb->needs & SNAPSHOT) {
        status = ica_collection_load_argument(&command, err);
    } else if (!status && verb->needs & CLASSES) {
        status = ica_collection_load_classes(&command, err);
    }
    status = status ? status : verb->run(&command, err);
    ica_snapshot_release(command.loaded);
    return status;
}
