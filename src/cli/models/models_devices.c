/* SPDX-License-Identifier: Apache-2.0 */
/* `models devices`: what can compute the models here. */
#include "cli/console.h"
#include "cli/listing.h"
#include "cli/models/models_verbs.h"

static json_t *device_rows(const struct ica_device devices[], size_t n)
{
    json_t *rows = json_array();
    for (size_t i = 0; i < n; i++) {
        ica_listing_add(&rows, json_pack("{s:s, s:o}", "name", devices[i].name, "title",
                                         ica_listing_text(devices[i].title)));
    }
    return rows;
}

enum ica_status ica_models_devices(struct ica_models_command *command, struct ica_error *err)
{
    struct ica_device devices[ICA_MAX_DEVICES];
    size_t n = 0;
    struct ica_buffer text;
    ica_buffer_init(&text, ICA_MAX_MODELS_TEXT);
    struct ica_inference *engine = command->models.tools.engine;
    enum ica_status status = ica_inference_devices(engine, devices, &n, err);
    if (!status && ica_listing_is_wanted(command->settings)) {
        return ica_listing_print_rows(command->settings, device_rows(devices, n), "devices",
                                      "name,title", err);
    }
    if (!status) {
        status = ica_buffer_printf(&text, err, "%-10s %s\n", "device", "description");
    }
    for (size_t i = 0; i < n && !status; i++) {
        status = ica_buffer_printf(&text, err, "%-10s ", devices[i].name);
        if (!status) {
            status = ica_console_append(&text, devices[i].title, SIZE_MAX, err);
        }
        if (!status) {
            status = ica_buffer_append_text(&text, "\n", err);
        }
    }
    return ica_models_print(&text, status, err);
}
