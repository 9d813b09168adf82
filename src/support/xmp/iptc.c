/* SPDX-License-Identifier: Apache-2.0 */
/* Converts the IPTC metadata of an image file to XMP.
 *
 * Datasets are those of IIM 4.2, mapped as the IPTC Photo Metadata Standard does. Photoshop's image
 * resources hold them in JPEG and PSD; a TIFF has a tag for either. */
#include "support/xmp/embedded_metadata.h"

#include <string.h>

#include "base/encoding.h"
#include "base/memory.h"
#include "domain/image/tiff_block.h"
#include "support/xmp/xml_text.h"

#define JPEG_APP13         0xed
#define JPEG_START_OF_SCAN 0xda
#define PSD_HEADER_BYTES   26
#define TAG_IPTC           33723
#define TAG_RESOURCES      34377
#define RESOURCE_IPTC      0x0404
#define DATASET_MARK       0x1c
#define DATASET_HEAD       5
#define APPLICATION_RECORD 2

struct span {
    const uint8_t *at;
    size_t size;
};

/* Read a big-endian integer; 0 if out of bounds. */
static size_t number_at(struct span span, size_t offset, size_t n_bytes)
{
    const struct ica_tiff_block block = {span.at, span.size, true};
    uint32_t number = 0;
    return ica_tiff_block_uint(&block, offset, n_bytes, &number) ? number : 0;
}

/* A subspan, clamped to the bounds of `span`. */
static struct span subspan(struct span span, size_t offset, size_t size)
{
    offset = offset < span.size ? offset : span.size;
    return (struct span){span.at + offset, size < span.size - offset ? size : span.size - offset};
}

static bool begins_with(struct span span, const char *text, size_t size)
{
    return span.size >= size && memcmp(span.at, text, size) == 0;
}

/* ---- Finding the datasets ---- */

static struct span find_in_resources(struct span rest)
{
    while (begins_with(rest, "8BIM", 4)) {
        size_t size_at = 6 + ((number_at(rest, 6, 1) + 2) & ~(size_t)1); /* after a padded name */
        size_t size = number_at(rest, size_at, 4);
        if (number_at(rest, 4, 2) == RESOURCE_IPTC) {
            return subspan(rest, size_at + 4, size);
        }
        rest = subspan(rest, size_at + 4 + size + size % 2, SIZE_MAX);
    }
    return subspan(rest, 0, 0);
}

/* The resources may be spread over several segments. */
static enum ica_status join_jpeg_resources(struct span file, struct ica_buffer *out,
                                           struct ica_error *err)
{
    static const char name[] = "Photoshop 3.0"; /* with its 0 */
    enum ica_status status = ICA_OK;
    struct span rest = subspan(file, 2, SIZE_MAX);
    while (!status && number_at(rest, 0, 1) == 0xff &&
           number_at(rest, 1, 1) != JPEG_START_OF_SCAN) {
        size_t marker = number_at(rest, 1, 1);
        size_t end = marker == 0xff ? 1 : 2 + number_at(rest, 2, 2);
        struct span content = subspan(subspan(rest, 0, end), 4, SIZE_MAX);
        if (marker == JPEG_APP13 && begins_with(content, name, sizeof name)) {
            status =
                ica_buffer_append(out, content.at + sizeof name, content.size - sizeof name, err);
        }
        rest = subspan(rest, end, SIZE_MAX);
    }
    return status;
}

static struct span find_in_tiff(struct span file)
{
    struct ica_tiff_block block;
    struct span found = subspan(file, 0, 0);
    uint32_t directory = 0;
    bool is_tiff = ica_tiff_block_open(&block, file.at, file.size, &directory);
    for (uint32_t i = 0; is_tiff && i < ica_tiff_block_entries(&block, directory); i++) {
        struct ica_tiff_entry entry;
        if (!ica_tiff_block_entry(&block, directory, i, &entry)) {
            continue;
        }
        struct span value =
            subspan(file, entry.value, (size_t)entry.count * (entry.type == ICA_TIFF_LONG ? 4 : 1));
        if (entry.tag == TAG_IPTC) {
            return value;
        }
        found = entry.tag == TAG_RESOURCES ? find_in_resources(value) : found;
    }
    return found;
}

static struct span find_in_psd(struct span file)
{
    size_t size_at = PSD_HEADER_BYTES + 4 + number_at(file, PSD_HEADER_BYTES, 4);
    return find_in_resources(subspan(file, size_at + 4, number_at(file, size_at, 4)));
}

