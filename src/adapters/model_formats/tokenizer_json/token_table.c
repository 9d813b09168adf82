/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/model_formats/tokenizer_json/token_table.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/order.h"

#define MAX_TEXT_BYTES ((size_t)64 << 20)

void ica_token_table_clear(struct ica_token_table *table)
{
    free(table->text.data);
    free(table->entries);
    *table = (struct ica_token_table){0};
}

static const char *text_of(const struct ica_token_table *table, const struct ica_token_entry *entry)
{
    return (const char *)table->text.data + entry->start;
}

enum ica_status ica_token_table_add(struct ica_token_table *table, const char *text, size_t size,
                                    uint32_t id, struct ica_error *err)
{
    if (table->n == ICA_MAX_TOKENS || size > ICA_MAX_TOKEN_SIZE) {
        return ica_error_set(
            err, ICA_ETOOLARGE,
            "The tokenizer has more than %d tokens, or a token longer than %d bytes.",
            ICA_MAX_TOKENS, ICA_MAX_TOKEN_SIZE);
    }
    table->text.max_bytes = MAX_TEXT_BYTES;
    if (!ica_array_reserve((void **)&table->entries, &table->capacity, table->n + 1, ICA_MAX_TOKENS,
                           sizeof *table->entries)) {
        return ica_error_nomem(err, "the tokens");
    }
    struct ica_token_entry entry = {.start = table->text.size, .size = (uint32_t)size, .id = id};
    enum ica_status status = ica_buffer_append(&table->text, text, size, err);
    if (!status) {
        table->entries[table->n++] = entry;
    }
    return status;
}

static int compare_with(const struct ica_token_table *table, const struct ica_token_entry *entry,
                        const char *text, size_t size)
{
    int difference = memcmp(text_of(table, entry), text, ica_size_min(entry->size, size));
    return difference ? difference : ICA_ORDER(entry->size, size);
}

static int compare(const void *a, const void *b, void *table)
{
    const struct ica_token_entry *second = b;
    return compare_with(table, a, text_of(table, second), second->size);
}

enum ica_status ica_token_table_sort(struct ica_token_table *table, struct ica_error *err)
{
    if (table->n > 0) {
        qsort_r(table->entries, table->n, sizeof *table->entries, compare, table);
    }
    for (size_t i = 1; i < table->n; i++) {
        const struct ica_token_entry *entry = &table->entries[i];
        if (compare(entry - 1, entry, table) == 0) {
            return ica_error_set(err, ICA_EINVALID, "Duplicate token \"%.*s\".",
                                 (int)ica_size_min(entry->size, 80), text_of(table, entry));
        }
    }
    return ICA_OK;
}

const struct ica_token_entry *ica_token_table_find(const struct ica_token_table *table,
                                                   const char *text, size_t size)
{
    size_t at = 0;
    ICA_LOWER_BOUND(at, table->n, i, compare_with(table, &table->entries[i], text, size) < 0);
    bool is_found = at < table->n && compare_with(table, &table->entries[at], text, size) == 0;
    return is_found ? &table->entries[at] : NULL;
}

struct ica_token_walk ica_token_walk_begin(const struct ica_token_table *table, const char *text,
                                           size_t size)
{
    return (struct ica_token_walk){
        .table = table, .text = text, .size = size, .low = 0, .high = table->n};
}

/* The byte at the walk's depth of the token at `place` in the order; -1 if that is shorter. */
static int byte_at(const struct ica_token_walk *walk, size_t place)
{
    const struct ica_token_entry *entry = &walk->table->entries[place];
    return entry->size > walk->depth ? (unsigned char)text_of(walk->table, entry)[walk->depth] : -1;
}

const struct ica_token_entry *ica_token_walk_next(struct ica_token_walk *walk)
{
    while (walk->depth < walk->size && walk->low < walk->high) {
        int byte = (unsigned char)walk->text[walk->depth];
        ICA_LOWER_BOUND(walk->low, walk->high, i, byte_at(walk, i) < byte);
        size_t end = walk->low;
        ICA_LOWER_BOUND(end, walk->high, i, byte_at(walk, i) <= byte);
        walk->high = end;
        walk->depth++;
        if (walk->low < walk->high) {
            const struct ica_token_entry *entry = &walk->table->entries[walk->low];
            if (entry->size == walk->depth) {
                return entry;
            }
        }
    }
    return NULL;
}
