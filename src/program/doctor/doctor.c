/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the checks of the `doctor` command. Storage, decoders and tools have their own files. */
#include <unistd.h>

#include "adapters/system/threads/thread_executor.h"
#include "base/cgroup.h"
#include "base/network_address.h"
#include "base/process_memory.h"
#include "cli/health.h"
#include "domain/image/image.h"
#include "http/server/listener.h"
#include "program/database.h"
#include "program/doctor/checks.h"
#include "support/curl/call.h"

/* ---- Processors and memory ------------------------------------------------------------------- */

#define GIB (1024.0 * 1024 * 1024)

#define ENOUGH_GIB       2.0 /* 1.5 for a decoder at its limit, plus the images of requests */
#define ENOUGH_LIMIT_GIB 3.0 /* under a memory limit, a decoder gets only half of it */

static void check_processors(struct ica_checkup *checkup)
{
#ifdef __x86_64__
    if (!__builtin_cpu_supports("avx2")) {
        ica_checkup_add(checkup, "processors", ICA_CHECK_NOTE,
                        "The CPU has no AVX2, so embedding is several times slower. Use another "
                        "machine, or enable AVX2 in the virtual machine.");
        return;
    }
#endif
    ica_checkup_add(checkup, "processors", ICA_CHECK_OK, "%zu available",
                    ica_thread_executor_default_workers());
}

static void check_memory(struct ica_checkup *checkup)
{
    uint64_t machine = ica_memory_of_machine();
    uint64_t allowed = ica_cgroup_memory_limit("");
    bool is_limited = allowed < machine;
    double size = (double)(is_limited ? allowed : machine) / GIB;
    const char *whose = is_limited ? " for this container or service" : "";
    uint64_t per_image = ica_cgroup_decoder_bytes("", ICA_DEFAULT_MAX_DECODE_BYTES);
    if (per_image < ICA_DEFAULT_MAX_DECODE_BYTES && (is_limited || size >= ENOUGH_GIB)) {
        ica_checkup_add(checkup, "memory", ICA_CHECK_NOTE,
                        "%.1f GiB for this container or service, so decoding one image may take "
                        "%.1f GiB. The largest images need a limit of %.1f GiB: allow more, or "
                        "refuse such images with --max-pixels.",
                        (double)allowed / GIB, (double)per_image / GIB, ENOUGH_LIMIT_GIB);
    } else if (size < ENOUGH_GIB) {
        ica_checkup_add(checkup, "memory", ICA_CHECK_NOTE,
                        "%.1f GiB%s, and the largest images need up to %.1f: allow more, or refuse "
                        "such images with --max-pixels.",
                        size, whose, ENOUGH_GIB);
    } else {
        ica_checkup_add(checkup, "memory", ICA_CHECK_OK, "%.1f GiB%s", size, whose);
    }
}

/* ---- Inference engine and default model ------------------------------------------------------ */

static void check_engine(struct program *program, struct ica_checkup *checkup)
{
    struct ica_device devices[ICA_MAX_DEVICES];
    struct ica_error err = {0};
    size_t n = 0;
    enum ica_status status = ica_program_open_inference(program, &err);
    if (!status) {
        status = ica_inference_devices(program->inference, devices, &n, &err);
    }
    if (status) {
        ica_checkup_add(checkup, "engine", ICA_CHECK_PROBLEM, "%s", err.text);
    }
    for (size_t i = 0; i < n && !status; i++) {
        ica_checkup_add(checkup, "engine", ICA_CHECK_OK, "%s: %s", devices[i].name,
                        devices[i].title);
    }
}

/* Loading a model also tests it on a known image. */
static void check_default(struct program *program, const struct ica_settings *settings,
                          struct ica_checkup *checkup)
{
    struct ica_error err = {0};
    enum ica_status status =
        ica_program_open_model_set(program, settings, ica_program_n_threads(settings), &err);
    if (!status) {
        status = ica_program_choose_model(program, settings, &err);
    }
    if (status) {
        ica_checkup_add(checkup, "model", ICA_CHECK_PROBLEM, "%s", err.text);
    } else {
        const struct ica_model *model = &program->embedder->model;
        ica_checkup_add(checkup, "model", ICA_CHECK_OK, "%s@%s embedded a test image", model->name,
                        model->version);
    }
}

static void check_siglip(const struct program *program, struct ica_checkup *checkup)
{
    const struct ica_catalogue_entry *entry =
        program->catalogue ? ica_catalogue_find(program->catalogue, ICA_SIGLIP_MODEL) : NULL;
    if (ica_program_missing_siglip(program)) {
        ica_checkup_add(checkup, "SigLIP", ICA_CHECK_NOTE,
                        "Not installed. For better names and search, run `image-cluster-ai models "
                        "pull %s` (%.0f MB).",
                        ICA_SIGLIP_MODEL, (double)ica_model_package_bytes(&entry->package) / 1e6);
    } else if (entry && entry->installed) {
        ica_checkup_add(checkup, "SigLIP", ICA_CHECK_OK,
                        "installed: it names groups (describer cascade) and refines text search");
    }
}

