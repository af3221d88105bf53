// SPDX-License-Identifier: GPL-3.0-or-later
//
// What kind of edge Flink has between two stages.
#ifndef RECOUP_MODELS_MASTER_EDGES_H
#define RECOUP_MODELS_MASTER_EDGES_H

#include "models/config.h"

// Whether Flink decides the parallelism of both stages together. A FileSink's committer always has
// a forward input, whether or not the scenario says so.
static inline bool model_is_forward_edge(const struct model_stage *producer,
                                         const struct model_stage *consumer,
                                         const struct model_input *input)
{
    // Another pointwise input of that stage is a rescaling one.
    bool is_rescaled = consumer->n_inputs > 1 && producer->recorded_parallelism != 0 &&
                       producer->recorded_parallelism != consumer->recorded_parallelism;
    return (input->exchange == RECOUP_POINTWISE || input->is_also_pointwise) && !is_rescaled &&
           producer->is_auto && consumer->is_auto &&
           (consumer->is_forward || consumer->commits || consumer->is_idle_committer);
}

// How stages whose parallelism Flink decides share an output.
enum model_sharing {
    MODEL_SHARING_NONE,
    MODEL_SHARING_EVEN,   // their parallelisms differ only if the log has the start of just one
    MODEL_SHARING_UNEVEN, // they may get different ones
};

// The last of these that applies to some output of the job.
enum model_sharing model_find_sharing(const struct model_config *config);

#endif
