/* SPDX-License-Identifier: Apache-2.0 */
/* Each cluster gets a draft: the concepts to say and the colours that fit. Then the drafts are told
 * apart. */
#include "domain/description/concept_text.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/description/concepts/phrase_concepts.h"
#include "domain/description/contrast.h"
#include "domain/events/occasion_finder.h"
#include "domain/stages.h"

#define MONITOR_STEP        64
#define MIN_SUBJECT_SUPPORT 0.35
#define MAX_SUBJECT_NAMES   160 /* below its concept: "dogs" are a subject, "people" are not */

static enum ica_status look_at_monitor(const struct ica_monitor *monitor, size_t done, size_t total,
                                       struct ica_error *err)
{
    if (done % MONITOR_STEP != 0 || ica_monitor_step(monitor, ICA_STAGE_DESCRIBING, done, total)) {
        return ICA_OK;
    }
    return ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
}

static void match_own(const struct ica_own_concepts *own, const struct ica_features *features,
                      const struct ica_cluster *cluster, struct ica_draft *draft)
{
    size_t match = own ? ica_own_concepts_match(own, features, cluster, &draft->own_share)
                       : ICA_NO_OWN_CONCEPT;
    draft->own = match == ICA_NO_OWN_CONCEPT ? NULL : own->items[match].name;
}

static bool is_blank(const struct ica_features *features, const struct ica_cluster *cluster)
{
    bool all = true;
    for (size_t m = 0; m < cluster->n_members && all; m++) {
        all = ica_features_is_blank(features, cluster->members[m]);
    }
    return all;
}

/* Working memory for the evidence of one cluster after another. */
struct evidence {
    struct ica_concept_pool pool;
    const struct ica_phrase_source *phrases; /* may be NULL */
    struct ica_phrase_scores scores;
    struct ica_occasion_finder occasions; /* only for events */
};

static void find_concepts(struct evidence *evidence, const struct ica_features *features,
                          const struct ica_cluster *cluster, bool uses_phrases,
                          struct ica_draft *draft)
{
    bool has_phrases = uses_phrases && ica_phrase_scores_compute(
                                           &evidence->scores, evidence->phrases, features, cluster);
    draft->has_classes = has_phrases || features->n_classes != 0;
    if (has_phrases) {
        ica_phrase_concepts_weigh(&evidence->pool, &evidence->scores, features, cluster,
                                  &draft->concepts);
    } else if (draft->has_classes) {
        ica_concept_pool_weigh(&evidence->pool, features, cluster, &draft->concepts);
    }
    const struct ica_concept *concept = ica_draft_concept(draft, evidence->pool.taxonomy);
    if (has_phrases && concept) {
        ica_attributes_find(&evidence->scores, concept, &draft->attributes);
    }
    if (has_phrases && features->captures) {
        draft->occasion = ica_occasion_find(&evidence->occasions, &evidence->scores);
    }
}

static enum ica_status begin_drafts(struct ica_draft *drafts, const struct ica_taxonomy *taxonomy,
                                    const struct ica_own_concepts *own,
                                    const struct ica_phrase_source *phrases,
                                    const struct ica_features *features,
                                    const struct ica_colour_shares *colours,
                                    const struct ica_clustering *clustering,
                                    const struct ica_monitor *monitor, struct ica_error *err)
{
    struct evidence evidence = {.phrases = phrases};
    enum ica_status status = ica_concept_pool_init(&evidence.pool, taxonomy, err);
    if (!status && phrases) {
        status = ica_phrase_scores_init(&evidence.scores, phrases->vocabulary, err);
    }
    if (phrases && features->captures) {
        ica_occasion_finder_init(&evidence.occasions, phrases->vocabulary);
    }
    for (size_t i = 0; !status && i < clustering->n_clusters; i++) {
        const struct ica_cluster *cluster = &clustering->clusters[i];
        match_own(own, features, cluster, &drafts[i]);
        bool uses_phrases = phrases && (!phrases->is_wanted || phrases->is_wanted[i]);
        drafts[i].is_blank = is_blank(features, cluster);
        if (!drafts[i].is_blank) {
            find_concepts(&evidence, features, cluster, uses_phrases, &drafts[i]);
        }
        ica_draft_begin(&drafts[i], taxonomy, cluster, colours);
        status = look_at_monitor(monitor, i, clustering->n_clusters, err);
    }
    ica_phrase_scores_clear(&evidence.scores);
    ica_concept_pool_clear(&evidence.pool);
    return status;
}

/* Titles make events distinct, so their descriptions need not be unique. */
static void describe_event(const struct ica_draft *draft, const struct ica_lexicon *lexicon,
                           struct ica_description *out)
{
    const struct ica_concept *concept = ica_draft_concept(draft, &lexicon->taxonomy);
    bool is_specific = concept && concept->level <= ICA_CONCEPT_BASIC &&
                       concept->n_phrases <= MAX_SUBJECT_NAMES &&
                       draft->concepts.support >= MIN_SUBJECT_SUPPORT;
    ica_draft_write(draft, lexicon, out->text);
    if ((draft->own || is_specific) && strlen(out->text) < sizeof out->subject) {
        memcpy(out->subject, out->text, strlen(out->text) + 1);
    }
    out->occasion = draft->occasion;
}

enum ica_status ica_concept_text_describe(
    const struct ica_lexicon *lexicon, const struct ica_own_concepts *own,
    const struct ica_phrase_source *phrases, const struct ica_features *features,
    const struct ica_colour_shares *colours, const struct ica_clustering *clustering,
    const struct ica_monitor *monitor, struct ica_description *out, struct ica_error *err)
{
    const struct ica_taxonomy *taxonomy = &lexicon->taxonomy;
    size_t n = clustering->n_clusters;
    if (features->n_classes > taxonomy->first_phrase) {
        return ica_error_set(err, ICA_EMODEL,
                             "The model has %zu classes, but the concept tree has %zu.",
                             features->n_classes, taxonomy->first_phrase);
    }
    struct ica_draft *drafts = ica_array_new(n, sizeof *drafts);
    if (!drafts) {
        return ica_error_nomem(err, "the descriptions");
    }
    enum ica_status status =
        begin_drafts(drafts, taxonomy, own, phrases, features, colours, clustering, monitor, err);
    for (size_t i = 0; !status && i < n; i++) {
        out[i] = (struct ica_description){0};
        ica_draft_explain(&drafts[i], taxonomy, &out[i]);
        if (features->captures) {
            describe_event(&drafts[i], lexicon, &out[i]);
        }
    }
    if (!status && !features->captures) {
        status = ica_drafts_tell_apart(drafts, n, lexicon, monitor, out, err);
    }
    free(drafts);
    return status;
}
