/* SPDX-License-Identifier: Apache-2.0 */
/* Names and cleanup for the filters and the match kinds that a search reports. */
#include "domain/search/search_filters.h"

#include <stdlib.h>

const char *const ica_match_names[ICA_N_MATCHES] = {"confident", "unfiltered", "weak"};

const struct ica_choice ica_search_reaches[] = {{"false", ICA_REACH_CONFIDENT},
                                                {"true", ICA_REACH_ALL},
                                                {"auto", ICA_REACH_AUTO},
                                                {"fill", ICA_REACH_FILL},
                                                {0}};

const struct ica_choice ica_filter_kinds[] = {
    {"date", ICA_FILTER_DATE}, {"place", ICA_FILTER_PLACE}, {"media", ICA_FILTER_MEDIA}, {0}};

const struct ica_choice ica_media_names[] = {
    {"any", ICA_MEDIA_ANY}, {"photo", ICA_MEDIA_PHOTO}, {"video", ICA_MEDIA_VIDEO}, {0}};

void ica_search_filters_clear(struct ica_search_filters *filters)
{
    for (size_t i = 0; i < filters->n; i++) {
        free(filters->items[i].text);
        free(filters->items[i].label);
        free(filters->items[i].text_without);
    }
    free(filters->content);
    *filters = (struct ica_search_filters){0};
}
