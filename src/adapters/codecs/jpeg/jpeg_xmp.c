/* SPDX-License-Identifier: Apache-2.0 */
/* It stands in a segment of its own before the picture. What exceeds 64 KB is in others, which are
 * left alone: programs put there what only they need. */
#include "adapters/codecs/jpeg/jpeg_xmp.h"

#include <string.h>

#define MARKER_BYTES  2
#define LENGTH_BYTES  2
#define APP1          0xe1
#define START_OF_SCAN 0xda

void ica_jpeg_find_xmp(const uint8_t *bytes, size_t size, struct ica_buffer *packet)
{
    static const char name[] = "http://ns.adobe.com/xap/1.0/"; /* with its 0 */
    size_t at = MARKER_BYTES;                                  /* after the start of the image */
    while (size >= at + MARKER_BYTES + LENGTH_BYTES && bytes[at] == 0xff) {
        uint8_t marker = bytes[at + 1];
        if (marker == 0xff) { /* fills up */
            at++;
            continue;
        }
        const uint8_t *segment = bytes + at + MARKER_BYTES;
        size_t length = (size_t)segment[0] << 8 | segment[1];
        if (marker == START_OF_SCAN || length < LENGTH_BYTES || length > size - at - MARKER_BYTES) {
            return;
        }
        if (marker == APP1 && length > LENGTH_BYTES + sizeof name &&
            memcmp(segment + LENGTH_BYTES, name, sizeof name) == 0) {
            (void)!ica_buffer_append(packet, segment + LENGTH_BYTES + sizeof name,
                                     length - LENGTH_BYTES - sizeof name, NULL);
            return;
        }
        at += MARKER_BYTES + length;
    }
}
