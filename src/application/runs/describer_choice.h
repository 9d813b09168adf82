/* SPDX-License-Identifier: Apache-2.0 */
/* Maps the option `describer` onto what proposes names for the groups. */
#ifndef ICA_APPLICATION_RUNS_DESCRIBER_CHOICE_H
#define ICA_APPLICATION_RUNS_DESCRIBER_CHOICE_H

#include "application/engine.h"
#include "application/runs/grouping_options.h"

struct ica_describer_choice {
    enum ica_describer_kind {
        ICA_DESCRIBER_NONE,
        ICA_DESCRIBER_CONCEPTS,  /* the vocabulary, by what the run knows of the images */
        ICA_DESCRIBER_ZERO_SHOT, /* the same, by the text encoder of the run's model */
        ICA_DESCRIBER_CASCADE,   /* the same, after SigLIP has seen the images */
        ICA_DESCRIBER_CAPTIONS,  /* as the cascade, and `describer` too */
    } kind;
    const char *name; /* never ICA_AUTO_DESCRIBER */
    struct ica_describer *describer;
};

#define ICA_MAX_DESCRIBER_CHOICES (ICA_DESCRIBER_CAPTIONS + ICA_MAX_DESCRIBERS)

extern const struct ica_describer_choice ica_concepts_choice;

/* Whether it reads the images again. Then it takes seconds, and otherwise milliseconds. */
static inline bool ica_describer_needs_files(struct ica_describer_choice choice)
{
    return choice.kind == ICA_DESCRIBER_CASCADE || choice.kind == ICA_DESCRIBER_CAPTIONS;
}

/* The choices that the engine has. Returns how many there are. */
size_t ica_engine_list_describers(const struct ica_engine *engine,
                                  struct ica_describer_choice out[ICA_MAX_DESCRIBER_CHOICES]);

/* The choice of that name for images of `model`. Fails with ICA_EINVALID (there is none, or it
 * needs a model with a text encoder), and then leaves `*out` as it is. */
enum ica_status ica_engine_find_describer(const struct ica_engine *engine,
                                          const struct ica_model *model, const char *name,
                                          struct ica_describer_choice *out,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Find the describer that `options` ask for with the engine's model, and replace the effort `auto`
 * with what that implies. Fails as above, and if the effort `best` lacks SigLIP. */
enum ica_status ica_engine_settle_options(const struct ica_engine *engine,
                                          struct ica_grouping_options *options,
                                          struct ica_describer_choice *describer,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
