// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/run/rules.h"

#include "results/run/backlog.h"
#include "results/run/diagnosis.h"
#include "results/run/run.h"

#include <inttypes.h>
#include <string.h>

#include "flink/hazards/keys.h"
#include "flink/hazards/print.h"

bool results_is_late_flush(enum model_root_cause root, const char *invariant)
{
    return root == MODEL_ROOT_NOT_FLUSHED && strcmp(invariant, "S9") == 0;
}

const char *results_violation_title(enum model_root_cause root, const char *invariant)
{
    return results_is_late_flush(root, invariant)
               ? "a record larger than the write buffer was flushed late, which matters only if "
                 "the JobManager fails meanwhile"
               : results_root_title(root);
}

void results_violation_remedy(const struct hazard_context *context, enum model_root_cause root,
                              const char *invariant, struct results_text *text)
{
    if (results_is_late_flush(root, invariant)) {
        results_text_add(text, "Set " KEY_BUFFER_SIZE " above the largest snapshot.");
    } else {
        results_root_remedy(context, root, text);
    }
}

static void describe_rule(const struct hazard_context *context,
                          const struct results_violation *violation, const char *qualifier,
                          uint32_t total_runs, bool has_remedy, struct results_text *lines)
{
    const char *name = model_root_cause_name(violation->root);

    results_text_format(lines,
                        "%s in %s%" PRIu32 " of %" PRIu32 " runs (for example seed %" PRIu64 "): ",
                        name != NULL ? name : "A violation", qualifier, violation->runs, total_runs,
                        violation->seed);
    if (name != NULL && context != NULL) {
        const struct hazard *rule = hazard_of_root(violation->root);

        results_text_format(lines, "%s.",
                            results_violation_title(violation->root, violation->invariant));
        if (has_remedy || rule == NULL) {
            results_text_char(lines, ' ');
            results_violation_remedy(context, violation->root, violation->invariant, lines);
        }
        if (context->scenario != NULL && rule != NULL) {
            hazard_print_estimate(context->scenario, rule, lines);
        }
    } else if (violation->hazard[0] != '\0') {
        results_text_add(lines, "run the scenario with that seed to see the rule and its fix.");
    } else {
        results_text_format(
            lines, "no known issue explains why invariant %s is violated. This is a bug in Recoup.",
            violation->invariant);
    }
    results_text_char(lines, '\n');
}

void results_violations_describe(const struct hazard_context *context,
                                 const struct results_violation *violations, uint32_t n,
                                 uint32_t total_runs, struct results_text *lines)
{
    results_violations_list(context, violations, n, total_runs, true, lines);
}

void results_violations_list(const struct hazard_context *context,
                             const struct results_violation *violations, uint32_t n,
                             uint32_t total_runs, bool has_remedy, struct results_text *lines)
{
    for (uint32_t i = 0; i < n; i++) {
        const struct results_violation *one = &violations[i];
        bool most_frequent = true;
        bool shared = false;

        // One rule can violate several invariants, in the same runs or in others.
        for (uint32_t k = 0; one->root != MODEL_ROOT_UNKNOWN && k < n; k++) {
            if (k != i && violations[k].root == one->root &&
                results_is_late_flush(one->root, violations[k].invariant) ==
                    results_is_late_flush(one->root, one->invariant)) {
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

void results_violations_json(const struct hazard_context *context,
                             const struct results_violation *violations, uint32_t n,
                             struct results_json *json)
{
    results_json_put_array(json, "findings");
    for (uint32_t i = 0; i < n; i++) {
        const struct results_violation *one = &violations[i];

        results_json_object(json);
        results_json_put_string(json, "invariant", one->invariant);
        results_json_put_string(json, "hazard", one->hazard[0] != '\0' ? one->hazard : NULL);
        results_json_put_u64(json, "runs", one->runs);
        results_json_put_u64(json, "first_seed", one->seed);
        if (context != NULL) {
            hazard_violation_json(context, one->root, json);
        }
        results_json_end_object(json);
    }
    results_json_end_array(json);
}

void results_violations_print(struct results_page *page, const char *label, uint32_t indent,
                              struct results_text *lines)
{
    for (size_t at = 0; at < lines->size;) {
        char *line = lines->data + at;
        size_t size = strcspn(line, "\n");

        line[size] = '\0';
        results_page_wrap(page, at == 0 ? label : "", indent, RESULTS_YELLOW, line);
        at += size + 1;
    }
    results_text_release(lines);
}

const struct hazard_finding *results_rule_rejecting(const struct hazard_report *report,
                                                    const char *key)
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

bool results_rule_is_new(const struct hazard_finding *finding, const struct hazard_report *before)
{
    const struct hazard_finding *earlier = hazard_report_find(before, finding->hazard);

    return hazard_finding_is_open(finding) && (earlier == NULL || !hazard_finding_is_open(earlier));
}

struct hazard_context results_run_context(const struct results_run *run)
{
    struct hazard_context context = hazard_context_of_scenario(run->scenario);
    uint64_t report_bytes = run->result->jobmanager.partition_report_bytes;
    hazard_job_observe_heap(&context.job, run->scenario->config.options.snapshot_min_pause_ns,
                            run->result->jobmanager.heap_needed_bytes);
    if (report_bytes > context.job.report_bytes) {
        context.job.report_bytes = report_bytes;
    }
    context.job.incidents[run->result->diagnosis.incident] = true;
    const struct results_backlog backlog = results_backlog_of(run->result);
    context.job.has_backlog = results_backlog_share(&backlog) > 0;
    return context;
}
