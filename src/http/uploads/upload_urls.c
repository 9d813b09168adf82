/* SPDX-License-Identifier: Apache-2.0 */
/* Downloads the images that an upload lists by URL, once the form is complete. */
#include "http/replies/size_text.h"
#include "http/uploads/upload.h"
#include "http/uploads/upload_state.h"

struct fetching {
    struct ica_http_upload *upload;
    uint64_t taken_bytes;
};

static bool may_go_on(void *context, size_t bytes)
{
    struct fetching *fetching = context;
    fetching->upload->fetched_bytes = bytes;
    return ica_http_upload_wait_for_memory(fetching->upload, NULL) == ICA_OK;
}

static enum ica_status take(void *context, const char *url, struct ica_buffer *content,
                            const struct ica_error *failure, struct ica_error *err)
{
    struct fetching *fetching = context;
    struct ica_http_upload *upload = fetching->upload;
    uint64_t limit = upload->service->shared->limits.max_request_bytes;
    fetching->taken_bytes += content->size;
    if (fetching->taken_bytes > limit) {
        upload->limit = limit;
        return ica_error_set(err, ICA_ETOOLARGE,
                             "The total size of the images exceeds the limit of %s.",
                             ica_size_text(limit).text);
    }
    upload->refusal = *failure;
    ica_buffer_clear(&upload->name);
    ica_buffer_move(&upload->file, content);
    if (failure->status == ICA_ETOOLARGE) {
        ica_http_upload_refuse_size(upload);
    }
    enum ica_status status = ica_buffer_append_text(&upload->name, url, err);
    return status ? status : ica_http_upload_add_file(upload, err);
}

enum ica_status ica_http_upload_fetch(struct ica_http_upload *upload, struct ica_error *err)
{
    struct fetching fetching = {.upload = upload};
    const struct ica_fetch fetch = {
        .urls = upload->urls.urls,
        .n_urls = upload->urls.n,
        .max_bytes = upload->service->config.max_file_bytes,
        .context = &fetching,
        .may_go_on = may_go_on,
        .take = take,
    };
    if (fetch.n_urls == 0) {
        return ICA_OK;
    }
    enum ica_status status = ica_fetcher_fetch(upload->service->config.fetcher, &fetch, err);
    upload->fetched_bytes = 0;
    upload->share.takes_more = false;
    return status;
}
