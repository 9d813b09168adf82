/* SPDX-License-Identifier: Apache-2.0 */
/* The result as a table for people: one line per group with as many of its images as fit, a few
 * lines for the images that belong to none, and how it came about. A result with themes is a table
 * of contents instead. */
#include "cli/table.h"

#include <limits.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "cli/contents_table.h"
#include "domain/best_copy.h"
#include "domain/reason.h"
#include "domain/themes/contents.h"

#define COLUMNS_BEFORE   16 /* number, count and the blanks around them */
#define MIN_DESCRIPTION  11
#define MAX_DESCRIPTION  44
#define MAX_EVENT_TITLE  64 /* it ends with its date */
#define MAX_UNCLUSTERED  10 /* single images that are shown without --all-groups */
#define MAX_MORE_COLUMNS 12 /* of "... 12345 more" */
#define MAX_TITLE        32
#define MAX_NAMES_BYTES  1024 /* of a line, about: more than any screen is wide */

struct table {
    const struct ica_result *result;
    const struct ica_console *console;
    struct ica_writer *out;
    size_t prefix; /* bytes that all ids begin with, up to a "/" */
    size_t description_columns;
    const struct ica_contents *contents;
    size_t other_theme; /* the index of "Other photos", or else the number of themes */
    size_t n_groups;    /* the clusters before the ungrouped images */
    size_t n_listed;    /* the clusters that are shown */
    bool has_numbers;   /* a table of contents has no column for the numbers of groups */
};

static void style(struct table *table, const char *sequence)
{
    if (table->console->colours) {
        ica_write_text(table->out, sequence);
    }
}

/* How many bytes all ids share, up to and with the last "/". */
static size_t common_prefix(const struct ica_result *result)
{
    const char *first = result->images[0].id;
    const char *slash = strrchr(first, '/');
    size_t shared = slash ? (size_t)(slash - first) + 1 : 0;
    for (size_t i = 1; i < result->n_images && shared > 0; i++) {
        while (shared > 0 && strncmp(first, result->images[i].id, shared) != 0) {
            do {
                shared--;
            } while (shared > 0 && first[shared - 1] != '/');
        }
    }
    return shared;
}

static size_t widest_description(const struct ica_result *result)
{
    size_t widest = MIN_DESCRIPTION;
    for (size_t c = 0; c < result->clustering.n_clusters; c++) {
        size_t columns = ica_text_columns(result->descriptions[c].text);
        widest = columns > widest ? columns : widest;
    }
    size_t most =
        ica_clustering_has_events(&result->clustering) ? MAX_EVENT_TITLE : MAX_DESCRIPTION;
    return widest < most ? widest : most;
}

/* As many members as fit in `room` columns, the most central first, and how many more there are. */
static void members(struct table *table, const struct ica_cluster *cluster, size_t room)
{
    size_t shown = 0;
    for (; shown < cluster->n_members; shown++) {
        const char *name = table->result->images[cluster->members[shown]].id + table->prefix;
        size_t separator = shown > 0 ? 2 : 0;
        size_t kept = shown + 1 < cluster->n_members ? MAX_MORE_COLUMNS : 0;
        size_t columns = ica_text_columns(name);
        if (shown > 0 && separator + columns + kept > room) {
            break;
        }
        ica_write_text(table->out, shown > 0 ? ", " : "");
        ica_write_cut(table->out, name, room > separator + kept ? room - separator - kept : 1);
        room -= separator + columns < room ? separator + columns : room;
    }
    if (shown < cluster->n_members) {
        style(table, ICA_CONSOLE_DIM);
        ica_write(table->out, ", %zu more", cluster->n_members - shown);
        style(table, ICA_CONSOLE_PLAIN);
    }
}

/* The columns that are left for the images of a line. */
static size_t room_for_images(const struct table *table)
{
    size_t used = COLUMNS_BEFORE + table->description_columns + 2;
    return table->console->columns > used ? table->console->columns - used : 1;
}

