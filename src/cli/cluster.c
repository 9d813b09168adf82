/* SPDX-License-Identifier: Apache-2.0 */
/* The command `cluster`: find the files, run the use case over them, hand the result on. */
#include <stdlib.h>
#include <string.h>

#include "application/people/person_groups.h"
#include "application/sorting/categories.h"
#include "base/memory.h"
#include "cli/cluster_output.h"
#include "cli/cluster_run.h"
#include "cli/commands.h"
#include "cli/console.h"
#include "cli/feed.h"
#include "cli/interrupt.h"
#include "cli/like.h"
#include "cli/listing.h"
#include "cli/progress.h"
#include "cli/sorting/moving.h"
#include "cli/sorting/sorted_target.h"
#include "cli/sorting/staying_inputs.h"
#include "exports/copy_inspection.h"
#include "exports/sidecars.h"

struct job {
    const struct ica_settings *settings;
    struct ica_engine engine;
    struct ica_feed feed;
    struct ica_like like;
    struct ica_sorted_target target;
    struct ica_sidecars sidecars;
    struct ica_progress progress;
    struct ica_run *run;
    struct ica_result result;
    struct ica_kept_features kept; /* for --save-classifier */
    bool is_by_person;
};

/* Faces decide the groups and their names, so turn off the usual grouping and naming. */
static enum ica_status settle_by_person(struct ica_settings *settings, struct ica_error *err)
{
    struct ica_grouping_options *grouping = &settings->grouping;
    const struct ica_clustering_options *clustering = &grouping->clustering;
    if (strcmp(grouping->by, ICA_BY_PERSON) != 0 || *grouping->into ||
        clustering->strategy != ICA_STRATEGY_AUTO || clustering->n_clusters > 0 ||
        clustering->granularity != 0 || *settings->save_classifier) {
        return ica_error_set(err, ICA_EINVALID,
                             "--by person cannot be used with another aspect, --into, --strategy, "
                             "--clusters, --granularity or --save-classifier.");
    }
    grouping->by[0] = 0;
    grouping->describer = ICA_NO_DESCRIBER;
    grouping->effort = ICA_EFFORT_QUICK;
    grouping->themes = ICA_THEMES_OFF;
    settings->phrases = "";
    /* The other formats have room for one group per image, wherever they were asked for. */
    settings->has_format_flag = true;
    return ica_format_check(settings, "--by person", "table, json, csv, csv-excel, html", err);
}

static enum ica_status finish_by_person(struct job *job, struct ica_error *err)
{
    size_t n_failed = 0;
    int32_t *one_group = ica_array_new(job->feed.n_names, sizeof *one_group);
    enum ica_status status =
        one_group
            ? ica_run_finish_groups(job->run, (struct ica_known_groups){.of = one_group, .n = 1},
                                    &job->settings->grouping, &job->result, err)
            : ica_error_nomem(err, "the groups");
    free(one_group);
    if (!status) {
        status = ica_person_groups_find(&job->result, &job->engine, &job->feed.files,
                                        &job->progress.monitor, &n_failed, err);
    }
    if (n_failed > 0) {
        ica_progress_erase(&job->progress);
        ica_complain("%zu of %zu images could not be searched for faces", n_failed,
                     job->result.n_images);
    }
    return status;
}

static enum ica_status open_engine(struct job *job, struct ica_program *program,
                                   const struct ica_settings *settings, struct ica_error *err)
{
    struct ica_collection_tools *tools = &job->like.collection.tools;
    bool has_collection = ica_like_names_collection(settings);
    if (!has_collection && ica_has_server_flag(program)) {
        return ica_error_set(err, ICA_EINVALID,
                             "--server needs --like with the name or id of a collection.");
    }
    job->like.collection.program = program;
    enum ica_status status =
        has_collection ? program->open_collections(program, settings, true, tools, err) : ICA_OK;
    if (status || !tools->collections) {
        return status ? status : program->open_engine(program, settings, &job->engine, err);
    }
    job->engine = *ica_collections_config(tools->collections)->engine;
    return ICA_OK;
}

static enum ica_status learn(struct job *job, struct ica_settings *settings, struct ica_error *err)
{
    enum ica_status status = ica_like_open(&job->like, &job->engine, settings, err);
    if (status) {
        return status;
    }
    ica_like_separate(&job->like, &job->feed, settings->paths, settings->n_paths);
    ica_progress_init(&job->progress, job->engine.clock, job->like.examples.found.n_items,
                      settings->quiet);
    status = ica_like_learn(&job->like, &job->progress.monitor, err);
    ica_progress_erase(&job->progress);
    if (!settings->quiet) {
        ica_like_warn(&job->like);
    }
    return status;
}

