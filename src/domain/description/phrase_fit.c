/* SPDX-License-Identifier: Apache-2.0 */
/* A phrase's gain is how much better a group fits it than the words so far, and its contrast is how
 * much less the namesakes gain. It may be said if most members gain, if it is likely true, and if
 * it has contrast or is always worth saying. */
#include "domain/description/phrase_fit.h"

#include <math.h>
#include <string.h>

#include "base/log.h"
#include "base/text.h"
#include "domain/description/thresholds.h"
#include "domain/vectors/dot.h"

/* A group that has a name of its own loses less by silence than a namesake or an image does. */
#define MIN_CHANCE      0.7
#define MIN_LONE_CHANCE 0.85
#define CHANCE_CONTRAST 2.0

enum {
    SURPLUS,  /* its gain, less that of a typical photo: some words suit any image */
    DISTANCE, /* between the two phrases: an odd word moves a phrase far, and gains by chance */
    LEAD,     /* over the other details of its facet; without any, over the words so far */
    EXCESS,   /* of its contrast over that which namesakes have by chance */
    COLOUR,   /* 1 if it is the colour that the members have, by their pixels too */
};

/* A logistic regression from tools/training/fit_details.py, with the intercept last: for shipped
 * embeddings, and for encoded phrases. */
static const double weights[2][ICA_DETAIL_FEATURES + 1] = {
    {0.81, -0.99, -0.05, 0.29, 2.57, 2.14},
    {1.04, -1.04, 0.20, 0.27, 3.06, 1.53},
};

double ica_phrase_logit(const struct ica_group_view *view, const float *images, const float *text)
{
    return ICA_LOGIT_PER_COSINE * ica_dot(images, text, view->tree->vocabulary->dim);
}

static double gain_of(const struct ica_group_view *view, const float *images,
                      const struct ica_phrase_fit *fit)
{
    return ica_phrase_logit(view, images, fit->embedding) -
           ica_phrase_logit(view, images, fit->bare);
}

double ica_phrase_min_chance(const struct ica_group_view *view)
{
    return view->has_namesakes || view->group->draft.is_single ? MIN_CHANCE : MIN_LONE_CHANCE;
}

const char *ica_detail_after_colour(const struct ica_name_tree *tree,
                                    const struct ica_detail *detail, size_t colour)
{
    const char *word = tree->wordings[ICA_LANGUAGE_EN].colours[colour].masculine;
    const char *english = detail->patterns[ICA_LANGUAGE_EN];
    return strncmp(english, word, strlen(word)) == 0 ? english + strlen(word) : NULL;
}

static bool is_their_colour(const struct ica_group_view *view, const struct ica_detail *detail)
{
    size_t colour = view->group->colour;
    const char *rest = detail && colour != ICA_NO_COLOUR
                           ? ica_detail_after_colour(view->tree, detail, colour)
                           : NULL;
    return rest && strcmp(rest, " _") == 0;
}

double ica_phrase_measure(const struct ica_group_view *view, struct ica_phrase_fit *fit,
                          bool is_encoded)
{
    double gain = gain_of(view, view->mean, fit);
    double cosine = ica_dot(fit->embedding, fit->bare, view->tree->vocabulary->dim);
    fit->features[SURPLUS] = gain - gain_of(view, view->tree->typical_photo, fit);
    fit->features[DISTANCE] = 10 * sqrt(fmax(0, 2 - 2 * cosine));
    fit->features[LEAD] = fit->detail && fit->detail->embedding ? fit->lead : gain;
    fit->contrast = gain - gain_of(view, view->others, fit);
    fit->features[EXCESS] = fmax(0, fit->contrast - CHANCE_CONTRAST);
    fit->features[COLOUR] = is_their_colour(view, fit->detail);
    double odds = weights[is_encoded][ICA_DETAIL_FEATURES];
    for (size_t i = 0; i < ICA_DETAIL_FEATURES; i++) {
        odds += weights[is_encoded][i] * fit->features[i];
    }
    return 1 / (1 + exp(-odds));
}

/* Damage or decay is not claimed on shipped embeddings alone, which confuse them with looks. */
void ica_phrase_decide(const struct ica_group_view *view, struct ica_phrase_fit *fit)
{
    const struct ica_facet *facet = fit->detail ? fit->detail->facet : NULL;
    size_t n_better = 0;
    for (size_t m = 0; m < view->n_members; m++) {
        n_better += gain_of(view, view->members[m], fit) > 0 || fit->features[COLOUR] > 0;
    }
    fit->share = (double)n_better / (double)view->n_members;
    bool is_telling =
        !view->has_namesakes || fit->contrast >= ICA_CLEAR_LEAD || (facet && facet->is_always_said);
    bool is_true = 2 * fit->share > 1 && fit->chance >= ica_phrase_min_chance(view) &&
                   (fit->is_encoded || !facet || !facet->is_state);
    double log_odds = log(fit->chance) - log1p(-fit->chance);
    fit->worth = is_telling && is_true ? log_odds + fmax(0, fit->contrast) : 0;
}

void ica_phrase_weigh(const struct ica_group_view *view, struct ica_phrase_fit *fit)
{
    fit->chance = ica_phrase_measure(view, fit, fit->is_encoded);
    ica_phrase_decide(view, fit);
}

