/* SPDX-License-Identifier: Apache-2.0 */
/* Caches the SHA-256 of large files. A record is the file hashes/DEVICE-INODE with the text "SIZE
 * MTIME CTIME SHA256". */
#include "base/hash_cache.h"

#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "base/buffer.h"
#include "base/file_io.h"

#define NS_PER_S       1000000000
#define FINE_TICK_NS   30000000 /* the kernel's timestamp clock ticks every 1-10 ms */
#define COARSE_TICK_NS (INT64_C(3) * NS_PER_S) /* FAT stores times in steps of 2 s */
#define MAX_STAMP      128
#define HASH_DIGITS    (ICA_SHA256_TEXT_SIZE - 1)

struct record {
    char path[PATH_MAX];
    char stamp[MAX_STAMP]; /* the record's text before the hash */
    int64_t ctime_ns;
};

/* Compute the path and stamp of the file's record. False if the file is not cacheable. */
static bool locate(const char *cache_dir, const char *path, struct record *record)
{
    struct stat info;
    if (!cache_dir || stat(path, &info) || !S_ISREG(info.st_mode) ||
        info.st_size < ICA_HASH_CACHE_MIN_BYTES) {
        return false;
    }
    record->ctime_ns = ica_file_stamp(path).ctime_ns;
    (void)snprintf(record->stamp, sizeof record->stamp, "%lld %lld.%09ld %lld.%09ld ",
                   (long long)info.st_size, (long long)info.st_mtim.tv_sec, info.st_mtim.tv_nsec,
                   (long long)info.st_ctim.tv_sec, info.st_ctim.tv_nsec);
    return snprintf(record->path, sizeof record->path, "%s/hashes/%llx-%llx", cache_dir,
                    (unsigned long long)info.st_dev,
                    (unsigned long long)info.st_ino) < (int)sizeof record->path;
}

static bool read_record(const struct record *record, char sha256[ICA_SHA256_TEXT_SIZE])
{
    struct ica_buffer content = {.max_bytes = MAX_STAMP + HASH_DIGITS};
    size_t n = strlen(record->stamp);
    bool is_valid = ica_file_read(record->path, &content, NULL) == ICA_OK &&
                    content.size == n + HASH_DIGITS &&
                    memcmp(content.data, record->stamp, n) == 0 &&
                    strspn(ica_buffer_text(&content) + n, "0123456789abcdef") == HASH_DIGITS;
    if (is_valid) {
        memcpy(sha256, ica_buffer_text(&content) + n, ICA_SHA256_TEXT_SIZE);
    }
    ica_buffer_clear(&content);
    return is_valid;
}

/* A second write within one tick of the file system's clock leaves the times as they are. */
bool ica_change_time_settles(int64_t ctime_ns)
{
    struct timespec now;
    if (clock_gettime(CLOCK_REALTIME, &now) || ctime_ns / NS_PER_S > now.tv_sec) {
        return false;
    }
    if (ctime_ns / NS_PER_S < now.tv_sec - COARSE_TICK_NS / NS_PER_S) {
        return true;
    }
    int64_t age_ns = (int64_t)now.tv_sec * NS_PER_S + now.tv_nsec - ctime_ns;
    int64_t left_ns = (ctime_ns % NS_PER_S ? FINE_TICK_NS : COARSE_TICK_NS) - age_ns;
    const struct timespec pause = {.tv_nsec = (long)left_ns};
    return left_ns <= 0 || (left_ns <= FINE_TICK_NS && nanosleep(&pause, NULL) == 0);
}

/* Write `record` unless the file has changed since. A failure only costs time later. */
static void write_record(const char *cache_dir, const char *path, const struct record *record,
                         const char *sha256)
{
    struct record now;
    char text[MAX_STAMP + HASH_DIGITS];
    if (locate(cache_dir, path, &now) && strcmp(now.path, record->path) == 0 &&
        strcmp(now.stamp, record->stamp) == 0) {
        (void)snprintf(text, sizeof text, "%s%.64s", record->stamp, sha256);
        ica_file_make_folders(now.path);
        enum ica_status ignored = ica_file_replace(now.path, text, strlen(text), NULL);
        (void)ignored;
    }
}

enum ica_status ica_hash_cache_get(const char *cache_dir, const char *path,
                                   char sha256[ICA_SHA256_TEXT_SIZE], struct ica_error *err)
{
    struct record record;
    bool has_record = locate(cache_dir, path, &record);
    if (has_record && read_record(&record, sha256)) {
        return ICA_OK;
    }
    bool is_stable = has_record && ica_change_time_settles(record.ctime_ns);
    enum ica_status status = ica_file_hash(path, sha256, err);
    if (!status && is_stable) {
        write_record(cache_dir, path, &record, sha256);
    }
    return status;
}

void ica_hash_cache_put(const char *cache_dir, const char *path,
                        const char sha256[ICA_SHA256_TEXT_SIZE])
{
    struct record record;
    if (locate(cache_dir, path, &record) && ica_change_time_settles(record.ctime_ns)) {
        write_record(cache_dir, path, &record, sha256);
    }
}
