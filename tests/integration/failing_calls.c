/* SPDX-License-Identifier: Apache-2.0 */
/* For LD_PRELOAD: the call that $FAILING_CALL names fails; close() only for written files. */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static long result_of(const char *call, long result)
{
    const char *failing = getenv("FAILING_CALL");
    if (failing && strcmp(failing, call) == 0) {
        errno = EIO;
        return -1;
    }
    return result;
}

ssize_t getrandom(void *buffer, size_t length, unsigned flags)
{
    return result_of("getrandom", 0) ? -1 : syscall(SYS_getrandom, buffer, length, flags);
}

int fsync(int fd)
{
    return (int)result_of("fsync", syscall(SYS_fsync, fd));
}

int close(int fd)
{
    struct stat facts;
    int is_written = !fstat(fd, &facts) && S_ISREG(facts.st_mode) &&
                     (fcntl(fd, F_GETFL) & O_ACCMODE) != O_RDONLY;
    return (int)result_of(is_written ? "close" : "", syscall(SYS_close, fd));
}
