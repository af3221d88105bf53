// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "import/rest/curl.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "import/rest/address.h"
#include "sim/time_units.h"
#include "util/shown.h"
#include "util/units.h"

// curl writes MARK, the status, a space, the target of a redirect and MARK after each body. JSON
// cannot contain this character.
#define MARK "\x1e"
#define CREDENTIALS "put a login for this host into ~/.netrc, or a token into RECOUP_TOKEN"

enum curl_exit {
    CURL_UNSUPPORTED_PROTOCOL = 1,
    CURL_UNKNOWN_HOST = 6,
    CURL_NO_CONNECTION = 7,
    CURL_PARTIAL = 18,
    CURL_HTTP_ERROR = 22,
    CURL_TIMEOUT = 28,
    CURL_TLS_HANDSHAKE = 35,
    CURL_EMPTY_REPLY = 52,
    CURL_RECEIVE_ERROR = 56,
    CURL_UNTRUSTED = 60,
    CURL_TOO_LARGE = 63,
    CURL_BAD_CA_FILE = 77
};

struct transfer {
    const struct rest_client *client;
    const char *base;
    size_t limit_bytes;
    struct util_text *output;
    int exit_code;
    char said[256]; // the first line of curl's messages
};

enum rest_status rest_complain(const struct rest_client *client, enum rest_status status,
                               const char *base, const char *path, const char *format, ...)
{
    struct util_text text = {0};
    va_list arguments;
    util_text_format(&text, "%s%s: ", base, path);
    va_start(arguments, format);
    util_text_arguments(&text, format, arguments);
    va_end(arguments);
    util_shown(client->errors, util_text_string(&text));
    util_text_char(client->errors, '\n');
    util_text_release(&text);
    return status;
}

// --- the process ---------------------------------------------------------------------------------

static void put_option(struct util_text *config, const char *name, const char *prefix,
                       const char *value)
{
    if (value == NULL) {
        return;
    }
    util_text_format(config, "%s = \"%s", name, prefix);
    for (; *value != '\0'; value++) {
        util_text_add(config, strchr("\"\\\n", *value) != NULL ? "\\" : "");
        util_text_char(config, *value == '\n' ? 'n' : *value);
    }
    util_text_add(config, "\"\n");
}

// curl reads its options from standard input, where other users cannot see the token.
static void put_config(const struct transfer *t, const struct rest_answer *answers, uint32_t n,
                       struct util_text *config)
{
    int64_t timeout_ms = (t->client->timeout_ns - 1) / NS_PER_MS + 1;
    util_text_add(config, "silent\nshow-error\nfail\nfail-early\ngloboff\ncompressed\n"
                          "noproxy = \"*\"\nproto = \"=http,https\"\nnetrc-optional\n"
                          "user-agent = recoup\nheader = \"Accept: application/json\"\n"
                          "write-out = \"" MARK "%{http_code} %{redirect_url}" MARK "\"\n");
    util_text_format(config, "max-time = %" PRId64 ".%03" PRId64 "\nmax-filesize = %zu\n",
                     timeout_ms / 1000, timeout_ms % 1000, t->limit_bytes);
    put_option(config, "header", "Authorization: Bearer ", t->client->token);
    put_option(config, "netrc-file", "", t->client->netrc_file);
    put_option(config, "cacert", "", t->client->ca_file);
    for (uint32_t i = 0; i < n; i++) {
        put_option(config, "url", t->base, answers[i].path);
    }
}

// Returns 0 or an errno value, which is EFBIG beyond the limit.
static int read_all(int fd, size_t limit_bytes, struct util_text *text)
{
    char chunk[65536];
    for (ssize_t got; (got = read(fd, chunk, sizeof(chunk))) != 0;) {
        if (got < 0 && errno != EINTR) {
            return errno;
        }
        util_text_bytes(text, chunk, got > 0 ? (size_t)got : 0);
        if (text->size > limit_bytes) {
            return EFBIG;
        }
    }
    return 0;
}

static bool open_pipe(int ends[2])
{
    return pipe(ends) == 0 && fcntl(ends[0], F_SETFD, FD_CLOEXEC) == 0 &&
           fcntl(ends[1], F_SETFD, FD_CLOEXEC) == 0;
}

