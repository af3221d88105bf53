// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "cli/inputs/spawn.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#include "util/text.h"

// Replaces a child process with the program. Returns only after a failure, with an errno value.
static int become(pid_t parent, char *const argv[], const int streams[3])
{
#ifdef __linux__
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0) {
        return errno;
    }
#endif
    if (getppid() != parent) { // it has ended already
        return ESRCH;
    }
    for (int fd = 0; fd < 3; fd++) {
        if (dup2(streams[fd], fd) < 0 || fcntl(fd, F_SETFD, 0) != 0) {
            return errno;
        }
    }
    (void)execvp(argv[0], argv);
    return errno;
}

int cli_spawn(pid_t *child, char *const argv[], const int streams[3])
{
    int failure[2]; // carries the child's errno value; a successful exec closes it
    pid_t parent = getpid();
    if (pipe(failure) != 0) {
        return errno;
    }
    bool is_ready =
        fcntl(failure[0], F_SETFD, FD_CLOEXEC) == 0 && fcntl(failure[1], F_SETFD, FD_CLOEXEC) == 0;
    *child = is_ready ? fork() : -1;
    int error = *child < 0 ? errno : 0;
    if (*child == 0) {
        error = become(parent, argv, streams);
        (void)util_write_bytes(failure[1], (const char *)&error, sizeof(error));
        _exit(EXIT_FAILURE);
    }
    (void)close(failure[1]);
    while (*child > 0 && read(failure[0], &error, sizeof(error)) < 0 && errno == EINTR) {
    }
    while (*child > 0 && error != 0 && waitpid(*child, NULL, 0) < 0 && errno == EINTR) {
    }
    (void)close(failure[0]);
    return error;
}
