// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table of the facts that have two sources, for the manual.
#include "loader/flink/facts.h"

#include "loader/print/print.h"

void scenario_facts_print_markdown(FILE *out)
{
    static const char *const conflicts[] = {
        [SCENARIO_CONFLICT_NEVER_ALLOWED] = "An error, also with an override",
        [SCENARIO_CONFLICT_REJECTED] = "An error, unless one is an override",
        [SCENARIO_CONFLICT_KEY_COUNTS] = "A warning; the key counts",
        [SCENARIO_CONFLICT_FILE_COUNTS] = "A warning; the files count, unless `--set` has the key"};

    fputs("\n## Facts with two sources\n\n"
          "[Your job](../jobs.md#when-two-files-disagree) explains how they are merged.\n\n"
          "| Scenario key | Also shown by | If they disagree |\n"
          "|---|---|---|\n",
          out);
    for (enum scenario_fact fact = 0; fact < SCENARIO_FACTS; fact++) {
        const struct scenario_fact_row *row = scenario_fact_row(fact);

        fprintf(out, "| `%s` | %s | %s |\n", row->key, row->sources, conflicts[row->conflict]);
    }
}
