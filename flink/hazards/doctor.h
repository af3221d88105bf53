// SPDX-License-Identifier: GPL-3.0-or-later
//
// The doctor: rules over one configuration of Flink, without job and without simulation.
//
//     struct doctor_report report;
//     doctor_examine(&report, &file.configs[0], "2026-12-18");
//     for (uint32_t i = 0; i < report.n_findings; i++) {
//         const struct doctor_finding *finding = &report.findings[i];   // worst first
//         ... finding->rule->id, finding->sentence, finding->lines[k].key, .value
//     }
//
// A report lives as long as the configuration that it is about; nothing is to be released. Each
// rule has a paragraph of docs/flink-hazards.md under its id, and `recoup help ID` prints
// doctor_rule_text.
#ifndef RECOUP_FLINK_HAZARDS_DOCTOR_H
#define RECOUP_FLINK_HAZARDS_DOCTOR_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "scenarios/config/config.h"
#include "util/json.h"
#include "util/text.h"

#define DOCTOR_LINES_MAX 3u
#define DOCTOR_FINDINGS_MAX 64u

enum doctor_severity {
    DOCTOR_ERROR,   // a crash can cost the job, or all of its finished work
    DOCTOR_WARNING, // it can cost more than it must
    DOCTOR_NOTE     // it depends on what stands in no configuration
};

struct doctor_rule {
    const char *id; // "K8S-RACE"
    enum doctor_severity severity;
    const char *title;    // what can happen, as short as a headline
    const char *when;     // under which circumstances
    const char *evidence; // how sure that is: seen on which Flink how often, simulated, or read
    const char *cost;     // what the lines cost; "" where there are none
    const char *unless;   // when not to write them; "" where there is no such case
    bool helped;          // seen on real Flink: the harm without the lines, and none with them
};

// A line to write. `value` is as in config.yaml; config_line() gives it any other wrapper.
struct doctor_line {
    const char *key;
    char value[48];
    const struct config_setting *replaces; // the setting that it takes the place of, or NULL
    const struct config_block *block;      // where it belongs; NULL: as in config.yaml
};

struct doctor_finding {
    const struct doctor_rule *rule;
    uint32_t line;      // of the setting that causes it, or of the place where one is missing
    char sentence[200]; // the rule applied to this configuration, with its values
    struct doctor_line lines[DOCTOR_LINES_MAX];
    uint32_t n_lines;                        // 0: no setting helps, or which one is up to the job
    const struct config_allowance *accepted; // by a comment that still holds; NULL if not
    const struct config_allowance *expired;  // by one that no longer holds; NULL if not
};

struct doctor_report {
    struct doctor_finding findings[DOCTOR_FINDINGS_MAX]; // worst first; accepted ones at the end
    uint32_t n_findings;
    uint32_t n_errors, n_warnings, n_notes, n_accepted;
    uint32_t n_passed;  // rules that found nothing
    uint32_t n_unknown; // rules that need a value which is filled in later
};

// A line as it is written where it belongs, without indentation.
void doctor_line_text(const struct doctor_line *line, char *text, size_t size);

// The same as config_line_in_place has it.
uint32_t doctor_line_in_place(const struct doctor_line *line, char *text, size_t size);

// Where a line goes, for programs: the line of the file whose place it takes, or null (0).
void doctor_put_replaces(struct results_json *json, uint32_t line);

// `today` as "2026-12-18": comments that accept a finding hold until their date.
void doctor_examine(struct doctor_report *report, const struct config *config, const char *today);

uint32_t doctor_rules_count(void);
const struct doctor_rule *doctor_rules_at(uint32_t index);  // worst first
const struct doctor_rule *doctor_rule_find(const char *id); // in any case; NULL: no such rule

// What `recoup help ID` prints: what happens, when, how sure, what to write, cost, when not.
void doctor_rule_text(const struct doctor_rule *rule, uint32_t width, struct results_text *text);

// What `recoup help H35` prints: which policy has none of that hazard, and which rule is about it.
// Also `recoup help STOP`, for what docs/flink-hazards.md tells of and no rule finds. False: it is
// neither.
bool doctor_hazard_text(const char *id, uint32_t width, struct results_text *text);

// A report in each of the formats that lint prints. `file` gives the path and the wrapper.
void doctor_report_text(const struct doctor_report *report, const struct config_file *file,
                        const struct config *config, struct results_text *text);
// One finding as it stands there.
void doctor_finding_text(const struct doctor_finding *finding, const struct config_file *file,
                         const struct config *config, struct results_text *text);
// All configurations of all files as one document; reports[i] is about configs[i] of files[i].
struct doctor_case {
    const struct config_file *file;
    const struct config *config;
    struct doctor_report *report;
};
void doctor_json(const struct doctor_case *cases, uint32_t n, struct results_text *text);
void doctor_sarif(const struct doctor_case *cases, uint32_t n, struct results_text *text);
void doctor_github(const struct doctor_case *cases, uint32_t n, struct results_text *text);

#endif
