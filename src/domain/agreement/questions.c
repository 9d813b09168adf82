/* SPDX-License-Identifier: Apache-2.0 */
/* A class that nobody has confirmed comes first, with its most typical image. After that, the best
 * question is a doubtful image that resembles many other doubtful ones, because its answer settles
 * them too (information density: Settles and Craven 2008). */
#include "domain/agreement/questions.h"

#include <math.h>

#include "base/memory.h"
#include "domain/clustering/index_sort.h"
#include "domain/vectors/dot.h"

#define N_CANDIDATES   300 /* the most doubtful images, which are compared in pairs */
#define UNSORTED_DOUBT 0.3 /* for an image that fits no class */
#define TWIN_COSINE    0.6
#define ENOUGH_TO_TELL 3 /* a user who confirms this many in each of two classes wants both */

struct chooser {
    const struct ica_lesson *lesson;
    const struct ica_guess *guesses;
    struct ica_questions out;
    float **means;   /* per class; centred and of length 1 */
    double *lengths; /* per class: the sum of its members' cosines to the mean */
    double *keys;    /* the sort key of each row */
    size_t *order;
    struct ica_scratch *memory;
};

static bool is_confirmed(const struct chooser *self, size_t row)
{
    return self->lesson->sources[row] != ICA_LABEL_DRAFTED;
}

/* Order the rows by ascending key, and count the finite keys. */
static size_t sort_rows(const struct chooser *self)
{
    size_t n = 0;
    for (size_t row = 0; row < self->lesson->n; row++) {
        self->order[n] = row;
        n += isfinite(self->keys[row]) != 0;
    }
    self->memory->failed |= !ica_index_sort(self->order, n, ica_index_by_double, self->keys);
    return n;
}

static void survey_classes(struct chooser *self)
{
    const struct ica_lesson *lesson = self->lesson;
    for (size_t row = 0; row < lesson->n; row++) {
        int32_t label = self->guesses[row].label;
        for (size_t k = 0; label != ICA_NONE_OF_THESE && k < lesson->dim; k++) {
            self->means[label][k] += lesson->directions[row][k];
        }
    }
    for (size_t c = 0; c < lesson->n_classes; c++) {
        self->lengths[c] = sqrt(ica_dot(self->means[c], self->means[c], lesson->dim));
        (void)ica_unit_length(self->means[c], lesson->dim, self->means[c]);
    }
    for (size_t row = 0; row < lesson->n; row++) {
        int32_t label = self->guesses[row].label;
        self->keys[row] = label == ICA_NONE_OF_THESE ? HUGE_VAL
                                                     : -2 * is_confirmed(self, row) -
                                                           ica_dot(lesson->directions[row],
                                                                   self->means[label], lesson->dim);
    }
    for (size_t i = 0, n = sort_rows(self); i < n; i++) {
        size_t row = self->order[i];
        struct ica_class_survey *class = &self->out.classes[self->guesses[row].label];
        if (class->size < ICA_CLASS_EXAMPLES) {
            class->examples[class->size] = row;
        }
        class->size++;
        class->n_confirmed += is_confirmed(self, row);
        self->out.n_errors += is_confirmed(self, row) ? 0 : 1 - (double)self->guesses[row].chance;
    }
}

static void count_tests(struct chooser *self)
{
    const struct ica_lesson *lesson = self->lesson;
    for (size_t row = 0; row < lesson->n; row++) {
        int32_t c = self->guesses[row].label;
        if (c != ICA_NONE_OF_THESE && is_confirmed(self, row)) {
            double usual = self->lengths[c] / (double)self->out.classes[c].size;
            self->out.n_tests +=
                lesson->sources[row] == ICA_LABEL_CORRECTED ||
                ica_dot(lesson->directions[row], self->means[c], lesson->dim) < usual;
        }
    }
}

static void find_twin(const struct chooser *self, size_t c)
{
    struct ica_class_survey *class = &self->out.classes[c];
    class->twin = ICA_NONE_OF_THESE;
    class->likeness = TWIN_COSINE;
    for (size_t other = 0; other < self->lesson->n_classes; other++) {
        double cosine = ica_dot(self->means[c], self->means[other], self->lesson->dim);
        size_t n_confirmed = ica_size_min(class->n_confirmed, self->out.classes[other].n_confirmed);
        if (other != c && cosine > class->likeness && n_confirmed < ENOUGH_TO_TELL) {
            class->twin = (int32_t)other;
            class->likeness = cosine;
        }
    }
}

