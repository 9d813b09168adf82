/* SPDX-License-Identifier: Apache-2.0 */
/* Groups a run's images by an aspect, such as subject or colour, or into the user's own
 * categories. */
#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "application/runs/categories.h"
#include "application/runs/run_steps.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/themes/classification.h"

#define SEPARATOR ", " /* joins the names of two levels: "dresses, red" */

#define GUESS_CONFIDENCE 0.8 /* a category whose members have less, on average, is a guess */

/* The images' categories at one level. The arrays have an entry per row. */
struct level {
    const struct ica_categories *categories;
    struct ica_theme_label *theme_labels; /* only for the aspect `subject` */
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
    struct ica_categories kinds; /* a second reading of the user's names; see try_kinds() */
};

static void add_level(struct job *job, const struct ica_categories *categories)
{
    struct ica_scratch *scratch = &job->images->scores.scratch;
    struct level *level = &job->levels[job->n_levels++];
    bool is_subject = categories->n == 1;
    level->categories = categories;
    level->theme_labels =
        is_subject ? ica_scratch_array(scratch, job->n, sizeof *level->theme_labels) : NULL;
    level->labels = ica_scratch_array(scratch, job->n, sizeof *level->labels);
    level->confidences = ica_scratch_array(scratch, job->n, sizeof *level->confidences);
    level->n_labels = is_subject ? 1 + ica_theme_label_count(categories->tree) : categories->n;
    job->n_groups *= level->n_labels;
}

static enum ica_status classify_subjects(const struct job *job, const struct level *level,
                                         struct ica_error *err)
{
    const struct ica_run_scores *scores = &job->images->scores;
    const struct ica_label_assignment assignment = {
        .tree = scores->rows.tree, .scores = scores->scores, .n = job->n};
    enum ica_status status = ica_assign_labels(&assignment, level->theme_labels, err);
    for (size_t row = 0; row < job->n && !status; row++) {
        struct ica_theme_label theme_label = level->theme_labels[row];
        bool is_other = theme_label.theme == ICA_NO_THEME && theme_label.name == ICA_NO_NAME;
        level->labels[row] =
            is_other ? ICA_OTHER_CATEGORY
                     : 1 + (int32_t)ica_theme_label_number(assignment.tree, theme_label);
        level->confidences[row] = 1;
    }
    return status;
}

static enum ica_status classify_level(const struct job *job, const struct level *level,
                                      struct ica_error *err)
{
    struct ica_run_scores *scores = &job->images->scores;
    if (level->theme_labels) {
        enum ica_status status = ica_run_scores_update(scores, err);
        return status ? status : classify_subjects(job, level, err);
    }
    const struct ica_classification input = {.categories = level->categories,
                                             .images = ica_run_scores_images(scores),
                                             .scores = scores->scores,
                                             .stale_scores = ica_run_scores_take_stale(scores)};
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
        status = classify_level(job, &job->levels[i], err);
    }
    for (size_t row = 0; row < job->n && !status; row++) {
        int32_t inner = depth_of(job, row) > 1 ? job->levels[1].labels[row] : 0;
        job->groups[row] = job->levels[0].labels[row] + inner * (int32_t)job->levels[0].n_labels;
    }
    return status;
}

static bool has_own_names(const struct job *job)
{
    return *job->images->options.into && !job->levels[0].theme_labels;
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
    if (!has_own_names(job) || typed->aspect != ICA_ASPECT_SUBJECT ||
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
    bool embeds_all = job->n <= scores->budget;
    enum ica_status status = embeds_all ? ica_run_scores_embed_all(scores, err) : ICA_OK;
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

static void write_name(const struct job *job, const struct level *level, size_t row,
                       char name[ICA_MAX_THEME])
{
    char subject[ICA_MAX_DESCRIPTION];
    bool has_theme_label = level->theme_labels && level->labels[row] != ICA_OTHER_CATEGORY;
    if (has_theme_label) {
        struct ica_theme_label theme_label = level->theme_labels[row];
        bool is_alone = theme_label.name == ICA_NO_NAME;
        for (size_t i = 0; i < job->n && is_alone; i++) {
            is_alone = level->theme_labels[i].theme != theme_label.theme ||
                       level->theme_labels[i].name == ICA_NO_NAME;
        }
        ica_theme_label_write(level->categories->tree, theme_label, is_alone,
                              job->images->options.language, subject);
    }
    const char *text =
        has_theme_label ? subject : level->categories->items[level->labels[row]].name;
    (void)snprintf(name, ICA_MAX_THEME, "%.*s", (int)ica_text_cut(text, ICA_MAX_THEME - 1), text);
}

static void describe(const struct job *job, const struct ica_cluster *cluster,
                     struct ica_description *out)
{
    char names[ICA_MAX_CATEGORY_LEVELS][ICA_MAX_THEME] = {{0}};
    size_t depth = depth_of(job, cluster->medoid);
    for (size_t i = 0; i < depth; i++) {
        write_name(job, &job->levels[i], cluster->medoid, names[i]);
        for (size_t m = 0; m < cluster->n_members; m++) {
            out->score += (double)job->levels[i].confidences[cluster->members[m]];
        }
    }
    out->score /= (double)(depth * cluster->n_members);
    (void)snprintf(out->text, sizeof out->text, "%s%s%s", names[0], depth > 1 ? SEPARATOR : "",
                   names[1]);
    if (job->n_levels > 1) {
        memcpy(out->theme, names[0], sizeof out->theme);
        if (!*job->images->options.into) { /* the user's names stay as they were typed */
            ica_text_capitalise(out->theme);
        }
    }
}

static void report_doubts(const struct job *job, struct ica_result *result)
{
    const struct ica_grouping_options *options = &job->images->options;
    const char *names[ICA_MAX_CATEGORIES];
    ica_reason_write(&options->clustering, &result->clustering, options->language, result->reason);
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

enum ica_status ica_run_classify(struct ica_embedded_images *images, struct ica_result *result,
                                 struct ica_error *err)
{
    struct ica_run_scores *scores = &images->scores;
    struct ica_category_levels levels = {0};
    struct job job = {.images = images, .n = result->n_images, .n_groups = 1};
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
    ica_scratch_clear(&job.kinds.memory);
    ica_category_levels_clear(&levels);
    return status;
}
