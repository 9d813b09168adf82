/* SPDX-License-Identifier: Apache-2.0 */
/* Why the groups are as they are, in each language. */
#include "domain/reason.h"

#include <stdint.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "support/cmocka_all.h"

#define NBSP "\u00A0"

struct example {
    struct ica_clustering_options options;
    struct ica_clustering clustering;
    const char *texts[ICA_LANGUAGE_COUNT]; /* en, pt, es */
};

static void check(const struct example *examples, size_t n_examples)
{
    for (size_t i = 0; i < n_examples; i++) {
        for (size_t language = 0; language < ICA_LANGUAGE_COUNT; language++) {
            char text[ICA_MAX_REASON];
            ica_reason_write(&examples[i].options, (struct ica_basis){0}, &examples[i].clustering,
                             (enum ica_language)language, text);
            assert_string_equal(text, examples[i].texts[language]);
        }
    }
}

#define AUTO .options = {.strategy = ICA_STRATEGY_AUTO}

static void test_auto(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {AUTO,
         {.n = 1, .findings = {.found = {1, 0}}},
         {"There is only one image, so it forms its own group.",
          "Há apenas uma imagem, que forma o seu próprio grupo.",
          "Solo hay una imagen, que forma su propio grupo."}},
        {AUTO,
         {.n = 5, .findings = {.found = {0, 5}}},
         {"None of the 5 images is similar enough to another to form a group.",
          "Nenhuma das 5 imagens é parecida o suficiente com outra para formar um grupo.",
          "Ninguna de las 5 imágenes se parece lo suficiente a otra para formar un grupo."}},
        {AUTO,
         {.n = 9, .findings = {.found = {2, 3}}},
         {"The 9 images were sorted by what they show into 2 groups and 3 ungrouped images.",
          "As 9 imagens foram separadas pelo que mostram em 2 grupos e 3 imagens sem grupo.",
          "Las 9 imágenes se repartieron según lo que muestran en 2 grupos y 3 imágenes sin "
          "grupo."}},
    };
    check(examples, ICA_ARRAY_LEN(examples));
}

static void test_the_basis_is_named(void **state)
{
    (void)state;
    const struct ica_clustering_options options = {.strategy = ICA_STRATEGY_AUTO};
    const struct ica_clustering one = {.n = 1, .findings = {.found = {1, 0}}};
    char text[ICA_MAX_REASON];
    ica_reason_write(&options, (struct ica_basis){ICA_BY_ASPECT, "colour"}, &one, ICA_LANGUAGE_EN,
                     text);
    assert_string_equal(text, "Sorting 1 image by \"colour\" gave 1 group.");
    ica_reason_write(&options, (struct ica_basis){.kind = ICA_BY_EXAMPLES}, &one, ICA_LANGUAGE_PT,
                     text);
    assert_string_equal(text, "Separar 1 imagem como os seus exemplos resultou em 1 grupo.");
}

static void test_hdbscan(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {{.strategy = ICA_STRATEGY_POC, .min_cluster_size = 7},
         {.n = 1, .findings = {.found = {0, 1}}},
         {"HDBSCAN (leaf, groups of 2 or more, density from 1 neighbour): of 1 image, 0 fell into "
          "0 groups, leaving 1 ungrouped.",
          "HDBSCAN (leaf, grupos de 2 ou mais, densidade de 1 vizinho): 1 imagem sem grupo a "
          "partir de 1 imagem.",
          "HDBSCAN (leaf, grupos de 2 o más, densidad de 1 vecino): 1 imagen sin grupo a partir de "
          "1 imagen."}},
        {{.strategy = ICA_STRATEGY_HDBSCAN, .min_cluster_size = 5, .selection = ICA_SELECTION_EOM},
         {.n = 30,
          .findings = {.found = {1, 2}, .before = {1, 2}, .after = {2, 0}},
          .neighbours = {.approximate = true, .recall = 0.9874}},
         {"HDBSCAN (eom, groups of 5 or more, density from 5 neighbours): of 30 images, 28 fell "
          "into 1 group, leaving 2 ungrouped. About 98.7 % of the nearest neighbours were found; "
          "made coarser on request: 2 groups instead of 1 group and 2 ungrouped images.",
          "HDBSCAN (eom, grupos de 5 ou mais, densidade de 5 vizinhos): 1 grupo e 2 imagens sem "
          "grupo a partir de 30 imagens. Foram encontrados cerca de 98,7% dos vizinhos mais "
          "próximos; menos dividido, como pedido: 2 grupos em vez de 1 grupo e 2 imagens sem "
          "grupo.",
          "HDBSCAN (eom, grupos de 5 o más, densidad de 5 vecinos): 1 grupo y 2 imágenes sin grupo "
          "a partir de 30 imágenes. Se encontró cerca del 98,7" NBSP
          "% de los vecinos más cercanos; menos dividido, como se pidió: 2 grupos en vez de 1 "
          "grupo y 2 imágenes sin grupo."}},
    };
    check(examples, ICA_ARRAY_LEN(examples));
}

