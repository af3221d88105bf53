#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A changed asset of a page reaches its object file, also through ccache.

    test_assets.py COMPILER ROOT

Skipped (exit code 77) where ccache is missing.
"""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

SKIPPED = 77


class Assets(unittest.TestCase):
    def check(self, source, folder, settings):
        """Builds a copy of a source twice, with other bytes in the files that it embeds."""
        text = source.read_text()
        assets = re.findall(r'#embed "(.*)"', text)
        (folder / 'copy.c').write_text(text)
        for word in b'first', b'second':
            for name in assets:
                (folder / name).write_bytes(word + name.encode())
            # ccache does not trust files that are as new as its own call.
            for path in folder.iterdir():
                os.utime(path, (0, 0))
            subprocess.run(['ccache', sys.argv[1], '-std=c23', f'-I{sys.argv[2]}/program', '-MD',
                            '-c', 'copy.c'], cwd=folder, check=True,
                           env=os.environ | settings | {'CCACHE_DIR': str(folder / 'cache')})
            for name in assets:
                self.assertIn(word + name.encode(), (folder / 'copy.o').read_bytes())
                self.assertIn(name, (folder / 'copy.d').read_text())

    def test_a_changed_asset_is_compiled(self):
        sources = [path for path in pathlib.Path(sys.argv[2], 'program').rglob('*.c')
                   if '\n#embed' in path.read_text()]
        self.assertTrue(sources)
        for source in sources:
            for settings in {'CCACHE_DEPEND': '1'}, {'CCACHE_NODEPEND': '1'}:
                with self.subTest(source.name, **settings), tempfile.TemporaryDirectory() as folder:
                    self.check(source, pathlib.Path(folder), settings)


if __name__ == '__main__':
    if shutil.which('ccache') is None:
        sys.exit(SKIPPED)
    unittest.main(argv=sys.argv[:1])
