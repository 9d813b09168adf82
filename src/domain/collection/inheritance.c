/* SPDX-License-Identifier: Apache-2.0 */
/* Walks the log as it was written, and lets each decision name the heirs that it concerns. */
#include "domain/collection/inheritance.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "base/text.h"
#include "domain/collection/user_albums.h"
#include "domain/dataset/dataset.h"

/* The sets have a bit for each kind of decision. */
struct image {
    int64_t heir; /* 0 unless it is leaving */
    bool is_apart;
    bool was_apart;
    uint32_t overruled;  /* kinds in which its heir has a decision that it lacks */
    int64_t replaced_in; /* the last decision that gave its place in albums to a third image */
    uint32_t switches;   /* kinds that are on for it, at the current decision */
    int64_t spared_in;   /* the last decision that must not take anything from this heir */
};

struct walk {
    const struct ica_succession *successions;
    size_t n;
    struct image *images; /* by number; item 0 stands for all higher numbers */
    int64_t last_image;
    struct ica_user_albums albums; /* at the current decision */
};

static struct image *image_of(const struct walk *walk, int64_t number)
{
    return &walk->images[number > 0 && number <= walk->last_image ? number : 0];
}

static int64_t successor_of(const struct walk *walk, int64_t number)
{
    return image_of(walk, number)->heir ? image_of(walk, number)->heir : number;
}

static uint32_t bit(enum ica_decision_kind kind)
{
    return UINT32_C(1) << kind;
}

static void overrule(const struct walk *walk, const struct ica_decision *decision)
{
    for (size_t i = 0; i < walk->n; i++) {
        const struct ica_succession *pair = &walk->successions[i];
        if (ica_decision_names(decision, pair->heir) &&
            !ica_decision_names(decision, pair->image)) {
            walk->images[pair->image].overruled |= bit(decision->kind);
        }
    }
}

/* Find the decisions that keep earlier ones from passing. */
static void look_ahead(const struct walk *walk, const struct ica_decision *decision)
{
    if (decision->kind == ICA_DECISION_DATE) { /* two shifts would add up */
        overrule(walk, decision);
    }
    for (size_t i = 0; i < decision->n_images && decision->instead; i++) {
        struct image *image = image_of(walk, decision->images[i]);
        if (decision->instead[i] && successor_of(walk, decision->instead[i]) != image->heir) {
            image->replaced_in = decision->number;
        }
    }
}

static bool passes(const struct ica_decision *decision, const struct image *image)
{
    enum ica_decision_kind kind = decision->kind;
    /* "Right" and "wrong" judge the file's folder. */
    bool is_about_file = kind == ICA_DECISION_CULL || kind == ICA_DECISION_KEEP ||
                         kind == ICA_DECISION_DISTINCT ||
                         (kind == ICA_DECISION_LABEL && *decision->text &&
                          !ica_text_starts_with(decision->text, ICA_CLASS_PREFIX));
    bool is_about_group = ica_decision_has_group(kind) && kind != ICA_DECISION_HIDE;
    return image->heir && !is_about_file && !(is_about_group && image->is_apart) &&
           !(image->overruled & bit(kind)) &&
           !(ica_decision_is_about_album(kind) && decision->number < image->replaced_in);
}

/* Showing one of two hidden copies, or removing one of two from an album, spares their heir. */
static void spare_heirs(const struct walk *walk, const struct ica_decision *decision)
{
    const struct ica_user_album *album = decision->kind == ICA_DECISION_ALBUM_REMOVE
                                             ? ica_user_albums_find(&walk->albums, decision->group)
                                             : NULL;
    for (size_t i = 0; album && i < album->n; i++) {
        image_of(walk, successor_of(walk, album->images[i]))->spared_in = decision->number;
    }
    walk->images[0].spared_in = 0;
    if (!ica_decision_is_switch(decision->kind)) {
        return;
    }
    uint32_t kind = bit(decision->kind);
    for (size_t i = 0; i < decision->n_images; i++) {
        struct image *image = image_of(walk, decision->images[i]);
        image->switches = *decision->text ? image->switches | kind : image->switches & ~kind;
    }
    for (size_t i = 0; i < walk->n && !*decision->text; i++) {
        struct image *heir = &walk->images[walk->successions[i].heir];
        if ((heir->switches | walk->images[walk->successions[i].image].switches) & kind) {
            heir->spared_in = decision->number;
        }
    }
}

/* The image stays in the list, so that it is still hidden if it comes back. But a place in an album
 * or on a cover has room for only one. */
static size_t list_images(const struct walk *walk, const struct ica_decision *decision,
                          int64_t out[])
{
    bool has_order =
        ica_decision_is_about_album(decision->kind) || decision->kind == ICA_DECISION_COVER;
    size_t n = 0;
    for (size_t i = 0; i < decision->n_images; i++) {
        const struct image *image = image_of(walk, decision->images[i]);
        bool is_passed = passes(decision, image);
        if (is_passed && walk->images[image->heir].spared_in != decision->number) {
            out[n++] = image->heir;
        }
        if (!(is_passed && has_order) && image->spared_in != decision->number) {
            out[n++] = decision->images[i];
        }
    }
    return has_order ? n : ica_numbers_sort_unique(out, n);
}

