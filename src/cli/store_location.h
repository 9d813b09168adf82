/* SPDX-License-Identifier: Apache-2.0 */
/* Where collections are stored, as users give it: a folder or a URL. */
#ifndef ICA_CLI_STORE_LOCATION_H
#define ICA_CLI_STORE_LOCATION_H

#include "base/error.h"

/* ICA_EINVALID if `location` is a libpq connection string, such as "host=db password=x", and not
 * the name of an existing folder. The message begins with `origin`, and does not repeat it. */
enum ica_status ica_store_location_check(const char *location, const char *origin,
                                         struct ica_error *err) ICA_MUST_CHECK;

#endif
