/* SPDX-License-Identifier: Apache-2.0 */
/* Start and end of the program; program/ connects its parts. */
#include <malloc.h>
#include <stdlib.h>

#include "adapters/metadata/group_list/group_list.h"
#include "adapters/metadata/takeout/takeout_json.h"
#include "adapters/metadata/xmp/xmp_sidecar.h"
#include "adapters/reports/gallery/gallery_report.h"
#include "adapters/reports/json/json_report.h"
#include "adapters/system/system_clock/system_clock.h"
#include "ports/colour.h"
#include "program/backend.h"
#include "program/codecs/codecs.h"
#include "program/program.h"
#include "program/reports.h"

static const struct ica_search_report *const search_reports[] = {
    &ica_json_search_report,
    &ica_ndjson_search_report,
    &ica_gallery_search_report,
    NULL,
};

/* Release in reverse order of opening. */
static void close_program(struct ica_program *self)
{
    struct program *program = (struct program *)self;
    ica_http_server_close(program->server);
    ica_model_change_close(program->model_change);
    ica_tracer_destroy(program->tracer);
    ica_server_state_close(&program->server_state);
    ica_event_log_destroy(program->events);
    ica_backend_close(program->backend);
    ica_key_store_destroy(program->keys);
    ica_fetcher_destroy(program->fetcher);
    ica_collection_client_destroy(program->collection_client);
    free(program->library);
    ica_jobs_close(program->jobs);
    ica_collections_close(program->collections);
    ica_job_store_destroy(program->job_store);
    ica_blob_store_destroy(program->blobs);
    ica_collection_store_destroy(program->collection_store);
    ica_pool_release(program->database);
    ica_store_folder_close(&program->store_folder);
    ica_api_client_close(program->remote);
    ica_image_index_destroy(program->index);
    ica_downloader_destroy(program->downloader);
    ica_program_close_engine(program);
}

int main(int argc, char *argv[])
{
    /* Workers allocate and free whole pictures; many arenas would keep them all. */
    (void)mallopt(M_ARENA_MAX, 2);
    static struct program program; /* what it still holds at exit is no leak */
    program = (struct program){
        .ends_with_process = true,
        .base =
            {
                .version = ICA_VERSION,
                .reports = ica_reports,
                .search_reports = search_reports,
                .sidecar = &ica_xmp_sidecar,
                .find_xmp = ica_codecs_find_xmp,
                .takeout = ica_takeout_json_read,
                .clock = &ica_system_clock,
                .group_list = &ica_group_list,
                .open_engine = ica_program_open_engine,
                .open_search = ica_program_open_search,
                .open_index = ica_program_open_index,
                .open_folder = ica_program_open_folder,
                .open_collections = ica_program_open_collections,
                .copy_collections = ica_program_copy_collections,
                .migrate_collections = ica_program_migrate_collections,
                .open_models = ica_program_open_models,
                .open_concepts = ica_program_open_concepts,
                .open_keys = ica_program_open_keys,
                .rotate_remote_key = ica_program_rotate_remote_key,
                .examine = ica_program_examine,
                .hint = ica_program_hint,
                .serve = ica_program_serve,
                .work = ica_program_work,
                .close = close_program,
            },
    };
    return ica_cli_main(&program.base, argc, argv);
}
