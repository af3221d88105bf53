// SPDX-License-Identifier: GPL-3.0-or-later
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "advisor/advise/answer.h"
#include "util/shown.h"

#define NS_PER_S INT64_C(1000000000)
#define LABEL 26u // columns of the table
#define CELL 27u
#define TEXT_SIZE 512u
#define DISASTER 3 // so many times the worst delay

// A time as short as a cell wants it: "45 s", "39 min", "1 h 39".
static const char *brief(char text[32], int64_t ns)
{
    int64_t seconds = (ns < 0 ? 0 : ns) / NS_PER_S;
    int64_t minutes = (seconds + 30) / 60;

    if (seconds < 120) {
        (void)snprintf(text, 32, "%" PRId64 " s", seconds);
    } else if (minutes < 60) {
        (void)snprintf(text, 32, "%" PRId64 " min", minutes);
    } else {
        (void)snprintf(text, 32, "%" PRId64 " h %02" PRId64, minutes / 60, minutes % 60);
    }
    return text;
}

uint32_t advise_lines(const struct advise_answer *answer)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < answer->n_remedies; i++) {
        n += answer->remedies[i].sure != ADVISE_UNNEEDED ? answer->remedies[i].finding.n_lines : 0;
    }
    return n;
}

static void paragraph(struct results_page *page, const char *label, uint32_t indent,
                      enum results_color color, struct results_text *words)
{
    results_page_wrap(page, label, indent, color, results_text_string(words));
    results_text_clear(words);
}

// --- the headline --------------------------------------------------------------------------------

// How jobs end that do not finish.
static const char *bad_end(const struct advise_cost *cost, bool all)
{
    return cost->hung == 0                  ? (all ? "FAILS" : "FAIL")
           : cost->hung == cost->unfinished ? (all ? "HANGS" : "HANG")
                                            : (all ? "FAILS or hangs" : "FAIL or hang");
}

static void say_today(const struct advise_answer *a, struct results_text *words)
{
    const struct advise_cost *today = &a->costs[ADVISE_KILLED][ADVISE_TODAY];
    char time[32];

    if (today->unfinished == today->runs) {
        results_text_format(words, "the whole job %s.", bad_end(today, true));
    } else if (today->unfinished > 0) {
        results_text_format(words, "the whole job can %s (%" PRIu32 " of %" PRIu32 ").",
                            bad_end(today, false), today->unfinished, today->runs);
    } else {
        results_text_format(words, "it ends %s late.", brief(time, today->median_ns));
    }
}

static void say_saving(const struct advise_saving *saving, struct results_text *words)
{
    char time[32];

    results_text_format(words, " %s on average", brief(time, saving->mean_ns));
    results_text_format(words, " (%s", brief(time, saving->low_ns));
    results_text_format(words, " to %s)", brief(time, saving->high_ns));
}

static void say_lines(const struct advise_answer *a, struct results_text *words)
{
    const struct advise_cost *today = &a->costs[ADVISE_KILLED][ADVISE_TODAY];
    const struct advise_cost *with = &a->costs[ADVISE_KILLED][ADVISE_LINES];
    const struct advise_saving *saving = &a->savings[ADVISE_KILLED];
    uint32_t lines = advise_lines(a);
    const char *s = lines == 1 ? "s" : "";

    if (lines == 0) {
        results_text_add(words, " No line that was tried makes that cheaper.");
        return;
    }
    results_text_format(words, " %" PRIu32 " line%s ", lines, lines == 1 ? "" : "s");
    if (today->unfinished > with->unfinished) {
        results_text_format(words, with->unfinished == 0 ? "prevent%s that" : "make%s that rarer",
                            s);
        if (saving->low_ns > 0) {
            results_text_format(words, " and save%s", s);
            say_saving(saving, words);
        }
    } else if (saving->clear) {
        results_text_format(words, "save%s", s);
        say_saving(saving, words);
    } else {
        results_text_format(words, "guard%s against what real Flink did in such crashes", s);
    }
    results_text_char(words, '.');
}

