// SPDX-License-Identifier: GPL-3.0-or-later
//
// What stands behind "hazard H35" in the finding of a run: the policy with which librecoup has none
// of it, and the rule that says what to do on Flink.
#include <stdio.h>
#include <string.h>

#include "flink/hazards/doctor.h"
#include "flink/hazards/hazards.h"
#include "recovery/recoup.h"
#include "scenarios/loader/loader.h"
#include "util/page.h"

#define LABEL 10u

// Whether `id` is one of the words of "H35 H36", in any case.
static bool is_among(const char *id, const char *hazards)
{
    char word[8];
    size_t size;
    for (const char *at = hazards; *at != '\0'; at += size + (at[size] == ' ' ? 1 : 0)) {
        size = strcspn(at, " ");
        if (size < sizeof(word)) {
            memcpy(word, at, size);
            word[size] = '\0';
            if (scenario_choice_index(word, id, true) == 0) {
                return true;
            }
        }
    }
    return false;
}

// The rule that has the hazard's section in docs/flink-hazards.md; NULL: none asks about it.
static const struct doctor_rule *rule_about(const char *id)
{
    char upper[8];
    (void)snprintf(upper, sizeof(upper), "H%s", id + 1); // it is known, and thus "H35" or "h35"
    const struct results_hazard *hazard = results_hazard_find(upper, NULL);
    return hazard != NULL ? doctor_rule_find(hazard->section) : NULL;
}

static void put_policy(struct results_page *page, const char *key, const char *doc)
{
    struct results_text words;
    results_text_init(&words);
    results_text_format(&words, "recoup.%s: %s", key, doc);
    results_page_wrap(page, "Hardened", LABEL, RESULTS_PLAIN, results_text_string(&words));
    results_text_release(&words);
}

// What docs/flink-hazards.md tells of, and no rule can find in a configuration.
static const struct section {
    const char *id, *what, *then;
} sections[] = {
    {"STOP", "A JobManager that is stopped in order has all finished work deleted.",
     "recoup advise --show drain"},
    {"FIRST-SECOND",
     "A crash in the first second of a job, or right after a stage's end, leaves it hanging.",
     "cancel the job and submit it anew"},
    {"TWICE", "After two failovers splits can be missing or read twice, and the job ends FINISHED.",
     "run the job again, or check its counts"},
    {"ACCUMULATOR", "An accumulator class of the job's own makes every recovery fail.",
     "use Flink's own accumulators"},
    {"MASTER-WAKES", "A JobManager that had hung wakes up beside its successor, and tasks fail.",
     "kill a JobManager that hangs"},
    {"WRITE-ERROR", "Recording ends with the first error of the storage.",
     "watch the log for 'Do not record events any more'"},
    {"LOG-DAMAGE", "The new JobManager reads another log than was written.",
     "keep high-availability.storageDir on HDFS or an object store"},
    {"ZOOKEEPER-BREAK", "A short break of the connection to ZooKeeper starts what ran anew.",
     "high-availability.zookeeper.client.tolerate-suspended-connections: true"},
    {"LEFT-OVERS", "After a crash, outputs that nobody needs stay on the workers' disks.",
     "leave room on them"},
};

static bool put_section(struct results_page *page, const char *id)
{
    for (size_t i = 0; i < sizeof(sections) / sizeof(sections[0]); i++) {
        if (scenario_choice_index(sections[i].id, id, true) == 0) {
            results_page_wrap(page, "What", LABEL, RESULTS_PLAIN, sections[i].what);
            results_page_wrap(page, "Do", LABEL, RESULTS_PLAIN, sections[i].then);
            results_page_wrap(page, "More", LABEL, RESULTS_PLAIN, "docs/flink-hazards.md");
            return true;
        }
    }
    return false;
}

bool doctor_hazard_text(const char *id, uint32_t width, struct results_text *text)
{
    static const char prefix[] = "recoup.";
    struct results_style style = {.width = width};
    struct results_page page;
    size_t before = text->size;
    results_page_init(&page, text, &style);
    if (put_section(&page, id)) {
        return true;
    }
    for (int p = 0; p < RECOUP_POLICY_COUNT; p++) {
        const struct recoup_policy_info *info = recoup_policy_info((enum recoup_policy)p);
        if (is_among(id, info->hazards)) {
            put_policy(&page, info->key, info->doc);
        }
    }
    for (uint32_t i = 0; i < scenario_worker_policies_count(); i++) {
        struct scenario_worker_policy_text policy = scenario_worker_policy_text(i);
        if (is_among(id, policy.hazards)) {
            put_policy(&page, policy.key + strlen(prefix), policy.doc);
        }
    }
    if (text->size == before) {
        return false;
    }
    const struct doctor_rule *rule = rule_about(id);
    results_text_format(text, "On Flink  %s%s\n",
                        rule != NULL ? "recoup help " : "docs/flink-hazards.md says what is known",
                        rule != NULL ? rule->id : "");
    return true;
}