static void close_end(int *fd)
{
    if (*fd >= 0) {
        (void)close(*fd);
    }
    *fd = -1;
}

// Returns 0 or an errno value.
static int spawn(const struct rest_client *client, pid_t *child, const int streams[3])
{
    char words[][16] = {"curl", "--disable", "--config", "-"};
    char *const argv[] = {words[0], words[1], words[2], words[3], NULL};
    return client->spawn(child, argv, streams);
}

// Reads curl's output and waits for its end. Returns 0 or an errno value.
static int collect(struct transfer *t, pid_t child, int output)
{
    int status = 0;
    int error = read_all(output, t->limit_bytes, t->output);
    if (error != 0) {
        (void)kill(child, SIGKILL);
    }
    while (waitpid(child, &status, 0) < 0) {
        if (errno != EINTR) {
            return error != 0 ? error : errno;
        }
    }
    t->exit_code = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
    t->exit_code = error == EFBIG ? CURL_TOO_LARGE : t->exit_code;
    return error == EFBIG ? 0 : error;
}

// Returns 0 or an errno value.
static int run(struct transfer *t, const struct util_text *config)
{
    int in[2] = {-1, -1};
    int out[2] = {-1, -1};
    pid_t child = 0;
    FILE *messages = tmpfile();
    int error = messages != NULL && open_pipe(in) && open_pipe(out)
                    ? spawn(t->client, &child, (int[]){in[0], out[1], fileno(messages)})
                    : errno;
    close_end(&in[0]);
    close_end(&out[1]);
    if (error == 0) {
        // curl reads all options before it writes anything. If it ends first, its code says why.
        (void)util_text_write(config, in[1]);
        close_end(&in[1]);
        error = collect(t, child, out[0]);
    }
    if (error == 0 && pread(fileno(messages), t->said, sizeof(t->said) - 1, 0) > 0) {
        t->said[strcspn(t->said, "\n")] = '\0';
    }
    close_end(&in[1]);
    close_end(&out[0]);
    if (messages != NULL) {
        (void)fclose(messages);
    }
    return error;
}

// --- its results ---------------------------------------------------------------------------------

static enum rest_status explain_exit(const struct transfer *t, const char *path)
{
    static const struct {
        enum curl_exit code;
        enum rest_status status;
        const char *text;
    } causes[] = {
        {CURL_UNKNOWN_HOST, REST_FAILED, "the host is unknown; check its name"},
        {CURL_NO_CONNECTION, REST_FAILED,
         "cannot connect; check the host and port, which must be reachable without a proxy"},
        {CURL_PARTIAL, REST_FAILED, "the response is incomplete; try again"},
        {CURL_RECEIVE_ERROR, REST_FAILED, "the connection broke during the response; try again"},
        {CURL_EMPTY_REPLY, REST_FAILED,
         "the server sent no response; check whether it needs https"},
        {CURL_UNSUPPORTED_PROTOCOL, REST_REFUSED, "this is no HTTP server; use Flink's rest.port"},
        {CURL_TLS_HANDSHAKE, REST_REFUSED, "TLS failed; check whether the server uses http"},
        {CURL_UNTRUSTED, REST_REFUSED,
         "the certificate is not trusted for this host; set RECOUP_CA_FILE to its CA's PEM file"},
        {CURL_BAD_CA_FILE, REST_REFUSED,
         "the CA certificates cannot be read; set RECOUP_CA_FILE to a PEM file"},
    };
    char duration[UTIL_UNITS_SIZE];
    if (t->exit_code == CURL_TIMEOUT) {
        return rest_complain(t->client, REST_FAILED, t->base, path,
                             "no complete response within %s; try again, or raise RECOUP_TIMEOUT",
                             util_duration(duration, t->client->timeout_ns));
    }
    if (t->exit_code == CURL_TOO_LARGE) {
        return rest_complain(t->client, REST_REFUSED, t->base, path,
                             "the responses exceed the limit of %zu MiB; use a file instead",
                             t->limit_bytes >> 20);
    }
    for (size_t i = 0; i < sizeof(causes) / sizeof(causes[0]); i++) {
        if ((int)causes[i].code == t->exit_code) {
            return rest_complain(t->client, causes[i].status, t->base, path, "%s. %s",
                                 causes[i].text, t->said);
        }
    }
    return rest_complain(t->client, REST_FAILED, t->base, path,
                         "the request failed with curl's exit code %d. %s", t->exit_code, t->said);
}

