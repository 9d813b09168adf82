/* SPDX-License-Identifier: Apache-2.0 */
/* Three steps: choose the pictures, caption them in batches, make one text per cluster.
 *
 * The pictures of a cluster are its most central members. Pictures that are near-duplicates of one
 * another, in whatever clusters they are, are looked at once. Pictures are decoded one batch at a
 * time, so that a handful of them is in memory however many clusters there are. One that cannot be
 * had is left out: the others of its cluster speak for it. */
#include "application/describing/caption_describer.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "base/text.h"
#include "domain/caption/caption_text.h"
#include "domain/stages.h"

struct caption_describer {
    struct ica_describer base;
    struct ica_captioner *captioner;
};

/* A picture to be captioned. */
struct look {
    size_t row;
    char text[ICA_MAX_CAPTION]; /* "" if there is none */
    char note[ICA_MAX_NOTE];    /* why */
};

/* What one call of describe works with. */
struct work {
    const struct caption_describer *describer;
    const struct ica_describe_request *request;
    const struct ica_monitor *monitor;
    struct look *looks;
    size_t n_looks;
    size_t *look_of_row; /* one per row: index into looks, or NO_LOOK */
    size_t *looks_of;    /* per cluster N_PICTURES indices into looks */
    size_t *n_looks_of;  /* per cluster: how many of these */
    size_t n_done;       /* looks of the batches before */
    struct ica_scratch memory;
};

#define NO_LOOK    SIZE_MAX
#define N_PICTURES 3 /* captioned per cluster */

static_assert(N_PICTURES <= ICA_MAX_SHARED_CAPTIONS, "all captions can vote");

/* ---- Choosing ----------------------------------------------------------------------------------
 */

/* The row to look at instead of `row`, the same for all near-duplicates: `stand_in` has one for
 * each row that has any. */
static void find_stand_ins(const struct ica_describe_request *request, size_t *stand_in)
{
    const struct ica_near_duplicates *duplicates = &request->clustering->near_duplicates;
    for (size_t i = 0; i < request->clustering->n; i++) {
        stand_in[i] = i;
    }
    for (size_t s = 0; s < duplicates->n_sets; s++) {
        const struct ica_duplicate_set *set = &duplicates->sets[s];
        for (size_t i = 0; i < set->n_members; i++) {
            stand_in[set->members[i]] = set->members[0];
        }
    }
}

static void add_look(struct work *work, size_t cluster, size_t row)
{
    size_t *look = &work->look_of_row[row];
    if (*look == NO_LOOK) {
        *look = work->n_looks;
        work->looks[work->n_looks++] = (struct look){.row = row};
    }
    size_t *of_cluster = work->looks_of + cluster * N_PICTURES;
    size_t n = work->n_looks_of[cluster];
    for (size_t i = 0; i < n; i++) {
        if (of_cluster[i] == *look) {
            return; /* a near-duplicate has the same word already */
        }
    }
    of_cluster[n] = *look;
    work->n_looks_of[cluster]++;
}

static void add_looks(struct work *work, size_t index, const size_t *stand_in)
{
    const struct ica_cluster *cluster = &work->request->clustering->clusters[index];
    for (size_t i = 0; i < cluster->n_members && work->n_looks_of[index] < N_PICTURES; i++) {
        add_look(work, index, stand_in[cluster->members[i]]);
    }
}

static enum ica_status work_init(struct work *work, struct ica_error *err)
{
    const struct ica_clustering *clustering = work->request->clustering;
    size_t n = clustering->n_clusters;
    size_t *stand_in = ica_scratch_array(&work->memory, clustering->n, sizeof *stand_in);
    work->look_of_row = ica_scratch_array(&work->memory, clustering->n, sizeof *work->look_of_row);
    work->n_looks_of = ica_scratch_array(&work->memory, n, sizeof *work->n_looks_of);
    work->looks_of = ica_scratch_array(&work->memory, n, N_PICTURES * sizeof *work->looks_of);
    work->looks = ica_scratch_array(&work->memory, n, N_PICTURES * sizeof *work->looks);
    if (work->memory.failed) {
        return ica_error_nomem(err, "the descriptions");
    }
    find_stand_ins(work->request, stand_in);
    for (size_t i = 0; i < clustering->n; i++) {
        work->look_of_row[i] = NO_LOOK;
    }
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        add_looks(work, c, stand_in);
    }
    return ICA_OK;
}

/* ---- Captioning --------------------------------------------------------------------------------
 */

/* Pictures count as the captioner tells; the user hears of clusters. */
static bool step(void *context, const char *stage, size_t done, size_t total)
{
    (void)total;
    const struct work *work = context;
    size_t n_clusters = work->request->clustering->n_clusters;
    double share = (double)(work->n_done + done) / (double)work->n_looks;
    return ica_monitor_step(work->monitor, stage, (size_t)(share * (double)n_clusters), n_clusters);
}

/* Fetch the picture of one look, or note why that is not possible. */
static enum ica_status fetch(const struct work *work, struct look *look, struct ica_pixels *out,
                             struct ica_error *err)
{
    const struct ica_picture_size size = {.crop = work->describer->captioner->crop};
    struct ica_error failure = {0};
    failure.status = ica_pictures_get(work->request->pictures, look->row, &size, out, &failure);
    if (ica_pictures_must_stop(failure.status)) {
        return ica_error_set(err, failure.status, "%s", failure.text);
    }
    if (failure.status) {
        ica_pixels_clear(out);
        (void)snprintf(look->note, sizeof look->note, "%.*s",
                       (int)ica_text_cut(failure.text, sizeof look->note - 1), failure.text);
    }
    return ICA_OK;
}