/* A target's own folders are learnt while choosing among them. */
static const struct ica_learnt_classes *classes_of(const struct job *job)
{
    return *job->settings->like && !job->target.is_examples ? &job->like.classes : NULL;
}

static enum ica_status run(struct job *job, const struct ica_output *output, struct ica_error *err)
{
    struct ica_grouping_options grouping = job->settings->grouping;
    grouping.clustering.hierarchy = ica_output_has_hierarchy(output);
    ica_progress_init(&job->progress, job->engine.clock, job->feed.found.n_items,
                      job->settings->quiet);
    job->progress.may_suggest_effort = !job->settings->quiet && grouping.effort == ICA_EFFORT_AUTO;
    uint32_t thumbnail_side = ica_output_thumbnail_side(job->settings, job->feed.found.n_items);
    enum ica_status status =
        ica_cluster_run_open(&job->run, &job->engine, job->settings, thumbnail_side,
                             &job->feed.files, &job->progress.monitor, err);
    if (!status) {
        bool learns = *job->settings->save_classifier && !job->target.is_sorted;
        ica_run_set_classes(job->run, classes_of(job));
        ica_run_set_extras(
            job->run, (struct ica_run_extras){.describes_images = job->settings->describe_images,
                                              .fills_folders = *job->target.path != 0,
                                              .kept = learns ? &job->kept : NULL});
        ica_run_expect(job->run, &grouping, ica_feed_count_images(&job->feed));
        status = ica_run_reserve(job->run, ica_feed_count_images(&job->feed), err);
        status = status ? status : ica_feed_run(&job->feed, &job->engine, job->run, err);
    }
    if (!status) { /* dates and positions in sidecars bear on names too */
        job->sidecars.names = job->feed.names;
        ica_sidecars_attach(&job->sidecars, job->run);
    }
    if (*job->settings->phrases && grouping.themes == ICA_THEMES_AUTO) {
        grouping.themes = ICA_THEMES_OFF; /* the user's names count, not the vocabulary's */
    }
    if (!status) {
        status = job->is_by_person ? finish_by_person(job, err)
                 : job->target.is_sorted
                     ? ica_sorted_target_finish(&job->target, job->run, &job->feed, &grouping,
                                                &job->result, err)
                     : ica_run_finish(job->run, &grouping, &job->result, err);
    }
    if (!status) {
        ica_feed_give_skipped(&job->feed, &job->result);
    }
    ica_run_close(job->run);
    ica_progress_erase(&job->progress);
    if (job->result.siglip.n_skipped > 0 && !job->settings->quiet) {
        ica_complain(
            "--describer %s skips SigLIP; --effort best is slower, but finds better groups",
            grouping.describer);
    }
    return status;
}

/* Find the files, and learn all that their groups depend on. */
static enum ica_status prepare(struct job *job, struct ica_program *program,
                               struct ica_settings *settings, struct ica_error *err)
{
    enum ica_status status =
        ica_feed_find(&job->feed, settings, settings->paths, settings->n_paths, err);
    if (!status && *job->target.path) {
        status = ica_staying_inputs_skip(&job->feed.found, settings, err);
    }
    if (!status) {
        status = open_engine(job, program, settings, err);
        job->engine.has_siglip_stage = true;
    }
    status = status ? status : ica_classifier_save(settings, NULL, err);
    if (!status && classes_of(job)) {
        status = learn(job, settings, err);
    }
    if (!status && job->target.is_sorted) {
        status = ica_sorted_target_choose(&job->target, &job->engine, &job->feed, classes_of(job),
                                          &job->progress, err);
        settings->max_images =
            ica_size_min(settings->max_images + job->target.n_gathered, ICA_MAX_IMAGES);
    }
    return status || !job->is_by_person ? status
                                        : ica_person_groups_prepare(&job->engine, false, NULL, err);
}

static enum ica_status deliver(struct job *job, const struct ica_output *output,
                               struct ica_error *err)
{
    const struct ica_settings *settings = output->settings;
    enum ica_status status = ica_copies_inspect(&job->result, job->feed.names, false, err);
    status = status ? status
                    : ica_output_draw(output, &job->result, &job->engine, &job->feed.files,
                                      &job->progress, err);
    if (status) {
        return status;
    }
    const struct ica_export_sources sources = {
        .result = &job->result,
        .files = job->feed.names,
        .found = &job->feed.found,
        .withheld = {.paths = job->feed.private_paths, .n = job->feed.n_private},
        .takeout = job->feed.takeout,
        .additions = job->target.is_sorted ? &job->target.additions : NULL,
        .skips_strays = settings->skip_screenshots,
        .by_theme = settings->theme_folders,
        .into = settings->grouping.into};
    status = ica_output_write(output, &job->result, &sources, &job->progress, err);
    if (status != ICA_ECANCELLED && !settings->quiet) {
        ica_sorted_target_tell(&job->target);
        ica_output_warn(output, &job->result, job->feed.found.n_repeated);
    }
    return status;
}

