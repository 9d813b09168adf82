/* SPDX-License-Identifier: Apache-2.0 */
/* `models devices`: what can compute the models here. */
#include "cli/console.h"
#include "cli/listing.h"
#include "cli/models/models_verbs.h"

static json_t *device_rows(const struct ica_device devices[], size_t n)
{
    json_t *rows = json_array();
    for (size_t i = 0; i < n; i++) {
        ica_json_add(&rows, json_pack("{s:s, s:o}", "name", devices[i].name, "title",
                                      ica_json_text(devices[i].title)));
    }
    return rows;
}

enum ica_status ica_models_devices(struct ica_models_command *command, const char *argument,
                                   struct ica_error *err)
{
    (void)argument;
    struct ica_device devices[ICA_MAX_DEVICES];
    size_t n = 0;
    struct ica_writer *text = ICA_OUTPUT(err);
    struct ica_inference *engine = command->models.tools.engine;
    enum ica_status status = ica_inference_devices(engine, devices, &n, err);
    if (!status && ica_listing_is_wanted(command->settings)) {
        return ica_listing_print_rows(command->settings, device_rows(devices, n), "devices",
                                      "name,title", err);
    }
    ica_write(text, "%-10s %s\n", "device", "description");
    for (size_t i = 0; i < n && !status; i++) {
        ica_write(text, "%-10s ", devices[i].name);
        ica_write_line(text, devices[i].title, SIZE_MAX);
    }
    return ica_console_finish(text, status);
}