// A stop costs more than a kill does with the lines, and they do not change that.
static bool stops_stay(const struct advise_answer *a)
{
    const struct advise_cost *kill = &a->costs[ADVISE_KILLED][ADVISE_LINES];
    const struct advise_cost *stop = &a->costs[ADVISE_STOPPED][ADVISE_LINES];

    return stop->unfinished > kill->unfinished ||
           (stop->unfinished == kill->unfinished && stop->median_ns / 5 * 4 > kill->median_ns);
}

static void headline(struct results_page *page, const struct advise_answer *a,
                     struct results_text *words)
{
    uint64_t slots = (uint64_t)a->job->config.cluster.workers * a->job->config.cluster.slots;
    char time[32];

    results_text_format(words, "%s (%s, %" PRIu64 " slot%s): if its JobManager dies, ",
                        a->job->name, brief(time, a->undisturbed_ns), slots, slots == 1 ? "" : "s");
    say_today(a, words);
    say_lines(a, words);
    if (advise_lines(a) > 0 && stops_stay(a) && !a->savings[ADVISE_STOPPED].clear) {
        results_text_add(words, " None helps when it is stopped.");
    }
    paragraph(page, "", 0, RESULTS_BOLD, words);
}

// --- the table -----------------------------------------------------------------------------------

static void cell(struct results_page *page, const struct advise_cost *cost)
{
    char median[32];
    char worst[32];
    char text[96];

    if (cost->runs == 0) {
        (void)snprintf(text, sizeof(text), "not known");
    } else if (cost->unfinished == cost->runs) {
        (void)snprintf(text, sizeof(text), "%s", bad_end(cost, true));
    } else if (cost->unfinished > 0) {
        const char *end = bad_end(cost, false);
        bool short_end = strlen(end) == strlen("FAIL"); // else there is no room for more

        (void)snprintf(text, sizeof(text), "%" PRIu32 " of %" PRIu32 " %s%s%s", cost->unfinished,
                       cost->runs, end, short_end ? ", else " : "",
                       short_end ? brief(median, cost->median_ns) : "");
    } else {
        (void)snprintf(text, sizeof(text), "%s late, worst %s", brief(median, cost->median_ns),
                       brief(worst, cost->worst_ns));
    }
    results_page_left(page, text, CELL);
}

// Whether a kind of death costs no less with the lines, as far as that can be told: neither clearly
// on average, nor is a disaster among today's runs that is none with them.
static bool is_same(const struct advise_answer *a, uint32_t death)
{
    const struct advise_cost *today = &a->costs[death][ADVISE_TODAY];
    const struct advise_cost *with = &a->costs[death][ADVISE_LINES];

    return !a->savings[death].clear && with->unfinished == today->unfinished &&
           with->worst_ns >= today->worst_ns / DISASTER &&
           today->worst_ns >= with->worst_ns / DISASTER;
}

static void table(struct results_page *page, const struct advise_answer *a)
{
    static const char *const names[ADVISE_DEATHS] = {"killed: OOM, node lost",
                                                     "stopped: drain, upgrade"};
    uint32_t lines = advise_lines(a);
    char head[48];

    (void)snprintf(head, sizeof(head), "with the %" PRIu32 " line%s", lines, lines == 1 ? "" : "s");
    results_page_line(page);
    results_page_left(page, "How the JobManager ends", LABEL);
    results_page_left(page, "today", CELL);
    results_text_add(page->text, lines > 0 ? head : "");
    results_page_line(page);
    for (uint32_t d = 0; d < ADVISE_DEATHS; d++) {
        results_page_left(page, names[d], LABEL);
        cell(page, &a->costs[d][ADVISE_TODAY]);
        if (lines > 0 && is_same(a, d)) {
            results_text_add(page->text, "about the same");
        } else if (lines > 0) {
            cell(page, &a->costs[d][ADVISE_LINES]);
        }
        results_page_line(page);
    }
}

// --- what to do ----------------------------------------------------------------------------------

