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
#define LAST_DECADE    2020 /* the last two-digit decade: the "30s" are the 1930s */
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
/* Google Takeout calls its year folders "Photos from 2019", in the language of the account. */
#define PHOTO_WORDS                                                                                \
    "anh|bilder|billeder|foto|foto s|fotky|fotografie|fotografii|fotografije|fotograflar|"         \
    "fotograflari|fotok|foton|fotos|kuvat|photos|zdjecia|фото|фотографии|фотографії|снимки|"       \
    "φωτογραφιες|φωτογραφιεσ|年の写真|年的照片|年的相片|년의 사진|년 사진|yilina ait fotograflar"
#define FROM_WORDS                                                                                 \
    "aus|dal|dari|del|din|fra|fran|iz|nam|roku|tu|uit|van|vuodelta|z|ze|απο|г|года|за|з|от|р"
#define SELECTION_WORDS                                                                            \
    "album|albums|best|favorites|favourites|gallery|selects|albumes|albuns|favoritas|favoritos|"   \
    "highlights|picks|portfolio|selection|slideshow|to print"
#define ROLL_WORDS "camara|camera|dcim|imagenes|imagens|pictures"
#define WORK_WORDS                                                                                 \
    "augmented|batch|clean|cleaned|converted|crawl|crawled|data|dataset|downloaded|dump|exported|" \
    "extra|imported|incoming|input|merged|out|output|processed|run|scrape|scraped|set|shard|"      \
    "source|src|test|train|val"
#define BACKUP_WORDS "backup|backups|duplicates|copy of|copia de"
#define COPY_WORDS                                                                                 \
    "copia|copias|copies|copy|descargas|download|downloads|messenger|reduced|resized|"             \
    "smaller|telegram|temp|tmp|trash|whatsapp|whats app"
#define ABOUT_WORDS "about|approx|around|c|ca|cerca|circa|hacia|um|vers"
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

/* The word at `at` begins a decade or a range of years: "1980s", "1975-1979", "1975-79". Returns
 * the number of its words, or 0. "2001-02" is a month, and "80s party" has no date. */
static size_t read_years(const struct ica_query_words *words, size_t at,
                         struct ica_folder_date *date)
{
    int first = number_at(words, at, 4, 4);
    struct ica_date_word decade =
        ica_date_word_read(words, at, ICA_PART_DECADE, first < 0 ? LAST_DECADE : LAST_YEAR);
    if (decade.n_words > 0 && (first >= 0 || decade.n_words == words->n)) {
        *date = (struct ica_folder_date){{.year = decade.value}, 9};
        return decade.n_words;
    }
    size_t next = at + 1 + ica_query_words_match(words, at + 1, "a|bis|to");
    int digits = number_at(words, next, 2, 2);
    int last = digits > 12 && words->items[next].separator == '-' ? first / 100 * 100 + digits
                                                                  : number_at(words, next, 4, 4);
    if (first < FIRST_YEAR || last <= first || last > LAST_YEAR) {
        return 0;
    }
    *date = (struct ica_folder_date){{.year = first}, last - first};
    return next + 1 - at;
}

/* Read the day and month from `first` to before the `year`. Two numbers count only if their order
 * is clear: one is over 12, or they have the dots of countries that put the day first. */
static void read_before_year(const struct ica_query_words *words, size_t first, size_t year,
                             struct ica_date *date)
{
    int a = year >= first + 2 ? number_at(words, year - 2, 1, 2) : -1;
    int b = year >= first + 1 ? number_at(words, year - 1, 1, 2) : -1;
    int month = 0;
    for (size_t i = first; i < year; i++) {
        month = month_at(words, i) ? month_at(words, i) : month;
    }
    if (date->month) {
        return;
    }
    if (month) {
        (void)(refine(date, month) && refine(date, b > 0 ? b : a));
    } else if (a > 0 && b > 12) {
        (void)(refine(date, a) && refine(date, b));
    } else if (a > 12 || (a > 0 && (a == b || words->items[year].separator == '.'))) {
        (void)(refine(date, b) && refine(date, a));
    }
}

/* Whether the word before `at` makes a date approximate, unlike that of "San Diego CA 2019". */
static bool follows_about(const struct ica_query_words *words, size_t at)
{
    return at > 0 && ica_query_words_match(words, at - 1, ABOUT_WORDS) &&
           (at == 1 ||
            (*words->items[at - 1].text.typed >= 'a' && words->items[at - 1].separator != '-'));
}

