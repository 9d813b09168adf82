/* SPDX-License-Identifier: Apache-2.0 */
/* Tells groups apart by a shop or an app that their images mention: "receipts, Lidl". Both
 * functions do nothing while the collection's text is off, and fail like the store. */
#ifndef ICA_APPLICATION_COLLECTIONS_NAMING_BRAND_NAMES_H
#define ICA_APPLICATION_COLLECTIONS_NAMING_BRAND_NAMES_H

#include "application/collections/collections.h"

/* Call this once all the text is known, because other groups must lack a brand. */
enum ica_status ica_brand_names_add(struct ica_collections *collections, const char *id,
                                    const struct ica_monitor *monitor,
                                    struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_brand_names_remove(struct ica_collections *collections, const char *id,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
