// SPDX-License-Identifier: GPL-3.0-or-later
//
// The option table as text, JSON and Markdown (docs/reference/scenario.md).
#include <inttypes.h>
#include <string.h>

#include "loader/metrics.h"
#include "loader/print/print.h"
#include "loader/storage_profiles.h"

static bool has_rows(enum scenario_section section)
{
    for (uint32_t i = 0; i < scenario_options_count(); i++) {
        if (scenario_options_at(i)->section == section) {
            return true;
        }
    }
    return false;
}

// --- text ----------------------------------------------------------------------------------------

static void text_row(struct scenario_loader *loader, FILE *out, const char *key, const char *value,
                     const char *fallback, const char *doc)
{
    (void)loader;
    fprintf(out, "  %s: %s%s%s%s\n      %s\n", key, value, fallback[0] != '\0' ? " [" : "",
            fallback, fallback[0] != '\0' ? "]" : "", doc);
}

static void text_policies(struct scenario_loader *loader, FILE *out)
{
    fputs("\nconfig: policies of Recoup [flink-1.20 / hardened]\n", out);
    for (int p = 0; p < RECOUP_POLICY_COUNT; p++) {
        const struct recoup_policy_info *info = recoup_policy_info((enum recoup_policy)p);
        text_row(loader, out, scenario_print(&loader->memory, "recoup.%s", info->key),
                 scenario_policy_choices_text(loader, info),
                 scenario_print(&loader->memory, "%s / %s",
                                scenario_policy_value_text(loader, info, info->flink),
                                scenario_policy_value_text(loader, info, info->hardened)),
                 info->doc);
    }
    for (uint32_t i = 0; i < scenario_worker_policies_count(); i++) {
        struct scenario_worker_policy_text policy = scenario_worker_policy_text(i);
        text_row(loader, out, policy.key, policy.values,
                 scenario_print(&loader->memory, "%s / %s", policy.flink, policy.hardened),
                 policy.doc);
    }
}

static void text_body(struct scenario_loader *loader, FILE *out)
{
    for (int s = 0; s < SCENARIO_SECTION_COUNT; s++) {
        enum scenario_section section = (enum scenario_section)s;
        if (!has_rows(section)) {
            continue;
        }
        const char *path = scenario_section_path(section);
        fprintf(out, "%s%s%s%s\n", s == 0 ? "" : "\n", path, path[0] != '\0' ? ": " : "",
                scenario_section_title(section));
        for (uint32_t i = 0; i < scenario_options_count(); i++) {
            const struct scenario_option *row = scenario_options_at(i);
            if (row->section == section && (row->flags & SCENARIO_NO_EFFECT) == 0) {
                text_row(loader, out, row->key, scenario_row_value_text(loader, row),
                         (row->flags & SCENARIO_NOT_MODELLED) != 0 ? "not modelled"
                                                                  : scenario_row_default_text(row),
                         row->doc);
            }
        }
    }
    text_policies(loader, out);
}

int scenario_options_print_text(FILE *out)
{
    return scenario_print_with(out, text_body);
}

// --- JSON ----------------------------------------------------------------------------------------

static void json_field(FILE *out, const char *name, const char *value, const char *before)
{
    fprintf(out, "%s\"%s\":", before, name);
    scenario_print_json_text(out, value);
}

static void json_row(struct scenario_loader *loader, FILE *out, const struct scenario_option *row)
{
    const char *section = scenario_section_path(row->section);
    json_field(out, "path", scenario_key_path(loader, section, row->key), "{");
    json_field(out, "value", scenario_row_value_text(loader, row), ",");
    json_field(out, "default", row->fallback, ",");
    fprintf(out, ",\"required\":%s,\"preset\":%s,\"modelled\":%s",
            (row->flags & SCENARIO_REQUIRED) != 0 ? "true" : "false",
            (row->flags & SCENARIO_PRESET_ROW) != 0 ? "true" : "false",
            (row->flags & (SCENARIO_NOT_MODELLED | SCENARIO_NO_EFFECT)) != 0 ? "false" : "true");
    json_field(out, "doc", row->doc, ",");
    json_field(out, "source", row->source, ",");
    fputc('}', out);
}

