// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/check/sample.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "commands/check/check.h"
#include "experiment/run/cut_off.h"
#include "experiment/run/history.h"
#include "loader/units.h"
#include "util/allocate.h"
#include "util/shell.h"
#include "util/table.h"

enum run_cost check_sample_cost(enum scenario_measure measure)
{
    static const enum run_cost costs[SCENARIO_MEASURE_COUNT] = {
        [SCENARIO_MEASURE_DELAY] = RUN_COST_EFFECTIVE_DELAY,
        [SCENARIO_MEASURE_LOST_WORK] = RUN_COST_LOST_WORK,
        [SCENARIO_MEASURE_BYTES] = RUN_COST_BYTES,
        [SCENARIO_MEASURE_REQUESTS] = RUN_COST_REQUESTS,
        [SCENARIO_MEASURE_RECOVERED] = RUN_COST_KEPT,
        [SCENARIO_MEASURE_DURATION] = RUN_COST_FAULTLESS};

    return costs[measure];
}

int64_t check_sample_value(const struct run_observation *run, enum scenario_measure measure)
{
    return measure == SCENARIO_MEASURE_OUTCOME
               ? (int64_t)run->outcome
               : run_weighted_round(run_weighted_cost(run, check_sample_cost(measure), 0));
}

// Some known issues only lose work, which violates no invariant.
static bool loses_work_by(const struct run_record *record, enum model_root_cause root)
{
    for (uint32_t i = 0; root != MODEL_ROOT_UNKNOWN && i < record->facts.n_lost; i++) {
        if (record->lost[i].root == root) {
            return true;
        }
    }
    return false;
}

bool check_sample_is_hit(const struct check_sample *sample, enum scenario_failure_type type,
                         uint32_t run, enum model_root_cause root)
{
    const struct experiment_table *many = &sample->many;
    const struct run_record *record = &many->runs[(uint64_t)type * many->n_seeds + run].record;

    for (uint32_t i = 0; i < record->facts.n_findings; i++) {
        if (record->findings[i].root == root) {
            return true;
        }
    }
    return record->facts.diagnosis.root == root || loses_work_by(record, root);
}

uint32_t check_sample_count_types(const struct scenario *scenario, int64_t pause_ns)
{
    _Static_assert(SCENARIO_FAILURE_SCENARIO + 1 == SCENARIO_FAILURE_COUNT, "it is the last type");
    return scenario_needs_own_failure(scenario, pause_ns) ? SCENARIO_FAILURE_COUNT
                                                          : SCENARIO_FAILURE_SCENARIO;
}

static void find_allowance(struct check_sample *sample)
{
    struct hazard_context context = hazard_context_of_scenario(sample->scenario);
    struct hazard_finding finding;

    context.today = sample->request.options->today;
    hazard_remedy(&context, hazard_of_root(MODEL_ROOT_SINK_TWICE), &finding);
    sample->allowance = finding.accepted;
    sample->allows_no_recovery = hazard_is_suppressed(&context, hazard_find("RECOVERY-OFF"));
}

static uint32_t load(struct check_sample *sample, const struct check_item *item,
                     struct util_text *problems)
{
    const struct check_sample_request *request = &sample->request;
    struct scenario_failure failures[SCENARIO_FAILURE_COUNT];
    const bool adds_own = request->n_types < SCENARIO_FAILURE_COUNT;
    const char **sets = util_calloc((size_t)request->n_sets + 1, sizeof(*sets));
    const struct experiment_design experiment = {
        .path = item->file->path,
        .overrides = &request->options->overrides,
        .sets = sets,
        .n_sets = request->n_sets + (item->keeps_plain_starts ? 1 : 0),
        .failures = failures,
        .n_failures = request->n_types + (adds_own ? 1 : 0),
        .runs = request->runs,
        .needs_findings = true};
    struct scenario *invalid = NULL;

