/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the sentence that explains how a clustering came about (its reason).
 *
 * Explanations are templates whose {placeholders} are filled with values such as "6 groups". All
 * translations of a template stand together, so that none is forgotten and each can order the
 * values as it needs. */
#include "domain/reason.h"

#include <assert.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"

#define MAX_VALUES     16
#define MAX_VALUE      96  /* bytes with the final 0 */
#define TRUSTED_RECALL 0.9 /* below this, missed neighbours can split groups */

enum phrase {
    DECIMAL_POINT,
    PERCENT,
    AND,
    /* Pairs of singular and plural */
    ONE_IMAGE,
    MANY_IMAGES,
    ONE_GROUP,
    MANY_GROUPS,
    ONE_ALONE,
    MANY_ALONE,
    ONE_NEIGHBOUR,
    MANY_NEIGHBOURS,
    ONE_ASKED,
    MANY_ASKED,
    ONE_UNDATED,
    MANY_UNDATED,
    ONE_RETIMED,
    MANY_RETIMED,
    /* What `auto` found */
    SINGLE,
    NOTHING,
    SORTED, /* and one more for each other basis, in their order */
    BY_EMBEDDINGS,
    BY_ASPECT,
    BY_NAMES,
    BY_EXAMPLES,
    BY_USER,
    EMPTY_CATEGORIES,
    GUESSED_CATEGORIES,
    POOR_NAMES,
    /* Parameters and results of the other strategies */
    HDBSCAN,
    MOST_NEIGHBOURS,
    FEW_NEIGHBOURS,
    AGGLOMERATIVE,
    AVERAGE,
    COMPLETE,
    WARD,
    THRESHOLD,
    BEST_CUT,
    NO_CUT,
    KMEANS,
    BEST_NUMBER,
    NO_NUMBER,
    EVENTS,
    NO_DATES,
    /* In place of the last full stop */
    FINER,
    COARSER,
    CORRECTED,
    COUNTS,
    N_PHRASES,
};

#define IN(en, pt, es)                                                                             \
    {[ICA_LANGUAGE_EN] = (en), [ICA_LANGUAGE_PT] = (pt), [ICA_LANGUAGE_ES] = (es)}
static_assert(ICA_LANGUAGE_COUNT == 3, "the phrases need another language");