static void json_policy(struct scenario_loader *loader, FILE *out, const char *key,
                        const char *value, const char *flink, const char *hardened,
                        const char *hazards, const char *doc)
{
    (void)loader;
    json_field(out, "path", key, "{");
    json_field(out, "value", value, ",");
    json_field(out, "flink-1.20", flink, ",");
    json_field(out, "hardened", hardened, ",");
    json_field(out, "hazards", hazards, ",");
    json_field(out, "doc", doc, ",");
    fputc('}', out);
}

static void json_body(struct scenario_loader *loader, FILE *out)
{
    fputs("{\"options\":[", out);
    for (uint32_t i = 0; i < scenario_options_count(); i++) {
        fputs(i == 0 ? "\n" : ",\n", out);
        json_row(loader, out, scenario_options_at(i));
    }
    fputs("],\n\"policies\":[", out);
    for (int p = 0; p < RECOUP_POLICY_COUNT; p++) {
        const struct recoup_policy_info *info = recoup_policy_info((enum recoup_policy)p);
        fputs(p == 0 ? "\n" : ",\n", out);
        json_policy(loader, out, scenario_print(&loader->memory, "config.recoup.%s", info->key),
                    scenario_policy_choices_text(loader, info),
                    scenario_policy_value_text(loader, info, info->flink),
                    scenario_policy_value_text(loader, info, info->hardened), info->hazards,
                    info->doc);
    }
    for (uint32_t i = 0; i < scenario_worker_policies_count(); i++) {
        struct scenario_worker_policy_text policy = scenario_worker_policy_text(i);
        fputs(",\n", out);
        json_policy(loader, out, scenario_key_path(loader, "config", policy.key), policy.values,
                    policy.flink, policy.hardened, policy.hazards, policy.doc);
    }
    fputs("]}\n", out);
}

int scenario_options_print_json(FILE *out)
{
    return scenario_print_with(out, json_body);
}

// --- Markdown ------------------------------------------------------------------------------------

static void cell(FILE *out, const char *text)
{
    fputs(" ", out);
    scenario_print_markdown_text(out, text);
    fputs(" |", out);
}

static void code_cell(FILE *out, const char *text)
{
    fprintf(out, text[0] != '\0' ? " `%s` |" : " |%s", text);
}

static const char *doc_of(struct scenario_loader *loader, const struct scenario_option *row)
{
    if (row->source == NULL || row->fallback == NULL || row->section == SCENARIO_SECTION_CONFIG) {
        return row->doc;
    }
    return scenario_print(&loader->memory, "%s Source: %s.", row->doc, row->source);
}

// "Fallback: a, b.", to follow the description of a Flink option.
static const char *names_of(struct scenario_loader *loader, const struct scenario_option *row)
{
    const struct scenario_flink_key *key =
        row->section == SCENARIO_SECTION_CONFIG ? scenario_flink_keys_find(row->key) : NULL;
    struct scenario_buffer text = {0};
    if (key != NULL && key->old != NULL) {
        scenario_buffer_print(&loader->memory, &text, " Fallback: ");
        for (const char *old = key->old; *old != '\0'; old++) {
            bool between = *old == '|';
            scenario_buffer_append(&loader->memory, &text, between ? ", " : old, between ? 2 : 1);
        }
        scenario_buffer_print(&loader->memory, &text, ".");
    }
    return text.text != NULL ? text.text : "";
}

static bool is_listed(const struct scenario_option *row, enum scenario_section section)
{
    return row->section == section &&
           (row->flags & (SCENARIO_NOT_MODELLED | SCENARIO_NO_EFFECT)) == 0;
}

