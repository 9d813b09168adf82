/* SPDX-License-Identifier: Apache-2.0 */
#include "support/json/dataset_json.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "support/json/listing_rows.h"

static int compare_paths(const void *a, const void *b)
{
    return strcmp((*(const struct ica_sample *const *)a)->image->path,
                  (*(const struct ica_sample *const *)b)->image->path);
}

static int compare_sets(const void *a, const void *b)
{
    size_t left = (*(const struct ica_sample *const *)a)->duplicate_set;
    size_t right = (*(const struct ica_sample *const *)b)->duplicate_set;
    return left == right ? compare_paths(a, b) : (left > right) - (left < right);
}

static json_t *text_or_null(const char *text)
{
    return ica_listing_text(*text ? text : NULL);
}

static json_t *sample_json(const struct ica_sample *sample)
{
    json_t *set =
        sample->duplicate_set ? json_integer((json_int_t)sample->duplicate_set) : json_null();
    return json_pack("{s:I, s:o, s:o, s:o, s:o, s:s, s:o, s:s?}",            //
                     "image", (json_int_t)sample->image->number,             //
                     "path", ica_listing_text(sample->image->path),          //
                     "split", text_or_null(sample->split),                   //
                     "label", text_or_null(sample->label),                   //
                     "original_label", text_or_null(sample->original_label), //
                     "status", ica_sample_status(sample),                    //
                     "duplicate_set", set, "target", sample->target);
}

json_t *ica_json_samples(const struct ica_dataset *dataset, const struct ica_dataset_query *query)
{
    const struct ica_sample **selected = ica_array_new(dataset->n, sizeof *selected);
    size_t n = 0;
    if (!selected) {
        return NULL;
    }
    for (size_t i = 0; i < dataset->n; i++) {
        if (ica_sample_is_selected(&dataset->samples[i], query)) {
            selected[n++] = &dataset->samples[i];
        }
    }
    qsort(selected, n, sizeof *selected,
          query->rows == ICA_ROWS_LEAKS ? compare_sets : compare_paths);
    json_t *rows = json_array();
    for (size_t i = 0; i < n; i++) {
        ica_listing_add(&rows, sample_json(selected[i]));
    }
    free(selected);
    return rows;
}
