/* SPDX-License-Identifier: Apache-2.0 */
/* The Cholesky factorisation, bit-identical on every processor. */
#ifndef ICA_DOMAIN_VECTORS_CHOLESKY_H
#define ICA_DOMAIN_VECTORS_CHOLESKY_H

#include <stddef.h>

#define ICA_CHOLESKY_BAND 16 /* rows that are factorised together */

/* Replace the lower triangle of the symmetric n x n `matrix` with L, where L L' is the matrix with
 * `ridge` added to its diagonal. No squared pivot falls below `ridge`, so a positive one always
 * succeeds; else false if the matrix is not positive definite. `band` is working memory for
 * n x ICA_CHOLESKY_BAND numbers. */
bool ica_cholesky(double matrix[], size_t n, double ridge, double band[]);

#endif
