/* SPDX-License-Identifier: Apache-2.0 */
/* Parses the header and sections of a Photoshop file, up to its merged (composite) picture. */
#include "adapters/codecs/psd/psd_file.h"

#include <string.h>

#include "base/byte_order.h"

#define HEADER_BYTES   26
#define VERSION_OFFSET 4

enum resource {
    ALPHA_IDENTIFIERS = 1053,
    ICC_PROFILE = 1039,
    VERSION_INFO = 1057,
    EXIF = 1058,
    XMP = 1060,
};

bool ica_psd_sniff(const uint8_t *bytes, size_t size)
{
    return size > VERSION_OFFSET + 1 && memcmp(bytes, "8BPS", VERSION_OFFSET) == 0 &&
           bytes[VERSION_OFFSET] == 0 &&
           (bytes[VERSION_OFFSET + 1] == 1 || bytes[VERSION_OFFSET + 1] == 2);
}

uint32_t ica_psd_colours(const struct ica_psd *psd)
{
    switch (psd->mode) {
    case ICA_PSD_RGB:
    case ICA_PSD_LAB:
        return 3;
    case ICA_PSD_CMYK:
        return 4;
    case ICA_PSD_MULTICHANNEL:
        return psd->channels >= 4 ? 4 : psd->channels == 3 ? 3 : 1;
    default:
        return 1;
    }
}

/* Take `count` bytes from the front of `rest`; false if there are fewer. */
static bool take(struct ica_psd_part *rest, uint64_t count, struct ica_psd_part *out)
{
    if (count > rest->size) {
        return false;
    }
    *out = (struct ica_psd_part){.bytes = rest->bytes, .size = (size_t)count};
    rest->bytes += count;
    rest->size -= (size_t)count;
    return true;
}

/* Take a section with a length prefix of `width` bytes. */
static bool take_section(struct ica_psd_part *rest, size_t width, struct ica_psd_part *out)
{
    struct ica_psd_part length;
    return take(rest, width, &length) && take(rest, ica_big_endian(length.bytes, width), out);
}

/* Take the next image resource; its parts are padded to even lengths. */
static bool take_resource(struct ica_psd_part *rest, unsigned *id, struct ica_psd_part *content)
{
    struct ica_psd_part part;
    if (!take(rest, 7, &part)) { /* signature, id, length of the name */
        return false;
    }
    *id = (unsigned)ica_big_endian(part.bytes + 4, 2);
    uint64_t name = part.bytes[6];
    if (!take(rest, name + (name + 1) % 2, &part) || !take_section(rest, 4, content)) {
        return false;
    }
    (void)take(rest, content->size % 2, &part);
    return true;
}

/* Whether one of the channels beside the colours is transparency: its identifier is 0. */
static bool has_transparency_id(const struct ica_psd_part *identifiers)
{
    for (size_t at = 0; at + 4 <= identifiers->size; at += 4) {
        if (ica_big_endian(identifiers->bytes + at, 4) == 0) {
            return true;
        }
    }
    return false;
}

static void read_resources(struct ica_psd *psd, struct ica_psd_part rest,
                           struct ica_psd_part *identifiers)
{
    unsigned id;
    struct ica_psd_part content;
    while (take_resource(&rest, &id, &content)) {
        switch (id) {
        case ICC_PROFILE:
            psd->icc = content;
            break;
        case EXIF:
            psd->exif = content;
            break;
        case XMP:
            psd->xmp = content;
            break;
        case VERSION_INFO: /* a version, then whether the merged picture is real */
            psd->unmerged = content.size > 4 && content.bytes[4] == 0;
            break;
        case ALPHA_IDENTIFIERS:
            *identifiers = content;
            break;
        default:
            break;
        }
    }
}

/* How many layers there are, less than 0 if the merged picture has transparency; 0: unknown. */
static int count_layers(const struct ica_psd *psd, struct ica_psd_part layers)
{
    struct ica_psd_part info;
    return take_section(&layers, psd->large ? 8 : 4, &info) && info.size >= 2
               ? (int16_t)ica_big_endian(info.bytes, 2)
               : 0;
}

static void read_header(struct ica_psd *psd, const uint8_t *header)
{
    *psd = (struct ica_psd){
        .large = header[VERSION_OFFSET + 1] == 2,
        .channels = (uint32_t)ica_big_endian(header + 12, 2),
        .height = (uint32_t)ica_big_endian(header + 14, 4),
        .width = (uint32_t)ica_big_endian(header + 18, 4),
        .depth = (uint32_t)ica_big_endian(header + 22, 2),
        .mode = (enum ica_psd_mode)ica_big_endian(header + 24, 2),
    };
}

enum ica_status ica_psd_open(struct ica_psd *psd, const uint8_t *bytes, size_t size,
                             struct ica_error *err)
{
    struct ica_psd_part rest = {.bytes = bytes, .size = size};
    struct ica_psd_part header;
    struct ica_psd_part resources;
    struct ica_psd_part layers;
    struct ica_psd_part compression;
    struct ica_psd_part identifiers = {0};
    if (!take(&rest, HEADER_BYTES, &header)) {
        return ica_error_set(err, ICA_ECORRUPT, "The Photoshop file is truncated.");
    }
    read_header(psd, header.bytes);
    if (!take_section(&rest, 4, &psd->palette) || !take_section(&rest, 4, &resources) ||
        !take_section(&rest, psd->large ? 8 : 4, &layers) || !take(&rest, 2, &compression)) {
        return ica_error_set(err, ICA_ECORRUPT,
                             "The Photoshop file is truncated before its image data.");
    }
    read_resources(psd, resources, &identifiers);
    psd->compression = (uint32_t)ica_big_endian(compression.bytes, 2);
    psd->pixels = rest;
    psd->transparent =
        psd->channels > ica_psd_colours(psd) && psd->mode != ICA_PSD_MULTICHANNEL &&
        psd->mode != ICA_PSD_CMYK && /* merged on white paper */
        (identifiers.size > 0 ? has_transparency_id(&identifiers) : count_layers(psd, layers) <= 0);
    if (psd->width == 0 || psd->height == 0 || psd->channels < ica_psd_colours(psd) ||
        psd->channels == 0) {
        return ica_error_set(err, ICA_ECORRUPT, "The Photoshop file's header is damaged.");
    }
    return ICA_OK;
}
