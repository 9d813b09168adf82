/* SPDX-License-Identifier: Apache-2.0 */
/* Propose, then rank, as in VisDiff (Dunlap et al., CVPR 2024). Shipped embeddings propose a few
 * phrases for a group (proposals.h), SigLIP's text encoder embeds them, and the worthiest is said.
 * Groups that are still namesakes get a second turn, and captions get the last. */
#include "domain/description/details.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "base/text.h"
#include "domain/clustering/index_sort.h"
#include "domain/description/proposals.h"
#include "domain/stages.h"
#include "domain/vectors/dot.h"

/* A phrase takes about half the time of an image. Like the number of groups, the budget of phrases
 * grows with the root of the number of images. */
#define PHRASES_PER_ROOT 3.4
#define MAX_PHRASES      600

struct ranker {
    const struct ica_naming_input *input;
    struct ica_named_group *groups;
    struct ica_description *out;
    const struct ica_monitor *monitor;
    size_t dim;
    size_t n_done;
    struct ica_group_view view; /* of the current group */
    float *sum;                 /* of the means of it and its namesakes */
    struct ica_phrases phrases; /* those encoded so far */
    float *vectors;             /* a row for each */
    size_t budget;              /* 0 without a text encoder */
};

/* Look at a group by itself. False if SigLIP has seen none of it. */
static bool look_at(struct ranker *self, size_t c)
{
    const struct ica_scored_rows *rows = &self->input->scored;
    const struct ica_tested_members *tested = self->groups[c].members;
    struct ica_group_view *view = &self->view;
    view->group = &self->groups[c];
    view->n_members = 0;
    for (size_t m = 0; m < tested->n; m++) {
        const float *embedding = rows->siglip[tested->scores[m] - rows->scores];
        view->n_members += embedding && tested->scores[m]->n > 0 &&
                           ica_unit_length(embedding, self->dim, view->members[view->n_members]);
    }
    memset(view->mean, 0, self->dim * sizeof *view->mean);
    for (size_t m = 0; m < view->n_members; m++) {
        for (size_t k = 0; k < self->dim; k++) {
            view->mean[k] += view->members[m][k] / (float)view->n_members;
        }
    }
    memcpy(view->others, view->mean, self->dim * sizeof *view->mean);
    view->has_namesakes = false;
    view->can_encode = self->phrases.n < self->budget;
    return view->n_members > 0;
}

static enum ica_status step(struct ranker *self, struct ica_error *err)
{
    size_t n = self->input->clustering->n_clusters;
    self->n_done += self->n_done + 1 < n;
    return ica_monitor_step(self->monitor, ICA_STAGE_DESCRIBING, self->n_done, n)
               ? ICA_OK
               : ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
}

/* ---- Encode ---- */

/* Point `rows` to the embeddings of the texts. If the text encoder fails, they are all NULL. */
static enum ica_status encode(struct ranker *self, const char *const texts[], size_t n,
                              const float *rows[], struct ica_error *err)
{
    struct ica_phrases *phrases = &self->phrases;
    size_t first = phrases->n;
    for (size_t i = 0; i < n; i++) {
        size_t length = ica_text_cut(texts[i], ICA_MAX_PHRASE_BYTES);
        size_t row = 0;
        while (row < phrases->n &&
               strncmp(phrases->texts[row], texts[i], ICA_MAX_PHRASE_BYTES) != 0) {
            row++;
        }
        if (row == phrases->n && ica_phrases_add(phrases, texts[i], length, err)) {
            return ica_error_nomem(err, "the phrases");
        }
        rows[i] = self->vectors + row * self->dim;
    }
    const struct ica_phrase_source *source = &self->input->scored.phrases;
    const struct ica_phrases added = {phrases->n - first, .texts = phrases->texts + first};
    struct ica_error failure = {0};
    if (added.n > 0 &&
        source->embed(source->context, &added, self->vectors + first * self->dim, &failure)) {
        ica_log(ICA_LOG_WARNING, "words", "Descriptions have fewer details: %s", failure.text);
        memset(rows, 0, n * sizeof *rows);
        self->budget = 0;
    }
    return ICA_OK;
}

/* tools/training/fit_details.py reads these lines. */
static void log_proposal(const struct ranker *self, const char *phrase,
                         const struct ica_proposal *one)
{
    ica_log(ICA_LOG_DEBUG, "details", "%td | %s | %d | %.2f | %.2f | %.2f %.2f %.2f %.2f %.0f",
            self->view.group - self->groups, phrase, one->is_encoded, one->chance, one->share,
            one->features[0], one->features[1], one->features[2], one->features[3],
            one->features[4]);
}

