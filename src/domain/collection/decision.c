/* SPDX-License-Identifier: Apache-2.0 */
/* Decisions: the log of manual edits to a collection. A gather moves images into a group; witnesses
 * are sample members that identify a group after regrouping. */
#include "domain/collection/decision.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "base/text.h"
#include "domain/collection/collection.h"
#include "domain/events/calendar.h"
#include "domain/events/period.h"
#include "domain/image/local_time.h"
#include "domain/places/coordinates.h"
#include "domain/places/photo_place.h"

/* ---- The log ---- */

const struct ica_choice ica_decision_kinds[] = {
    {"gather", ICA_DECISION_GATHER},
    {"name", ICA_DECISION_NAME},
    {"describe", ICA_DECISION_DESCRIBE},
    {"cover", ICA_DECISION_COVER},
    {"hide", ICA_DECISION_HIDE},
    {"pin", ICA_DECISION_PIN},
    {"distinct", ICA_DECISION_DISTINCT},
    {"keep", ICA_DECISION_KEEP},
    {"label", ICA_DECISION_LABEL},
    {"fits", ICA_DECISION_FITS},
    {"cull", ICA_DECISION_CULL},
    {"fine", ICA_DECISION_FINE},
    {"theme", ICA_DECISION_THEME},
    {"date", ICA_DECISION_DATE},
    {"place", ICA_DECISION_PLACE},
    {"favourite", ICA_DECISION_FAVOURITE},
    {"split", ICA_DECISION_SPLIT},
    {"differ", ICA_DECISION_DIFFER},
    {"doubt", ICA_DECISION_DOUBT},
    {"album-add", ICA_DECISION_ALBUM_ADD},
    {"album-move", ICA_DECISION_ALBUM_MOVE},
    {"album-remove", ICA_DECISION_ALBUM_REMOVE},
    {"album-name", ICA_DECISION_ALBUM_NAME},
    {"album-delete", ICA_DECISION_ALBUM_DELETE},
    {"person-name", ICA_DECISION_PERSON_NAME},
    {"person-merge", ICA_DECISION_PERSON_MERGE},
    {"person-distinct", ICA_DECISION_PERSON_DISTINCT},
    {"person-remove", ICA_DECISION_PERSON_REMOVE},
    {"person-hide", ICA_DECISION_PERSON_HIDE},
    {"person-cover", ICA_DECISION_PERSON_COVER},
    {0},
};

bool ica_decision_has_group(enum ica_decision_kind kind)
{
    return kind != ICA_DECISION_DISTINCT && kind != ICA_DECISION_KEEP &&
           kind != ICA_DECISION_LABEL && kind != ICA_DECISION_CULL && kind != ICA_DECISION_FINE &&
           kind != ICA_DECISION_FAVOURITE && kind != ICA_DECISION_DOUBT &&
           !ica_decision_is_correction(kind) && !ica_decision_is_about_album(kind) &&
           !ica_decision_is_about_people(kind);
}

bool ica_decision_affects_groups(const struct ica_decision *decision)
{
    return ica_decision_has_group(decision->kind) &&
           (decision->kind != ICA_DECISION_HIDE || decision->group != ICA_NO_CLUSTER);
}

bool ica_decision_is_correction(enum ica_decision_kind kind)
{
    return kind == ICA_DECISION_DATE || kind == ICA_DECISION_PLACE;
}

bool ica_decision_creates_group(const struct ica_decision *decision)
{
    return (decision->kind == ICA_DECISION_GATHER || decision->kind == ICA_DECISION_SPLIT) &&
           decision->group >= 0 && decision->group_size == 0;
}

bool ica_decision_names(const struct ica_decision *decision, int64_t image)
{
    return ica_number_find(decision->images, decision->n_images, image) != SIZE_MAX;
}

const struct ica_decision *ica_decision_on_copies(const struct ica_decision decisions[],
                                                  size_t n_decisions, const int64_t copies[],
                                                  size_t n_copies)
{
    for (size_t d = n_decisions; d-- > 0;) {
        const struct ica_decision *decision = &decisions[d];
        bool counts = decision->kind == ICA_DECISION_KEEP && !decision->is_undone;
        bool names_one = false;
        bool knew_all = true;
        for (size_t i = 0; i < n_copies && counts; i++) {
            names_one |= ica_decision_names(decision, copies[i]);
            knew_all &= copies[i] <= decision->last_image;
        }
        if (names_one) {
            return knew_all ? decision : NULL;
        }
    }
    return NULL;
}

