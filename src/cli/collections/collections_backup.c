/* SPDX-License-Identifier: Apache-2.0 */
/* `collections backup`, `restore` and `migrate`, which copy a whole store. */
#include "cli/collections/collection_verbs.h"

#include <string.h>

#include "cli/console.h"
#include "cli/interrupt.h"
#include "cli/models/byte_progress.h"
#include "cli/output_file.h"
#include "cli/progress.h"
#include "cli/store_location.h"

static void print_summary(const char *action, const struct ica_backup_summary *summary)
{
    char size[32];
    ica_bytes_format(size, sizeof size, summary->bytes);
    ica_complain("%s %zu collection%s with %zu image%s and %zu uploaded file%s (%s).", action,
                 summary->n_collections, ica_plural(summary->n_collections), summary->n_images,
                 ica_plural(summary->n_images), summary->n_files, ica_plural(summary->n_files),
                 size);
    if (summary->replaced[0]) {
        ica_complain("The previous store is kept in %s; delete it when you no longer need it.",
                     summary->replaced);
    }
}

enum ica_status ica_collections_backup_verb(struct ica_collection_command *command,
                                            struct ica_error *err)
{
    const bool is_restore = ica_verb_is(command, "restore");
    const struct ica_settings *settings = command->settings;
    const struct ica_backup_request request = {command->arguments[0], settings->force,
                                               &ica_interrupt_monitor};
    struct ica_backup_summary summary = {0};
    enum ica_status status =
        is_restore ? ICA_OK : ica_output_check(command->arguments[0], ICA_OUTPUT_FOLDER, err);
    status =
        status ? status
               : command->program->copy_collections(settings, is_restore, &request, &summary, err);
    if (summary.is_written && !settings->quiet) {
        print_summary(is_restore ? "Restored" : "Backed up", &summary);
    }
    return status;
}

static void print_migration(const struct ica_migration_summary *summary)
{
    char size[32];
    ica_bytes_format(size, sizeof size, summary->file_bytes);
    if (summary->is_resumed) {
        ica_complain("Resumed an interrupted migration.");
    }
    ica_complain("Migrated and verified %zu collection%s with %zu image%s, %zu file%s (%s) and %zu "
                 "key%s. The source is unchanged.",
                 summary->n_collections, ica_plural(summary->n_collections), summary->n_images,
                 ica_plural(summary->n_images), summary->n_files, ica_plural(summary->n_files),
                 size, summary->n_keys, ica_plural(summary->n_keys));
}

enum ica_status ica_collections_migrate_verb(struct ica_collection_command *command,
                                             struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    struct ica_progress progress;
    ica_progress_init(&progress, command->program->clock, 0, settings->quiet);
    const struct ica_migration_request request = {
        .from = {command->arguments[0], settings->from_blobs},
        .to = {command->arguments[1], settings->to_blobs},
        .monitor = &progress.monitor,
    };
    struct ica_migration_summary summary = {0};
    enum ica_status status = ica_store_location_check(request.from.collections, "Source", err);
    status = status ? status : ica_store_location_check(request.to.collections, "Target", err);
    status = status || strstr(request.to.collections, "://")
                 ? status
                 : ica_output_check(request.to.collections, ICA_OUTPUT_FOLDER, err);
    status =
        status ? status : command->program->migrate_collections(settings, &request, &summary, err);
    ica_progress_erase(&progress);
    if (summary.is_complete && !settings->quiet) {
        print_migration(&summary);
    }
    return status;
}
