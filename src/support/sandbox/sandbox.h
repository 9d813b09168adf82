/* SPDX-License-Identifier: Apache-2.0 */
/* A sandbox for processes that parse untrusted data. It removes access to the network, files, other
 * programs and other processes. Needs no privileges. */
#ifndef ICA_SUPPORT_SANDBOX_SANDBOX_H
#define ICA_SUPPORT_SANDBOX_SANDBOX_H

enum ica_sandbox_files {
    ICA_SANDBOX_NO_FILES,     /* only files that are already open */
    ICA_SANDBOX_SYSTEM_FILES, /* also read access to system files, such as fonts and library data */
};

/* Enter the sandbox, irreversibly. Call while the process has one thread; it may start more later.
 * Blocked system calls fail with ENOSYS. False if the kernel cannot filter system calls; its other
 * protections still apply, and the process can continue. */
bool ica_sandbox_enter(enum ica_sandbox_files files);

/* Like ICA_SANDBOX_SYSTEM_FILES, but the process may then replace itself with another program, and
 * read the NULL-terminated `readable` files and folders. It still cannot start a second process. */
bool ica_sandbox_enter_for_tool(const char *const readable[]);

#endif
