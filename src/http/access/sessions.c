/* SPDX-License-Identifier: Apache-2.0 */
#include "http/access/sessions.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "domain/access/access_key.h"

#define MAX_SESSIONS 1000

struct session {
    char token[ICA_HTTP_SESSION_SIZE]; /* "" = none */
    char key[ICA_SHA256_TEXT_SIZE];
    double ends_s;
};

struct ica_http_sessions {
    struct ica_clock *clock;
    pthread_mutex_t mutex;
    struct session items[MAX_SESSIONS];
};

void ica_http_sessions_begin(struct ica_http_sessions *sessions, const char *key,
                             char token[ICA_HTTP_SESSION_SIZE])
{
    char halves[2][ICA_RANDOM_ID_SIZE];
    ica_random_id(halves[0]);
    ica_random_id(halves[1]);
    (void)snprintf(token, ICA_HTTP_SESSION_SIZE, "%s%s", halves[0], halves[1]);
    (void)pthread_mutex_lock(&sessions->mutex);
    struct session *oldest = sessions->items;
    for (size_t i = 1; i < MAX_SESSIONS; i++) {
        oldest = sessions->items[i].ends_s < oldest->ends_s ? &sessions->items[i] : oldest;
    }
    (void)snprintf(oldest->token, sizeof oldest->token, "%s", token);
    (void)snprintf(oldest->key, sizeof oldest->key, "%s", key);
    oldest->ends_s = ica_clock_now_s(sessions->clock) + ICA_HTTP_SESSION_S;
    (void)pthread_mutex_unlock(&sessions->mutex);
}

/* None is left out once the right one was found: see ica_access_keys_find(). */
static struct session *find(struct ica_http_sessions *sessions, const char *token)
{
    struct session *found = NULL;
    for (size_t i = 0; i < MAX_SESSIONS && strlen(token) == ICA_HTTP_SESSION_SIZE - 1; i++) {
        found = ica_secret_is(sessions->items[i].token, token, ICA_HTTP_SESSION_SIZE)
                    ? &sessions->items[i]
                    : found;
    }
    return found;
}

bool ica_http_sessions_find(struct ica_http_sessions *sessions, const char *token,
                            char key[ICA_SHA256_TEXT_SIZE])
{
    (void)pthread_mutex_lock(&sessions->mutex);
    const struct session *session = find(sessions, token);
    bool is_there = session && session->ends_s > ica_clock_now_s(sessions->clock);
    if (is_there) {
        memcpy(key, session->key, sizeof session->key);
    }
    (void)pthread_mutex_unlock(&sessions->mutex);
    return is_there;
}

void ica_http_sessions_end(struct ica_http_sessions *sessions, const char *token)
{
    (void)pthread_mutex_lock(&sessions->mutex);
    struct session *session = find(sessions, token);
    if (session) {
        *session = (struct session){0};
    }
    (void)pthread_mutex_unlock(&sessions->mutex);
}

enum ica_status ica_http_sessions_open(struct ica_http_sessions **out, struct ica_clock *clock,
                                       struct ica_error *err)
{
    struct ica_http_sessions *sessions = *out = calloc(1, sizeof *sessions);
    if (!sessions) {
        return ica_error_nomem(err, "sessions");
    }
    sessions->clock = clock;
    (void)pthread_mutex_init(&sessions->mutex, NULL);
    return ICA_OK;
}

void ica_http_sessions_close(struct ica_http_sessions *sessions)
{
    if (sessions) {
        (void)pthread_mutex_destroy(&sessions->mutex);
        free(sessions);
    }
}
