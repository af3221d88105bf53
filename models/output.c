// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/output.h"

#include "models/checks/internal.h"
#include "models/world.h"

#include "sim/banned.h"

int output_init(struct model_world *w)
{
    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        const struct model_stage *spec = &w->config->stages[i];

        if (spec->commits || spec->writes_directly || spec->is_collected) {
            w->commits = world_alloc(w, w->n_subtasks, sizeof(*w->commits));
            break;
        }
    }
    return w->error;
}

// A more recent log prevents the duplicates only if the log is why every such writer ran again.
static void note_recommit(struct model_world *w, const struct model_attempt *earlier)
{
    // No setting keeps the log recent during a storage fault.
    bool is_missed = (earlier->cause == MODEL_CAUSE_NOT_RECORDED ||
                      earlier->cause == MODEL_CAUSE_NOT_SNAPSHOTTED) &&
                     w->storage.faults_until_ns <= earlier->end_ns;

    if (w->recommit.incident == MODEL_INCIDENT_NONE ||
        (w->recommit.incident == MODEL_INCIDENT_COMMITTED_AFTER_REPLAY && !is_missed)) {
        w->recommit = incident_now(w,
                                   is_missed ? MODEL_INCIDENT_COMMITTED_AFTER_REPLAY
                                             : MODEL_INCIDENT_COMMITTED_AFTER_RESET,
                                   MODEL_ROOT_SINK_TWICE);
    }
}

// Committing the same files again usually changes nothing, but each attempt of a writer uses new
// names.
static void commit_writer(struct model_world *w, uint32_t gid, const struct model_stage *sink)
{
    struct model_commit *commit = &w->commits[gid];
    uint32_t attempt = w->subtasks[gid].attempt;

    if (attempt == MODEL_NONE ||
        (commit->count > 0 && commit->attempt == attempt && !sink->appends_again)) {
        return;
    }
    // The first row starts the transaction, so the writer's start is the earliest time.
    int64_t start_ns = world_attempt(w, attempt)->start_ns;
    if (sink->transaction_timeout_ns > 0 && w->now_ns - start_ns > sink->transaction_timeout_ns) {
        commit->expired_ns = start_ns + sink->transaction_timeout_ns;
        return;
    }
    commit->is_replaceable = sink->replaces_rows;
    if (commit->count > 0 && sink->appends_again) {
        w->recommit = incident_now(w, MODEL_INCIDENT_APPENDED_AGAIN, MODEL_ROOT_SINK_TWICE);
    } else if (commit->count > 0 && !sink->replaces_rows) {
        note_recommit(w, world_attempt(w, commit->attempt));
    }
    commit->attempt = attempt;
    commit->count++;
}

// Only an assertion calls this.
__attribute__((unused)) static bool is_committed(const struct model_world *w,
                                                 const struct model_world_stage *writers)
{
    for (uint32_t i = 0; i < writers->parallelism; i++) {
        const struct model_commit *commit = &w->commits[writers->gid_first + i];
        uint32_t attempt = w->subtasks[writers->gid_first + i].attempt;

        if (attempt != MODEL_NONE && commit->expired_ns == 0 &&
            (commit->count == 0 || commit->attempt != attempt)) {
            return false;
        }
    }
    return true;
}

void output_commit(struct model_world *w, uint32_t attempt)
{
    const struct model_attempt *committer = world_attempt(w, attempt);
    const struct model_world_stage *stage = &w->stages[committer->stage];
    const struct model_stage *sink = &w->config->stages[committer->stage];
    bool appends_again = sink->appends_again;

    if (sink->commit_lost_to != MODEL_ROOT_UNKNOWN) {
        return;
    }
    if (stage->n_in_edges == 0) {
        commit_writer(w, committer->gid, sink); // the writer is chained to the committer
    }
    for (uint32_t e = 0; e < stage->n_in_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->in_edges[e]];
        struct model_world_stage *writers = &w->stages[edge->producer];
        uint32_t first = 0;
        uint32_t count = writers->parallelism;
        bool shares_writers = edge->exchange != RECOUP_POINTWISE || count < stage->parallelism;

        // Such a sink has one committer, even if a scenario gives it to a wider stage.
        if (appends_again && shares_writers &&
            committer->gid + 1 < stage->gid_first + stage->parallelism) {
            continue;
        }
        // Visiting every writer for each committer would be quadratic.
        if (!appends_again && writers->n_committed == count) {
            SIM_DEBUG_ASSERT(is_committed(w, writers));
            continue;
        }
        if (edge->exchange == RECOUP_POINTWISE) {
            recoup_pointwise_producers(writers->parallelism, stage->parallelism,
                                       committer->gid - stage->gid_first, &first, &count);
        } else {
            writers->n_committed = count;
        }
        for (uint32_t i = first; i < first + count; i++) {
            commit_writer(w, writers->gid_first + i, sink);
        }
    }
}

