/* SPDX-License-Identifier: Apache-2.0 */
/* Ridge regression through whitening. Let z be the centred rows, multiplied by the inverse of the
 * Cholesky factor. Row j then adds h(i, j) = 1/n + z_i . z_j to the score of its class at row i. To
 * leave row i out, drop its own term and divide by 1 - h(i, i). */
#include "domain/agreement/ridge.h"

#include <float.h>
#include <math.h>
#include <string.h>

#include "base/memory.h"
#include "domain/clustering/cancellation.h"
#include "domain/vectors/cholesky.h"
#include "domain/vectors/dot.h"

#define CHUNK   512 /* rows that are added to the scatter matrix at a time */
#define PADDING 16  /* keeps the lines of a transposed chunk out of the same cache sets */
#define STRIP   16
#define BATCH   ICA_RIDGE_BATCH

struct fit {
    struct ica_ridge *ridge;
    float *centred;  /* one row */
    float **columns; /* dim x CHUNK: the current chunk, transposed */
    size_t n_rows;   /* how many rows the current chunk has */
    double *scatter; /* dim x dim, lower triangle */
    double *sums;    /* n_classes x dim */
};

static void centre(const struct ica_ridge *ridge, size_t row, float *out)
{
    (void)ica_unit_length(ridge->rows[row], ridge->dim, out);
    for (size_t k = 0; k < ridge->dim; k++) {
        out[k] = (float)((double)out[k] - ridge->mean[k]);
    }
}

/* What each row adds to the intercept of its class. */
static double share_of(const struct ica_ridge *ridge)
{
    return ridge->is_centred ? 0 : 1 / (double)ridge->n;
}

/* Forward substitution, in place, of up to BATCH rows. It takes STRIP lines at a time, so that most
 * of the work is a product of matrices. */
static void whiten(const struct ica_ridge *ridge, float *const rows[], size_t n)
{
    for (size_t top = 0; top < ridge->dim; top += STRIP) {
        size_t height = ica_size_min(STRIP, ridge->dim - top);
        const float *lines[STRIP] = {0};
        double known[BATCH * STRIP];
        for (size_t k = 0; k < height; k++) {
            lines[k] = ridge->factor + (top + k) * ridge->dim;
        }
        ica_dot_block_fast((const float *const *)rows, n, lines, height, top, known);
        for (size_t k = 0; k < height; k++) {
            for (size_t i = 0; i < n; i++) {
                float rest = rows[i][top + k] - (float)known[i * height + k];
                for (size_t j = top; j < top + k; j++) {
                    rest -= rows[i][j] * lines[k][j];
                }
                rows[i][top + k] = rest / lines[k][top + k];
            }
        }
    }
}

/* Add the chunk to one band of BATCH lines of the scatter matrix. */
static void add_band(void *context, size_t band)
{
    const struct fit *fit = context;
    const float *const *columns = (const float *const *)fit->columns;
    size_t dim = fit->ridge->dim;
    size_t top = band * BATCH;
    size_t height = ica_size_min(BATCH, dim - top);
    for (size_t left = 0; left <= top; left += BATCH) {
        size_t width = ica_size_min(BATCH, dim - left);
        double tile[BATCH * BATCH];
        ica_dot_block_fast(columns + top, height, columns + left, width, fit->n_rows, tile);
        for (size_t i = 0; i < height * width; i++) {
            fit->scatter[(top + i / width) * dim + left + i % width] += tile[i];
        }
    }
}

static void add_chunk(struct fit *fit, size_t first, struct ica_parallel *parallel)
{
    struct ica_ridge *ridge = fit->ridge;
    fit->n_rows = ica_size_min(CHUNK, ridge->n - first);
    for (size_t i = 0; i < fit->n_rows; i++) {
        size_t c = ridge->classes[first + i];
        centre(ridge, first + i, fit->centred);
        ica_add_scaled(fit->sums + c * ridge->dim, fit->centred, 1, ridge->dim);
        ridge->sizes[c]++;
        for (size_t k = 0; k < ridge->dim; k++) {
            fit->columns[k][i] = fit->centred[k];
        }
    }
    ica_parallel_run(parallel, (ridge->dim + BATCH - 1) / BATCH, add_band, fit);
}