static void line(struct table *table, size_t c)
{
    const struct ica_cluster *cluster = &table->result->clustering.clusters[c];
    if (table->has_numbers) {
        ica_write(table->out, "%5zu  ", ica_result_group_number(table->result, c));
    }
    ica_write(table->out, "%7zu  ", cluster->n_members);
    style(table, ICA_CONSOLE_BOLD);
    ica_write_cell(table->out, table->result->descriptions[c].text, table->description_columns);
    style(table, ICA_CONSOLE_PLAIN);
    ica_write_text(table->out, "  ");
    members(table, cluster, room_for_images(table));
    ica_write_text(table->out, "\n");
}

static void head(struct table *table)
{
    struct ica_buffer title = {.max_bytes = table->prefix + MAX_TITLE};
    style(table, ICA_CONSOLE_DIM);
    ica_write_text(table->out, "group   images  ");
    ica_write_cell(table->out, "description", table->description_columns);
    ica_write_text(table->out, "  ");
    ICA_WRITE_WITH(table->out,
                   ica_buffer_printf(&title, table->out->err,
                                     table->prefix ? "most typical, in %.*s" : "most typical",
                                     (int)table->prefix, table->result->images[0].id));
    ica_write_cut(table->out, ica_buffer_text(&title), room_for_images(table));
    style(table, ICA_CONSOLE_PLAIN);
    ica_write_text(table->out, "\n");
    ica_buffer_clear(&title);
}

/* What neither a group nor a theme has: singletons or their one group. */
static void unclustered(struct table *table)
{
    size_t n_clusters = table->result->clustering.n_clusters;
    bool needs_heading = table->other_theme == table->contents->n_themes;
    for (size_t c = table->n_groups; c < table->n_listed; c++) {
        if (ica_contents_theme_of_ungrouped(table->contents, table->result, c) !=
            table->other_theme) {
            continue;
        }
        if (needs_heading) {
            style(table, ICA_CONSOLE_DIM);
            ica_write_text(table->out, ica_other_theme(table->result->language));
            style(table, ICA_CONSOLE_PLAIN);
            ica_write_text(table->out, "\n");
        }
        needs_heading = false;
        line(table, c);
    }
    if (table->n_listed < n_clusters) {
        style(table, ICA_CONSOLE_DIM);
        ica_write(table->out, "       and %zu more single photo%s (--all-groups)\n",
                  n_clusters - table->n_listed, ica_plural(n_clusters - table->n_listed));
        style(table, ICA_CONSOLE_PLAIN);
    }
}

/* "2 sets of near-duplicates, 5 images: a.jpg, b.jpg; c.jpg, d.jpg, e.jpg", as much as fits. */
static void near_duplicates(struct table *table)
{
    const struct ica_near_duplicates *found = &table->result->clustering.near_duplicates;
    size_t n_images = 0;
    for (size_t s = 0; s < found->n_sets; s++) {
        n_images += found->sets[s].n_members;
    }
    if (n_images == 0) {
        return;
    }
    struct ica_buffer names = {.max_bytes = SIZE_MAX};
    for (size_t s = 0; s < found->n_sets && names.size < MAX_NAMES_BYTES && !table->out->status;
         s++) {
        const struct ica_duplicate_set *set = &found->sets[s];
        for (size_t m = 0;
             m < set->n_members && names.size < MAX_NAMES_BYTES && !table->out->status; m++) {
            const char *separator = m > 0 ? ", " : "; ";
            table->out->status =
                ica_buffer_printf(&names, table->out->err, "%s%s", s + m > 0 ? separator : "",
                                  table->result->images[set->members[m]].id + table->prefix);
        }
    }
    size_t before = table->out->buffer->size;
    ica_write(table->out, "%zu set%s of near-duplicates, %zu images: ", found->n_sets,
              ica_plural(found->n_sets), n_images);
    size_t used = table->out->buffer->size - before;
    ica_write_line(table->out, ica_buffer_text(&names),
                   table->console->columns > used ? table->console->columns - used : 1);
    ica_buffer_clear(&names);
}