size_t ica_witnesses_choose(const int64_t images[], size_t n, int64_t out[ICA_MAX_WITNESSES])
{
    size_t n_chosen = n < ICA_MAX_WITNESSES ? n : ICA_MAX_WITNESSES;
    for (size_t i = 0; i < n_chosen; i++) {
        out[i] = images[i * n / n_chosen];
    }
    return n_chosen;
}

static int64_t *copy_numbers(const int64_t numbers[], size_t n)
{
    int64_t *copy = ica_array_new(n, sizeof *copy);
    if (copy && n) {
        memcpy(copy, numbers, n * sizeof *copy);
    }
    return copy;
}

bool ica_decisions_add(struct ica_decisions *decisions, const struct ica_decision *decision)
{
    if (!ICA_RESERVE(decisions->items, decisions->capacity, decisions->n + 1)) {
        return false;
    }
    struct ica_decision *copy = &decisions->items[decisions->n++];
    *copy = *decision;
    copy->witnesses = copy_numbers(decision->witnesses, decision->n_witnesses);
    copy->images = copy_numbers(decision->images, decision->n_images);
    copy->instead = decision->instead ? copy_numbers(decision->instead, decision->n_images) : NULL;
    copy->heirs = decision->heirs ? copy_numbers(decision->heirs, decision->n_images) : NULL;
    copy->contents = copy_numbers(decision->contents, decision->n_contents);
    copy->groups = copy_numbers(decision->groups, decision->n_groups);
    copy->text = ica_text_copy(decision->text);
    copy->theme = decision->theme ? ica_text_copy(decision->theme) : NULL;
    copy->note = decision->note ? ica_text_copy(decision->note) : NULL;
    return (copy->note || !decision->note) && copy->witnesses && copy->images && copy->groups &&
           copy->contents && (copy->heirs || !decision->heirs) &&
           (copy->instead || !decision->instead) && copy->text && (copy->theme || !decision->theme);
}

void ica_decisions_clear(struct ica_decisions *decisions)
{
    for (size_t i = 0; i < decisions->n; i++) {
        free((void *)decisions->items[i].witnesses);
        free((void *)decisions->items[i].images);
        free((void *)decisions->items[i].instead);
        free((void *)decisions->items[i].heirs);
        free((void *)decisions->items[i].contents);
        free((void *)decisions->items[i].groups);
        free((void *)decisions->items[i].text);
        free((void *)decisions->items[i].theme);
        free((void *)decisions->items[i].note);
    }
    free(decisions->items);
    *decisions = (struct ica_decisions){0};
}

bool ica_decisions_for_grouping(const struct ica_decision decisions[], size_t n,
                                const struct ica_grouping *grouping, struct ica_decision out[])
{
    int64_t scope = ica_grouping_scope(grouping);
    bool is_by_category = ica_grouping_is_by_category(grouping->settings);
    int64_t *created = ica_array_new(n, sizeof *created);
    bool *is_hidden = ica_array_new(n, sizeof *is_hidden); /* per group that a user created */
    bool has_memory = created && is_hidden;
    size_t n_created = 0;
    for (size_t i = 0; i < n && has_memory; i++) {
        if (ica_decision_creates_group(&decisions[i])) {
            created[n_created++] = decisions[i].group;
        }
    }
    n_created = has_memory ? ica_numbers_sort_unique(created, n_created) : 0;
    for (size_t i = 0; i < n && has_memory; i++) {
        const struct ica_decision *decision = &decisions[i];
        size_t slot = ica_number_find(created, n_created, decision->group);
        if (slot != SIZE_MAX && decision->kind == ICA_DECISION_HIDE && !decision->is_undone &&
            decision->scope != scope) {
            is_hidden[slot] = *decision->text != 0;
        }
    }
    for (size_t i = 0; i < n && has_memory; i++) {
        size_t slot = ica_number_find(created, n_created, decisions[i].group);
        out[i] = decisions[i];
        if (out[i].scope != scope) {
            out[i].is_undone |=
                ica_decision_affects_groups(&out[i]) && (slot == SIZE_MAX || !is_hidden[slot]);
        } else if (is_by_category && ica_decision_has_group(out[i].kind) && out[i].group >= 0) {
            out[i].n_witnesses = 0;
            out[i].n_images = out[i].n_groups > 0 ? 0 : out[i].n_images;
            out[i].is_undone |=
                slot == SIZE_MAX && !ica_grouping_fixed_text(grouping, out[i].group);
        }
    }
    free(created);
    free(is_hidden);
    return has_memory;
}

