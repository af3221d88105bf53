// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which consumers of a vertex share an output. In Flink, they must read the same operator and side
// output, with equal partitioners, parallelism and maximum parallelism. A plan shows only the
// partitioner's name, so the recorded bytes decide the rest: a shared output is written once.
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "import/flink_setup.h"
#include "import/read.h"
#include "util/allocate.h"

#define SIZE_TOLERANCE 0.1 // the readers of one output count different numbers of control events

struct vertex {
    const char *name;
    const json_t *inputs;
    double read_bytes, written_bytes;
    uint32_t n_readers; // counting each of a vertex's inputs
};

struct reader { // of one producer
    struct import_edge *edge;
    const char *strategy;
    uint32_t planned_parallelism; // 0: decided at run time
    uint32_t max_parallelism;
    double bytes;   // of its output; 0: unknown
    uint32_t first; // the first reader whose output it could share
};

static uint32_t stage_of(const struct import_job *job, const json_t *object)
{
    return import_job_find_stage(job, import_string(object, "id"));
}

static void read_vertices(const struct import_job *job, const json_t *document,
                          struct vertex *vertices)
{
    const json_t *listed = json_object_get(document, "vertices");
    const json_t *nodes = json_object_get(json_object_get(document, "plan"), "nodes");
    for (size_t i = 0; i < json_array_size(listed); i++) {
        const json_t *object = json_array_get(listed, i);
        const json_t *metrics = json_object_get(object, "metrics");
        struct vertex *vertex = &vertices[stage_of(job, object)];
        vertex->name = import_string(object, "name");
        vertex->read_bytes = (double)import_integer(metrics, "read-bytes", 0);
        vertex->written_bytes = (double)import_integer(metrics, "write-bytes", 0);
    }
    for (size_t i = 0; i < json_array_size(nodes); i++) {
        const json_t *inputs = json_object_get(json_array_get(nodes, i), "inputs");
        uint32_t to = stage_of(job, json_array_get(nodes, i));
        for (size_t k = 0; to != UINT32_MAX && k < json_array_size(inputs); k++) {
            uint32_t from = stage_of(job, json_array_get(inputs, k));
            vertices[to].inputs = inputs;
            if (from != UINT32_MAX) {
                vertices[from].n_readers++;
            }
        }
    }
}

// Its bytes are what the consumer has read, less its other inputs. Those are known only if their
// producers write nothing else.
static struct reader describe_reader(const struct import_job *job, const struct vertex *vertices,
                                     struct import_edge *edge)
{
    const struct import_stage *consumer = &job->stages[edge->to];
    const json_t *inputs = vertices[edge->to].inputs;
    struct reader reader = {.edge = edge,
                            .strategy = "",
                            .planned_parallelism = consumer->is_auto ? 0 : consumer->parallelism,
                            .max_parallelism = consumer->max_parallelism};
    double bytes = vertices[edge->to].read_bytes, own_copies = 0;
    for (size_t i = 0; i < json_array_size(inputs); i++) {
        const char *strategy = import_string(json_array_get(inputs, i), "ship_strategy");
        uint32_t from = stage_of(job, json_array_get(inputs, i));
        double copies = strcmp(strategy, "BROADCAST") == 0 ? consumer->parallelism : 1;
        if (from == edge->from && own_copies < 1) {
            reader.strategy = strategy;
            own_copies = copies;
        } else if (from != UINT32_MAX && vertices[from].n_readers == 1) {
            bytes -= copies * vertices[from].written_bytes;
        } else {
            bytes = 0;
        }
    }
    reader.bytes = bytes > 0 && own_copies > 0 ? bytes / own_copies : 0;
    return reader;
}

static bool could_share(const struct reader *a, const struct reader *b)
{
    bool sizes_differ = a->bytes > 0 && b->bytes > 0 &&
                        fabs(a->bytes - b->bytes) > SIZE_TOLERANCE * fmax(a->bytes, b->bytes);
    return strcmp(a->strategy, b->strategy) == 0 &&
           a->planned_parallelism == b->planned_parallelism &&
           a->max_parallelism == b->max_parallelism && !sizes_differ;
}

// Whether the readers that could share an output do so.
static bool do_share(const struct vertex *producer, const struct reader *readers, uint32_t n)
{
    double shared_bytes = 0, separate_bytes = 0;
    bool is_known = producer->written_bytes > 0 && producer->n_readers == n;
    for (uint32_t i = 0; i < n; i++) {
        double bytes = readers[readers[i].first].bytes;
        is_known = is_known && bytes > 0;
        shared_bytes += readers[i].first == i ? bytes : 0;
        separate_bytes += bytes;
    }
    if (is_known) {
        return producer->written_bytes < (shared_bytes + separate_bytes) / 2;
    }
    // A chain that branches has a name such as "Source -> (Calc, Calc)".
    return producer->name == NULL || strstr(producer->name, "-> (") == NULL;
}

static void number_outputs(const struct vertex *producer, struct reader *readers, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        uint32_t first = 0;
        while (first < i &&
               (readers[first].first != first || !could_share(&readers[first], &readers[i]))) {
            first++;
        }
        readers[i].first = first;
        readers[first].bytes = fmax(readers[first].bytes, readers[i].bytes);
    }
    bool is_shared = do_share(producer, readers, n);
    for (uint32_t i = 0, n_outputs = 0; i < n; i++) {
        readers[i].edge->output = is_shared && readers[i].first != i
                                      ? readers[readers[i].first].edge->output
                                      : n_outputs++;
    }
}

void import_flink_find_outputs(struct import_job *job, const json_t *document)
{
    struct vertex *vertices = util_calloc(job->n_stages + 1, sizeof *vertices);
    struct reader *readers = util_calloc(job->n_edges + 1, sizeof *readers);
    read_vertices(job, document, vertices);
    for (uint32_t stage = 0; stage < job->n_stages; stage++) {
        uint32_t n = 0;
        for (uint32_t e = 0; vertices[stage].n_readers > 1 && e < job->n_edges; e++) {
            if (job->edges[e].from == stage) {
                readers[n++] = describe_reader(job, vertices, &job->edges[e]);
            }
        }
        number_outputs(&vertices[stage], readers, n);
    }
    free(readers);
    free(vertices);
}
