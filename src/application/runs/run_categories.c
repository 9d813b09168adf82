/* SPDX-License-Identifier: Apache-2.0 */
/* Groups a run's images by an aspect, such as colour, or into the user's own categories. The aspect
 * `subject` stands for the default's groups. */
#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "application/runs/run_steps.h"
#include "application/sorting/categories.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/clustering/auto/visual_groups.h"
#include "domain/description/division.h"
#include "domain/themes/classification.h"
#include "domain/themes/strangers.h"
#include "domain/themes/subjects.h"

#define GUESS_CONFIDENCE 0.8 /* a category whose members have less, on average, is a guess */

/* The images' categories at one level. The arrays have an entry per row. */
struct level {
    const struct ica_categories *categories;
    int32_t *labels;
    float *confidences;
    size_t n_labels;
};

struct job {
    struct ica_embedded_images *images;
    size_t n;
    struct level levels[ICA_MAX_CATEGORY_LEVELS];
    size_t n_levels;
    int32_t *groups; /* per row, the labels of all levels as one number */
    size_t n_groups;
    struct ica_clustering subjects; /* the default's groups, if they are needed */
    const float **coloured_nouns;   /* as in struct ica_classification */
    struct ica_categories kinds;    /* a second reading of the user's names; see try_kinds() */
};

static bool is_subject(const struct level *level)
{
    return level->categories->n == 1;
}

static bool has_subjects(const struct job *job)
{
    return is_subject(&job->levels[0]) || is_subject(&job->levels[job->n_levels - 1]);
}

/* The run's own model sorts the images then, and SigLIP has no part. */
static bool has_other_model(const struct job *job)
{
    assert(job->n_levels > 0);
    return job->levels[0].categories->is_of_other_model;
}

static void add_level(struct job *job, const struct ica_categories *categories)
{
    struct ica_scratch *scratch = &job->images->scores.scratch;
    assert(job->n_levels < ICA_MAX_CATEGORY_LEVELS);
    job->levels[job->n_levels++] =
        (struct level){categories, ica_scratch_array(scratch, job->n, sizeof(int32_t)),
                       ica_scratch_array(scratch, job->n, sizeof(float)), categories->n};
}

/* ---- The default's groups ---- */

/* The noun that a group's colours are judged with, or ICA_NO_NAME. A small group is not worth the
 * time of the text encoder. */
static uint16_t find_noun(struct ica_subjects *subjects, const struct ica_cluster *group,
                          size_t n_images)
{
    if (group->unclustered || group->n_members < ica_min_group_size(n_images)) {
        return ICA_NO_NAME;
    }
    (void)ica_subjects_weigh(subjects, (struct ica_rows){group->members, group->n_members});
    uint16_t best = ica_subjects_best(subjects);
    return best < subjects->tree->vocabulary->n_names && subjects->tree->names[best].has_colour
               ? best
               : ICA_NO_NAME;
}

static enum ica_status embed_coloured_nouns(struct job *job, const struct ica_categories *colours,
                                            struct ica_error *err)
{
    struct ica_run_scores *scores = &job->images->scores;
    const struct ica_name_tree *tree = scores->rows.tree;
    struct ica_subjects subjects = ica_subjects_new(tree, scores->scores, job->n, &scores->scratch);
    float **embedded = ica_scratch_array(&scores->scratch, tree->n_names, sizeof *embedded);
    job->coloured_nouns = ica_scratch_array(&scores->scratch, job->n, sizeof *job->coloured_nouns);
    enum ica_status status = scores->scratch.failed ? ica_error_nomem(err, "the colours")
                                                    : ica_run_scores_update(scores, err);
    for (size_t c = 0; c < job->subjects.n_clusters && !status; c++) {
        const struct ica_cluster *group = &job->subjects.clusters[c];
        uint16_t noun = find_noun(&subjects, group, job->n);
        if (noun != ICA_NO_NAME && !embedded[noun]) {
            status = ica_coloured_noun_embed(colours, scores->engine, noun, scores->work.monitor,
                                             &scores->scratch, &embedded[noun], err);
            if (!embedded[noun]) { /* the text encoder is missing, or has failed */
                break;
            }
        }
        for (size_t m = 0; m < group->n_members && noun != ICA_NO_NAME; m++) {
            job->coloured_nouns[group->members[m]] = embedded[noun];
        }
    }
    return status;
}

