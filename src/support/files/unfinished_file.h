/* SPDX-License-Identifier: Apache-2.0 */
/* Recognises files that another program is still writing, such as downloads. */
#ifndef ICA_SUPPORT_FILES_UNFINISHED_FILE_H
#define ICA_SUPPORT_FILES_UNFINISHED_FILE_H

/* Whether the file or folder has a downloader's temporary name, or its control file beside it. */
bool ica_is_unfinished_download(const char *path);

enum ica_writer_state {
    ICA_NO_WRITER,
    ICA_HAS_WRITER,
    ICA_WRITER_UNKNOWN, /* the file is on a network share, or belongs to another user */
};

/* Whether any process has the file open for writing. */
enum ica_writer_state ica_file_writer_state(const char *path);

#endif
