// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the page of `recoup play` calls: the simulator compiled to WebAssembly. The same function is
// there natively, so that a test can compare both.
#ifndef RECOUP_TOOLS_PLAY_MODULE_H
#define RECOUP_TOOLS_PLAY_MODULE_H

// Runs the scenario file at `path` with overrides, one "PATH=VALUE" a line, and returns one JSON
// object: {"errors": [...]}, or
//
//   {"result": what `recoup run --format json` prints, "stages": [names], "causes": [[name,
//    meaning]], "slots": slots a worker, "workers": n,
//    "attempts": [worker, slot, stage, subtask, number, lost, start_ns, duration_ns, copy, ...],
//    "masters": [incarnation, start_ns, duration_ns, ...], "phases": [[name, start_ns,
//    duration_ns]], "buffer": [at_ns, bytes, ...], "strikes": [[name, at_ns]],
//    "seeds": [as strings], "findings": [{"rule", "severity", "title", "message"}],
//    "diagnosis": the cause of a bad outcome in sentences, or ""}
//
// where `lost` is 0 for work that counts and else 1 plus the index of the cause. Without `lanes`
// only the first is there. To be given to recoup_play_free.
char *recoup_play(const char *path, const char *sets, int lanes);
void recoup_play_free(char *text);

#endif
