/* SPDX-License-Identifier: Apache-2.0 */
/* Prints the evidence for the names of given groups, for tools/training/fit_names.py.
 *
 *     weigh_names cluster [--effort quick] FILE.npy <GROUPS
 *
 * The file is like those of group_embeddings, and a line of input has the rows of a group. The
 * output has tabs between its fields. It lists the tree first, and then each group's candidates:
 *
 *     name       WORDS RARITY BROADER...
 *     candidate  GROUP NAME CHANCE FEATURE... */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/describers/concepts/weight_table.h"
#include "domain/description/concepts/everyday_classes.h"
#include "domain/description/zero_shot/true_names.h"
#include "program/program.h"
#include "support/npy.h"

static struct program program;
static struct ica_settings settings;
static struct ica_engine engine;
static struct ica_weight_rows classifier;
static struct ica_features features;
static struct ica_scoring images = {.features = &features};
static struct ica_scratch memory;

static bool read_images(const char *path, bool uses_siglip)
{
    struct npy matrix = {0};
    size_t dim = classifier.dim;
    size_t width = dim + images.tree->vocabulary->dim;
    size_t n_classes = engine.embedder->model.n_classes;
    static float *rows;
    rows = npy_read(&matrix, path) && matrix.n_columns == width ? npy_floats(&matrix) : NULL;
    size_t n = matrix.n_rows;
    npy_clear(&matrix);
    float *own = ica_scratch_array(&memory, n, dim * sizeof *own);
    float *classes = ica_scratch_array(&memory, n, n_classes * sizeof *classes);
    const float **siglip = ica_scratch_array(&memory, n, sizeof *siglip);
    features = (struct ica_features){
        .n = n, .dim = dim, .embeddings = own, .n_classes = n_classes, .probabilities = classes};
    images.siglip = siglip;
    images.projection = &images.tree->vocabulary->projection;
    images.captures = ica_scratch_array(&memory, n, sizeof *images.captures);
    images.colours = ica_scratch_array(&memory, n, sizeof *images.colours);
    for (size_t row = 0; row < n && rows && !memory.failed;
         row++, own += dim, classes += n_classes) {
        memcpy(own, rows + row * width, dim * sizeof *own);
        ica_weight_rows_apply(&classifier, own, classes);
        ica_everyday_classes_add(&program.everyday, own, classes, classifier.n);
        ica_probabilities_from_logits(classes, n_classes);
        siglip[row] = uses_siglip ? rows + row * width + dim : NULL;
    }
    return rows && !memory.failed;
}

static void print_tree(const struct ica_name_tree *tree)
{
    for (const struct ica_name *name = tree->names; name < tree->names + tree->n_names; name++) {
        const char *phrase = name->phrases[ICA_LANGUAGE_EN];
        (void)printf("name\t%s%s%s\t%d", name->nouns[ICA_LANGUAGE_EN].singular, *phrase ? " " : "",
                     phrase, name->rarity);
        for (size_t k = 0; k < name->n_broader; k++) {
            (void)printf("\t%d", name->broader[k]);
        }
        (void)putchar('\n');
    }
}

static void print_candidates(size_t group, struct ica_name_tester *tester,
                             const struct ica_tested_members *members)
{
    struct ica_candidate candidates[ICA_MAX_CANDIDATES];
    size_t n = ica_names_rank(tester, members, candidates);
    for (const struct ica_candidate *one = candidates; one < candidates + n; one++) {
        double values[ICA_NAME_FEATURES];
        /* Labels do not tell where a subject is, so scenes cannot be judged. */
        if (one->second == ICA_NO_NAME && tester->tree->names[one->name].subject == ICA_NO_NAME) {
            ica_name_features(tester, members, one, values);
            (void)printf("candidate\t%zu\t%d\t%g", group, one->name, one->chance);
            for (size_t k = 0; k < ICA_NAME_FEATURES; k++) {
                (void)printf("\t%g", values[k]);
            }
            (void)putchar('\n');
        }
    }
}

static struct ica_clustering read_groups(void)
{
    enum { MAX_GROUPS = 10000 };
    static struct ica_cluster groups[MAX_GROUPS];
    static size_t rows[MAX_GROUPS][ICA_SAMPLE_SIZE];
    char line[512];
    size_t n = 0;
    for (; n < MAX_GROUPS && fgets(line, sizeof line, stdin); n++) {
        groups[n].members = rows[n];
        for (char *at = line; *at != '\n' && groups[n].n_members < ICA_SAMPLE_SIZE;) {
            rows[n][groups[n].n_members++] = strtoul(at, &at, 10);
        }
    }
    return (struct ica_clustering){.n_clusters = n, .clusters = groups};
}

static enum ica_status weigh(struct ica_error *err)
{
    if (settings.n_paths != 1 ||
        !read_images(settings.paths[0], settings.grouping.effort != ICA_EFFORT_QUICK)) {
        return ica_error_set(err, ICA_EFORMAT, "Give one file with the embeddings of both models.");
    }
    const struct ica_clustering groups = read_groups();
    struct ica_name_scores *scores = ica_scratch_array(&memory, features.n, sizeof *scores);
    struct ica_name_tester tester = ica_name_tester_new(images.tree, &memory);
    const struct ica_tested_members *members =
        memory.failed || ica_name_scores_compute(&images, NULL, ICA_WORK_ALONE, scores, err)
            ? NULL
            : ica_groups_score(&images, scores, &groups, NULL, &memory);
    print_tree(images.tree);
    for (size_t g = 0; g < groups.n_clusters && members; g++) {
        print_candidates(g, &tester, &members[g]);
    }
    return members ? ICA_OK : ica_error_nomem(err, "the scores");
}

int main(int argc, char **argv)
{
    struct ica_error err = {0};
    if (ica_settings_read(&settings, argc, argv, &err) ||
        ica_program_open_engine(&program.base, &settings, &engine, &err) ||
        ica_weight_table_read(&classifier, ICA_DATA_DIR "/concepts", "imagenet.weights.tsv",
                              &err) ||
        engine.vocabulary->ops->get_name_tree(engine.vocabulary, true, &images.tree, &err) ||
        weigh(&err)) {
        (void)fprintf(stderr, "%s\n", err.text);
        return EXIT_FAILURE;
    }
    ica_program_close_engine(&program);
    return EXIT_SUCCESS;
}
