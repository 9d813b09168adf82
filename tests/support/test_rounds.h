/* SPDX-License-Identifier: Apache-2.0 */
/* Sanitizers make arithmetic up to fifty times slower. A quarter of a test's rounds is enough to
 * reach the errors that they detect. */
#ifndef ICA_TESTS_SUPPORT_TEST_ROUNDS_H
#define ICA_TESTS_SUPPORT_TEST_ROUNDS_H

#include <stddef.h>

#ifdef ICA_TEST_SANITIZED
static const bool test_sanitized = true;
#else
static const bool test_sanitized = false;
#endif

/* How many of `n` rounds to do. */
static inline size_t test_rounds(size_t n)
{
    return test_sanitized ? (n + 3) / 4 : n;
}

#endif