// Such options share a row, as the storage operations do.
static bool differs_only_in_key(const struct scenario_option *a, const struct scenario_option *b)
{
    return a->section == b->section && a->type == b->type && a->flags == b->flags &&
           a->fallback == NULL && b->fallback == NULL && strcmp(a->doc, b->doc) == 0;
}

static void markdown_section(struct scenario_loader *loader, FILE *out,
                             enum scenario_section section)
{
    bool has_defaults = false;
    for (uint32_t i = 0; i < scenario_options_count(); i++) {
        const struct scenario_option *row = scenario_options_at(i);
        has_defaults =
            has_defaults || (is_listed(row, section) && scenario_row_default_text(row)[0] != '\0');
    }
    fprintf(out, "\n| key | value |%s meaning |\n|---|---|%s---|\n",
            has_defaults ? " default |" : "", has_defaults ? "---|" : "");
    for (uint32_t i = 0; i < scenario_options_count(); i++) {
        const struct scenario_option *row = scenario_options_at(i);
        if (!is_listed(row, section)) {
            continue;
        }
        fprintf(out, "| `%s`", row->key);
        while (i + 1 < scenario_options_count() &&
               differs_only_in_key(row, scenario_options_at(i + 1))) {
            fprintf(out, ", `%s`", scenario_options_at(++i)->key);
        }
        fputs(" |", out);
        cell(out, scenario_row_value_text(loader, row));
        if (has_defaults) {
            cell(out, scenario_row_default_text(row));
        }
        cell(out, scenario_print(&loader->memory, "%s%s", doc_of(loader, row),
                                 names_of(loader, row)));
        fputs("\n", out);
    }
}

static void markdown_not_modelled(FILE *out)
{
    const char *separator = "\n### Options that are not modelled\n\n"
                            "These options affect recovery, but are not simulated. A value other "
                            "than Flink's default gives a warning: ";
    for (uint32_t i = 0; i < scenario_options_count(); i++) {
        const struct scenario_option *row = scenario_options_at(i);
        if ((row->flags & SCENARIO_NOT_MODELLED) != 0) {
            fprintf(out, "%s`%s`", separator, row->key);
            separator = ", ";
        }
    }
    fputs(".\n", out);
}

static void markdown_sections(struct scenario_loader *loader, FILE *out)
{
    for (int s = 0; s < SCENARIO_SECTION_COUNT; s++) {
        enum scenario_section section = (enum scenario_section)s;
        const char *path = scenario_section_path(section);
        if (section == SCENARIO_SECTION_CONFIG) {
            continue;
        }
        if (path[0] != '\0') {
            fprintf(out, "\n## `%s`: %s\n", path, scenario_section_title(section));
        } else {
            fprintf(out, "\n## %s\n", scenario_section_title(section));
        }
        markdown_section(loader, out, section);
    }
}

static void markdown_config(struct scenario_loader *loader, FILE *out)
{
    fputs("\n## Flink options\n\n"
          "Write them under `config`, flat or nested. As in Flink, a bare number is in "
          "milliseconds or bytes. An unknown option is an error if Recoup models its prefix, and "
          "is otherwise ignored. The defaults are those of Flink 1.20.\n",
          out);
    markdown_section(loader, out, SCENARIO_SECTION_CONFIG);
    markdown_not_modelled(out);
}

static void markdown_policies(struct scenario_loader *loader, FILE *out)
{
    fputs("\n## Policies\n\n"
          "Each policy is one difference between Flink and `hardened`. `profile` sets them all, "
          "and `config` can override each. A policy takes one of its two values, or any duration "
          "for a timeout. The description refers to the hardened value.\n\n"
          "| key | flink-1.20 | hardened | meaning |\n"
          "|---|---|---|---|\n",
          out);
    for (int p = 0; p < RECOUP_POLICY_COUNT; p++) {
        const struct recoup_policy_info *info = recoup_policy_info((enum recoup_policy)p);
        fprintf(out, "| `recoup.%s` |", info->key);
        cell(out, scenario_policy_value_text(loader, info, info->flink));
        cell(out, scenario_policy_value_text(loader, info, info->hardened));
        cell(out, info->doc);
        fputs("\n", out);
    }
    for (uint32_t i = 0; i < scenario_worker_policies_count(); i++) {
        struct scenario_worker_policy_text policy = scenario_worker_policy_text(i);
        fputs("|", out);
        code_cell(out, policy.key);
        cell(out, policy.flink);
        cell(out, policy.hardened);
        cell(out, policy.doc);
        fputs("\n", out);
    }
}

