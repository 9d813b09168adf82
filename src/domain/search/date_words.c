/* SPDX-License-Identifier: Apache-2.0 */
/* Recognises the words of dates in English, Portuguese and Spanish. Languages may be mixed. */
#include "domain/search/date_words.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"

#define FIRST_YEAR 1826

#define SURE(part, value, phrases)       {phrases, ICA_PART_##part, value, ICA_DATE_CERTAIN, {0}}
#define MONTH(certainty, value, phrases) {phrases, ICA_PART_MONTH, value, ICA_DATE_##certainty, {0}}
#define PERIOD(kind, from, to, year, phrases)                                                      \
    {                                                                                              \
        phrases, ICA_PART_PERIOD, year, ICA_DATE_AMBIGUOUS,                                        \
        {                                                                                          \
            ICA_YEARLY_##kind, from, to                                                            \
        }                                                                                          \
    }

/* clang-format off */
static const struct entry {
    const char *phrases;
    enum ica_date_part part;
    int value;
    enum ica_date_certainty certainty;
    struct ica_yearly yearly;
} entries[] = {
    MONTH(CERTAIN, 1, "january|janeiro|enero"),        MONTH(FRAGMENT, 1, "jan|ene"),
    MONTH(CERTAIN, 2, "february|fevereiro|febrero"),   MONTH(FRAGMENT, 2, "feb|fev"),
    MONTH(CERTAIN, 3, "marzo"),                        MONTH(FRAGMENT, 3, "mar"),
    MONTH(AMBIGUOUS, 3, "march|marco"),
    MONTH(CERTAIN, 4, "april|abril"),                  MONTH(FRAGMENT, 4, "apr|abr"),
    MONTH(AMBIGUOUS, 5, "may|maio|mayo"),              MONTH(FRAGMENT, 5, "mai"),
    MONTH(CERTAIN, 6, "june|junho|junio"),             MONTH(FRAGMENT, 6, "jun"),
    MONTH(CERTAIN, 7, "july|julho|julio"),             MONTH(FRAGMENT, 7, "jul"),
    MONTH(CERTAIN, 8, "august|agosto"),                MONTH(FRAGMENT, 8, "aug|ago"),
    MONTH(CERTAIN, 9, "september|setembro|septiembre|setiembre"),
    MONTH(FRAGMENT, 9, "sep|sept|set"),
    MONTH(CERTAIN, 10, "october|outubro|octubre"),     MONTH(FRAGMENT, 10, "oct|out"),
    MONTH(CERTAIN, 11, "november|novembro|noviembre"), MONTH(FRAGMENT, 11, "nov"),
    MONTH(CERTAIN, 12, "december|dezembro|diciembre"), MONTH(FRAGMENT, 12, "dec|dez|dic"),

    PERIOD(SEASON, 301, 531, 0, "spring|primavera"),
    PERIOD(SEASON, 601, 831, 0, "summer|verao|verano"),
    PERIOD(SEASON, 901, 1131, 0, "autumn|fall|outono|otono"),
    PERIOD(SEASON, 1201, 231, 0, "winter|inverno|invierno"),
    PERIOD(DAYS, 1224, 1226, 0, "christmas|xmas|natal|navidad|navidades"),
    PERIOD(DAYS, 1224, 1224, 0, "christmas eve|vespera de natal|consoada|nochebuena"),
    PERIOD(DAYS, 1225, 1225, 0, "christmas day|dia de natal|dia de navidad"),
    PERIOD(DAYS, 1231, 101, 0, "new year s eve|new years eve|reveillon|passagem de ano|"
                               "vespera de ano novo|nochevieja|fin de ano"),
    PERIOD(DAYS, 1231, 101, -1, "new year|new year s|new years|ano novo|ano nuevo"),
    PERIOD(DAYS, 101, 101, 0, "new year s day|new years day"),
    PERIOD(DAYS, 214, 214, 0, "valentine s day|valentines day|sao valentim|san valentin"),
    PERIOD(DAYS, 1031, 1031, 0, "halloween|dia das bruxas"),
    PERIOD(EASTER, -2, 1, 0, "easter|pascoa|pascua"),
    PERIOD(EASTER, 0, 0, 0, "easter sunday|domingo de pascoa|domingo de pascua"),
    PERIOD(EASTER, -7, 0, 0, "holy week|semana santa"),
    PERIOD(EASTER, -51, -46, 0, "carnaval"),

    SURE(WEEKDAY, 0, "monday|segunda|segunda feira|lunes"),
    SURE(WEEKDAY, 1, "tuesday|terca|terca feira|martes"),
    SURE(WEEKDAY, 2, "wednesday|quarta|quarta feira|miercoles"),
    SURE(WEEKDAY, 3, "thursday|quinta|quinta feira|jueves"),
    SURE(WEEKDAY, 4, "friday|sexta|sexta feira|viernes"),
    SURE(WEEKDAY, 5, "saturday|sabado"),
    SURE(WEEKDAY, 6, "sunday|domingo"),
    SURE(NEAR_DAY, 0, "today|hoje|hoy"),
    SURE(NEAR_DAY, 1, "yesterday|last night|ontem|ontem a noite|ayer|anoche"),
    SURE(NEAR_DAY, 2, "day before yesterday|anteontem|anteayer"),

    SURE(NUMBER, 1, "a|one|um|uma|un|una"), SURE(NUMBER, 2, "two|dois|duas|dos"),
    SURE(NUMBER, 3, "three|tres"),          SURE(NUMBER, 4, "four|quatro|cuatro"),
    SURE(NUMBER, 5, "five|cinco"),          SURE(NUMBER, 6, "six|seis"),
    SURE(NUMBER, 7, "seven|sete|siete"),    SURE(NUMBER, 8, "eight|oito|ocho"),
    SURE(NUMBER, 9, "nine|nove|nueve"),     SURE(NUMBER, 10, "ten|dez|diez"),
    SURE(UNIT, ICA_UNIT_DAY, "day|days|dia|dias"),
    SURE(UNIT, ICA_UNIT_WEEKEND, "weekend|weekends|fim de semana|final de semana|fin de semana"),
    SURE(UNIT, ICA_UNIT_WEEK, "week|weeks|semana|semanas"),
    SURE(UNIT, ICA_UNIT_MONTH, "month|months|mes|meses"),
    SURE(UNIT, ICA_UNIT_YEAR, "year|years|year s|ano|anos"),
    SURE(LAST, 0, "last|past|previous|passado|passada|pasado|pasada|pasadas|"
                  "ultimo|ultima|ultimos|ultimas"),
    SURE(THIS, 0, "this|este|esta|neste|nesta|deste|desta|esse|essa|nesse|nessa"),
    SURE(AGO, 0, "ago|atras"),
    SURE(AGO_BEFORE, 0, "ha|faz|hace"),
};
/* clang-format on */

