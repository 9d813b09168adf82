/* SPDX-License-Identifier: Apache-2.0 */
/* Parses the XML responses of S3 and STS: a page of ListObjectsV2, an error, and temporary
 * credentials. */
#include "adapters/stores/s3/s3_xml.h"

#include <expat.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/text.h"

/* Calls `end` for each element that closes, with its text if it has no children. */
struct reader {
    void (*end)(void *context, const char *name, const char *text);
    void *context;
    char text[ICA_S3_SESSION_SIZE];
    size_t length;
};

static void on_start(void *context, const char *name, const char **attributes)
{
    (void)name;
    (void)attributes;
    ((struct reader *)context)->length = 0;
}

static void on_text(void *context, const char *text, int length)
{
    struct reader *reader = context;
    size_t available = sizeof reader->text - 1 - reader->length;
    size_t n = (size_t)length < available ? (size_t)length : available;
    memcpy(reader->text + reader->length, text, n);
    reader->length += n;
}

static void on_end(void *context, const char *name)
{
    struct reader *reader = context;
    reader->text[reader->length] = '\0';
    reader->end(reader->context, name, reader->text);
    reader->length = 0;
}

static bool read_xml(struct reader *reader, const struct ica_buffer *xml)
{
    XML_Parser parser = xml->size <= INT_MAX ? XML_ParserCreate(NULL) : NULL;
    if (!parser) {
        return false;
    }
    XML_SetUserData(parser, reader);
    XML_SetElementHandler(parser, on_start, on_end);
    XML_SetCharacterDataHandler(parser, on_text);
    bool is_valid = XML_Parse(parser, ica_buffer_text(xml), (int)xml->size, 1) == XML_STATUS_OK;
    XML_ParserFree(parser);
    return is_valid;
}

struct page {
    ica_visit_s3_object *visit;
    void *context;
    struct ica_error *err;
    enum ica_status status;
    struct ica_s3_object object;
    char next[ICA_S3_TOKEN_SIZE];
    bool is_truncated;
    bool is_listing;
};

/* An object of unknown age counts as new, so it is never cleaned up. */
static const struct ica_s3_object no_object = {.modified_s = INT64_MAX};

static void end_page_element(void *context, const char *name, const char *text)
{
    struct page *page = context;
    struct tm date = {0};
    page->is_listing = strcmp(name, "ListBucketResult") == 0; /* the root closes last */
    if (strcmp(name, "Key") == 0) {
        (void)snprintf(page->object.key, sizeof page->object.key, "%s", text);
    } else if (strcmp(name, "Size") == 0) {
        (void)ica_text_parse_uint(text, 0, UINT64_MAX, &page->object.size_bytes);
    } else if (strcmp(name, "LastModified") == 0 && strptime(text, "%Y-%m-%dT%H:%M:%S", &date)) {
        page->object.modified_s = timegm(&date);
    } else if (strcmp(name, "Contents") == 0 && page->visit && !page->status) {
        page->status = page->visit(page->context, &page->object, page->err);
        page->object = no_object;
    } else if (strcmp(name, "IsTruncated") == 0) {
        page->is_truncated = strcmp(text, "true") == 0;
    } else if (strcmp(name, "NextContinuationToken") == 0) {
        (void)snprintf(page->next, sizeof page->next, "%s", text);
    }
}

enum ica_status ica_s3_parse_page(const struct ica_buffer *xml, ica_visit_s3_object *visit,
                                  void *context, char next[ICA_S3_TOKEN_SIZE],
                                  struct ica_error *err)
{
    struct page page = {.visit = visit, .context = context, .err = err, .object = no_object};
    struct reader reader = {.end = end_page_element, .context = &page};
    bool is_valid = read_xml(&reader, xml) && page.is_listing && (!page.is_truncated || *page.next);
    (void)snprintf(next, ICA_S3_TOKEN_SIZE, "%s", page.is_truncated ? page.next : "");
    return page.status || is_valid
               ? page.status
               : ica_error_set(
                     err, ICA_EIO,
                     "The server's response is not an S3 listing: check AWS_ENDPOINT_URL.");
}

static void end_failure_element(void *context, const char *name, const char *text)
{
    struct ica_s3_failure *failure = context;
    if (strcmp(name, "Code") == 0) {
        ica_text_store(failure->code, sizeof failure->code, text);
    } else if (strcmp(name, "Message") == 0) {
        ica_text_store(failure->message, sizeof failure->message, text);
    }
}

struct ica_s3_failure ica_s3_parse_failure(const struct ica_buffer *xml)
{
    struct ica_s3_failure failure = {0};
    struct reader reader = {.end = end_failure_element, .context = &failure};
    return read_xml(&reader, xml) ? failure : (struct ica_s3_failure){0};
}

static void set_text(struct ica_s3_key *key, char *to, size_t size, const char *text)
{
    if ((size_t)snprintf(to, size, "%s", text) >= size - 1 || strpbrk(text, "\r\n")) {
        key->is_malformed = true;
    }
}

/* An RFC 3339 time in seconds since the epoch, or 0. */
static int64_t parse_time(const char *text)
{
    struct tm date = {0};
    struct tm zone = {0};
    const char *rest = strptime(text, "%Y-%m-%dT%H:%M:%S", &date);
    return rest && strptime(rest + strspn(rest, ".0123456789"), "%z", &zone)
               ? timegm(&date) - zone.tm_gmtoff
               : 0;
}

void ica_s3_key_set(struct ica_s3_key *key, const char *name, const char *text)
{
    text = text ? text : "";
    if (strcmp(name, "AccessKeyId") == 0) {
        set_text(key, key->id, sizeof key->id, text);
    } else if (strcmp(name, "SecretAccessKey") == 0) {
        set_text(key, key->secret, sizeof key->secret, text);
    } else if (strcmp(name, "SessionToken") == 0 || strcmp(name, "Token") == 0) {
        set_text(key, key->token, sizeof key->token, text);
    } else if (strcmp(name, "Expiration") == 0) {
        key->expires_s = parse_time(text);
    }
}

static void end_key_element(void *key, const char *name, const char *text)
{
    ica_s3_key_set(key, name, text);
}

void ica_s3_parse_key(const struct ica_buffer *xml, struct ica_s3_key *out)
{
    struct reader reader = {.end = end_key_element, .context = out};
    if (!read_xml(&reader, xml)) {
        *out = (struct ica_s3_key){0};
    }
}
