// SPDX-License-Identifier: GPL-3.0-or-later
//
// Copies a folder without overwriting anything.
#ifndef RECOUP_UTIL_COPY_FOLDER_H
#define RECOUP_UTIL_COPY_FOLDER_H

// Copies the files and subfolders of `from` into `to`, which must be new or empty. Returns 0,
// ENOTEMPTY or another errno value. After an error, nothing of the copy remains.
int util_copy_folder(const char *from, const char *to);

#endif
