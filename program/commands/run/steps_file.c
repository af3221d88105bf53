// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/run/steps_file.h"

#define FLUSH_BYTES ((size_t)1 << 16)

static void flush(struct run_steps_file *file)
{
    if (file->error == 0) {
        file->error = util_text_write(&file->text, file->staged.fd);
    }
    util_text_clear(&file->text);
}

__attribute__((format(printf, 2, 0))) static void print(void *context, const char *format,
                                                        va_list arguments)
{
    struct run_steps_file *file = context;

    util_text_arguments(&file->text, format, arguments);
    if (file->text.size >= FLUSH_BYTES) {
        flush(file);
    }
}

int run_steps_file_open(struct run_steps_file *file, const char *path, uint64_t unique)
{
    *file = (struct run_steps_file){.sink = {.context = file, .print = print}};
    return util_staged_open(&file->staged, path, unique);
}

int run_steps_file_finish(struct run_steps_file *file)
{
    flush(file);
    return file->error != 0 ? file->error : util_staged_commit(&file->staged);
}

void run_steps_file_release(struct run_steps_file *file)
{
    util_text_release(&file->text);
    util_staged_release(&file->staged);
}