static const char *const phrases[N_PHRASES][ICA_LANGUAGE_COUNT] = {
    [DECIMAL_POINT] = IN(".", ",", ","),
    [PERCENT] = IN("{n} %", "{n}%", "{n}\u00A0%"),
    [AND] = IN("{groups} and {alone}", "{groups} e {alone}", "{groups} y {alone}"),
    [ONE_IMAGE] = IN("{n} image", "{n} imagem", "{n} imagen"),
    [MANY_IMAGES] = IN("{n} images", "{n} imagens", "{n} imágenes"),
    [ONE_GROUP] = IN("{n} group", "{n} grupo", "{n} grupo"),
    [MANY_GROUPS] = IN("{n} groups", "{n} grupos", "{n} grupos"),
    [ONE_ALONE] = IN("{n} ungrouped image", "{n} imagem sem grupo", "{n} imagen sin grupo"),
    [MANY_ALONE] = IN("{n} ungrouped images", "{n} imagens sem grupo", "{n} imágenes sin grupo"),
    [ONE_NEIGHBOUR] = IN("{n} neighbour", "{n} vizinho", "{n} vecino"),
    [MANY_NEIGHBOURS] = IN("{n} neighbours", "{n} vizinhos", "{n} vecinos"),
    [ONE_ASKED] = IN("{n} group requested", "{n} grupo pedido", "{n} grupo pedido"),
    [MANY_ASKED] = IN("{n} groups requested", "{n} grupos pedidos", "{n} grupos pedidos"),
    [ONE_UNDATED] =
        IN(" {n} image is undated.", " {n} imagem não tem data.", " {n} imagen no tiene fecha."),
    [MANY_UNDATED] = IN(" {n} images are undated.", " {n} imagens não têm data.",
                        " {n} imágenes no tienen fecha."),
    [ONE_RETIMED] = IN(" The time of {n} image was adjusted for a wrong camera clock.",
                       " O relógio errado de uma câmera foi compensado em {n} imagem.",
                       " Se compensó el reloj desajustado de una cámara en {n} imagen."),
    [MANY_RETIMED] = IN(" The times of {n} images were adjusted for a wrong camera clock.",
                        " O relógio errado de uma câmera foi compensado em {n} imagens.",
                        " Se compensó el reloj desajustado de una cámara en {n} imágenes."),

    [SINGLE] = IN("There is only one image, so it forms its own group.",
                  "Há apenas uma imagem, que forma o seu próprio grupo.",
                  "Solo hay una imagen, que forma su propio grupo."),
    [NOTHING] = IN("None of the {images} is similar enough to another to form a group.",
                   "Nenhuma das {images} é parecida o suficiente com outra para formar um grupo.",
                   "Ninguna de las {images} se parece lo suficiente a otra para formar un grupo."),
    [SORTED] = IN("The {images} were sorted by what they show into {found}.",
                  "As {images} foram separadas pelo que mostram em {found}.",
                  "Las {images} se repartieron según lo que muestran en {found}."),
    [BY_EMBEDDINGS] = IN("The {images} were sorted by their embeddings into {found}.",
                         "As {images} foram separadas pelos seus vetores em {found}.",
                         "Las {images} se repartieron según sus vectores en {found}."),
    [BY_ASPECT] = IN("Sorting {images} by \"{aspect}\" gave {found}.",
                     "Separar {images} por \"{aspect}\" resultou em {found}.",
                     "Repartir {images} por \"{aspect}\" dio {found}."),
    [BY_NAMES] = IN("Sorting {images} into your categories gave {found}.",
                    "Separar {images} nas suas categorias resultou em {found}.",
                    "Repartir {images} en tus categorías dio {found}."),
    [BY_EXAMPLES] = IN("Sorting {images} like your examples gave {found}.",
                       "Separar {images} como os seus exemplos resultou em {found}.",
                       "Repartir {images} como tus ejemplos dio {found}."),
    [BY_USER] = IN("The groups were given: {images} in {found}.",
                   "Os grupos foram fornecidos: {images} em {found}.",
                   "Los grupos ya estaban dados: {images} en {found}."),

    [EMPTY_CATEGORIES] = IN(" No image fits:", " Nenhuma imagem para:", " Ninguna imagen para:"),
    [GUESSED_CATEGORIES] = IN(" Only guessed:", " Apenas palpites:", " Solo conjeturas:"),
    [POOR_NAMES] = IN(" The names fit these images poorly, so many may be in the wrong group.",
                      " Os nomes descrevem mal estas imagens; muitas podem estar no grupo errado.",
                      " Los nombres describen mal estas imágenes; muchas pueden estar en el grupo "
                      "equivocado."),

    [HDBSCAN] =
        IN("HDBSCAN ({selection}, groups of {min_size} or more, density from {neighbours}): of "
           "{images}, {grouped} fell into {groups}, leaving {none} ungrouped.",
           "HDBSCAN ({selection}, grupos de {min_size} ou mais, densidade de {neighbours}): "
           "{found} a partir de {images}.",
           "HDBSCAN ({selection}, grupos de {min_size} o más, densidad de {neighbours}): {found} a "
           "partir de {images}."),
    [MOST_NEIGHBOURS] = IN(" About {recall} of the nearest neighbours were found.",
                           " Foram encontrados cerca de {recall} dos vizinhos mais próximos.",
                           " Se encontró cerca del {recall} de los vecinos más cercanos."),
    [FEW_NEIGHBOURS] =
        IN(" About {recall} of the nearest neighbours were found, so some groups may be split; an "
           "exact search avoids this but takes longer.",
           " Foram encontrados cerca de {recall} dos vizinhos mais próximos, por isso pode haver "
           "grupos divididos; uma busca exata evita isso, mas demora mais.",
           " Se encontró cerca del {recall} de los vecinos más cercanos, así que puede haber "
           "grupos divididos; una búsqueda exacta lo evita, pero tarda más."),
    [AGGLOMERATIVE] =
        IN("Agglomerative clustering ({linkage}, {because}): {found} from {images}.",
           "Agrupamento aglomerativo ({linkage}, {because}): {found} a partir de {images}.",
           "Agrupamiento aglomerativo ({linkage}, {because}): {found} a partir de {images}."),
    [AVERAGE] = IN("average linkage", "distância média", "distancia media"),
    [COMPLETE] = IN("complete linkage", "maior distância", "distancia máxima"),
    [WARD] = IN("Ward's method", "método de Ward", "método de Ward"),
    [THRESHOLD] = IN("distance threshold {n}", "distância de até {n}", "distancia de hasta {n}"),
    [BEST_CUT] =
        IN("cut at the best mean silhouette, {n}", "corte com a melhor silhueta média, {n}",
           "corte con la mejor silueta media, {n}"),
    [NO_CUT] = IN("no cut has a silhouette above 0", "nenhum corte tem uma silhueta acima de 0",
                  "ningún corte tiene una silueta mayor que 0"),
    [KMEANS] = IN("Spherical k-means ({because}, seed {seed}): {found} from {images}.",
                  "K-means esférico ({because}, semente {seed}): {found} a partir de {images}.",
                  "K-means esférico ({because}, semilla {seed}): {found} a partir de {images}."),
    [BEST_NUMBER] = IN("k chosen by the best mean silhouette, {n}",
                       "k escolhido pela melhor silhueta média, {n}",
                       "k elegido por la mejor silueta media, {n}"),
    [NO_NUMBER] = IN("no k has a silhouette above 0", "nenhum k tem uma silhueta acima de 0",
                     "ningún k tiene una silueta mayor que 0"),
    [EVENTS] = IN("Events are based on time, place and content; everyday snapshots are "
                  "grouped by month or week.",
                  "Os eventos se baseiam em data, local e conteúdo; as fotos do dia a dia são "
                  "agrupadas por mês ou semana.",
                  "Los eventos se basan en la fecha, el lugar y el contenido; las fotos del día a "
                  "día se agrupan por mes o semana."),
    [NO_DATES] = IN("No events were found, because no image has a date.",
                    "Nenhum evento foi encontrado, porque nenhuma imagem tem data.",
                    "No se encontró ningún evento, porque ninguna imagen tiene fecha."),

    [FINER] = IN("; made finer on request: {after} instead of {before}.",
                 "; mais dividido, como pedido: {after} em vez de {before}.",
                 "; más dividido, como se pidió: {after} en vez de {before}."),
    [COARSER] = IN("; made coarser on request: {after} instead of {before}.",
                   "; menos dividido, como pedido: {after} em vez de {before}.",
                   "; menos dividido, como se pidió: {after} en vez de {before}."),
    [CORRECTED] = IN("{grouped} of {images} are in {groups}, corrected by hand.",
                     "Depois de correções à mão, {grouped} de {images} estão em {groups}.",
                     "Tras correcciones a mano, {grouped} de {images} están en {groups}."),
    [COUNTS] =
        IN("The collection now has {images}: {found}.", "A coleção tem agora {images}: {found}.",
           "La colección tiene ahora {images}: {found}."),
};