static uint32_t count_writers(const struct model_world *w, uint32_t stage)
{
    const uint32_t collector = w->config->stages[stage].collector;
    uint32_t n = 0;

    if (collector == MODEL_NO_STAGE) {
        return w->stages[stage].parallelism;
    }
    for (uint32_t k = 0; k < w->config->stages[collector].n_inputs; k++) {
        n += w->stages[w->config->stages[collector].inputs[k].stage].parallelism;
    }
    return n;
}

void output_append(struct model_world *w, uint32_t stage, bool is_complete)
{
    const struct model_stage *sink = &w->config->stages[stage];
    struct model_table *table = &w->stages[stage].table;

    SIM_ASSERT(sink->appends_once);
    // A committer counts from its start. Without one, the commit follows the last writer.
    if (sink->commit_lost_to != MODEL_ROOT_UNKNOWN ||
        is_complete != (sink->collector == MODEL_NO_STAGE)) {
        return;
    }
    if (sink->appends_per_master && table->master != 0 && table->master != w->master.incarnation) {
        table->repeated_ns = w->now_ns;
    }
    table->master = w->master.incarnation;
    table->writers = count_writers(w, stage);
}

void output_write(struct model_world *w, uint32_t attempt)
{
    struct model_commit *commit = &w->commits[world_attempt(w, attempt)->gid];

    w->stages[world_attempt(w, attempt)->stage].n_committed = 0;
    // It replaces a second commit as the cause, because no setting prevents it.
    if (commit->count > 0 && w->recommit.incident != MODEL_INCIDENT_WRITTEN_AGAIN) {
        w->recommit = incident_now(w, MODEL_INCIDENT_WRITTEN_AGAIN, MODEL_ROOT_SINK_TWICE);
    }
    commit->attempt = attempt;
    commit->count++;
}

static void commit_collected(struct model_world *w, struct model_world_stage *stage)
{
    for (uint32_t gid = stage->gid_first; gid < stage->gid_first + stage->parallelism; gid++) {
        struct model_commit *commit = &w->commits[gid];

        SIM_ASSERT(commit->collected > 0);
        if (commit->count + commit->collected > 1) {
            note_recommit(w, world_attempt(w, commit->attempt));
        }
        commit->count += commit->collected;
        commit->collected = 0;
    }
    stage->table.n_collected = 0;
}

void output_collect(struct model_world *w, uint32_t attempt)
{
    const struct model_attempt *writer = world_attempt(w, attempt);
    struct model_world_stage *stage = &w->stages[writer->stage];
    struct model_commit *commit = &w->commits[writer->gid];

    SIM_ASSERT(w->config->stages[writer->stage].is_collected);
    // The coordinator keeps the files in memory, so those of a lost master are never committed.
    if (stage->table.collector != w->master.incarnation) {
        for (uint32_t i = 0; i < stage->capacity; i++) {
            w->commits[stage->gid_first + i].collected = 0;
        }
        stage->table.collector = w->master.incarnation;
        stage->table.n_collected = 0;
    }
    // The cause of a duplicate is why the first attempt was lost.
    if (commit->count + commit->collected == 0) {
        commit->attempt = attempt;
    }
    stage->table.n_collected += commit->collected == 0 ? 1 : 0;
    commit->collected =
        w->config->stages[writer->stage].keeps_stale_files ? commit->collected + 1 : 1;
    if (stage->table.n_collected == stage->parallelism) {
        commit_collected(w, stage);
    }
}

// A stage without a consumer may as well write nothing, unless the scenario describes its table.
static bool appends_to_table(const struct model_config *config, const struct model_stage *spec)
{
    return spec->is_published && !config->overwrites &&
           (spec->has_known_sink || config->knows_overwrites);
}

void output_publish(struct model_world *w)
{
    w->writers_published = 0;
    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        if (appends_to_table(w->config, &w->config->stages[i])) {
            w->writers_published += w->stages[i].parallelism;
        }
    }
}

