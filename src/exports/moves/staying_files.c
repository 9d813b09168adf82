/* SPDX-License-Identifier: Apache-2.0 */
/* Projects and links count from the user's input downwards: a home folder may well be a repository,
 * and Downloads a link. Libraries and catalogues count wherever they are above a file. */
#include "exports/moves/staying_files.h"

#include <limits.h>
#include <search.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/file_io.h"
#include "base/order.h"
#include "base/text.h"
#include "support/files/system_folder.h"
#include "support/files/unfinished_file.h"

/* What holds for all files in and below a folder, as seen from one input. */
struct verdict {
    char *folder; /* owned */
    size_t input_length;
    char *cause; /* owned; NULL if there is no reason, or it is a parent's */
    struct ica_stay stay;
};

static enum ica_stay_reason managed_reason(const struct ica_stay_rules *rules, const char *folder)
{
    if (ica_is_library_folder(folder)) {
        return ICA_STAY_LIBRARY;
    }
    return !rules->takes_catalogued && ica_is_catalogue_folder(folder) ? ICA_STAY_CATALOGUE
                                                                       : ICA_STAY_NONE;
}

static enum ica_stay_reason subfolder_reason(const struct ica_stay_rules *rules, const char *folder)
{
    if (ica_is_unfinished_download(folder)) {
        return ICA_STAY_UNFINISHED;
    }
    if (rules->only_unfinished) {
        return ICA_STAY_NONE;
    }
    if (ica_path_is_link(folder)) {
        return ICA_STAY_LINKED;
    }
    enum ica_stay_reason reason = managed_reason(rules, folder);
    return !reason && ica_is_project_folder(folder) ? ICA_STAY_PROJECT : reason;
}

/* The reason of an input folder, or of the folder of an input file. `cause` gets its folder. */
static enum ica_stay_reason input_reason(const struct ica_stay_rules *rules, const char *folder,
                                         bool is_named, char cause[PATH_MAX])
{
    if (rules->only_unfinished || !realpath(*folder ? folder : ".", cause)) {
        return ICA_STAY_NONE;
    }
    if (is_named && !rules->trusts_input_folders && ica_is_repository_folder(cause)) {
        return ICA_STAY_PROJECT;
    }
    for (char *slash; (slash = strrchr(cause, '/')); *slash = 0) {
        enum ica_stay_reason reason = managed_reason(rules, cause);
        if (reason) {
            return reason;
        }
    }
    return ICA_STAY_NONE;
}

static int by_folder(const void *a, const void *b)
{
    const struct verdict *x = a;
    const struct verdict *y = b;
    int order = ICA_ORDER(x->input_length, y->input_length);
    return order ? order : strcmp(x->folder, y->folder);
}

static void verdict_free(void *item)
{
    struct verdict *verdict = item;
    free(verdict->folder);
    free(verdict->cause);
    free(verdict);
}

static const struct ica_stay *judge_parent(struct ica_stay_rules *rules, const char *path,
                                           size_t input_length);

/* False when out of memory. */
static bool judge(struct ica_stay_rules *rules, struct verdict *verdict)
{
    const size_t input_length = verdict->input_length;
    char above[PATH_MAX];
    const char *cause = verdict->folder;
    struct ica_stay *stay = &verdict->stay;
    if (input_length == 0 || strlen(verdict->folder) <= input_length) {
        stay->reason = input_reason(rules, verdict->folder, input_length > 0, above);
        stay->is_of_input = true;
        cause = above;
    } else {
        const struct ica_stay *parent = judge_parent(rules, verdict->folder, input_length);
        if (!parent || parent->reason) {
            *stay = parent ? *parent : *stay;
            return parent != NULL;
        }
        stay->reason = subfolder_reason(rules, verdict->folder);
    }
    stay->cause = verdict->cause = stay->reason ? ica_text_copy(cause) : NULL;
    return !stay->reason || stay->cause;
}

/* The verdict on the folder that contains `path`; NULL when out of memory. */
static const struct ica_stay *judge_parent(struct ica_stay_rules *rules, const char *path,
                                           size_t input_length)
{
    char folder[PATH_MAX];
    int length = (int)(ica_path_name(path) - path);
    (void)snprintf(folder, sizeof folder, "%.*s", length > 1 ? length - 1 : length, path);
    struct verdict *const *known =
        tfind(&(struct verdict){.folder = folder, .input_length = input_length}, &rules->folders,
              by_folder);
    if (known) {
        return &(*known)->stay;
    }
    struct verdict *verdict = calloc(1, sizeof *verdict);
    if (!verdict) {
        return NULL;
    }
    verdict->folder = ica_text_copy(folder);
    verdict->input_length = input_length;
    if (!verdict->folder || !judge(rules, verdict) ||
        !tsearch(verdict, &rules->folders, by_folder)) {
        verdict_free(verdict);
        return NULL;
    }
    return &verdict->stay;
}

static enum ica_stay_reason file_reason(const char *path, bool only_unfinished)
{
    if (!only_unfinished && ica_path_is_link(path)) { /* once moved, it may lead nowhere */
        return ICA_STAY_LINKED;
    }
    return ica_is_unfinished_download(path) || ica_file_writer_state(path) == ICA_HAS_WRITER
               ? ICA_STAY_UNFINISHED
               : ICA_STAY_NONE;
}

enum ica_status ica_stay_find(struct ica_stay_rules *rules, const char *path, size_t input_length,
                              struct ica_stay *out, struct ica_error *err)
{
    const struct ica_stay *of_folder = judge_parent(rules, path, input_length);
    if (!of_folder) {
        return ica_error_nomem(err, "the list of folders");
    }
    if (of_folder->reason) {
        *out = *of_folder;
    } else {
        enum ica_stay_reason reason = file_reason(path, rules->only_unfinished);
        *out = (struct ica_stay){reason, path, reason == ICA_STAY_LINKED && input_length == 0};
    }
    return ICA_OK;
}

enum ica_status ica_stay_explain(struct ica_stay stay, struct ica_error *err)
{
    static const char *const texts[ICA_N_STAY_REASONS] = {
        [ICA_STAY_UNFINISHED] = "is still being written.",
        [ICA_STAY_LINKED] = "is a symbolic link.",
        [ICA_STAY_PROJECT] = "is a repository, a project or part of a saved page.",
        [ICA_STAY_LIBRARY] = "is another program's library, which is treated as read-only.",
        [ICA_STAY_CATALOGUE] = "has a catalogue, which would lose track of photos that move. "
                               "--move-catalogued moves them anyway.",
    };
    if (!stay.reason) {
        return ICA_OK;
    }
    return ica_error_set(err, stay.reason == ICA_STAY_UNFINISHED ? ICA_EBUSY : ICA_EINVALID,
                         "%.300s %s", stay.cause, texts[stay.reason]);
}

enum ica_status ica_stay_check_file(const char *path, struct ica_error *err)
{
    return ica_stay_explain((struct ica_stay){file_reason(path, false), .cause = path}, err);
}

void ica_stay_rules_clear(struct ica_stay_rules *rules)
{
    tdestroy(rules->folders, verdict_free);
    rules->folders = NULL;
}
