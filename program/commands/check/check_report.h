// SPDX-License-Identifier: GPL-3.0-or-later
//
// The results of a check in the forms that people and CI systems read.
#ifndef RECOUP_COMMANDS_CHECK_CHECK_REPORT_H
#define RECOUP_COMMANDS_CHECK_CHECK_REPORT_H

#include "util/document.h"

struct check_report;

// Appends each of the lines behind `head`.
void check_indent(struct util_text *text, const char *head, const char *lines);
// "FAIL  PATH", in red, with the details indented below; "ok    PATH" where a pass has something to
// say, and "cannot tell  PATH". Nothing else: what passed is counted by the total.
void check_line(struct check_report *one, const struct util_style *style, struct util_text *text);
// "3 passed, 1 failed, 1 cannot tell, 2 skipped"; the later parts only if they are not 0.
void check_total(struct check_report *const *cases, uint32_t count, const struct util_style *style,
                 struct util_text *text);
// One object: the verdict, the counts, the scenarios and the baselines without a scenario.
void check_write_json(struct check_report *const *cases, uint32_t count, const char *version,
                      struct util_text *text);
// Markdown for a pull request: the total, and each scenario that has details, failures first.
// The histories of the baselines follow.
void check_markdown(struct check_report *const *cases, uint32_t count, struct util_text *text);
// Test Anything Protocol, version 13, with the details as diagnostics.
void check_tap(struct check_report *const *cases, uint32_t count, struct util_text *text);
// JUnit XML, as GitLab, Jenkins and others read it.
void check_junit(struct check_report *const *cases, uint32_t count, struct util_text *text);
// A workflow command of GitHub Actions for each failure and warning, which shows it beside the
// file.
void check_annotations(struct check_report *const *cases, uint32_t count, struct util_text *text);

#endif
