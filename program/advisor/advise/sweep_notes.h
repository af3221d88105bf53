// SPDX-License-Identifier: GPL-3.0-or-later
//
// The parts of a sweep's answer that need runs of their own, and are stored with the sweep.
#ifndef RECOUP_ADVISOR_ADVISE_SWEEP_NOTES_H
#define RECOUP_ADVISOR_ADVISE_SWEEP_NOTES_H

#include "advisor/advise/advice.h"
#include "results/recommend/choice/study.h"

// Stores a text for the shown condition, as survey_read_advice reads it, and releases the text.
// Errors go to the survey's database.
void advice_store_note(struct survey *survey, const struct study *study, const char *kind,
                       struct results_text *content);
// Simulates and stores the notes. The shown condition must be that of the advice's job.
void advice_find_sweep_notes(struct advice *advice, struct survey *survey,
                             const struct study *study);
// Measures and stores the choice on duplicate rows, if the advice's job has one, and decides
// `study` again. Returns a SQLite code.
int advice_store_sink_choice(struct advice *advice, struct survey *survey, struct study *study);

#endif
