// SPDX-License-Identifier: GPL-3.0-or-later
//
// SIGINT, SIGTERM and SIGHUP during a run, without a global: the handler does nothing and is
// installed for one signal (SA_RESETHAND), so that the disposition itself tells whether the signal
// has come. A second one then ends the program at once. SIGHUP, which a closed terminal sends,
// means what SIGTERM means.
#ifndef RECOUP_CLI_SIGNALS_H
#define RECOUP_CLI_SIGNALS_H

#include <stdbool.h>

struct cli_signals {
    bool interrupt; // SIGINT is watched (it was not ignored when the program started)
    bool terminate; // the same of SIGTERM
    bool hang_up;   // the same of SIGHUP
};

void cli_signals_watch(struct cli_signals *signals);
// The same for a command that makes one run, which nobody waits for: two seconds after the first
// signal the program has ended, wherever the run is. What it wrote so far may be left under its
// temporary name.
void cli_signals_watch_run(struct cli_signals *signals);
// True once a watched signal has come; for model_run_options.interrupted.
bool cli_signals_came(void *signals);
// CLI_INTERRUPTED, CLI_TERMINATED (SIGTERM or SIGHUP), or 0 when none has come.
int cli_signals_exit(const struct cli_signals *signals);

// From now on a failed assertion ends the program with CLI_INTERNAL. A forked process still dies of
// its signal, so that the pool can report the run, but notifies this process first.
void cli_signals_watch_assertions(void);
// CLI_INTERNAL once an assertion has failed in a forked process, else 0.
int cli_signals_assertion_exit(void);

#endif
