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

/* Runs the array `extra` if the program was given an argument, and else `tests`. The extra cases
 * need what the set-up cannot install, such as photo sets or IPv6. They are a test of their own,
 * KIND/NAME/extra, so that the other cases never skip. */
#define run_tests_or_extra(argc, tests, extra)                                                     \
    ((argc) > 1 ? cmocka_run_group_tests(extra, NULL, NULL)                                        \
                : cmocka_run_group_tests(tests, NULL, NULL))

#endif
