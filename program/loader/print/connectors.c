// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table of connectors, for `recoup list connectors` and the manual.
#include "config/connectors.h"

#include "loader/print/print.h"
#include "util/json.h"
#include "util/table.h"

static const char *const sources[] = {[SCENARIO_SOURCE_UNKNOWN] = "unknown",
                                      [SCENARIO_SOURCE_NONE] = "no source",
                                      [SCENARIO_SOURCE_FAILS_JOB] = "restarts the job",
                                      [SCENARIO_SOURCE_UNPRUNED] = "loses pruning",
                                      [SCENARIO_SOURCE_SNAPSHOTS] = "resumes",
                                      [SCENARIO_SOURCE_RESTARTS] = "restarts",
                                      [SCENARIO_SOURCE_INPUT_FORMAT] = "duplicates rows"};
static const char *const commits[] = {[SCENARIO_COMMIT_NONE] = NULL,
                                      [SCENARIO_COMMIT_UNKNOWN] = "unknown",
                                      [SCENARIO_COMMIT_SAFE] = "safe",
                                      [SCENARIO_COMMIT_BY_JOB_ID] = "safe",
                                      [SCENARIO_COMMIT_BY_SUBMISSION] = "safe",
                                      [SCENARIO_COMMIT_REPLACES] = "no duplicates",
                                      [SCENARIO_COMMIT_COLLECTS] = "duplicates rows",
                                      [SCENARIO_COMMIT_APPENDS] = "duplicates rows",
                                      [SCENARIO_COMMIT_DIRECT] = "duplicates rows",
                                      [SCENARIO_COMMIT_DUPLICATES] = "duplicates rows"};
// The known issue by which a recovery loses the sink's rows.
static const char *const losses[] = {[SCENARIO_WRITER_UNKNOWN] = NULL,
                                     [SCENARIO_WRITER_FORWARDS] = "FORWARD-EDGE",
                                     [SCENARIO_WRITER_PUBLISHED] = "OVERWRITE",
                                     [SCENARIO_WRITER_EXPIRED] = "ICEBERG-OVERWRITE",
                                     [SCENARIO_WRITER_DELETED] = "OUTPUT-FORMAT"};

static const char *basis(bool is_known, bool is_run)
{
    return !is_known ? "" : is_run ? " (run)" : " (read)";
}

static const char *source_basis(const struct scenario_connector *connector)
{
    return basis(connector->source > SCENARIO_SOURCE_NONE, connector->is_source_run);
}

static const char *commit_basis(const struct scenario_connector *connector)
{
    return basis(connector->commit > SCENARIO_COMMIT_UNKNOWN, connector->is_commit_run);
}

static const char *commit_word(const struct scenario_connector *connector)
{
    if (connector->writer == SCENARIO_WRITER_PUBLISHED) {
        return "can duplicate"; // only after a crash during the publication
    }
    if (losses[connector->writer] != NULL && connector->commit == SCENARIO_COMMIT_SAFE) {
        return "no duplicates"; // it can lose rows, so "safe" would mislead
    }
    return commits[connector->commit] != NULL ? commits[connector->commit] : "no sink";
}

static const char *loss_rule(const struct scenario_connector *connector)
{
    return connector->loses_commit_rule != NULL ? connector->loses_commit_rule
                                                : losses[connector->writer];
}

static const char *loss_word(const struct scenario_connector *connector)
{
    if (connector->commit == SCENARIO_COMMIT_NONE) {
        return "no sink";
    }
    if (loss_rule(connector) != NULL) {
        return loss_rule(connector);
    }
    return connector->writer == SCENARIO_WRITER_KEPT ? "none seen" : "unknown";
}

static void print_text(struct util_text *text)
{
    struct util_table table;
    util_table_init(&table, "llll");
    util_table_add(&table, "Connector");
    util_table_add(&table, "Source after a recovery");
    util_table_add(&table, "Repeated commit");
    util_table_add(&table, "Missing rows");
    for (uint32_t i = 0; i < scenario_connectors_count(); i++) {
        const struct scenario_connector *connector = scenario_connectors_at(i);
        util_table_add(&table, connector->name);
        util_table_format(&table, "%s%s", sources[connector->source], source_basis(connector));
        util_table_format(&table, "%s%s", commit_word(connector), commit_basis(connector));
        util_table_add(&table, loss_word(connector));
    }
    util_table_finish(&table, 0, text);
    util_text_add(text,
                  "\nrun: seen on Flink. read: taken from the connector's source code.\n"
                  "The sink iceberg is Sink V2. The other two are SQL's default.\n"
                  "--format json has the modes that ran, the evidence and the sizes of splits.\n");
}

