/* SPDX-License-Identifier: Apache-2.0 */
/* `collections bursts`: lists series of photos taken in quick succession, and which of their shots
 * to keep, as a table, JSON or CSV. */
#include <stdlib.h>
#include <string.h>

#include "application/collections/derived/burst_list.h"
#include "base/text.h"
#include "cli/collections/collection_verbs.h"
#include "cli/console.h"
#include "cli/listing.h"
#include "cli/progress.h"

struct listing {
    const struct ica_snapshot *snapshot;
    struct ica_bursts bursts;
};

/* One file's row of output. */
struct row {
    const struct ica_burst_file *file;
    const char *path; /* valid UTF-8 */
    uint64_t size_bytes;
    size_t burst; /* from 1 */
    size_t shot;  /* from 1, within the burst */
    bool is_decided;
    bool is_aside;
};

typedef enum ica_status write_row(void *context, const struct row *row, struct ica_error *err);

static enum ica_status visit_rows(const struct listing *listing, write_row *write, void *context,
                                  struct ica_error *err)
{
    const struct ica_snapshot *snapshot = listing->snapshot;
    struct row row = {0};
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < listing->bursts.n && !status; i++) {
        row.file = &listing->bursts.files[i];
        size_t image = ica_snapshot_find_image(snapshot, row.file->image);
        if (image == SIZE_MAX) {
            return ica_error_set(err, ICA_ECONFLICT, "The collection has just changed. Try again.");
        }
        if (row.file->begins_burst) {
            row.burst++;
            row.shot = 0;
            row.is_decided = ica_burst_is_decided(snapshot, &listing->bursts, i);
        }
        const char *bytes = snapshot->images->items[image].path;
        char *path = ica_text_copy_exact(bytes, strlen(bytes));
        row.path = path;
        row.size_bytes = snapshot->images->items[image].size_bytes;
        row.shot += row.file->begins_shot;
        row.is_aside = snapshot->marks[image].is_aside;
        status = path ? write(context, &row, err) : ica_error_nomem(err, "a path");
        free(path);
    }
    return status;
}

/* ---- Table ---- */

static void append_merits(struct ica_writer *out, unsigned because)
{
    static const struct ica_choice words[] = {{"highest rating", ICA_SHOT_RATING},
                                              {"sharpest", ICA_SHOT_SHARPNESS},
                                              {"best exposed", ICA_SHOT_EXPOSURE},
                                              {0}};
    const char *separator = " (";
    for (const struct ica_choice *word = words; word->name; word++) {
        if (because & (unsigned)word->value) {
            ica_write(out, "%s%s", separator, word->name);
            separator = ", ";
        }
    }
    ica_write_text(out, because ? ")" : " (as good as the others)");
}

static enum ica_status write_line(void *context, const struct row *row, struct ica_error *err)
{
    struct ica_writer *out = ICA_WRITER(context, err);
    const struct ica_burst_file *file = row->file;
    const char *verdict = row->is_aside        ? "aside"
                          : row->is_decided    ? "kept"
                          : file->is_suggested ? "keep"
                                               : "";
    if (file->begins_burst) {
        ica_write(out, "%5zu  ", row->burst);
    } else {
        ica_write_text(out, "       ");
    }
    ica_write(out, "%-5s  %s", verdict, file->begins_shot ? "" : "+ ");
    ica_write_cut(out, row->path, SIZE_MAX);
    if (file->begins_shot && file->is_best) {
        append_merits(out, file->because);
    } else if (file->begins_shot && file->is_suggested) {
        ica_write_text(out, " (marked, or part of a series)");
    }
    ica_write_text(out, "\n");
    return out->status;
}

static enum ica_status print_table(const struct listing *listing, struct ica_error *err)
{
    size_t n = 0;
    for (size_t i = 0; i < listing->bursts.n; i++) {
        n += listing->bursts.files[i].begins_burst;
    }
    struct ica_writer *table = ICA_OUTPUT(err);
    enum ica_status status = visit_rows(listing, write_line, table->buffer, err);
    ica_write(table, "%zu burst%s\n", n, ica_plural(n));
    return ica_console_finish(table, status);
}

