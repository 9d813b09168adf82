/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes the journal of files moved into a folder, so that the moves can be undone. It
 * has a header line, then one line of tab-separated, percent-encoded fields per file. */
#include "exports/moves/move_journal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "base/percent_encoding.h"
#include "exports/companions.h"
#include "exports/confined_path.h"
#include "exports/copy_file.h"

#define HEADER    "image-cluster-ai moves 1\n"
#define MAX_BYTES ((size_t)1 << 30)
#define N_FIELDS  6

/* ---- Reading ---- */

/* False if the line is incomplete. */
static bool parse_line(char *line, struct ica_move *out)
{
    char *fields[N_FIELDS];
    for (size_t i = 0; i < N_FIELDS; i++) {
        fields[i] = strsep(&line, "\t");
        if (!fields[i]) {
            return false;
        }
        ica_percent_decode(fields[i]);
    }
    *out = (struct ica_move){
        strcmp(fields[0], "related") == 0, fields[1], fields[2], fields[3], fields[4], fields[5]};
    return !line && strlen(out->sha256) == ICA_SHA256_TEXT_SIZE - 1;
}

static enum ica_status parse(struct ica_move_journal *journal, struct ica_error *err)
{
    size_t capacity = 0;
    size_t size = journal->text.size;
    enum ica_status status = ica_buffer_append(&journal->text, "", 1, err);
    char *text = (char *)journal->text.data;
    if (!status && memcmp(text, HEADER, ica_size_min(size, strlen(HEADER))) != 0) {
        return ica_error_set(err, ICA_EINVALID,
                             "It is damaged, or was written by a newer version of the program.");
    }
    for (size_t at = strlen(HEADER); at < size && !status;) {
        char *line = text + at;
        size_t length = strcspn(line, "\n");
        line[length] = 0;
        at += length + 1;
        if (!ICA_RESERVE(journal->moves, capacity, journal->n_moves + 1)) {
            return ica_error_nomem(err, "the journal");
        }
        journal->n_moves += parse_line(line, &journal->moves[journal->n_moves]);
    }
    return status;
}

char *ica_move_path(const char *folder, const char *name)
{
    char relative[ICA_CONFINED_NAME_SIZE];
    ica_confined_name(relative, name, true, 0);
    char *path = strcmp(relative, name) == 0 ? ica_file_path(folder, relative) : NULL;
    if (path && !ica_path_is_within(path, folder)) {
        free(path);
        return NULL;
    }
    return path;
}

size_t ica_moves_shot_length(const struct ica_move moves[], size_t n)
{
    size_t length = 1;
    while (length < n && length <= ICA_MAX_COMPANIONS && moves[length].is_related &&
           strcmp(moves[length].collection, moves[0].collection) == 0) {
        length++;
    }
    return length;
}

/* ---- Writing ---- */

static enum ica_status append_field(struct ica_buffer *out, const char *text, char end,
                                    struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (; *text && !status; text++) {
        unsigned char byte = (unsigned char)*text;
        status = byte < ' ' || byte == '%' ? ica_buffer_printf(out, err, "%%%02X", byte)
                                           : ica_buffer_append(out, text, 1, err);
    }
    return status ? status : ica_buffer_append(out, &end, 1, err);
}

static enum ica_status append_moves(struct ica_buffer *out, const struct ica_move moves[], size_t n,
                                    struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (const struct ica_move *move = moves; move < moves + n; move++) {
        const char *const fields[N_FIELDS] = {move->is_related ? "related" : "photo",
                                              move->collection,
                                              move->folder,
                                              move->from,
                                              move->to,
                                              move->sha256};
        for (size_t i = 0; i < N_FIELDS && !status; i++) {
            status = append_field(out, fields[i], i + 1 < N_FIELDS ? '\t' : '\n', err);
        }
    }
    return status;
}

enum ica_status ica_move_journal_add(struct ica_move_journal *journal,
                                     const struct ica_move moves[], size_t n, struct ica_error *err)
{
    struct ica_buffer lines = {.max_bytes = MAX_BYTES};
    enum ica_status status = append_moves(&lines, moves, n, err);
    if (!status) {
        status = ica_file_write_all(journal->fd, lines.data, lines.size, err);
    }
    if (!status && fdatasync(journal->fd)) {
        status = ica_error_set_errno(err, errno);
    }
    ica_buffer_clear(&lines);
    return status ? ica_error_prefix(err, status, "Move journal: ") : ICA_OK;
}