static void print_json(struct util_text *text)
{
    struct util_json json;
    util_json_init(&json, text);
    util_json_array(&json);
    for (uint32_t i = 0; i < scenario_connectors_count(); i++) {
        const struct scenario_connector *connector = scenario_connectors_at(i);
        util_json_object(&json);
        util_json_put_string(&json, "name", connector->name);
        util_json_put_bool(&json, "batch_snapshot",
                           connector->source == SCENARIO_SOURCE_SNAPSHOTS ||
                               connector->source == SCENARIO_SOURCE_FAILS_JOB);
        util_json_put_string(&json, "source", connector->source_evidence);
        if (connector->split_bytes != 0) {
            util_json_put_u64(&json, "split_state_bytes", connector->split_bytes);
        }
        util_json_put_string(&json, "recovery", sources[connector->source]);
        util_json_put_bool(&json, "recovery_run", connector->is_source_run);
        util_json_put_string(&json, "commit", commits[connector->commit]);
        util_json_put_bool(&json, "commit_run", connector->is_commit_run);
        util_json_put_string(&json, "commit_evidence", connector->commit_evidence);
        util_json_put_string(&json, "missing_rows", loss_rule(connector));
        util_json_put_bool(&json, "missing_rows_run", connector->is_writer_run);
        util_json_end_object(&json);
    }
    util_json_end_array(&json);
    util_text_char(text, '\n');
}

int scenario_list_connectors(FILE *out, enum scenario_format format)
{
    struct util_text text = {0};
    (format == SCENARIO_FORMAT_JSON ? print_json : print_text)(&text);
    bool is_written = fputs(util_text_string(&text), out) != EOF && fflush(out) == 0;
    util_text_release(&text);
    return is_written ? 0 : -1;
}

static void print_signs(const struct scenario_connector *connector, FILE *out)
{
    const struct {
        const char *label, *value;
    } signs[] = {
        {"SQL", connector->sql}, {"jar", connector->jar}, {"vertex", connector->committer}};
    const char *separator = "";
    for (size_t i = 0; i < sizeof(signs) / sizeof(signs[0]); i++) {
        if (signs[i].value != NULL) {
            fprintf(out, "%s%s `%s`", separator, signs[i].label, signs[i].value);
            separator = ", ";
        }
    }
    if (separator[0] == '\0') {
        fputs(connector->other_signs != NULL ? connector->other_signs : "only in a scenario", out);
    }
}

void scenario_connectors_print_markdown(FILE *out)
{
    fputs("\n## Connectors\n\n"
          "\"Run\" means seen on Flink, and \"read\" means taken from the connector's code. "
          "[Your job](../jobs.md#connectors) explains how they are recognized.\n\n"
          "| Name | Recognized by | Source after a recovery | Repeated commit | Missing rows |\n"
          "|---|---|---|---|---|\n",
          out);
    for (uint32_t i = 0; i < scenario_connectors_count(); i++) {
        const struct scenario_connector *connector = scenario_connectors_at(i);
        fprintf(out, "| `%s` | ", connector->name);
        print_signs(connector, out);
        fprintf(out, " | %s%s", sources[connector->source], source_basis(connector));
        if (connector->source_option != NULL) {
            fprintf(out, "; depends on `%s`", connector->source_option);
        }
        if (connector->input_format_versions != NULL) {
            fprintf(out, "; %s", connector->source_evidence);
        }
        fprintf(out, " | %s%s%s%s", commit_word(connector), commit_basis(connector),
                connector->commit_evidence != NULL ? ": " : "",
                connector->commit_evidence != NULL ? connector->commit_evidence : "");
        fprintf(out, " | %s%s |\n", loss_word(connector),
                basis(connector->writer != SCENARIO_WRITER_UNKNOWN, connector->is_writer_run));
    }
}
