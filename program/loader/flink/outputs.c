// SPDX-License-Identifier: GPL-3.0-or-later
//
// The places at which a recovery can lose a job's rows: forward edges and overwriting publications.
#include "loader/flink/tables.h"
#include "models/master/edges.h"

#define DEFAULT_MAX_PARALLELISM 128u

static uint32_t max_parallelism_of(const struct model_config *config,
                                   const struct model_stage *stage)
{
    if (stage->max_parallelism != 0) {
        return stage->max_parallelism;
    }
    // A record above the configured maximum shows that the job has another one.
    return stage->recorded_parallelism > config->auto_parallelism.max
               ? DEFAULT_MAX_PARALLELISM
               : config->auto_parallelism.max;
}

static void check_max_parallelism(struct scenario_loader *loader, const struct scenario_node *map,
                                  const struct model_stage *stage)
{
    const struct scenario_node *given = scenario_node_find(map, "max-parallelism");
    if (stage->max_parallelism == 0) {
        return;
    }
    if (stage->max_parallelism < stage->recorded_parallelism) {
        scenario_error(loader, given->place,
                       "max-parallelism is below recorded-parallelism; set it to at least %u",
                       (unsigned)stage->recorded_parallelism);
    } else if (!stage->is_forward && !stage->commits && !stage->is_idle_committer) {
        scenario_warning(loader, given->key_place,
                         "max-parallelism has no effect here; set it on the stage with 'forward'");
    }
}

static void bind_overwrite(struct scenario_loader *loader, const struct scenario_node *job)
{
    struct model_config *config = &loader->draft.config;
    const struct scenario_node *stated = scenario_node_find(job, "overwrite");
    const struct scenario_evidence shown = scenario_overwrite_evidence(loader, config->overwrites);
    config->knows_overwrites = stated != NULL;
    if (!scenario_merge_fact(loader, SCENARIO_FACT_OVERWRITE, stated, &shown) ||
        config_find_overwrite(&scenario_config_file(loader)->script) == NULL) {
        return;
    }
    // A stored scenario has no script, so it needs the key.
    struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
    note->source = "INSERT OVERWRITE in the SQL script";
    note->is_from_script = true;
    config->overwrites = config->knows_overwrites = true;
    loader->has_script_overwrite = true;
    scenario_record(loader, "job.overwrite", "true",
                    scenario_node_default(loader, "true", SCENARIO_DEFAULT, note));
}

// A sink is named at its last stage, but its writer is the one that adds the rows.
static void find_direct_writer(struct model_stage *stages, struct model_stage *stage)
{
    stage->is_idle_committer = stage->is_idle_committer && stage->n_inputs == 1 &&
                               stage->inputs[0].exchange == RECOUP_POINTWISE;
    if (stage->is_idle_committer && stage->writes_directly) {
        stage->writes_directly = false;
        stages[stage->inputs[0].stage].writes_directly = true;
    }
}

// A source starts with the job, but any other input can start after the forward producer.
static void find_late_inputs(const struct model_config *config, struct model_stage *stages,
                             struct model_stage *stage)
{
    bool has_forward = false;
    for (uint32_t k = 0; k < stage->n_inputs; k++) {
        const struct model_input *input = &stage->inputs[k];
        has_forward = has_forward || model_is_forward_edge(&stages[input->stage], stage, input);
    }
    for (uint32_t k = 0; has_forward && k < stage->n_inputs; k++) {
        const struct model_input *input = &stage->inputs[k];
        struct model_stage *producer = &stages[input->stage];
        if (input->exchange == RECOUP_ALL_TO_ALL && producer->n_inputs > 0 &&
            !model_is_forward_edge(producer, stage, input)) {
            producer->is_late_input = true;
            stage->late_input_max_parallelism = max_parallelism_of(config, stage);
        }
    }
}

// Without a patch number, a forward edge loses its rows, a shared output fails, and a sink commits.
static void follow_release(struct scenario_loader *loader, struct model_stage *stages)
{
    struct model_config *config = &loader->draft.config;
    const bool keeps_rows =
        config->forgets_forward_groups && loader->flink == FLINK_1_20 &&
        scenario_exposure_to(loader, &flink_spreads_forward_rows) == FLINK_UNAFFECTED;
    bool changes_runs = config->auto_parallelism.enabled && !loader->has_default_scheduler &&
                        model_find_sharing(config) != MODEL_SHARING_NONE;
    config->rejects_shared_outputs =
        changes_runs &&
        scenario_exposure_to(loader, &flink_rejects_shared_outputs) != FLINK_UNAFFECTED;
    config->assumes_latest_patch =
        scenario_exposure_to(loader, &flink_rejects_shared_outputs) == FLINK_PERHAPS_AFFECTED;
    for (struct model_stage *stage = stages; stage < stages + config->n_stages; stage++) {
        changes_runs = changes_runs || (keeps_rows && stage->forwards_rows) ||
                       stage->commit_lost_to == MODEL_ROOT_ICEBERG_EMPTY;
        stage->forwards_rows = stage->forwards_rows && !keeps_rows;
    }
    scenario_record_release(loader, changes_runs);
}

void scenario_describe_outputs(struct scenario_loader *loader, struct model_stage *stages)
{
    struct model_config *config = &loader->draft.config;
    const struct scenario_node *job = scenario_node_find(loader->root, "job");
    const struct scenario_node *item = scenario_node_find(job, "stages")->first;
    config->forgets_forward_groups =
        config->profile == RECOUP_PROFILE_FLINK_1_20 && loader->flink <= FLINK_1_20;
    bind_overwrite(loader, job);
    scenario_bind_resubmission(loader, stages);
    scenario_check_tables(loader);
    for (uint32_t i = 0; i < config->n_stages; i++, item = item->next) {
        struct model_stage *stage = &stages[i];
        check_max_parallelism(loader, item, stage);
        find_direct_writer(stages, stage);
        find_late_inputs(config, stages, stage);
        // A stage without a sink writes the table, unless a consumer turns up.
        stage->is_published = stage->is_published || (!stage->has_known_sink && !stage->commits);
        for (uint32_t k = 0; k < stage->n_inputs; k++) {
            struct model_stage *producer = &stages[stage->inputs[k].stage];
            producer->is_published = producer->is_published && producer->has_known_sink;
            if (producer->separate_outputs && stage->inputs[k].output != 0) {
                scenario_warning(loader, scenario_node_find(item, "inputs")->key_place,
                                 "output has no effect, because '%s' has separate-outputs",
                                 producer->name);
            }
            if (model_is_forward_edge(producer, stage, &stage->inputs[k])) {
                producer->forward_max_parallelism = max_parallelism_of(config, stage);
                producer->forwards_rows = producer->forwards_rows || !stage->is_idle_committer;
            }
        }
    }
    scenario_find_writers(stages, config->n_stages);
    scenario_bind_speculation(loader, stages);
    follow_release(loader, stages);
}
