/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the server and its dependencies. */
#include "adapters/network/fetch/curl_fetcher.h"
#include "adapters/reports/json/json_report.h"
#include "adapters/stores/sql/server_state/server_state.h"
#include "adapters/stores/sqlite/collections/stores.h"
#include "adapters/stores/sqlite/server_state/server_state.h"
#include "program/backend.h"
#include "program/database.h"
#include "program/reports.h"

struct ica_http_config ica_program_server_config(const struct program *program,
                                                 const struct ica_settings *settings)
{
    const struct ica_http_backend backend = ica_backend_for_http(program->backend);
    return (struct ica_http_config){
        .listen = settings->listen,
        .port = (uint16_t)settings->port,
        .web_port = (uint16_t)settings->web_port,
        .max_file_bytes = (size_t)settings->max_file_size_bytes,
        .max_request_bytes = settings->max_request_size_bytes,
        .max_images = (size_t)settings->max_images,
        .exact_pixels = settings->exact_pixels,
        .grouping = settings->grouping,
        .version = ICA_VERSION,
        .max_pixels = settings->max_pixels,
        .max_requests = (size_t)settings->max_requests,
        .library = backend.library,
        .search_json = &ica_json_search_report,
        .reports = ica_reports,
        .collections = backend.collections,
        .jobs = backend.jobs,
        .default_text = (enum ica_analysis_state)settings->default_text,
        .events = program->events,
        .state = program->server_state,
        .keys = program->keys,
        .needs_key = settings->require_key,
        .opens_without_keys = settings->open_without_keys,
        .is_shared = settings->share_collections,
        .origins = settings->origins,
        .certificate = settings->tls_certificate,
        .private_key = settings->tls_key,
        .address_rate = settings->rate,
        .model_change = backend.model_change,
        .fetcher = program->fetcher,
        .tracer = program->tracer,
    };
}

/* A user without a home folder has no keys, unless --keys names a file. */
static enum ica_status open_keys(struct program *program, const struct ica_settings *settings,
                                 struct ica_error *err)
{
    struct ica_key_store *store;
    enum ica_status status = ica_program_open_keys(&program->base, settings, &store, err);
    return status == ICA_EINVALID && !*settings->keys ? ICA_OK : status;
}

/* Uses a separate pool: a port's thread must not queue for a connection behind uploads. */
static enum ica_status open_state_in_database(struct program *program,
                                              const struct ica_settings *settings,
                                              struct ica_error *err)
{
    struct ica_sql_pool *pool;
    enum ica_status status =
        ica_open_database(&pool, settings->collections, settings->database_connections, err);
    status = status ? status : ica_open_database_events(&program->events, pool, err);
    status = status ? status : ica_sql_server_state_open(&program->server_state, pool, NULL, err);
    ica_pool_release(pool);
    return status;
}

/* Open the state shared by all servers of one store. Without a store, it is private to this
 * server. */
static enum ica_status open_shared_state(struct program *program,
                                         const struct ica_settings *settings, struct ica_error *err)
{
    const struct program *parts = &program->backend->parts;
    if (parts->database) {
        return open_state_in_database(program, settings, err);
    }
    const struct ica_store_folder *folder = parts->jobs ? &parts->store_folder : NULL;
    enum ica_status status =
        folder ? ica_sqlite_event_log_open(&program->events, folder->database, err) : ICA_OK;
    return status ? status
                  : ica_sqlite_server_state_open(&program->server_state,
                                                 folder ? folder->state : NULL, NULL, err);
}

/* Images are fetched only from --url-hosts; without that option, fetching is disabled. */
static enum ica_status open_fetcher(struct program *program, const struct ica_settings *settings,
                                    struct ica_error *err)
{
    const struct ica_curl_fetcher_config config = {
        .agent = "image-cluster-ai/" ICA_VERSION,
        .hosts = settings->url_hosts,
        .timeout_s = (uint32_t)settings->url_timeout_s,
    };
    if (!*settings->url_hosts) {
        return ICA_OK;
    }
    enum ica_status status = ica_curl_fetcher_open(&program->fetcher, &config, err);
    return status ? ica_error_prefix(err, status, "--url-hosts: ") : ICA_OK;
}

enum ica_status ica_program_open_server(struct program *program,
                                        const struct ica_settings *settings, struct ica_error *err)
{
    enum ica_status status = open_fetcher(program, settings, err);
    status = status ? status : ica_program_open_tracer(program, err);
    status = status ? status : ica_backend_open_first(program, settings, err);
    status = status ? status : open_shared_state(program, settings, err);
    status = status ? status : open_keys(program, settings, err);
    if (status) {
        return status;
    }
    const struct ica_http_config config = ica_program_server_config(program, settings);
    return ica_http_server_open(&program->server, &config, &program->backend->engine,
                                &ica_json_report, err);
}
