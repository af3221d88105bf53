// SPDX-License-Identifier: GPL-3.0-or-later
#define _POSIX_C_SOURCE 200809L
#include "import/rest/address.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "util/allocate.h"
#include "util/names.h"

#define DIGITS "0123456789"
#define ALPHANUMERIC DIGITS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define PORT_MAX 65535
#define LOOPBACK_NETWORK 127u

bool rest_is_id(const char *text)
{
    return strspn(text, DIGITS "abcdef") == REST_ID_DIGITS && text[REST_ID_DIGITS] == '\0';
}

// Copies the path segment at `text` if it is an ID.
static bool take_id(struct rest_address *address, const char *text)
{
    if (strspn(text, DIGITS "abcdefABCDEF") != REST_ID_DIGITS ||
        strcspn(text, "/?") != REST_ID_DIGITS) {
        return false;
    }
    for (size_t i = 0; i < REST_ID_DIGITS; i++) {
        address->job[i] = (char)tolower((unsigned char)text[i]);
    }
    return true;
}

// The web UI has #/job/completed/ID/overview, #/job/running/ID and, before 1.16, #/job/ID. Returns
// false for such a route without a valid ID.
static bool read_route(struct rest_address *address, const char *route)
{
    static const char *const lists[] = {"completed", "running"};
    route += strspn(route, "/");
    if (!util_starts_with(route, "job/")) {
        return true;
    }
    route += strlen("job/");
    for (size_t i = 0; i < sizeof(lists) / sizeof(lists[0]); i++) {
        if (util_starts_with(route, lists[i])) {
            route += strlen(lists[i]);
            route += strspn(route, "/");
        }
    }
    return route[0] == '\0' || take_id(address, route);
}

static bool cut_ending(char *path, const char *ending)
{
    size_t size = strlen(path);
    size_t n = strlen(ending);
    bool found = size >= n && strcmp(path + size - n, ending) == 0;
    if (found) {
        path[size - n] = '\0';
    }
    return found;
}

static void cut_slashes(char *path)
{
    while (cut_ending(path, "/")) {
    }
}

// Reduces a path of the REST API to its prefix.
static void read_path(struct rest_address *address, char *path)
{
    static const char *const endings[] = {"/jobs/overview", "/jobs", "/jobmanager/config",
                                          "/config", "/overview"};
    char *job = NULL;
    for (char *at = strstr(path, "/jobs/"); at != NULL; at = strstr(at + 1, "/jobs/")) {
        job = take_id(address, at + strlen("/jobs/")) ? at : job;
    }
    if (job != NULL) {
        *job = '\0';
        return;
    }
    for (size_t i = 0; i < sizeof(endings) / sizeof(endings[0]); i++) {
        if (cut_ending(path, endings[i])) {
            return;
        }
    }
}

// Returns the end of HOST, HOST:PORT or [IPV6]:PORT, or NULL if the text is none of these.
static char *skip_host(char *host)
{
    size_t size = strspn(host, ALPHANUMERIC "._-");
    if (host[0] == '[') {
        size = 1 + strspn(host + 1, DIGITS "abcdefABCDEF:.");
        size = size > 1 && host[size] == ']' ? size + 1 : 0;
    }
    char *end = host + size;
    if (end[0] == ':') {
        long port = isdigit((unsigned char)end[1]) ? strtol(end + 1, &end, 10) : 0;
        size = port >= 1 && port <= PORT_MAX ? size : 0;
    }
    return size > 0 && (end[0] == '/' || end[0] == '\0') ? end : NULL;
}

const char *rest_address_parse(struct rest_address *address, const char *url)
{
    size_t size = strcspn(url, "#");
    *address = (struct rest_address){.base = ""};
    // A password may contain any delimiter, so its @ can be anywhere.
    if (strchr(url, '@') != NULL) {
        return "a URL must not contain a user name or password; put them into ~/.netrc, or a "
               "token into RECOUP_TOKEN";
    }
    if (memchr(url, '?', size) != NULL) {
        return "a URL must not have a query; remove it, and put a token into RECOUP_TOKEN";
    }
    if (size >= sizeof(address->base)) {
        return "the URL is too long; the limit is 1023 characters";
    }
    memcpy(address->base, url, size);
    char *at = address->base;
    for (; *at != ':'; at++) {
        *at = (char)tolower((unsigned char)*at);
    }
    char *path = skip_host(at + strlen("://"));
    if (path == NULL) {
        return "the URL has no valid host and port; expected, for example, http://HOST:8081";
    }
    if (path[strspn(path, ALPHANUMERIC "/._~%:=+-")] != '\0') {
        return "the URL's path has a special character; encode it, for example a space as %20";
    }
    cut_slashes(path);
    // The web UI is served from the base itself, whatever that looks like.
    if (!cut_ending(path, "/index.html") && !util_starts_with(url + size, "#/")) {
        read_path(address, path);
    }
    cut_slashes(path);
    if (url[size] == '#' && !read_route(address, url + size + 1)) {
        return "the job ID in the URL is not 32 hexadecimal digits; copy the whole address from "
               "the web UI";
    }
    return NULL;
}

bool rest_is_confidential(const char *base)
{
    const char *host = strstr(base, "://") + strlen("://");
    const bool is_ipv6 = host[0] == '[';
    char *name = util_strndup(host + is_ipv6, strcspn(host + is_ipv6, is_ipv6 ? "]" : ":/"));
    struct in6_addr six;
    struct in_addr four;
    const bool is_loopback =
        strcasecmp(name, "localhost") == 0 ||
        (inet_pton(AF_INET6, name, &six) == 1 && IN6_IS_ADDR_LOOPBACK(&six)) ||
        (inet_pton(AF_INET, name, &four) == 1 && ntohl(four.s_addr) >> 24 == LOOPBACK_NETWORK);
    free(name);
    return is_loopback || util_starts_with(base, "https://");
}