/* Weigh the proposals again, by their own phrases. The group's words so far follow those. */
static enum ica_status encode_and_weigh(struct ranker *self, struct ica_proposal proposals[],
                                        const char *const texts[], size_t n, struct ica_error *err)
{
    const float *rows[ICA_MAX_PROPOSALS + 1] = {0};
    enum ica_status status = encode(self, texts, n + 1, rows, err);
    for (size_t i = 0; i < n && rows[n] && !status; i++) {
        if (proposals[i].embedding) {
            log_proposal(self, texts[i], &proposals[i]);
        }
        proposals[i].embedding = rows[i];
        proposals[i].bare = rows[n];
        proposals[i].is_encoded = true;
        ica_proposal_weigh(&self->view, &proposals[i]);
        log_proposal(self, texts[i], &proposals[i]);
    }
    return status;
}

/* ---- Details ---- */

static enum ica_status add_best(struct ranker *self, size_t c, struct ica_error *err)
{
    const struct ica_scored_rows *names = &self->input->scored;
    struct ica_named_group *group = &self->groups[c];
    struct ica_group_view *view = &self->view;
    struct ica_proposal proposals[ICA_MAX_PROPOSALS + ICA_MAX_CANDIDATES];
    char phrases[ICA_MAX_PROPOSALS][ICA_MAX_DESCRIPTION];
    const char *texts[ICA_MAX_PROPOSALS + 1];
    ica_draft_write(names, ICA_LANGUAGE_EN, group->draft, view->words, sizeof view->words);
    size_t n = ica_details_propose(view, proposals);
    for (size_t i = 0; i < n; i++) {
        ica_draft_write(names, ICA_LANGUAGE_EN, proposals[i].draft, phrases[i], sizeof *phrases);
        texts[i] = phrases[i];
    }
    texts[n] = view->words;
    enum ica_status status =
        n > 0 && view->can_encode ? encode_and_weigh(self, proposals, texts, n, err) : ICA_OK;
    n += ica_narrower_names_propose(view, proposals + n);
    const struct ica_proposal *best = NULL;
    for (size_t i = 0; i < n; i++) {
        best = proposals[i].worth > (best ? best->worth : 0) ? &proposals[i] : best;
    }
    if (best && !status) {
        struct ica_description *out = &self->out[c];
        group->draft = best->draft;
        ica_draft_write(names, self->input->language, group->draft, out->text, sizeof out->text);
    }
    return status;
}

static bool takes_detail(const struct ica_name_tree *tree, const struct ica_named_group *group)
{
    const struct ica_draft *draft = &group->draft;
    return (!group->is_fixed || group->is_labelled) && !draft->is_blank &&
           draft->second == ICA_NO_NAME &&
           (draft->name < tree->n_names || draft->name == ICA_NO_NAME) &&
           draft->n_details + (draft->colour != ICA_NO_COLOUR) < ICA_MAX_DETAILS;
}

/* The groups that have one text. */
struct namesakes {
    const size_t *groups;
    size_t n;
    size_t n_images;
};

static enum ica_status describe_namesakes(struct ranker *self, struct namesakes same,
                                          struct ica_error *err)
{
    struct ica_group_view *view = &self->view;
    size_t n_seen = 0;
    memset(self->sum, 0, self->dim * sizeof *self->sum);
    for (size_t i = 0; i < same.n; i++) {
        n_seen += look_at(self, same.groups[i]);
        for (size_t k = 0; k < self->dim; k++) {
            self->sum[k] += view->mean[k];
        }
    }
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < same.n && !status; i++) {
        size_t c = same.groups[i];
        bool is_lone_photo = n_seen < 2 && self->groups[c].draft.is_single;
        if (is_lone_photo || !takes_detail(view->tree, &self->groups[c]) || !look_at(self, c)) {
            continue;
        }
        view->has_namesakes = n_seen > 1;
        for (size_t k = 0; k < self->dim && view->has_namesakes; k++) {
            view->others[k] = (self->sum[k] - view->mean[k]) / (float)(n_seen - 1);
        }
        status = step(self, err);
        status = status ? status : add_best(self, c, err);
    }
    return status;
}

static int by_text(const void *context, size_t a, size_t b)
{
    const struct ica_description *out = context;
    return strcmp(out[a].text, out[b].text);
}

/* The largest namesakes get the budget first, and lone groups last. */
static int by_need(const void *left, const void *right)
{
    const struct namesakes *a = left;
    const struct namesakes *b = right;
    return (a->n > 1) != (b->n > 1)     ? (b->n > 1) - (a->n > 1)
           : a->n_images != b->n_images ? (a->n_images < b->n_images) - (a->n_images > b->n_images)
                                        : (*a->groups > *b->groups) - (*a->groups < *b->groups);
}

