// SPDX-License-Identifier: GPL-3.0-or-later
//
// The identity of a job: a digest of all that its verdict and its advice depend on. A stored result
// is current only while its job has the identity that was stored with it.
//
// The digest covers the resolved scenario without its seed, the text of every file that was read,
// every Flink option, and the comments that are in force today. It has no list of facts, so it also
// covers those that a later change teaches the loader. A value that may be a secret counts only by
// what the rules find in it.
#ifndef RECOUP_DATABASE_JOB_IDENTITY_H
#define RECOUP_DATABASE_JOB_IDENTITY_H

#include "database/database.h"
#include "loader/scenario.h"

// Computes the identity of a valid scenario. It does not depend on the working directory.
void database_job_identity(const struct scenario *scenario, char identity[DATABASE_KEY_SIZE]);

#endif
