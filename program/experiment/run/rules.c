// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/rules.h"

#include "experiment/run/backlog.h"
#include "experiment/run/diagnosis.h"
#include "experiment/run/run.h"

#include <inttypes.h>
#include <string.h>

#include "hazards/keys.h"
#include "hazards/print.h"

bool run_is_late_flush(enum model_root_cause root, const char *invariant)
{
    return root == MODEL_ROOT_NOT_FLUSHED && strcmp(invariant, "S9") == 0;
}

const char *run_violation_title(enum model_root_cause root, const char *invariant)
{
    return run_is_late_flush(root, invariant)
               ? "a record larger than the write buffer was flushed late, which matters only if "
                 "the JobManager fails meanwhile"
               : run_root_title(root);
}

void run_violation_remedy(const struct hazard_context *context, enum model_root_cause root,
                          const char *invariant, struct util_text *text)
{
    if (run_is_late_flush(root, invariant)) {
        util_text_add(text, "Set " KEY_BUFFER_SIZE " above the largest snapshot.");
    } else {
        run_root_remedy(context, root, text);
    }
}

static void describe_rule(const struct hazard_context *context,
                          const struct run_violation *violation, const char *qualifier,
                          uint32_t total_runs, bool has_remedy, struct util_text *lines)
{
    const char *name = model_root_cause_name(violation->root);

    util_text_format(lines,
                     "%s in %s%" PRIu32 " of %" PRIu32 " runs (for example seed %" PRIu64 "): ",
                     name != NULL ? name : "A violation", qualifier, violation->runs, total_runs,
                     violation->seed);
    if (name != NULL && context != NULL) {
        const struct hazard *rule = hazard_of_root(violation->root);

        util_text_format(lines, "%s.", run_violation_title(violation->root, violation->invariant));
        if (has_remedy || rule == NULL) {
            util_text_char(lines, ' ');
            run_violation_remedy(context, violation->root, violation->invariant, lines);
        }
        if (context->scenario != NULL && rule != NULL) {
            hazard_print_estimate(context->scenario, rule, lines);
        }
    } else if (violation->hazard[0] != '\0') {
        util_text_add(lines, "run the scenario with that seed to see the rule and its fix.");
    } else {
        util_text_format(
            lines, "no known issue explains why invariant %s is violated. This is a bug in Recoup.",
            violation->invariant);
    }
    util_text_char(lines, '\n');
}

void run_violations_describe(const struct hazard_context *context,
                             const struct run_violation *violations, uint32_t n,
                             uint32_t total_runs, struct util_text *lines)
{
    run_violations_list(context, violations, n, total_runs, true, lines);
}

void run_violations_list(const struct hazard_context *context,
                         const struct run_violation *violations, uint32_t n, uint32_t total_runs,
                         bool has_remedy, struct util_text *lines)
{
    for (uint32_t i = 0; i < n; i++) {
        const struct run_violation *one = &violations[i];
        bool most_frequent = true;
        bool shared = false;

        // One rule can violate several invariants, in the same runs or in others.
        for (uint32_t k = 0; one->root != MODEL_ROOT_UNKNOWN && k < n; k++) {
            if (k != i && violations[k].root == one->root &&
                run_is_late_flush(one->root, violations[k].invariant) ==
                    run_is_late_flush(one->root, one->invariant)) {
                shared = true;
                most_frequent = most_frequent && (one->runs > violations[k].runs ||
                                                  (one->runs == violations[k].runs && i < k));
            }
        }
        if (most_frequent) {
            describe_rule(context, one, shared && one->runs < total_runs ? "at least " : "",
                          total_runs, has_remedy, lines);
        }
    }
}

void run_violations_json(const struct hazard_context *context,
                         const struct run_violation *violations, uint32_t n, struct util_json *json)
{
    util_json_put_array(json, "findings");
    for (uint32_t i = 0; i < n; i++) {
        const struct run_violation *one = &violations[i];

        util_json_object(json);
        util_json_put_string(json, "invariant", one->invariant);
        util_json_put_string(json, "hazard", one->hazard[0] != '\0' ? one->hazard : NULL);
        util_json_put_u64(json, "runs", one->runs);
        util_json_put_u64(json, "first_seed", one->seed);
        if (context != NULL) {
            hazard_violation_json(context, one->root, json);
        }
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

void run_violations_print(struct util_page *page, const char *label, uint32_t indent,
                          struct util_text *lines)
{
    for (size_t at = 0; at < lines->size;) {
        char *line = lines->data + at;
        size_t size = strcspn(line, "\n");

        line[size] = '\0';
        util_page_wrap(page, at == 0 ? label : "", indent, UTIL_YELLOW, line);
        at += size + 1;
    }
    util_text_release(lines);
}

const struct hazard_finding *run_rule_rejecting(const struct hazard_report *report, const char *key)
{
    for (uint32_t i = 0; i < report->n_findings; i++) {
        const struct hazard_finding *finding = &report->findings[i];

        if (hazard_finding_is_open(finding) && finding->fix.n_options > 0 &&
            strcmp(finding->fix.options[0].key, key) == 0) {
            return finding;
        }
    }
    return NULL;
}

bool run_rule_is_new(const struct hazard_finding *finding, const struct hazard_report *before)
{
    const struct hazard_finding *earlier = hazard_report_find(before, finding->hazard);

    return hazard_finding_is_open(finding) && (earlier == NULL || !hazard_finding_is_open(earlier));
}

struct hazard_context run_context(const struct run_view *run)
{
    struct hazard_context context = hazard_context_of_scenario(run->scenario);
    uint64_t report_bytes = run->result->jobmanager.partition_report_bytes;
    hazard_job_observe_heap(&context.job, run->scenario->config.options.snapshot_min_pause_ns,
                            run->result->jobmanager.heap_needed_bytes);
    if (report_bytes > context.job.report_bytes) {
        context.job.report_bytes = report_bytes;
    }
    context.job.incidents[run->result->diagnosis.incident] = true;
    const struct run_backlog backlog = run_backlog_of(run->result);
    context.job.has_backlog = run_backlog_share(&backlog) > 0;
    return context;
}
