/* SPDX-License-Identifier: Apache-2.0 */
/* Prints a collection's groups or themes, as a table or in any output format of `cluster`. */
#include <string.h>

#include "application/collections/collection_images.h"
#include "application/collections/collection_result.h"
#include "application/collections/grouping_import.h"
#include "application/collections/naming/group_names.h"
#include "application/collections/naming/single_themes.h"
#include "base/memory.h"
#include "cli/cluster_output.h"
#include "cli/collections/collection_verbs.h"
#include "cli/collections/export_check.h"
#include "cli/collections/photo_gallery.h"
#include "cli/console.h"
#include "cli/copies/copy_target.h"
#include "cli/folders.h"
#include "cli/interrupt.h"
#include "cli/listing.h"
#include "domain/best_copy.h"
#include "domain/collection/theme_list.h"
#include "domain/themes/contents.h"
#include "exports/collection_files.h"
#include "support/json/domain_json.h"

#define MIN_NAME_COLUMNS   36
#define MAX_NAME_COLUMNS   56 /* fits an event title with two towns and two months */
#define LEFT_COLUMNS       22 /* width before the image names, excluding the group's name */
#define MAX_UNGROUPED      60 /* --all-groups lists this many single photos, and counts the rest */
#define FEW_UNGROUPED      10
#define MAX_REPORTED_FILES 10

/* ---- The table of groups --------------------------------------------------------------------- */

/* The simplest name among member `*m` and the identical files that follow it, so that a copy is not
 * shown next to its original. Advances `*m` to the last of them. */
static const char *example_path(const struct ica_snapshot *snapshot,
                                const struct ica_decided_group *group, size_t *m)
{
    const struct ica_collection_image *images = snapshot->images->items;
    const struct ica_collection_image *best = &images[group->members[*m]];
    while (*m + 1 < group->n_members &&
           strcmp(images[group->members[*m + 1]].sha256, best->sha256) == 0) {
        const struct ica_collection_image *copy = &images[group->members[++*m]];
        best = ica_has_simpler_name(copy->path, best->path) ? copy : best;
    }
    return best->path;
}

/* As many paths as fit on the line. */
static void append_members(struct ica_writer *out, const struct ica_snapshot *snapshot,
                           const struct ica_decided_group *group, size_t max_columns)
{
    size_t start = out->buffer->size;
    for (size_t m = 0; m < group->n_members; m++) {
        if (!group->is_hidden && snapshot->images->items[group->members[m]].is_hidden) {
            continue;
        }
        bool is_first = out->buffer->size == start;
        const char *path = example_path(snapshot, group, &m);
        size_t columns = ica_text_columns(path) + 2;
        if (!is_first && columns > max_columns) {
            ica_write_text(out, " ...");
            return;
        }
        ica_write_text(out, is_first ? "" : ", ");
        ica_write_cut(out, path, max_columns);
        max_columns -= ica_size_min(columns, max_columns);
    }
}

static size_t name_columns_of(const struct ica_decided_groups *groups)
{
    size_t columns = MIN_NAME_COLUMNS;
    for (size_t g = 0; g < groups->n_groups; g++) {
        size_t used = ica_text_columns(ica_collection_group_title(&groups->items[g]));
        columns = used > columns ? used : columns;
    }
    return ica_size_min(columns, MAX_NAME_COLUMNS);
}

/* A hidden group is listed whole, with a mark. Others are listed without their hidden images. */
static size_t listed_size(const struct ica_snapshot *snapshot,
                          const struct ica_decided_group *group)
{
    size_t n = 0;
    for (size_t m = 0; m < group->n_members; m++) {
        n += group->is_hidden || !snapshot->images->items[group->members[m]].is_hidden;
    }
    return n;
}

static void append_group(struct ica_writer *out, const struct ica_snapshot *snapshot,
                         const struct ica_decided_group *group, size_t name_columns, size_t columns)
{
    const char *name = ica_collection_group_title(group);
    const char *mark = group->is_pinned ? "*" : group->is_hidden ? "-" : " ";
    ica_write(out, "%6lld %s %7zu  ", (long long)group->id, mark, listed_size(snapshot, group));
    ica_write_cell(out, name, name_columns);
    ica_write_text(out, "  ");
    size_t left = LEFT_COLUMNS + name_columns;
    size_t max_columns = columns > left + 20 ? columns - left : 20;
    append_members(out, snapshot, group, max_columns);
    ica_write_text(out, "\n");
}

