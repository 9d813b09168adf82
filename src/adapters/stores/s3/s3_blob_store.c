/* SPDX-License-Identifier: Apache-2.0 */
/* A blob store in S3. S3 has no portable conditional delete, and a process can be paused between
 * its check and its DELETE. So no key is ever used twice: each put writes a new copy,
 * ab/SHA256.VERSION, and a DELETE names a copy that was listed earlier. However late it arrives, it
 * cannot hit a later put. The price is a listing before each request. Objects with other names are
 * ignored. */
#include "adapters/stores/s3/s3_blob_store.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "adapters/stores/s3/s3_client.h"
#include "base/random_id.h"

#define HEX            "0123456789abcdef"
#define HASH_AT        3
#define HASH_LENGTH    (ICA_SHA256_TEXT_SIZE - 1)
#define VERSION_AT     (HASH_AT + HASH_LENGTH + 1)
#define VERSION_LENGTH 32
#define KEY_SIZE       (VERSION_AT + VERSION_LENGTH + 1)
#define MAX_COPIES     32 /* handled at once; a blob has several only after simultaneous puts */
#define MAX_READS      8  /* attempts to read a blob that keeps being replaced */

struct s3_blob_store {
    struct ica_blob_store base;
    struct ica_s3_client *client;
};

struct copies {
    struct {
        char key[KEY_SIZE];
        uint64_t size_bytes;
        int64_t put_s;
    } items[MAX_COPIES];
    size_t n;
};

static struct ica_s3_client *client_of(struct ica_blob_store *self)
{
    return ((struct s3_blob_store *)self)->client;
}

static bool is_copy(const char *key)
{
    return strlen(key) == KEY_SIZE - 1 && key[HASH_AT - 1] == '/' &&
           strncmp(key, key + HASH_AT, HASH_AT - 1) == 0 &&
           strspn(key + HASH_AT, HEX) == HASH_LENGTH && key[VERSION_AT - 1] == '.' &&
           strspn(key + VERSION_AT, HEX) == VERSION_LENGTH;
}

/* The time comes first, so that a listing that misses a replaced copy reaches its successor. */
static void write_new_key(char key[KEY_SIZE], const char *sha256)
{
    char random[ICA_RANDOM_ID_SIZE];
    struct timespec now;
    ica_unique_id(random);
    (void)clock_gettime(CLOCK_REALTIME, &now);
    (void)snprintf(key, KEY_SIZE, "%.2s/%.64s.%08" PRIx32 "%08" PRIx32 "%s", sha256, sha256,
                   (uint32_t)now.tv_sec, (uint32_t)now.tv_nsec, random);
}

static enum ica_status add_copy(void *context, const struct ica_s3_object *object,
                                struct ica_error *err)
{
    struct copies *copies = context;
    (void)err;
    if (is_copy(object->key) && copies->n < MAX_COPIES) {
        memcpy(copies->items[copies->n].key, object->key, KEY_SIZE);
        copies->items[copies->n].size_bytes = object->size_bytes;
        copies->items[copies->n++].put_s = object->modified_s;
    }
    return ICA_OK;
}

static enum ica_status find_copies(struct ica_blob_store *self, const char *sha256,
                                   struct copies *copies, struct ica_error *err)
{
    char start[KEY_SIZE];
    (void)snprintf(start, sizeof start, "%.2s/%.64s.", sha256, sha256);
    copies->n = 0;
    return ica_s3_list(client_of(self), start, add_copy, copies, err);
}

static enum ica_status delete_copies(struct ica_blob_store *self, const struct copies *copies,
                                     int64_t until_s, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < copies->n && !status; i++) {
        if (copies->items[i].put_s <= until_s) {
            status = ica_s3_delete(client_of(self), copies->items[i].key, err);
        }
    }
    return status;
}

/* A put replaces only copies that were there before its own, so the last one always survives. */
static enum ica_status put(struct ica_blob_store *self, const void *bytes, size_t size,
                           char sha256[ICA_SHA256_TEXT_SIZE], struct ica_error *err)
{
    struct copies earlier;
    char key[KEY_SIZE];
    ica_sha256_of(bytes, size, sha256);
    enum ica_status status = find_copies(self, sha256, &earlier, err);
    write_new_key(key, sha256);
    status = status ? status : ica_s3_put(client_of(self), key, bytes, size, sha256, err);
    if (!status) {
        (void)delete_copies(self, &earlier, INT64_MAX, NULL); /* a spare copy only takes space */
    }
    return status;
}

/* S3 acknowledges a PUT once it is durable. */
static enum ica_status sync_all(struct ica_blob_store *self, struct ica_error *err)
{
    (void)self;
    (void)err;
    return ICA_OK;
}