/* ---- CSV ---- */

static enum ica_status add_record(void *records, const struct row *row, struct ica_error *err)
{
    (void)err;
    ica_json_add(records,
                 json_pack("{s:s, s:I, s:I, s:I, s:b, s:b, s:s, s:o}", "path", row->path, "burst",
                           (json_int_t)row->burst, "shot", (json_int_t)row->shot, "size_bytes",
                           (json_int_t)row->size_bytes, "best", row->file->is_best, "suggested",
                           row->file->is_suggested, "decision",
                           row->is_aside     ? "aside"
                           : row->is_decided ? "kept"
                                             : "",
                           "because", ica_json_bit_names(ica_shot_merits, row->file->because)));
    return ICA_OK;
}

/* ---- JSON: as the API's, with paths in place of numbers ---- */

static json_t *last_of(const json_t *list)
{
    return json_array_get(list, json_array_size(list) - 1);
}

/* Append `text` if `condition` holds. False if that fails. */
static bool add_if(json_t *list, bool condition, const char *text)
{
    return !condition || json_array_append_new(list, json_string(text)) == 0;
}

static enum ica_status add_to_json(void *context, const struct row *row, struct ica_error *err)
{
    const struct ica_burst_file *file = row->file;
    bool good =
        !file->begins_burst ||
        !json_array_append_new(context, json_pack("{s:[], s:[], s:n, s:[], s:[], s:[]}", "images",
                                                  "shots", "best", "because", "suggested", "kept"));
    json_t *burst = last_of(context);
    json_t *shots = json_object_get(burst, "shots");
    good = good && (!file->begins_shot || !json_array_append_new(shots, json_array())) &&
           add_if(last_of(shots), true, row->path) &&
           add_if(json_object_get(burst, "images"), true, row->path) &&
           add_if(json_object_get(burst, "suggested"), file->is_suggested, row->path) &&
           add_if(json_object_get(burst, "kept"), row->is_decided && !row->is_aside, row->path);
    if (good && file->is_best && file->begins_shot) {
        good = !json_object_set_new(burst, "best", json_string(row->path)) &&
               !json_object_set_new(burst, "because",
                                    ica_json_bit_names(ica_shot_merits, file->because));
    }
    return good ? ICA_OK : ica_error_nomem(err, "the bursts");
}

static enum ica_status print_list(const struct listing *listing,
                                  const struct ica_settings *settings, struct ica_error *err)
{
    json_t *list = json_array();
    enum ica_status status = strcmp(settings->format, "json") == 0
                                 ? visit_rows(listing, add_to_json, list, err)
                                 : visit_rows(listing, add_record, &list, err);
    if (status) {
        json_decref(list);
        return status;
    }
    return ica_listing_print_rows(settings, list, "bursts",
                                  "path,burst,shot,size_bytes,best,suggested,decision,because",
                                  err);
}

/* ---- The subcommand -------------------------------------------------------------------------- */

enum ica_status ica_collections_bursts_verb(struct ica_collection_command *command,
                                            struct ica_error *err)
{
    struct ica_collection_client *client = command->tools.client;
    const struct ica_snapshot *snapshot = command->snapshot;
    struct listing listing = {.snapshot = snapshot};
    struct ica_progress progress;
    ica_progress_init(&progress, command->tools.clock, snapshot->images->n,
                      command->settings->quiet);
    enum ica_status status = client->ops->bursts(client, snapshot->collection.id, &progress.monitor,
                                                 &listing.bursts, err);
    ica_progress_erase(&progress);
    if (!status) {
        status = ica_listing_is_wanted(command->settings)
                     ? print_list(&listing, command->settings, err)
                     : print_table(&listing, err);
    }
    free(listing.bursts.files);
    return status;
}