/* Flag the words of a date: some years, or a year with the days and months around it. */
static void read_date(const struct ica_query_words *words, struct ica_folder_date *folder,
                      bool is_date[])
{
    struct ica_date *date = &folder->first;
    size_t year = 0;
    size_t n_range = 0;
    for (; year < words->n; year++) {
        n_range = read_years(words, year, folder);
        if (n_range > 0 || read_year(words, year, date)) {
            break;
        }
    }
    size_t next = 0; /* without a year, the name may continue the date: "2023/05" */
    if (year < words->n) {
        size_t first = year;
        bool is_lone = year > 1 && !is_date_part(words, year - 2) && !month_at(words, year - 1);
        while (!n_range && !is_lone && first > 0 && is_date_part(words, first - 1)) {
            first--; /* but not in "Route 66 2019" */
        }
        read_before_year(words, first, year, date);
        folder->n_later_years = n_range ? folder->n_later_years : 0;
        next = year + (n_range ? n_range : 1);
        for (size_t i = first - follows_about(words, first); i < next; i++) {
            is_date[i] = true;
        }
    }
    if (folder->n_later_years) {
        return;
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

static bool is_title_word(const struct ica_query_words *words, const bool is_date[], size_t at)
{
    return at < words->n && !is_date[at] && !strspn(words->items[at].text.folded, "0123456789") &&
           !ica_query_words_match(words, at, PART_WORDS "|" STORAGE_WORDS);
}

static enum ica_folder_kind kind_of(const struct ica_query_words *words, const bool is_date[])
{
    bool is_titled = false;
    bool is_storage = false;
    bool follows_photos = false;
    for (size_t i = 0, n = 0; i < words->n; i += n ? n : 1) {
        if (ica_query_words_match(words, i, DEVICE_WORDS)) {
            return ICA_FOLDER_STORAGE;
        }
        n = ica_query_words_match(words, i, PHOTO_WORDS);
        follows_photos |= n > 0;
        if (ica_query_words_match(words, i, STORAGE_WORDS) ||
            (follows_photos && ica_query_words_match(words, i, FROM_WORDS))) {
            is_storage = true;
        } else {
            is_titled |= n == 0 && is_title_word(words, is_date, i);
        }
    }
    return is_titled ? ICA_FOLDER_TITLED : is_storage ? ICA_FOLDER_STORAGE : ICA_FOLDER_PART;
}

/* A title would fall apart without a year in its middle, or after "of": "Class of 1999". */
static void keep_inner_year(const struct ica_query_words *words, bool is_date[])
{
    for (size_t i = 1; i < words->n; i++) {
        bool is_inner =
            is_title_word(words, is_date, i - 1) && is_title_word(words, is_date, i + 1);
        bool ends_date = i + 1 == words->n || !is_date[i + 1];
        if (number_at(words, i, 4, 4) >= 0 && ends_date && !is_date[i - 1] &&
            (is_inner || ica_query_words_match(words, i - 1, "of|de|del"))) {
            is_date[i] = false;
        }
    }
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

enum ica_folder_kind ica_folder_name_read(const char *name, struct ica_folder_date *date,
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
    if (date) {
        read_date(&words, date, is_date);
    }
    enum ica_folder_kind kind = strlen(name) > 1 ? kind_of(&words, is_date) : ICA_FOLDER_PART;
    if (kind == ICA_FOLDER_TITLED) {
        keep_inner_year(&words, is_date);
        write_title(&words, is_date, !strchr(name, ' '), title);
    }
    return kind;
}

/* ---- Albums ---- */

#define MAX_NAME 256

struct file {
    const char *path;   /* relative to the folders that all paths share */
    size_t folder_size; /* the bytes of the path that lead to its titled folder; 0 without one */
    struct ica_folder_date date;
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

static void read_folders(struct file *file, struct ica_folder_date *date,
                         char title[ICA_MAX_ALBUM_TITLE])
{
    for (const char *at = file->path, *end; (end = strchr(at, '/')); at = end + 1) {
        char name[MAX_NAME];
        char own_title[ICA_MAX_ALBUM_TITLE] = "";
        (void)snprintf(name, sizeof name, "%.*s", (int)(end - at), at);
        enum ica_folder_kind kind = ica_folder_name_read(name, date, own_title);
        if (kind != ICA_FOLDER_PART) {
            file->folder_size = kind == ICA_FOLDER_TITLED ? (size_t)(end + 1 - file->path) : 0;
            memcpy(title, own_title, sizeof own_title);
        }
    }
}

/* One word of the owner's makes a name, as in "Phone wallpapers". */
static enum ica_folder_purpose purpose_of(const char *name, struct ica_folder_date *date,
                                          bool *is_selection)
{
    struct ica_query_words words;
    bool is_date[ICA_MAX_QUERY_WORDS] = {0};
    bool is_named = false;
    bool is_roll = false;
    bool has_copies = false;
    ica_query_words_split(&words, name);
    read_date(&words, date, is_date);
    for (size_t i = 0, n = 0; i < words.n; i += n ? n : 1) {
        if (ica_query_words_match(&words, i, BACKUP_WORDS)) {
            return ICA_PURPOSE_COPIES;
        }
        n = ica_query_words_match(&words, i, COPY_WORDS);
        has_copies |= n > 0;
        is_roll |= is_date[i] ||
                   ica_query_words_match(&words, i, DEVICE_WORDS "|" PHOTO_WORDS "|" ROLL_WORDS);
        n = n ? n
              : ica_query_words_match(&words, i,
                                      DEVICE_WORDS "|" STORAGE_WORDS "|" PHOTO_WORDS "|" FROM_WORDS
                                                   "|" WORK_WORDS);
        *is_selection |= ica_query_words_match(&words, i, SELECTION_WORDS) > 0;
        is_named |=
            n == 0 && strlen(words.items[i].text.folded) > 1 && is_title_word(&words, is_date, i);
    }
    return *is_selection              ? ICA_PURPOSE_ALBUM
           : is_named || words.n == 0 ? ICA_PURPOSE_NAMED
           : has_copies               ? ICA_PURPOSE_COPIES
           : is_roll                  ? ICA_PURPOSE_ROLL
                                      : ICA_PURPOSE_STORAGE;
}

/* Whether a folder of `path` has the name, whose `size` includes a slash. */
static bool has_folder(const char *path, const char *name, size_t size)
{
    while (path && strncmp(path, name, size) != 0) {
        path = strchr(path, '/');
        path = path ? path + 1 : NULL;
    }
    return path != NULL;
}

enum ica_folder_purpose ica_folder_purpose(const char *path, const char *other)
{
    const char *own = path + count_shared_bytes((const char *const[]){path, other}, 2);
    enum ica_folder_purpose purpose = ICA_PURPOSE_STORAGE;
    struct ica_folder_date date = {0};
    bool is_selection = false;
    for (const char *at = path, *end; strchr(own, '/') && (end = strchr(at, '/')); at = end + 1) {
        char name[MAX_NAME];
        (void)snprintf(name, sizeof name, "%.*s", (int)(end - at), at);
        enum ica_folder_purpose inner = purpose_of(name, &date, &is_selection);
        /* "Backup/Wedding" is no second album beside "Wedding". */
        bool is_mirror =
            purpose == ICA_PURPOSE_COPIES && has_folder(other, at, (size_t)(end + 1 - at));
        if (at >= own && inner > purpose && !is_mirror) {
            purpose = inner;
        }
    }
    bool is_takeout = has_folder(path, "Takeout/", strlen("Takeout/")) ||
                      has_folder(path, "Google Photos/", strlen("Google Photos/"));
    return purpose == ICA_PURPOSE_NAMED && is_takeout ? ICA_PURPOSE_ALBUM : purpose;
}

static bool is_same_folder(const char *path, const char *other)
{
    const char *const both[] = {path, other};
    size_t size = count_shared_bytes(both, 2);
    return !strchr(path + size, '/') && !strchr(other + size, '/');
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
    order = order ? order : ica_capture_is_dated(b->capture) - ica_capture_is_dated(a->capture);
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
               ICA_MAX_ALBUM_DAYS;
    }
    return fits;
}

/* As a file manager lists them: "2.jpg" before "10.jpg". */
static int compare_paths(const void *left, const void *right)
{
    const char *a = ((const struct file *)left)->path;
    const char *b = ((const struct file *)right)->path;
    for (; *a && *b; a++, b++) {
        size_t a_digits = strspn(a, "0123456789");
        size_t b_digits = strspn(b, "0123456789");
        if (a_digits && b_digits && a_digits != b_digits) {
            return a_digits < b_digits ? -1 : 1;
        }
        if (*a != *b) {
            break;
        }
    }
    return (unsigned char)*a - (unsigned char)*b;
}

static int year_of(const struct ica_capture *capture)
{
    return ica_date_of_day(ica_day_of_time(capture->clock_s)).year;
}

/* A date that looks like that of a reset clock is real if the folder is from the same year. */
static bool needs_date(const struct ica_capture *capture, int year)
{
    return !ica_capture_is_dated(capture) && !(capture->has_date && year_of(capture) == year);
}

static void inherit_date(struct ica_folder_date folder, struct ica_capture *capture)
{
    struct ica_date date = folder.first;
    if (date.year && needs_date(capture, date.year)) {
        capture->has_time = capture->has_offset = false;
        capture->has_date = capture->is_secondhand = true;
        capture->precision = date.day     ? ICA_PRECISION_FULL
                             : date.month ? ICA_PRECISION_MONTH
                                          : ICA_PRECISION_YEAR;
        capture->n_later_years = folder.n_later_years;
        date = (struct ica_date){date.year, date.month ? date.month : 1, date.day ? date.day : 1};
        capture->clock_s = ica_day_number(date) * ICA_DAY_S;
    }
}

/* Strays, such as an older photo in the album, lend their date to no other. */
static bool lends_date(const struct ica_capture *capture, const struct ica_capture *middle)
{
    return ica_capture_is_dated(capture) &&
           llabs(capture->clock_s - middle->clock_s) / ICA_DAY_S <= ICA_MAX_ALBUM_DAYS;
}

/* Each undated one of an album's files, which are in file order, takes the date of the file before
 * it; those at the start take the first date. `middle` has the album's median date. */
static void borrow_dates(const struct file files[], size_t n, const struct ica_capture *middle)
{
    const struct ica_capture *lender = middle;
    for (size_t i = n; i-- > 0;) {
        lender = lends_date(files[i].capture, middle) ? files[i].capture : lender;
    }
    for (size_t i = 0; i < n; i++) {
        struct ica_capture *capture = files[i].capture;
        if (lends_date(capture, middle)) {
            lender = capture;
        } else if (needs_date(capture, year_of(middle))) {
            capture->has_date = capture->is_secondhand = true;
            capture->has_time = lender->has_time;
            capture->has_offset = lender->has_offset;
            capture->precision = lender->precision;
            capture->offset_s = lender->offset_s;
            capture->clock_s = lender->clock_s;
        }
    }
}

/* The date of the photos replaces that in the name, unless they disagree, as in "1920s party".
 * "Bath 25" becomes "Bath" if its photos are from 2025, while "Route 66" stays. `middle` has the
 * median date, or is NULL. */
static void name_album(struct ica_album *album, struct file file, const struct ica_capture *middle)
{
    struct ica_folder_date date = {0};
    char folders[MAX_SPLIT_NAME];
    (void)snprintf(folders, sizeof folders, "%.*s", (int)file.folder_size, file.path);
    read_folders(&file, &date, album->title);
    if (!middle) {
        return;
    }
    int year = year_of(middle);
    if (date.first.year &&
        (year < date.first.year - 1 || year > date.first.year + date.n_later_years + 1)) {
        file.path = folders;
        read_folders(&file, NULL, album->title);
    }
    char *last = strrchr(album->title, ' ');
    char short_year[16];
    (void)snprintf(short_year, sizeof short_year, " %02d", year % 100);
    if (last && strcmp(last, short_year) == 0) {
        *last = '\0';
    }
}

/* The `n` files share their titled folder, or have none. */
static void classify_folder(struct file files[], size_t n, size_t index, struct ica_scratch *memory)
{
    size_t n_dated = 0;
    while (n_dated < n && ica_capture_is_dated(files[n_dated].capture)) {
        n_dated++;
    }
    bool is_album = files->folder_size > 0 && is_one_period(files, n_dated);
    struct ica_album *album = is_album ? ica_scratch_array(memory, 1, sizeof *album) : NULL;
    const struct ica_capture *middle = album && n_dated > 0 ? files[n_dated / 2].capture : NULL;
    if (album) {
        album->index = index;
        name_album(album, *files, middle);
    }
    size_t first = middle && n_dated < n ? 0 : n_dated; /* from here on, the files' order matters */
    qsort(files + first, n - first, sizeof *files, compare_paths);
    for (size_t i = 0; i < n; i++) {
        files[i].capture->album = album;
        files[i].capture->file_order = i < first ? 0 : index + i;
        if (!middle) {
            inherit_date(files[i].date, files[i].capture);
        }
    }
    if (middle) {
        borrow_dates(files, n, middle);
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
            read_folders(&files[i], &files[i].date, (char[ICA_MAX_ALBUM_TITLE]){0});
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