/* Ask about the first `n` sorted rows, whose keys are their negated doubts. */
static void ask_densest(struct chooser *self, size_t n, size_t limit)
{
    const float *vectors[N_CANDIDATES] = {0};
    double *links = ica_scratch_array(self->memory, n * n, sizeof *links);
    double doubts[N_CANDIDATES] = {0};
    bool is_asked[N_CANDIDATES] = {0};
    if (self->memory->failed) {
        return;
    }
    for (size_t i = 0; i < n; i++) {
        vectors[i] = self->lesson->directions[self->order[i]];
        doubts[i] = -self->keys[self->order[i]];
    }
    ica_dot_block(vectors, n, vectors, n, self->lesson->dim, links);
    for (size_t i = 0; i < n * n; i++) {
        links[i] = links[i] > 0 ? fmin(links[i] * links[i], 1) : 0;
    }
    for (size_t round = 0; round < n && self->out.n_rows < limit; round++) {
        size_t best = 0;
        double most = -1;
        for (size_t i = 0; i < n; i++) {
            double gain = 0;
            for (size_t k = 0; k < n; k++) {
                gain += doubts[i] * links[i * n + k] * doubts[k];
            }
            if (!is_asked[i] && gain > most) {
                best = i;
                most = gain;
            }
        }
        is_asked[best] = true;
        self->out.rows[self->out.n_rows++] = self->order[best];
        for (size_t k = 0; k < n; k++) { /* its answer will settle those that resemble it */
            doubts[k] *= 1 - links[best * n + k];
        }
    }
}

static void ask_in_order(struct chooser *self, size_t first, size_t end, size_t limit)
{
    for (size_t i = first; i < end && self->out.n_rows < limit; i++) {
        self->out.rows[self->out.n_rows++] = self->order[i];
    }
}

/* The size of the unconfirmed class whose most typical image this is; else 0. */
static size_t stands_for(const struct chooser *self, size_t row)
{
    int32_t label = self->guesses[row].label;
    return label != ICA_NONE_OF_THESE && !is_confirmed(self, row) &&
                   self->out.classes[label].examples[0] == row
               ? self->out.classes[label].size
               : 0;
}

static void ask_most_useful(struct chooser *self, size_t limit)
{
    for (size_t row = 0; row < self->lesson->n; row++) {
        self->keys[row] = stands_for(self, row) ? -(double)stands_for(self, row) : HUGE_VAL;
    }
    ask_in_order(self, 0, sort_rows(self), limit);
    for (size_t row = 0; row < self->lesson->n; row++) {
        const struct ica_guess *guess = &self->guesses[row];
        self->keys[row] = is_confirmed(self, row) || stands_for(self, row) ? HUGE_VAL
                          : guess->label == ICA_NONE_OF_THESE ? -UNSORTED_DOUBT
                                                              : (double)guess->chance - 1;
    }
    size_t n = sort_rows(self);
    ask_densest(self, ica_size_min(n, N_CANDIDATES), limit);
    ask_in_order(self, N_CANDIDATES, n, limit);
}

struct ica_questions ica_questions_choose(const struct ica_lesson *lesson,
                                          const struct ica_guess guesses[], int32_t only,
                                          size_t limit, struct ica_scratch *memory)
{
    struct chooser self = {lesson, guesses, .memory = memory};
    self.out.classes = ica_scratch_array(memory, lesson->n_classes, sizeof *self.out.classes);
    self.out.rows = ica_scratch_array(memory, limit, sizeof *self.out.rows);
    self.means = ica_scratch_matrix(memory, lesson->n_classes, lesson->dim);
    self.lengths = ica_scratch_array(memory, lesson->n_classes, sizeof *self.lengths);
    self.keys = ica_scratch_array(memory, lesson->n, sizeof *self.keys);
    self.order = ica_scratch_array(memory, lesson->n, sizeof *self.order);
    if (memory->failed) {
        return self.out;
    }
    survey_classes(&self);
    count_tests(&self);
    for (size_t c = 0; c < lesson->n_classes; c++) {
        find_twin(&self, c);
    }
    if (only == ICA_NONE_OF_THESE) {
        ask_most_useful(&self, limit);
        return self.out;
    }
    for (size_t row = 0; row < lesson->n; row++) {
        bool is_wanted = guesses[row].label == only && !is_confirmed(&self, row);
        self.keys[row] = is_wanted ? -(double)guesses[row].chance : HUGE_VAL;
    }
    ask_in_order(&self, 0, sort_rows(&self), limit);
    return self.out;
}
