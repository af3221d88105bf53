// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/store/graph.h"

#include <stdlib.h>
#include <string.h>

#include "util/allocate.h"

static void allocate(struct store_graph *g, size_t stages, size_t edges, size_t coordinators)
{
    memset(g, 0, sizeof *g);
    g->stages = util_calloc(stages + 1, sizeof *g->stages);
    g->edges = util_calloc(edges + 1, sizeof *g->edges);
    g->coordinators = util_calloc(coordinators + 1, sizeof *g->coordinators);
    g->graph.stages = g->stages;
    g->graph.edges = g->edges;
    g->graph.coordinators = g->coordinators;
}

static bool has_coordinator(const struct model_stage *stage)
{
    return stage->coordinator.present || stage->source.present;
}

static void add_stage(struct store_graph *g, const struct model_config *config, uint32_t i)
{
    const struct model_stage *stage = &config->stages[i];
    const struct model_auto_parallelism *rule = &config->auto_parallelism;
    uint32_t most =
        rule->default_source_parallelism > rule->max ? rule->default_source_parallelism : rule->max;

    most = stage->recorded_parallelism > most ? stage->recorded_parallelism : most;
    g->stages[i].parallelism = stage->parallelism;
    g->stages[i].parallelism_max = most > 0 ? most : 1;
    for (uint32_t k = 0; k < stage->n_inputs; k++) {
        g->edges[g->graph.n_edges++] =
            (struct recoup_edge_spec){stage->inputs[k].stage, i, stage->inputs[k].exchange};
    }
    if (has_coordinator(stage)) {
        g->coordinators[g->graph.n_coordinators++] =
            (struct recoup_coordinator_spec){i, stage->coordinator.batch_snapshot};
    }
}

void store_graph_config(struct store_graph *graph, const struct model_config *config)
{
    size_t edges = 0;

    for (uint32_t i = 0; i < config->n_stages; i++) {
        edges += config->stages[i].n_inputs;
    }
    allocate(graph, config->n_stages, edges,
             (size_t)config->n_stages * (1 + config->engine.extra_coordinators));
    graph->graph.n_stages = config->n_stages;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        add_stage(graph, config, i);
    }
    // As in the simulation, the extra coordinators come last.
    for (uint32_t i = 0; i < config->n_stages; i++) {
        for (uint32_t k = 1; k < model_snapshot_coordinators(config, i); k++) {
            graph->coordinators[graph->graph.n_coordinators++] =
                (struct recoup_coordinator_spec){i, true};
        }
    }
}

void store_graph_infer(struct store_graph *graph, const uint32_t *parallelism, uint32_t n_stages,
                       uint32_t n_coordinators)
{
    uint32_t stages = n_stages > n_coordinators ? n_stages : n_coordinators;

    stages = stages == 0 ? 1 : stages;
    allocate(graph, stages, 0, n_coordinators);
    graph->inferred = true;
    graph->graph.n_stages = stages;
    graph->graph.n_coordinators = n_coordinators;
    for (uint32_t i = 0; i < stages; i++) {
        graph->stages[i].parallelism = i < n_stages ? parallelism[i] : 0;
        graph->stages[i].parallelism_max = RECOUP_PARALLELISM_MAX;
    }
    for (uint32_t i = 0; i < n_coordinators; i++) {
        graph->coordinators[i] = (struct recoup_coordinator_spec){i, true};
    }
}

void store_graph_release(struct store_graph *graph)
{
    free(graph->stages);
    free(graph->edges);
    free(graph->coordinators);
    memset(graph, 0, sizeof *graph);
}