struct value {
    const char *name;
    char text[MAX_VALUE];
};

struct writer {
    const struct ica_clustering_options *options;
    struct ica_basis basis;
    const struct ica_clustering *clustering;
    enum ica_language language;
    size_t n_values;
    struct value values[MAX_VALUES];
};

/* The buffer of the named value, created empty if it is new. */
static char *value(struct writer *writer, const char *name)
{
    size_t v = 0;
    while (v < writer->n_values && strcmp(writer->values[v].name, name) != 0) {
        v++;
    }
    assert(v < MAX_VALUES);
    if (v == writer->n_values) {
        writer->values[writer->n_values++].name = name;
    }
    return writer->values[v].text;
}

/* Look up the placeholder `name`, which ends at a closing brace. Its value must have been set. */
static const char *lookup_value(const struct writer *writer, const char *name)
{
    size_t length = strcspn(name, "}");
    for (size_t v = 0; v < writer->n_values; v++) {
        if (strncmp(writer->values[v].name, name, length) == 0 && !writer->values[v].name[length]) {
            return writer->values[v].text;
        }
    }
    assert(false);
    return "";
}

/* Write a phrase with the values in it; returns its length. */
static size_t write_phrase(const struct writer *writer, enum phrase phrase, char *out, size_t size)
{
    const char *rest = phrases[phrase][writer->language];
    size_t used = 0;
    while (*rest && used < size) {
        bool is_name = *rest == '{';
        size_t length = strcspn(rest, is_name ? "}" : "{");
        used += (size_t)(is_name ? snprintf(out + used, size - used, "%s",
                                            lookup_value(writer, rest + 1))
                                 : snprintf(out + used, size - used, "%.*s", (int)length, rest));
        rest += length + is_name;
    }
    assert(used < size);
    return used < size ? used : size - 1;
}

static void set_phrase(struct writer *writer, const char *name, enum phrase phrase)
{
    char text[MAX_VALUE]; /* the phrase may hold the old value */
    (void)write_phrase(writer, phrase, text, sizeof text);
    (void)snprintf(value(writer, name), MAX_VALUE, "%s", text);
}

static void set_integer(struct writer *writer, const char *name, uint64_t n)
{
    (void)snprintf(value(writer, name), MAX_VALUE, "%" PRIu64, n);
}

/* `one` is the phrase for one thing; that for several follows it. */
static void set_count(struct writer *writer, const char *name, enum phrase one, size_t n)
{
    set_integer(writer, "n", n);
    set_phrase(writer, name, n == 1 ? one : one + 1);
}

