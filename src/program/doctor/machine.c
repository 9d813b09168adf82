/* SPDX-License-Identifier: Apache-2.0 */
/* Checks processors and memory. */
#include "adapters/system/threads/thread_executor.h"
#include "base/memory_limit.h"
#include "program/doctor/checks.h"

#define GIB (1024.0 * 1024 * 1024)

#define ENOUGH_GIB 2.0 /* 1.5 for a decoder at its limit, plus the images of requests */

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
    uint64_t allowed = ica_memory_of_groups("");
    bool is_limited = allowed < machine;
    double size = (double)(is_limited ? allowed : machine) / GIB;
    const char *whose = is_limited ? " for this container or service" : "";
    if (size < ENOUGH_GIB) {
        ica_checkup_add(checkup, "memory", ICA_CHECK_NOTE,
                        "%.1f GiB%s, and the largest images need up to %.1f: allow more, or refuse "
                        "such images with --max-pixels.",
                        size, whose, ENOUGH_GIB);
    } else {
        ica_checkup_add(checkup, "memory", ICA_CHECK_OK, "%.1f GiB%s", size, whose);
    }
}

void ica_check_machine(struct ica_checkup *checkup)
{
    check_processors(checkup);
    check_memory(checkup);
}
