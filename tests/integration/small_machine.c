/* SPDX-License-Identifier: Apache-2.0 */
/* For LD_PRELOAD: the machine seems to have 1,000 pages of memory. */
#include <dlfcn.h>
#include <unistd.h>

long sysconf(int name)
{
    long (*real)(int);
    *(void **)&real = dlsym(RTLD_NEXT, "sysconf");
    return name == _SC_PHYS_PAGES ? 1000 : real(name);
}
