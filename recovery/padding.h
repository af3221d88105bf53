// SPDX-License-Identifier: Apache-2.0
//
// For simulations alone. Flink's records are a hundred times as long as this library's, since
// nearly all of them is Java's description of classes. So that buffers, flushes, files and prices
// of a simulated log come out as Flink's do, its records can be padded behind their bodies. Every
// reader skips padding; a real master never asks for it, and its log never has any.
//
// The host is given the length of padding and no bytes (struct recoup__padded). What it answers to
// a READ has all bytes in their places. A READ of more than limits.read_bytes stands for several
// that cover only padding: the answer's size counts, but its data, which is not NULL, is not read.
#ifndef RECOUP_RECOVERY_PADDING_H
#define RECOUP_RECOVERY_PADDING_H

#include "recovery/log/padding.h"

// Pads the log that the job will write; between recoup_create() and START. Does nothing while
// recovery is disabled. RECOUP_ENOMEM; RECOUP_EMISUSE after START.
[[nodiscard]] int recoup__job_pad(struct recoup_job *job, const struct recoup__padding *padding);

#endif
