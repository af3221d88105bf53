// SPDX-License-Identifier: GPL-3.0-or-later
//
// The URLs that users give: paths of Flink's REST API and addresses of its web UI.
#ifndef RECOUP_IMPORT_REST_ADDRESS_H
#define RECOUP_IMPORT_REST_ADDRESS_H

#include <stdbool.h>

#define REST_BASE_SIZE 1024u
#define REST_ID_DIGITS 32u

struct rest_address {
    char base[REST_BASE_SIZE];    // of the REST API, with any prefix and without a final slash
    char job[REST_ID_DIGITS + 1]; // "": the URL names no job
};

// Parses a URL that starts with http:// or https://. Returns NULL, or what is wrong and how to fix
// it. An invalid URL may contain credentials and must not be shown.
const char *rest_address_parse(struct rest_address *address, const char *url);
// Whether requests to the `base` of an address are encrypted, or stay on this machine.
bool rest_is_confidential(const char *base);
// Whether a text is the ID of a job or vertex, as Flink writes it.
bool rest_is_id(const char *text);

#endif