static void take_subjects(const struct job *job, struct level *level)
{
    level->n_labels = 1 + job->subjects.n_clusters;
    for (size_t row = 0; row < job->n; row++) {
        int32_t group = job->subjects.memberships[row].cluster;
        level->labels[row] =
            job->subjects.clusters[group].unclustered ? ICA_OTHER_CATEGORY : 1 + group;
        level->confidences[row] = 1;
    }
}

/* A colour is put before the group's noun, which must then be true of each image: a skirt among
 * shorts would become "black shorts". */
static enum ica_status move_strangers(struct job *job, const struct ica_clustering_options *options,
                                      struct ica_error *err)
{
    struct ica_run_scores *scores = &job->images->scores;
    const struct ica_theme_label *labels = scores->rows.theme_labels;
    struct ica_theme_label *kept = ica_scratch_array(&scores->scratch, job->n, sizeof *kept);
    int32_t *groups = ica_scratch_array(&scores->scratch, job->n, sizeof *groups);
    enum ica_status status = ica_run_scores_update(scores, err);
    if (status || !scores->rows.scores) {
        return status;
    }
    size_t n_groups = ica_strangers_move(scores->rows.tree, scores->scores, &job->subjects, groups,
                                         &scores->scratch);
    if (scores->scratch.failed) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t row = 0; row < job->n && labels; row++) {
        kept[row] = labels[row];
        kept[row].is_visual |= groups[row] != job->subjects.memberships[row].cluster;
    }
    scores->rows.theme_labels = labels ? kept : NULL;
    scores->rows.sorted_sizes = NULL; /* a group that has grown is no coarser cut */
    ica_clustering_clear(&job->subjects);
    return ica_clustering_of_groups(scores->features, groups, n_groups, options, scores->work,
                                    &job->subjects, err);
}

/* They are a level of their own, and give colours their nouns once SigLIP has seen the images. */
static enum ica_status find_subjects(struct job *job, struct ica_error *err)
{
    struct level *subjects = NULL;
    const struct ica_categories *colours = NULL;
    const struct ica_run_scores *scores = &job->images->scores;
    bool has_siglip = !has_other_model(job) && (scores->can_embed || scores->is_siglip_model);
    for (struct level *level = job->levels; level < job->levels + job->n_levels; level++) {
        subjects = is_subject(level) ? level : subjects;
        colours = level->categories->aspect == ICA_ASPECT_COLOUR && has_siglip ? level->categories
                                                                               : colours;
    }
    struct ica_clustering_options options = job->images->options.clustering;
    options.hierarchy = false;
    options.duplicate_threshold = 0;
    if (!subjects && !colours) {
        return ICA_OK;
    }
    enum ica_status status = ica_run_cluster(job->images, &options, &job->subjects, err);
    if (!status && subjects && colours) {
        status = move_strangers(job, &options, err);
    }
    if (!status && subjects) {
        take_subjects(job, subjects);
    }
    return status || !colours ? status : embed_coloured_nouns(job, colours, err);
}

/* ---- Categories ---- */

static enum ica_status classify_level(const struct job *job, const struct level *level,
                                      struct ica_error *err)
{
    struct ica_run_scores *scores = &job->images->scores;
    if (has_other_model(job)) {
        return ica_classify_by_nearest(level->categories, scores->features, scores->work,
                                       level->labels, level->confidences, err);
    }
    bool is_colour = level->categories->aspect == ICA_ASPECT_COLOUR;
    const struct ica_classification input = {.categories = level->categories,
                                             .images = ica_run_scores_images(scores),
                                             .scores = scores->scores,
                                             .stale_scores = ica_run_scores_take_stale(scores),
                                             .coloured_nouns =
                                                 is_colour ? job->coloured_nouns : NULL};
    return ica_classify(&input, scores->work, level->labels, level->confidences, err);
}

/* "Other photos" of the outer level are not divided. */
static size_t depth_of(const struct job *job, size_t row)
{
    return job->levels[0].labels[row] == ICA_OTHER_CATEGORY ? 1 : job->n_levels;
}

static enum ica_status classify(const struct job *job, struct ica_error *err)
{
    assert(job->n_levels > 0);
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < job->n_levels && !status; i++) {
        status = is_subject(&job->levels[i]) ? ICA_OK : classify_level(job, &job->levels[i], err);
    }
    for (size_t row = 0; row < job->n && !status; row++) {
        int32_t inner = depth_of(job, row) > 1 ? job->levels[1].labels[row] : 0;
        job->groups[row] = job->levels[0].labels[row] + inner * (int32_t)job->levels[0].n_labels;
    }
    return status;
}

