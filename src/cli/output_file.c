/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/output_file.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/text.h"
#include "domain/image/format.h"
#include "exports/confined_path.h"

#define HEAD_BYTES 65536

static bool matches(const char *text, const char *pattern)
{
    return fnmatch(pattern, text, FNM_CASEFOLD) == 0;
}

static bool is_same_file(const struct stat *file, const char *path)
{
    struct stat other;
    return stat(path, &other) == 0 && other.st_dev == file->st_dev && other.st_ino == file->st_ino;
}

static bool is_page(const char *text)
{
    return matches(text, "<!doctype html*") || matches(text, "<html*");
}

/* SVG, XMP and Netpbm, which can be plain text. */
static bool is_media_text(const char *text)
{
    text += strspn(text, "\xEF\xBB\xBF \t\r\n");
    if (*text != '<') {
        return matches(text, "P[1-7F][ \t\r\n]*");
    }
    return !is_page(text) && (strstr(text, "svg") || strstr(text, "<rdf:RDF"));
}

/* A database or its log, which may be empty, or the JSON of API keys or custom concepts. */
static bool is_store(const char *path, const char *text)
{
    char member[16] = "";
    (void)sscanf(text, " { \"format\" : %*[^,], \"%15[^\"]", member);
    return matches(text, "SQLite format 3") || matches(path, "*.db-wal") ||
           strcmp(member, "keys") == 0 || strcmp(member, "concepts") == 0;
}

/* What the file is, if it must stay; otherwise NULL. */
static const char *reason_to_keep(const char *path, const struct ica_buffer *head,
                                  const char *format, bool is_input)
{
    char resolved[PATH_MAX];
    const char *target = realpath(path, resolved) ? resolved : path;
    const char *text = ica_buffer_text(head);
    if (ica_format_by_suffix(path) || ica_format_by_suffix(target) ||
        ica_format_unread("", head->data, head->size)) {
        return "an image or a video";
    }
    if (strcmp(format, "xmp") == 0 && strstr(text, "<rdf:RDF") && !strstr(text, "<svg")) {
        return NULL;
    }
    if (is_media_text(text)) {
        return "an image or a sidecar";
    }
    if (is_store(target, text)) {
        return "a store";
    }
    /* `cluster * --gallery page.html` names the earlier page among its images. */
    if (is_input && !is_page(text)) {
        return "an input of this run";
    }
    /* Other reports are text, so this also keeps damaged photos and formats that we do not know. */
    bool is_parquet = strcmp(format, "parquet") == 0 && matches(text, "PAR1*");
    return strlen(text) < head->size && !is_parquet ? "an image or other binary data" : NULL;
}

enum ica_status ica_output_file_may_replace(const char *path, const char *format,
                                            const char *const inputs[], size_t n,
                                            struct ica_error *err)
{
    struct stat file;
    if (stat(path, &file) || !(S_ISREG(file.st_mode) || S_ISBLK(file.st_mode))) {
        return ICA_OK;
    }
    bool is_input = false;
    for (size_t i = 0; i < n && !is_input; i++) {
        is_input = is_same_file(&file, inputs[i]);
    }
    struct ica_buffer head = {.max_bytes = HEAD_BYTES};
    const char *reason = ica_file_read_head(path, HEAD_BYTES, &head, NULL)
                             ? "unreadable or in use"
                             : reason_to_keep(path, &head, format, is_input);
    ica_buffer_clear(&head);
    return reason ? ica_error_set(err, ICA_EINVALID,
                                  "This file is %s, so it is not replaced. Give the output a name "
                                  "of its own.",
                                  reason)
                  : ICA_OK;
}

/* A pipe, a device or an open descriptor: renaming a file to its name would not reach it. */
static bool is_stream(const char *path)
{
    struct stat file;
    return (stat(path, &file) == 0 && !S_ISREG(file.st_mode)) || matches(path, "/dev/std*") ||
           matches(path, "/dev/fd/*") || matches(path, "/proc/*/fd/*");
}

/* Create the folders above `path`, and check that the last one can be written to. */
static enum ica_status make_parent(const char *path, struct ica_error *err)
{
    char *folder = ica_text_copy(path);
    if (!folder) {
        return ica_error_nomem(err, "a path");
    }
    ica_file_make_folders(folder);
    char *slash = strrchr(folder, '/');
    if (slash) {
        slash[slash == folder] = 0;
    }
    bool writable = is_stream(path) || access(slash ? folder : ".", W_OK | X_OK) == 0;
    enum ica_status status = writable ? ICA_OK : ica_error_set_errno(err, errno);
    free(folder);
    return status;
}

enum ica_status ica_output_check(const char *path, const char *format, struct ica_error *err)
{
    enum ica_status status = ica_path_check_outside_library(path, err);
    if (status || strcmp(format, ICA_OUTPUT_FOLDER) == 0) { /* mkdir() replaces nothing */
        return status;
    }
    status = ica_path_is_folder(path) ? ica_error_set(err, ICA_EINVALID, "It is a folder.")
                                      : make_parent(path, err);
    return status ? status : ica_output_file_may_replace(path, format, NULL, 0, err);
}

enum ica_status ica_output_file_write(const char *path, const char *format, const void *bytes,
                                      size_t size, struct ica_error *err)
{
    enum ica_status status = ica_output_check(path, format, err);
    if (status || !is_stream(path)) {
        return status ? status : ica_file_replace(path, bytes, size, err);
    }
    /* Reopening standard output would give it a separate file offset, and the table would overwrite
     * the page. */
    struct stat output;
    if (fstat(STDOUT_FILENO, &output) == 0 && is_same_file(&output, path)) {
        return ica_file_write_all(STDOUT_FILENO, bytes, size, err);
    }
    int fd = open(path, O_WRONLY | O_APPEND | O_NOCTTY | O_CLOEXEC);
    return fd < 0 ? ica_error_set_errno(err, errno)
                  : ica_file_close(fd, ica_file_write_all(fd, bytes, size, err), err);
}