// Where the lines below go: "A  Write in spec.flinkConfiguration (deployment.yaml:14)".
static void say_place(struct results_page *page, const struct advise_answer *a,
                      const struct config_block *block, const char *label,
                      struct results_text *words)
{
    char place[TEXT_SIZE];

    if (a->file == NULL) {
        results_text_add(words, "Write under config: in ");
        results_shown(words, a->job_path);
    } else {
        (void)config_place(a->file, block, place, sizeof(place));
        results_text_add(words, "Write in ");
        results_shown(words, place);
    }
    paragraph(page, label, 3, RESULTS_BOLD, words);
}

// "Costs ...; ...." of every remedy that is advised; nothing where none has such words.
static void reasons(struct results_page *page, const struct advise_answer *a, const char *head,
                    bool unless, struct results_text *words)
{
    for (uint32_t i = 0; i < a->n_remedies; i++) {
        const struct advise_remedy *remedy = &a->remedies[i];
        const char *said = unless ? remedy->finding.rule->unless : remedy->finding.rule->cost;

        // Whether a line that was simulated is worth it for this job is answered already.
        if (remedy->sure != ADVISE_UNNEEDED && said[0] != '\0' &&
            !(unless && remedy->sure == ADVISE_SIMULATED)) {
            results_text_format(words, "%s%s", words->size > 0 ? "; " : head, said);
        }
    }
    if (words->size > 0) {
        results_text_char(words, '.');
        paragraph(page, "", 3, RESULTS_PLAIN, words);
    }
}

uint32_t advise_line_text(const struct advise_answer *answer, const struct doctor_line *line,
                          char *text, size_t size)
{
    if (answer->file != NULL) {
        return doctor_line_in_place(line, text, size);
    }
    // A scenario's keys were written down anew, and their lines are none of its file.
    doctor_line_text(line, text, size);
    return 0;
}

static void write_line(struct results_page *page, const struct advise_answer *a,
                       const struct doctor_line *line)
{
    char text[TEXT_SIZE];
    uint32_t old = advise_line_text(a, line, text, sizeof(text));

    results_text_add(page->text, "     ");
    results_page_color(page, RESULTS_GREEN, text);
    if (old != 0) {
        results_text_format(page->text, "   (in place of the one in line %" PRIu32 ")", old);
    }
    results_text_char(page->text, '\n');
}

static void write_lines(struct results_page *page, const struct advise_answer *a,
                        struct results_text *words)
{
    const struct config_block *block = NULL;
    const char *label = "A";

    for (uint32_t i = 0; i < a->n_remedies; i++) {
        const struct doctor_finding *finding = &a->remedies[i].finding;

        for (uint32_t k = 0; a->remedies[i].sure != ADVISE_UNNEEDED && k < finding->n_lines; k++) {
            if (label[0] != '\0' || finding->lines[k].block != block) {
                block = finding->lines[k].block;
                say_place(page, a, block, label, words);
                label = "";
            }
            write_line(page, a, &finding->lines[k]);
        }
    }
    reasons(page, a, "Costs: ", false, words);
    reasons(page, a, "Except: ", true, words);
}

// False: there is nothing to say.
static bool what_no_line_does(struct results_page *page, const struct advise_answer *a, char letter,
                              struct results_text *words)
{
    char label[2] = {letter, '\0'};
    char time[32];

    if (stops_stay(a)) {
        results_text_format(words,
                            "Keep it from being stopped while the job runs: %s advise "
                            "--show drain",
                            a->command);
        paragraph(page, label, 3, RESULTS_PLAIN, words);
        label[0]++;
    }
    if (a->left.stage != NULL) {
        results_text_format(words,
                            "What is left is mostly unfinished work of %s, whose subtasks take %s: "
                            "shorter ones lose less.",
                            a->left.stage, brief(time, a->left.subtask_ns));
        paragraph(page, label, 3, RESULTS_PLAIN, words);
    }
    if (a->left.log_closes) {
        results_text_add(words,
                         "What is left had mostly finished: an object store shows the log of a "
                         "stage once that has ended. A storageDir on HDFS keeps what finishes.");
        paragraph(page, label, 3, RESULTS_PLAIN, words);
    }
    return stops_stay(a) || a->left.stage != NULL || a->left.log_closes;
}

