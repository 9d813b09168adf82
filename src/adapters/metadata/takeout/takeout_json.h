/* SPDX-License-Identifier: Apache-2.0 */
/* The Takeout port, with Jansson. */
#ifndef ICA_ADAPTERS_METADATA_TAKEOUT_TAKEOUT_JSON_H
#define ICA_ADAPTERS_METADATA_TAKEOUT_TAKEOUT_JSON_H

#include "ports/sidecar.h"

ica_takeout_read ica_takeout_json_read;

#endif