    for (uint32_t i = 0; i <= request->n_sets; i++) {
        sets[i] = i < request->n_sets ? request->sets[i] : SCENARIO_PLAIN_STARTS;
    }
    for (uint32_t type = 0; type < request->n_types; type++) {
        failures[type] = (struct scenario_failure){.type = (enum scenario_failure_type)type,
                                                   .pause_ns = request->pause_ns};
    }
    if (adds_own) {
        failures[request->n_types] = (struct scenario_failure){.type = SCENARIO_FAILURE_SCENARIO};
    }
    int status = scenario_or_exit(experiment_load(&sample->many, &experiment, &invalid));
    free((void *)sets);
    if (status == SCENARIO_INVALID) {
        util_text_add(problems, "a failure cannot be added to this scenario:\n");
        for (uint32_t i = 0; i < invalid->n_errors; i++) {
            run_print_message(problems, &invalid->errors[i], NULL);
        }
        return CHECK_CODE_FAILED;
    }
    for (uint32_t i = 0; request->repeated != NULL && i < request->runs; i++) {
        sample->many.seeds[i] = request->repeated[i].seed;
    }
    sample->scenario = &sample->many.cases[SCENARIO_FAILURE_KILLED].scenario;
    memcpy(sample->digest, item->key, sizeof(sample->digest));
    check_settings_collect(&sample->settings, sample->scenario);
    check_known_issues_collect(&sample->issues, sample->scenario);
    find_allowance(sample);
    return CHECK_CODE_DONE;
}

static uint32_t check_run(const struct experiment_run *run, struct util_text *problems)
{
    int64_t delay_ns;

    if (!run->ended) {
        util_text_format(problems, "a run has no result: %s\n", run->failure);
        return run->error == EXPERIMENT_RUN_REJECTED ? CHECK_CODE_FAILED : CHECK_CODE_OUTSIDE;
    }
    if (run->record.facts.unexplained) {
        util_text_add(problems, "a run violates an invariant, which is a bug in Recoup\n");
        return CHECK_CODE_BUG;
    }
    // The judge cannot tell for a run that stopped at the event limit.
    if (!run->record.facts.limited &&
        !run_record_cost(&run->record, RUN_COST_EFFECTIVE_DELAY, &delay_ns)) {
        util_text_add(problems, "the job does not finish even without a failure, so its delay "
                                "is unknown; 'recoup run' gives the cause\n");
        return CHECK_CODE_FAILED;
    }
    return CHECK_CODE_DONE;
}

static uint32_t observe(struct check_sample *sample, enum scenario_failure_type type,
                        struct util_text *problems)
{
    const struct experiment_table *many = &sample->many;

    for (uint32_t i = 0; i < many->n_seeds; i++) {
        uint32_t code = check_run(&many->runs[(uint64_t)type * many->n_seeds + i], problems);

        if (code != CHECK_CODE_DONE) {
            check_sample_repeat(sample, type, many->seeds[i], problems);
            return code;
        }
    }
    sample->runs[type] = util_calloc(many->n_seeds, sizeof(*sample->runs[type]));
    (void)experiment_observe(many, type, sample->runs[type]); // all have a result
    return CHECK_CODE_DONE;
}

static uint32_t list_own_records(struct check_sample *sample, struct util_text *problems)
{
    const struct experiment_table *many = &sample->many;
    const struct experiment_run *runs = &many->runs[(uint64_t)(many->n_cases - 1) * many->n_seeds];

    sample->own_records = util_calloc(many->n_seeds, sizeof(const struct run_record *));
    for (uint32_t i = 0; i < many->n_seeds; i++) {
        uint32_t code = check_run(&runs[i], problems);

        if (code != CHECK_CODE_DONE) {
            check_sample_repeat(sample, SCENARIO_FAILURE_SCENARIO, many->seeds[i], problems);
            return code;
        }
        sample->own_records[i] = &runs[i].record;
    }
    return CHECK_CODE_DONE;
}

uint32_t check_sample_run(struct check_sample *sample, const struct check_item *item,
                          const struct check_sample_request *request, struct util_text *problems)
{
    *sample = (struct check_sample){.request = *request,
                                    .keeps_plain_starts = item->keeps_plain_starts};
    uint32_t code = load(sample, item, problems);
    if (code != CHECK_CODE_DONE) {
        return code;
    }
    switch (experiment_fill(&sample->many, request->workers, request->events)) {
    case EXPERIMENT_COMPLETE:
        break;
    case EXPERIMENT_DRAINED:
        return CHECK_CODE_INCOMPLETE;
    case EXPERIMENT_OUTSIDE:
        util_text_format(problems, "%s\n", sample->many.message);
        return CHECK_CODE_OUTSIDE;
    }
    for (uint32_t type = 0; type < request->n_types && code == CHECK_CODE_DONE; type++) {
        code = observe(sample, (enum scenario_failure_type)type, problems);
    }
    return code == CHECK_CODE_DONE ? list_own_records(sample, problems) : code;
}

