// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/shuffle.h"

#include "models/master/edges.h"
#include "models/world.h"
#include "recovery/imitation.h"

#include "sim/banned.h"

static const struct model_input *input_of(const struct model_world *w, uint32_t edge)
{
    uint32_t consumer = w->edges[edge].consumer;

    return &w->config->stages[consumer].inputs[edge - w->stages[consumer].in_edges[0]];
}

// Of two outputs for one consumer, the pointwise one is released first.
static bool has_pointwise_output(const struct model_input *input)
{
    return input->exchange == RECOUP_POINTWISE || input->is_also_pointwise;
}

static bool is_released_pointwise(const struct model_world *w, uint32_t edge)
{
    return has_pointwise_output(input_of(w, edge));
}

bool shuffle_is_forward(const struct model_world *w, uint32_t edge)
{
    const struct model_stage *stages = w->config->stages;

    return model_is_forward_edge(&stages[w->edges[edge].producer],
                                 &stages[w->edges[edge].consumer], input_of(w, edge));
}

// The parallelism that Flink knows when it builds the job graph, or 0. The model plans a forward
// stage with its recorded parallelism, but Flink decides that later, together with its producer's.
static uint32_t parallelism_in_graph(const struct model_config *config,
                                     const struct model_stage *stage)
{
    for (uint32_t k = 0; config->auto_parallelism.enabled && k < stage->n_inputs; k++) {
        const struct model_stage *producer = &config->stages[stage->inputs[k].stage];

        if (model_is_forward_edge(producer, stage, &stage->inputs[k])) {
            return 0;
        }
    }
    return stage->parallelism;
}

// Whether the input `x` of stage `a` and the input `y` of stage `b` read one output, as in
// StreamingJobGraphGenerator.createOrReuseOutput. The number `output` stands for the producing
// operator, the side output, the partitioner and the consumer's maximum parallelism. A scenario
// gives that maximum only for forward stages, so it does not show whether the others have the same.
static bool share_output(const struct model_config *config, const struct model_stage *a,
                         const struct model_input *x, const struct model_stage *b,
                         const struct model_input *y)
{
    const struct model_stage *producer = &config->stages[x->stage];

    return x->stage == y->stage && !producer->separate_outputs && x->output == y->output &&
           x->exchange == y->exchange && has_pointwise_output(x) == has_pointwise_output(y) &&
           model_is_forward_edge(producer, a, x) == model_is_forward_edge(producer, b, y) &&
           parallelism_in_graph(config, a) == parallelism_in_graph(config, b);
}

static bool edges_share_output(const struct model_world *w, uint32_t a, uint32_t b)
{
    const struct model_stage *stages = w->config->stages;

    return share_output(w->config, &stages[w->edges[a].consumer], input_of(w, a),
                        &stages[w->edges[b].consumer], input_of(w, b));
}

// Stages with the same inputs get the same parallelism at the same time.
static bool may_differ(const struct model_stage *a, const struct model_stage *b)
{
    bool differs = a->n_inputs != b->n_inputs || a->recorded_parallelism != b->recorded_parallelism;

    for (uint32_t k = 0; !differs && k < a->n_inputs; k++) {
        differs = a->inputs[k].stage != b->inputs[k].stage;
    }
    return differs;
}

static enum model_sharing sharing_of(const struct model_config *config, const struct model_stage *a,
                                     const struct model_stage *b)
{
    enum model_sharing sharing = MODEL_SHARING_NONE;

    for (const struct model_input *x = a->inputs; x < a->inputs + a->n_inputs; x++) {
        for (const struct model_input *y = b->inputs; y < b->inputs + b->n_inputs; y++) {
            if (!share_output(config, a, x, b, y)) {
                continue;
            }
            if (!model_is_forward_edge(&config->stages[x->stage], a, x) && may_differ(a, b)) {
                return MODEL_SHARING_UNEVEN;
            }
            sharing = MODEL_SHARING_EVEN;
        }
    }
    return sharing;
}

enum model_sharing model_find_sharing(const struct model_config *config)
{
    const struct model_stage *end = config->stages + config->n_stages;
    enum model_sharing most = MODEL_SHARING_NONE;

    for (const struct model_stage *a = config->stages; a < end; a++) {
        for (const struct model_stage *b = a + 1; a->is_auto && b < end; b++) {
            const enum model_sharing sharing = b->is_auto ? sharing_of(config, a, b) : most;

            most = sharing > most ? sharing : most;
        }
    }
    return most;
}

