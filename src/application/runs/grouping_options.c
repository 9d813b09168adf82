/* SPDX-License-Identifier: Apache-2.0 */
/* Options for describing groups. The clustering options are defined in the domain layer. */
#include "application/runs/grouping_options.h"

#include <assert.h>
#include <string.h>

#include "application/sorting/categories.h"
#include "base/memory.h"
#include "ports/describer.h"

#define INTO(member) .offset = offsetof(struct ica_grouping_options, member)

static_assert(offsetof(struct ica_grouping_options, clustering) == 0,
              "the rows of the domain count from there");

/* Which describers are available depends on the installed models. */
static const struct ica_choice describers[] = {
    {.name = ICA_AUTO_DESCRIBER},     {.name = ICA_CASCADE_DESCRIBER},
    {.name = ICA_CONCEPTS_DESCRIBER}, {.name = ICA_ZERO_SHOT_DESCRIBER},
    {.name = ICA_SMOLVLM_DESCRIBER},  {.name = ICA_OPENAI_DESCRIBER},
    {.name = ICA_NO_DESCRIBER},       {0},
};

const struct ica_choice ica_languages[] = {
    {"en", ICA_LANGUAGE_EN},
    {"pt", ICA_LANGUAGE_PT},
    {"es", ICA_LANGUAGE_ES},
    {0},
};

static const struct ica_choice efforts[] = {
    {"auto", ICA_EFFORT_AUTO},
    {"quick", ICA_EFFORT_QUICK},
    {"normal", ICA_EFFORT_NORMAL},
    {"best", ICA_EFFORT_BEST},
    {0},
};

static const struct ica_choice themes[] = {
    {"auto", ICA_THEMES_AUTO}, {"on", ICA_THEMES_ON}, {"off", ICA_THEMES_OFF}, {0}};

/* The names of ica_aspects, and one more. */
static const struct ica_choice criteria[] = {
    {.name = "subject"}, {.name = "colour"},      {.name = "setting"},     {.name = "activity"},
    {.name = "style"},   {.name = "time-of-day"}, {.name = ICA_BY_PERSON}, {0},
};

static const struct ica_choice cluster_names[] = {{"number", false}, {"text", true}, {0}};

/* clang-format off */
static const struct ica_option options[] = {
    {.name = "describer", .type = ICA_OPTION_TEXT, INTO(describer),
     .group = "Model and descriptions", .argument = "NAME",
     .fallback = ICA_AUTO_DESCRIBER, .choices = describers,
     .help = "how to name groups: `concepts` is fast and uses a few words; `cascade` improves "
             "those names with SigLIP, as far as the effort allows; `zero-shot` uses the "
             "model's own text encoder; `auto` is `zero-shot` if the model has one, else `cascade` "
             "if SigLIP is installed, else `concepts`; `smolvlm`, if "
             "installed, captions a few images per group in English; `openai` lets a captioning "
             "server name all groups together, and merges those with the same name; `none` skips naming",
     .details = "`smolvlm` takes a second or more for each group."},
    {.name = "language", .type = ICA_OPTION_CHOICE, INTO(language),
     .group = "Model and descriptions", .argument = "CODE",
     .fallback = "en", .choices = ica_languages,
     .help = "language of the group names"},
    {.name = "cluster-name", .type = ICA_OPTION_CHOICE, INTO(name_is_text),
     .group = "Model and descriptions", .argument = "WHAT",
     .fallback = "number", .choices = cluster_names,
     .help = "whether \"name\" in JSON output is a group's number or its description"},
    {.name = "effort", .type = ICA_OPTION_CHOICE, INTO(effort),
     .group = "Model and descriptions", .argument = "LEVEL",
     .fallback = "auto", .choices = efforts,
     .help = "how many images SigLIP looks at, if it is installed: `quick` none, `normal` up to "
             "640, `best` all",
     .details = "`auto` is up to 10,000; it is `normal` in a request without progress events, "
                "and `quick` with the describers `concepts` and `none`."},
    {.name = "themes", .type = ICA_OPTION_CHOICE, INTO(themes),
     .group = "Model and descriptions", .argument = "WHEN",
     .fallback = "auto", .choices = themes,
     .help = "list the groups under themes; `auto` does so for large, varied sets",
     .details = "With `off`, names have no say in which groups the strategy `auto` finds."},
    {.name = "by", .type = ICA_OPTION_LIST, INTO(by), .max = ICA_MAX_OWN_WORDS - 1,
     .group = "Model and descriptions", .argument = "ASPECT",
     .fallback = "subject", .choices = criteria,
     .help = "what to group by: `subject`, `colour`, `setting`, `activity`, `style`, `time-of-day` or "
             "`person`; `subject,colour` nests one in another. With a captioning server, also any "
             "words, such as `kind of damage`"},
    {.name = "subject", .type = ICA_OPTION_LIST, INTO(subject), .max = ICA_MAX_NAME - 1,
     .group = "Model and descriptions", .argument = "TEXT",
     .help = "what all images show, as a plural such as `coffee leaves`; every name then fits it"},
    {.name = "into", .type = ICA_OPTION_LIST, INTO(into), .max = ICA_MAX_OPTION_LIST - 1,
     .group = "Model and descriptions", .argument = "NAMES",
     .help = "sort into your own groups, such as `receipts, pets, whiteboards`",
     .details = "Names are separated by commas or by line breaks. On the command line, a value "
                "that names a file, such as `names.txt` or `classes.csv`, is read from it."},
    {.name = ICA_VOCABULARY_OPTION, .type = ICA_OPTION_TEXT, INTO(vocabulary),
     .group = "Model and descriptions", .argument = "FILE",
     .help = "names to prefer, such as a list of species",
     .details = "A file with up to 20,000 names, or the names themselves, separated by commas or "
                "by line breaks. Unlike `into`, it forces no image into them. It needs SigLIP."},
};
/* clang-format on */

#define N_OPTIONS ICA_ARRAY_LEN(options)

const struct ica_option *ica_grouping_option_at(size_t i)
{
    return i < ica_n_clustering_options ? &ica_clustering_option_table[i]
                                        : &options[i - ica_n_clustering_options];
}

size_t ica_n_grouping_options(void)
{
    return ica_n_clustering_options + N_OPTIONS;
}

bool ica_grouping_has_categories(const struct ica_grouping_options *grouping)
{
    return *grouping->into || (*grouping->by && strcmp(grouping->by, "subject") != 0);
}

struct ica_basis ica_grouping_basis(const struct ica_grouping_options *grouping)
{
    return (struct ica_basis){*grouping->into                         ? ICA_BY_NAMES
                              : ica_grouping_has_categories(grouping) ? ICA_BY_ASPECT
                                                                      : ICA_BY_CONTENT,
                              grouping->by};
}

bool ica_grouping_has_own_words(const struct ica_grouping_options *grouping)
{
    return !ica_option_list_has_only(grouping->by, criteria);
}

bool ica_grouping_is_by_person(const struct ica_grouping_options *grouping)
{
    return !ica_grouping_has_own_words(grouping) && strstr(grouping->by, ICA_BY_PERSON);
}

struct ica_grouping_options ica_grouping_options_default(void)
{
    struct ica_grouping_options all = {.clustering = ica_clustering_options_default()};
    ica_options_default(options, N_OPTIONS, &all);
    return all;
}