/* "12 images in 1 group, 2 in none; 1 file cannot be read" */
static void append_tally(struct ica_writer *out, const struct ica_snapshot *snapshot,
                         const struct ica_decided_groups *groups)
{
    size_t n_unreadable = 0;
    size_t n_grouped = 0;
    for (size_t i = 0; i < snapshot->images->n; i++) {
        n_unreadable += snapshot->images->items[i].problem != NULL;
    }
    for (size_t g = 0; g < groups->n_groups; g++) {
        for (size_t m = 0; m < groups->items[g].n_members; m++) {
            n_grouped += !snapshot->images->items[groups->items[g].members[m]].problem;
        }
    }
    size_t n = snapshot->images->n - n_unreadable;
    ica_write(out, "%zu image%s in %zu group%s, %zu ungrouped", n, ica_plural(n), groups->n_groups,
              ica_plural(groups->n_groups), n - n_grouped);
    if (n_unreadable > 0) {
        ica_write(out, "; %zu file%s cannot be read", n_unreadable, ica_plural(n_unreadable));
    }
    ica_write_text(out, "\n");
}

/* Name the files that cannot be read, and why. */
static void report_unreadable(const struct ica_snapshot *snapshot,
                              const struct ica_settings *settings)
{
    size_t n = 0;
    for (size_t i = 0; i < snapshot->images->n && !settings->quiet; i++) {
        const struct ica_collection_image *image = &snapshot->images->items[i];
        if (image->problem && n++ < MAX_REPORTED_FILES) {
            ica_complain("%s: %s", image->path, image->problem);
        }
    }
    if (n > MAX_REPORTED_FILES) {
        ica_complain("%zu more cannot be read", n - MAX_REPORTED_FILES);
    }
}

static bool is_in_theme(const struct ica_decided_group *group, const char *theme)
{
    return group->theme && theme ? strcmp(group->theme, theme) == 0 : group->theme == theme;
}

/* Whether the older snapshot has the same group, with as many images, the same name and theme. */
static bool is_unchanged(const struct ica_snapshot *before, size_t grouping,
                         const struct ica_decided_group *group)
{
    const struct ica_decided_group *old =
        ica_decided_groups_find(&before->groups[grouping], group->id);
    return old && old->n_members == group->n_members && is_in_theme(old, group->theme) &&
           strcmp(ica_snapshot_group_name(old), ica_snapshot_group_name(group)) == 0;
}

static json_t *group_rows(const struct ica_snapshot *snapshot, size_t grouping,
                          const struct ica_snapshot *before)
{
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    json_t *rows = json_array();
    for (size_t g = 0; g < groups->n_groups; g++) {
        const struct ica_decided_group *group = &groups->items[g];
        if (!before || !is_unchanged(before, grouping, group)) {
            ica_json_add(&rows,
                         json_pack("{s:I, s:o, s:I, s:b, s:b, s:o}", "group", (json_int_t)group->id,
                                   "name", ica_json_text(ica_snapshot_group_name(group)), "images",
                                   (json_int_t)listed_size(snapshot, group), "pinned",
                                   group->is_pinned, "hidden", group->is_hidden, "theme",
                                   ica_json_text(group->theme)));
        }
    }
    return rows;
}

/* Hidden groups count no images, and are left out unless `with_hidden`. */
static enum ica_status list_themes(struct ica_theme_list *out,
                                   const struct ica_decided_groups *groups, bool with_hidden,
                                   struct ica_error *err)
{
    for (size_t g = 0; g < groups->n_groups; g++) {
        const struct ica_decided_group *group = &groups->items[g];
        enum ica_status status =
            group->is_hidden && !with_hidden
                ? ICA_OK
                : ica_theme_list_add(out, group->theme, group->id,
                                     group->is_hidden ? 0 : group->n_members, err);
        if (status) {
            return status;
        }
    }
    ica_theme_list_sort(out);
    return ICA_OK;
}

static void append_heading(struct ica_writer *out, const char *theme)
{
    ica_write_text(out, "\n");
    ica_write_line(out, theme, ICA_MAX_THEME);
}