bool ica_phrase_beats_names(const struct ica_group_view *view, const float *embedding)
{
    bool beats = true;
    for (size_t i = 0; i < view->group->n_candidates; i++) {
        uint16_t name = view->group->candidates[i].name;
        const float *other = name < view->tree->n_names ? view->tree->names[name].embedding : NULL;
        beats &= !other || ica_phrase_logit(view, view->mean, embedding) >
                               ica_phrase_logit(view, view->mean, other);
    }
    return beats;
}

/* ---- The judge ---- */

bool ica_phrase_judge_has_embeddings(const struct ica_naming_input *input)
{
    return input->scored.scores && input->scored.siglip && input->scored.tree->typical_photo;
}

bool ica_phrase_judge_can_encode(const struct ica_naming_input *input)
{
    return ica_phrase_judge_has_embeddings(input) && input->scored.phrases.embed;
}

struct ica_phrase_judge ica_phrase_judge_new(struct ica_naming *naming, size_t max_phrases)
{
    const struct ica_name_tree *tree = naming->input->scored.tree;
    struct ica_scratch *scratch = &naming->scratch;
    size_t dim = tree->vocabulary->dim;
    return (struct ica_phrase_judge){
        .naming = naming,
        .view = {.tree = tree,
                 .language = naming->input->language,
                 .members = ica_scratch_matrix(scratch, ICA_SAMPLE_SIZE, dim),
                 .mean = ica_scratch_array(scratch, dim, sizeof(float)),
                 .others = ica_scratch_array(scratch, dim, sizeof(float))},
        .vectors = ica_scratch_array(scratch, max_phrases, dim * sizeof(float)),
    };
}

bool ica_phrase_judge_look_at(struct ica_phrase_judge *self, const struct ica_named_group *group)
{
    const struct ica_scored_rows *rows = &self->naming->input->scored;
    const struct ica_tested_members *tested = group->members;
    struct ica_group_view *view = &self->view;
    size_t dim = view->tree->vocabulary->dim;
    view->group = group;
    view->n_members = 0;
    for (size_t m = 0; m < tested->n; m++) {
        const float *embedding = rows->siglip[tested->scores[m] - rows->scores];
        view->n_members += embedding && tested->scores[m]->n > 0 &&
                           ica_unit_length(embedding, dim, view->members[view->n_members]);
    }
    memset(view->mean, 0, dim * sizeof *view->mean);
    for (size_t m = 0; m < view->n_members; m++) {
        for (size_t k = 0; k < dim; k++) {
            view->mean[k] += view->members[m][k] / (float)view->n_members;
        }
    }
    memcpy(view->others, view->mean, dim * sizeof *view->mean);
    view->has_namesakes = false;
    return view->n_members > 0;
}

/* Point `rows` to the embeddings of the texts. If the text encoder fails, they are all NULL. */
static enum ica_status encode(struct ica_phrase_judge *self, const char *const texts[], size_t n,
                              const float *rows[], struct ica_error *err)
{
    struct ica_phrases *phrases = &self->phrases;
    size_t dim = self->view.tree->vocabulary->dim;
    size_t first = phrases->n;
    for (size_t i = 0; i < n; i++) {
        size_t length = ica_text_cut(texts[i], ICA_MAX_NAME - 1);
        size_t row = 0;
        while (row < phrases->n && strncmp(phrases->texts[row], texts[i], ICA_MAX_NAME - 1) != 0) {
            row++;
        }
        if (row == phrases->n && ica_phrases_add(phrases, texts[i], length, err)) {
            return ica_error_nomem(err, "the phrases");
        }
        rows[i] = self->vectors + row * dim;
    }
    const struct ica_phrase_source *source = &self->naming->input->scored.phrases;
    const struct ica_phrases added = {phrases->n - first, .texts = phrases->texts + first};
    struct ica_error failure = {0};
    if (added.n > 0 &&
        source->embed(source->context, &added, self->vectors + first * dim, &failure)) {
        ica_log(ICA_LOG_WARNING, "words", "Descriptions have fewer details: %s", failure.text);
        memset(rows, 0, n * sizeof *rows);
        self->has_failed = true;
    }
    return ICA_OK;
}

/* tools/training/fit_details.py reads these lines. */
static void log_fit(const struct ica_phrase_judge *self, const char *phrase,
                    const struct ica_phrase_fit *fit)
{
    ica_log(ICA_LOG_DEBUG, "details", "%td | %s | %d | %.2f | %.2f | %.2f %.2f %.2f %.2f %.0f",
            self->view.group - self->naming->groups, phrase, fit->is_encoded, fit->chance,
            fit->share, fit->features[0], fit->features[1], fit->features[2], fit->features[3],
            fit->features[4]);
}

enum ica_status ica_phrase_judge_encode(struct ica_phrase_judge *self, struct ica_phrase_fit fits[],
                                        const char *const texts[], size_t n, struct ica_error *err)
{
    const float *rows[ICA_MAX_JUDGED_PHRASES + 1] = {0};
    enum ica_status status = self->has_failed ? ICA_OK : encode(self, texts, n + 1, rows, err);
    for (size_t i = 0; i < n && rows[n] && !status; i++) {
        if (fits[i].embedding) {
            log_fit(self, texts[i], &fits[i]);
        }
        fits[i].embedding = rows[i];
        fits[i].bare = rows[n];
        fits[i].is_encoded = true;
        ica_phrase_weigh(&self->view, &fits[i]);
        log_fit(self, texts[i], &fits[i]);
    }
    return status;
}

void ica_phrase_judge_clear(struct ica_phrase_judge *self)
{
    ica_phrases_clear(&self->phrases);
}