enum ica_status ica_move_journal_save(struct ica_move_journal *journal, const char *folder,
                                      struct ica_error *err)
{
    ica_file_release(journal->fd); /* an SMB server may refuse to replace a file that is open */
    journal->fd = -1;
    char *path = ica_file_path(folder, ICA_MOVE_JOURNAL_NAME);
    if (!path) {
        return ica_error_nomem(err, "a path");
    }
    struct ica_buffer text = {.max_bytes = MAX_BYTES};
    enum ica_status status = ica_buffer_append_text(&text, HEADER, err);
    status = status ? status : append_moves(&text, journal->moves, journal->n_moves, err);
    if (!status && journal->n_moves > 0) {
        status = ica_file_replace(path, text.data, text.size, err);
    } else if (!status && unlink(path)) {
        status = ica_error_set_errno(err, errno);
    }
    ica_buffer_clear(&text);
    free(path);
    return status ? ica_error_prefix(err, status, "Move journal: ") : ICA_OK;
}

/* ---- Opening ---- */

/* The text that completes a truncated header or last line, so that a new line can follow. */
static const char *missing_end(const struct ica_buffer *text)
{
    if (text->size < strlen(HEADER)) {
        return &HEADER[text->size];
    }
    return text->data[text->size - 1] == '\n' ? "" : "\n";
}

static bool is_locked_by_another(int fd)
{
    return flock(fd, LOCK_EX | LOCK_NB) && errno == EWOULDBLOCK;
}

/* The folder's lock holds while the file is replaced, and the file's reaches other machines. On an
 * SMB share, a locked file can be read only through the descriptor that has the lock: flock(2). */
static enum ica_status open_file(struct ica_move_journal *journal, const char *path, bool creates,
                                 struct ica_error *err)
{
    journal->folder_fd = ica_parent_folder_open(path);
    if (journal->folder_fd < 0) {
        return ica_error_set_errno(err, errno);
    }
    bool is_busy = is_locked_by_another(journal->folder_fd);
    int flags = O_RDWR | O_APPEND | O_NOFOLLOW | O_CLOEXEC | (creates ? O_CREAT : 0);
    journal->fd = is_busy ? -1 : open(path, flags, 0666);
    if (is_busy || (journal->fd >= 0 && is_locked_by_another(journal->fd))) {
        return ica_error_set(err, ICA_EBUSY, "Another process is moving files.");
    }
    struct stat facts;
    if (journal->fd < 0 || fstat(journal->fd, &facts)) {
        return ica_error_set_errno(err, errno);
    }
    journal->is_own = facts.st_uid == geteuid();
    if (!S_ISREG(facts.st_mode)) {
        return ica_error_set(err, ICA_EINVALID, "Not a regular file.");
    }
    enum ica_status status =
        ica_file_read_open(journal->fd, (uint64_t)facts.st_size, 0, &journal->text, err);
    if (status) {
        return status;
    }
    const char *end = creates ? missing_end(&journal->text) : "";
    status = parse(journal, err);
    return status ? status : ica_file_write_all(journal->fd, end, strlen(end), err);
}

enum ica_status ica_move_journal_open(struct ica_move_journal *journal, const char *folder,
                                      bool creates, struct ica_error *err)
{
    *journal = ICA_CLOSED_JOURNAL;
    ica_buffer_init(&journal->text, MAX_BYTES);
    char *path = ica_file_path(folder, ICA_MOVE_JOURNAL_NAME);
    if (!path) {
        return ica_error_nomem(err, "a path");
    }
    if (creates) {
        ica_file_make_folders(path);
    }
    enum ica_status status = open_file(journal, path, creates, err);
    if (status) {
        (void)ica_error_prefix(err, status, "Move journal %.300s: ", path);
    }
    free(path);
    return status;
}

void ica_move_journal_close(struct ica_move_journal *journal)
{
    ica_file_release(journal->fd);
    ica_file_release(journal->folder_fd);
    ica_buffer_clear(&journal->text);
    free(journal->moves);
    ica_scratch_clear(&journal->memory);
    *journal = ICA_CLOSED_JOURNAL;
}
