/* SPDX-License-Identifier: Apache-2.0 */
/* A small synthetic result with the edge cases of reports: names that need quoting, an undescribed
 * group, an ungrouped image, damaged files, non-finite numbers.
 */
#ifndef ICA_TESTS_SUPPORT_SAMPLE_RESULT_H
#define ICA_TESTS_SUPPORT_SAMPLE_RESULT_H

#include "domain/result.h"

/* Six images in three groups and one ungrouped, with one thumbnail. The caller clears it. */
void ica_sample_result_init(struct ica_result *result);

/* Give the clusters these themes, in order. */
void ica_sample_result_set_themes(struct ica_result *result, const char *const themes[4]);

/* Compare `size` bytes with the file `name` of tests/data. With ICA_TEST_UPDATE set the file is
 * written instead. */
void ica_assert_golden(const char *name, const void *bytes, size_t size);

#endif
