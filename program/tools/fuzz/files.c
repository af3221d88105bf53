// SPDX-License-Identifier: GPL-3.0-or-later
//
// The output folder of a campaign.
#define _POSIX_C_SOURCE 200809L
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tools/fuzz/fuzz.h"
#include "util/json.h"

static bool fail_path(struct fuzz *fuzz, const char *path, int error)
{
    (void)snprintf(fuzz->message, sizeof(fuzz->message),
                   "cannot write to %.300s: %s; choose another folder with -o", path,
                   strerror(error));
    return false;
}

bool fuzz_open(struct fuzz *fuzz)
{
    struct stat status;
    fuzz->has_created_folder = mkdir(fuzz->folder, 0777) == 0;
    if ((!fuzz->has_created_folder && errno != EEXIST) || stat(fuzz->folder, &status) != 0) {
        return fail_path(fuzz, fuzz->folder, errno);
    }
    if (!S_ISDIR(status.st_mode)) {
        return fail_path(fuzz, fuzz->folder, ENOTDIR);
    }
    return access(fuzz->folder, W_OK | X_OK) == 0 || fail_path(fuzz, fuzz->folder, errno);
}

static bool has_content(const char *path, const struct util_text *text)
{
    struct stat status;
    if (stat(path, &status) != 0 || !S_ISREG(status.st_mode)) {
        return false;
    }
    FILE *file = fopen(path, "rb");
    if (file == NULL) {
        return false;
    }
    size_t n = 0;
    for (int c; n < text->size && (c = fgetc(file)) != EOF && c == (unsigned char)text->data[n];) {
        n++;
    }
    (void)fclose(file);
    return n == text->size && (uint64_t)status.st_size == n;
}

// Returns 0 or an errno value, which is EEXIST if the path holds something else.
static int create_file(const char *path, const struct util_text *text)
{
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
    if (fd < 0) {
        int error = errno;
        return error == EEXIST && has_content(path, text) ? 0 : error;
    }
    int error = util_text_write(text, fd);
    if (close(fd) != 0 && error == 0) {
        error = errno;
    }
    if (error != 0) {
        (void)unlink(path);
    }
    return error;
}

static int write_copy(const char *folder, struct fuzz_group *group, uint32_t copy)
{
    const struct fuzz_failure *failure = &group->failure;
    struct util_text about = {0};
    struct util_text text = {0};
    char name[48];
    int size =
        snprintf(name, sizeof(name), "%s-%s",
                 failure->hazard[0] != '\0' ? failure->hazard : "unexplained", failure->invariant);
    if (copy > 1) {
        (void)snprintf(name + size, sizeof(name) - (size_t)size, "-%" PRIu32, copy);
    }
    fuzz_failure_describe(failure, &about);
    util_text_format(&text, "version: 1\nname: %s\nabout: ", name);
    util_yaml_scalar(&text, util_text_string(&about));
    util_text_format(&text, "\n%s", group->body);
    util_text_clear(&group->path);
    util_text_format(&group->path, "%s%s%s.yaml", folder,
                     folder[strlen(folder) - 1] == '/' ? "" : "/", name);
    int error = create_file(util_text_string(&group->path), &text);
    util_text_release(&about);
    util_text_release(&text);
    return error;
}

bool fuzz_write(struct fuzz *fuzz)
{
    for (uint32_t i = 0; i < fuzz->n_groups; i++) {
        struct fuzz_group *group = &fuzz->groups[i];
        int error = group->body != NULL ? EEXIST : 0;
        for (uint32_t copy = 1; error == EEXIST; copy++) {
            error = write_copy(fuzz->folder, group, copy);
        }
        if (error != 0) {
            (void)fail_path(fuzz, util_text_string(&group->path), error);
            util_text_clear(&group->path);
            return false;
        }
    }
    return true;
}

void fuzz_release(struct fuzz *fuzz)
{
    if (fuzz->has_created_folder) {
        (void)rmdir(fuzz->folder); // fails unless it is empty
    }
    for (uint32_t i = 0; i < fuzz->n_groups; i++) {
        free(fuzz->groups[i].body);
        util_text_release(&fuzz->groups[i].path);
    }
    free(fuzz->groups);
}