static bool has_own_names(const struct job *job)
{
    return *job->images->options.into && !is_subject(&job->levels[0]);
}

/* Collect the user's names that this doubt applies to, and return how many there are. */
static size_t find_doubts(const struct job *job, enum ica_category_doubt doubt,
                          const char *names[ICA_MAX_CATEGORIES])
{
    const struct level *level = &job->levels[0];
    size_t sizes[1 + ICA_MAX_CATEGORIES] = {0};
    double surplus[1 + ICA_MAX_CATEGORIES] = {0};
    size_t n = 0;
    for (size_t row = 0; row < job->n; row++) {
        sizes[level->labels[row]]++;
        surplus[level->labels[row]] += (double)level->confidences[row] - GUESS_CONFIDENCE;
    }
    for (size_t c = 1; c < level->n_labels; c++) {
        names[n] = level->categories->items[c].name;
        n += *names[n] && (doubt == ICA_CATEGORY_EMPTY ? sizes[c] == 0 : surplus[c] < 0);
    }
    return n;
}

/* Whether the names as a whole are guesses, so that the fault is not with a few of them. */
static bool is_mostly_guessed(const struct job *job)
{
    const struct level *level = &job->levels[0];
    double surplus = 0;
    for (size_t row = 0; row < job->n; row++) {
        if (level->labels[row] != ICA_OTHER_CATEGORY) {
            surplus += (double)level->confidences[row] - GUESS_CONFIDENCE;
        }
    }
    return surplus < 0;
}

/* If some of the user's names are in doubt, they may mean kinds of what all images show. Names that
 * work as typed are left alone, which also spares loading the text encoder. */
static enum ica_status try_kinds(struct job *job, struct ica_error *err)
{
    struct ica_run_scores *scores = &job->images->scores;
    const struct ica_categories *typed = job->levels[0].categories;
    const char *names[ICA_MAX_CATEGORIES];
    if (!has_own_names(job) || has_other_model(job) || typed->aspect != ICA_ASPECT_SUBJECT ||
        ica_run_scores_count_seen(scores) == 0 ||
        (find_doubts(job, ICA_CATEGORY_EMPTY, names) == 0 &&
         find_doubts(job, ICA_CATEGORY_GUESSED, names) == 0)) {
        return ICA_OK;
    }
    enum ica_status status = ica_run_scores_update(scores, err);
    if (status) {
        return status;
    }
    const struct ica_scoring images = ica_run_scores_images(scores);
    uint16_t subject = ica_shared_subject(&images, scores->scores, &scores->scratch);
    if (subject == ICA_NO_NAME) {
        return scores->scratch.failed ? ica_error_nomem(err, "the categories") : ICA_OK;
    }
    status = ica_categories_read_kinds(&job->kinds, scores->engine, &job->images->options,
                                       images.tree->vocabulary->entries[subject].english,
                                       scores->work.monitor, err);
    if (status == ICA_ECANCELLED || status == ICA_ENOMEM) {
        return status;
    }
    if (status || !ica_kinds_fit_better(&images, &job->kinds, typed, subject)) {
        return ICA_OK; /* if the text encoder fails, the first reading is still a result */
    }
    job->levels[0].categories = &job->kinds;
    return classify(job, err);
}

/* In a large set, a first classification shows which images SigLIP should embed. */
static enum ica_status find_groups(struct job *job, struct ica_clustering *out,
                                   struct ica_error *err)
{
    struct ica_run_scores *scores = &job->images->scores;
    struct ica_clustering_options options = job->images->options.clustering;
    if (has_other_model(job)) {
        scores->can_embed = false;
        scores->rows.tree = job->levels[0].categories->tree; /* for the names of subjects */
    }
    bool embeds_all = job->n <= scores->budget;
    enum ica_status status = embeds_all ? ica_run_scores_embed_all(scores, err) : ICA_OK;
    status = status ? status : find_subjects(job, err);
    job->n_groups = job->levels[0].n_labels * (job->n_levels > 1 ? job->levels[1].n_labels : 1);
    size_t n_embedded = ica_run_scores_count_seen(scores);
    status = status ? status : classify(job, err);
    status = status ? status
                    : ica_run_scores_embed_spread(scores, job->groups, job->n_groups, job->n, err);
    if (!status && ica_run_scores_count_seen(scores) > n_embedded) {
        status = classify(job, err);
    }
    status = status ? status : try_kinds(job, err);
    const struct ica_found_groups found = {job->groups, job->n_groups, NULL, NULL};
    options.hierarchy = false; /* finer or coarser groups would not be the categories */
    return status ? status
                  : ica_clustering_of_found(scores->features, &found, &options, scores->work, out,
                                            err);
}