static void revise_drafts(const struct ica_decision *decision, const int64_t numbers[], size_t n,
                          struct ica_class_draft drafts[])
{
    bool confirms = decision->kind == ICA_DECISION_GATHER && !decision->is_old_merge;
    for (size_t i = 0; i < n && decision->n_groups > 0; i++) {
        if (ica_number_find(decision->groups, decision->n_groups, drafts[i].group) != SIZE_MAX) {
            drafts[i].group = decision->group;
        }
    }
    for (size_t k = 0; k < decision->n_images && decision->n_groups == 0; k++) {
        size_t i = ica_number_find(numbers, n, decision->images[k]);
        if (i != SIZE_MAX && (decision->kind == ICA_DECISION_GATHER || !drafts[i].is_confirmed)) {
            drafts[i].group = decision->group;
            drafts[i].is_confirmed |= confirms;
        }
    }
}

static void start_drafts(const struct ica_grouping *grouping, const int64_t numbers[], size_t n,
                         struct ica_class_draft out[])
{
    for (size_t i = 0; i < n; i++) {
        out[i] = (struct ica_class_draft){numbers[i], ICA_NO_CLUSTER, false};
    }
    bool is_learnt = grouping->n_drafts > 0 || grouping->answers_stamp;
    for (size_t k = 0; k < (is_learnt ? grouping->n_drafts : grouping->n_assignments); k++) {
        const struct ica_class_draft draft =
            is_learnt ? grouping->drafts[k]
                      : (struct ica_class_draft){grouping->assignments[k].image,
                                                 grouping->assignments[k].group, false};
        size_t i = ica_number_find(numbers, n, draft.image);
        if (i != SIZE_MAX) {
            out[i] = draft;
        }
    }
}

static bool moves_images(const struct ica_decision *decision)
{
    return !decision->is_undone &&
           (decision->kind == ICA_DECISION_GATHER || decision->kind == ICA_DECISION_SPLIT);
}

static bool was_answered(const struct ica_decisions *decisions, int64_t scope, int64_t image)
{
    bool is_answered = false;
    for (size_t d = 0; d < decisions->n && !is_answered; d++) {
        const struct ica_decision *one = &decisions->items[d];
        is_answered = one->kind == ICA_DECISION_GATHER && !one->is_undone && one->scope == scope &&
                      one->n_groups == 0 && !one->is_old_merge && ica_decision_names(one, image);
    }
    return is_answered;
}

/* Version 0.6.0 stored the images of old merges as confirmed when it made classes of the groups. */
static void unconfirm_merged(const struct ica_decisions *decisions, const int64_t numbers[],
                             size_t n, struct ica_class_draft drafts[])
{
    for (size_t d = 0; d < decisions->n; d++) {
        const struct ica_decision *one = &decisions->items[d];
        for (size_t k = 0; one->is_old_merge && k < one->n_images; k++) {
            size_t i = ica_number_find(numbers, n, one->images[k]);
            if (i != SIZE_MAX && drafts[i].is_confirmed) {
                drafts[i].is_confirmed = was_answered(decisions, one->scope, numbers[i]);
            }
        }
    }
}

bool ica_decisions_revise_drafts(const struct ica_decisions *decisions,
                                 const struct ica_grouping *grouping, const int64_t numbers[],
                                 size_t n, struct ica_class_draft out[])
{
    start_drafts(grouping, numbers, n, out);
    unconfirm_merged(decisions, numbers, n, out);
    struct ica_decision *own = ica_array_new(decisions->n, sizeof *own);
    bool ok = own && ica_decisions_for_grouping(decisions->items, decisions->n, grouping, own);
    for (size_t d = 0; d < decisions->n && ok; d++) {
        if (moves_images(&own[d])) {
            revise_drafts(&own[d], numbers, n, out);
        }
    }
    free(own);
    return ok;
}

/* Answers about classes have no witnesses, and one that starts a class has its name. */
static bool looks_like_old_merge(const struct ica_decision *move)
{
    return move->may_be_merge && move->kind == ICA_DECISION_GATHER && move->n_groups == 0 &&
           move->n_images > 1 &&
           (move->n_witnesses > 0 || (ica_decision_creates_group(move) && !*move->text));
}

/* `sources` has room for `n` groups. The command line's merges also listed the members of
 * their target, which shows even after the images were grouped anew. */
