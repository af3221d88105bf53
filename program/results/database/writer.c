// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/database/writer.h"

#include <string.h>

#include "models/version.h"
#include "results/database/parts.h"
#include "results/database/query.h"
#include "results/database/source_digest.h"

#define RUN_SCHEMA 1

static void run_insert_sql(struct results_text *sql)
{
    results_text_add(sql, "INSERT INTO run(run_key, point_id, replication, seed, state,"
                          " fingerprint, schema, recoup, model, source_digest, scenario, profile,"
                          " invariants, expectations_met, findings_total");
    for (int layer = 1; layer <= 6; layer++) {
        results_text_format(sql, ", fingerprint_layers_F%d", layer);
    }
    for (uint32_t i = 0; i < RESULTS_COLUMN_COUNT; i++) {
        results_text_format(sql, ", %s", results_column(i)->name);
    }
    results_text_add(sql, ", job_cause_name, job_cause_event, job_cause_at_ns) VALUES(?");
    results_text_repeat(sql, ", ?", 14 + 6 + RESULTS_COLUMN_COUNT + 3);
    results_text_add(sql, ")");
}

int results_writer_init(struct results_writer *writer, struct results_database *database,
                        const char *version)
{
    struct results_text sql;

    memset(writer, 0, sizeof(*writer));
    writer->database = database;
    writer->version = version;
    results_text_init(&sql);
    run_insert_sql(&sql);
    writer->run = RESULTS_PREPARE(database, results_text_string(&sql));
    results_text_release(&sql);
    _Static_assert(MODEL_PHASE_COUNT == 7, "the statement has a parameter for every phase");
    writer->lost = RESULTS_PREPARE(database, "INSERT INTO lost_work VALUES(?, ?, ?, ?, ?)");
    writer->failover = RESULTS_PREPARE(
        database, "INSERT INTO failover VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?,"
                  " ?)");
    writer->finding =
        RESULTS_PREPARE(database, "INSERT INTO finding VALUES(?, ?, ?, ?, ?, ?, ?, ?)");
    writer->fault = RESULTS_PREPARE(database, "INSERT INTO fault VALUES(?, ?, ?, ?, ?, ?)");
    writer->execution =
        RESULTS_PREPARE(database, "INSERT INTO execution VALUES(?, ?, ?, ?, ?, ?, ?)");
    writer->build = results_database_build(database);
    return database->code;
}

static void bind_run(struct results_statement *s, const char *version,
                     const struct results_record_facts *facts, const struct results_place *place)
{
    RESULTS_BIND(s, place->run_key, place->point, place->replication, place->seed,
                 model_job_state_name((enum model_job_state)facts->state));
    results_statement_hex(s, facts->fingerprint, sizeof(facts->fingerprint));
    RESULTS_BIND(s, RUN_SCHEMA, version, MODEL_VERSION, results_source_digest(), facts->scenario,
                 facts->profile, facts->invariants_on, facts->expectations_met,
                 facts->findings_total);
    for (uint32_t i = 0; i < 6; i++) {
        results_statement_hex(s, facts->layers[i], sizeof(facts->layers[i]));
    }
    for (uint32_t i = 0; i < RESULTS_COLUMN_COUNT; i++) {
        RESULTS_BIND(s, results_optional(!facts->values[i].null, facts->values[i].value));
    }
    RESULTS_BIND(
        s, model_root_cause_name(facts->diagnosis.root),
        model_incident_name(facts->diagnosis.incident),
        results_optional(facts->diagnosis.incident != MODEL_INCIDENT_NONE, facts->diagnosis.at_ns));
}

static void add_lost_work(struct results_statement *s, const struct results_record *record,
                          int64_t id)
{
    for (uint32_t i = 0; i < record->facts.n_lost; i++) {
        const struct results_record_lost *lost = &record->lost[i];

        RESULTS_EXECUTE(s, id, lost->stage, model_cause_name((enum model_cause)lost->cause),
                        lost->ns, lost->attempts);
    }
}

static void add_failovers(struct results_statement *s, const struct results_record *record,
                          int64_t id)
{
    for (uint32_t i = 0; i < record->facts.n_failovers; i++) {
        const struct model_failover *f = &record->failovers[i];

        RESULTS_BIND(s, id, i, f->at_ns, f->outage_ns);
        for (uint32_t p = 0; p < MODEL_PHASE_COUNT; p++) {
            RESULTS_BIND(s, f->phase_ns[p]);
        }
        RESULTS_EXECUTE(s, model_failover_result_name(f->result), f->events_replayed,
                        f->finished_recovered, f->finished_forgotten);
    }
}

static void add_findings(struct results_statement *s, const struct results_record *record,
                         int64_t id)
{
    for (uint32_t i = 0; i < record->facts.n_findings; i++) {
        const struct results_record_finding *f = &record->findings[i];

        RESULTS_EXECUTE(s, id, i, f->invariant, f->hazard[0] != '\0' ? f->hazard : NULL, f->at_ns,
                        f->event, f->message, model_root_cause_name(f->root));
    }
}

static void add_faults(struct results_statement *s, const struct results_record *record, int64_t id)
{
    for (uint32_t i = 0; i < record->facts.n_faults; i++) {
        const struct results_record_fault *f = &record->faults[i];

        RESULTS_EXECUTE(s, id, i, f->name, f->injections,
                        results_optional(f->injections > 0, f->at_ns),
                        results_optional(f->is_storage, (int64_t)f->operations));
    }
}

static void add_execution(struct results_writer *writer, const struct results_record *record,
                          const struct results_execution *execution, int64_t id)
{
    struct results_statement *s = &writer->execution;

    RESULTS_EXECUTE(s, id, writer->build, execution->started_at, execution->wall_ns,
                    execution->process, record->facts.memory_bytes,
                    record->facts.system_allocations);
}

int results_writer_add(struct results_writer *writer, const struct results_record *record,
                       const struct results_place *place, const struct results_execution *execution)
{
    bind_run(&writer->run, writer->version, &record->facts, place);
    results_statement_execute(&writer->run);
    int64_t id = sqlite3_last_insert_rowid(writer->database->connection);
    add_lost_work(&writer->lost, record, id);
    add_failovers(&writer->failover, record, id);
    add_findings(&writer->finding, record, id);
    add_faults(&writer->fault, record, id);
    add_execution(writer, record, execution, id);
    return writer->database->code;
}

int results_writer_release(struct results_writer *writer)
{
    struct results_statement *const all[] = {&writer->run,     &writer->lost,  &writer->failover,
                                             &writer->finding, &writer->fault, &writer->execution};
    int first = SQLITE_OK;

    for (size_t i = 0; i < sizeof(all) / sizeof(all[0]); i++) {
        int code = results_statement_release(all[i]);

        first = first == SQLITE_OK ? code : first;
    }
    return first;
}
