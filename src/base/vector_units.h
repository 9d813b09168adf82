/* SPDX-License-Identifier: Apache-2.0 */
/* EVERY_VECTOR_UNIT marks a function that is compiled for several vector units, of which one is
 * chosen when the program is loaded. Sanitizers cannot run in the code that does the choosing. The
 * thread sanitizer would check each read of data that nobody writes, and take a hundred times as
 * long as the function. */
#ifndef ICA_BASE_VECTOR_UNITS_H
#define ICA_BASE_VECTOR_UNITS_H

#if defined(__x86_64__) && !defined(__SANITIZE_THREAD__) && !defined(__SANITIZE_ADDRESS__)
#define EVERY_VECTOR_UNIT                                                                          \
    __attribute__((target_clones("default", "arch=x86-64-v3", "arch=x86-64-v4")))
#else
#define EVERY_VECTOR_UNIT __attribute__((no_sanitize("thread")))
#endif

#endif