/* ---- Writing XMP ---- */

/* The declared encoding is unreliable, so text that is not UTF-8 is read as Windows-1252. */
static void write_item(struct ica_writer *out, const char *attributes, struct span value)
{
    size_t size = strnlen((const char *)value.at, value.size);
    char *text = ica_text_copy_legacy((const char *)value.at, size);
    if (!text) {
        ICA_WRITE_WITH(out, ica_error_nomem(out->err, "IPTC"));
        return;
    }
    ica_write(out, "\n     <rdf:li%s>", attributes);
    ica_write_xml_text(out, text);
    ica_write_text(out, "</rdf:li>");
    free(text);
}

struct property {
    size_t dataset;
    const char *name;
    const char *kind;
};

/* Take the next dataset off `rest`; false at the end, or at padding. */
static bool next_dataset(struct span *rest, size_t *key, struct span *value, bool *is_truncated)
{
    size_t head = DATASET_HEAD;
    size_t size = number_at(*rest, 3, 2);
    if (rest->size < head || *rest->at != DATASET_MARK) {
        return false;
    }
    if (size & 0x8000) { /* the number of bytes that hold the size */
        head += size & 0x7fff;
        size = head > DATASET_HEAD && head <= DATASET_HEAD + 4
                   ? number_at(*rest, DATASET_HEAD, head - DATASET_HEAD)
                   : rest->size;
    }
    *key = number_at(*rest, 1, 2);
    *value = subspan(*rest, head, size);
    *is_truncated |= value->size < size;
    *rest = subspan(*rest, head + size, SIZE_MAX);
    return true;
}

static void write_property(struct ica_writer *out, const struct property *property,
                           struct span rest)
{
    bool is_single = strcmp(property->kind, "Alt") == 0;
    bool is_truncated = false;
    size_t n = 0;
    size_t key = 0;
    struct span value;
    while (!out->status && next_dataset(&rest, &key, &value, &is_truncated)) {
        if (key != (APPLICATION_RECORD << 8 | property->dataset) || !value.size ||
            (is_single && n)) {
            continue;
        }
        if (n++ == 0) {
            ica_write(out, "<%s>\n    <rdf:%s>", property->name, property->kind);
        }
        write_item(out, is_single ? " xml:lang=\"x-default\"" : "", value);
    }
    if (is_truncated) {
        ICA_WRITE_WITH(out, ica_error_set(out->err, ICA_ECORRUPT, "The IPTC data is damaged."));
    }
    if (n > 0) {
        ica_write(out, "\n    </rdf:%s>\n   </%s>", property->kind, property->name);
    }
}

static enum ica_status write_packet(struct ica_writer *out, struct span datasets)
{
    static const struct property properties[] = {
        {5, "dc:title", "Alt"},    {25, "dc:subject", "Bag"},      {80, "dc:creator", "Seq"},
        {116, "dc:rights", "Alt"}, {120, "dc:description", "Alt"},
    };
    ica_write_text(out, "<rdf:RDF " ICA_XMLNS_RDF
                        "><rdf:Description xmlns:dc=\"http://purl.org/dc/elements/1.1/\">");
    for (size_t i = 0; i < ICA_ARRAY_LEN(properties); i++) {
        write_property(out, &properties[i], datasets);
    }
    ica_write_text(out, "</rdf:Description></rdf:RDF>");
    return out->status;
}

enum ica_status ica_iptc_to_xmp(const uint8_t *bytes, size_t size, struct ica_buffer *packet,
                                struct ica_error *err)
{
    static const char png_profile[] = "Raw profile type iptc";
    const struct span file = {bytes, size};
    if (begins_with(file, "\x89PNG", 4) && memmem(bytes, size, png_profile, sizeof png_profile)) {
        return ica_error_set(err, ICA_EUNAVAILABLE, "IPTC data in PNG files is not supported.");
    }
    struct ica_buffer resources = {.max_bytes = size};
    enum ica_status status =
        begins_with(file, "\xff\xd8", 2) ? join_jpeg_resources(file, &resources, err) : ICA_OK;
    struct span datasets = resources.size
                               ? find_in_resources((struct span){resources.data, resources.size})
                           : begins_with(file, "8BPS", 4) ? find_in_psd(file)
                                                          : find_in_tiff(file);
    if (!status && datasets.size) {
        status = write_packet(ICA_WRITER(packet, err), datasets);
    }
    ica_buffer_clear(&resources);
    return status;
}
