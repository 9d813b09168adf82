/* SPDX-License-Identifier: Apache-2.0 */
/* Albums: folders in which the owner has gathered the photos of one occasion or trip. */
#include "domain/events/albums.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "domain/search/date_words.h"

/* ---- Folder names ---- */

#define FIRST_YEAR     1900
#define LAST_YEAR      2099
#define MAX_SPLIT_NAME 512
#define MIN_HASH       8 /* hexadecimal digits */

/* Case-folded words. Any word of the first list marks a storage folder; the others count only if
 * the name has nothing else. */
#define DEVICE_WORDS                                                                               \
    "android|backup|bin|capturas|celular|descargas|desktop|download|downloads|"                    \
    "dropbox|facebook|icloud|import|imports|instagram|ipad|iphone|messenger|misc|movil|onedrive|"  \
    "phone|pixel|samsung|screenshots|sd|sdcard|takeout|telegram|trash|unsorted|uploads|whatsapp|"  \
    "whats app|one drive|camera roll|open camera|rolo da camera|s camera"
#define STORAGE_WORDS                                                                              \
    "album|albums|all|archive|assets|card|carpeta|de|documents|favorites|favourites|files|folder|" \
    "from|gallery|google|imagenes|imagens|inbox|media|my|new|nova|nueva|old|other|pasta|"          \
    "pictures|scans|sent|signal|temp|tmp|untitled|von|camara|camera"
#define PART_WORDS                                                                                 \
    "apple|best|canon|d|day|dcim|dia|edit|edited|edits|export|exports|fotos|fuji|full|gopro|"      \
    "images|img|jpeg|jpg|large|medium|msdcf|ncd|nikon|olymp|original|originals|pana|part|photo|"   \
    "photos|pics|raw|selects|small|sony|thumbnails|thumbs|web|x"
#define SMALL_WORDS "a|and|at|da|de|del|do|e|em|en|in|la|of|on|s|the|to|with|y"

/* The value of word `at` if it has between `least` and `most` digits; else -1. */
static int number_at(const struct ica_query_words *words, size_t at, size_t least, size_t most)
{
    const char *text = at < words->n ? words->items[at].text.folded : "";
    uint64_t value = 0;
    bool fits = strlen(text) >= least && strlen(text) <= most;
    return fits && ica_text_parse_uint(text, 0, INT32_MAX, &value) ? (int)value : -1;
}

/* A month that is also a word counts only if it is all the text: not in "Night out 2023". */
static int month_at(const struct ica_query_words *words, size_t at)
{
    struct ica_date_word word = ica_date_word_read(words, at, ICA_PART_MONTH, LAST_YEAR);
    bool is_doubtful = ica_query_words_match(words, at, "ago|mai|mar|marco|mayo|out|set") > 0;
    for (size_t i = 0; i < words->n && is_doubtful; i++) {
        word.n_words *= i == at || number_at(words, i, 1, 8) >= 0;
    }
    return word.n_words > 0 ? word.value : 0;
}

/* Whether word `at` may be a day or a month. The "5" of "5th" is not. */
static bool is_date_part(const struct ica_query_words *words, size_t at)
{
    bool stands_alone = at + 1 >= words->n || words->items[at + 1].separator != 0;
    return month_at(words, at) || (number_at(words, at, 1, 2) >= 0 && stands_alone);
}

/* Fill the first unknown part of a date that has a year, if the value is valid there. */
static bool refine(struct ica_date *date, int value)
{
    int *part = date->month ? &date->day : &date->month;
    int most = date->month ? ica_days_in_month(date->year, date->month) : 12;
    bool fits = date->year && !*part && value >= 1 && value <= most;
    *part = fits ? value : *part;
    return fits;
}

/* Whether word `at` is a side of "1920x1080". */
static bool is_dimension(const struct ica_query_words *words, size_t at)
{
    return (number_at(words, at + 2, 3, 5) >= 0 && ica_query_words_match(words, at + 1, "x")) ||
           (at >= 2 && number_at(words, at - 2, 3, 5) >= 0 &&
            ica_query_words_match(words, at - 1, "x"));
}

/* Read "2023", "202305" or "20230514". */
static bool read_year(const struct ica_query_words *words, size_t at, struct ica_date *date)
{
    for (int digits = 4, scale = 10000; digits <= 8; digits += 2, scale /= 100) {
        int value = number_at(words, at, (size_t)digits, (size_t)digits) * scale;
        if (value / 10000 >= FIRST_YEAR && value / 10000 <= LAST_YEAR && !is_dimension(words, at)) {
            *date = (struct ica_date){.year = value / 10000};
            (void)(refine(date, value / 100 % 100) && refine(date, value % 100));
            return true;
        }
    }
    return false;
}

/* Flag the words of a date: a year with the days and months around it. Numbers before a year are
 * not read, because their order differs from country to country. */
