// SPDX-License-Identifier: GPL-3.0-or-later
//
// URLs in the place of jobs and configurations. They are fetched before a command starts, so a
// failed request leaves nothing behind, and commands read them from memory like files.
#ifndef RECOUP_CLI_INPUTS_URLS_H
#define RECOUP_CLI_INPUTS_URLS_H

#include "cli/command.h"
#include "import/rest/fetch.h"

#define CLI_URLS_HELP                                                                              \
    "Requests use curl, with a login from ~/.netrc or a bearer token from RECOUP_TOKEN. "          \
    "The token is sent only over https or to the loopback address. "                               \
    "RECOUP_CA_FILE names a PEM file of trusted certificates, and RECOUP_TIMEOUT limits each "     \
    "request (60 s)."

// Fetches each URL that is a job or a configuration into `arguments->held`, and replaces it with
// the name that it has there. Returns an exit code, after a message if that is not CLI_DONE.
int cli_urls_fetch(struct cli_arguments *arguments);

// Whether a word is no file and looks like an address with a login or a query, with or without a
// scheme. No message may quote it.
bool cli_urls_may_hold_secret(const char *word);

// Parses a URL and sets up a client from the environment. Returns an exit code in the same way.
int cli_urls_prepare(const char *url, struct rest_address *address, struct rest_client *client,
                     struct util_text *errors);
// Prints and releases the client's messages, and returns the exit code for a status.
int cli_urls_conclude(const struct rest_client *client, enum rest_status status);

#endif