static size_t list_witnesses(const struct walk *walk, const struct ica_decision *decision,
                             int64_t out[])
{
    for (size_t i = 0; i < decision->n_witnesses; i++) {
        int64_t witness = decision->witnesses[i];
        const struct image *image = image_of(walk, witness);
        bool stays =
            ica_decision_has_group(decision->kind) && (image->is_apart || image->was_apart);
        out[i] = stays ? witness : successor_of(walk, witness);
    }
    return ica_numbers_sort_unique(out, decision->n_witnesses);
}

static bool differ(const int64_t a[], size_t n_a, const int64_t b[], size_t n_b)
{
    return n_a != n_b || (n_a > 0 && memcmp(a, b, n_a * sizeof *a) != 0);
}

/* A cull that gave an image's place in albums to a third one notes the heir, because an undo cannot
 * give the place back to a file that has gone. Returns whether any heir is new. */
static bool note_heirs(const struct walk *walk, struct ica_decision *cull, int64_t heirs[])
{
    bool has_changed = false;
    for (size_t i = 0; i < cull->n_images; i++) {
        int64_t noted = cull->heirs ? cull->heirs[i] : 0;
        const struct image *holder = image_of(walk, noted ? noted : cull->images[i]);
        bool is_passed =
            noted ? holder->replaced_in < cull->number : holder->replaced_in == cull->number;
        heirs[i] = holder->heir && is_passed ? holder->heir : noted;
        has_changed |= heirs[i] != noted;
    }
    cull->heirs = has_changed ? heirs : cull->heirs;
    return has_changed;
}

/* Change the lists of `decision` to new ones in `memory`. Returns whether any differs. */
static bool pass_on(const struct walk *walk, struct ica_decision *decision,
                    struct ica_scratch *memory)
{
    const struct ica_decision old = *decision;
    int64_t *images = ica_scratch_array(memory, 2 * old.n_images, sizeof *images);
    int64_t *witnesses = ica_scratch_array(memory, old.n_witnesses, sizeof *witnesses);
    if (memory->failed) {
        return false;
    }
    if (old.instead) {
        for (size_t i = 0; i < old.n_images; i++) {
            bool is_kept = old.instead[i] == old.images[i];
            images[i] = is_kept ? old.images[i] : successor_of(walk, old.instead[i]);
        }
        decision->instead = images;
        bool has_new_heirs = note_heirs(walk, decision, images + old.n_images);
        return has_new_heirs || differ(old.instead, old.n_images, images, old.n_images);
    }
    if (old.kind == ICA_DECISION_LABEL || old.kind == ICA_DECISION_PLACE) {
        overrule(walk, &old);
    }
    spare_heirs(walk, &old);
    decision->images = images;
    decision->n_images = list_images(walk, &old, images);
    decision->witnesses = witnesses;
    decision->n_witnesses = list_witnesses(walk, &old, witnesses);
    return differ(old.images, old.n_images, images, decision->n_images) ||
           differ(old.witnesses, old.n_witnesses, witnesses, decision->n_witnesses);
}

enum ica_status ica_decisions_pass_on(const struct ica_decisions *decisions,
                                      const struct ica_succession successions[], size_t n,
                                      ica_rewrite_decision *rewrite, void *context,
                                      struct ica_error *err)
{
    struct walk walk = {.successions = successions, .n = n};
    for (const struct ica_succession *pair = successions; pair < successions + n; pair++) {
        int64_t higher = pair->image > pair->heir ? pair->image : pair->heir;
        walk.last_image = higher > walk.last_image ? higher : walk.last_image;
    }
    walk.images = ica_array_new((size_t)walk.last_image + 1, sizeof *walk.images);
    if (!walk.images) {
        return ica_error_nomem(err, "the decisions");
    }
    for (size_t i = 0; i < n; i++) {
        walk.images[successions[i].image] = (struct image){.heir = successions[i].heir,
                                                           .is_apart = successions[i].is_apart,
                                                           .was_apart = successions[i].was_apart};
        walk.images[successions[i].image].switches =
            successions[i].starts_hidden ? bit(ICA_DECISION_HIDE) : 0;
        walk.images[successions[i].heir].switches =
            successions[i].heir_starts_hidden ? bit(ICA_DECISION_HIDE) : 0;
    }
    for (size_t d = 0; d < decisions->n; d++) {
        if (!decisions->items[d].is_undone) {
            look_ahead(&walk, &decisions->items[d]);
        }
    }
    enum ica_status status = ICA_OK;
    for (size_t d = 0; d < decisions->n && !status; d++) {
        struct ica_decision decision = decisions->items[d];
        struct ica_scratch memory = {0};
        if ((decision.is_past && !decision.heirs) || ica_decision_is_about_people(decision.kind)) {
            continue;
        }
        decision.is_undone = decision.is_past; /* the others may be redone */
        status = ica_user_albums_apply(&walk.albums, &decision, err);
        if (!status && pass_on(&walk, &decision, &memory)) {
            status = rewrite(context, &decision, err);
        }
        status = memory.failed ? ica_error_nomem(err, "the decisions") : status;
        ica_scratch_clear(&memory);
    }
    ica_user_albums_clear(&walk.albums);
    free(walk.images);
    return status;
}