void ica_table_append_merits(const struct ica_best_copy *best, struct ica_writer *out)
{
    static const char *const merits[ICA_N_MERITS] = {
        [ICA_MERIT_ORIGINAL] = "the original",        [ICA_MERIT_COLOUR] = "in colour",
        [ICA_MERIT_FORMAT] = "better format",         [ICA_MERIT_METADATA] = "more metadata",
        [ICA_MERIT_COMPANIONS] = "has related files", [ICA_MERIT_SHARPNESS] = "sharper",
        [ICA_MERIT_RESOLUTION] = "more pixels",       [ICA_MERIT_COMPRESSION] = "less compressed",
        [ICA_MERIT_DATE] = "has a capture date",
    };
    const char *before = " (";
    for (size_t i = 0; i < ICA_N_MERITS; i++) {
        if (best->because >> i & 1U) {
            ica_write(out, "%s%s", before, merits[i]);
            before = ", ";
        }
    }
    ica_write_text(out, *before == ',' ? ")" : "");
}

/* "a.dng (the original) + a.jpg": the copies of set `s` that stay. */
static enum ica_status append_kept(const struct table *table, size_t s, struct ica_buffer *buffer)
{
    const struct ica_result *result = table->result;
    const struct ica_duplicate_set *set = &result->clustering.near_duplicates.sets[s];
    struct ica_copy_fate *fates = ica_array_new(set->n_members, sizeof *fates);
    if (!fates) {
        return ica_error_nomem(table->out->err, "near-duplicates");
    }
    ica_copy_fates(result, s, true, fates);
    ica_copy_fates_keep_albums(result, s, fates);
    struct ica_best_copy best = ica_copy_to_keep(result, s, fates);
    struct ica_writer *names = ICA_WRITER(buffer, table->out->err);
    ica_write_text(names, s > 0 ? "; " : "best copies: ");
    ica_write_text(names, result->images[best.row].id + table->prefix);
    ica_table_append_merits(&best, names);
    for (size_t m = 0; m < set->n_members; m++) {
        if (fates[m].verdict != ICA_COPY_SPARE && set->members[m] != best.row) {
            ica_write(names, " + %s", result->images[set->members[m]].id + table->prefix);
        }
    }
    free(fates);
    return names->status;
}

/* "best copies: a.jpg (more pixels); d.jpg", as much as fits. */
static void best_copies(struct table *table)
{
    size_t n_sets = table->result->clustering.near_duplicates.n_sets;
    struct ica_buffer names = {.max_bytes = SIZE_MAX};
    for (size_t s = 0; s < n_sets && names.size < MAX_NAMES_BYTES && !table->out->status; s++) {
        table->out->status = append_kept(table, s, &names);
    }
    if (n_sets > 0) {
        ica_write_line(table->out, ica_buffer_text(&names), table->console->columns);
    }
    ica_buffer_clear(&names);
}

static void siglip_coverage(struct table *table)
{
    const struct ica_result *result = table->result;
    if (result->siglip.n_seen == 0) {
        return;
    }
    ica_write(table->out, ". SigLIP saw %zu of %zu", result->siglip.n_seen, result->n_images);
    if (result->siglip.n_seen < result->n_images) {
        ica_write_text(table->out, "; --effort best adds the rest");
    }
    if (result->siglip.rest_s > 0) {
        ica_write(table->out, ", in about %zu min", (size_t)(result->siglip.rest_s / 60) + 1);
    }
    ica_write_text(table->out, ".");
}

static void image_descriptions(const struct table *table)
{
    const struct ica_result *result = table->result;
    for (size_t i = 0; i < result->n_images && result->image_descriptions; i++) {
        const char *text = result->image_descriptions[i].text;
        char line[PATH_MAX + ICA_MAX_IMAGE_DESCRIPTION];
        (void)snprintf(line, sizeof line, "%s: %s", result->images[i].id,
                       *text ? text : "(unknown)");
        ica_write_text(table->out, i == 0 ? "What each image shows:\n  " : "  ");
        ica_write_line(table->out, line, SIZE_MAX);
    }
}

