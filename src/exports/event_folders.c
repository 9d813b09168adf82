/* SPDX-License-Identifier: Apache-2.0 */
#include "exports/event_folders.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/events/calendar.h"
#include "domain/events/title.h"
#include "domain/file_names/taken_names.h"

#define UNDATED "undated"

struct event {
    size_t cluster;
    bool has_date;
    struct ica_period period;
};

static int by_start(const void *a, const void *b)
{
    const struct event *x = a;
    const struct event *y = b;
    if (x->has_date != y->has_date) {
        return y->has_date - x->has_date;
    }
    if (x->period.start_s != y->period.start_s) {
        return x->period.start_s < y->period.start_s ? -1 : 1;
    }
    return (x->cluster > y->cluster) - (x->cluster < y->cluster);
}

/* A number at the end of a user's own name stays, unless it is the event's year. */
static size_t length_without_date(const char *title, const struct event *event,
                                  enum ica_language language)
{
    if (!event->has_date) {
        return strcmp(title, ica_title_undated(language)) == 0 ? 0 : strlen(title);
    }
    char year[16];
    (void)snprintf(year, sizeof year, "%d", ica_date_of_day(event->period.first_day).year);
    size_t length = ica_title_length_without_date(title);
    return strstr(title + length, year) ? length : strlen(title);
}

static void write_name(const struct ica_result *result, const struct event *event, bool with_time,
                       char name[ICA_NAME_SIZE])
{
    char prefix[64] = UNDATED;
    if (event->has_date) {
        struct ica_date date = ica_date_of_day(event->period.first_day);
        int minutes = (int)((event->period.start_s - event->period.first_day * ICA_DAY_S) / 60);
        int n = snprintf(prefix, sizeof prefix, "%04d-%02d-%02d", date.year, date.month, date.day);
        if (event->period.precision) {
            prefix[ica_date_length(event->period.precision)] = '\0';
        } else if (with_time) {
            (void)snprintf(prefix + n, sizeof prefix - (size_t)n, " %02d.%02d", minutes / 60,
                           minutes % 60);
        }
    }
    const char *title = result->descriptions[event->cluster].text;
    char safe[ICA_NAME_SIZE];
    ica_portable_text(safe, title, length_without_date(title, event, result->language));
    (void)snprintf(name, ICA_NAME_SIZE, "%s %.*s", prefix,
                   (int)ica_text_cut(safe, ICA_MAX_FOLDER_TEXT), safe);
    name[ica_name_length(name, strlen(name))] = '\0';
}

static bool is_same_day(const struct event *a, const struct event *b)
{
    return a->has_date && b->has_date && !a->period.precision && !b->period.precision &&
           a->period.first_day == b->period.first_day;
}

static bool has_real_date(const struct ica_cluster *cluster, const struct ica_capture captures[])
{
    for (size_t m = 0; m < cluster->n_members; m++) {
        const struct ica_capture *capture = &captures[cluster->members[m]];
        if (capture->has_date && !ica_capture_has_default_date(capture)) {
            return true;
        }
    }
    return false;
}

enum ica_status ica_event_folders_name(const struct ica_result *result,
                                       const struct ica_capture captures[],
                                       struct ica_event_folder out[], struct ica_error *err)
{
    const struct ica_clustering *clustering = &result->clustering;
    struct event *events = ica_array_new(clustering->n_clusters, sizeof *events);
    if (!events) {
        return ica_error_nomem(err, "the names of the folders");
    }
    size_t n = 0;
    bool has_dated_rest = false;
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        const struct ica_cluster *cluster = &clustering->clusters[c];
        struct event event = {.cluster = c};
        event.has_date =
            ica_period_find(captures, cluster->members, cluster->n_members, &event.period);
        if (cluster->unclustered) {
            has_dated_rest = has_dated_rest || has_real_date(cluster, captures);
        } else {
            events[n++] = event;
        }
    }
    qsort(events, n, sizeof *events, by_start);
    struct ica_taken_names names = {0};
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n && !status; i++) {
        bool shares_day = (i > 0 && is_same_day(&events[i - 1], &events[i])) ||
                          (i + 1 < n && is_same_day(&events[i], &events[i + 1]));
        write_name(result, &events[i], shares_day, out[events[i].cluster].name);
        status = ica_taken_names_add_unique(&names, out[events[i].cluster].name, err);
    }
    if (!status && n < clustering->n_clusters) { /* the unclustered ones come last */
        (void)snprintf(out[n].name, ICA_NAME_SIZE, "%s",
                       has_dated_rest ? ICA_UNCLUSTERED_FOLDER : UNDATED);
        status = ica_taken_names_add_unique(&names, out[n].name, err);
    }
    ica_taken_names_clear(&names);
    free(events);
    return status;
}

bool ica_is_event_folder_name(const char *name)
{
    size_t length = strspn(name, "0123456789-");
    return strncmp(name, UNDATED, strlen(UNDATED)) == 0 ||
           (strspn(name, "0123456789") == 4 && name[4] == '-' &&
            (length == strlen("2025-07-12") || length == strlen("2025-07")));
}
