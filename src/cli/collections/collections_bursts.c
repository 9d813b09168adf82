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

#define MAX_TEXT_BYTES ((size_t)512 << 20)

struct listing {
    const struct ica_snapshot *snapshot;
    struct ica_bursts bursts;
    struct ica_buffer text;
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

static enum ica_status write_table(struct listing *listing, struct ica_error *err)
{
    size_t n = 0;
    for (size_t i = 0; i < listing->bursts.n; i++) {
        n += listing->bursts.files[i].begins_burst;
    }
    enum ica_status status = visit_rows(listing, write_line, &listing->text, err);
    return status ? status
                  : ica_buffer_printf(&listing->text, err, "%zu burst%s\n", n, n == 1 ? "" : "s");
}

/* ---- CSV ---- */

static enum ica_status write_record(void *context, const struct row *row, struct ica_error *err)
{
    struct ica_writer *out = ICA_WRITER(context, err);
    const char *separator = "";
    const char *decision = row->is_aside ? "aside" : row->is_decided ? "kept" : "";
    ica_write_csv_field(out, row->path);
    ica_write(out, ",%zu,%zu,%llu,%s,%s,%s,", row->burst, row->shot,
              (unsigned long long)row->size_bytes, row->file->is_best ? "true" : "false",
              row->file->is_suggested ? "true" : "false", decision);
    for (const struct ica_choice *merit = ica_shot_merits; merit->name; merit++) {
        if (row->file->because & (unsigned)merit->value) {
            ica_write(out, "%s%s", separator, merit->name);
            separator = " ";
        }
    }
    ica_write_text(out, "\r\n");
    return out->status;
}

static enum ica_status write_csv(struct listing *listing, struct ica_error *err)
{
    enum ica_status status = ica_buffer_append_text(
        &listing->text, "path,burst,shot,size_bytes,best,suggested,decision,because\r\n", err);
    return status ? status : visit_rows(listing, write_record, &listing->text, err);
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
        good = !json_object_set_new(burst, "best", json_string(row->path));
        for (const struct ica_choice *merit = ica_shot_merits; merit->name && good; merit++) {
            good = add_if(json_object_get(burst, "because"), file->because & (unsigned)merit->value,
                          merit->name);
        }
    }
    return good ? ICA_OK : ica_error_nomem(err, "the bursts");
}

static enum ica_status write_json(struct listing *listing, struct ica_error *err)
{
    json_t *bursts = json_array();
    enum ica_status status = visit_rows(listing, add_to_json, bursts, err);
    if (!status) {
        status = ica_json_text_append(json_pack("{s:O}", "bursts", bursts), &listing->text, err);
    }
    json_decref(bursts);
    return status;
}

/* ---- The subcommand -------------------------------------------------------------------------- */

enum ica_status ica_collections_bursts_verb(const struct ica_collection_command *command,
                                            struct ica_error *err)
{
    bool is_table = !ica_listing_is_wanted(command->settings);
    bool is_json = strcmp(command->settings->format, "json") == 0;
    struct ica_collection_client *client = command->tools.client;
    const struct ica_snapshot *snapshot = command->snapshot;
    struct listing listing = {.snapshot = snapshot};
    struct ica_progress progress;
    ica_buffer_init(&listing.text, MAX_TEXT_BYTES);
    ica_progress_init(&progress, command->tools.clock, snapshot->images->n,
                      command->settings->quiet);
    enum ica_status status = client->ops->bursts(client, snapshot->collection.id, &progress.monitor,
                                                 &listing.bursts, err);
    ica_progress_erase(&progress);
    status = status ? status
                    : (is_table  ? write_table
                       : is_json ? write_json
                                 : write_csv)(&listing, err);
    status = status ? status
                    : (is_table ? ica_console_print : ica_console_print_data)(&listing.text, err);
    ica_buffer_clear(&listing.text);
    free(listing.bursts.files);
    return status;
}
