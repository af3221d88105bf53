// SPDX-License-Identifier: GPL-3.0-or-later
//
// The result of a guard, such as `run`, `check`, `lint` or `sweep`. Screens, JSON, JUnit, TAP and
// the exit code all come from it, so they cannot disagree.
#ifndef RECOUP_UTIL_VERDICT_H
#define RECOUP_UTIL_VERDICT_H

// In rising order of severity. Zero is the result of no checks at all, which changes no other.
enum util_verdict { UTIL_PASS, UTIL_CANNOT_TELL, UTIL_FAIL };

// Returns the result of two checks together. A failure stands even if the other cannot tell.
static inline enum util_verdict util_verdict_worse(enum util_verdict a, enum util_verdict b)
{
    return a > b ? a : b;
}

// Returns the name for JSON: "pass", "fail" or "cannot-tell".
static inline const char *util_verdict_name(enum util_verdict verdict)
{
    return verdict == UTIL_PASS ? "pass" : verdict == UTIL_FAIL ? "fail" : "cannot-tell";
}

// Returns the exit code: 0 for a pass, 1 for a failure, and 4 if the guard cannot tell.
static inline int util_verdict_exit_code(enum util_verdict verdict)
{
    return verdict == UTIL_PASS ? 0 : verdict == UTIL_FAIL ? 1 : 4;
}

#endif
