/* SPDX-License-Identifier: Apache-2.0 */
/* The clock port on the system's monotonic clock. */
#include "adapters/system/system_clock/system_clock.h"

#include "base/deadline.h"

static double now_s(struct ica_clock *self)
{
    (void)self;
    return ica_now_s();
}

struct ica_clock ica_system_clock = {.now_s = now_s};
