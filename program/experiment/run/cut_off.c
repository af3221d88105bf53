// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/cut_off.h"

#include <inttypes.h>

bool run_is_cut_early(enum model_root_cause cause, int64_t duration_ns, int64_t faultless_ns)
{
    return model_is_cut_off(cause) && (faultless_ns <= 0 || duration_ns / 2 < faultless_ns);
}

bool run_record_is_cut_early(const struct run_record *record)
{
    const struct run_value *values = record->facts.values;

    return run_is_cut_early(record->facts.diagnosis.root, values[RUN_COLUMN_job_makespan_ns].value,
                            values[RUN_COLUMN_job_faultless_makespan_ns].value);
}

struct run_outcomes run_outcomes_of_run(const struct run_view *run)
{
    enum model_root_cause cause = run->result->diagnosis.root;
    int64_t faultless_ns = run->faultless_known ? run->faultless_makespan_ns : 0;
    struct run_outcomes outcomes = {0};

    run_outcomes_add(&outcomes, model_result_outcome(run->result), cause);
    outcomes.has_early_cut = run_is_cut_early(cause, run->result->makespan_ns, faultless_ns);
    return outcomes;
}

uint32_t run_cut_off_count(const struct run_outcomes *outcomes)
{
    return outcomes->causes.runs[MODEL_ROOT_STOP_AT] + outcomes->causes.runs[MODEL_ROOT_EVENTS_MAX];
}

static const char *name_limits(const struct run_causes *causes)
{
    if (causes->runs[MODEL_ROOT_EVENTS_MAX] == 0) {
        return "stop-at";
    }
    return causes->runs[MODEL_ROOT_STOP_AT] == 0 ? "events-max" : "stop-at and events-max";
}

void run_cut_off_describe(const struct run_outcomes *outcomes, const char *runs,
                          struct util_text *text)
{
    uint32_t count = run_cut_off_count(outcomes);

    if (count == 0) {
        return;
    }
    if (text->size > 0 && text->data[text->size - 1] != ' ' && text->data[text->size - 1] != '\n') {
        util_text_char(text, ' ');
    }
    // All work of an unfinished job counts as lost, although the job might have kept some.
    util_text_add(text, outcomes->has_early_cut
                            ? "Delay, lost work and I/O are not reliable: "
                            : "Delay and I/O are lower bounds, and lost work is uncertain: ");
    if (outcomes->runs == 1) {
        util_text_add(text, "the run was");
    } else if (runs != NULL) {
        util_text_format(text, "%s were", runs);
    } else {
        util_text_format(text, "%" PRIu32 " %s", count, count == 1 ? "run was" : "runs were");
    }
    util_text_format(text, " cut off while the job was still running. Raise %s in the scenario.",
                     name_limits(&outcomes->causes));
}

void run_cut_off_json(const struct run_outcomes *outcomes, struct util_json *json)
{
    if (run_cut_off_count(outcomes) == 0) {
        return;
    }
    util_json_put_object(json, "cut_off");
    util_json_put_u64(json, "runs", run_cut_off_count(outcomes));
    util_json_put_bool(json, "lower_bounds", !outcomes->has_early_cut);
    util_json_end_object(json);
}