/* A subject is left out of the text, since the default's groups are named in the next step. */
static void describe(const struct job *job, const struct ica_cluster *cluster,
                     struct ica_description *out)
{
    const char *names[ICA_MAX_CATEGORY_LEVELS] = {"", ""};
    size_t n_names = 0;
    size_t depth = depth_of(job, cluster->medoid);
    for (const struct level *level = job->levels; level < job->levels + depth; level++) {
        int32_t label = level->labels[cluster->medoid];
        if (!is_subject(level) && (label != ICA_OTHER_CATEGORY || !has_subjects(job))) {
            names[n_names++] = level->categories->items[label].name;
        }
        for (size_t m = 0; m < cluster->n_members; m++) {
            out->score += (double)level->confidences[cluster->members[m]];
        }
    }
    out->score /= (double)(depth * cluster->n_members);
    (void)snprintf(out->text, sizeof out->text, "%s%s%s", names[0],
                   n_names > 1 ? ICA_LEVEL_SEPARATOR : "", names[1]);
    if (job->n_levels > 1) {
        (void)snprintf(out->theme, sizeof out->theme, "%s", names[0]);
        if (!*job->images->options.into) { /* the user's names stay as they were typed */
            ica_text_capitalise(out->theme);
        }
    }
}

static void report_doubts(const struct job *job, struct ica_result *result)
{
    const struct ica_grouping_options *options = &job->images->options;
    const char *names[ICA_MAX_CATEGORIES];
    ica_reason_write(&options->clustering, ica_grouping_basis(options), &result->clustering,
                     options->language, result->reason);
    size_t start = strlen(result->reason);
    size_t n = find_doubts(job, ICA_CATEGORY_EMPTY, names);
    ica_reason_add_categories(ICA_CATEGORY_EMPTY, names, n, options->language, result->reason);
    if (is_mostly_guessed(job)) {
        ica_reason_add_poor_names(options->language, result->reason);
    } else {
        n = find_doubts(job, ICA_CATEGORY_GUESSED, names);
        ica_reason_add_categories(ICA_CATEGORY_GUESSED, names, n, options->language,
                                  result->reason);
    }
    result->warning_start = result->reason[start] ? start + strlen(" ") : 0;
}

enum ica_status ica_run_classify(struct ica_embedded_images *images,
                                 struct ica_group_origin *origin, struct ica_result *result,
                                 struct ica_error *err)
{
    struct ica_run_scores *scores = &images->scores;
    struct ica_category_levels levels = {0};
    struct job job = {.images = images, .n = result->n_images};
    enum ica_status status = ica_category_levels_read(&levels, scores->engine, &images->options,
                                                      scores->work.monitor, err);
    for (size_t i = 0; i < levels.n && !status; i++) {
        add_level(&job, &levels.items[i]);
    }
    job.groups = ica_scratch_array(&scores->scratch, job.n, sizeof *job.groups);
    if (!status) {
        status = job.groups ? find_groups(&job, &result->clustering, err)
                            : ica_error_nomem(err, "the categories");
    }
    if (!status) {
        result->descriptions =
            ica_array_new(result->clustering.n_clusters, sizeof *result->descriptions);
        status = result->descriptions ? ICA_OK : ica_error_nomem(err, "the descriptions");
    }
    for (size_t c = 0; c < result->clustering.n_clusters && !status; c++) {
        describe(&job, &result->clustering.clusters[c], &result->descriptions[c]);
    }
    if (!status && has_own_names(&job)) {
        report_doubts(&job, result);
    }
    if (!status && has_subjects(&job)) {
        origin->is_aspect_outer = !is_subject(&job.levels[0]);
        origin->aspect = levels.items[origin->is_aspect_outer ? 0 : 1].aspect;
        origin->subjects = job.subjects;
    } else {
        ica_clustering_clear(&job.subjects);
    }
    ica_scratch_clear(&job.kinds.memory);
    ica_category_levels_clear(&levels);
    return status;
}
