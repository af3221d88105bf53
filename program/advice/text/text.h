// SPDX-License-Identifier: GPL-3.0-or-later
//
// The advice as text and JSON. The screen gives the answer, and --verbose adds the rest.
#ifndef RECOUP_ADVICE_TEXT_TEXT_H
#define RECOUP_ADVICE_TEXT_TEXT_H

#include "advice/advice.h"
#include "advice/write.h"
#include "tuning/choice/ranking.h"
#include "util/document.h"
#include "util/json.h"

// Appends the advice as a screen of text. `write` is NULL without --write.
void advice_print(const struct advice *advice, const struct advice_write *write,
                  struct util_page *page);
// Appends the answer, the choices, the options, the costs and the notes: all that a page shows of
// the screen. Returns the number of blocks that precede the options.
uint32_t advice_add_summary(const struct advice *advice, struct document *document);
// Appends the advice as one JSON object; see docs/results.md. `write` may be NULL.
void advice_json(const struct advice *advice, const struct advice_write *write,
                 struct util_text *text);
// Appends the part of that object which a sweep stores.
void advice_sweep_json(const struct advice *advice, struct util_text *text);

// --- the parts of the screen, in order -----------------------------------------------------------

// Appends the answer, what it adds, and what still fails. `subject` names the job or the jobs.
void advice_add_answer(const struct advice *advice, const char *subject, struct document *document);
// Appends its opening of at most three sentences, for a job with runs.
void advice_describe_opening(const struct advice *advice, const char *subject,
                             struct util_text *text);
// Appends the notes on what the opening has no room for.
void advice_add_remains(const struct advice *advice, struct document *document);
// Appends a line for each failure type, and the notes on the damage.
void advice_add_failures(const struct advice *advice, struct document *document);
// Appends the notes on how large the damage to the output is, and on its remedy.
void advice_add_damage(const struct advice *advice, struct document *document);
// Appends the rows between which the rule has chosen, for --verbose.
void advice_add_choices(const struct advice *advice, struct document *document);
// Appends the owner's decision, if there is one and the answer has not opened with it.
void advice_add_decision(const struct advice *advice, struct document *document);
// Whether the answer opens with it, because no option comes before it.
bool advice_opens_with_decision(const struct advice *advice);
// Appends the decision with its table and its commands. Its first paragraph is of this kind.
void advice_add_question(const struct advice *advice, enum document_kind kind,
                         struct document *document);
// Whether the figures, as printed, show a gain of the choice with duplicates.
bool advice_shows_gain(const struct advice *advice);
// Appends what the owner would prevent, as in "a TaskManager loss still fails this job".
void advice_describe_stake(const struct advice *advice, struct util_text *text);
// Appends the fixes that only the choice with duplicates has, as in "restarts and -Xrs".
void advice_name_further_fixes(const struct advice *advice, struct util_text *text);
// Appends a table of the failure types in which that choice differs from the chosen one.
void advice_add_decision_table(const struct advice *advice, struct document *document);
// Appends sentences on how the job's code can prevent duplicate rows, if it can.
void advice_describe_remedy(const struct advice *advice, struct util_text *text);
// Appends a lead and the command of an offered row, and releases `lead`. `label` may be NULL.
void advice_add_offer(const struct advice *advice, enum advice_row_id id, const char *label,
                      struct util_text *lead, struct document *document);
// Appends the other choices that matter, with their commands.
void advice_add_offers(const struct advice *advice, struct document *document);
// Appends the verdict of CI, and the lines that it needs to pass.
void advice_add_ci(const struct advice *advice, struct document *document);
// Appends the alternatives that gain the most.
void advice_add_further_gains(const struct advice *advice, struct document *document);
// Appends a sentence on what one fix gains, if that was measured.
void advice_describe_fix_gain(const struct advice *advice, const struct hazard *hazard,
                              struct util_text *text);
// Appends the same for each fix.
void advice_add_gains(const struct advice *advice, struct document *document);
// Appends the monthly totals of the rows that the user can choose between.
void advice_add_months(const struct advice *advice, const struct util_style *style,
                       struct document *document);