/* The value of a word of `min_size` to `max_size` digits; otherwise -1. */
static int number_at(const struct ica_query_words *words, size_t at, size_t min_size,
                     size_t max_size)
{
    const char *word = at < words->n ? words->items[at].text.folded : "";
    size_t size = strspn(word, "0123456789");
    return size >= min_size && size <= max_size ? (int)strtol(word, NULL, 10) : -1;
}

static struct ica_date_word number_word(int value, int min, int max, size_t n_words)
{
    return (struct ica_date_word){.n_words = value >= min && value <= max ? n_words : 0,
                                  .value = value,
                                  .certainty = ICA_DATE_CERTAIN};
}

static bool has_suffix(const struct ica_query_words *words, size_t at, const char *suffixes)
{
    return ica_query_words_match(words, at + 1, suffixes) && words->items[at + 1].is_joined;
}

static struct ica_date_word read_decade(const struct ica_query_words *words, size_t at,
                                        int this_year)
{
    size_t n_before = ica_query_words_match(words, at, "anos|decada de");
    int year = number_at(words, at + n_before, 2, 4);
    if (year < 0 || year % 10 != 0 || (n_before == 0 && !has_suffix(words, at, "s"))) {
        return (struct ica_date_word){0};
    }
    if (year < 100) {
        year += 2000 + year <= this_year ? 2000 : 1900;
    }
    return number_word(year, FIRST_YEAR, this_year, n_before ? n_before + 1 : 2);
}

static struct ica_date_word look_up(const struct ica_query_words *words, size_t at,
                                    enum ica_date_part part)
{
    struct ica_date_word best = {0};
    for (size_t i = 0; i < ICA_ARRAY_LEN(entries); i++) {
        const struct entry *entry = &entries[i];
        size_t n = entry->part == part ? ica_query_words_match(words, at, entry->phrases) : 0;
        if (n > best.n_words) {
            best = (struct ica_date_word){n, entry->value, entry->certainty, entry->yearly};
        }
    }
    return best;
}

struct ica_date_word ica_date_word_read(const struct ica_query_words *words, size_t at,
                                        enum ica_date_part part, int this_year)
{
    if (part == ICA_PART_DAY) {
        size_t n_words = has_suffix(words, at, "st|nd|rd|th|o") ? 2 : 1;
        return number_word(number_at(words, at, 1, 2), 1, 31, n_words);
    }
    if (part == ICA_PART_DIGITS) {
        return number_word(number_at(words, at, 1, 2), 0, 99, 1);
    }
    if (part == ICA_PART_YEAR) {
        return number_word(number_at(words, at, 4, 4), FIRST_YEAR, this_year + 1, 1);
    }
    if (part == ICA_PART_NUMBER && number_at(words, at, 1, 3) > 0) {
        return number_word(number_at(words, at, 1, 3), 1, 999, 1);
    }
    return part == ICA_PART_DECADE ? read_decade(words, at, this_year) : look_up(words, at, part);
}
