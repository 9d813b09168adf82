/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/network/remote_collections/remote_bursts.h"

#include "adapters/network/remote_collections/remote_json.h"
#include "base/memory.h"

static bool has_number(const json_t *list, int64_t number)
{
    size_t i = 0;
    while (i < json_array_size(list) && json_integer_value(json_array_get(list, i)) != number) {
        i++;
    }
    return i < json_array_size(list);
}

static uint16_t read_merits(const json_t *names)
{
    uint16_t merits = 0;
    for (size_t i = 0; i < json_array_size(names); i++) {
        const char *name = json_string_value(json_array_get(names, i));
        int merit = 0;
        (void)ica_choice_find(ica_shot_merits, name ? name : "", &merit);
        merits |= (uint16_t)merit;
    }
    return merits;
}

/* False when out of memory. */
static bool read_burst(const json_t *burst, struct ica_bursts *out, size_t *capacity)
{
    const json_t *shots = json_object_get(burst, "shots");
    size_t first = out->n;
    for (size_t s = 0; s < json_array_size(shots); s++) {
        const json_t *shot = json_array_get(shots, s);
        bool is_best = has_number(shot, ica_remote_number(burst, "best"));
        for (size_t i = 0; i < json_array_size(shot); i++, out->n++) {
            if (!ica_array_reserve((void **)&out->files, capacity, out->n + 1, SIZE_MAX,
                                   sizeof *out->files)) {
                return false;
            }
            int64_t image = json_integer_value(json_array_get(shot, i));
            out->files[out->n] = (struct ica_burst_file){
                .image = image,
                .begins_burst = out->n == first,
                .begins_shot = i == 0,
                .is_best = is_best,
                .is_suggested = has_number(json_object_get(burst, "suggested"), image),
                .because = is_best ? read_merits(json_object_get(burst, "because")) : 0,
            };
        }
    }
    return true;
}

enum ica_status ica_remote_bursts(struct ica_api_client *api, const char *id,
                                  struct ica_bursts *out, struct ica_error *err)
{
    json_t *answer = NULL;
    size_t capacity = 0;
    enum ica_status status = ica_remote_get(api, id, "/bursts", &answer, err);
    const json_t *bursts = json_object_get(answer, "bursts");
    for (size_t i = 0; i < json_array_size(bursts) && !status; i++) {
        status = read_burst(json_array_get(bursts, i), out, &capacity)
                     ? ICA_OK
                     : ica_error_nomem(err, "bursts");
    }
    json_decref(answer);
    return status;
}
