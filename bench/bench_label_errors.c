/* SPDX-License-Identifier: Apache-2.0 */
/* The search for wrong labels on given embeddings, for bench_label_errors.py.
 *
 *     bench_label_errors EMBEDDINGS.npy LABELS.npy
 *
 * LABELS has one column. Prints a line for each image that can be judged: its row, the suggested
 * label and the certainty. The processor time goes to stderr. */
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "base/memory.h"
#include "domain/agreement/label_errors.h"
#include "support/npy.h"

static int print_errors(const struct npy *embeddings, const struct npy *given)
{
    float *rows = npy_floats(embeddings);
    int64_t *labels = ica_array_new(given->n_rows, sizeof *labels);
    if (!rows || !labels) {
        abort();
    }
    for (size_t i = 0; i < given->n_rows; i++) {
        labels[i] = (int64_t)given->values[i];
    }
    const struct ica_features images = {
        .n = embeddings->n_rows, .dim = embeddings->n_columns, .embeddings = rows};
    struct ica_label_errors errors;
    clock_t start = clock();
    enum ica_status status = ica_label_errors_find(&images, labels, ICA_WORK_ALONE, &errors, NULL);
    (void)fprintf(stderr, "%.2f s\n", (double)(clock() - start) / CLOCKS_PER_SEC);
    for (size_t i = 0; i < errors.n; i++) {
        const struct ica_label_error *error = &errors.items[i];
        printf("%zu %lld %.17g\n", error->image, (long long)error->likely, error->certainty);
    }
    ica_label_errors_clear(&errors);
    free(labels);
    free(rows);
    return status ? 1 : 0;
}

int main(int argc, char **argv)
{
    struct npy embeddings = {0};
    struct npy labels = {0};
    int status = 2;
    if (argc == 3 && npy_read(&embeddings, argv[1]) && npy_read(&labels, argv[2]) &&
        labels.n_rows == embeddings.n_rows) {
        status = print_errors(&embeddings, &labels);
    } else {
        (void)fprintf(stderr, "usage: bench_label_errors EMBEDDINGS.npy LABELS.npy\n");
    }
    npy_clear(&embeddings);
    npy_clear(&labels);
    return status;
}
