// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "tools/diff/side.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "loader/redact.h"
#include "sim/error.h"
#include "util/allocate.h"
#include "util/input/input.h"
#include "util/memory_limit.h"
#include "util/replace_file.h"
#include "util/shell.h"

// --- files ---------------------------------------------------------------------------------------

static bool is_trail(const char *path)
{
    char head[sizeof(TRAIL_MAGIC)] = {0};
    struct stat status;
    struct util_input input;

    if (stat(path, &status) != 0 || !S_ISREG(status.st_mode)) {
        return false;
    }
    if (util_input_open(&input, path)) {
        (void)util_input_read(&input, head, sizeof(head) - 1);
    }
    util_input_close(&input);
    // Any version: a newer one is refused by name later, not taken for a scenario.
    return strncmp(head, TRAIL_MAGIC, sizeof(TRAIL_MAGIC) - 2) == 0;
}

static enum diff_side_status load_trail(struct diff_side *side, const char *path)
{
    struct util_text why;
    struct util_text text = {0};
    struct util_input_status read = util_input_read_file(path, TRAIL_FILE_MAX, &text);
    bool ok;

    if (read.error == UTIL_INPUT_TOO_LARGE) {
        util_text_format(&side->message, "%s: a trail can have at most %u MiB", path,
                         (unsigned)(TRAIL_FILE_MAX >> 20));
        util_text_release(&text);
        return DIFF_SIDE_INVALID;
    }
    if (read.problem != NULL) {
        util_text_format(&side->message, "%s: the trail cannot be read: %s", path, read.problem);
        util_text_release(&text);
        return DIFF_SIDE_OUTSIDE;
    }
    util_text_init(&why);
    trail_release(&side->trail);
    ok = trail_parse(&side->trail, text.data, text.size, &why);
    if (!ok) {
        util_text_format(&side->message, "%s: the file is not a complete trail: %s", path,
                         util_text_string(&why));
    }
    util_text_release(&why);
    util_text_release(&text);
    side->recorded = ok;
    return ok ? DIFF_SIDE_OK : DIFF_SIDE_INVALID;
}

// --- another program -----------------------------------------------------------------------------

// Words of a command, in one allocation that the caller frees.
static const char **program_words(const struct diff_side *side, const char *file, const char *at,
                                  const char *seed)
{
    const struct scenario_overrides *o = &side->overrides;
    const char **words = util_calloc(16 + 2 * ((size_t)o->n_sets + o->n_faults), sizeof(*words));
    size_t n = 0;

    words[n++] = side->program;
    words[n++] = "run";
    for (uint32_t i = 0; i < o->n_sets; i++) {
        words[n++] = "--set";
        words[n++] = o->sets[i];
    }
    for (uint32_t i = 0; i < o->n_faults; i++) {
        words[n++] = "--fault";
        words[n++] = o->faults[i];
    }
    if (o->seed_given) {
        words[n++] = "--seed";
        words[n++] = seed;
    }
    words[n++] = "--trail";
    words[n++] = file;
    words[n++] = "--trail-at";
    words[n++] = at;
    words[n++] = "--";
    words[n++] = side->path;
    return words;
}

static void become(const char *program, const char **words)
{
    int null = open("/dev/null", O_RDWR | O_CLOEXEC);

    if (null < 0 || dup2(null, STDIN_FILENO) < 0 || dup2(null, STDOUT_FILENO) < 0) {
        _exit(126);
    }
    (void)execvp(program, (char *const *)(uintptr_t)words);
    _exit(127);
}

