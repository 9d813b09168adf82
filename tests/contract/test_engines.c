/* SPDX-License-Identifier: Apache-2.0 */
/* The registry of engines: which engine computes on which device. */
#include "program/engines/engines.h"

#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "support/cmocka_all.h"

/* An engine that only records which device was requested. */
struct fake {
    struct ica_inference base;
    const char *devices[4];
    bool is_open;
};

static char asked[64]; /* "second on gpu.1" */

static enum ica_status devices(struct ica_inference *self, struct ica_device list[],
                               size_t *n_devices, struct ica_error *err)
{
    const struct fake *fake = (const struct fake *)self;
    (void)err;
    for (*n_devices = 0; fake->devices[*n_devices]; ++*n_devices) {
        (void)snprintf(list[*n_devices].name, sizeof list->name, "%s", fake->devices[*n_devices]);
        (void)snprintf(list[*n_devices].title, sizeof list->title, "%s", self->ops->name);
    }
    return ICA_OK;
}

static enum ica_status open_network(struct ica_inference *self,
                                    const struct ica_network_config *config,
                                    struct ica_network **out, struct ica_error *err)
{
    (void)out;
    (void)snprintf(asked, sizeof asked, "%s on %s", self->ops->name, config->device);
    return ica_error_set(err, ICA_EMODEL, "There is no network in this test.");
}

static void destroy(struct ica_inference *self)
{
    ((struct fake *)self)->is_open = false;
}

static const struct ica_inference_ops first_ops = {
    .name = "first", .devices = devices, .open = open_network, .destroy = destroy};
static const struct ica_inference_ops second_ops = {
    .name = "second", .devices = devices, .open = open_network, .destroy = destroy};

static struct fake first;
static struct fake second;

static enum ica_status open_first(struct ica_inference **out, struct ica_error *err)
{
    (void)err;
    first = (struct fake){.base = {&first_ops}, .devices = {"cpu", "npu"}, .is_open = true};
    *out = &first.base;
    return ICA_OK;
}

static enum ica_status open_second(struct ica_inference **out, struct ica_error *err)
{
    (void)err;
    second =
        (struct fake){.base = {&second_ops}, .devices = {"cpu", "gpu.0", "gpu.1"}, .is_open = true};
    *out = &second.base;
    return ICA_OK;
}

static enum ica_status open_none(struct ica_inference **out, struct ica_error *err)
{
    *out = NULL;
    return ica_error_set(err, ICA_EUNAVAILABLE, "This engine does not start.");
}

static void test_each_device_has_its_engine(void **state)
{
    static ica_open_inference *const engines[] = {open_first, open_second};
    static const char *const cases[][3] = {
        /* request, choice with both engines, choice with only the first */
        {"auto", "second on gpu.0", "first on cpu"},
        {"gpu", "second on gpu.0", ""},
        {"gpu.1", "second on gpu.1", ""},
        {"cpu", "first on cpu", "first on cpu"},
        {"npu", "first on npu", "first on npu"},
        {"tpu", "", ""},
    };
    (void)state;
    for (size_t n = 1; n <= 2; n++) {
        struct ica_inference *engine;
        assert_int_equal(ica_engines_open(&engine, engines, n, NULL), ICA_OK);
        for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
            const struct ica_network_config config = {.device = cases[i][0]};
            const char *expected = cases[i][n == 2 ? 1 : 2];
            struct ica_network *network;
            struct ica_error err = {0};
            asked[0] = 0;
            assert_int_equal(ica_inference_open(engine, &config, &network, &err),
                             *expected ? ICA_EMODEL : ICA_EINVALID);
            assert_string_equal(asked, expected);
            assert_true(*expected || strstr(err.text, "Available: cpu, npu"));
        }
        ica_inference_destroy(engine);
        assert_false(first.is_open || second.is_open);
    }
}

static void test_devices_of_all(void **state)
{
    static ica_open_inference *const engines[] = {open_first, open_second};
    static const char *const names[] = {"cpu", "npu", "gpu.0", "gpu.1"};
    struct ica_device list[ICA_MAX_DEVICES];
    struct ica_inference *engine;
    size_t n = 0;
    (void)state;
    assert_int_equal(ica_engines_open(&engine, engines, 2, NULL), ICA_OK);
    assert_int_equal(ica_inference_devices(engine, list, &n, NULL), ICA_OK);
    assert_int_equal(n, 4);
    for (size_t i = 0; i < n; i++) {
        assert_string_equal(list[i].name, names[i]);
        assert_string_equal(list[i].title, i < 2 ? "first" : "second");
    }
    ica_inference_destroy(engine);
}

static void test_an_engine_that_does_not_start(void **state)
{
    static ica_open_inference *const engines[] = {open_first, open_none};
    struct ica_inference *engine;
    (void)state;
    assert_int_equal(ica_engines_open(&engine, engines, 2, NULL), ICA_EUNAVAILABLE);
    assert_null(engine);
    assert_false(first.is_open);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_each_device_has_its_engine),
        cmocka_unit_test(test_devices_of_all),
        cmocka_unit_test(test_an_engine_that_does_not_start),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
