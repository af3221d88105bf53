// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/label.h"

#include <string.h>

// The ", " before the next "NAME=", or the end of the label. A value can contain ',' and '='.
static const char *value_end(const char *value)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                                  "._-";

    for (const char *at = strstr(value, ", "); at != NULL; at = strstr(at + 2, ", ")) {
        size_t size = strspn(at + 2, letters);

        if (size > 0 && at[2] != '-' && at[2 + size] == '=') {
            return at;
        }
    }
    return value + strlen(value);
}

const char *util_label_value(const char *label, const char *name, size_t *size)
{
    size_t length = strlen(name);

    while (strncmp(label, name, length) != 0 || label[length] != '=') {
        label = strstr(label, ", ");
        if (label == NULL) {
            return NULL;
        }
        label += 2;
    }
    label += length + 1;
    // A map or a list may hold commas itself.
    if (label[0] == '\0' || label[0] == ',' || label[0] == '{' || label[0] == '[') {
        return NULL;
    }
    *size = (size_t)(value_end(label) - label);
    return label;
}

const char *util_label_of_command(const char *command)
{
    static const char run[] = "run ";

    return strncmp(command, run, sizeof(run) - 1) == 0 ? command + sizeof(run) - 1 : command;
}
