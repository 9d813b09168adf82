/* SPDX-License-Identifier: Apache-2.0 */
/* An annotation is a file with the image's stem, beside it or in a parallel folder (YOLO, VOC), or
 * a list nearby that mentions the image (COCO). None is parsed. Names are tried rather than folders
 * listed, because a dataset's folders are huge. */
#include "exports/annotations.h"

#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "domain/image/photo_name.h"

#define LEVELS         4 /* reaches the top of images/SPLIT/CLASS/ */
#define MAX_LIST_BYTES ((size_t)1 << 20)
#define MAX_LISTS      32 /* more than these are files of single images */

#define SUFFIXES                                                                                   \
    ".txt,.TXT,.xml,.XML,.csv,.yaml,.yml,.caption,.pts,.mat,.npy,.npz,.geojson,_mask.png"
#define FOLDERS                                                                                    \
    "{labels,Labels,label,label_2,labelTxt,annotations,Annotations,annotation,ann,masks,Masks,"    \
    "mask,gt,SegmentationClass}/"
#define LISTS                                                                                      \
    "{{annotations,_annotations,_annotations.coco,coco,instances,labels,via_region_data}.{json,"   \
    "csv,xml},metadata.{csv,jsonl},{annotations,Annotations}/*.json}"

/* The first `length` bytes of a path, as a pattern that matches only them. */
static const char *quote(char out[2 * PATH_MAX], const char *path, size_t length)
{
    char *end = out;
    for (size_t i = 0; i < length; i++) {
        if (strchr("\\*?[]{},", path[i])) {
            *end++ = '\\';
        }
        *end++ = path[i];
    }
    *end = 0;
    return out;
}

/* A list that is too long or cannot be read may mention any image. */
static bool may_mention(const char *list, const char *name)
{
    struct ica_buffer text;
    ica_buffer_init(&text, MAX_LIST_BYTES);
    bool found =
        ica_file_read(list, &text, NULL) || memmem(text.data, text.size, name, strlen(name));
    ica_buffer_clear(&text);
    return found;
}

/* The existing paths that begin with `length` bytes of `path` and end with the pattern `ending`. */
static glob_t find(const char *path, size_t length, const char *ending)
{
    char quoted[2 * PATH_MAX];
    char pattern[3 * PATH_MAX];
    glob_t found = {0};
    (void)snprintf(pattern, sizeof pattern, "%s%s", quote(quoted, path, length), ending);
    (void)glob(pattern, GLOB_BRACE | GLOB_NOSORT, NULL, &found);
    return found;
}

/* Raise `*latest_ns` by the files, or with a `name` by those that mention it. Frees `files`. */
static void note_times(glob_t files, const char *name, int64_t *latest_ns)
{
    for (size_t i = 0; i < files.gl_pathc && i < MAX_LISTS; i++) {
        int64_t time_ns = ica_file_stamp(files.gl_pathv[i]).ctime_ns;
        if (time_ns > *latest_ns && (!name || may_mention(files.gl_pathv[i], name))) {
            *latest_ns = time_ns;
        }
    }
    globfree(&files);
}

/* For the `rest` "a/b/c.jpg", try a/b/c, b/c and c below `folder`, with and without ".jpg". */
static void note_namesakes(const char *folder, const char *rest, const char *suffixes,
                           int64_t *latest_ns)
{
    const char *dot = strrchr(ica_photo_name(rest), '.');
    for (const char *slash = rest; slash; rest = slash ? slash + 1 : rest) {
        char path[PATH_MAX];
        if (snprintf(path, sizeof path, "%s%s", folder, rest) < PATH_MAX) {
            note_times(find(path, strlen(path), suffixes), NULL, latest_ns);
            note_times(find(path, strlen(path) - (dot ? strlen(dot) : 0), suffixes), NULL,
                       latest_ns);
        }
        slash = strchr(rest, '/');
    }
}

int64_t ica_annotation_time_ns(const char *path)
{
    const char *name = ica_photo_name(path);
    char folder[PATH_MAX];
    int64_t latest_ns = 0;
    (void)snprintf(folder, sizeof folder, "%.*s", (int)(name - path), path);
    note_namesakes(folder, name, "{" SUFFIXES "}", &latest_ns);
    for (size_t length = strlen(folder) + 1, level = 0; level < LEVELS && length-- > 0;) {
        if (length > 0 ? path[length - 1] != '/' : *path == '/') {
            continue;
        }
        glob_t parallel = find(path, length, FOLDERS);
        for (size_t i = 0; i < parallel.gl_pathc; i++) {
            note_namesakes(parallel.gl_pathv[i], path + length, "{" SUFFIXES ",.json,.png,.tif}",
                           &latest_ns);
        }
        globfree(&parallel);
        note_times(find(path, length, LISTS), name, &latest_ns);
        level++;
    }
    return latest_ns;
}
