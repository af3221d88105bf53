// SPDX-License-Identifier: GPL-3.0-or-later
//
// Where the lost work of a sweep comes from, and why a setting may save none of it.
#ifndef RECOUP_RESULTS_RECOMMEND_TEXT_LOSSES_H
#define RECOUP_RESULTS_RECOMMEND_TEXT_LOSSES_H

#include "results/recommend/choice/study.h"

enum loss_group { LOSS_RUNNING, LOSS_AFTER_SNAPSHOT, LOSS_NOT_STORED, LOSS_RESTARTS, LOSS_GROUPS };

// The name of a group in tables, such as "still running".
const char *loss_group_name(enum loss_group group);
// The mean lost work of a point in one group. The groups add up to all its lost work.
double loss_group_ns(const struct survey_point *point, enum loss_group group);
// Whether the snapshot pause, or else every swept setting, leaves the lost work within 5%.
bool losses_are_flat(const struct tradeoff *t);
// If so, or if equal durations hide its effect, appends the reason, and a remedy if one was
// simulated and has helped. `context` is that of the sweep's changes.
void losses_describe_flat(const struct tradeoff *t, const struct hazard_context *context,
                          struct results_text *text);
// A sentence on why a setting of the event log saves no work, or NULL if the runs do not show that.
const char *losses_explain_setting(const struct tradeoff *t, uint32_t axis);
// Appends sentences if slow storage loses work with the current or the chosen values. Returns
// whether it does.
bool losses_describe_backlog(const struct tradeoff *t, struct results_text *text);
// The same for the point of a survey that it affects most.
void losses_describe_worst_backlog(const struct survey *survey, struct results_text *text);

#endif