/* Files of the model that are missing or damaged are no mistake of whoever asks. */
static enum ica_status ask_captioner(const struct work *work, size_t n,
                                     const struct ica_pixels pictures[],
                                     const struct ica_monitor *monitor,
                                     struct ica_caption captions[], struct ica_error *err)
{
    struct ica_error failure = {0};
    enum ica_status status =
        ica_captioner_caption(work->describer->captioner, n, pictures, monitor, captions, &failure);
    bool of_files = status == ICA_ENOTFOUND || status == ICA_EINVALID;
    return status ? ica_error_set(err, of_files ? ICA_EMODEL : status, "%s", failure.text) : ICA_OK;
}

/* Caption the looks from `begin` on, as many as the captioner takes at once; `*end` is the next. */
static enum ica_status caption_batch(struct work *work, size_t begin, size_t *end,
                                     struct ica_pixels *pictures, struct ica_caption *captions,
                                     struct look **seen, struct ica_error *err)
{
    const struct ica_monitor monitor = {.step = step, .context = work};
    enum ica_status status = ICA_OK;
    size_t n = 0;
    size_t i = begin;
    work->n_done = begin;
    for (; i < work->n_looks && n < work->describer->captioner->max_pictures && !status; i++) {
        seen[n] = &work->looks[i];
        status = ica_monitor_step(&monitor, ICA_STAGE_DESCRIBING, 0, 1)
                     ? fetch(work, seen[n], &pictures[n], err)
                     : ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
        n += pictures[n].samples != NULL;
    }
    *end = i;
    if (!status && n > 0) {
        status = ask_captioner(work, n, pictures, &monitor, captions, err);
    }
    for (size_t k = 0; k < n; k++) {
        if (!status) {
            memcpy(seen[k]->text, captions[k].text, sizeof seen[k]->text);
        }
        ica_pixels_clear(&pictures[k]);
    }
    return status;
}

static enum ica_status caption_all(struct work *work, struct ica_error *err)
{
    size_t max = work->describer->captioner->max_pictures;
    struct ica_pixels *pictures = ica_scratch_array(&work->memory, max, sizeof *pictures);
    struct ica_caption *captions = ica_scratch_array(&work->memory, max, sizeof *captions);
    struct look **seen = ica_scratch_array(&work->memory, max, sizeof(struct look *));
    enum ica_status status = work->memory.failed ? ica_error_nomem(err, "the captions") : ICA_OK;
    for (size_t i = 0; i < work->n_looks && !status;) {
        status = caption_batch(work, i, &i, pictures, captions, seen, err);
    }
    return status;
}

/* ---- Telling -----------------------------------------------------------------------------------
 */

static void tell(const struct work *work, size_t cluster, struct ica_group_caption *out)
{
    const char *texts[N_PICTURES];
    size_t n = 0;
    const struct look *silent = NULL;
    for (size_t i = 0; i < work->n_looks_of[cluster]; i++) {
        const struct look *look = &work->looks[work->looks_of[cluster * N_PICTURES + i]];
        if (look->text[0]) {
            texts[n++] = look->text;
        } else if (!silent) {
            silent = look;
        }
    }
    if (n == 0) {
        const char *why = silent && silent->note[0]
                              ? silent->note
                              : "The captioning model returned no caption for the images.";
        (void)snprintf(out->note, sizeof out->note, "%s", why);
    } else {
        out->is_guess = true;
        out->score = ica_captions_shared_phrase(texts, n, out->text, sizeof out->text);
        (void)snprintf(out->note, sizeof out->note, "%s",
                       out->text[0] ? "" : "The captions have no subject in common.");
    }
}

static enum ica_status describe(struct ica_describer *self,
                                const struct ica_describe_request *request,
                                const struct ica_monitor *monitor, struct ica_group_caption *out,
                                struct ica_error *err)
{
    struct work work = {
        .describer = (const struct caption_describer *)self,
        .request = request,
        .monitor = monitor,
    };
    if (!request->pictures) {
        return ica_error_set(
            err, ICA_EUNAVAILABLE,
            "The describer \"%s\" needs the image files, which are not available here.",
            self->ops->name);
    }
    if (request->language != ICA_LANGUAGE_EN) {
        return ica_error_set(err, ICA_EUNAVAILABLE, "The captioning model writes only English.");
    }
    size_t n_clusters = request->clustering->n_clusters;
    enum ica_status status = work_init(&work, err);
    if (!status) {
        status = caption_all(&work, err);
    }
    for (size_t c = 0; c < n_clusters && !status; c++) {
        tell(&work, c, &out[c]);
    }
    if (!status && !ica_monitor_step(monitor, ICA_STAGE_DESCRIBING, n_clusters, n_clusters)) {
        status = ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
    }
    ica_scratch_clear(&work.memory);
    return status;
}

static void destroy(struct ica_describer *self)
{
    free(self);
}

enum ica_status ica_caption_describer_open(struct ica_describer **out,
                                           struct ica_captioner *captioner, struct ica_error *err)
{
    static const struct ica_describer_ops ops = {
        .name = ICA_SMOLVLM_DESCRIBER,
        .describe = describe,
        .destroy = destroy,
    };
    struct caption_describer *describer = calloc(1, sizeof *describer);
    *out = NULL;
    if (!describer) {
        return ica_error_nomem(err, "the describer");
    }
    describer->base.ops = &ops;
    describer->captioner = captioner;
    *out = &describer->base;
    return ICA_OK;
}