// The writers with visible rows that a resubmission does not replace. Sinks that overwrite or
// upsert note no commits.
static uint32_t count_visible_writers(const struct model_world *w)
{
    uint32_t n = w->writers_published;

    for (uint32_t gid = 0; w->commits != NULL && gid < w->n_subtasks; gid++) {
        n += w->commits[gid].count > 0 && !w->commits[gid].is_replaceable ? 1 : 0;
    }
    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        n += w->stages[i].table.writers;
    }
    return n;
}

static uint32_t count_committed_twice(const struct model_world *w,
                                      const struct model_world_stage *stage)
{
    uint32_t n = 0;

    for (uint32_t i = 0; w->commits != NULL && i < stage->capacity; i++) {
        // A subtask beyond the final parallelism has left its rows to the others.
        const uint32_t expected = i < stage->parallelism ? 1 : 0;
        const struct model_commit *commit = &w->commits[stage->gid_first + i];

        n += commit->count > expected && !commit->is_replaceable ? 1 : 0;
    }
    return n;
}

// Each JobManager assigns all splits of an InputFormat. The subtasks of the last one that ran the
// stage have therefore read everything, and those recovered from earlier ones are duplicates.
static uint32_t count_read_twice(const struct model_world *w, const struct model_world_stage *stage)
{
    uint32_t last = 0;
    uint32_t of_last = 0;

    for (uint32_t i = 0; i < stage->parallelism; i++) {
        uint32_t attempt = w->subtasks[stage->gid_first + i].attempt;
        uint32_t incarnation = world_attempt(w, attempt)->incarnation;

        if (incarnation > last) {
            last = incarnation;
            of_last = 0;
        }
        of_last += incarnation == last ? 1 : 0;
    }
    return stage->parallelism - of_last;
}

// When the last JobManager that ran the stage began to assign its splits again.
static int64_t reread_ns(const struct model_world *w, const struct model_world_stage *stage)
{
    const struct model_attempt *first = NULL;

    for (uint32_t i = 0; i < stage->parallelism; i++) {
        const struct model_attempt *a = world_attempt(w, w->subtasks[stage->gid_first + i].attempt);

        if (first == NULL || a->incarnation > first->incarnation ||
            (a->incarnation == first->incarnation && a->start_ns < first->start_ns)) {
            first = a;
        }
    }
    return first != NULL ? first->start_ns : 0;
}

static uint32_t finished_attempt(const struct model_world *w, uint32_t gid)
{
    return w->subtasks[gid].attempt;
}

// The stages come in the order of their data, so the first one that is wrong is the cause.
static void diagnose(struct model_world *w, struct model_diagnosis diagnosis)
{
    if (w->incidents.outcome.incident == MODEL_INCIDENT_NONE) {
        w->incidents.outcome = diagnosis;
    }
}

// When the last subtask of a stage began to run.
static int64_t find_last_start_ns(const struct model_world *w, uint32_t index)
{
    const struct model_world_stage *stage = &w->stages[index];
    int64_t last_ns = 0;

    for (uint32_t i = 0; i < stage->parallelism; i++) {
        int64_t start_ns = world_attempt(w, finished_attempt(w, stage->gid_first + i))->start_ns;

        last_ns = start_ns > last_ns ? start_ns : last_ns;
    }
    return last_ns;
}

// When the transaction of a subtask that is its own committer expired; 0 if it did not. On Flink,
// the committers are a vertex of their own, which gets no slot while a writer waits for one.
static int64_t find_own_expiry_ns(const struct model_world *w, const struct model_attempt *attempt,
                                  int64_t last_start_ns)
{
    int64_t expiry_ns =
        attempt->start_ns + w->config->stages[attempt->stage].transaction_timeout_ns;

    return attempt->end_ns > expiry_ns || last_start_ns > expiry_ns ? expiry_ns : 0;
}