/* Set {n} to a formatted number, with the language's decimal separator. */
__attribute__((format(printf, 2, 3))) static void set_decimal(struct writer *writer,
                                                              const char *format, ...)
{
    char *text = value(writer, "n");
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, MAX_VALUE, format, arguments);
    va_end(arguments);
    char *point = strchr(text, '.');
    if (point) {
        *point = *phrases[DECIMAL_POINT][writer->language];
    }
}

/* "12 groups and 5 ungrouped images" */
static void set_tally(struct writer *writer, const char *name, const struct ica_tally *tally)
{
    set_count(writer, "groups", ONE_GROUP, tally->n_clusters);
    set_count(writer, "alone", ONE_ALONE, tally->n_alone);
    (void)snprintf(value(writer, name), MAX_VALUE, "%s",
                   value(writer, tally->n_clusters ? "groups" : "alone"));
    if (tally->n_clusters && tally->n_alone) {
        set_phrase(writer, name, AND);
    }
}

static enum phrase explain_auto(struct writer *writer)
{
    const struct ica_clustering *clustering = writer->clustering;
    const struct ica_basis basis = writer->basis;
    bool is_by_likeness = basis.kind == ICA_BY_CONTENT || basis.kind == ICA_BY_EMBEDDINGS;
    ica_text_store(value(writer, "aspect"), MAX_VALUE, basis.aspect ? basis.aspect : "");
    return is_by_likeness && clustering->n == 1 ? SINGLE
           : is_by_likeness && clustering->findings.found.n_clusters == 0
               ? NOTHING
               : SORTED + (enum phrase)basis.kind;
}

static enum phrase explain_hdbscan(struct writer *writer)
{
    struct ica_hdbscan_options asked = ica_clustering_hdbscan_options(writer->options);
    (void)snprintf(value(writer, "selection"), MAX_VALUE, "%s",
                   asked.selection == ICA_SELECTION_LEAF ? "leaf" : "eom");
    set_integer(writer, "min_size", asked.min_cluster_size);
    set_count(writer, "neighbours", ONE_NEIGHBOUR, asked.min_samples);
    return HDBSCAN;
}

/* Set {because} to the reason for the number of groups. */
static void set_cause(struct writer *writer, enum phrase best, enum phrase none)
{
    double silhouette = writer->clustering->findings.silhouette;
    if (writer->options->n_clusters > 0) {
        set_count(writer, "because", ONE_ASKED, writer->options->n_clusters);
        return;
    }
    set_decimal(writer, "%.2f", silhouette);
    set_phrase(writer, "because", silhouette > 0 ? best : none);
}

static enum phrase explain_agglomerative(struct writer *writer)
{
    const struct ica_clustering_options *options = writer->options;
    set_phrase(writer, "linkage",
               options->linkage == ICA_LINKAGE_WARD       ? WARD
               : options->linkage == ICA_LINKAGE_COMPLETE ? COMPLETE
                                                          : AVERAGE);
    set_cause(writer, BEST_CUT, NO_CUT);
    if (options->n_clusters == 0 && options->distance_threshold >= 0) {
        set_decimal(writer, "%g", options->distance_threshold);
        set_phrase(writer, "because", THRESHOLD);
    }
    return AGGLOMERATIVE;
}

static enum phrase explain_kmeans(struct writer *writer)
{
    set_cause(writer, BEST_NUMBER, NO_NUMBER);
    set_integer(writer, "seed", writer->options->seed);
    return KMEANS;
}

static enum phrase explain(struct writer *writer)
{
    switch (writer->options->strategy) {
    case ICA_STRATEGY_AUTO:
        return explain_auto(writer);
    case ICA_STRATEGY_AGGLOMERATIVE:
        return explain_agglomerative(writer);
    case ICA_STRATEGY_KMEANS:
        return explain_kmeans(writer);
    case ICA_STRATEGY_EVENTS:
        return writer->clustering->findings.found.n_clusters > 0 ? EVENTS : NO_DATES;
    case ICA_STRATEGY_HDBSCAN:
    case ICA_STRATEGY_POC:
    case ICA_STRATEGY_UNSET:
    default:
        return explain_hdbscan(writer);
    }
}

/* Write a caveat if the search was approximate; returns the length. */
static size_t write_caveat(struct writer *writer, char *out, size_t size)
{
    const struct ica_neighbour_quality *neighbours = &writer->clustering->neighbours;
    if (neighbours->approximate) {
        set_decimal(writer, "%.1f", 100 * neighbours->recall);
        set_phrase(writer, "recall", PERCENT);
        return write_phrase(writer,
                            neighbours->recall < TRUSTED_RECALL ? FEW_NEIGHBOURS : MOST_NEIGHBOURS,
                            out, size);
    }
    return 0;
}

