// SPDX-License-Identifier: GPL-3.0-or-later
//
// Input files: reading with a limit, the index of lines, and a look at every byte before any parser
// sees it (the YAML library reports bad bytes without a place).
#include <string.h>
#include <sys/stat.h>

#include "loader/loader.h"
#include "util/input/input.h"

struct scenario_file *scenario_file_read(struct scenario_loader *loader, const char *path,
                                         const char *written, size_t limit,
                                         struct scenario_place place)
{
    const struct util_held_input *held = util_held_find(loader->held, path);
    if (held != NULL) {
        struct scenario_file *file =
            scenario_file_text(loader, scenario_copy_text(&loader->memory, path), "",
                               held->text.data, held->text.size);
        file->is_imported = held->is_imported;
        return file;
    }
    struct util_input_status status;
    size_t size;
    const char *text = util_input_load(&loader->memory, path, limit, &size, &status);
    if (status.error == UTIL_INPUT_TOO_LARGE) {
        scenario_error(loader, place, "'%s' exceeds the size limit of %zu MiB",
                       scenario_quote(loader, written), limit >> 20);
        return NULL;
    }
    if (text == NULL) {
        scenario_error(loader, place, "cannot read '%s': %s", scenario_quote(loader, written),
                       status.problem);
        return NULL;
    }
    return scenario_file_text(loader, scenario_copy_text(&loader->memory, path),
                              scenario_folder_of(loader, path), text, size);
}

static void index_lines(struct scenario_loader *loader, struct scenario_file *file)
{
    uint32_t count = 1;
    for (size_t i = 0; i < file->size; i++) {
        count += file->text[i] == '\n' ? 1 : 0;
    }
    uint32_t *lines = scenario_allocate_array(&loader->memory, count, sizeof(*lines));
    uint32_t at = 1;
    for (size_t i = 0; i < file->size; i++) {
        if (file->text[i] == '\n') {
            lines[at++] = (uint32_t)(i + 1);
        }
    }
    file->lines = lines;
    file->n_lines = count;
}

struct scenario_file *scenario_file_text(struct scenario_loader *loader, const char *name,
                                         const char *folder, const char *text, size_t size)
{
    struct scenario_file *file = scenario_allocate(&loader->memory, sizeof(*file));
    file->name = name;
    file->folder = folder;
    file->text = scenario_decode(&loader->memory, text, size, &file->size);
    file->order = loader->files++;
    index_lines(loader, file);
    return file;
}

const char *scenario_folder_of(struct scenario_loader *loader, const char *path)
{
    const char *slash = strrchr(path, '/');
    if (slash == NULL || util_is_url(path)) {
        return "";
    }
    return scenario_copy(&loader->memory, path, (size_t)(slash - path) + 1);
}

// "a/b/../c" and "a/./c" become "a/c", as far as letters tell; ".." at the front stays.
static void fold_path(const char *path, char *folded)
{
    char *out = folded;
    while (*path != '\0') {
        size_t size = strcspn(path, "/");
        size_t step = size + (path[size] == '/' ? 1 : 0);
        char *last = out; // where the name before this one starts
        while (last > folded && out > folded && (last == out || last[-1] != '/')) {
            last--;
        }
        bool up = size == 2 && path[0] == '.' && path[1] == '.';
        bool removable = last < out && last[0] != '/' && strncmp(last, "../", 3) != 0;
        if (up && removable) {
            out = last;
        } else if (!(size == 1 && path[0] == '.' && path[1] == '/')) {
            memmove(out, path, step);
            out += step;
        }
        path += step;
    }
    *out = '\0';
}

const char *scenario_path_tidy(struct scenario_loader *loader, const char *path)
{
    struct stat as_written;
    struct stat as_folded;
    char *folded = scenario_allocate(&loader->memory, strlen(path) + 1);
    fold_path(path, folded);
    bool same = stat(path, &as_written) == 0 && stat(folded, &as_folded) == 0
                && as_written.st_dev == as_folded.st_dev && as_written.st_ino == as_folded.st_ino;
    return same ? folded : path;
}

const char *scenario_path_join(struct scenario_loader *loader, const struct scenario_file *file,
                               const char *path)
{
    if (path[0] == '/' || file == NULL || file->folder[0] == '\0' || util_is_url(path)) {
        return path;
    }
    return scenario_print(&loader->memory, "%s%s", file->folder, path);
}