// Why the output lacks the rows of a subtask's last attempt; zeroed if it has them.
static struct model_diagnosis find_loss(const struct model_world *w, uint32_t index,
                                        int64_t last_start_ns)
{
    const struct model_attempt *attempt = world_attempt(w, index);
    const struct model_stage *spec = &w->config->stages[attempt->stage];

    if (unrestored_loses_rows(w, index)) {
        return (struct model_diagnosis){MODEL_INCIDENT_ROWS_NOT_FORWARDED, MODEL_ROOT_FORWARD_EDGE,
                                        attempt->start_ns};
    }
    const struct model_commit *commit = w->commits != NULL ? &w->commits[attempt->gid] : NULL;
    int64_t expired_ns = last_start_ns >= 0 ? find_own_expiry_ns(w, attempt, last_start_ns)
                         : commit != NULL && commit->count == 0 ? commit->expired_ns
                                                                : 0;
    if (expired_ns > 0) {
        return (struct model_diagnosis){MODEL_INCIDENT_TRANSACTION_EXPIRED,
                                        MODEL_ROOT_KAFKA_TIMEOUT, expired_ns};
    }
    if (spec->empties_folder && attempt->incarnation < w->master.incarnation) {
        return (struct model_diagnosis){MODEL_INCIDENT_FOLDER_EMPTIED, MODEL_ROOT_OUTPUT_FORMAT,
                                        w->master.granted_ns};
    }
    // The earlier publication has moved its files out of the staging folder.
    if (spec->is_published && w->config->overwrites &&
        attempt->start_ns < w->earlier_publication_ns) {
        return (struct model_diagnosis){MODEL_INCIDENT_PUBLISHED_AGAIN, MODEL_ROOT_OVERWRITE,
                                        w->publication_ns};
    }
    return (struct model_diagnosis){0};
}

// Returns the number of a stage's subtasks whose rows are missing, and reports them.
static uint32_t report_losses(struct model_world *w, uint32_t index)
{
    static const char *const hazards[MODEL_ROOT_COUNT] = {[MODEL_ROOT_FORWARD_EDGE] = "H45",
                                                          [MODEL_ROOT_OVERWRITE] = "H46",
                                                          [MODEL_ROOT_OUTPUT_FORMAT] = "H47",
                                                          [MODEL_ROOT_KAFKA_TIMEOUT] = "H52"};
    const struct model_stage *spec = &w->config->stages[index];
    const struct model_world_stage *stage = &w->stages[index];
    struct model_diagnosis first = {0};
    uint32_t n = 0;

    if (!unrestored_can_lose_rows(w, index) && !spec->empties_folder && !w->config->overwrites &&
        w->commits == NULL) {
        return 0;
    }
    bool commits_itself = spec->transaction_timeout_ns > 0 && spec->n_inputs == 0 &&
                          spec->commit_lost_to == MODEL_ROOT_UNKNOWN;
    int64_t last_start_ns = commits_itself ? find_last_start_ns(w, index) : -1;
    for (uint32_t i = 0; i < stage->parallelism; i++) {
        struct model_diagnosis loss =
            find_loss(w, finished_attempt(w, stage->gid_first + i), last_start_ns);

        if (loss.incident != MODEL_INCIDENT_NONE && n++ == 0) {
            first = loss;
        }
    }
    if (n > 0) {
        diagnose(w, first);
        invariants_report(w, "T12", hazards[first.root],
                          "rows of %u of %u subtasks of %s are missing", n, stage->parallelism,
                          spec->name);
    }
    return n;
}

// Returns the number of writers whose sink has committed nothing, and reports them.
static uint32_t report_lost_commit(struct model_world *w, uint32_t index)
{
    const struct model_stage *spec = &w->config->stages[index];

    if (spec->commit_lost_to == MODEL_ROOT_UNKNOWN) {
        return 0;
    }
    diagnose(w, (struct model_diagnosis){MODEL_INCIDENT_NOTHING_COMMITTED, spec->commit_lost_to,
                                         find_last_start_ns(w, index)});
    invariants_report(w, "T12", spec->commit_lost_to == MODEL_ROOT_KAFKA_EMPTY ? "H51" : "H50",
                      "%s has committed none of its rows", spec->name);
    return count_writers(w, index);
}

// Returns the number of writers whose rows a resubmitted job has appended again, and reports them.
static uint32_t report_resubmitted(struct model_world *w, uint32_t index)
{
    const struct model_table *table = &w->stages[index].table;

    if (table->repeated_ns == 0) {
        return 0;
    }
    diagnose(w, (struct model_diagnosis){MODEL_INCIDENT_RESUBMISSION_APPENDED,
                                         MODEL_ROOT_RESUBMITTED, table->repeated_ns});
    invariants_report(w, "T7", "H53", "%s has appended the rows of %u writers twice",
                      w->config->stages[index].name, table->writers);
    return table->writers;
}