// The parallelism of a forward group is known in advance, unless a replay has set only some of it.
static bool is_decided_apart(const struct model_world *w, uint32_t edge, uint32_t other)
{
    const struct model_world_stage *a = &w->stages[w->edges[edge].consumer];
    const struct model_world_stage *b = &w->stages[other];

    return a->parallelism != b->parallelism &&
           (!shuffle_is_forward(w, edge) || a->replayed_by == w->master.incarnation ||
            b->replayed_by == w->master.incarnation);
}

bool shuffle_rejects_edge(const struct model_world *w, uint32_t edge)
{
    const struct model_world_stage *producer = &w->stages[w->edges[edge].producer];
    const uint32_t own = w->edges[edge].consumer;

    if (!w->config->rejects_shared_outputs || !w->config->stages[own].is_auto ||
        !master_has_vertex(w, own)) {
        return false;
    }
    for (uint32_t i = 0; i < producer->n_out_edges; i++) {
        const uint32_t other = w->edges[producer->out_edges[i]].consumer;

        if (w->shuffle.outputs[producer->out_edges[i]] == w->shuffle.outputs[edge] &&
            is_decided_apart(w, edge, other) && master_has_vertex(w, other)) {
            return true;
        }
    }
    return false;
}

bool shuffle_rejects_output(const struct model_world *w, uint32_t stage)
{
    const struct model_world_stage *producer = &w->stages[stage];

    for (uint32_t i = 0; w->config->rejects_shared_outputs && i < producer->n_out_edges; i++) {
        if (shuffle_rejects_edge(w, producer->out_edges[i])) {
            return true;
        }
    }
    return false;
}

// Returns the number of a stage's outputs.
static uint32_t group_edges(struct model_world *w, const struct model_world_stage *stage)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < stage->n_out_edges; i++) {
        uint32_t first = 0;

        while (first < i && !edges_share_output(w, stage->out_edges[first], stage->out_edges[i])) {
            first++;
        }
        w->shuffle.outputs[stage->out_edges[i]] = stage->out_edges[first];
        n += first == i ? 1 : 0;
        n += input_of(w, stage->out_edges[i])->is_also_pointwise ? 1 : 0;
    }
    return n;
}

int shuffle_init(struct model_world *w)
{
    struct model_shuffle *shuffle = &w->shuffle;
    bool releases_early = w->config->profile == RECOUP_PROFILE_FLINK_1_20 &&
                          w->config->release_partitions &&
                          w->config->options.policy[RECOUP_POLICY_RELEASE_AFTER] == 0;

    shuffle->outputs = world_alloc(w, w->n_edges + 1, sizeof(*shuffle->outputs));
    shuffle->released = world_alloc(w, w->n_edges + 1, sizeof(*shuffle->released));
    shuffle->is_also_pointwise = world_alloc(w, w->n_edges + 1, sizeof(bool));
    for (uint32_t e = 0; w->error == 0 && e < w->n_edges; e++) {
        shuffle->is_also_pointwise[e] = input_of(w, e)->is_also_pointwise;
    }
    for (uint32_t s = 0; w->error == 0 && s < w->config->n_stages; s++) {
        const struct model_world_stage *stage = &w->stages[s];
        bool has_several = group_edges(w, stage) > 1;

        for (uint32_t i = 0; releases_early && has_several && i < stage->n_out_edges; i++) {
            uint32_t edge = stage->out_edges[i];

            if (shuffle->outputs[edge] == edge) {
                shuffle->released[edge] = world_alloc(w, stage->capacity, sizeof(uint32_t));
            }
        }
    }
    return w->error;
}

// The finished attempt as the master knows it, or MODEL_NONE.
static uint32_t finished_attempt(const struct model_world *w, uint32_t stage, uint32_t index)
{
    struct recoup_subtask subtask = {0};

    recoup_subtask(w->master.job, stage, index, &subtask);
    return subtask.finished ? (uint32_t)subtask.attempt : MODEL_NONE;
}

// The masters under which the readers of an output must have finished.
struct masters {
    uint32_t first, last;
    bool is_for_release; // a reader counts only if it has told Flink about this output
};

// An input has two bits, because an all-to-all one can have a pointwise output too.
static uint64_t input_bit(const struct model_world *w, const struct recoup_edge_spec *edge,
                          bool is_pointwise)
{
    return UINT64_C(1) << (2 * (uint64_t)(edge - w->edges) + is_pointwise) % 64;
}

