/* SPDX-License-Identifier: Apache-2.0 */
/* Serialises a grouping's scores for the cache: a header, each cluster with its description and
 * members, each set of near-duplicates, each image with its tags, and a checksum. The data is full
 * of indexes, so a damaged entry must not be used. */
#include "application/collections/derived/stored_scores.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/writer.h"

struct header {
    char strategy[sizeof((struct ica_clustering *)0)->strategy];
    struct ica_neighbour_quality neighbours;
    struct ica_findings findings;
    size_t n_clusters;
    size_t n_sets;
    char describer[sizeof((struct ica_result *)0)->describer];
    bool has_tags;
};

struct image_record {
    struct ica_membership membership;
    size_t look;
    unsigned chroma;
    size_t n_tags;
    float certainties[ICA_MAX_IMAGE_TAGS];
};

struct ica_derived_result ica_stored_scores_of(struct ica_collections *collections,
                                               const struct ica_snapshot *snapshot, size_t grouping,
                                               const struct ica_shown_images *shown,
                                               const char *describer)
{
    const struct ica_engine *engine = ica_collections_config(collections)->engine;
    const char *settings = snapshot->groupings->items[grouping].settings;
    const char *name = strcmp(describer, ICA_NO_DESCRIBER) == 0 ? "bare-scores" : "scores";
    const size_t layout[] = {sizeof(struct header), sizeof(struct image_record),
                             sizeof(struct ica_cluster), sizeof(struct ica_description),
                             engine->siglip != NULL};
    struct ica_derived_result stored =
        ica_derived_result_of_groups(collections, snapshot, grouping, name);
    ica_sha256_add(&stored.inputs, ICA_BUILD, sizeof ICA_BUILD);
    ica_sha256_add(&stored.inputs, layout, sizeof layout);
    ica_sha256_add(&stored.inputs, settings, strlen(settings) + 1);
    for (size_t i = 0; i < shown->n; i++) {
        size_t image = ica_snapshot_find_image(snapshot, shown->numbers[i]);
        const int64_t values[] = {shown->numbers[i], shown->labels[i],
                                  shown->sets ? shown->sets[i] : ICA_NOISE,
                                  ica_quality_flags(&snapshot->images->items[image].quality)};
        ica_sha256_add(&stored.inputs, values, sizeof values);
    }
    return stored;
}

static void write_images(struct ica_writer *out, const struct ica_result *result)
{
    for (size_t i = 0; i < result->n_images; i++) {
        struct image_record record = {.membership = result->clustering.memberships[i],
                                      .look = result->images[i].copy.look,
                                      .chroma = result->images[i].copy.chroma};
        for (; result->tags && record.n_tags < result->tags[i].n; record.n_tags++) {
            record.certainties[record.n_tags] = result->tags[i].items[record.n_tags].certainty;
        }
        ica_write_bytes(out, &record, sizeof record);
        for (size_t t = 0; t < record.n_tags; t++) {
            const char *name = result->tags[i].items[t].name;
            ica_write_bytes(out, name, strlen(name) + 1);
        }
    }
}

static void write_groups(struct ica_writer *out, const struct ica_result *result)
{
    const struct ica_clustering *clustering = &result->clustering;
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        struct ica_cluster cluster = clustering->clusters[c];
        cluster.members = NULL;
        ica_write_bytes(out, &cluster, sizeof cluster);
        ica_write_bytes(out, &result->descriptions[c], sizeof *result->descriptions);
        ica_write_bytes(out, clustering->clusters[c].members, cluster.n_members * sizeof(size_t));
    }
    for (size_t s = 0; s < clustering->near_duplicates.n_sets; s++) {
        const struct ica_duplicate_set *set = &clustering->near_duplicates.sets[s];
        ica_write_bytes(out, &set->n_members, sizeof(size_t));
        ica_write_bytes(out, set->members, set->n_members * sizeof(size_t));
    }
}

void ica_stored_scores_save(const struct ica_derived_result *stored,
                            const struct ica_result *result)
{
    const struct ica_clustering *clustering = &result->clustering;
    struct header header = {.neighbours = clustering->neighbours,
                            .findings = clustering->findings,
                            .n_clusters = clustering->n_clusters,
                            .n_sets = clustering->near_duplicates.n_sets,
                            .has_tags = result->tags != NULL};
    struct ica_buffer out = {.max_bytes = SIZE_MAX};
    memcpy(header.strategy, clustering->strategy, sizeof clustering->strategy);
    memcpy(header.describer, result->describer, sizeof header.describer);
    struct ica_writer writer = {.buffer = &out};
    ica_write_bytes(&writer, &header, sizeof header);
    write_groups(&writer, result);
    write_images(&writer, result);
    char checksum[ICA_SHA256_TEXT_SIZE];
    ica_sha256_of(out.data, out.size, checksum);
    ica_write_bytes(&writer, checksum, sizeof checksum);
    if (!writer.status) {
        ica_derived_result_save(stored, 1, out.data, out.size);
    }
    ica_buffer_clear(&out);
}