// A file's name has only its subtask and a counter. A writer that gets other splits therefore
// does not replace its published files. Returns the number of such subtasks, and reports them.
static uint32_t report_published_twice(struct model_world *w, uint32_t index)
{
    const struct model_stage *spec = &w->config->stages[index];
    const struct model_world_stage *stage = &w->stages[index];
    uint32_t n = 0;

    if (w->earlier_publication_ns == 0 || !spec->is_published || w->config->overwrites) {
        return 0;
    }
    bool requests_splits =
        splits_are_pulled(w, index) || spec->source.pools_reruns || spec->source.is_input_format;
    // A single subtask always gets all splits.
    if (!requests_splits || stage->parallelism == 1) {
        return 0;
    }
    for (uint32_t i = 0; i < stage->parallelism; i++) {
        uint32_t attempt = finished_attempt(w, stage->gid_first + i);

        n += world_attempt(w, attempt)->start_ns > w->first_publication_ns ? 1 : 0;
    }
    if (n > 0) {
        diagnose(w, (struct model_diagnosis){MODEL_INCIDENT_PUBLISHED_TWICE, MODEL_ROOT_SINK_TWICE,
                                             w->publication_ns});
        invariants_report(w, "T7", "H38",
                          "the rows of %u of %u subtasks of %s were published twice", n,
                          stage->parallelism, spec->name);
    }
    return n;
}

void output_finish(struct model_world *w, struct model_result *result)
{
    if (w->state != MODEL_JOB_FINISHED) {
        result->leftover_writers = count_visible_writers(w);
        result->leaves_rows = result->leftover_writers > 0;
        return;
    }
    // Missing rows are worse than duplicates in any stage, so they are diagnosed first.
    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        result->splits_missing += report_lost_commit(w, i);
    }
    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        result->splits_missing += report_losses(w, i);
    }
    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        const struct model_stage *spec = &w->config->stages[i];
        const struct model_world_stage *stage = &w->stages[i];
        uint32_t committed = count_committed_twice(w, stage);
        uint32_t read = spec->source.is_input_format ? count_read_twice(w, stage) : 0;

        if (committed > 0) {
            // Or the stage ran again with fewer subtasks, which wrote the rows of the others.
            diagnose(w, w->recommit.incident != MODEL_INCIDENT_NONE
                            ? w->recommit
                            : incident_now(w, MODEL_INCIDENT_COMMITTED_AFTER_RESET,
                                           MODEL_ROOT_SINK_TWICE));
            invariants_report(w, "T7", "H38",
                              "the rows of %u of %u subtasks of %s were committed twice", committed,
                              stage->parallelism, spec->name);
        }
        if (read > 0) {
            diagnose(w, (struct model_diagnosis){MODEL_INCIDENT_SPLITS_READ_TWICE,
                                                 MODEL_ROOT_INPUT_TWICE, reread_ns(w, stage)});
            invariants_report(w, "T11", "H39",
                              "the splits of %u of %u subtasks of %s were read twice", read,
                              stage->parallelism, spec->name);
        }
        // Only a failover can separate the enumerator's state from that of the subtasks.
        if (w->master.incarnation > 1) {
            struct model_split_census census = splits_census(w, i, finished_attempt);

            if (census.repeating > 0 || census.missing > 0) {
                struct invariant_taint taint = invariant_stage_taint(w, i);

                diagnose(w, (struct model_diagnosis){
                                MODEL_INCIDENT_STALE_STATE_RESTORED, taint.blame.root,
                                taint.blame.hazard != NULL ? taint.at_ns : w->now_ns});
            }
            read += census.repeating;
            result->splits_missing += census.missing;
        }
        uint32_t published = report_published_twice(w, i);

        committed = published > committed ? published : committed;
        result->tasks_duplicated += committed > read ? committed : read;
        result->tasks_duplicated += report_resubmitted(w, i);
    }
}

void output_resubmit(struct model_world *w, struct model_result *result)
{
    uint64_t repeated = result->leftover_writers;

    if (!w->config->resubmits_failed || w->state != MODEL_JOB_FAILED ||
        w->options->without_faults) {
        return;
    }
    for (uint32_t i = 0; w->config->keeps_job_id && i < w->config->n_stages; i++) {
        repeated -= w->config->stages[i].commits_by_job_id ? w->stages[i].table.writers : 0;
    }
    // Without duplicates, the run stays a failure, whose delay already includes a resubmission.
    if (repeated == 0) {
        return;
    }
    result->diagnosis = (struct model_diagnosis){MODEL_INCIDENT_OPERATOR_RESUBMITTED,
                                                 MODEL_ROOT_RESUBMITTED, result->makespan_ns};
    result->state = MODEL_JOB_FINISHED;
    result->makespan_ns += w->options->faultless_makespan_ns;
    result->tasks_duplicated = repeated;
    result->leftover_writers = 0;
    result->leaves_rows = false;
}
