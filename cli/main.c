// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/command.h"
#include "cli/program.h"
#include "cli/signals.h"

int main(int argc, char **argv)
{
    cli_signals_watch_assertions();
    int code = cli_main(argc, argv);

    return cli_signals_assertion_exit() != 0 ? cli_worse(code, CLI_INTERNAL) : code;
}