// Runs the other program. False: `message` says why there is no trail.
static bool call(struct diff_side *side, const char **words)
{
    int status = 0;
    pid_t child = fork();

    if (child == 0) {
        become(side->program, words);
    }
    while (child > 0 && waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    if (child < 0) {
        util_text_format(&side->message, "%s: cannot be started: %s", side->program,
                         strerror(errno));
    } else if (WIFSIGNALED(status)) {
        util_text_format(&side->message, "%s: ended by signal %d", side->program, WTERMSIG(status));
    } else if (WEXITSTATUS(status) == 127) {
        util_text_format(&side->message, "%s: there is no such program", side->program);
    } else if (WEXITSTATUS(status) == 2 || WEXITSTATUS(status) > 4) {
        // A missed or untested expectation, or a finding, is a result too.
        util_text_format(&side->message, "%s: exited with code %d (it must support 'run --trail')",
                         side->program, WEXITSTATUS(status));
    } else {
        return true;
    }
    return false;
}

static enum diff_side_status record_program(struct diff_side *side, uint64_t at)
{
    char *file;
    char event[24];
    char seed[24];
    const char **words;
    enum diff_side_status status = DIFF_SIDE_OUTSIDE;

    (void)snprintf(event, sizeof(event), "%" PRIu64, at);
    (void)snprintf(seed, sizeof(seed), "%" PRIu64, side->overrides.seed);
    int fd = util_temporary_open(getenv("TMPDIR"), "recoup-trail", (uint64_t)getpid(), &file);
    if (fd < 0) {
        util_text_format(&side->message, "cannot create a temporary file for a trail: %s",
                         strerror(errno));
        free(file);
        return DIFF_SIDE_OUTSIDE;
    }
    words = program_words(side, file, event, seed);
    if (call(side, words)) {
        // The program has replaced the file, and only an open one is deleted if memory runs out.
        (void)close(fd);
        fd = open(file, O_WRONLY | O_CLOEXEC);
        status = load_trail(side, file);
        if (status != DIFF_SIDE_OK) {
            util_text_clear(&side->message);
            util_text_format(&side->message,
                             "%s: wrote no complete trail (it must support 'run --trail')",
                             side->program);
            status = DIFF_SIDE_OUTSIDE;
        }
    }
    free(words);
    (void)unlink(file);
    (void)close(fd);
    free(file);
    return status;
}

// --- this program --------------------------------------------------------------------------------

static int record_run(struct diff_side *side, struct trail_recording *recording)
{
    struct util_text command;
    struct model_result result = {0};
    int64_t faultless_ns;
    int error;

    util_text_init(&command);
    diff_side_command(side, recording->at, &command);
    recording->command = util_text_string(&command);
    error = trail_record(&side->scenario, recording, &side->arena, &result, &faultless_ns,
                         &side->trail);
    util_text_release(&command);
    model_result_release(&result);
    side->recorded = error == 0;
    return error;
}

static struct trail_recording recording_of(struct diff_side *side, uint64_t at)
{
    return (struct trail_recording){.points_max = TRAIL_POINTS,
                                    .at = at,
                                    .window = TRAIL_WINDOW,
                                    .tie_seed = side->tie_seed,
                                    .interrupted = side->interrupted,
                                    .interrupted_context = side->interrupted_context,
                                    .recorded = &side->run};
}

static enum diff_side_status status_of(struct diff_side *side, int error)
{
    if (error == 0) {
        return DIFF_SIDE_OK;
    }
    if (error == SIM_EINTERRUPTED) {
        return DIFF_SIDE_INTERRUPTED;
    }
    util_text_format(&side->message, "%s: the run has no result: %s", side->path,
                     sim_strerror(error));
    return DIFF_SIDE_OUTSIDE;
}

// The first time the whole run is recorded, later on only another window of it.
static enum diff_side_status record_scenario(struct diff_side *side, uint64_t at)
{
    struct trail_recording recording = recording_of(side, at);

    return status_of(side, side->recorded
                               ? trail_record_window(&side->scenario, &recording, &side->arena)
                               : record_run(side, &recording));
}

// --- both ----------------------------------------------------------------------------------------

enum diff_side_status diff_side_open(struct diff_side *side)
{
    memset(&side->scenario, 0, sizeof(side->scenario));
    memset(&side->trail, 0, sizeof(side->trail));
    sim_arena_init(&side->arena, util_memory_share(2)); // there is another side;
    util_text_init(&side->message);
    memset(&side->run, 0, sizeof(side->run));
    side->recorded = false;
    side->kind = DIFF_SIDE_SCENARIO;
    if (side->program != NULL) {
        side->kind = DIFF_SIDE_PROGRAM;
        return DIFF_SIDE_OK;
    }
    if (is_trail(side->path)) {
        side->kind = DIFF_SIDE_TRAIL;
        return load_trail(side, side->path);
    }
    return scenario_or_exit(scenario_load(&side->scenario, side->path, &side->overrides)) ==
                   SCENARIO_OK
               ? DIFF_SIDE_OK
               : DIFF_SIDE_INVALID;
}

enum diff_side_status diff_side_record(struct diff_side *side, uint64_t at)
{
    if (side->recorded && side->trail.at == at) {
        return DIFF_SIDE_OK;
    }
    switch (side->kind) {
    case DIFF_SIDE_SCENARIO:
        return record_scenario(side, at);
    case DIFF_SIDE_PROGRAM:
        return record_program(side, at);
    case DIFF_SIDE_TRAIL:
        break;
    }
    return DIFF_SIDE_FIXED;
}

enum diff_side_status diff_side_follow(struct diff_side *side, uint64_t at)
{
    struct trail_recording recording = recording_of(side, at);

    if (side->kind != DIFF_SIDE_SCENARIO || (side->trail.at == at && side->trail.n_chain > 0)) {
        return DIFF_SIDE_OK;
    }
    return status_of(side, trail_record_chain(&side->scenario, &recording, &side->arena));
}

void diff_side_close(struct diff_side *side)
{
    trail_recorded_release(&side->run);
    trail_release(&side->trail);
    scenario_release(&side->scenario);
    sim_arena_release(&side->arena);
    util_text_release(&side->message);
}

void diff_side_command(const struct diff_side *side, uint64_t at, struct util_text *text)
{
    const struct scenario_overrides *o = &side->overrides;

    if (side->kind == DIFF_SIDE_TRAIL) {
        util_text_add(text, side->trail.command != NULL && side->trail.command[0] != '\0'
                                ? side->trail.command
                                : "recoup run SCENARIO");
    } else {
        util_shell_word(text, side->program != NULL ? side->program : "recoup");
        util_text_add(text, " run ");
        util_shell_file(text, side->path);
        for (uint32_t i = 0; i < o->n_sets; i++) {
            util_text_add(text, " --set ");
            scenario_set_quote(text, o->sets[i]);
        }
        for (uint32_t i = 0; i < o->n_faults; i++) {
            util_text_add(text, " --fault ");
            util_shell_word(text, o->faults[i]);
        }
        if (o->seed_given) {
            util_text_format(text, " --seed %" PRIu64, o->seed);
        }
        if (side->tie_seed != 0) {
            util_text_format(text, " --tie-seed %" PRIu64, side->tie_seed);
        }
    }
    util_text_format(text, " --trail FILE --trail-at %" PRIu64, at);
}