static bool takes_whole_groups(const struct ica_decision *move, const int64_t numbers[], size_t n,
                               const struct ica_class_draft drafts[], int64_t sources[])
{
    bool has_witnesses = move->n_witnesses > 0 && move->n_images > move->group_size;
    for (size_t k = 0; k < move->n_witnesses && has_witnesses; k++) {
        has_witnesses = ica_decision_names(move, move->witnesses[k]);
    }
    size_t n_moved = 0;
    for (size_t k = 0; k < move->n_images; k++) {
        size_t i = ica_number_find(numbers, n, move->images[k]);
        if (i != SIZE_MAX && drafts[i].group != move->group) {
            sources[n_moved++] = drafts[i].group;
        }
    }
    size_t n_sources = ica_numbers_sort_unique(sources, n_moved);
    size_t n_members = 0;
    for (size_t i = 0; i < n && numbers[i] <= move->last_image; i++) {
        n_members += ica_number_find(sources, n_sources, drafts[i].group) != SIZE_MAX;
    }
    return has_witnesses || (n_sources > 0 && sources[0] != ICA_NO_CLUSTER && n_members == n_moved);
}

bool ica_decisions_find_old_merges(struct ica_decisions *decisions,
                                   const struct ica_grouping *grouping, const int64_t numbers[],
                                   size_t n)
{
    size_t end = decisions->n;
    while (end > 0 && !looks_like_old_merge(&decisions->items[end - 1])) {
        end--;
    }
    if (end == 0) {
        return true;
    }
    struct ica_scratch memory = {0};
    struct ica_class_draft *drafts = ica_scratch_array(&memory, n, sizeof *drafts);
    int64_t *sources = ica_scratch_array(&memory, n, sizeof *sources);
    struct ica_decision *own = ica_scratch_array(&memory, end, sizeof *own);
    bool ok = !memory.failed && ica_decisions_for_grouping(decisions->items, end, grouping, own);
    if (ok) {
        start_drafts(grouping, numbers, n, drafts);
    }
    for (size_t d = 0; d < end && ok; d++) {
        struct ica_decision *move = &decisions->items[d];
        if (moves_images(&own[d])) {
            move->is_old_merge |=
                looks_like_old_merge(move) && takes_whole_groups(move, numbers, n, drafts, sources);
            revise_drafts(&own[d], numbers, n, drafts);
        }
    }
    ica_scratch_clear(&memory);
    return ok;
}

/* ---- Hidden images ---- */

struct visibility {
    size_t n;
    const struct ica_decision **cause; /* per image: the decision that hid or showed it, or NULL */
};

/* Whether the image was hidden with a group of the decision's scope. */
static bool is_hidden_in_scope(const struct ica_decision *cause,
                               const struct ica_decision *decision)
{
    return cause && cause->group != ICA_NO_CLUSTER && cause->scope == decision->scope;
}

/* A merge that only happens to include hidden images must not reveal them. */
static bool moves_only_hidden(const struct visibility *state, const struct ica_decision *move)
{
    for (size_t k = 0; k < move->n_images; k++) {
        size_t i = (size_t)move->images[k];
        if (i >= state->n || !is_hidden_in_scope(state->cause[i], move)) {
            return false;
        }
    }
    return true;
}

static void apply_visibility(const struct visibility *state, const struct ica_decision *decision)
{
    bool is_move = decision->kind == ICA_DECISION_GATHER;
    bool has_group = is_move || decision->group != ICA_NO_CLUSTER;
    bool releases = is_move || (has_group && !*decision->text);
    for (size_t k = 0; k < decision->n_images; k++) {
        size_t i = (size_t)decision->images[k];
        if (i >= state->n) {
            continue;
        }
        const struct ica_decision *cause = state->cause[i];
        if (releases) {
            state->cause[i] = is_hidden_in_scope(cause, decision) ? NULL : cause;
        } else if (!has_group || !cause || !*cause->text) {
            state->cause[i] = decision;
        }
    }
    /* Showing a group also shows the images that have left it since. */
    for (size_t i = 0; i < state->n && releases && !is_move; i++) {
        if (state->cause[i] && state->cause[i]->group == decision->group) {
            state->cause[i] = NULL;
        }
    }
}

