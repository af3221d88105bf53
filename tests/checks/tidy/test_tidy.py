#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tidy test finds what it is meant to find: one planted sin per rule, and a clean file."""
import os
import subprocess
import sys
import tempfile
import unittest

HERE = os.path.dirname(os.path.abspath(__file__))
LICENCE = '// SPDX-License-Identifier: GPL-3.0-or-later\n'
POISON = '#include "sim/banned.h"\n'


def tidy(files):
    """Runs tidy.py on a folder of these files; returns (exit code, findings)."""
    with tempfile.TemporaryDirectory() as root:
        for name, text in files.items():
            os.makedirs(os.path.dirname(os.path.join(root, name)), exist_ok=True)
            with open(os.path.join(root, name), 'w', encoding='utf-8') as stream:
                stream.write(text)
        run = subprocess.run([sys.executable, os.path.join(HERE, 'tidy.py'), root],
                             stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        return run.returncode, run.stderr


class Tidy(unittest.TestCase):
    def finds(self, name, text, *parts):
        code, findings = tidy({name: text})
        self.assertEqual(code, 1, findings)
        for part in parts:
            self.assertIn(part, findings)

    def test_clean_file_passes(self):
        text = LICENCE + POISON + 'int f(int x)\n{\n    SIM_ASSERT(x > 0 && x != 9);\n' \
            '    SIM_ASSERT(x <= 5);\n    return x;  // qsort(a) in a comment is fine\n}\n'
        self.assertEqual(tidy({'sim/a.c': text}), (0, ''))

    def test_long_function(self):
        body = '    (void)0;\n' * 70
        self.finds('program/cli/a.c', LICENCE + 'int f(void)\n{\n' + body + '}\n',
                   'cli/a.c:2: f has 73')

    def test_long_file_and_line(self):
        self.finds('program/cli/a.c', LICENCE + 'int x;\n' * 1300,
                   'cli/a.c:1201: the file has 1301')
        self.finds('program/cli/a.c', LICENCE + '// ' + 'x' * 98 + '\n',
                   'cli/a.c:2: the line has 101')

    def test_names_and_bytes(self):
        self.finds('docs/"a".txt', '', 'docs/"a".txt:1: the name has')
        self.finds('docs/a.svg', 'x' * 200001, 'docs/a.svg:1: the file has 200001 bytes')

    def test_licence_by_folder(self):
        self.finds('recovery/a.c', LICENCE, 'recovery/a.c:1:', 'Apache-2.0')
        self.finds('scripts/x', '#!/bin/sh\necho\n', 'scripts/x:2:', 'GPL-3.0-or-later')

    def test_banned_calls_name_the_replacement(self):
        self.finds('program/database/a.c', LICENCE + 'int x = rand ();\n',
                   'program/database/a.c:2: calls rand()',
                   'sim_random')
        self.finds('tests/a.c', LICENCE + 'void f(void)\n{\n    sleep(1);\n}\n', 'calls sleep()')
        self.finds('models/a.c', LICENCE + 'double f(double x)\n{\n    return exp(x);\n}\n',
                   'calls exp()')

    def test_only_a_migration_knows_versions(self):
        for test in 'baseline->version < 5', 'survey->selection == 2', 'survey_predates_status(s)':
            text = LICENCE + f'int x = {test};\n'
            self.finds('program/database/a.c', text, 'a.c:2: asks for the version of a format')
            self.assertNotIn('version', tidy({'program/database/migrate.c': text})[1])

    def test_lookups_of_rules_neither_rise_nor_fall_unnoticed(self):
        for calls, words in (1000, 'give its entry a field'), (1, 'lower RULE_LOOKUPS'):
            self.finds('program/hazards/catalogue.c', LICENCE + 'hazard_find("A");\n' * calls,
                       '%d calls find a rule' % calls, words)

    def test_arrows(self):
        self.finds('sim/a.c', LICENCE + '#include "models/run.h"\n', 'sim/a.c:2: includes')
        self.finds('recovery/a.c', '#include "sim/queue.h"\n', 'recovery/a.c:1: includes')
        self.finds('program/util/a.c', LICENCE + '#include "cli/job.h"\n', 'a.c:2: includes')
        self.finds('program/cli/a.c', LICENCE + '#include "loader/loader.h"\n', 'is private')

    def test_unknown_module(self):
        for folder in 'tools', 'program', 'program/results', 'program/sim', 'util', 'loader':
            self.finds(folder + '/a.c', LICENCE, 'a.c:1: %s/ is not in a known module' % folder)

    def test_no_command_or_tool_includes_another(self):
        for folder, header in (('commands/sweep', 'commands/advise/swept.h'),
                               ('tools/play', 'commands/advise/swept.h'),
                               ('tools/explain', 'tools/store/replay.h')):
            self.finds(f'program/{folder}/a.c', LICENCE + f'#include "{header}"\n',
                       'no command or tool includes another')
        for folder, header in ('fixes', 'tuning/job.h'), ('tuning', 'advice/advice.h'):
            self.finds(f'program/{folder}/a.c', LICENCE + f'#include "{header}"\n',
                       f'{folder}/ may only include from')

    def test_rooms(self):
        self.finds('program/experiment/pool/a.c', LICENCE + '#include "experiment/run/run.h"\n',
                   'experiment/pool/a.c:2: includes', 'only include from experiment/pool')
        self.finds('models/worker/a.c', LICENCE + '#include "models/checks/table.h"\n' + POISON,
                   'models/worker/a.c:2: includes')
        self.finds('program/experiment/new/a.c', LICENCE,
                   'experiment/new/a.c:1: experiment/new/ is a new room')
        self.assertEqual(tidy({'program/experiment/run/a.c': LICENCE + '#include "util/json.h"\n'}),
                         (0, ''))

    def test_crowds(self):
        many = {'program/cli/%s%d.c' % (chr(97 + i // 5), i): LICENCE for i in range(41)}
        self.assertIn('cli:1: the folder has 41 files', tidy(many)[1])
        alike = {'program/cli/sweep_%d.c' % i: LICENCE for i in range(6)}
        self.assertIn('cli:1: 6 files begin with "sweep"', tidy(alike)[1])
        self.assertEqual(tidy({name.replace('sweep', 'test'): text
                               for name, text in alike.items()}), (0, ''))

    def test_poison_comes_last(self):
        self.finds('models/a.c', LICENCE + POISON + '#include <time.h>\n', 'models/a.c:3: the last')
        self.finds('sim/a.c', LICENCE, 'sim/a.c:1: the last')

    def test_assertions(self):
        self.finds('sim/a.c', LICENCE + 'int f(int x)\n{\n    SIM_ASSERT(x++ > 0);\n'
                   '    SIM_ASSERT(x);\n    return x;\n}\n', 'sim/a.c:4: the assertion has a side')
        bare = LICENCE + POISON + 'int f(int x)\n{\n    return x;\n}\n'
        self.assertEqual(tidy({'sim/a.c': bare}), (0, ''))

    def test_guard_words_and_marks(self):
        self.finds('program/cli/a.h', LICENCE + 'int f(void);\n',
                   'cli/a.h:1: the header has no include')
        self.finds('docs/a.md', 'see /ho' + 'me/someone/x\n', 'docs/a.md:1: names a home folder')
        self.finds('docs/a.md', 'TO' + 'DO later\n', 'docs/a.md:1: unfinished')

    def test_scripts_must_parse(self):
        head = '#!/bin/sh\n# SPDX-License-Identifier: GPL-3.0-or-later\n'
        self.finds('scripts/x', head + 'if true; do\n', 'scripts/x:1:')
        self.finds('scripts/y', head.replace('bin/sh', 'usr/bin/env python3') + 'def f(:\n',
                   'scripts/y:3:')

    def test_nothing_checked_is_a_failure(self):
        self.assertEqual(tidy({})[0], 1)


if __name__ == '__main__':
    unittest.main()
