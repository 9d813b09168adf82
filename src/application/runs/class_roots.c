/* SPDX-License-Identifier: Apache-2.0 */
#include "application/runs/class_roots.h"

#include <math.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/temporary_file.h"

static size_t count(const struct ica_run_features *features)
{
    return features->view.n * features->view.n_classes;
}

int ica_class_roots_begin(struct ica_run_features *features)
{
    const char *folder;
    size_t n = count(features);
    int file = features->view.n > ICA_SMALL_RUN && n > 0 ? ica_temporary_file_open(&folder) : 0;
    if (file <= 0) {
        return 0;
    }
    if (ica_file_write_all(file, features->probabilities, n * sizeof(float), NULL)) {
        (void)close(file);
        return 0;
    }
    for (size_t i = 0; i < n; i++) {
        features->probabilities[i] = sqrtf(features->probabilities[i]);
    }
    features->view.class_roots = features->probabilities;
    return file;
}

static bool read_all(int file, float *numbers, size_t size)
{
    size_t done = 0;
    for (ssize_t n = 1; n > 0 && done<size; done += n> 0 ? (size_t)n : 0) {
        n = pread(file, (char *)numbers + done, size - done, (off_t)done);
    }
    return done == size;
}

void ica_class_roots_end(struct ica_run_features *features, int file)
{
    size_t n = count(features);
    if (file == 0) {
        return;
    }
    if (!read_all(file, features->probabilities, n * sizeof(float))) {
        for (size_t i = 0; i < n; i++) { /* squaring restores them, up to rounding */
            features->probabilities[i] *= features->probabilities[i];
        }
    }
    (void)close(file);
    features->view.class_roots = NULL;
}