// --- how sure ------------------------------------------------------------------------------------

static void evidence(struct results_page *page, const struct advise_answer *a,
                     struct results_text *words)
{
    const char *label = "Sure?";

    for (uint32_t i = 0; i < a->n_remedies; i++) {
        const struct doctor_rule *rule = a->remedies[i].finding.rule;

        if (a->remedies[i].sure == ADVISE_SEEN) {
            results_text_format(words, "%s: %s", rule->id, rule->evidence);
            paragraph(page, label, 7, RESULTS_DIM, words);
            label = "";
        }
    }
    for (uint32_t i = 0; i < a->n_remedies; i++) {
        if (a->remedies[i].sure == ADVISE_SIMULATED) {
            results_text_format(words, "%s%s", words->size > 0 ? ", " : "",
                                a->remedies[i].finding.rule->id);
        }
    }
    if (words->size > 0) {
        results_text_add(words, ": simulated with this job, which does worse without");
        paragraph(page, label, 7, RESULTS_DIM, words);
        label = "";
    }
    results_text_format(words,
                        "Times are simulated: %" PRIu32 " ends of each kind, at any moment of the "
                        "job%s.",
                        a->seeds, a->interrupted ? " (interrupted: not all of them)" : "");
    paragraph(page, label, 7, RESULTS_DIM, words);
}

// Whether it depends on something that the scenario says in numbers and Flink may decide itself.
static bool is_open(const struct advise_answer *a, const struct doctor_rule *rule)
{
    for (uint32_t i = 0; i < a->n_remedies; i++) {
        if (a->remedies[i].finding.rule == rule && a->remedies[i].foreign) {
            return true;
        }
    }
    return false;
}

// The lines above mend it, or its lines are told about below.
static bool is_settled(const struct advise_answer *a, const struct doctor_rule *rule)
{
    for (uint32_t i = 0; i < a->n_remedies; i++) {
        if (a->remedies[i].finding.rule == rule &&
            (a->remedies[i].sure != ADVISE_UNNEEDED || a->remedies[i].refused[0] != '\0')) {
            return true;
        }
    }
    return false;
}

// What no line mends, and keeps the job from running at all: the minutes below are those of the
// mended configuration.
static bool comes_first(const struct doctor_finding *finding)
{
    return finding->accepted == NULL && finding->rule->severity == DOCTOR_ERROR &&
           finding->n_lines == 0;
}

static void say_first(struct results_page *page, const struct advise_answer *a,
                      struct results_text *words)
{
    for (uint32_t i = 0; i < a->report->n_findings; i++) {
        const struct doctor_finding *finding = &a->report->findings[i];

        if (comes_first(finding)) {
            results_text_format(words, "First: %s (%s): %s.", finding->rule->title,
                                finding->rule->id, finding->sentence);
            paragraph(page, "", 0, RESULTS_RED, words);
        }
    }
}

// What the doctor found and no line above mends.
static void further(struct results_page *page, const struct advise_answer *a,
                    struct results_text *words)
{
    for (uint32_t i = 0; i < a->report->n_findings; i++) {
        const struct doctor_finding *finding = &a->report->findings[i];

        if (finding->accepted == NULL && finding->rule->severity != DOCTOR_NOTE &&
            !comes_first(finding) && !is_settled(a, finding->rule)) {
            results_text_format(
                words, "%s%s%s (%s)", words->size > 0 ? "; " : "", finding->rule->title,
                is_open(a, finding->rule) ? " where Flink decides its parallelism" : "",
                finding->rule->id);
        }
    }
    for (uint32_t i = 0; i < a->n_remedies; i++) {
        if (a->remedies[i].refused[0] != '\0') {
            const struct doctor_rule *rule = a->remedies[i].finding.rule;

            results_text_format(words, "%s%s (%s, whose lines could not be tried: %s)",
                                words->size > 0 ? "; " : "", rule->title, rule->id,
                                a->remedies[i].refused);
        }
    }
    if (words->size > 0) {
        results_text_format(words, ": %s help RULE", a->command);
        paragraph(page, "Also", 7, RESULTS_YELLOW, words);
    }
}

