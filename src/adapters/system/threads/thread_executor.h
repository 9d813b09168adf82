/* SPDX-License-Identifier: Apache-2.0 */
/* The executor port on POSIX threads: a thread pool. */
#ifndef ICA_ADAPTERS_SYSTEM_THREADS_THREAD_EXECUTOR_H
#define ICA_ADAPTERS_SYSTEM_THREADS_THREAD_EXECUTOR_H

#include <stddef.h>

#include "ports/executor.h"

/* Start `n_workers` threads (1 to ICA_MAX_THREADS). ICA_EINVALID, ICA_ENOMEM (also when the system
 * refuses threads). */
enum ica_status ica_thread_executor_open(struct ica_executor **out, size_t n_workers,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* The number of processors available to this process, from 1 to ICA_MAX_THREADS. */
size_t ica_thread_executor_default_workers(void);

#endif