static void markdown_laws(FILE *out)
{
    fputs("\n## Distributions\n\n"
          "A distribution is a constant (`12 s`) or one of these.\n\n"
          "| syntax | meaning |\n"
          "|---|---|\n",
          out);
    for (uint32_t i = 0; i < SCENARIO_LAW_SYNTAXES; i++) {
        const struct scenario_law_syntax *syntax = scenario_law_syntax_at(i);
        fprintf(out, "| `{%s: {%s: VALUE", syntax->name, syntax->a);
        if (syntax->b != NULL) {
            fprintf(out, ", %s: %s", syntax->b, syntax->b_is_number ? "NUMBER" : "VALUE");
        }
        fprintf(out, "}}` | %s |\n", syntax->doc);
    }
    fputs("| `{quantiles: [[0, VALUE], ..., [1, VALUE]]}` | linear between the points |\n"
          "| `{values: [VALUE, [COUNT, VALUE], ...]}` | a list; a pair repeats its value |\n"
          "| `{trace: FILE.csv, column: NAME, unit: UNIT}` | a list from a column; the unit comes "
          "from the cell, `unit` or the column's name (`run_ms`) |\n"
          "| `{mixture: [[WEIGHT, DISTRIBUTION], ...]}` | one of several distributions, with "
          "weights that add up to 1 |\n",
          out);
    fputs("\nA list is used in order. After its last value it starts again, except in `at`.\n\n"
          "| key | one value of a list per |\n|---|---|\n"
          "| A stage's keys, `cluster.deploy` | subtask of a stage |\n"
          "| `every`, `for` | fault; with `target: each`, TaskManagers take the intervals in turn "
          "|\n"
          "| `at` | fault; with `target: each`, TaskManager |\n"
          "| Keys of `master`, `ha.detect`, `estimates.busy-reply` | failover |\n"
          "| `cluster.restart`, `exit-notice`, `reconnect` | replacement, crash or registration of "
          "any TaskManager |\n"
          "| Keys of `storage`, `engine.snapshot-time` | operation |\n"
          "| `network.latency` | message to or from a TaskManager |\n"
          "| `scheduling-delay`, a mixture in `at` | run, so only the first is used, with a "
          "warning |\n",
          out);
}

static void markdown_body(struct scenario_loader *loader, FILE *out)
{
    fputs("# Scenario reference\n\n"
          "Generated by `recoup list options --format markdown`.\n\n"
          "Durations need a unit (`250 ms`, `1 min 30 s`; ns, us, ms, s, min, h, d, or Flink's "
          "names), and so do sizes (`64 mb`; b, kb, mb, gb, tb, in powers of 1024). Unknown, "
          "duplicate and empty keys are errors. A Flink option at the top level is treated as part "
          "of `config`.\n",
          out);
    markdown_sections(loader, out);
    markdown_laws(out);
    markdown_config(loader, out);
    markdown_policies(loader, out);
    scenario_connectors_print_markdown(out);
    scenario_facts_print_markdown(out);
    fputs("\n## Presets and storage types\n\n"
          "`recoup list presets` and `recoup list storage` show their values and sources. "
          "[Metrics](metrics.md) lists the names for `expect`.\n",
          out);
}

int scenario_options_print_markdown(FILE *out)
{
    return scenario_print_with(out, markdown_body);
}