static void test_a_number_of_groups(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {{.strategy = ICA_STRATEGY_AGGLOMERATIVE, .linkage = ICA_LINKAGE_WARD, .n_clusters = 1},
         {.n = 6, .findings = {.found = {1, 0}, .before = {1, 0}, .after = {1, 1}}},
         {"Agglomerative clustering (Ward's method, 1 group requested): 1 group from 6 images; "
          "made finer on request: 1 group and 1 ungrouped image instead of 1 group.",
          "Agrupamento aglomerativo (método de Ward, 1 grupo pedido): 1 grupo a partir de 6 "
          "imagens; mais dividido, como pedido: 1 grupo e 1 imagem sem grupo em vez de 1 grupo.",
          "Agrupamiento aglomerativo (método de Ward, 1 grupo pedido): 1 grupo a partir de 6 "
          "imágenes; más dividido, como se pidió: 1 grupo y 1 imagen sin grupo en vez de 1 "
          "grupo."}},
        {{.strategy = ICA_STRATEGY_AGGLOMERATIVE,
          .linkage = ICA_LINKAGE_COMPLETE,
          .distance_threshold = 0.5},
         {.n = 6, .findings = {.found = {2, 0}}},
         {"Agglomerative clustering (complete linkage, distance threshold 0.5): 2 groups from 6 "
          "images.",
          "Agrupamento aglomerativo (maior distância, distância de até 0,5): 2 grupos a partir de "
          "6 imagens.",
          "Agrupamiento aglomerativo (distancia máxima, distancia de hasta 0,5): 2 grupos a partir "
          "de 6 imágenes."}},
        {{.strategy = ICA_STRATEGY_AGGLOMERATIVE,
          .linkage = ICA_LINKAGE_AVERAGE,
          .distance_threshold = -1},
         {.n = 6, .findings = {.found = {2, 0}, .silhouette = 0.527}},
         {"Agglomerative clustering (average linkage, cut at the best mean silhouette, 0.53): 2 "
          "groups from 6 images.",
          "Agrupamento aglomerativo (distância média, corte com a melhor silhueta média, 0,53): 2 "
          "grupos a partir de 6 imagens.",
          "Agrupamiento aglomerativo (distancia media, corte con la mejor silueta media, 0,53): 2 "
          "grupos a partir de 6 imágenes."}},
        {{.strategy = ICA_STRATEGY_AGGLOMERATIVE,
          .linkage = ICA_LINKAGE_AVERAGE,
          .distance_threshold = -1},
         {.n = 2, .findings = {.found = {1, 0}}},
         {"Agglomerative clustering (average linkage, no cut has a silhouette above 0): 1 group "
          "from 2 images.",
          "Agrupamento aglomerativo (distância média, nenhum corte tem uma silhueta acima de 0): 1 "
          "grupo a partir de 2 imagens.",
          "Agrupamiento aglomerativo (distancia media, ningún corte tiene una silueta mayor que "
          "0): 1 grupo a partir de 2 imágenes."}},
        {{.strategy = ICA_STRATEGY_KMEANS, .n_clusters = 3, .seed = 4294967295},
         {.n = 6, .findings = {.found = {2, 1}}},
         {"Spherical k-means (3 groups requested, seed 4294967295): 2 groups and 1 ungrouped image "
          "from 6 images.",
          "K-means esférico (3 grupos pedidos, semente 4294967295): 2 grupos e 1 imagem sem grupo "
          "a partir de 6 imagens.",
          "K-means esférico (3 grupos pedidos, semilla 4294967295): 2 grupos y 1 imagen sin grupo "
          "a partir de 6 imágenes."}},
        {{.strategy = ICA_STRATEGY_KMEANS},
         {.n = 6, .findings = {.found = {2, 0}, .silhouette = 0.5}},
         {"Spherical k-means (k chosen by the best mean silhouette, 0.50, seed 0): 2 groups from 6 "
          "images.",
          "K-means esférico (k escolhido pela melhor silhueta média, 0,50, semente 0): 2 grupos a "
          "partir de 6 imagens.",
          "K-means esférico (k elegido por la mejor silueta media, 0,50, semilla 0): 2 grupos a "
          "partir de 6 imágenes."}},
        {{.strategy = ICA_STRATEGY_KMEANS},
         {.n = 2, .findings = {.found = {0, 2}}},
         {"Spherical k-means (no k has a silhouette above 0, seed 0): 2 ungrouped images from 2 "
          "images.",
          "K-means esférico (nenhum k tem uma silhueta acima de 0, semente 0): 2 imagens sem grupo "
          "a partir de 2 imagens.",
          "K-means esférico (ningún k tiene una silueta mayor que 0, semilla 0): 2 imágenes sin "
          "grupo a partir de 2 imágenes."}},
    };
    check(examples, ICA_ARRAY_LEN(examples));
}