/* The groups of `theme` under its heading; all groups of a grouping without themes for NULL. */
static void append_groups(struct ica_writer *out, const struct ica_snapshot *snapshot,
                          size_t grouping, const struct ica_snapshot *before, const char *theme,
                          size_t name_columns)
{
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    const struct ica_console console = ica_console_of(stdout);
    bool needs_heading = theme != NULL;
    for (size_t g = 0; g < groups->n_groups; g++) {
        const struct ica_decided_group *group = &groups->items[g];
        if (!is_in_theme(group, theme) || (before && is_unchanged(before, grouping, group))) {
            continue;
        }
        if (needs_heading) {
            append_heading(out, theme);
        }
        needs_heading = false;
        append_group(out, snapshot, group, name_columns, console.columns);
    }
}

/* The ungrouped images that the table lists. */
struct singles {
    size_t n;
    const char *paths[MAX_UNGROUPED];
    struct ica_description texts[MAX_UNGROUPED];
};

/* None is listed if describing fails: the stored groups can be shown even then. */
static void describe_singles(struct singles *out, struct ica_collections *collections,
                             const struct ica_snapshot *snapshot, size_t grouping, size_t most)
{
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    struct ica_member_sample samples[MAX_UNGROUPED];
    int64_t numbers[MAX_UNGROUPED];
    size_t n = 0;
    for (size_t i = 0; i < snapshot->images->n && n < most; i++) {
        const struct ica_collection_image *image = &snapshot->images->items[i];
        if (groups->groups[i] == ICA_NO_CLUSTER && image->is_embedded && !image->is_hidden) {
            out->paths[n] = image->path;
            numbers[n] = image->number;
            samples[n++] = ica_member_sample_take(&image->number, 1);
        }
    }
    const char *id = snapshot->collection.id;
    int64_t grouping_id = snapshot->groupings->items[grouping].id;
    struct ica_error ignored = {0};
    if (n > 0 &&
        !ica_samples_describe(collections, id, grouping_id, samples, n, out->texts, &ignored) &&
        *out->texts[0].text &&
        !ica_single_themes_write(collections, id, grouping_id, numbers, n, out->texts, &ignored)) {
        out->n = n;
    }
    for (size_t i = 0; i < out->n && ica_grouping_has_labels(&snapshot->groupings->items[grouping]);
         i++) {
        *out->texts[i].text = 0; /* a guess would pass for a label */
    }
}

/* The single images of `theme`, under `heading` unless that is NULL. */
static void append_singles(struct ica_writer *out, const struct singles *singles, const char *theme,
                           const char *heading, size_t name_columns)
{
    for (size_t i = 0; i < singles->n; i++) {
        if (strcmp(singles->texts[i].theme, theme) != 0) {
            continue;
        }
        if (heading) {
            append_heading(out, heading);
        }
        heading = NULL;
        ica_write(out, "%16d  ", 1);
        ica_write_cell(out, singles->texts[i].text, name_columns);
        ica_write_text(out, "  ");
        ica_write_line(out, singles->paths[i], SIZE_MAX);
    }
}

enum ica_status ica_collection_print_groups(const struct ica_collection_command *command,
                                            const struct ica_snapshot *snapshot, size_t grouping,
                                            const struct ica_snapshot *before,
                                            struct ica_error *err)
{
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    const struct ica_settings *settings = command->settings;
    if (ica_listing_is_wanted(settings)) {
        const char *columns = groups->n_groups > 0 && groups->items[0].theme
                                  ? "group,name,images,pinned,hidden,theme"
                                  : "group,name,images,pinned,hidden";
        json_t *document =
            json_pack("{s:s, s:I, s:o}", "collection", snapshot->collection.id, "grouping",
                      (json_int_t)snapshot->groupings->items[grouping].id, "groups",
                      group_rows(snapshot, grouping, before));
        return ica_listing_print(settings, document, "groups", columns, err);
    }
    struct ica_theme_list themes = {0};
    enum ica_status status = list_themes(&themes, groups, true, err);
    if (status) {
        ica_theme_list_clear(&themes);
        return status;
    }
    struct singles singles = {0};
    if (!before && command->tools.collections &&
        ica_collections_config(command->tools.collections)->engine->embedder) {
        describe_singles(&singles, command->tools.collections, snapshot, grouping,
                         settings->all_groups ? MAX_UNGROUPED : FEW_UNGROUPED);
    }
    const size_t name_columns = name_columns_of(groups);
    struct ica_writer *text = ICA_OUTPUT(err);
    ica_write(text, "%6s   %7s  %-*s  %s\n", "group", "images", (int)name_columns, "name",
              "examples");
    for (size_t t = 0; t < themes.n; t++) {
        append_groups(text, snapshot, grouping, before, themes.items[t].name, name_columns);
        append_singles(text, &singles, themes.items[t].name, NULL, name_columns);
    }
    if (themes.n == 0) {
        append_groups(text, snapshot, grouping, before, NULL, name_columns);
    }
    bool is_open = themes.n > 0 && ica_theme_is_other(themes.items[themes.n - 1].name);
    append_singles(text, &singles, "", is_open ? NULL : ica_other_theme(ICA_LANGUAGE_EN),
                   name_columns);
    if (themes.n > 0) {
        ica_write_text(text, "\n");
    }
    ica_theme_list_clear(&themes);
    append_tally(text, snapshot, groups);
    return ica_console_finish(text, ICA_OK);
}

