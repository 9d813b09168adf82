/* SPDX-License-Identifier: Apache-2.0 */
/* The table of image and video formats, and their detection by file suffix and magic bytes. */
#include "domain/image/format.h"

#include <string.h>

#include "base/memory.h"
#include "base/word_list.h"

/* Formats whose libraries are optional at build time. */
#ifdef ICA_WITH_JXL
#define WITH_JXL ICA_FORMAT_READ
#else
#define WITH_JXL ICA_FORMAT_NOT_BUILT
#endif
#ifdef ICA_WITH_SVG
#define WITH_SVG ICA_FORMAT_READ
#else
#define WITH_SVG ICA_FORMAT_NOT_BUILT
#endif

const struct ica_format ica_formats[] = {
    {"jpeg", "JPEG", "jpg jpeg jpe jfif mpo", ICA_FORMAT_READ, false},
    {"png", "PNG", "png apng", ICA_FORMAT_READ, false},
    {"webp", "WebP", "webp", ICA_FORMAT_READ, false},
    {"heic", "HEIC", "heic heif hif", ICA_FORMAT_READ, true},
    {"avif", "AVIF", "avif", ICA_FORMAT_READ, false},
    {"gif", "GIF", "gif", ICA_FORMAT_READ, false},
    {"tiff", "TIFF", "tif tiff", ICA_FORMAT_READ, true},
    {"bmp", "BMP", "bmp dib", ICA_FORMAT_READ, false},
    {"pnm", "PNM", "pnm pbm pgm ppm", ICA_FORMAT_READ, true},
    {"jp2", "JPEG 2000", "jp2 j2k j2c jpc jpf jpx jph", ICA_FORMAT_READ, true},
    {"psd", "Photoshop", "psd psb", ICA_FORMAT_READ, true},
    {"raw", "camera RAW",
     "3fr arw cr2 cr3 crw dcr dng erf fff iiq kdc mef mos mrw nef nrw orf pef raf raw rw2 rwl sr2 "
     "srf srw x3f",
     ICA_FORMAT_READ, true},
    {"jxl", "JPEG XL", "jxl", WITH_JXL, true},
    {"svg", "SVG", "svg svgz", WITH_SVG, true},
    /* Image formats that are only recognised. */
    {"ico", "ICO", "ico cur", ICA_FORMAT_UNREAD, false},
    {"pam", "PAM or PFM", "pam pfm", ICA_FORMAT_UNREAD, true},
    {"tga", "TGA", "tga", ICA_FORMAT_UNREAD, true},
    {"pcx", "PCX", "pcx", ICA_FORMAT_UNREAD, true},
    {"dds", "DDS", "dds", ICA_FORMAT_UNREAD, true},
    {"exr", "OpenEXR", "exr", ICA_FORMAT_UNREAD, true},
    {"hdr", "Radiance HDR", "hdr", ICA_FORMAT_UNREAD, true},
    {"jxr", "JPEG XR", "jxr wdp hdp", ICA_FORMAT_UNREAD, true},
    {"qoi", "QOI", "qoi", ICA_FORMAT_UNREAD, true},
    {"xcf", "GIMP", "xcf", ICA_FORMAT_UNREAD, true},
    {"kra", "Krita", "kra", ICA_FORMAT_UNREAD, true},
    {"fits", "FITS", "fits fit fts", ICA_FORMAT_UNREAD, true},
    {"dicom", "DICOM", "dcm dicom", ICA_FORMAT_UNREAD, true},
    {"wmf", "WMF", "wmf emf", ICA_FORMAT_UNREAD, true},
    {"pdf", "PDF", "pdf", ICA_FORMAT_UNREAD, true},
    {"ps", "PostScript", "ps eps ai", ICA_FORMAT_UNREAD, true},
    {"djvu", "DjVu", "djvu djv", ICA_FORMAT_UNREAD, true},
    /* Videos come last, from "mov" on. */
    {"mov", "MOV", "mov qt", ICA_FORMAT_UNREAD, true},
    {"mp4", "MP4", "mp4 m4v", ICA_FORMAT_UNREAD, true},
    {"3gp", "3GP", "3gp 3g2 3gpp 3gp2 3gpp2", ICA_FORMAT_UNREAD, true},
    {"avi", "AVI", "avi", ICA_FORMAT_UNREAD, true},
    {"mkv", "MKV", "mkv", ICA_FORMAT_UNREAD, true},
    {"webm", "WebM", "webm", ICA_FORMAT_UNREAD, true},
    {"mpeg", "MPEG", "mpg mpeg mpe m2v vob mod", ICA_FORMAT_UNREAD, true},
    {"mts", "AVCHD", "mts m2ts m2t tod", ICA_FORMAT_UNREAD, true},
    {"dv", "DV", "dv dif", ICA_FORMAT_UNREAD, true},
    {"wmv", "WMV", "wmv asf", ICA_FORMAT_UNREAD, true},
    {"flv", "FLV", "flv", ICA_FORMAT_UNREAD, true},
    {"ogv", "Ogg video", "ogv", ICA_FORMAT_UNREAD, true},
    {0},
};