static void foot(struct table *table, size_t n_themes, size_t n_groups)
{
    const struct ica_result *result = table->result;
    ica_write(table->out, "\n%zu image%s in ", result->n_images, ica_plural(result->n_images));
    if (n_themes > 0) {
        ica_write(table->out, "%zu theme%s and ", n_themes, ica_plural(n_themes));
    }
    ica_write(table->out, "%zu group%s", n_groups, ica_plural(n_groups));
    size_t n_alone = 0;
    for (size_t c = n_groups; c < result->clustering.n_clusters; c++) {
        n_alone += result->clustering.clusters[c].n_members;
    }
    if (n_alone > 0) {
        ica_write(table->out, ", %zu ungrouped", n_alone);
    }
    ica_write(table->out, " (%.2f s, %s@%s)", result->timings.total_s, result->model.name,
              result->model.version);
    siglip_coverage(table);
    ica_write_text(table->out, "\n");
    near_duplicates(table);
    best_copies(table);
    if (!ica_reason_only_counts(&result->clustering, result->language, result->reason)) {
        ica_write_wrapped(table->out, result->reason, 0, table->console->columns);
    }
    image_descriptions(table);
    for (size_t i = 0; i < result->suggested_by.n; i++) {
        ica_write_text(table->out, i == 0 ? "Other ways to sort them, with --by:\n  " : "  ");
        ica_write_line(table->out, result->suggested_by.items[i], SIZE_MAX);
    }
    if (n_themes > 0) {
        ica_write_wrapped(table->out,
                          "--all-groups lists every group, with its most typical images.", 0,
                          table->console->columns);
    }
}

static enum ica_status write_contents(const struct table *table,
                                      const struct ica_contents *contents)
{
    const struct ica_result *result = table->result;
    struct ica_contents_entry *entries =
        ica_array_new(result->clustering.n_clusters, sizeof *entries);
    if (!entries) {
        return ica_error_nomem(table->out->err, "the table of contents");
    }
    size_t n = 0;
    for (size_t t = 0; t < contents->n_themes; t++) {
        for (size_t i = 0; i < contents->themes[t].n_clusters; i++) {
            size_t c = contents->themes[t].clusters[i];
            const char *name = result->descriptions[c].text;
            entries[n++] =
                (struct ica_contents_entry){contents->themes[t].name, *name ? name : "(no name)",
                                            result->clustering.clusters[c].n_members,
                                            result->group_ids ? result->group_ids[c] : -1};
        }
        for (size_t c = table->n_groups; c < table->n_listed; c++) {
            if (t != table->other_theme &&
                ica_contents_theme_of_ungrouped(contents, result, c) == t) {
                entries[n++] = (struct ica_contents_entry){contents->themes[t].name,
                                                           result->descriptions[c].text, 1, -1};
            }
        }
    }
    enum ica_status status =
        ica_contents_table_write(entries, n, table->console, table->out->buffer, table->out->err);
    free(entries);
    return status;
}

enum ica_status ica_table_write(const struct ica_result *result, bool all_groups,
                                const struct ica_console *console, struct ica_buffer *out,
                                struct ica_error *err)
{
    struct table table = {
        .result = result,
        .console = console,
        .out = ICA_WRITER(out, err),
        .prefix = common_prefix(result),
        .description_columns = widest_description(result),
    };
    size_t n_groups = 0;
    while (n_groups < result->clustering.n_clusters &&
           !result->clustering.clusters[n_groups].unclustered) {
        n_groups++;
    }
    struct ica_contents contents = {0};
    table.contents = &contents;
    table.n_groups = n_groups;
    table.n_listed = ica_size_min(result->clustering.n_clusters,
                                  all_groups ? SIZE_MAX : n_groups + MAX_UNCLUSTERED);
    table.out->status =
        all_groups ? ICA_OK : ica_contents_list_groups(result, n_groups, &contents, err);
    table.other_theme = contents.n_themes - ica_contents_end_with_other(&contents);
    if (!table.out->status && contents.n_themes > 0) {
        table.out->status = write_contents(&table, &contents);
    } else {
        table.has_numbers = true;
        head(&table);
        for (size_t c = 0; c < n_groups; c++) {
            line(&table, c);
        }
    }
    unclustered(&table);
    foot(&table, contents.n_themes, n_groups);
    ica_contents_clear(&contents);
    return table.out->status;
}
