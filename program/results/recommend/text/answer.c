// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/text/answer.h"

#include <string.h>

#include "results/recommend/text/parts.h"

void sweep_answer_init(struct sweep_answer *answer, const struct study *study,
                       const struct tradeoff_changes *changes, const struct sweep_tables *settings)
{
    struct results_text caveats = {0};
    uint32_t n = 0;
    *answer = (struct sweep_answer){0};
    sweep_describe_action(study, changes, &answer->action);
    sweep_comparison_init(&answer->comparison, study);
    sweep_tables_init_sink(&answer->sink, &changes->sink);
    sweep_describe_caveats(study, changes, &caveats);
    results_text_bytes(&caveats, settings->warnings.data, settings->warnings.size);
    table_end_note(&caveats);
    for (const char *line = results_text_string(&caveats); *line != '\0'; n++) {
        const size_t size = strcspn(line, "\n") + 1;
        answer->omits_caveats = n >= SWEEP_ANSWER_NOTES_MAX;
        results_text_bytes(answer->omits_caveats ? &answer->further_notes : &answer->notes, line,
                           size);
        line += size;
    }
    results_text_release(&caveats);
    sweep_describe_details(study, changes, &answer->further_notes);
}

void sweep_answer_release(struct sweep_answer *answer)
{
    results_text_release(&answer->action);
    sweep_tables_release(&answer->comparison);
    sweep_tables_release(&answer->sink);
    results_text_release(&answer->notes);
    results_text_release(&answer->further_notes);
}

void sweep_answer_print(struct sweep_answer *answer, const struct survey *survey,
                        struct results_page *page)
{
    results_page_paragraph(page, "", 0, RESULTS_BOLD, &answer->action);
    tradeoff_print_resume(survey, page);
    sweep_tables_print(&answer->comparison, page);
    sweep_tables_print(&answer->sink, page);
    if (page->style.verbose) {
        results_text_add(&answer->notes, results_text_string(&answer->further_notes));
    } else if (answer->omits_caveats) {
        results_text_add(&answer->notes, "For more notes, add --verbose.\n");
    }
    table_print_lines("-", results_text_string(&answer->notes), page);
}