enum ica_status ica_collection_print_current(const struct ica_collection_command *command,
                                             const char *id, int64_t grouping,
                                             struct ica_error *err)
{
    struct ica_snapshot *snapshot;
    enum ica_status status = ica_collection_load(command, id, &snapshot, err);
    if (status) {
        return status;
    }
    const struct ica_settings *settings = command->settings;
    size_t found = ica_snapshot_find_grouping(snapshot, grouping);
    if (found == SIZE_MAX ||
        (grouping == 0 &&
         ica_collection_find_grouping(snapshot, settings->grouping_name, &found, NULL))) {
        found = 0;
    }
    status = ica_collection_print_groups(command, snapshot, found, NULL, err);
    if (!status && snapshot->groupings->n > 1 && !settings->quiet) {
        const struct ica_grouping *shown = &snapshot->groupings->items[found];
        ica_complain("showing grouping %lld, \"%s\"; `collections groupings` lists the others",
                     (long long)shown->id, ica_collection_grouping_name(shown));
    }
    report_unreadable(snapshot, settings);
    ica_snapshot_release(snapshot);
    return status;
}

/* ---- The list of themes ---------------------------------------------------------------------- */

enum ica_status ica_collections_themes_verb(struct ica_collection_command *command,
                                            struct ica_error *err)
{
    const struct ica_snapshot *snapshot = command->snapshot;
    struct ica_theme_list themes = {0};
    struct ica_writer *text = ICA_OUTPUT(err);
    ICA_WRITE_WITH(text, list_themes(&themes, &snapshot->groups[command->grouping], false, err));
    ica_write_text(text,
                   themes.n > 0 ? " images  groups  theme\n" : "This grouping has no themes.\n");
    for (size_t t = 0; t < themes.n; t++) {
        ica_write(text, "%7zu  %6zu  ", themes.items[t].n_images, themes.items[t].n_groups);
        ica_write_line(text, themes.items[t].name, ICA_MAX_THEME);
    }
    json_t *rows = ica_json_themes(&themes);
    ica_theme_list_clear(&themes);
    return ica_listing_finish(command->settings, text, rows, "themes",
                              "description,n_images,groups");
}

/* ---- Lists of images ------------------------------------------------------------------------- */

enum ica_status ica_collection_print_paths(const struct ica_collection_command *command,
                                           const struct ica_number_list *images,
                                           struct ica_error *err)
{
    json_t *rows = json_array();
    struct ica_writer *text = ICA_OUTPUT(err);
    for (size_t i = 0; i < images->n; i++) {
        size_t found = ica_snapshot_find_image(command->snapshot, images->items[i]);
        if (found != SIZE_MAX) {
            const char *path = command->snapshot->images->items[found].path;
            ica_json_add(&rows, json_pack("{s:o}", "path", ica_json_text(path)));
            ica_write_line(text, path, ICA_MAX_COLLECTION_PATH);
        }
    }
    return ica_listing_finish(command->settings, text, rows, "images", "path");
}

enum ica_status ica_collection_fill_folders(const struct ica_collection_command *command,
                                            bool with_aside, ica_regroup_outline *regroup,
                                            const void *context, struct ica_error *err)
{
    const struct ica_result_options visible = {.with_aside = with_aside,
                                               .monitor = &ica_interrupt_monitor};
    struct ica_collection_files files = {0};
    struct ica_folder_plan plan = {0};
    struct ica_progress progress;
    ica_progress_init(&progress, command->tools.clock, 0, command->settings->quiet);
    const struct ica_folders folders = ica_folders_wanted(command->settings, &progress);
    enum ica_status status = ica_collection_check_copies(command, err);
    status = status ? status : ica_folders_prepare(folders.path, true, err);
    status = status ? status
                    : ica_collection_files_find(&files, command->tools.collections,
                                                command->snapshot, &visible, err);
    status = status ? status : regroup(context, &files.outline, err);
    files.sources.skips_strays = command->settings->skip_screenshots;
    status =
        status ? status : ica_folder_plan_make(&plan, &files.sources, &ica_interrupt_monitor, err);
    ica_output_tell_strays(command->settings, &plan.strays);
    status = status ? status : ica_folders_fill(&folders, &plan, err);
    ica_progress_erase(&progress);
    ica_folder_plan_clear(&plan);
    ica_collection_files_clear(&files);
    return status;
}