bool ica_decisions_mark_hidden(const struct ica_decisions *decisions, bool is_hidden[], size_t n)
{
    const struct visibility state = {n, ica_array_new(n, sizeof(const struct ica_decision *))};
    if (!state.cause) {
        return false;
    }
    for (size_t d = 0; d < decisions->n; d++) {
        const struct ica_decision *decision = &decisions->items[d];
        if (!decision->is_undone &&
            (decision->kind == ICA_DECISION_HIDE ||
             (decision->kind == ICA_DECISION_GATHER && moves_only_hidden(&state, decision)))) {
            apply_visibility(&state, decision);
        }
    }
    for (size_t i = 0; i < n; i++) {
        is_hidden[i] = state.cause[i] ? *state.cause[i]->text != 0 : is_hidden[i];
    }
    free((void *)state.cause);
    return true;
}

/* ---- Manual corrections to the dates and places of photos ---- */

#define DAY_LENGTH  (sizeof "1979-06-15" - 1)
#define MAX_DIGITS  7 /* This keeps the sums of a shift far from overflowing. */
#define MAX_DRIFT_S 1800
#define MAX_YEAR    9999
#define MAX_QUOTED  100

struct shift {
    int years; /* These are calendar years, for a camera that was set to the wrong one. */
    int64_t seconds;
};

static bool parse_shift(const char *text, struct shift *out)
{
    static const char units[] = "ydhms";
    static const int64_t unit_s[] = {0, ICA_DAY_S, ICA_HOUR_S, ICA_MINUTE_S, 1};
    if ((*text != '+' && *text != '-') || !text[1]) {
        return false;
    }
    int sign = *text++ == '-' ? -1 : 1;
    *out = (struct shift){0};
    for (const char *unit = units; *text; unit++, text++) {
        text += strspn(text, " ");
        size_t n_digits = strspn(text, "0123456789");
        unit = strchr(unit, text[n_digits]);
        if (n_digits == 0 || n_digits > MAX_DIGITS || !unit || !*unit) {
            return false;
        }
        int count = 0;
        while (*text != *unit) {
            count = 10 * count + sign * (*text++ - '0');
        }
        out->years += *unit == 'y' ? count : 0;
        out->seconds += count * unit_s[unit - units];
    }
    return true;
}

static bool shift_date(struct shift shift, struct ica_image_info *info)
{
    int64_t clock_s;
    if (ica_date_precision(info->taken_at) || !ica_photo_clock_s(info, &clock_s)) {
        return false;
    }
    int64_t day = ica_day_of_time(clock_s);
    struct ica_date date = ica_date_of_day(day);
    date.year += shift.years;
    clock_s += (ica_day_number(date) - day) * ICA_DAY_S + shift.seconds;
    int year = ica_date_of_day(ica_day_of_time(clock_s)).year;
    if (year < 1 || year > MAX_YEAR) {
        return false;
    }
    ica_clock_write(clock_s, false, info->taken_at);
    return true;
}

static bool set_date(const char *text, struct ica_image_info *info)
{
    struct ica_image_info given = {0};
    size_t length = strlen(text);
    /* In a file, midnight on this day means no date. */
    const char *parsed = strcmp(text, "1970-01-01") == 0 ? "1970-01-01 12:00" : text;
    ica_photo_take_date(&given, ICA_DATE_TAKEN, parsed, strlen(parsed), NULL, 0);
    /* That parser ignores what follows the time, so it would take "02:30 pm" for the night. */
    if (!*given.taken_at || *given.facts.utc_offset || text[strspn(text, "0123456789-: T")]) {
        return false;
    }
    if (length == DAY_LENGTH && !ica_date_precision(given.taken_at)) {
        /* Midnight would count for the evening before, or as a placeholder. */
        const char *time = info->taken_at + DAY_LENGTH;
        bool has_time = *info->taken_at && strcmp(time, " 00:00:00") != 0;
        memcpy(given.taken_at + DAY_LENGTH, has_time ? time : " 12:00:00",
               ICA_TAKEN_AT_SIZE - DAY_LENGTH);
    }
    memcpy(info->taken_at, given.taken_at, sizeof info->taken_at);
    return true;
}

static bool set_place(const char *text, struct ica_photo_facts *facts)
{
    double latitude;
    double longitude;
    if (!ica_coordinates_parse(text, &latitude, &longitude)) {
        return false;
    }
    ica_photo_take_place(facts, latitude, longitude);
    return facts->has_place;
}

