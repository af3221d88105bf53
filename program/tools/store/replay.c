// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "tools/store/replay.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "recovery/recorder.h"
#include "tools/store/files.h"

const char *store_event_name(enum recoup_event_type type)
{
    static const char *const names[] = {
        "START",           "TIMER",        "IO",       "STAGE_INITIALIZED", "SUBTASK_FINISHED",
        "SUBTASKS_FAILED", "RESETS_DONE",  "SNAPSHOT", "WORKER_REPORT",     "WORKER_LOST",
        "PARTITION_LOST",  "GLOBAL_FAILURE", "LEADERSHIP_LOST", "STOP",     "ADOPTION"};

    return (size_t)type < sizeof names / sizeof *names ? names[type] : "event";
}

const char *store_action_name(enum recoup_action_type type)
{
    static const char *const names[] = {
        [RECOUP_ACTION_MKDIR] = "MKDIR",
        [RECOUP_ACTION_LIST] = "LIST",
        [RECOUP_ACTION_CREATE] = "CREATE",
        [RECOUP_ACTION_APPEND] = "APPEND",
        [RECOUP_ACTION_FLUSH] = "FLUSH",
        [RECOUP_ACTION_SYNC] = "SYNC",
        [RECOUP_ACTION_CLOSE] = "CLOSE",
        [RECOUP_ACTION_READ] = "READ",
        [RECOUP_ACTION_REMOVE] = "REMOVE",
        [RECOUP_ACTION_TAKE_SNAPSHOT] = "TAKE_SNAPSHOT",
        [RECOUP_ACTION_INITIALIZE_STAGE] = "INITIALIZE_STAGE",
        [RECOUP_ACTION_MARK_FINISHED] = "MARK_FINISHED",
        [RECOUP_ACTION_RESTORE_COORDINATOR] = "RESTORE_COORDINATOR",
        [RECOUP_ACTION_RESET_SUBTASKS] = "RESET_SUBTASKS",
        [RECOUP_ACTION_ASK_WORKERS] = "ASK_WORKERS",
        [RECOUP_ACTION_TRACK] = "TRACK",
        [RECOUP_ACTION_RELEASE] = "RELEASE",
        [RECOUP_ACTION_DURABLE] = "DURABLE",
        [RECOUP_ACTION_THROTTLE] = "THROTTLE",
        [RECOUP_ACTION_PROTECTION_LOST] = "PROTECTION_LOST",
        [RECOUP_ACTION_PROTECTION_RESTORED] = "PROTECTION_RESTORED",
        [RECOUP_ACTION_RECOVERED] = "RECOVERED",
        [RECOUP_ACTION_RECOVERY_FAILED] = "RECOVERY_FAILED",
        [RECOUP_ACTION_JOB_ENDED] = "JOB_ENDED",
        [RECOUP_ACTION_STOPPED] = "STOPPED",
        [RECOUP_ACTION_ASK_ADOPTION] = "ASK_ADOPTION",
        [RECOUP_ACTION_ADOPT_SUBTASKS] = "ADOPT_SUBTASKS",
        [RECOUP_ACTION_RECORDS_LOST] = "RECORDS_LOST",
    };
    bool known = (size_t)type < sizeof names / sizeof *names && names[type] != NULL;

    return known ? names[type] : "action";
}

void store_event_line(struct util_text *text, const struct recoup_job *job,
                      const struct recoup_replay *step)
{
    const struct recoup_event *event = step->event;

    util_text_format(text, "%6" PRIu64 " %15" PRId64 " ns  %s", step->step, step->now_ns,
                     store_event_name(event->type));
    if (event->type == RECOUP_EVENT_START) {
        util_text_format(text, " epoch %" PRIu64, event->start.epoch);
    } else if (event->type == RECOUP_EVENT_IO && event->io.error != 0) {
        util_text_format(text, " %s", recoup_error_name(event->io.error));
    } else if (event->type == RECOUP_EVENT_SUBTASK_FINISHED) {
        util_text_format(text, " %" PRIu32 ".%" PRIu32 " attempt %" PRIx64,
                         event->subtask_finished.stage, event->subtask_finished.subtask,
                         event->subtask_finished.attempt);
    }
    if (step->code != 0) {
        util_text_format(text, ": rejected, %s", recoup_error_name(step->code));
    }
    if (step->code != 0 && job != NULL) {
        util_text_format(text, ": %s", recoup_refusal(job, step->event));
    }
    util_text_add(text, step->checked ? "\n" : " (no result was recorded)\n");
}

void store_action_line(struct util_text *text, const struct recoup_action *action)
{
    util_text_format(text, "       -> %s", store_action_name(action->type));
    if (action->type <= RECOUP_ACTION_REMOVE) {
        util_text_format(text, " %s", action->io.file);
        if (action->type == RECOUP_ACTION_APPEND || action->type == RECOUP_ACTION_READ) {
            util_text_format(text, " %zu bytes", action->io.size);
        }
    } else if (action->type == RECOUP_ACTION_DURABLE) {
        util_text_format(text, " %" PRIu64, action->durable.event);
    } else if (action->type == RECOUP_ACTION_PROTECTION_LOST) {
        util_text_format(text, " %s", recoup_error_name(action->protection_lost.error));
    } else if (action->type == RECOUP_ACTION_RECOVERY_FAILED) {
        util_text_format(text, " %s", recoup_error_name(action->recovery_failed.error));
    } else if (action->type == RECOUP_ACTION_RECORDS_LOST) {
        util_text_format(text, " after event %" PRIu64 " of master %" PRIu64 "%s",
                         action->records_lost.event, action->records_lost.epoch,
                         action->records_lost.torn ? ", torn" : "");
    }
    util_text_add(text, "\n");
}

