/* SPDX-License-Identifier: Apache-2.0 */
/* Includes cmocka and the headers that must precede it. */
#ifndef ICA_TESTS_SUPPORT_CMOCKA_ALL_H
#define ICA_TESTS_SUPPORT_CMOCKA_ALL_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* Skip the running test. tests/expected-skips.txt must list the reason, a string literal. */
#define skip_because(reason)                                                                       \
    do {                                                                                           \
        print_message("skipped: " reason "\n");                                                    \
        skip();                                                                                    \
    } while (0)

#endif
