# SPDX-License-Identifier: GPL-3.0-or-later
"""A small ext4 file system that can be filled or frozen. It needs root."""
import errno
import pathlib

import install

SIZE_BYTES = 96 << 20


class Volume:
    """An image that is mounted on a folder until `close`."""

    def __init__(self, folder: pathlib.Path) -> None:
        self.folder, self.image = folder, folder.with_suffix('.img')
        self.is_frozen = False
        install.call('truncate', '-s', SIZE_BYTES, self.image)
        install.call('mkfs.ext4', '-q', '-m', 0, self.image)
        install.call('mount', '-o', 'loop', self.image, folder)

    def fill(self) -> None:
        with (self.folder / 'filler').open('wb', buffering=0) as stream:
            # A large write can fail while a few blocks are still free.
            for size in (1 << 20, 1 << 10):
                try:
                    while True:
                        stream.write(bytes(size))
                except OSError as error:
                    if error.errno != errno.ENOSPC:
                        raise

    def freeze(self) -> None:
        install.call('fsfreeze', '--freeze', self.folder)
        self.is_frozen = True

    def repair(self) -> None:
        """Ends either fault."""
        if self.is_frozen:
            install.call('fsfreeze', '--unfreeze', self.folder)
            self.is_frozen = False
        (self.folder / 'filler').unlink(missing_ok=True)

    def close(self) -> None:
        install.call('umount', self.folder)
        self.image.unlink()
