/* SPDX-License-Identifier: Apache-2.0 */
/* The dates and albums of a real library (tests/data/libraries/README.md) as a camera roll. */
#ifndef ICA_TESTS_SUPPORT_TEST_LIBRARY_H
#define ICA_TESTS_SUPPORT_TEST_LIBRARY_H

#include "base/scratch.h"
#include "support/test_roll.h"

#define TEST_LIBRARY_DIM 64 /* the embeddings are random, so content says nothing */

/* The events are the albums. Without folders, undated photos are left out. The arrays live in
 * `memory`. Aborts if the file cannot be read. */
struct test_roll test_library_read(const char *path, bool with_folders, struct ica_scratch *memory);

#endif
