/* SPDX-License-Identifier: Apache-2.0 */
/* Events for photos of which only the year or the month is known. */
#ifndef ICA_DOMAIN_EVENTS_PARTIAL_DATES_H
#define ICA_DOMAIN_EVENTS_PARTIAL_DATES_H

#include "domain/events/roll.h"

/* Such shots count as undated until this call. It dates them, and gives those without an event one
 * for each year or month. ICA_ENOMEM. */
enum ica_status ica_roll_place_partial(struct ica_roll *roll, struct ica_error *err) ICA_MUST_CHECK;

#endif