bool ica_correction_apply(enum ica_decision_kind kind, const char *text,
                          struct ica_image_info *info)
{
    if (kind == ICA_DECISION_PLACE) {
        return set_place(text, &info->facts);
    }
    struct shift shift;
    bool is_shift = parse_shift(text, &shift);
    bool is_applied = is_shift ? shift_date(shift, info) : set_date(text, info);
    if (is_applied) {
        info->facts.date_kind = ICA_DATE_TAKEN;
    }
    /* A clock that is off by more than drift often has the wrong time zone too. */
    if (is_applied && (!is_shift || shift.years || llabs(shift.seconds) >= MAX_DRIFT_S)) {
        info->facts.utc_offset[0] = '\0';
    }
    return is_applied;
}

enum ica_status ica_correction_check_date(const char *text, struct ica_error *err)
{
    struct ica_image_info any = {.taken_at = "2000:06:15 12:00:00"};
    return ica_correction_apply(ICA_DECISION_DATE, text, &any)
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID,
                               "\"%.*s\" is not a date such as 1978, 1979-06, 1979-06-15 or "
                               "1979-06-15 14:30, or a shift such as +1y, -2d or +5h30m.",
                               (int)ica_text_cut(text, MAX_QUOTED), text);
}

enum ica_status ica_correction_resolve_place(const char *text, char out[ICA_COORDINATES_SIZE],
                                             struct ica_error *err)
{
    struct ica_photo_facts at = {0};
    if (!set_place(text, &at) && !ica_town_position(text, &at.latitude, &at.longitude)) {
        return ica_error_set(
            err, ICA_EINVALID,
            "Cannot place photos at \"%.*s\". Give a town such as \"Lagos, Portugal\", "
            "or coordinates such as \"37.10, -8.67\".",
            (int)ica_text_cut(text, MAX_QUOTED), text);
    }
    (void)snprintf(out, ICA_COORDINATES_SIZE, "%.6f, %.6f", at.latitude, at.longitude);
    return ICA_OK;
}

/* ---- Culling: which images users have kept or set aside (rejected) while cleaning up ---- */

const struct ica_choice ica_clean_up_sections[] = {
    {"duplicates", ICA_CLEAN_UP_DUPLICATES},
    {"bursts", ICA_CLEAN_UP_BURSTS},
    {"bad_shots", ICA_CLEAN_UP_BAD_SHOTS},
    {0},
};

bool ica_decision_marks_images(const struct ica_decision *decision)
{
    return !decision->is_undone &&
           (decision->kind == ICA_DECISION_CULL || decision->kind == ICA_DECISION_FINE ||
            decision->kind == ICA_DECISION_KEEP || decision->kind == ICA_DECISION_FAVOURITE);
}

static void apply(const struct ica_decision *decision, size_t i, struct ica_cull_mark *mark)
{
    if (decision->kind == ICA_DECISION_FAVOURITE) {
        mark->is_favourite = *decision->text != 0;
        mark->is_aside &= !mark->is_favourite;
        mark->instead = mark->is_aside ? mark->instead : 0;
        return;
    }
    bool culls = decision->kind == ICA_DECISION_CULL;
    mark->is_aside = culls && decision->instead[i] != decision->images[i];
    mark->instead = mark->is_aside ? decision->instead[i] : 0;
    if (decision->kind == ICA_DECISION_FINE) {
        mark->is_fine = true;
    } else {
        mark->decision = culls ? decision->number : 0;
    }
}

void ica_cull_marks_make(const struct ica_decisions *decisions, const int64_t numbers[], size_t n,
                         struct ica_cull_mark marks[])
{
    memset(marks, 0, n * sizeof *marks);
    for (size_t d = 0; d < decisions->n; d++) {
        const struct ica_decision *decision = &decisions->items[d];
        for (size_t i = 0; i < decision->n_images && ica_decision_marks_images(decision); i++) {
            size_t image = ica_number_find(numbers, n, decision->images[i]);
            if (image != SIZE_MAX) {
                apply(decision, i, &marks[image]);
            }
        }
    }
}

/* A replacement is not set aside when it is chosen, so each step leads to a later decision. */
bool ica_cull_find_keeper(const struct ica_cull_mark marks[], const int64_t numbers[], size_t n,
                          size_t image, size_t *keeper)
{
    while (marks[image].instead) {
        size_t next = ica_number_find(numbers, n, marks[image].instead);
        if (next == SIZE_MAX ||
            (marks[next].is_aside && marks[next].decision <= marks[image].decision)) {
            return false;
        }
        image = next;
    }
    *keeper = marks[image].is_aside ? SIZE_MAX : image;
    return true;
}
