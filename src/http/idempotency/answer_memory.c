/* SPDX-License-Identifier: Apache-2.0 */
/* A list in the order in which the requests came, short enough to be searched from end to end. */
#include "http/idempotency/answer_memory.h"

#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct entry {
    char key[ICA_MAX_ANSWER_KEY];
    char request[ICA_SHA256_TEXT_SIZE];
    double since_s;
    bool is_answered;
    struct ica_kept_answer answer;
};

struct answer_memory {
    struct ica_answer_store base;
    struct ica_clock *clock;
    pthread_mutex_t mutex;                       /* of all that follows */
    struct entry *entries[ICA_MAX_KEPT_ANSWERS]; /* the oldest first */
    size_t n;
    size_t n_bytes; /* of the answers */
};

/* The mutex is locked here and below. Returns `n` if there is none. */
static size_t find(const struct answer_memory *memory, const char *key)
{
    size_t i = 0;
    while (i < memory->n && strcmp(memory->entries[i]->key, key) != 0) {
        i++;
    }
    return i;
}

static void drop(struct answer_memory *memory, size_t i)
{
    struct entry *entry = memory->entries[i];
    memory->n_bytes -= entry->answer.body.size;
    ica_buffer_clear(&entry->answer.body);
    free(entry);
    memory->n--;
    memmove(&memory->entries[i], &memory->entries[i + 1],
            (memory->n - i) * sizeof *memory->entries);
}

/* Forget what is too old and, from the oldest on, what is too much, but nothing that is awaited. */
static void tidy(struct answer_memory *memory)
{
    double now_s = ica_clock_now_s(memory->clock);
    for (size_t i = 0; i < memory->n;) {
        const struct entry *entry = memory->entries[i];
        bool is_old = now_s - entry->since_s > ICA_KEPT_ANSWER_S;
        bool is_too_much = i + 1 < memory->n && memory->n_bytes > ICA_MAX_KEPT_ANSWER_BYTES;
        if (entry->is_answered && (is_old || is_too_much || memory->n == ICA_MAX_KEPT_ANSWERS)) {
            drop(memory, i);
        } else {
            i++;
        }
    }
}

static enum ica_answer_state add(struct answer_memory *memory, const char *key, const char *request)
{
    struct entry *entry = memory->n < ICA_MAX_KEPT_ANSWERS ? calloc(1, sizeof *entry) : NULL;
    if (!entry) {
        return ICA_ANSWER_NO_ROOM;
    }
    (void)snprintf(entry->key, sizeof entry->key, "%s", key);
    (void)snprintf(entry->request, sizeof entry->request, "%s", request);
    entry->since_s = ica_clock_now_s(memory->clock);
    memory->entries[memory->n++] = entry;
    return ICA_ANSWER_NEW;
}

static enum ica_status copy_answer(struct ica_kept_answer *to, const struct ica_kept_answer *from)
{
    *to = *from;
    ica_buffer_init(&to->body, from->body.size);
    return ica_buffer_append(&to->body, from->body.data, from->body.size, NULL);
}

static enum ica_answer_state begin(struct ica_answer_store *self, const char *key,
                                   const char request[ICA_SHA256_TEXT_SIZE],
                                   struct ica_kept_answer *out)
{
    struct answer_memory *memory = (struct answer_memory *)self;
    enum ica_answer_state state;
    (void)pthread_mutex_lock(&memory->mutex);
    tidy(memory);
    size_t i = find(memory, key);
    const struct entry *entry = i < memory->n ? memory->entries[i] : NULL;
    if (!entry) {
        state = add(memory, key, request);
    } else if (strcmp(entry->request, request) != 0) {
        state = ICA_ANSWER_OF_ANOTHER;
    } else if (!entry->is_answered) {
        state = ICA_ANSWER_AWAITED;
    } else {
        state = copy_answer(out, &entry->answer) ? ICA_ANSWER_NO_ROOM : ICA_ANSWER_KNOWN;
    }
    (void)pthread_mutex_unlock(&memory->mutex);
    return state;
}

static void keep(struct ica_answer_store *self, const char *key,
                 const struct ica_kept_answer *answer)
{
    struct answer_memory *memory = (struct answer_memory *)self;
    (void)pthread_mutex_lock(&memory->mutex);
    size_t i = find(memory, key);
    struct entry *entry = i < memory->n ? memory->entries[i] : NULL;
    if (entry && copy_answer(&entry->answer, answer)) {
        drop(memory, i); /* memory is short */
    } else if (entry) {
        entry->is_answered = true;
        memory->n_bytes += entry->answer.body.size;
    }
    (void)pthread_mutex_unlock(&memory->mutex);
}

static void forget(struct ica_answer_store *self, const char *key)
{
    struct answer_memory *memory = (struct answer_memory *)self;
    (void)pthread_mutex_lock(&memory->mutex);
    size_t i = find(memory, key);
    if (i < memory->n) {
        drop(memory, i);
    }
    (void)pthread_mutex_unlock(&memory->mutex);
}

static void destroy(struct ica_answer_store *self)
{
    struct answer_memory *memory = (struct answer_memory *)self;
    while (memory->n > 0) {
        drop(memory, memory->n - 1);
    }
    (void)pthread_mutex_destroy(&memory->mutex);
    free(memory);
}

static const struct ica_answer_store_ops ops = {
    .begin = begin,
    .keep = keep,
    .forget = forget,
    .destroy = destroy,
};

enum ica_status ica_http_answer_memory_open(struct ica_answer_store **out, struct ica_clock *clock,
                                            struct ica_error *err)
{
    struct answer_memory *memory = calloc(1, sizeof *memory);
    *out = memory ? &memory->base : NULL;
    if (!memory) {
        return ica_error_nomem(err, "the memory of answers");
    }
    memory->base.ops = &ops;
    memory->clock = clock;
    (void)pthread_mutex_init(&memory->mutex, NULL);
    return ICA_OK;
}