// Appends a warning if the options need a version of Flink that no file shows.
void advice_add_assumed_version(const struct advice *advice, struct document *document);
// Appends the options to paste, in their steps.
void advice_add_options(const struct advice *advice, struct document *document);
// Appends the labelled lines: remaining risks, other effects, and assumptions.
void advice_add_notes(const struct advice *advice, struct document *document);
// Appends the last line, on how to see more.
void advice_add_next(bool offers_write, struct document *document);
// Appends the text that was printed on a page of its own, and releases that text.
void advice_add_page(struct util_page *page, struct document *document);

// Whether a row is one of the choices in tables, JSON and SQL.
bool advice_lists_row(const struct advice *advice, enum advice_row_id id);
// The verdict on such a row.
const char *advice_row_verdict(const struct advice *advice, enum advice_row_id id);
// Whether the chosen row clearly adds delay after a type of failure, or is clearly worse in any
// way.
bool advice_adds_delay(const struct advice *advice, enum scenario_failure_type type);
bool advice_gets_worse(const struct advice *advice, enum scenario_failure_type type);
// Appends the command that gives the options of an offered row other than the chosen one.
void advice_describe_command(const struct advice *advice, enum advice_row_id id,
                             struct util_text *text);
// Whether the chosen row fails more often than the one with accepted duplicates.
bool advice_trades_failures(const struct advice *advice);
// Appends the comments with which a choice against duplicates passes CI.
void advice_describe_comments(const struct advice *advice, struct util_text *text);
// Whether one of them names this rule.
bool advice_comments_on(const struct advice *advice, const struct hazard *rule);
// Adds the way to accept a decision without job recovery, if that avoids most of its duplicates.
void advice_offer_fewer_duplicates(const struct advice *advice, struct document *document);
// The outcomes that `expect` must also allow, as in "failed, hung"; or NULL.
const char *advice_missing_outcomes(const struct advice *advice);
// Whether the user must act on a risk: an error that no option fixes, or a fix that is held back.
bool advice_is_blocking(const struct advice *advice, const struct hazard_finding *risk);
// Why the costliest type of failure costs so much if it is a loss of TaskManagers, as a clause.
const char *advice_explain_worker_loss(const struct advice *advice);
// Appends that reason and a table of the remedies, of which there must be one.
void advice_add_remedies(const struct advice *advice, const struct util_style *style,
                         struct document *document);
// Appends the alternatives and the method, for --verbose.
void advice_add_details(const struct advice *advice, const struct util_style *style,
                        struct document *document);
// Appends what was written, and what is left to do by hand. Appends nothing if no file was written
// because of a problem.
void advice_print_written(const struct advice *advice, const struct advice_write *write,
                          struct util_page *page);

// --- members of the open JSON object -------------------------------------------------------------

// Writes `decide`.
void advice_decision_json(const struct advice *advice, struct util_json *json);
// Writes `ci`.
void advice_ci_json(const struct advice *advice, struct util_json *json);
// Writes `steps`.
void advice_steps_json(const struct advice *advice, struct util_json *json);
// Writes the `failures` of a row.
void advice_cells_json(const struct advice *advice, const struct advice_row *row,
                       struct util_json *json);
// Writes `damage`.
void advice_damage_json(const struct advice_damage *damage, struct util_json *json);
// Writes `gains`.
void advice_gains_json(const struct advice *advice, struct util_json *json);
// Writes `choices`, `decide`, `steps`, `ci` and `unsimulated_damage`.
void advice_choices_json(const struct advice *advice, struct util_json *json);
// Writes deaths, no_failure and the facts of the answer.
void advice_effects_json(const struct advice *advice, struct util_json *json);
// Writes suppressions, withheld, risks and not_modelled.
void advice_caveats_json(const struct advice *advice, struct util_json *json);
// Writes `remedies`.
void advice_remedies_json(const struct advice *advice, struct util_json *json);
// Writes `written`.
void advice_written_json(const struct advice *advice, const struct advice_write *write,
                         struct util_json *json);

#endif