/* ---- The output formats of `cluster` --------------------------------------------------------- */

static enum ica_status write_result(const struct ica_collection_command *command,
                                    const struct ica_snapshot *snapshot, size_t grouping,
                                    struct ica_error *err)
{
    struct ica_output output = {0};
    struct ica_collection_result made = {0};
    struct ica_progress progress;
    struct ica_collection_files files = {0};
    const bool is_to_send =
        ica_photo_gallery_is_wanted(command->settings, &snapshot->groupings->items[grouping]);
    struct ica_settings others = *command->settings;
    others.gallery = is_to_send ? "" : others.gallery;
    const struct ica_settings *settings = &others;
    ica_progress_init(&progress, command->tools.clock, snapshot->images->n,
                      command->settings->quiet);
    const struct ica_result_options result_options = {
        .grouping = grouping,
        .finds_duplicates = true,
        .trusts_stamps = true,
        .describes_images = settings->describe_images,
        .only_names = strncmp(settings->format, "csv", strlen("csv")) == 0 && !*settings->gallery,
        .previews = ica_output_thumbnail_side(settings, snapshot->images->n) > 0,
        .monitor = &progress.monitor,
    };
    enum ica_status status = ica_collection_check_copies(command, err);
    if (!status) {
        bool has_classes = ica_grouping_classes_from(snapshot->groupings->items[grouping].settings);
        status = ica_output_prepare(&output, command->program->reports, settings, has_classes, err);
    }
    output.folder = snapshot->collection.folder;
    if (!status) {
        status = ica_collection_result_make(&made, command->tools.collections, snapshot,
                                            &result_options, err);
    }
    output.stored = made.images;
    if (!status && is_to_send) {
        ica_progress_erase(&progress);
        const struct ica_gallery_contents contents = {.title = snapshot->collection.name,
                                                      .grouping = grouping};
        status = ica_photo_gallery_write(command, &contents, err);
    } else if (!status && output.gallery) {
        struct ica_original_files originals;
        ica_original_files_open_indexed(&originals, command->tools.collections,
                                        &snapshot->collection, made.images);
        status = ica_output_draw(&output, &made.result, originals.config->engine, &originals.base,
                                 &progress, err);
        ica_original_files_close(&originals);
    }
    if (!status && ica_output_has_files(settings)) {
        const struct ica_result_options visible = {.grouping = grouping,
                                                   .monitor = &ica_interrupt_monitor};
        status =
            ica_collection_files_find(&files, command->tools.collections, snapshot, &visible, err);
        files.sources.by_theme = settings->theme_folders;
        files.sources.skips_strays = settings->skip_screenshots;
    }
    if (!status) {
        status = ica_output_write(&output, &made.result, &files.sources, &progress, err);
    }
    ica_collection_files_clear(&files);
    ica_progress_erase(&progress);
    ica_collection_result_clear(&made);
    return status;
}

enum ica_status ica_collections_show_verb(struct ica_collection_command *command,
                                          struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    bool is_table = strcmp(settings->format, "table") == 0 && !*settings->gallery &&
                    !*settings->copy_to && !*settings->link_to && !settings->describe_images;
    if (settings->drop_leaks || settings->drop_duplicates || *settings->split) {
        return ica_error_set(
            err, ICA_EINVALID,
            "--drop-leaks, --drop-duplicates and --split are for `collections export`.");
    }
    enum ica_status status =
        is_table ? ICA_OK : ica_collection_require_local(command, "show with a report", err);
    status = status ? status : ica_collection_load_argument(command, err);
    if (!status && ica_output_has_files(settings)) {
        status = ica_export_check(command, NULL, err);
    }
    if (status) {
        return status;
    }
    status = is_table ? ica_collection_print_groups(command, command->snapshot, command->grouping,
                                                    NULL, err)
                      : write_result(command, command->snapshot, command->grouping, err);
    report_unreadable(command->snapshot, settings);
    return status;
}