static_assert(ICA_ARRAY_LEN(ica_formats) <= ICA_MAX_FORMATS, "rows of the table");

/* Magic bytes; the first match wins. */
#define MAGIC(name, offset, bytes) {name, offset, sizeof(bytes) - 1, bytes}
static const struct signature {
    const char *name; /* NULL: neither image nor video */
    size_t offset;
    size_t size;
    const char *bytes;
} signatures[] = {
    /* The usual formats of photos, which some exports give a video's suffix. */
    MAGIC("jpeg", 0, "\xff\xd8\xff"),
    MAGIC("png", 0, "\x89PNG\r\n\x1a\n"),
    MAGIC("gif", 0, "GIF89a"),
    MAGIC("webp", 8, "WEBPVP8"),
    MAGIC("heic", 4, "ftypheic"),
    /* The others. */
    MAGIC("jxl", 0, "\xff\x0a"),
    MAGIC("jxl", 4, "JXL \r\n\x87\n"),
    MAGIC("svg", 0, "<svg"),
    MAGIC("raw", 4, "ftypcrx "),
    MAGIC("raw", 0, "FUJIFILMCCD-RAW"),
    MAGIC("raw", 0, "IIRO"),
    MAGIC("raw", 0, "IIRS"),
    MAGIC("raw", 0, "IIU\0"),
    MAGIC("raw", 0, "FOVb"),
    MAGIC("exr", 0, "v/1\x01"),
    MAGIC("hdr", 0, "#?RADIANCE"),
    MAGIC("dds", 0, "DDS "),
    MAGIC("jxr", 0, "II\xbc"),
    MAGIC("qoi", 0, "qoif"),
    MAGIC("xcf", 0, "gimp xcf"),
    MAGIC("fits", 0, "SIMPLE  ="),
    MAGIC("pdf", 0, "%PDF-"),
    MAGIC("ps", 0, "%!PS"),
    MAGIC("djvu", 0, "AT&TFORM"),
    MAGIC("mov", 4, "ftypqt  "),
    MAGIC("mov", 4, "moov"),
    MAGIC("mov", 4, "mdat"),
    MAGIC("mov", 4, "wide"),
    MAGIC("mov", 4, "pnot"),
    MAGIC("mov", 0,
          "\0\0\0\x08"
          "free"),
    MAGIC("3gp", 4, "ftyp3g"),
    MAGIC(NULL, 4, "ftypM4A"), /* audio only, like the next two */
    MAGIC(NULL, 4, "ftypM4B"),
    MAGIC(NULL, 4, "ftypM4P"),
    MAGIC("mp4", 4, "ftyp"),
    MAGIC("avi", 8, "AVI LIST"),
    MAGIC("mkv", 0, "\x1a\x45\xdf\xa3"),
    MAGIC("mpeg", 0, "\0\0\x01\xba"),
    MAGIC("mpeg", 0, "\0\0\x01\xb3"),
    MAGIC("dv", 0, "\x1f\x07\0"),
    MAGIC("wmv", 0, "\x30\x26\xb2\x75\x8e\x66\xcf\x11"),
    MAGIC("flv", 0, "FLV\x01"),
    MAGIC("ogv", 28, "\x80theora"),
    MAGIC("ogv", 28, "fishead"),
};