/* A sorted target has more to teach than this run's images, and has the names that the user gave
 * its folders. */
static enum ica_status save_target(struct job *job, struct ica_error *err)
{
    struct ica_settings settings = *job->settings;
    struct ica_like target = {.examples.takeout = job->feed.takeout,
                              .drops_numbers = job->target.is_own};
    settings.like = job->target.path;
    settings.max_images = ICA_MAX_IMAGES;
    enum ica_status status = ica_like_open(&target, &job->engine, &settings, err);
    status = status ? status : ica_like_learn(&target, &job->progress.monitor, err);
    status = status ? status : ica_classifier_save(&settings, &target.classes, err);
    ica_like_clear(&target);
    return status;
}

static enum ica_status save_classifier(struct job *job, struct ica_error *err)
{
    const struct ica_work work = {&job->engine.executor->parallel, &ica_interrupt_monitor};
    struct ica_learnt_classes *classes = &job->like.classes;
    if (!*job->settings->save_classifier) {
        return ICA_OK;
    }
    if (job->target.is_sorted && classes_of(job)) {
        return ica_classifier_save(job->settings, classes, err);
    }
    if (job->target.is_sorted) {
        enum ica_status status = save_target(job, err);
        ica_progress_erase(&job->progress);
        return status;
    }
    enum ica_status status =
        ica_learnt_classes_add_groups(classes, &job->result, &job->kept, work, err);
    return status ? ica_error_prefix(err, status, "--save-classifier: ")
                  : ica_classifier_save(job->settings, classes, err);
}

static enum ica_status cluster(struct ica_program *program, const struct ica_settings *settings,
                               struct ica_error *err)
{
    struct ica_settings settled = *settings;
    struct job job = {.settings = &settled,
                      .is_by_person = ica_grouping_is_by_person(&settings->grouping),
                      .feed.takeout = program->takeout,
                      .like.examples.takeout = program->takeout,
                      .like.tables = program->group_list,
                      .sidecars.readers = {program->sidecar, program->takeout}};
    struct ica_output output = {0};
    enum ica_status status = job.is_by_person ? settle_by_person(&settled, err) : ICA_OK;
    status = status ? status : ica_sorted_target_open(&job.target, settings, err);
    status =
        status ? status
               : ica_output_prepare(&output, program->reports, settings, job.target.is_sorted, err);
    output.marks_target = job.target.is_own;
    status = status ? status : prepare(&job, program, &settled, err);
    status = status ? status : run(&job, &output, err);
    status = status ? status : deliver(&job, &output, err);
    status = status ? status : save_classifier(&job, err);
    if (job.feed.has_no_images && *settings->move_to && job.target.is_sorted) {
        if (!settings->quiet) { /* an inbox that was emptied is no fault */
            ica_complain("no images found, so nothing was moved");
        }
        status = ica_output_write_nothing(&output, err);
    } else if (!status && !job.is_by_person && !*settings->like && !settings->dry_run) {
        program->hint(program, settings);
    }
    ica_result_clear(&job.result);
    ica_kept_features_clear(&job.kept);
    ica_sorted_target_clear(&job.target);
    ica_like_clear(&job.like);
    ica_feed_clear(&job.feed);
    return status;
}

enum ica_status ica_command_cluster(struct ica_program *program,
                                    const struct ica_settings *settings, struct ica_error *err)
{
    bool has_resumed = false;
    ica_interrupt_watch();
    enum ica_status status = settings->dry_run
                                 ? ica_format_check(settings, "--dry-run", ICA_LISTING_FORMATS, err)
                                 : ICA_OK;
    if (status || *settings->move_back) {
        return status ? status : ica_moving_undo(settings, err);
    }
    status = ica_moving_resume(settings, &has_resumed, err);
    bool is_done = has_resumed && settings->grouping.clustering.strategy == ICA_STRATEGY_EVENTS;
    if (status || !is_done) {
        return status ? status : cluster(program, settings, err);
    }
    struct ica_output output;
    status = ica_output_prepare(&output, program->reports, settings, true, err);
    return status ? status : ica_output_write_nothing(&output, err);
}