void check_sample_release(struct check_sample *sample)
{
    check_known_issues_release(&sample->issues);
    check_settings_release(&sample->settings);
    experiment_release(&sample->many);
    free((void *)sample->own_records);
    for (uint32_t type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        free(sample->runs[type]);
    }
    *sample = (struct check_sample){0};
}

static void add_summary(struct util_table *table, enum scenario_failure_type type,
                        const struct run_summary *summary)
{
    const double delay_ns = summary->costs[RUN_COST_EFFECTIVE_DELAY].mean;
    struct util_text outcomes = {0};
    char value[UTIL_PAGE_WIDTH_MIN];

    run_outcomes_explain(&summary->outcomes, &outcomes);
    util_table_add(table, scenario_failure_row_label(type));
    util_table_add(table, run_cost_format(value, RUN_COST_EFFECTIVE_DELAY, llround(delay_ns)));
    util_table_add(table, util_text_string(&outcomes));
    util_text_release(&outcomes);
}

void check_sample_warn_of_cut_off(const struct check_sample *sample, struct util_text *text)
{
    struct run_outcomes all = {0};
    struct run_summary summary;

    for (uint32_t type = 0; type < sample->request.n_types; type++) {
        stats_summarize_runs(sample->runs[type], sample->request.runs, 0, &summary);
        run_outcomes_merge(&all, &summary.outcomes);
    }
    if (run_cut_off_count(&all) > 0) {
        util_text_add(text, "warning: ");
        run_cut_off_describe(&all, NULL, text);
        util_text_char(text, '\n');
    }
}

void check_sample_describe_history(const struct check_sample *sample, struct util_text *text)
{
    const struct run_observation *runs = sample->runs[SCENARIO_FAILURE_SCENARIO];
    struct run_summary summary;

    if (runs == NULL || !runs->is_weighted) {
        return;
    }
    stats_summarize_runs(runs, sample->request.runs, 0, &summary);
    run_outcomes_describe_hits(&summary.outcomes, text);
    if (summary.outcomes.weighted_hits > 0) {
        util_text_add(text, ". Mean per hit: ");
        run_summary_describe_hit(&summary, NULL, text);
    }
    util_text_char(text, '.');
    run_describe_basis(&sample->scenario->config, summary.costs[RUN_COST_FAULTLESS].max, text);
    util_text_char(text, '\n');
}

void check_sample_describe(const struct check_sample *sample, struct util_text *text)
{
    struct util_table table;
    struct run_summary summary;

    util_table_init(&table, "lrl");
    util_table_add(&table, "Failure");
    util_table_add(&table, "Mean delay");
    util_table_add(&table, "Outcomes");
    for (uint32_t type = 0; type < sample->request.n_types; type++) {
        stats_summarize_runs(sample->runs[type], sample->request.runs, 0, &summary);
        add_summary(&table, (enum scenario_failure_type)type, &summary);
    }
    util_table_finish(&table, 0, text);
    check_sample_describe_history(sample, text);
    check_sample_warn_of_cut_off(sample, text);
}

struct run_causes check_sample_wrong_causes(const struct check_sample *sample)
{
    struct run_causes causes = {0};

    for (uint32_t type = 0; type < sample->request.n_types; type++) {
        for (uint32_t i = 0; i < sample->request.runs; i++) {
            const struct run_observation *run = &sample->runs[type][i];

            causes.runs[run->cause] += run->outcome == MODEL_OUTCOME_WRONG_OUTPUT;
        }
    }
    return causes;
}

void check_sample_repeat(const struct check_sample *sample, enum scenario_failure_type type,
                         uint64_t seed, struct util_text *text)
{
    char pause[SCENARIO_UNITS_TEXT];

    util_text_add(text, "reproduce: ");
    check_describe_command(sample->request.options, "run", sample->scenario->path, text);
    util_text_format(text, " --failure %s --seed %" PRIu64, scenario_failure_info(type)->word,
                     seed);
    if (sample->keeps_plain_starts && type == SCENARIO_FAILURE_SCENARIO) {
        util_text_add(text, " --set " SCENARIO_PLAIN_STARTS);
    }
    if (type == SCENARIO_FAILURE_PAUSED) {
        scenario_units_duration_text(sample->request.pause_ns, pause);
        util_text_add(text, " --longest-pause ");
        util_shell_word(text, pause);
    }
    util_text_char(text, '\n');
}
