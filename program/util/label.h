// SPDX-License-Identifier: GPL-3.0-or-later
//
// Labels of points, "min-pause=30s, store=s3": the one short form in which people see the values of
// a sweep. What a machine reads (--set, a configuration, SQL) has the value itself, "30 s".
#ifndef RECOUP_UTIL_LABEL_H
#define RECOUP_UTIL_LABEL_H

#include <stddef.h>

// Where the value of the axis `name` stands in `label`, and its size in bytes. NULL where the label
// does not tell it in full; `*size` is as it was then.
const char *util_label_value(const char *label, const char *name, size_t *size);

// The label of a point that has none, by the command that makes its runs: its file,
// "jobs/etl.yaml"; "" where the command is not known.
const char *util_label_of_command(const char *command);

#endif
