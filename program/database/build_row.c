// SPDX-License-Identifier: GPL-3.0-or-later
//
// The program that made a run, as a row of table `build`.
#include <gsl/gsl_version.h>
#include <stdio.h>
#include <xxhash.h>

#include "database/identity.h"
#include "database/parts.h"
#include "database/query.h"
#include "database/source_digest.h"

#if defined(__clang__)
#define BUILD_COMPILER "clang " __clang_version__
#elif defined(__GNUC__)
#define BUILD_COMPILER "gcc " __VERSION__
#else
#define BUILD_COMPILER "other"
#endif

#if defined(__x86_64__)
#define BUILD_TARGET "x86_64"
#elif defined(__aarch64__)
#define BUILD_TARGET "aarch64"
#elif defined(__riscv)
#define BUILD_TARGET "riscv"
#else
#define BUILD_TARGET "other"
#endif

#if defined(__OPTIMIZE__)
#define BUILD_OPTIMIZED "1"
#else
#define BUILD_OPTIMIZED "0"
#endif

#ifndef RECOUP_VERSION
#error "RECOUP_VERSION is defined by the build"
#endif

int64_t database_build(struct database *database)
{
    char hash[24];
    const char *const parts[] = {RECOUP_VERSION,  BUILD_COMPILER,          BUILD_TARGET,
                                 BUILD_OPTIMIZED, sqlite3_libversion(),    hash,
                                 gsl_version,     database_source_digest()};
    const size_t n_parts = sizeof(parts) / sizeof(parts[0]);
    char key[DATABASE_KEY_SIZE];

    (void)snprintf(hash, sizeof(hash), "%u", XXH_versionNumber());
    database_key(parts, n_parts, key);
    struct database_statement s =
        DATABASE_PREPARE(database,
                         "INSERT INTO build(build_key, recoup, compiler, target, optimized,"
                         " sqlite, xxhash, gsl, source_digest) VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?)"
                         " ON CONFLICT DO NOTHING",
                         key);
    for (size_t i = 0; i < n_parts; i++) {
        DATABASE_BIND(&s, parts[i]);
    }
    database_statement_execute(&s);
    database_statement_release(&s);
    return DATABASE_QUERY(database, "SELECT id FROM build WHERE build_key = ?", key);
}
