/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/events/albums.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MAX_NAME       256
#define MAX_ALBUM_DAYS 100 /* a folder that spans more is about a topic, or about nothing */

struct file {
    const char *path;   /* relative to the folders that all paths share */
    size_t folder_size; /* the bytes of the path that lead to its titled folder; 0 without one */
    struct ica_date date;
    struct ica_capture *capture;
};

static size_t count_shared_bytes(const char *const paths[], size_t n)
{
    size_t size = n > 0 ? strlen(paths[0]) : 0;
    for (size_t i = 0; i < n; i++) {
        while (size > 0 && (paths[0][size - 1] != '/' || strncmp(paths[0], paths[i], size) != 0)) {
            size--;
        }
    }
    return size;
}

static void read_folders(struct file *file, char title[ICA_MAX_ALBUM_TITLE])
{
    file->date = (struct ica_date){0};
    for (const char *at = file->path, *end; (end = strchr(at, '/')); at = end + 1) {
        char name[MAX_NAME];
        char own_title[ICA_MAX_ALBUM_TITLE] = "";
        (void)snprintf(name, sizeof name, "%.*s", (int)(end - at), at);
        enum ica_folder_kind kind = ica_folder_name_read(name, &file->date, own_title);
        if (kind != ICA_FOLDER_PART) {
            file->folder_size = kind == ICA_FOLDER_TITLED ? (size_t)(end + 1 - file->path) : 0;
            memcpy(title, own_title, sizeof own_title);
        }
    }
}

static bool is_beside(const char *path, const char *other)
{
    const char *const both[] = {path, other};
    size_t size = count_shared_bytes(both, 2);
    return !strchr(path + size, '/') && !strchr(other + size, '/');
}

static bool is_dated(const struct ica_capture *capture)
{
    return capture->has_date && !ica_capture_has_default_date(capture);
}

static int compare_folders(const struct file *a, const struct file *b)
{
    int order =
        memcmp(a->path, b->path, a->folder_size < b->folder_size ? a->folder_size : b->folder_size);
    return order ? order : (a->folder_size > b->folder_size) - (a->folder_size < b->folder_size);
}

/* By titled folder, then by date, with undated files last. */
static int compare_files(const void *left, const void *right)
{
    const struct file *a = left;
    const struct file *b = right;
    int order = compare_folders(a, b);
    order = order ? order : is_dated(b->capture) - is_dated(a->capture);
    return order ? order : ica_capture_compare(a->capture, b->capture);
}

/* A quarter of the files may lie outside the period, since albums often hold a few older photos or
 * ones from a wrong clock. */
static bool is_one_period(const struct file files[], size_t n)
{
    size_t most = n - n / 4;
    bool fits = n == 0;
    for (size_t i = 0; !fits && i + most <= n; i++) {
        fits = (files[i + most - 1].capture->clock_s - files[i].capture->clock_s) / ICA_DAY_S <=
               MAX_ALBUM_DAYS;
    }
    return fits;
}

static void lend_date(struct ica_date date, struct ica_capture *capture)
{
    if (date.year && !is_dated(capture)) {
        capture->has_time = capture->has_offset = false;
        capture->has_date = capture->is_secondhand = true;
        capture->precision = date.day     ? ICA_PRECISION_FULL
                             : date.month ? ICA_PRECISION_MONTH
                                          : ICA_PRECISION_YEAR;
        date = (struct ica_date){date.year, date.month ? date.month : 1, date.day ? date.day : 1};
        capture->clock_s = ica_day_number(date) * ICA_DAY_S;
    }
}

/* "Bath 25" becomes "Bath" if its photos are from 2025, while "Route 66" stays. */
static void drop_short_year(char *title, const struct ica_capture *capture)
{
    char *last = strrchr(title, ' ');
    char year[16];
    (void)snprintf(year, sizeof year, " %02d",
                   ica_date_of_day(ica_day_of_time(capture->clock_s)).year % 100);
    if (last && capture->has_date && strcmp(last, year) == 0) {
        *last = '\0';
    }
}

/* The `n` files share their titled folder, or have none. */
static void judge_folder(struct file files[], size_t n, size_t index, struct ica_scratch *memory)
{
    size_t n_dated = 0;
    while (n_dated < n && is_dated(files[n_dated].capture)) {
        n_dated++;
    }
    bool is_album = files->folder_size > 0 && n > 1 && is_one_period(files, n_dated);
    struct ica_album *album = is_album ? ica_scratch_array(memory, 1, sizeof *album) : NULL;
    if (album) {
        album->index = index;
        read_folders(files, album->title);
        drop_short_year(album->title, files[n_dated / 2].capture);
    }
    for (size_t i = 0; i < n; i++) {
        files[i].capture->album = album;
        if (!album || n_dated == 0) {
            lend_date(files[i].date, files[i].capture);
        }
    }
}

enum ica_status ica_albums_find(struct ica_capture captures[], const char *const paths[], size_t n,
                                struct ica_scratch *memory, struct ica_error *err)
{
    struct file *files = ica_scratch_array(memory, n, sizeof *files);
    if (!files) {
        return ica_error_nomem(err, "the albums");
    }
    size_t shared = count_shared_bytes(paths, n);
    for (size_t i = 0; i < n; i++) {
        bool is_known = i > 0 && is_beside(paths[i], paths[i - 1]);
        files[i] = files[is_known ? i - 1 : i];
        files[i].path = paths[i] + shared;
        files[i].capture = &captures[i];
        if (!is_known) {
            read_folders(&files[i], (char[ICA_MAX_ALBUM_TITLE]){0});
        }
    }
    qsort(files, n, sizeof *files, compare_files);
    for (size_t begin = 0, end = 1; begin < n; end++) {
        if (end == n || compare_folders(&files[begin], &files[end]) != 0) {
            judge_folder(files + begin, end - begin, begin, memory);
            begin = end;
        }
    }
    return memory->failed ? ica_error_nomem(err, "the albums") : ICA_OK;
}

/* The majority among the members that have an album (Boyer and Moore's vote) must be four fifths of
 * those, and a quarter of all: an album may be a selection from its days. */
const struct ica_album *ica_album_of_event(const struct ica_capture captures[],
                                           const size_t members[], size_t n)
{
    const struct ica_album *leader = NULL;
    size_t n_filed = 0;
    size_t n_leader = 0;
    for (size_t i = 0, lead = 0; i < n; i++) {
        const struct ica_album *album = captures[members[i]].album;
        if (album) {
            leader = lead == 0 ? album : leader;
            lead = album == leader ? lead + 1 : lead - 1;
            n_filed++;
        }
    }
    for (size_t i = 0; i < n; i++) {
        n_leader += captures[members[i]].album == leader;
    }
    return 5 * n_leader >= 4 * n_filed && 4 * n_leader >= n ? leader : NULL;
}
