/* SPDX-License-Identifier: Apache-2.0 */
/* Evaluates the networks that turn image measurements into a fault score. They have one hidden
 * layer, and are trained by tools/training/fit_quality.py. */
#include "domain/quality/fault_classifier.h"

#include <math.h>

static double logistic(double x)
{
    return 1 / (1 + exp(-x));
}

double ica_fault_classify(const struct ica_fault_classifier *classifier, const double features[])
{
    double output = classifier->bias;
    for (size_t h = 0; h < classifier->n_hidden; h++) {
        const double *unit = classifier->units + h * (classifier->n_features + 2);
        double sum = unit[1];
        for (size_t i = 0; i < classifier->n_features; i++) {
            sum += unit[2 + i] * features[i];
        }
        output += unit[0] * (2 * logistic(2 * sum) - 1); /* tanh */
    }
    return logistic(output);
}
