// SPDX-License-Identifier: GPL-3.0-or-later
//
// The results of a check in the forms that people and CI systems read.
#ifndef RECOUP_CAMPAIGNS_REGRESSION_CHECK_REPORT_H
#define RECOUP_CAMPAIGNS_REGRESSION_CHECK_REPORT_H

#include "util/page.h"
#include "util/verdict.h"

struct campaign_drift;
struct campaign_trend;

struct results_check_case {
    const char *path; // of the scenario, or of a baseline without one
    const char *name;
    enum util_verdict verdict; // a pass if it is skipped
    bool skipped;
    bool open;           // it never ran, so the check cannot tell
    bool is_orphan;      // it is a baseline without a scenario
    uint32_t code;       // exit code of this scenario alone
    const char *details; // lines
    const char *json;    // one object; "" where there is none
    const char *tables;  // in Markdown; "" where there are none
    size_t tables_from, tables_to; // the bytes of `details` that show the same tables
    int64_t wall_ns;
    const struct campaign_drift *drift; // may be NULL
    const struct campaign_trend *trend; // likewise
    const char *history;                // with that trend: its table in Markdown
};

// "FAIL  PATH", in red, with the details indented below; "ok    PATH" where a pass has something to
// say, and "cannot tell  PATH". Nothing else: what passed is counted by the total.
void results_check_line(const struct results_check_case *one, const struct results_style *style,
                        struct results_text *text);
// "3 passed, 1 failed, 1 cannot tell, 2 skipped"; the later parts only if they are not 0.
void results_check_total(const struct results_check_case *cases, uint32_t count,
                         const struct results_style *style, struct results_text *text);
// One object: the verdict, the counts, the scenarios and the baselines without a scenario.
void results_check_json(const struct results_check_case *cases, uint32_t count, const char *version,
                        struct results_text *text);
// Markdown for a pull request: the total, and each scenario that has details, failures first.
// The histories of the baselines follow.
void results_check_markdown(const struct results_check_case *cases, uint32_t count,
                            struct results_text *text);
// Test Anything Protocol, version 13, with the details as diagnostics.
void results_check_tap(const struct results_check_case *cases, uint32_t count,
                       struct results_text *text);
// JUnit XML, as GitLab, Jenkins and others read it.
void results_check_junit(const struct results_check_case *cases, uint32_t count,
                         struct results_text *text);
// A workflow command of GitHub Actions for each failure and warning, which shows it beside the
// file.
void results_check_annotations(const struct results_check_case *cases, uint32_t count,
                               struct results_text *text);

#endif
