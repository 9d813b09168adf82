/* SPDX-License-Identifier: Apache-2.0 */
/* Port: reader of the JSON files that Google Takeout puts beside photos. Thread-safe. */
#ifndef ICA_PORTS_TAKEOUT_H
#define ICA_PORTS_TAKEOUT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "domain/image/photo_notes.h"

#define ICA_MAX_TAKEOUT_BYTES ((size_t)64 << 10)

struct ica_takeout_facts {
    int64_t taken_s; /* since the epoch; 0: unknown */
    double latitude; /* 0, 0: unknown */
    double longitude;
    char file_name[ICA_MAX_NOTE_BYTES]; /* the photo's name before Takeout shortened it */
    char description[ICA_MAX_NOTE_BYTES];
    struct ica_note_lines people; /* their names, as remarks */
    unsigned traits;              /* enum ica_photo_trait */
};

/* False if the input is too large, is not JSON, or does not describe a photo. */
typedef bool ica_takeout_read(const uint8_t *bytes, size_t size, struct ica_takeout_facts *out);

#endif