struct reader {
    const char *at;
    size_t left;
};

static bool read_bytes(struct reader *reader, void *out, size_t size)
{
    if (!out || size > reader->left) {
        return false;
    }
    memcpy(out, reader->at, size);
    reader->at += size;
    reader->left -= size;
    return true;
}

static bool read_members(struct reader *reader, size_t n, size_t **members)
{
    *members = ica_array_new(n, sizeof **members);
    return read_bytes(reader, *members, n * sizeof **members);
}

static bool read_groups(struct reader *reader, const struct header *header,
                        struct ica_result *result)
{
    struct ica_clustering *clustering = &result->clustering;
    struct ica_near_duplicates *copies = &clustering->near_duplicates;
    clustering->clusters = ica_array_new(header->n_clusters, sizeof *clustering->clusters);
    result->descriptions = ica_array_new(header->n_clusters, sizeof *result->descriptions);
    copies->sets = ica_array_new(header->n_sets, sizeof *copies->sets);
    bool ok = clustering->clusters && result->descriptions && copies->sets;
    for (size_t c = 0; c < header->n_clusters && ok; c++) {
        struct ica_cluster *cluster = &clustering->clusters[clustering->n_clusters++];
        ok = read_bytes(reader, cluster, sizeof *cluster) &&
             read_bytes(reader, &result->descriptions[c], sizeof *result->descriptions) &&
             read_members(reader, cluster->n_members, &cluster->members);
    }
    while (copies->n_sets < header->n_sets && ok) {
        struct ica_duplicate_set *set = &copies->sets[copies->n_sets++];
        ok = read_bytes(reader, &set->n_members, sizeof(size_t)) &&
             read_members(reader, set->n_members, &set->members);
    }
    return ok;
}

/* The names of the tags share the allocation of `result->tags`, and are freed with it. */
static bool read_images(struct reader *reader, bool has_tags, struct ica_result *result)
{
    size_t n = result->n_images;
    struct ica_membership *memberships = result->clustering.memberships =
        ica_array_new(n, sizeof *memberships);
    result->tags = has_tags ? calloc(1, n * sizeof *result->tags + reader->left) : NULL;
    bool ok = memberships && (result->tags || !has_tags);
    char *names = result->tags ? (char *)(result->tags + n) : NULL;
    for (size_t i = 0; i < n && ok; i++) {
        struct image_record record = {0};
        ok = read_bytes(reader, &record, sizeof record);
        memberships[i] = record.membership;
        result->images[i].copy =
            (struct ica_copy_facts){.look = record.look, .chroma = record.chroma};
        for (size_t t = 0; names && t < record.n_tags && ok; t++) {
            size_t size = strnlen(reader->at, reader->left) + 1;
            result->tags[i].items[result->tags[i].n++] =
                (struct ica_image_tag){names, record.certainties[t]};
            ok = read_bytes(reader, names, size);
            names += size;
        }
    }
    return ok;
}

bool ica_stored_scores_load(const struct ica_derived_result *stored, const struct ica_model *model,
                            const struct ica_grouping_options *options, struct ica_result *result)
{
    char checksum[ICA_SHA256_TEXT_SIZE];
    struct header header;
    void *bytes = NULL;
    size_t size = 0;
    if (ica_derived_result_load(stored, 1, &bytes, &size, NULL) || size < sizeof checksum) {
        free(bytes);
        return false;
    }
    struct reader reader = {bytes, size - sizeof checksum};
    ica_sha256_of(bytes, reader.left, checksum);
    bool ok = memcmp(reader.at + reader.left, checksum, sizeof checksum) == 0 &&
              read_bytes(&reader, &header, sizeof header);
    if (ok) {
        result->clustering = (struct ica_clustering){
            .n = result->n_images, .neighbours = header.neighbours, .findings = header.findings};
        memcpy(result->clustering.strategy, header.strategy, sizeof header.strategy);
        memcpy(result->describer, header.describer, sizeof header.describer);
        result->model = *model;
        result->language = options->language;
        result->granularity = options->clustering.granularity;
        result->duplicate_threshold = options->clustering.duplicate_threshold;
        result->n_unused = ica_unused_options(&options->clustering, options->given, result->unused);
        ok = read_groups(&reader, &header, result) && read_images(&reader, header.has_tags, result);
    }
    free(bytes);
    return ok;
}
