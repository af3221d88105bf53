// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/fuzz/shrink.h"

#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

#include "loader/simplify.h"
#include "util/allocate.h"
#include "util/json.h"

// The limits count work, not time, so that the result is reproducible.
#define CANDIDATES_MAX 3000u
#define EVENTS_MAX UINT64_C(50000000)
#define ADDED_LINES 4u // version, name, about and expect

struct shrinker {
    const struct scenario *original;
    const struct fuzz_failure *failure;
    bool is_isolated;
    struct sim_arena *arena;
    struct scenario *best; // the loader keeps a scenario's address, so two slots take turns
    struct scenario slots[2];
    struct fuzz_verdict verdict, candidate;
    struct util_text text;
    XXH128_hash_t tried[CANDIDATES_MAX]; // the texts of the candidates so far
    uint32_t candidates;
    uint64_t events;
};

enum attempt { NO_EDIT, REJECTED, ACCEPTED };

static bool has_budget(const struct shrinker *s)
{
    return s->candidates < CANDIDATES_MAX && s->events < EVENTS_MAX;
}

static bool still_fails(struct shrinker *s, const struct scenario *scenario)
{
    if (!s->is_isolated) {
        fuzz_judge(scenario, s->arena, &s->candidate);
    } else if (!fuzz_judge_isolated(scenario, s->arena, &s->candidate)) {
        s->candidates = CANDIDATES_MAX;
        return false;
    }
    s->events += s->candidate.events;
    return fuzz_verdict_find(&s->candidate, s->failure) != NULL;
}

// Whether the value is from the user's --set. The campaign's own overrides may shrink.
static bool is_setting(const struct scenario_value *value)
{
    return value->origin == SCENARIO_OVERRIDE &&
           strncmp(value->path, "faults", strlen("faults")) != 0 &&
           strcmp(value->path, "seed") != 0 && strcmp(value->path, "engine.audit") != 0;
}

static bool states_value(const struct scenario *scenario, const struct scenario_value *wanted)
{
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];
        if (strcmp(value->path, wanted->path) == 0) {
            return value->origin != SCENARIO_PRESET && value->origin != SCENARIO_DEFAULT &&
                   strcmp(value->value, wanted->value) == 0;
        }
    }
    return false;
}

// The file must show the failure under the settings that the user is testing.
static bool keeps_settings(const struct shrinker *s, const struct scenario *candidate)
{
    for (uint32_t i = 0; i < s->original->n_values; i++) {
        const struct scenario_value *value = &s->original->values[i];
        if (is_setting(value) && states_value(s->best, value) && !states_value(candidate, value)) {
            return false;
        }
    }
    return true;
}

// Returns false if the text has been tried. The last pass repeats many candidates. The loader can
// also undo an edit, as a preset does with a removed option, and that must not count as progress.
static bool add_candidate(struct shrinker *s)
{
    XXH128_hash_t hash = XXH3_128bits(s->text.data, s->text.size);
    for (uint32_t i = 0; i < s->candidates; i++) {
        if (memcmp(&s->tried[i], &hash, sizeof(hash)) == 0) {
            return false;
        }
    }
    s->tried[s->candidates++] = hash;
    return true;
}

static enum attempt try_edit(struct shrinker *s, const struct scenario *from,
                             enum scenario_edit edit, uint32_t index)
{
    struct scenario *next = &s->slots[s->best == &s->slots[0] ? 1 : 0];
    util_text_clear(&s->text);
    util_text_add(&s->text, "version: 1\nname: ");
    util_yaml_scalar(&s->text, s->original->name);
    util_text_char(&s->text, '\n');
    if (!scenario_simplify(from, edit, index, false, &s->text)) {
        return NO_EDIT;
    }
    if (!add_candidate(s)) {
        return REJECTED;
    }
    scenario_release(next);
    if (scenario_or_exit(scenario_parse(next, "shrunk.yaml", s->text.data, s->text.size, NULL)) !=
            SCENARIO_OK ||
        (edit != SCENARIO_EDIT_NONE && !keeps_settings(s, next)) || !still_fails(s, next)) {
        return REJECTED;
    }
    s->best = next;
    s->verdict = s->candidate;
    return ACCEPTED;
}

// Tries every edit once. Returns whether any was accepted.
static bool shrink_pass(struct shrinker *s)
{
    bool has_changed = false;
    for (int edit = SCENARIO_EDIT_FAULT; edit < SCENARIO_EDIT_COUNT; edit++) {
        enum attempt attempt = REJECTED;
        for (uint32_t index = 0; attempt != NO_EDIT && has_budget(s);) {
            attempt = try_edit(s, s->best, (enum scenario_edit)edit, index);
            has_changed = has_changed || attempt == ACCEPTED;
            index += attempt == ACCEPTED ? 0 : 1;
        }
    }
    return has_changed;
}

// A known hazard is expected, so that `check` passes until it disappears. A bug is not.
static void add_expectation(const struct fuzz_verdict *verdict, struct util_text *body)
{
    const char *separator = "";
    util_text_format(body, "expect: {state: %s, findings: [", model_job_state_name(verdict->state));
    for (uint32_t i = 0; i < verdict->n_failures; i++) {
        const struct fuzz_failure *failure = &verdict->failures[i];
        bool is_listed = failure->hazard[0] == '\0';
        for (uint32_t k = 0; k < i; k++) {
            is_listed =
                is_listed || strcmp(verdict->failures[k].invariant, failure->invariant) == 0;
        }
        if (!is_listed) {
            util_text_format(body, "%s%s", separator, failure->invariant);
            separator = ", ";
        }
    }
    util_text_add(body, verdict->has_wrong_output ? "], allow: [wrong-output]}\n" : "]}\n");
}

static void write_body(struct shrinker *s, struct util_text *body)
{
    uint32_t lines = ADDED_LINES;
    util_text_clear(&s->text);
    (void)scenario_simplify(s->best, SCENARIO_EDIT_NONE, 0, false, &s->text);
    for (size_t i = 0; i < s->text.size; i++) {
        lines += s->text.data[i] == '\n' ? 1 : 0;
    }
    (void)scenario_simplify(s->best, SCENARIO_EDIT_NONE, 0, lines > FUZZ_FILE_LINES_MAX, body);
    if (s->failure->hazard[0] != '\0') {
        add_expectation(&s->verdict, body);
    }
}

bool fuzz_shrink(const struct scenario *scenario, const struct fuzz_failure *failure,
                 bool is_isolated, struct sim_arena *arena, struct fuzz_shrunk *shrunk,
                 struct util_text *body)
{
    struct shrinker *s = util_calloc(1, sizeof(*s));
    s->original = scenario;
    s->failure = failure;
    s->is_isolated = is_isolated;
    s->arena = arena;
    bool is_reproduced = try_edit(s, scenario, SCENARIO_EDIT_NONE, 0) == ACCEPTED;
    for (bool has_changed = is_reproduced; has_changed;) {
        has_changed = shrink_pass(s);
    }
    if (is_reproduced) {
        shrunk->failure = *fuzz_verdict_find(&s->verdict, failure);
        shrunk->outcome = s->verdict.outcome;
        shrunk->has_result = s->verdict.has_result;
        shrunk->is_minimal = has_budget(s);
        shrunk->n_stages = s->best->config.n_stages;
        shrunk->n_faults = s->best->config.n_faults;
        write_body(s, body);
    }
    scenario_release(&s->slots[0]);
    scenario_release(&s->slots[1]);
    util_text_release(&s->text);
    free(s);
    return is_reproduced;
}
