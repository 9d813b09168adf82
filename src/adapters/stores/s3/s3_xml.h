/* SPDX-License-Identifier: Apache-2.0 */
/* The XML documents of S3 and STS: a page of ListObjectsV2, an error, and a temporary key. */
#ifndef ICA_ADAPTERS_STORES_S3_S3_XML_H
#define ICA_ADAPTERS_STORES_S3_S3_XML_H

#include <stdint.h>

#include "base/buffer.h"

#define ICA_S3_KEY_SIZE     1025
#define ICA_S3_TOKEN_SIZE   4096
#define ICA_S3_SESSION_SIZE 16384

struct ica_s3_object {
    char key[ICA_S3_KEY_SIZE];
    uint64_t size_bytes;
    int64_t modified_s; /* since the epoch, by the server's clock */
};

/* The object is borrowed for the call; anything but ICA_OK ends the listing. */
typedef enum ica_status ica_visit_s3_object(void *context, const struct ica_s3_object *object,
                                            struct ica_error *err);

/* Visit the objects of a page, and write the token of the next page, or "" after the last one.
 * ICA_EIO (not a valid listing), ICA_ENOMEM, and what `visit` returns. Without `visit`, the page is
 * only checked. */
enum ica_status ica_s3_parse_page(const struct ica_buffer *xml, ica_visit_s3_object *visit,
                                  void *context, char next[ICA_S3_TOKEN_SIZE],
                                  struct ica_error *err) ICA_MUST_CHECK;

struct ica_s3_failure {
    char code[64]; /* such as NoSuchKey */
    char message[200];
};

/* Both texts are "" if the body is not an S3 error. */
struct ica_s3_failure ica_s3_parse_failure(const struct ica_buffer *xml);

struct ica_s3_key {
    char id[512];
    char secret[512];
    char token[ICA_S3_SESSION_SIZE];
    int64_t expires_s; /* since the epoch; 0: unknown */
    bool is_malformed; /* A text does not fit, or has a line break. */
};

/* Set a member by the name that it has in AWS's XML and JSON. `text` may be NULL. */
void ica_s3_key_set(struct ica_s3_key *key, const char *name, const char *text);

/* Fill the all-zero `out` from a response of STS. It stays empty if that is not XML. */
void ica_s3_parse_key(const struct ica_buffer *xml, struct ica_s3_key *out);

#endif
