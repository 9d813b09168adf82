/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/network/remote_collections/remote_search.h"

#include <string.h>

#include "adapters/network/remote_collections/remote_json.h"
#include "base/memory.h"
#include "base/text.h"
#include "support/json/search_filters_json.h"

#define MAX_PATH_BYTES 8192

static enum ica_status append_escaped(struct ica_buffer *path, const char *name, const char *text,
                                      struct ica_error *err)
{
    enum ica_status status = text ? ica_buffer_printf(path, err, "&%s=", name) : ICA_OK;
    for (const char *at = text; at && *at && !status; at++) {
        status = ica_buffer_printf(path, err, "%%%02X", (unsigned char)*at);
    }
    return status;
}

static enum ica_status write_path(struct ica_buffer *path, const char *id,
                                  const struct ica_collection_query *query, struct ica_error *err)
{
    enum ica_status status = ica_buffer_printf(
        path, err, "/v1/collections/%s/search?limit=%zu&threshold=%.6f&language=%s", id,
        query->limit, query->threshold, ica_language_code(query->language));
    if (!status && query->words && query->reach != ICA_REACH_CONFIDENT) {
        status = append_escaped(path, "weaker", ica_search_reaches[query->reach].name, err);
    }
    status = status ? status : append_escaped(path, "text", query->words, err);
    status = status ? status : append_escaped(path, "filter", query->filter, err);
    for (size_t i = 0; !query->words && i < query->n_images && !status; i++) {
        status = ica_buffer_printf(path, err, "%s%lld",
                                   i ? "," : "&images=", (long long)query->images[i]);
    }
    return status == ICA_ETOOLARGE ? ica_error_set(err, ICA_EINVALID, "The query is too long.")
                                   : status;
}

static enum ica_match read_match(const json_t *image)
{
    const char *name = json_string_value(json_object_get(image, "match"));
    enum ica_match match = ICA_MATCH_CONFIDENT;
    while (name && match < ICA_MATCH_WEAK && strcmp(name, ica_match_names[match]) != 0) {
        match++;
    }
    return match;
}

static bool read_hits(const json_t *answer, bool is_by_text, struct ica_collection_hits *hits)
{
    const json_t *images = json_object_get(answer, "images");
    const json_t *unknown = json_object_get(answer, "unknown_words");
    int64_t n_pending = ica_remote_number(answer, "pending");
    hits->n_pending = n_pending > 0 ? (size_t)n_pending : 0;
    hits->items = ica_array_new(json_array_size(images), sizeof *hits->items);
    hits->unknown_words = ica_array_new(json_array_size(unknown), sizeof *hits->unknown_words);
    hits->matches =
        is_by_text ? ica_array_new(json_array_size(images), sizeof *hits->matches) : NULL;
    hits->has_more = json_is_true(json_object_get(answer, "has_more"));
    hits->has_weaker = json_is_true(json_object_get(answer, "has_weaker"));
    bool is_read = hits->items && hits->unknown_words && (hits->matches || !is_by_text);
    for (; is_read && hits->n < json_array_size(images); hits->n++) {
        const json_t *image = json_array_get(images, hits->n);
        hits->items[hits->n] = (struct ica_vector_hit){
            ica_remote_number(image, "id"), json_number_value(json_object_get(image, "score"))};
        if (is_by_text) {
            hits->matches[hits->n] = read_match(image);
        }
    }
    for (size_t i = 0; is_read && i < json_array_size(unknown); i++) {
        const char *word = json_string_value(json_array_get(unknown, i));
        hits->unknown_words[i] = ica_text_copy(word ? word : "");
        is_read = hits->unknown_words[hits->n_unknown_words++] != NULL;
    }
    return is_read && ica_json_read_search_filters(answer, &hits->filters);
}

enum ica_status ica_remote_search(struct ica_api_client *api, const char *id,
                                  const struct ica_collection_query *query,
                                  struct ica_collection_hits *hits, struct ica_error *err)
{
    struct ica_buffer path;
    json_t *answer = NULL;
    ica_buffer_init(&path, MAX_PATH_BYTES);
    enum ica_status status = write_path(&path, id, query, err);
    if (!status) {
        status = ica_remote_ask(api, "GET", ica_buffer_text(&path), NULL, 0, &answer, err);
    }
    if (!status && !read_hits(answer, query->words != NULL, hits)) {
        status = ica_error_nomem(err, "the search results");
    }
    json_decref(answer);
    ica_buffer_clear(&path);
    return status;
}
