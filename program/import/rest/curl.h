// SPDX-License-Identifier: GPL-3.0-or-later
//
// GET requests by the program curl. It follows no redirect, uses no proxy and reads no .curlrc, so
// only the given host receives requests and credentials.
#ifndef RECOUP_IMPORT_REST_CURL_H
#define RECOUP_IMPORT_REST_CURL_H

#include <sys/types.h>

#include "util/text.h"

enum rest_status {
    REST_OK,
    REST_ABSENT,     // 404
    REST_UNSUITABLE, // the job is no batch job, or has not ended
    REST_REFUSED,    // the user has to change the URL or the credentials
    REST_FAILED      // the network, the server or this machine failed
};

struct rest_client {             // everything is borrowed
    const char *token;           // sent as a bearer token; may be NULL
    const char *netrc_file;      // NULL: ~/.netrc, if it exists
    const char *ca_file;         // NULL: the system's certificates
    int64_t timeout_ns;          // of each request
    struct util_text *errors;    // receives one line for each failure
    // Starts a program with `streams` as its descriptors 0 to 2. Returns 0 or an errno value.
    int (*spawn)(pid_t *child, char *const argv[], const int streams[3]);
};

struct rest_answer {
    const char *path; // below the base; set by the caller
    const char *body; // terminated
    size_t size;
};

// Requests the paths of `n` answers in order, on one connection. Their bodies point into `buffer`,
// which must be empty, and together have at most `limit_bytes`. Every status but REST_OK and
// REST_ABSENT comes with a message.
enum rest_status rest_get(const struct rest_client *client, const char *base,
                          struct rest_answer *answers, uint32_t n, size_t limit_bytes,
                          struct util_text *buffer);

// Appends "BASEPATH: message" to the client's errors, and returns `status`.
enum rest_status rest_complain(const struct rest_client *client, enum rest_status status,
                               const char *base, const char *path, const char *format, ...)
    __attribute__((format(printf, 5, 6)));

#endif