static bool is_reported(const struct advise_answer *a, const struct doctor_rule *rule)
{
    for (uint32_t i = 0; i < a->report->n_findings; i++) {
        if (a->report->findings[i].rule == rule) {
            return true;
        }
    }
    return false;
}

// Some rules only apply once the lines of others are written: whoever stops at those has a
// configuration with new errors.
static void say_what_follows(struct results_page *page, const struct advise_answer *a)
{
    bool first = true;

    for (uint32_t i = 0; i < a->n_remedies; i++) {
        const struct doctor_finding *finding = &a->remedies[i].finding;

        if (is_reported(a, finding->rule)) {
            continue;
        }
        if (first) {
            results_page_line(page);
            results_page_wrap(page, "", 0, RESULTS_BOLD, "Once the lines above are written:");
            first = false;
        }
        doctor_finding_text(finding, a->file, a->config, page->text);
    }
    if (!first) {
        results_page_line(page);
    }
}

// Without a job there is nothing to simulate: what the rules say of the configuration.
static void without_job(struct results_page *page, const struct advise_answer *a,
                        struct results_text *words)
{
    doctor_report_text(a->report, a->file, a->config, page->text);
    say_what_follows(page, a);
    results_text_format(words,
                        "What it costs in minutes depends on the job: add --job SCENARIO.yaml");
    paragraph(page, "", 0, RESULTS_DIM, words);
}

void advise_text(const struct advise_answer *a, const struct results_style *style,
                 struct results_text *text)
{
    struct results_page page;
    struct results_text words;
    uint32_t lines = advise_lines(a);

    results_page_init(&page, text, style);
    results_text_init(&words);
    if (a->job == NULL) {
        without_job(&page, a, &words);
    } else {
        say_first(&page, a, &words);
        headline(&page, a, &words);
        table(&page, a);
        if (a->note[0] != '\0') {
            results_page_wrap(&page, "", 0, RESULTS_DIM, a->note);
        }
        results_page_line(&page);
        if (lines > 0) {
            write_lines(&page, a, &words);
        }
        if (what_no_line_does(&page, a, lines > 0 ? 'B' : 'A', &words) || lines > 0) {
            results_page_line(&page);
        }
        evidence(&page, a, &words);
        further(&page, a, &words);
    }
    text->failed = text->failed || words.failed;
    results_text_release(&words);
}

void advise_drain(const struct results_style *style, struct results_text *text)
{
    static const struct {
        const char *label, *words;
    } parts[] = {
        {"",
         "A JobManager that is stopped (SIGTERM: a drained node, an upgrade, kubectl delete) says "
         "good-bye to its workers, and they delete all finished work before the next JobManager "
         "can ask for it. No key of Flink 1.20 to 2.3 changes that: seen on real Flink, 6 of 6."},
        {"1",
         "Keep it running until the job has ended. Kubernetes: a PodDisruptionBudget with "
         "maxUnavailable: 0 that selects the JobManager's pod, the annotation "
         "cluster-autoscaler.kubernetes.io/safe-to-evict: \"false\" on it, and no change of the "
         "FlinkDeployment while a job runs. YARN: a queue that is not preempted."},
        {"2",
         "Or let it die at once: terminationGracePeriodSeconds: 0 in the pod template of the "
         "JobManager makes Kubernetes send SIGKILL (says its API reference; not tried on a real "
         "cluster). Then the lines against crashes help here, too."},
    };
    struct results_page page;

    results_page_init(&page, text, style);
    for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++) {
        results_page_wrap(&page, parts[i].label, parts[i].label[0] != '\0' ? 3 : 0, RESULTS_PLAIN,
                          parts[i].words);
    }
}