static enum ica_status read_copy(struct ica_blob_store *self, const char *key, const char *sha256,
                                 struct ica_buffer *out, struct ica_error *err)
{
    char found[ICA_SHA256_TEXT_SIZE];
    size_t before = out->size;
    enum ica_status status = ica_buffer_append(out, "", 0, err); /* for an empty object */
    status = status ? status : ica_s3_get(client_of(self), key, out, err);
    if (status) {
        return status;
    }
    ica_sha256_of(out->data + before, out->size - before, found);
    if (strcmp(found, sha256) == 0) {
        return ICA_OK;
    }
    out->size = before;
    out->data[before] = 0;
    return ica_error_set(err, ICA_ECORRUPT, "The S3 object %s is damaged.", key);
}

static enum ica_status not_found(const char *sha256, struct ica_error *err)
{
    return ica_error_set(err, ICA_ENOTFOUND, "The file %.64s is missing from the bucket.", sha256);
}

static enum ica_status read_blob(struct ica_blob_store *self, const char *sha256,
                                 struct ica_buffer *out, struct ica_error *err)
{
    for (size_t n = 0; n < MAX_READS; n++) {
        struct copies copies;
        enum ica_status status = find_copies(self, sha256, &copies, err);
        if (status || copies.n == 0) {
            return status ? status : not_found(sha256, err);
        }
        do {
            status = read_copy(self, copies.items[--copies.n].key, sha256, out, err);
        } while ((status == ICA_ECORRUPT || status == ICA_EWITHHELD) && copies.n > 0);
        if (status != ICA_ENOTFOUND) { /* otherwise a put has replaced it since the listing */
            return status;
        }
    }
    return ica_error_set(err, ICA_EBUSY, "The file %.64s keeps being replaced.", sha256);
}

static enum ica_status size_of(struct ica_blob_store *self, const char *sha256,
                               uint64_t *size_bytes, struct ica_error *err)
{
    struct copies copies;
    enum ica_status status = find_copies(self, sha256, &copies, err);
    if (status || copies.n == 0) {
        return status ? status : not_found(sha256, err);
    }
    *size_bytes = copies.items[copies.n - 1].size_bytes;
    return ICA_OK;
}

/* The copies of a blob are adjacent in a listing, and are visited as one. */
struct listing {
    ica_visit_blob *visit;
    void *context;
    char sha256[ICA_SHA256_TEXT_SIZE]; /* "" before the first */
    uint64_t size_bytes;
    int64_t put_s;
};

static enum ica_status flush(const struct listing *listing, struct ica_error *err)
{
    return *listing->sha256 ? listing->visit(listing->context, listing->sha256, listing->size_bytes,
                                             listing->put_s, err)
                            : ICA_OK;
}

static enum ica_status list_object(void *context, const struct ica_s3_object *object,
                                   struct ica_error *err)
{
    struct listing *listing = context;
    if (!is_copy(object->key)) {
        return ICA_OK;
    }
    bool is_next = strncmp(listing->sha256, object->key + HASH_AT, HASH_LENGTH) != 0;
    enum ica_status status = is_next ? flush(listing, err) : ICA_OK;
    if (is_next || object->modified_s > listing->put_s) {
        memcpy(listing->sha256, object->key + HASH_AT, HASH_LENGTH);
        listing->size_bytes = object->size_bytes;
        listing->put_s = object->modified_s;
    }
    return status;
}

static enum ica_status list(struct ica_blob_store *self, ica_visit_blob *visit, void *context,
                            struct ica_error *err)
{
    struct listing listing = {.visit = visit, .context = context};
    enum ica_status status = ica_s3_list(client_of(self), "", list_object, &listing, err);
    return status ? status : flush(&listing, err);
}

static enum ica_status remove_blob(struct ica_blob_store *self, const char *sha256, int64_t until_s,
                                   struct ica_error *err)
{
    struct copies copies;
    enum ica_status status = find_copies(self, sha256, &copies, err);
    return status ? status : delete_copies(self, &copies, until_s, err);
}

static uint64_t free_bytes(struct ica_blob_store *self)
{
    (void)self;
    return UINT64_MAX;
}

static bool is_down(struct ica_blob_store *self)
{
    return ica_s3_client_is_down(client_of(self));
}

static void destroy(struct ica_blob_store *self)
{
    ica_s3_client_close(client_of(self));
    free(self);
}

static const struct ica_blob_store_ops ops = {.put = put,
                                              .sync = sync_all,
                                              .read = read_blob,
                                              .size = size_of,
                                              .list = list,
                                              .remove = remove_blob,
                                              .free_bytes = free_bytes,
                                              .is_down = is_down,
                                              .destroy = destroy};

enum ica_status ica_s3_blob_store_open(struct ica_blob_store **out, const char *url,
                                       struct ica_error *err)
{
    struct s3_blob_store *store = calloc(1, sizeof *store);
    *out = NULL;
    if (!store) {
        return ica_error_nomem(err, "the S3 store");
    }
    enum ica_status status = ica_s3_client_open(&store->client, url, err);
    if (status) {
        free(store);
        return status;
    }
    store->base.ops = &ops;
    *out = &store->base;
    return ICA_OK;
}

enum ica_status ica_s3_blob_store_report_outages(struct ica_blob_store *store,
                                                 const char *witness_url, struct ica_error *err)
{
    return ica_s3_client_report_outages(client_of(store), witness_url, err);
}