void ica_format_count(struct ica_format_counts *counts, const struct ica_format *format)
{
    if (format) {
        counts->total++;
        counts->of[format - ica_formats]++;
    }
}

const struct ica_format *ica_format_find(const char *name)
{
    const struct ica_format *format = ica_formats;
    while (format->name && strcmp(format->name, name) != 0) {
        format++;
    }
    return format->name ? format : NULL;
}

const struct ica_format *ica_format_by_suffix(const char *path)
{
    const char *dot = strrchr(path, '.');
    for (const struct ica_format *format = ica_formats; dot && format->name; format++) {
        if (ica_word_is_listed(dot + 1, format->suffixes)) {
            return format;
        }
    }
    return NULL;
}

bool ica_is_image_name(const char *path)
{
    const struct ica_format *format = ica_format_by_suffix(path);
    return format && format->use == ICA_FORMAT_READ;
}

bool ica_is_video_name(const char *path)
{
    const struct ica_format *format = ica_format_by_suffix(path);
    return format && format >= ica_format_find("mov");
}

bool ica_is_ambiguous_video_name(const char *path)
{
    /* These also name tracker music, Go and Fortran modules, TypeScript and spreadsheets. */
    const char *dot = strrchr(path, '.');
    return dot && ica_word_is_listed(dot + 1, "mod tod mts dv dif");
}

static const struct ica_format *by_content(const uint8_t *head, size_t size)
{
    for (size_t i = 0; i < ICA_ARRAY_LEN(signatures); i++) {
        const struct signature *signature = &signatures[i];
        if (signature->offset + signature->size <= size &&
            memcmp(head + signature->offset, signature->bytes, signature->size) == 0) {
            return signature->name ? ica_format_find(signature->name) : NULL;
        }
    }
    return NULL;
}

const struct ica_format *ica_format_unread(const char *path, const uint8_t *head, size_t size)
{
    const struct ica_format *by_name = ica_format_by_suffix(path);
    return by_name && by_name->use != ICA_FORMAT_READ ? by_name : by_content(head, size);
}

const char *ica_format_advice(const uint8_t *head, size_t size)
{
    static const char archive[] = "The file is an archive, not an image: unpack it first.";
    static const struct {
        size_t offset;
        const char *bytes;
        const char *advice;
    } kinds[] = {
        {0, "PK\x03\x04", archive},
        {0, "\x1f\x8b\x08", archive},
        {0, "BZh", archive},
        {0,
         "\xfd"
         "7zXZ",
         archive},
        {0, "7z\xbc\xaf", archive},
        {0, "Rar!\x1a", archive},
        {0, "\x28\xb5\x2f\xfd", archive},
        {257, "ustar", archive},
        {0, "version https://git-lfs",
         "The file is a Git LFS pointer, not the image: run `git lfs pull`."},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(kinds); i++) {
        size_t length = strlen(kinds[i].bytes);
        if (kinds[i].offset + length <= size &&
            memcmp(head + kinds[i].offset, kinds[i].bytes, length) == 0) {
            return kinds[i].advice;
        }
    }
    return NULL;
}

bool ica_format_may_be_stretched(const char *name)
{
    return ica_word_is_listed(name, "png tiff pnm jp2");
}

bool ica_is_photo_content(const uint8_t *head, size_t size)
{
    const struct ica_format *format = by_content(head, size);
    return format && format->use == ICA_FORMAT_READ;
}

/* An MPEG transport stream has no header, but a sync byte in each packet. */
static bool has_packets(const uint8_t *head, size_t size, size_t first, size_t packet)
{
    return size > first + 2 * packet && head[first] == 0x47 && head[first + packet] == 0x47 &&
           head[first + 2 * packet] == 0x47;
}

bool ica_is_video_content(const uint8_t *head, size_t size)
{
    const struct ica_format *format = by_content(head, size);
    return (format && format >= ica_format_find("mov")) || has_packets(head, size, 0, 188) ||
           has_packets(head, size, 4, 192);
}
