/* SPDX-License-Identifier: Apache-2.0 */
/* Port: download. Resumable file downloads. Used from one thread. */
#ifndef ICA_PORTS_DOWNLOAD_H
#define ICA_PORTS_DOWNLOAD_H

#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/model_package.h"

struct ica_download {
    const char *path;                  /* destination; PATH.part until complete */
    uint64_t max_bytes;                /* size limit, > 0 */
    const struct ica_monitor *monitor; /* progress in bytes; the total is 0 while unknown */
};

struct ica_downloader;

struct ica_downloader_ops {
    /* Download `file->url` to `download->path`, and fill in size and hash, or verify them if they
     * are set. The next call resumes an interrupted transfer. Fails with ICA_EINVALID (URL not
     * allowed), ICA_EUNAVAILABLE (network or server error), ICA_EMODEL (unexpected content),
     * ICA_ETOOLARGE, ICA_EIO (the message says if the disk is full), ICA_ECANCELLED, ICA_ENOMEM. */
    enum ica_status (*fetch)(struct ica_downloader *self, const struct ica_download *download,
                             struct ica_model_file *file, struct ica_error *err);

    /* Look up `file->url`, which is https://huggingface.co/OWNER/NAME/resolve/REVISION/FILE,
     * without downloading it. Sets `size_bytes` (0 if unknown) and `sha256` ("" for the small files
     * that the hub keeps in git), and replaces REVISION in `url` by its commit if the hub names
     * one. Offline, the Hugging Face cache answers. ICA_EINVALID (another URL, a bad setting),
     * ICA_ENOTFOUND (404), ICA_EDENIED (401, 403), ICA_EUNAVAILABLE, ICA_ECANCELLED (by `monitor`,
     * while waiting to retry), ICA_ENOMEM. */
    enum ica_status (*describe)(struct ica_downloader *self, struct ica_model_file *file,
                                const struct ica_monitor *monitor, struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_downloader *self);
};

struct ica_downloader {
    const struct ica_downloader_ops *ops;
};

static inline void ica_downloader_destroy(struct ica_downloader *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
