/* SPDX-License-Identifier: Apache-2.0 */
/* Captions the most central pictures of each cluster in one batch, and proposes the subject that
 * they share. A picture that cannot be read is left out: the others speak for it. */
#include "application/describing/caption_describer.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/caption/caption_text.h"
#include "domain/clustering/index_sort.h"
#include "domain/stages.h"

struct caption_describer {
    struct ica_describer base;
    struct ica_captioner *captioner;
};

#define N_PICTURES 3 /* captioned per cluster */

static_assert(N_PICTURES <= ICA_MAX_SHARED_CAPTIONS, "all captions can vote");

struct work {
    struct ica_captioner *captioner;
    const struct ica_describe_request *request;
    const struct ica_monitor *monitor;
    size_t *stand_ins; /* per row: the row to look at, the same for all near-duplicates */
    size_t cluster;    /* that is being captioned */
};

static void find_stand_ins(const struct ica_clustering *clustering, size_t stand_ins[])
{
    ica_index_fill(stand_ins, clustering->n);
    for (size_t s = 0; s < clustering->near_duplicates.n_sets; s++) {
        const struct ica_duplicate_set *set = &clustering->near_duplicates.sets[s];
        for (size_t i = 0; i < set->n_members; i++) {
            stand_ins[set->members[i]] = set->members[0];
        }
    }
}

/* Near-duplicates would outvote the others, so only one of them is chosen. */
static size_t choose_rows(const struct work *work, size_t rows[N_PICTURES])
{
    const struct ica_cluster *cluster = &work->request->clustering->clusters[work->cluster];
    size_t most = ica_size_min(N_PICTURES, work->captioner->max_pictures);
    size_t n = 0;
    for (size_t m = 0; m < cluster->n_members && n < most; m++) {
        rows[n] = work->stand_ins[cluster->members[m]];
        size_t first = 0;
        while (rows[first] != rows[n]) {
            first++;
        }
        n += first == n;
    }
    return n;
}

/* The captioner counts pictures, and the user hears of clusters. */
static bool step(void *context, const char *stage, size_t done, size_t total)
{
    (void)done;
    (void)total;
    const struct work *work = context;
    return ica_monitor_step(work->monitor, stage, work->cluster,
                            work->request->clustering->n_clusters);
}

static enum ica_status check_cancellation(struct work *work, struct ica_error *err)
{
    return step(work, ICA_STAGE_DESCRIBING, 0, 0)
               ? ICA_OK
               : ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
}

/* `*n` gets the number of pictures, and `note` the reason for the first one that is missing. */
static enum ica_status read_pictures(struct work *work, struct ica_pixels pictures[N_PICTURES],
                                     size_t *n, char note[ICA_MAX_NOTE], struct ica_error *err)
{
    const struct ica_picture_size size = {.crop = work->captioner->crop};
    size_t rows[N_PICTURES];
    size_t n_rows = choose_rows(work, rows);
    for (size_t i = 0; i < n_rows; i++) {
        if (check_cancellation(work, err)) {
            return ICA_ECANCELLED;
        }
        struct ica_error failure = {0};
        enum ica_status status =
            ica_pictures_get(work->request->pictures, rows[i], &size, &pictures[*n], &failure);
        if (!status) {
            ++*n;
            continue;
        }
        ica_pixels_clear(&pictures[*n]);
        if (ica_pictures_must_stop(status)) {
            return ica_error_set(err, status, "%s", failure.text);
        }
        if (!*note) {
            ica_text_store(note, ICA_MAX_NOTE, failure.text);
        }
    }
    return ICA_OK;
}

/* Files of the model that are missing or damaged are no mistake of whoever asks. */
static enum ica_status ask_captioner(struct work *work, size_t n,
                                     const struct ica_pixels pictures[],
                                     struct ica_caption captions[], struct ica_error *err)
{
    const struct ica_monitor monitor = {.step = step, .context = work};
    struct ica_error failure = {0};
    enum ica_status status =
        ica_captioner_caption(work->captioner, n, pictures, &monitor, captions, &failure);
    bool of_files = status == ICA_ENOTFOUND || status == ICA_EINVALID;
    return status ? ica_error_set(err, of_files ? ICA_EMODEL : status, "%s", failure.text) : ICA_OK;
}

static void propose(const struct ica_caption captions[], size_t n, struct ica_group_caption *out)
{
    const char *texts[N_PICTURES];
    size_t n_texts = 0;
    for (size_t i = 0; i < n; i++) {
        texts[n_texts] = captions[i].text;
        n_texts += captions[i].text[0] != '\0';
    }
    const char *note = "The captioning model returned no caption for the images.";
    if (n_texts > 0) {
        out->is_guess = true;
        out->score = ica_captions_shared_phrase(texts, n_texts, out->text);
        note = *out->text ? "" : "The captions share no subject that could name the group.";
    }
    (void)snprintf(out->note, sizeof out->note, "%s", note);
}

static enum ica_status caption_cluster(struct work *work, struct ica_group_caption *out,
                                       struct ica_error *err)
{
    struct ica_pixels pictures[N_PICTURES] = {0};
    struct ica_caption captions[N_PICTURES] = {0};
    size_t n = 0;
    enum ica_status status = read_pictures(work, pictures, &n, out->note, err);
    if (!status && n > 0) {
        status = ask_captioner(work, n, pictures, captions, err);
    }
    if (!status && n > 0) {
        propose(captions, n, out);
    }
    for (size_t i = 0; i < n; i++) {
        ica_pixels_clear(&pictures[i]);
    }
    return status;
}

static enum ica_status describe(struct ica_describer *self,
                                const struct ica_describe_request *request,
                                const struct ica_monitor *monitor, struct ica_group_caption *out,
                                struct ica_error *err)
{
    if (!request->pictures) {
        return ica_error_set(
            err, ICA_EUNAVAILABLE,
            "The describer \"%s\" needs the image files, which are not available here.",
            self->ops->name);
    }
    if (request->language != ICA_LANGUAGE_EN) {
        return ica_error_set(err, ICA_EUNAVAILABLE, "The captioning model writes only English.");
    }
    struct work work = {
        .captioner = ((const struct caption_describer *)self)->captioner,
        .request = request,
        .monitor = monitor,
        .stand_ins = ica_array_new(request->clustering->n, sizeof *work.stand_ins),
    };
    if (!work.stand_ins) {
        return ica_error_nomem(err, "the descriptions");
    }
    find_stand_ins(request->clustering, work.stand_ins);
    enum ica_status status = ICA_OK;
    for (; work.cluster < request->clustering->n_clusters && !status; work.cluster++) {
        status = *out[work.cluster].text ? ICA_OK : caption_cluster(&work, &out[work.cluster], err);
    }
    free(work.stand_ins);
    return status ? status : check_cancellation(&work, err);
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