static uint64_t held_inputs(const struct model_world *w, uint32_t attempt)
{
    return w->config->speculation.enabled ? speculation_contender(w, attempt)->held_inputs : 0;
}

bool shuffle_holds_inputs(const struct model_world *w, uint32_t attempt)
{
    return held_inputs(w, attempt) != 0;
}

// Whether the readers of a subtask's output on one edge have finished, under those masters.
static bool is_read(const struct model_world *w, const struct recoup_edge_spec *edge,
                    uint32_t subtask, bool is_pointwise, struct masters masters)
{
    uint32_t first = 0, count = w->stages[edge->consumer].parallelism;

    if (count == 0) {
        return false;
    }
    // A pointwise reader can be left over from an earlier attempt of the producer.
    const uint32_t producer =
        is_pointwise ? finished_attempt(w, edge->producer, subtask) : MODEL_NONE;
    int64_t read_ns = 0;

    if (is_pointwise) {
        recoup_pointwise_consumers(w->stages[edge->producer].parallelism, count, subtask, &first,
                                   &count);
    }
    // Subtasks start in order, so the last ones most likely end the search.
    for (uint32_t i = first + count; i-- > first;) {
        uint32_t reader = finished_attempt(w, edge->consumer, i);

        if (reader == MODEL_NONE || world_attempt(w, reader)->incarnation < masters.first ||
            world_attempt(w, reader)->incarnation > masters.last ||
            (masters.is_for_release &&
             (held_inputs(w, reader) & input_bit(w, edge, is_pointwise)) != 0)) {
            return false;
        }
        read_ns =
            world_attempt(w, reader)->end_ns > read_ns ? world_attempt(w, reader)->end_ns : read_ns;
    }
    return !masters.is_for_release || producer == MODEL_NONE ||
           read_ns >= world_attempt(w, producer)->end_ns;
}

// The same for all edges of an output.
static bool is_consumed(const struct model_world *w, uint32_t output, uint32_t subtask,
                        bool is_pointwise, struct masters masters)
{
    const struct model_world_stage *producer = &w->stages[w->edges[output].producer];

    for (uint32_t e = 0; e < producer->n_out_edges; e++) {
        if (w->shuffle.outputs[producer->out_edges[e]] == output &&
            !is_read(w, &w->edges[producer->out_edges[e]], subtask, is_pointwise, masters)) {
            return false;
        }
    }
    return true;
}

// Whether the finish of a subtask has left a partition of this input with other readers to wait
// for.
static bool awaits_readers(const struct model_world *w, const struct recoup_edge_spec *edge,
                           uint32_t subtask, bool is_pointwise)
{
    const struct masters present = {w->master.incarnation, w->master.incarnation, true};
    uint32_t producer = 0, count;

    if (is_pointwise) {
        recoup_pointwise_producers(w->stages[edge->producer].parallelism,
                                   w->stages[edge->consumer].parallelism, subtask, &producer,
                                   &count);
    }
    return !is_read(w, edge, producer, is_pointwise, present);
}

void shuffle_hold_inputs(struct model_world *w, uint32_t winner)
{
    const struct model_world_stage *stage = &w->stages[world_attempt(w, winner)->stage];
    const uint32_t subtask = world_attempt(w, winner)->gid - stage->gid_first;

    if (w->config->options.policy[RECOUP_POLICY_RELEASE_RECOVERED] != 0) {
        return;
    }
    for (uint32_t e = 0; e < stage->n_in_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->in_edges[e]];
        const bool is_pointwise = edge->exchange == RECOUP_POINTWISE;
        uint64_t *held = &speculation_contender(w, winner)->held_inputs;

        if (awaits_readers(w, edge, subtask, is_pointwise)) {
            *held |= input_bit(w, edge, is_pointwise);
            recoup__job_hold_input(w->master.job, stage->in_edges[e], subtask);
        }
        if (w->shuffle.is_also_pointwise[stage->in_edges[e]] &&
            awaits_readers(w, edge, subtask, true)) {
            *held |= input_bit(w, edge, true);
        }
    }
}