static void test_events(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {.options = {.strategy = ICA_STRATEGY_EVENTS},
         .clustering = {.n = 90, .findings = {.found = {12, 1}, .n_retimed = 30}},
         .texts = {"Events are based on time, place and content; everyday snapshots "
                   "are grouped by month or week. 1 image is undated. The times of 30 images were "
                   "adjusted for a wrong camera clock.",
                   "Os eventos se baseiam em data, local e conteúdo; as fotos do dia a dia "
                   "são agrupadas por mês ou semana. 1 imagem não tem data. O relógio errado de "
                   "uma câmera foi compensado em 30 imagens.",
                   "Los eventos se basan en la fecha, el lugar y el contenido; las fotos del día a "
                   "día se agrupan por mes o semana. 1 imagen no tiene fecha. Se compensó el reloj "
                   "desajustado de una cámara en 30 imágenes."}},
        {.options = {.strategy = ICA_STRATEGY_EVENTS},
         .clustering = {.n = 5, .findings = {.found = {0, 5}}},
         .texts = {"No events were found, because no image has a date.",
                   "Nenhum evento foi encontrado, porque nenhuma imagem tem data.",
                   "No se encontró ningún evento, porque ninguna imagen tiene fecha."}},
    };
    check(examples, ICA_ARRAY_LEN(examples));
}

static void test_corrected(void **state)
{
    (void)state;
    static const char *const sentences[ICA_LANGUAGE_COUNT] = {
        [ICA_LANGUAGE_EN] = "5 of 6 images are in 1 group, corrected by hand.",
        [ICA_LANGUAGE_PT] = "Depois de correções à mão, 5 de 6 imagens estão em 1 grupo.",
        [ICA_LANGUAGE_ES] = "Tras correcciones a mano, 5 de 6 imágenes están en 1 grupo.",
    };
    const struct ica_clustering clustering = {.n = 6, .findings = {.found = {1, 1}}};
    for (int language = 0; language < ICA_LANGUAGE_COUNT; language++) {
        char text[ICA_MAX_REASON];
        ica_reason_write_corrected(&clustering, (enum ica_language)language, text);
        assert_string_equal(text, sentences[language]);
    }
}

/* The largest numbers and the longest words that can come together are not cut off. */
static void test_the_longest_fit(void **state)
{
    (void)state;
    const struct ica_tally many = {INT32_MAX / 2, INT32_MAX / 2};
    const struct ica_tally more = {INT32_MAX / 2, INT32_MAX / 2 + 1};
    struct ica_clustering clustering = {
        .n = INT32_MAX,
        .neighbours = {.recall = 0.899},
        .findings = {.found = many, .before = many, .after = more, .n_retimed = INT32_MAX},
    };
    struct ica_clustering_options options = {
        .min_cluster_size = ICA_MAX_MIN_CLUSTER_SIZE,
        .min_samples = ICA_MAX_MIN_SAMPLES,
        .selection = ICA_SELECTION_LEAF,
        .linkage = ICA_LINKAGE_COMPLETE,
        .distance_threshold = -1,
        .seed = ICA_MAX_SEED,
    };
    size_t longest = 0;
    for (int strategy = ICA_STRATEGY_AUTO; strategy <= ICA_STRATEGY_EVENTS; strategy++) {
        options.strategy = (enum ica_strategy)strategy;
        clustering.neighbours.approximate = strategy == ICA_STRATEGY_HDBSCAN;
        for (int language = 0; language < ICA_LANGUAGE_COUNT; language++) {
            char text[ICA_MAX_REASON];
            ica_reason_write(&options, (struct ica_basis){0}, &clustering,
                             (enum ica_language)language, text);
            size_t length = strlen(text);
            assert_true(length + 1 < sizeof text && text[length - 1] == '.');
            assert_true(ica_text_is_utf8(text, length));
            assert_null(strpbrk(text, "{}"));
            longest = length > longest ? length : longest;
        }
    }
    print_message("The longest has %zu of %d bytes.\n", longest, ICA_MAX_REASON - 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_auto),
        cmocka_unit_test(test_the_basis_is_named),
        cmocka_unit_test(test_hdbscan),
        cmocka_unit_test(test_a_number_of_groups),
        cmocka_unit_test(test_events),
        cmocka_unit_test(test_corrected),
        cmocka_unit_test(test_the_longest_fit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