// Shows the target without its user and query, where servers and curl put credentials.
static enum rest_status explain_redirect(const struct transfer *t, const char *path, char *target)
{
    target[strcspn(target, "?#;")] = '\0';
    const char *slashes = strstr(target, "://");
    const char *user_end = strrchr(target, '@');
    if (slashes == NULL || (t->client->token != NULL && strstr(target, t->client->token) != NULL)) {
        return rest_complain(t->client, REST_REFUSED, t->base, path,
                             "the server redirects, probably to a login page; " CREDENTIALS);
    }
    return rest_complain(t->client, REST_REFUSED, t->base, path,
                         "the server redirects to %.*s://%.300s, and Recoup follows no redirects. "
                         "If that is Flink, use its address. If it is a login page, " CREDENTIALS,
                         (int)strcspn(target, ":"), target,
                         user_end != NULL ? user_end + 1 : slashes + strlen("://"));
}

// `trailer` is the text between two marks.
static enum rest_status judge(const struct transfer *t, const char *path, char *trailer)
{
    char *target;
    long code = strtol(trailer, &target, 10);
    if (target != trailer + 3 || *target++ != ' ') {
        return rest_complain(t->client, REST_REFUSED, t->base, path,
                             "the response is not text; check that this is Flink's REST API");
    }
    if (code == 200 || code == 404) {
        return code == 200 ? REST_OK : REST_ABSENT;
    }
    if (code >= 300 && code < 400) {
        return explain_redirect(t, path, target);
    }
    if (code == 401 || code == 403) {
        return rest_complain(
            t->client, REST_REFUSED, t->base, path, "access is denied (HTTP %ld); %s", code,
            t->client->token != NULL ? "check the token in RECOUP_TOKEN" : CREDENTIALS);
    }
    bool is_temporary = code >= 500 || code == 206 || code == 408 || code == 429;
    return rest_complain(t->client, is_temporary ? REST_FAILED : REST_REFUSED, t->base, path,
                         "the server responded with HTTP %ld; %s", code,
                         is_temporary ? "try again later" : "check that this is Flink's REST API");
}

static enum rest_status split(const struct transfer *t, struct rest_answer *answers, uint32_t n)
{
    const char *end = util_text_string(t->output) + t->output->size;
    char *at = t->output->data;
    bool has_broken = t->exit_code != 0 && t->exit_code != CURL_HTTP_ERROR;
    enum rest_status status = REST_OK;
    for (uint32_t i = 0; status == REST_OK && i < n; i++) {
        char *first = at != NULL ? memchr(at, MARK[0], (size_t)(end - at)) : NULL;
        char *second = first != NULL ? memchr(first + 1, MARK[0], (size_t)(end - first - 1)) : NULL;
        // curl ends after the request that fails, and writes a trailer even for that one.
        if (second == NULL || (has_broken && (second + 1 == end || i + 1 == n))) {
            return explain_exit(t, answers[i].path);
        }
        *first = *second = '\0';
        answers[i].body = at;
        answers[i].size = (size_t)(first - at);
        status = judge(t, answers[i].path, first + 1);
        at = second + 1;
    }
    return status;
}

enum rest_status rest_get(const struct rest_client *client, const char *base,
                          struct rest_answer *answers, uint32_t n, size_t limit_bytes,
                          struct util_text *buffer)
{
    struct transfer t = {client, base, limit_bytes, buffer, 0, ""};
    struct util_text config = {0};
    if (n == 0) {
        return REST_OK;
    }
    if (client->token != NULL && !rest_is_confidential(base)) {
        return rest_complain(client, REST_REFUSED, base, "",
                             "RECOUP_TOKEN is not sent unencrypted; use https, a tunnel to "
                             "localhost, or no token");
    }
    put_config(&t, answers, n, &config);
    int error = run(&t, &config);
    util_text_release(&config);
    if (error != 0) {
        return rest_complain(client, REST_FAILED, base, "",
                             "cannot run curl, which reads URLs: %s%s", strerror(error),
                             error == ENOENT ? "; install the package curl" : "");
    }
    return split(&t, answers, n);
}
