// SPDX-License-Identifier: GPL-3.0-or-later
#include "loader/texts.h"

#include "loader/loader.h"

const char *scenario_own_text(const struct scenario *scenario)
{
    const struct scenario_loader *loader = scenario->memory;
    const struct scenario_file *file = loader->root->place.file;

    return file != NULL ? file->text : "";
}

const char *scenario_base_text(const struct scenario *scenario)
{
    const struct scenario_loader *loader = scenario->memory;
    const struct scenario_node *base = scenario_node_find(loader->root, "base");

    return base != NULL && base->named_file != NULL ? base->named_file->text : "";
}
