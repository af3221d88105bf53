// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/stale.h"

#include "cli/output.h"
#include "results/recommend/choice/study.h"
#include "results/recommend/text/text.h"

void cli_warn_if_stale(const struct survey *survey)
{
    struct results_text text = {0};

    study_describe_staleness(survey, &text);
    if (text.size > 0) {
        cli_complain("%s: warning: %s", survey->database.path, results_text_string(&text));
    }
    results_text_release(&text);
}
