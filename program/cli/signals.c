// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "cli/signals.h"

#include <pthread.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "cli/command.h"

#define PATIENCE_S 2u // that a single run has to end by itself

static void ignore_once(int number)
{
    (void)number;
}

static void leave_interrupted(int number)
{
    (void)number;
    _exit(CLI_INTERRUPTED);
}

static void leave_terminated(int number)
{
    (void)number;
    _exit(CLI_TERMINATED);
}

// A run looks for signals between its events; one event of a huge job may take longer than whoever
// sends SIGTERM waits. Everything in here may be called by a handler.
static void insist(int number)
{
    struct sigaction action;

    memset(&action, 0, sizeof(action));
    action.sa_handler = number == SIGINT ? leave_interrupted : leave_terminated;
    (void)sigemptyset(&action.sa_mask);
    if (sigaction(SIGALRM, &action, NULL) == 0) {
        (void)alarm(PATIENCE_S);
    }
}

static bool watch(int number, void (*handler)(int))
{
    struct sigaction action;
    sigset_t set;

    if (sigaction(number, NULL, &action) != 0 || action.sa_handler == SIG_IGN) {
        return false;
    }
    memset(&action, 0, sizeof(action));
    action.sa_handler = handler;
    action.sa_flags = (int)SA_RESETHAND | SA_RESTART;
    (void)sigemptyset(&action.sa_mask);
    if (sigaction(number, &action, NULL) != 0) {
        return false;
    }
    // Whoever started us may have left it blocked.
    (void)sigemptyset(&set);
    (void)sigaddset(&set, number);
    (void)sigprocmask(SIG_UNBLOCK, &set, NULL);
    return true;
}

static bool came(int number)
{
    struct sigaction action;

    return sigaction(number, NULL, &action) == 0 && action.sa_handler == SIG_DFL;
}

static void watch_all(struct cli_signals *signals, void (*handler)(int))
{
    signals->interrupt = watch(SIGINT, handler);
    signals->terminate = watch(SIGTERM, handler);
    signals->hang_up = watch(SIGHUP, handler);
}

void cli_signals_watch(struct cli_signals *signals)
{
    watch_all(signals, ignore_once);
}

void cli_signals_watch_run(struct cli_signals *signals)
{
    watch_all(signals, insist);
}

bool cli_signals_came(void *signals)
{
    return cli_signals_exit(signals) != 0;
}

int cli_signals_exit(const struct cli_signals *signals)
{
    if (signals->interrupt && came(SIGINT)) {
        return CLI_INTERRUPTED;
    }
    if ((signals->terminate && came(SIGTERM)) || (signals->hang_up && came(SIGHUP))) {
        return CLI_TERMINATED;
    }
    return 0;
}

// --- failed assertions ---------------------------------------------------------------------------

// Processes ignore this signal by default, so it is harmless if the parent has changed.
#define ASSERTION_NOTICE SIGURG

static void leave_internal(int number)
{
    (void)number;
    _exit(CLI_INTERNAL);
}

static void notify_parent(int number)
{
    (void)kill(getppid(), ASSERTION_NOTICE);
    (void)raise(number); // watch() installs a handler for one signal only
}

// Assertions abort. A compiler's own checks can execute a trap instruction instead.
static void watch_assertions(void (*handler)(int))
{
    (void)watch(SIGABRT, handler);
    (void)watch(SIGILL, handler);
    (void)watch(SIGTRAP, handler);
}

static void watch_forked(void)
{
    watch_assertions(notify_parent);
}

void cli_signals_watch_assertions(void)
{
    (void)signal(ASSERTION_NOTICE, SIG_DFL); // it may have been inherited as ignored
    (void)watch(ASSERTION_NOTICE, ignore_once);
    // Without the fork handler, a forked process would end as this one does and be reported so.
    (void)pthread_atfork(NULL, NULL, watch_forked);
    watch_assertions(leave_internal);
}

int cli_signals_assertion_exit(void)
{
    return came(ASSERTION_NOTICE) ? CLI_INTERNAL : 0;
}