/* Most users never ask for faces, so missing models are nothing to warn of. */
static void check_faces(struct program *program, const struct ica_settings *settings,
                        struct ica_checkup *checkup)
{
    if (!program->models ||
        ica_program_open_analysers(program, settings, ica_program_n_threads(settings), NULL)) {
        return;
    }
    struct ica_analyser *faces = program->analysers[0];
    struct ica_error err = {0};
    enum ica_status status = faces->prepare(faces, false, NULL, &err);
    bool is_missing = status == ICA_EUNAVAILABLE;
    ica_checkup_add(checkup, faces->name, status && !is_missing ? ICA_CHECK_PROBLEM : ICA_CHECK_OK,
                    "%s%s", is_missing ? "Optional. " : "",
                    status ? err.text : "the models are installed and load");
}

static void check_models(struct program *program, const struct ica_settings *settings,
                         struct ica_checkup *checkup)
{
    check_engine(program, checkup);
    check_default(program, settings, checkup);
    check_siglip(program, checkup);
    check_faces(program, settings, checkup);
    for (size_t i = 0; program->catalogue && i < program->catalogue->n_entries; i++) {
        const struct ica_catalogue_entry *entry = &program->catalogue->entries[i];
        if (entry->problem) {
            ica_checkup_add(checkup, "model", ICA_CHECK_NOTE, "%s", entry->problem);
        }
    }
}

/* ---- Ports, API keys and certificates -------------------------------------------------------- */

/* A port in use is fine if our own server is listening on it. */
static void check_port(const struct ica_settings *settings, uint64_t port, const char *option,
                       struct ica_checkup *checkup)
{
    struct ica_error err = {0};
    char url[ICA_MAX_HEALTH_URL];
    uint16_t number;
    int listener;
    enum ica_status status =
        ica_http_listener_open(settings->listen, (uint16_t)port, option, &listener, &number, &err);
    if (!status) {
        (void)close(listener);
        ica_checkup_add(checkup, "port", ICA_CHECK_OK, "%u is free", number);
    } else if (status == ICA_EBUSY && !ica_health_ask(settings, port, url, NULL)) {
        ica_checkup_add(checkup, "port", ICA_CHECK_OK, "%u is used by a healthy server",
                        (unsigned)port);
    } else {
        ica_checkup_add(checkup, "port", ICA_CHECK_PROBLEM, "%s", err.text);
    }
}

static void check_keys(struct program *program, const struct ica_settings *settings,
                       struct ica_checkup *checkup)
{
    struct ica_error err = {0};
    struct ica_access_keys keys = {0};
    struct ica_key_store *store;
    if (ica_is_database_url(settings->collections) &&
        !ica_is_database_up_to_date(settings->collections)) {
        return;
    }
    if (ica_program_open_keys(&program->base, settings, &store, &err)) {
        return; /* no home folder, so no keys */
    }
    if (store->ops->load(store, &keys, &err)) {
        ica_checkup_add(checkup, "keys", ICA_CHECK_PROBLEM,
                        "%.400s The server will not start until this is fixed.", err.text);
    } else if (keys.n == 0 && !ica_is_loopback(settings->listen) && !settings->open_without_keys &&
               store->ops->has_had_keys(store)) {
        ica_checkup_add(checkup, "keys", ICA_CHECK_NOTE,
                        "No API keys are left, so the server stays closed. Create one with "
                        "`image-cluster-ai keys create NAME`.");
    } else if (keys.n == 0 && !ica_is_loopback(settings->listen)) {
        ica_checkup_add(checkup, "keys", ICA_CHECK_NOTE,
                        "No API keys: anyone who can reach %.60s can group images, but cannot see "
                        "collections. Create one with `image-cluster-ai keys create NAME`.",
                        settings->listen);
    } else if (keys.n == 0) {
        ica_checkup_add(checkup, "keys", ICA_CHECK_OK, "none; local access needs none");
    } else {
        ica_checkup_add(checkup, "keys", ICA_CHECK_OK, "%zu", keys.n);
    }
    ica_access_keys_clear(&keys);
}

/* If the CA bundle named by the environment is unreadable, no HTTPS server is trusted. */
static void check_ca_bundle(struct ica_checkup *checkup)
{
    const char *file = ica_curl_ca_bundle();
    if (file && access(file, R_OK)) {
        ica_checkup_add(checkup, "certificates", ICA_CHECK_PROBLEM,
                        "%.250s cannot be read, so models cannot be pulled. Check CURL_CA_BUNDLE "
                        "or SSL_CERT_FILE.",
                        file);
    }
}

/* ---- All checks ---- */

void ica_program_examine(struct ica_program *self, const struct ica_settings *settings,
                         struct ica_checkup *checkup)
{
    struct program *program = (struct program *)self;
    check_processors(checkup);
    check_memory(checkup);
    check_models(program, settings, checkup);
    ica_check_decoders(settings, checkup);
    ica_check_tools(checkup);
    ica_check_storage(settings, checkup);
    check_port(settings, settings->port, "--port", checkup);
    check_port(settings, settings->web_port, "--web-port", checkup);
    check_keys(program, settings, checkup);
    check_ca_bundle(checkup);
}