void shuffle_restarts_alone(struct model_world *w, uint32_t index, uint32_t subtask)
{
    const struct model_world_stage *stage = &w->stages[index];
    const struct masters any = {0, w->master.incarnation, false};

    for (uint32_t e = 0; e < stage->n_out_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->out_edges[e]];
        uint32_t first, count;

        if (edge->exchange == RECOUP_POINTWISE && is_read(w, edge, subtask, true, any)) {
            recoup_pointwise_consumers(stage->parallelism, w->stages[edge->consumer].parallelism,
                                       subtask, &first, &count);
            recoup__job_hold_input(w->master.job, stage->out_edges[e], first);
        }
    }
}

bool shuffle_is_given_up(const struct model_world *w, uint32_t edge, uint32_t subtask,
                         bool is_pointwise)
{
    const uint32_t output = w->shuffle.outputs[edge];
    const struct masters present = {w->master.incarnation, w->master.incarnation, true};
    const struct masters earlier = {0, w->master.incarnation - 1, false};
    const bool adopts = w->config->options.policy[RECOUP_POLICY_OPTIONAL] != 0;

    if (w->shuffle.released[output] != NULL &&
        is_consumed(w, output, subtask, is_pointwise, present)) {
        return true;
    }
    const uint32_t producer = finished_attempt(w, w->edges[edge].producer, subtask);
    const bool is_new = is_pointwise && producer != MODEL_NONE &&
                        world_attempt(w, producer)->incarnation == w->master.incarnation;
    return !adopts && !is_new && is_consumed(w, output, subtask, is_pointwise, earlier);
}

typedef void visit_output(struct model_world *w, uint32_t attempt, bool is_consumed,
                          uint32_t *released);

// Visits each separately released output of each finished subtask.
static void visit_outputs(struct model_world *w, uint32_t since, visit_output *visit)
{
    for (uint32_t e = 0; e < w->n_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[e];
        uint32_t *released = w->shuffle.released[e];
        bool consumed = false;

        for (uint32_t i = 0; released != NULL && i < w->stages[edge->producer].parallelism; i++) {
            uint32_t attempt = finished_attempt(w, edge->producer, i);

            // All subtasks have the same readers otherwise.
            if (i == 0 || is_released_pointwise(w, e)) {
                consumed = is_consumed(w, e, i, is_released_pointwise(w, e),
                                       (struct masters){since, w->master.incarnation, since > 0});
            }
            if (attempt != MODEL_NONE) {
                visit(w, attempt, consumed, &released[i]);
            }
        }
    }
}

static void note_release(struct model_world *w, uint32_t attempt, bool consumed, uint32_t *released)
{
    (void)w;
    if (consumed) {
        *released = attempt + 1;
    }
}

void shuffle_master_dies(struct model_world *w)
{
    // Flink's release strategy never learns of recovered readers.
    bool counts_recovered = w->config->options.policy[RECOUP_POLICY_RELEASE_RECOVERED] != 0;

    if ((w->master.running || w->master.terminating) && w->master.job != NULL) {
        visit_outputs(w, counts_recovered ? 0 : w->master.incarnation, note_release);
    }
}

bool shuffle_has_output(const struct model_world *w, uint32_t edge, uint32_t attempt)
{
    const uint32_t *released = w->shuffle.released[w->shuffle.outputs[edge]];
    const uint32_t subtask =
        world_attempt(w, attempt)->gid - w->stages[w->edges[edge].producer].gid_first;

    return released == NULL || released[subtask] != attempt + 1;
}

// The TaskManager still reports the other outputs of a producer that lacks one.
static void report_others(struct model_world *w, uint32_t attempt, bool consumed,
                          uint32_t *released)
{
    if (!consumed && *released == attempt + 1 &&
        world_attempt(w, attempt)->partition == MODEL_PARTITION_HELD) {
        unrestored_partition_arrives(w, attempt);
    }
}

// Flink reruns the producer of a missing output, which discards its other outputs too.
static void drop_if_needed(struct model_world *w, uint32_t attempt, bool consumed,
                           uint32_t *released)
{
    if (!consumed && *released == attempt + 1) {
        worker_release(w, attempt, (struct model_diagnosis){0});
        *released = 0;
    }
}

void shuffle_before_report(struct model_world *w)
{
    // Only the wait knows what is needed, because the replay ends with the coordinators' resets.
    if (w->shuffle.reported_to != w->master.incarnation && w->master.job != NULL &&
        recoup_phase(w->master.job) == RECOUP_PHASE_WAITING) {
        visit_outputs(w, 0, report_others);
        visit_outputs(w, 0, drop_if_needed);
    }
    w->shuffle.reported_to = w->master.incarnation;
}