/* Write the sentence `one`, or its plural, unless `n` is 0; returns the length. */
static size_t write_count(struct writer *writer, enum phrase one, size_t n, char *out, size_t size)
{
    set_integer(writer, "n", n);
    return n > 0 ? write_phrase(writer, n == 1 ? one : one + 1, out, size) : 0;
}

/* Set the values that any sentence may use: the counts of images and groups. */
static void set_found(struct writer *writer)
{
    const struct ica_tally *found = &writer->clustering->findings.found;
    set_count(writer, "images", ONE_IMAGE, writer->clustering->n);
    set_tally(writer, "found", found);
    set_integer(writer, "grouped", writer->clustering->n - found->n_alone);
    set_integer(writer, "none", found->n_alone);
}

void ica_reason_add_categories(enum ica_category_doubt doubt, const char *const names[], size_t n,
                               enum ica_language language, char text[ICA_MAX_REASON])
{
    const char *start =
        phrases[doubt == ICA_CATEGORY_EMPTY ? EMPTY_CATEGORIES : GUESSED_CATEGORIES][language];
    const size_t end = strlen(text) + ICA_MAX_REASON / 3; /* leaves room for the other list */
    bool fits = true;
    for (size_t i = 0; i < n && fits; i++) {
        size_t used = strlen(text);
        const char *before = i == 0 ? start : ",";
        fits = used + strlen(before) + strlen(names[i]) < end;
        (void)snprintf(text + used, ICA_MAX_REASON - used, "%s %s%s", before,
                       fits ? names[i] : "...", fits && i + 1 == n ? "." : "");
    }
}

void ica_reason_add_poor_names(enum ica_language language, char text[ICA_MAX_REASON])
{
    size_t used = strlen(text);
    (void)snprintf(text + used, ICA_MAX_REASON - used, "%s", phrases[POOR_NAMES][language]);
}

void ica_reason_write_corrected(const struct ica_clustering *clustering, enum ica_language language,
                                char text[ICA_MAX_REASON])
{
    struct writer writer = {.clustering = clustering, .language = language};
    set_found(&writer);
    (void)write_phrase(&writer, CORRECTED, text, ICA_MAX_REASON);
}

bool ica_reason_only_counts(const struct ica_clustering *clustering, enum ica_language language,
                            const char *text)
{
    char counts[ICA_MAX_REASON];
    struct writer writer = {.clustering = clustering, .language = language};
    set_found(&writer);
    (void)write_phrase(&writer, SORTED, counts, sizeof counts);
    return strcmp(text, counts) == 0;
}

void ica_reason_write_counts(size_t n_images, struct ica_tally found, enum ica_language language,
                             char text[ICA_MAX_REASON])
{
    const struct ica_clustering counted = {.n = n_images, .findings.found = found};
    struct writer writer = {.clustering = &counted, .language = language};
    set_found(&writer);
    (void)write_phrase(&writer, COUNTS, text, ICA_MAX_REASON);
}

void ica_reason_write(const struct ica_clustering_options *options, struct ica_basis basis,
                      const struct ica_clustering *clustering, enum ica_language language,
                      char text[ICA_MAX_REASON])
{
    const struct ica_findings *findings = &clustering->findings;
    struct writer writer = {
        .options = options, .basis = basis, .clustering = clustering, .language = language};
    set_found(&writer);
    size_t used = write_phrase(&writer, explain(&writer), text, ICA_MAX_REASON);
    used += write_caveat(&writer, text + used, ICA_MAX_REASON - used);
    size_t n_before = findings->before.n_clusters + findings->before.n_alone;
    size_t n_after = findings->after.n_clusters + findings->after.n_alone;
    if (n_after != n_before) {
        set_tally(&writer, "before", &findings->before);
        set_tally(&writer, "after", &findings->after);
        used--; /* the full stop */
        used += write_phrase(&writer, n_after > n_before ? FINER : COARSER, text + used,
                             ICA_MAX_REASON - used);
    }
    if (options->strategy == ICA_STRATEGY_EVENTS && findings->found.n_clusters > 0) {
        used += write_count(&writer, ONE_UNDATED, findings->found.n_alone, text + used,
                            ICA_MAX_REASON - used);
        (void)write_count(&writer, ONE_RETIMED, findings->n_retimed, text + used,
                          ICA_MAX_REASON - used);
    }
}