static void factorise(struct ica_ridge *ridge, double *scatter, double *band)
{
    size_t dim = ridge->dim;
    double penalty = (double)FLT_EPSILON; /* all rows may be the same */
    for (size_t k = 0; k < dim; k++) {
        penalty += ridge->penalty * scatter[k * dim + k] / (double)ridge->n;
    }
    (void)ica_cholesky(scatter, dim, penalty, band);
    for (size_t i = 0; i < dim; i++) {
        for (size_t k = 0; k <= i; k++) {
            ridge->factor[i * dim + k] = (float)scatter[i * dim + k];
        }
    }
}

static void whiten_sums(void *context, size_t batch)
{
    const struct fit *fit = context;
    const struct ica_ridge *ridge = fit->ridge;
    size_t first = batch * BATCH;
    size_t n = ica_size_min(BATCH, ridge->n_classes - first);
    for (size_t c = first; c < first + n; c++) {
        for (size_t k = 0; k < ridge->dim; k++) {
            ridge->sums[c][k] = (float)fit->sums[c * ridge->dim + k];
        }
    }
    whiten(ridge, ridge->sums + first, n);
}

enum ica_status ica_ridge_fit(struct ica_ridge *ridge, struct ica_work work,
                              struct ica_scratch *memory, struct ica_error *err)
{
    size_t dim = ridge->dim;
    struct fit fit = {
        .ridge = ridge,
        .centred = ica_scratch_array(memory, dim, sizeof *fit.centred),
        .columns = ica_scratch_matrix(memory, dim, CHUNK + PADDING),
        .scatter = ica_scratch_array(memory, dim, dim * sizeof *fit.scatter),
        .sums = ica_scratch_array(memory, ridge->n_classes, dim * sizeof *fit.sums),
    };
    double *band = ica_scratch_array(memory, dim, ICA_CHOLESKY_BAND * sizeof *band);
    ridge->mean = ica_scratch_array(memory, dim, sizeof *ridge->mean);
    ridge->factor = ica_scratch_array(memory, dim, dim * sizeof *ridge->factor);
    ridge->sums = ica_scratch_matrix(memory, ridge->n_classes, dim);
    ridge->sizes = ica_scratch_array(memory, ridge->n_classes, sizeof *ridge->sizes);
    if (memory->failed) {
        return ica_error_nomem(err, "a classifier");
    }
    for (size_t i = 0; i < ridge->n && !ridge->is_centred; i++) {
        (void)ica_unit_length(ridge->rows[i], dim, fit.centred);
        ica_add_scaled(ridge->mean, fit.centred, 1 / (double)ridge->n, dim);
    }
    for (size_t first = 0; first < ridge->n; first += CHUNK) {
        enum ica_status status = ica_clustering_look(work.monitor, first, 2 * ridge->n, err);
        if (status) {
            return status;
        }
        add_chunk(&fit, first, work.parallel);
    }
    factorise(ridge, fit.scatter, band);
    ica_parallel_run(work.parallel, (ridge->n_classes + BATCH - 1) / BATCH, whiten_sums, &fit);
    return ICA_OK;
}

void ica_ridge_score(const struct ica_ridge *ridge, size_t first, size_t n, float *buffer,
                     double *scores)
{
    float *rows[BATCH] = {0};
    for (size_t i = 0; i < n; i++) {
        rows[i] = buffer + i * ridge->dim;
        centre(ridge, first + i, rows[i]);
    }
    whiten(ridge, rows, n);
    ica_dot_block_fast((const float *const *)rows, n, (const float *const *)ridge->sums,
                       ridge->n_classes, ridge->dim, scores);
    for (size_t i = 0; i < n; i++) {
        double *row = scores + i * ridge->n_classes;
        double leverage = share_of(ridge) + ica_dot(rows[i], rows[i], ridge->dim);
        row[ridge->classes[first + i]] -= leverage;
        for (size_t c = 0; c < ridge->n_classes; c++) {
            row[c] = (row[c] + (double)ridge->sizes[c] * share_of(ridge)) /
                     fmax(1 - leverage, (double)FLT_EPSILON);
        }
    }
}

double ica_ridge_weights(const struct ica_ridge *ridge, size_t c, float weights[])
{
    memcpy(weights, ridge->sums[c], ridge->dim * sizeof *weights);
    for (size_t i = ridge->dim; i-- > 0;) { /* back substitution */
        const float *line = ridge->factor + i * ridge->dim;
        float solved = weights[i] /= line[i];
        for (size_t k = 0; k < i; k++) {
            weights[k] -= solved * line[k];
        }
    }
    return (double)ridge->sizes[c] * share_of(ridge) -
           ica_dot_mixed(ridge->mean, weights, ridge->dim);
}