static void read_date(const struct ica_query_words *words, struct ica_date *date, bool is_date[])
{
    size_t year = 0;
    while (year < words->n && !read_year(words, year, date)) {
        year++;
    }
    size_t next = 0; /* without a year, the name may continue the date: "2023/05" */
    if (year < words->n) {
        is_date[year] = true;
        next = year + 1;
        bool is_lone = year > 1 && !is_date_part(words, year - 2) && !month_at(words, year - 1);
        for (size_t i = year; !is_lone && i-- > 0 && is_date_part(words, i);) { /* not "Route 66" */
            is_date[i] = true;
            date->month = date->month ? date->month : month_at(words, i);
        }
    }
    for (bool reads = true; date->year && next < words->n && is_date_part(words, next); next++) {
        int month = month_at(words, next);
        if (month && next + 1 < words->n && !is_date_part(words, next + 1)) {
            break; /* "May Day" */
        }
        is_date[next] = true;
        reads = reads && !(month && date->month) &&
                refine(date, month ? month : number_at(words, next, 1, 2));
    }
}

static enum ica_folder_kind kind_of(const struct ica_query_words *words, const bool is_date[])
{
    bool is_titled = false;
    bool is_storage = false;
    for (size_t i = 0; i < words->n; i++) {
        if (ica_query_words_match(words, i, DEVICE_WORDS)) {
            return ICA_FOLDER_STORAGE;
        }
        if (ica_query_words_match(words, i, STORAGE_WORDS)) {
            is_storage = true;
        } else if (!is_date[i] && !strspn(words->items[i].text.folded, "0123456789")) {
            is_titled |= !ica_query_words_match(words, i, PART_WORDS);
        }
    }
    return is_titled ? ICA_FOLDER_TITLED : is_storage ? ICA_FOLDER_STORAGE : ICA_FOLDER_PART;
}

static void append(char title[ICA_MAX_ALBUM_TITLE], const char *text, size_t size)
{
    size_t used = strlen(title);
    size_t available = ICA_MAX_ALBUM_TITLE - 1 - used;
    size = size <= available ? size : ica_text_cut(text, available);
    memcpy(title + used, text, size);
    title[used + size] = '\0';
}

/* A name with spaces was written for people, and keeps its punctuation and capitals. */
static void write_title(const struct ica_query_words *words, const bool is_date[], bool is_slug,
                        char title[ICA_MAX_ALBUM_TITLE])
{
    const char *end = NULL; /* where the previous word ended, unless it was left out */
    for (size_t i = 0; i < words->n; i++) {
        const struct ica_text_word *word = &words->items[i].text;
        bool is_serial = i == 0 && *word->typed == '0'; /* "01 Paris" */
        if (is_date[i] || is_serial) {
            end = NULL;
            continue;
        }
        size_t gap = end ? (size_t)(word->typed - end) : 0;
        bool is_glued = gap == 0 && strspn(word->folded, "0123456789") > 1; /* "Crete04" */
        bool keeps_gap = !is_glued && end && ica_text_is_utf8(end, gap) &&
                         strcspn(end, is_slug ? "_-." : "_") >= gap;
        append(title, keeps_gap ? end : " ", keeps_gap ? gap : *title != '\0');
        char *start = title + strlen(title);
        append(title, word->typed, word->typed_size);
        if (start == title ||
            (is_slug && !keeps_gap && !ica_query_words_match(words, i, SMALL_WORDS))) {
            ica_text_capitalise(start);
        }
        end = word->typed + word->typed_size;
    }
    const char *bracket = strrchr(title, '(');
    append(title, ")", bracket && !strchr(bracket, ')'));
}

/* "SkiTripMay2004" becomes "Ski_Trip_May2004", but "McLean" and "iPhone" stay. */
static void split_camel_case(const char *name, char out[MAX_SPLIT_NAME])
{
    bool is_slug = !strchr(name, ' ');
    size_t used = 0;
    for (size_t i = 0; name[i] && used + 2 < MAX_SPLIT_NAME; i++) {
        if (is_slug && i >= 2 && name[i] >= 'A' && name[i] <= 'Z' && name[i - 1] >= 'a' &&
            name[i - 1] <= 'z' && !strchr("M_-", name[i - 2])) {
            out[used++] = '_';
        }
        out[used++] = name[i];
    }
    out[used] = '\0';
}

enum ica_folder_kind ica_folder_name_read(const char *name, struct ica_date *date,
                                          char title[ICA_MAX_ALBUM_TITLE])
{
    struct ica_query_words words;
    bool is_date[ICA_MAX_QUERY_WORDS] = {0};
    size_t n_hex = strspn(name, "0123456789abcdefABCDEF");
    *title = '\0';
    if (n_hex >= MIN_HASH && strspn(name, "0123456789") < MIN_HASH &&
        (!name[n_hex] || name[n_hex] == '-')) {
        return ICA_FOLDER_STORAGE;
    }
    char split[MAX_SPLIT_NAME];
    split_camel_case(name, split);
    ica_query_words_split(&words, split);
    read_date(&words, date, is_date);
    enum ica_folder_kind kind = strlen(name) > 1 ? kind_of(&words, is_date) : ICA_FOLDER_PART;
    if (kind == ICA_FOLDER_TITLED) {
        write_title(&words, is_date, !strchr(name, ' '), title);
    }
    return kind;
}

/* ---- Albums ---- */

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

static bool is_same_folder(const char *path, const char *other)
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

static void inherit_date(struct ica_date date, struct ica_capture *capture)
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
static void classify_folder(struct file files[], size_t n, size_t index, struct ica_scratch *memory)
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
            inherit_date(files[i].date, files[i].capture);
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
        bool is_known = i > 0 && is_same_folder(paths[i], paths[i - 1]);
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
            classify_folder(files + begin, end - begin, begin, memory);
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