static void text_step(const struct recoup_job *job, const struct recoup_replay *step,
                      struct util_text *text)
{
    store_event_line(text, job, step);
    for (uint32_t i = 0; i < step->update->n_actions; i++) {
        store_action_line(text, &step->update->actions[i]);
    }
}

static void text_state(const struct recoup_job *job, uint64_t steps, struct util_text *text)
{
    struct recoup_stats stats;
    struct recoup_stage stage;
    uint8_t hash[16];

    recoup_stats(job, &stats);
    recoup_state_hash(job, hash);
    util_text_format(text,
                     "replayed %" PRIu64 " events; final state: %s, %s; %" PRIu64 " events "
                     "accepted, %" PRIu64 " durable; hash ",
                     steps, recoup_phase_name(recoup_phase(job)),
                     stats.protected_now ? "logging" : "not logging", stats.events_accepted,
                     stats.events_durable);
    util_text_hex(text, hash, sizeof hash);
    util_text_add(text, "\n");
    for (uint32_t s = 0; s < RECOUP_STAGES_MAX; s++) {
        recoup_stage(job, s, &stage);
        if (stage.initialized) {
            util_text_format(text, "stage %" PRIu32 ": %" PRIu32 " of %" PRIu32 " finished\n", s,
                             stage.finished, stage.parallelism);
        }
    }
}

static enum store_replayed result_of(const struct recoup_replay *end)
{
    switch (end->verdict) {
    case RECOUP_REPLAY_STEPPED:
    case RECOUP_REPLAY_END:
        return STORE_REPLAYED;
    case RECOUP_REPLAY_TRUNCATED:
        return STORE_REPLAYED_TRUNCATED;
    case RECOUP_REPLAY_VERSION:
        return STORE_REPLAYED_FOREIGN;
    case RECOUP_REPLAY_DIVERGED:
        return STORE_REPLAYED_DIVERGED;
    case RECOUP_REPLAY_NO_MEMORY:
        return STORE_REPLAYED_UNREAD;
    case RECOUP_REPLAY_DAMAGED:
    default:
        return STORE_REPLAYED_DAMAGED;
    }
}

static enum store_replayed replay(const void *bytes, size_t size, bool json,
                                  struct store_output *output, struct util_text *message)
{
    struct recoup_allocator allocator = store_allocator();
    struct util_text *text = &output->text;
    struct recoup_replayer *replayer = NULL;
    struct recoup_replay step;
    uint64_t steps = 0;
    const struct recoup_job *job = NULL; // stays NULL if the events are only listed
    bool written = true;

    if (recoup_replayer_create(bytes, size, &allocator, &replayer, &step) == 0) {
        job = recoup_replayer_only_lists(replayer) ? NULL : recoup_replayer_job(replayer);
        while (written && recoup_replayer_next(replayer, &step)) {
            steps = step.step;
            (json ? store_replay_json_step : text_step)(job, &step, text);
            written = store_output_drain(output, false);
        }
        if (job != NULL) {
            (json ? store_replay_json_state : text_state)(job, steps, text);
        } else if (!json) {
            util_text_format(text,
                             "verified and listed %" PRIu64 " events; for the actions and the "
                             "state, replay them with the earlier release that recorded them\n",
                             steps);
        }
    }
    if (json) {
        store_replay_json_verdict(&step, job != NULL, text);
    }
    recoup_replayer_destroy(replayer);
    if (!store_output_drain(output, true)) {
        util_text_format(message, "cannot write the output: %s", strerror(output->error));
        return STORE_REPLAYED_UNWRITTEN;
    }
    if (step.verdict != RECOUP_REPLAY_END) {
        util_text_format(message, "the recording, at offset %" PRIu64 ": %s", step.offset,
                         step.text);
    }
    return result_of(&step);
}

enum store_replayed store_replay(const char *path, bool json, struct store_output *output,
                                 struct util_text *message)
{
    int file = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY); // a pipe has no end
    struct stat status = {.st_mode = S_IFREG};
    void *bytes = MAP_FAILED;
    enum store_replayed result = STORE_REPLAYED_UNREAD;
    char empty = 0;

    if (file >= 0 && fstat(file, &status) == 0 && S_ISREG(status.st_mode)) {
        bytes = status.st_size == 0
                    ? &empty
                    : mmap(NULL, (size_t)status.st_size, PROT_READ, MAP_PRIVATE, file, 0);
    }
    if (file >= 0 && bytes == MAP_FAILED && !S_ISREG(status.st_mode)) {
        util_text_format(message, "cannot read %s: a recording is a file, and this is %s", path,
                         S_ISDIR(status.st_mode) ? "a directory" : "a device or pipe");
    } else if (bytes == MAP_FAILED) {
        util_text_format(message, "cannot read %s: %s", path, strerror(errno));
    } else {
        result = replay(bytes, (size_t)status.st_size, json, output, message);
        if (bytes != &empty) {
            (void)munmap(bytes, (size_t)status.st_size);
        }
    }
    if (file >= 0) {
        (void)close(file);
    }
    return result;
}
