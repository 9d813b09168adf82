/* SPDX-License-Identifier: Apache-2.0 */
/* Titles of events from their place, date and content: "Lisbon, 12-16 July 2025", "Wedding in
 * Sintra, 3 May 2025", "Christmas 2025". The date always comes last. */
#ifndef ICA_DOMAIN_EVENTS_TITLE_H
#define ICA_DOMAIN_EVENTS_TITLE_H

#include "domain/clustering/clustering.h"
#include "domain/description/description.h"
#include "domain/events/home.h"
#include "domain/events/period.h"

/* What all titles of a camera roll share. */
struct ica_title_context {
    const struct ica_capture *captures; /* borrowed; one per row */
    struct ica_homes homes;
    struct ica_rhythm rhythm;
    enum ica_language language;
};

/* Fails with ICA_ENOMEM; clear `context` even then. */
enum ica_status ica_title_context_init(struct ica_title_context *context,
                                       const struct ica_capture captures[], size_t n,
                                       enum ica_language language,
                                       struct ica_error *err) ICA_MUST_CHECK;

void ica_title_context_clear(struct ica_title_context *context);

/* Replace the text of each description by the title of its event, using its subject and occasion.
 * Titles that would be equal get the full date, then the time of day, then a number. ICA_ENOMEM. */
enum ica_status ica_titles_write(const struct ica_title_context *context,
                                 const struct ica_cluster events[], size_t n,
                                 struct ica_description descriptions[],
                                 struct ica_error *err) ICA_MUST_CHECK;

/* The title of a group without dates. Static. */
const char *ica_title_undated(enum ica_language language);

/* Bytes of a title before its date: those of "Wedding in Sintra". 0 if it is only a date; all of
 * them if it has none. */
size_t ica_title_length_without_date(const char *title);

/* Whether the date in a title of this language is still that of the period. */
bool ica_title_has_period(const char *title, const struct ica_period *period,
                          enum ica_language language);

#endif
