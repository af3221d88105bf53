// SPDX-License-Identifier: GPL-3.0-or-later
//
// The results of a check in the forms that people and CI systems read.
#ifndef RECOUP_CAMPAIGNS_REGRESSION_CHECK_REPORT_H
#define RECOUP_CAMPAIGNS_REGRESSION_CHECK_REPORT_H

#include "util/document.h"

struct campaign_check_report;

// Appends each of the lines behind `head`.
void results_check_indent(struct results_text *text, const char *head, const char *lines);
// "FAIL  PATH", in red, with the details indented below; "ok    PATH" where a pass has something to
// say, and "cannot tell  PATH". Nothing else: what passed is counted by the total.
void results_check_line(struct campaign_check_report *one, const struct results_style *style,
                        struct results_text *text);
// "3 passed, 1 failed, 1 cannot tell, 2 skipped"; the later parts only if they are not 0.
void results_check_total(struct campaign_check_report *const *cases, uint32_t count,
                         const struct results_style *style, struct results_text *text);
// One object: the verdict, the counts, the scenarios and the baselines without a scenario.
void results_check_json(struct campaign_check_report *const *cases, uint32_t count,
                        const char *version, struct results_text *text);
// Markdown for a pull request: the total, and each scenario that has details, failures first.
// The histories of the baselines follow.
void results_check_markdown(struct campaign_check_report *const *cases, uint32_t count,
                            struct results_text *text);
// Test Anything Protocol, version 13, with the details as diagnostics.
void results_check_tap(struct campaign_check_report *const *cases, uint32_t count,
                       struct results_text *text);
// JUnit XML, as GitLab, Jenkins and others read it.
void results_check_junit(struct campaign_check_report *const *cases, uint32_t count,
                         struct results_text *text);
// A workflow command of GitHub Actions for each failure and warning, which shows it beside the
// file.
void results_check_annotations(struct campaign_check_report *const *cases, uint32_t count,
                               struct results_text *text);

#endif