/* Try one more detail wherever at least `least` groups have one text. */
static enum ica_status take_turn(struct ranker *self, size_t least, struct ica_scratch *scratch,
                                 struct ica_error *err)
{
    const struct ica_clustering *clustering = self->input->clustering;
    const size_t *order = ica_index_order(clustering->n_clusters, by_text, self->out, scratch);
    struct namesakes *sets = ica_scratch_array(scratch, clustering->n_clusters, sizeof *sets);
    if (scratch->failed) {
        return ica_error_nomem(err, "the descriptions");
    }
    size_t n = 0;
    for (size_t i = 0; i < clustering->n_clusters; i++) {
        if (i == 0 || by_text(self->out, order[i - 1], order[i]) != 0) {
            sets[n++].groups = order + i;
        }
        sets[n - 1].n++;
        sets[n - 1].n_images += clustering->clusters[order[i]].n_members;
    }
    qsort(sets, n, sizeof *sets, by_need);
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n && sets[i].n >= least && !status; i++) {
        status = describe_namesakes(self, sets[i], err);
    }
    return status;
}

/* ---- Captions ---- */

/* A caption might guess at people's age or gender, or at a diagnosis. The user's own name stays. */
static bool takes_caption(const struct ranker *self, size_t c)
{
    const struct ica_name_tree *tree = self->view.tree;
    const struct ica_named_group *group = &self->groups[c];
    const char *caption = self->input->scored.captions[c].text;
    bool takes =
        *caption && !group->shows_people && !group->is_named_by_user &&
        !(tree->uncaptioned && ica_facet_suits(tree->uncaptioned, tree, group->draft.name));
    for (size_t other = 0; other < self->input->clustering->n_clusters && takes; other++) {
        takes = strcmp(self->out[other].text, caption) != 0;
    }
    return takes;
}

static enum ica_status rank_caption(struct ranker *self, size_t c, struct ica_error *err)
{
    const struct ica_description *caption = &self->input->scored.captions[c];
    struct ica_description *out = &self->out[c];
    struct ica_proposal proposal = {0};
    enum ica_status status = step(self, err);
    if (!status && takes_caption(self, c) && look_at(self, c)) {
        const char *const texts[] = {caption->text, out->text};
        status = encode_and_weigh(self, &proposal, texts, 1, err);
    }
    if (proposal.worth > 0) {
        memcpy(out->text, caption->text, sizeof out->text);
        out->score = caption->score;
        out->is_broad = false;
        self->groups[c].is_fixed = true;
    }
    return status;
}

enum ica_status ica_details_add(const struct ica_naming_input *input,
                                struct ica_named_group groups[], const struct ica_monitor *monitor,
                                struct ica_description out[], struct ica_error *err)
{
    const struct ica_scored_rows *rows = &input->scored;
    if (!rows->scores || !rows->siglip || !rows->tree->typical_photo) {
        return ICA_OK;
    }
    struct ica_scratch scratch = {0};
    size_t dim = rows->tree->vocabulary->dim;
    size_t n_captions = rows->captions ? input->clustering->n_clusters : 0;
    size_t budget = (size_t)fmin(MAX_PHRASES, PHRASES_PER_ROOT * sqrt((double)input->features->n));
    struct ranker self = {
        input,
        groups,
        out,
        monitor,
        dim,
        .view = {rows->tree, input->language,
                 .members = ica_scratch_matrix(&scratch, ICA_MAX_TESTED_MEMBERS, dim),
                 .mean = ica_scratch_array(&scratch, dim, sizeof(float)),
                 .others = ica_scratch_array(&scratch, dim, sizeof(float))},
        .sum = ica_scratch_array(&scratch, dim, sizeof(float)),
        .budget = rows->phrases.embed ? budget : 0};
    /* The last group may exceed the budget, and captions do not count against it. */
    size_t n_rows = self.budget + ICA_MAX_PROPOSALS + 2 * n_captions;
    self.vectors = ica_scratch_array(&scratch, n_rows, dim * sizeof(float));
    enum ica_status status = take_turn(&self, 1, &scratch, err);
    status = status ? status : take_turn(&self, 2, &scratch, err);
    for (size_t c = 0; c < n_captions && self.budget > 0 && !status; c++) {
        status = rank_caption(&self, c, err);
    }
    ica_phrases_clear(&self.phrases);
    ica_scratch_clear(&scratch);
    return status;
}
