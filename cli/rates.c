// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/rates.h"

#include <stdio.h>
#include <string.h>

#include "cli/output.h"

static bool read_rate(struct advise_rates *rates, const char *option,
                      enum scenario_failure_type type, const char *text)
{
    if ((rates->types & 1u << type) != 0) {
        cli_complain("--%s: the type %s has a rate already; specify only one", option,
                     scenario_failure_info(type)->name);
        return false;
    }
    if (!advise_rates_read(rates, type, text)) {
        cli_complain("--%s: expected the failures of each %s, as in '0.2 a month', found '%s'",
                     option, type == SCENARIO_FAILURE_WORKER_LOST ? "TaskManager" : "JobManager",
                     text);
        return false;
    }
    return true;
}

static bool read_typed_rate(struct advise_rates *rates, const char *text)
{
    char name[32];
    size_t size = strcspn(text, "=");
    (void)snprintf(name, sizeof(name), "%.*s", (int)size, text);
    enum scenario_failure_type type = scenario_failure_find(name);
    if (text[size] != '=' || type >= SCENARIO_FAILURE_NONE) {
        cli_complain("--rate: expected TYPE=RATE such as worker-lost=0.5, with the type killed, "
                     "stopped, node-lost, drained, worker-lost or paused, found '%s'",
                     text);
        return false;
    }
    return read_rate(rates, "rate", type, text + size + 1);
}

int cli_rates_read(const struct cli_arguments *arguments, struct advise_rates *rates)
{
    const char *crashes = cli_arguments_value(arguments, "crashes");
    const char *period = cli_arguments_value(arguments, "period");
    const char *price = cli_arguments_value(arguments, "slot-price");
    bool ok = crashes == NULL || read_rate(rates, "crashes", SCENARIO_FAILURE_KILLED, crashes);
    for (uint32_t i = 0; ok && i < arguments->n_given; i++) {
        const struct cli_given *given = &arguments->given[i];
        ok = strcmp(arguments->command->options[given->option].name, "rate") != 0 ||
             read_typed_rate(rates, given->value);
    }
    if (!ok) {
        return CLI_USAGE;
    }
    if (period != NULL && !advise_rates_read_period(rates, period)) {
        cli_complain("--period: expected a time, as in '7 days', found '%s'", period);
        return CLI_USAGE;
    }
    if (price != NULL && !advise_rates_read_slot_price(rates, price)) {
        cli_complain("--slot-price: expected a price per slot-hour, as in '0.05 usd/h', found '%s'",
                     price);
        return CLI_USAGE;
    }
    if (rates->types == 0 && (period != NULL || price != NULL)) {
        cli_complain("--%s requires a rate, for example --rate 'killed=0.2 a month'",
                     period != NULL ? "period" : "slot-price");
        return CLI_USAGE;
    }
    return CLI_DONE;
}
