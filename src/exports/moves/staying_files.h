/* SPDX-License-Identifier: Apache-2.0 */
/* Which files a move must leave where they are, because another program expects them there. */
#ifndef ICA_EXPORTS_MOVES_STAYING_FILES_H
#define ICA_EXPORTS_MOVES_STAYING_FILES_H

#include <stddef.h>

#include "base/error.h"

enum ica_stay_reason {
    ICA_STAY_NONE,
    ICA_STAY_UNFINISHED,
    ICA_STAY_LINKED,  /* a symbolic link, or a file behind a linked folder */
    ICA_STAY_PROJECT, /* in a repository, an application or a saved page */
    ICA_STAY_LIBRARY,
    ICA_STAY_CATALOGUE,
    ICA_N_STAY_REASONS,
};

struct ica_stay {
    enum ica_stay_reason reason;
    const char *cause; /* the file or folder that has that reason; borrowed */
    bool is_of_input;  /* the cause is what the user has named, or a folder above it */
};

/* Set the flags, and leave the rest zero. */
struct ica_stay_rules {
    bool only_unfinished;      /* for copies and links, which disturb no other program */
    bool takes_catalogued;     /* --move-catalogued */
    bool trusts_input_folders; /* an input folder may be a repository itself */
    void *folders;             /* the verdicts so far; see tsearch(3) */
};

/* Why the file at `path` must stay. Its first `input_length` bytes are the folder that the user has
 * named; 0 if that was the file itself. The result lives as long as `rules` and `path`. Fails with
 * ICA_ENOMEM. */
enum ica_status ica_stay_find(struct ica_stay_rules *rules, const char *path, size_t input_length,
                              struct ica_stay *out, struct ica_error *err) ICA_MUST_CHECK;

/* The reason as an error: ICA_OK for none, ICA_EBUSY for an unfinished file, else ICA_EINVALID. */
enum ica_status ica_stay_explain(struct ica_stay stay, struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_stay_explain(), for the reasons that lie in the file itself and not in its folders. */
enum ica_status ica_stay_check_file(const char *path, struct ica_error *err) ICA_MUST_CHECK;

void ica_stay_rules_clear(struct ica_stay_rules *rules);

#endif
