#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each linter finds a fault planted in a new file, and leaves it alone in an old one."""
import json
import os
import shutil
import subprocess
import sys
import tempfile

import lint

HERE = os.path.dirname(os.path.abspath(__file__))
PLANTED = {
    'python': ('tests/planted.py', 'import os\n', 'F401'),
    'types': ('scripts/planted.py', 'def half(n):\n    return n / 2\n', 'no-untyped-def'),
    'shell': ('scripts/planted.sh', '#!/bin/sh\nrm -r $1\n', 'SC2086'),
    'c': ('sim/planted.c', 'int f(int a);\nint f(int a)\n{\n    if (a == a) {\n'
          '        return 1;\n    }\n    return 0;\n}\n', 'misc-redundant-expression'),
    'javascript': ('results/planted.js', 'let unused;\n', 'no-unused-vars'),
}


def plant(root, kind):
    name, text, _ = PLANTED[kind]
    path = os.path.join(root, name)
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path, 'w', encoding='utf-8') as stream:
        stream.write(text)
    with open(os.path.join(root, 'compile_commands.json'), 'w', encoding='utf-8') as stream:
        json.dump([{'directory': root, 'file': path, 'command': 'cc -c ' + path}], stream)


def outcome(root, kind):
    done = subprocess.run([sys.executable, os.path.join(root, 'tests/checks/lint/lint.py'), kind,
                           root, '--build', root], stdout=subprocess.PIPE, text=True)
    return done.returncode, done.stdout


def check(kind):
    """What is wrong, or None."""
    name, _, message = PLANTED[kind]
    with tempfile.TemporaryDirectory() as root:
        for folder in ('lint', 'tidy'):
            shutil.copytree(os.path.join(HERE, '..', folder),
                            os.path.join(root, 'tests', 'checks', folder))
        shutil.copy(os.path.join(HERE, '..', '..', '..', '.clang-tidy'), root)
        plant(root, kind)
        code, output = outcome(root, kind)
        if code != 1 or message not in output:
            return '%s in a new file: exit code %d\n%s' % (message, code, output)
        with open(os.path.join(root, 'tests', 'checks', 'lint', 'old-files.txt'), 'a') as stream:
            stream.write(name + '\n')
        code, output = outcome(root, kind)
        return None if code == 0 else 'in an old file: exit code %d\n%s' % (code, output)


def check_clang_warnings():
    """They count in new and in old files."""
    with tempfile.TemporaryDirectory() as root:
        shutil.copy(os.path.join(HERE, '..', '..', '..', '.clang-tidy'), root)
        plant(root, 'c')
        name = PLANTED['c'][0]
        with open(os.path.join(root, name), 'w', encoding='utf-8') as stream:
            stream.write('char narrow = 1000;\n')
        results = [lint.lint_c(root, names, root)[0] for names in ([name], [])]
    found = [code != 0 and 'constant-conversion' in output for code, output in results]
    return [] if found == [True, True] else ['a warning of clang: %s' % results]


def main():
    kinds = [kind for kind in sorted(PLANTED) if shutil.which(lint.KINDS[kind][0])]
    for kind in sorted(set(PLANTED) - set(kinds)):
        print('skipped: %s, because %s is absent' % (kind, lint.KINDS[kind][0]))
    wrong = [kind + ': ' + found for kind, found in ((k, check(k)) for k in kinds) if found]
    wrong += check_clang_warnings() if 'c' in kinds else []
    print('\n'.join(wrong + ['%d linters tried, %d failed' % (len(kinds), len(wrong))]))
    return 1 if wrong else 0 if kinds else lint.SKIPPED


if __name__ == '__main__':
    sys.exit(main())
