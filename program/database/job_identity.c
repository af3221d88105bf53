// SPDX-License-Identifier: GPL-3.0-or-later
#include "database/job_identity.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "database/identity.h"
#include "database/option_values.h"
#include "database/public_text.h"
#include "experiment/run/judge.h"
#include "hazards/catalogue.h"
#include "loader/texts.h"

#define NEXT_PART "\n\f\n"

static void add_texts(const struct scenario *scenario, struct util_text *text)
{
    const struct config *config = scenario->cluster;

    database_public_scenario(scenario_own_text(scenario), text);
    util_text_add(text, NEXT_PART);
    database_public_scenario(scenario_base_text(scenario), text);
    for (const struct config_include *file = config != NULL ? config->texts : NULL; file != NULL;
         file = file->next) {
        util_text_add(text, NEXT_PART);
        database_public_config(config, file, text);
    }
    util_text_add(text, NEXT_PART);
}

static void add_options(const struct config *config, struct util_text *text)
{
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        const struct config_block *block = &config->blocks[setting->block];
        char value[DATABASE_OPTION_VALUE_SIZE];

        database_setting_value(setting, value);
        // What follows a space or a separator in a key may be a misplaced value.
        util_text_format(text, "%d %" PRIu32 " %d %.*s = %s\n", (int)block->role,
                         block->process.number, setting->overridden,
                         (int)strcspn(setting->key, " \t=:"), setting->key, value);
    }
}

// A comment expires although no file changes.
static void add_comments(const struct scenario *scenario, struct util_text *text)
{
    for (uint32_t i = 0; i < scenario->flink->n_allowances; i++) {
        const struct config_allowance *comment = &scenario->flink->allowances[i];

        if (config_allowance_holds(comment, scenario->today)) {
            util_text_format(text, "%s %s\n", comment->is_limit ? "limit" : "allow", comment->rule);
        }
    }
}

// Messages are left out, because they quote values and paths. Releases the report.
static void add_report(struct hazard_report *report, struct util_text *text)
{
    for (uint32_t i = 0; i < report->n_findings; i++) {
        const struct hazard_finding *finding = &report->findings[i];

        util_text_format(text, "%s %d %d %d %" PRIu32 " %s\n", finding->hazard->name,
                         (int)finding->severity, (int)finding->damage,
                         hazard_finding_is_open(finding), finding->fix.n_options,
                         finding->held_by != NULL ? finding->held_by->name : "");
    }
    util_text_add(text, NEXT_PART);
    hazard_report_release(report);
}

// The rules also read the values that the other parts omit, such as an address or a job's ID.
static void add_findings(const struct scenario *scenario, struct util_text *text)
{
    struct hazard_context context = hazard_context_of_scenario(scenario);
    struct run_judgement judgement = {0};
    struct hazard_report report;

    context.today = scenario->today[0] != '\0' ? scenario->today : NULL;
    hazard_lint(&context, &report);
    add_report(&report, text);
    hazard_plan(&context, NULL, &report);
    add_report(&report, text);
    run_judge_scenario(scenario, &(struct run_tally){0}, 0, &judgement);
    util_text_format(text, "verdict %d\n", (int)run_judgement_verdict(&judgement));
    run_judgement_release(&judgement);
}

void database_job_identity(const struct scenario *scenario, char identity[DATABASE_KEY_SIZE])
{
    char *values = database_without_seed(scenario->canonical);
    struct util_text inputs = {0};

    add_texts(scenario, &inputs);
    add_options(scenario->flink, &inputs);
    add_comments(scenario, &inputs);
    add_findings(scenario, &inputs);
    const char *const parts[] = {"job", values, util_text_string(&inputs)};

    database_key(parts, sizeof(parts) / sizeof(parts[0]), identity);
    util_text_release(&inputs);
    free(values);
}
