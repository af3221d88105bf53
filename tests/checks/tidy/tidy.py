#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of the house that a machine can check, for every tracked file.

    tidy.py ROOT [--compile-commands FILE]

Every finding reads `file:line: what is wrong; what to do instead`. Exit 0 without findings, else
1. A summary (functions, median length, assertions per function and folder) goes to standard
output in both cases. With --compile-commands, only the compiler flags of that build are checked.
"""
import argparse
import json
import os
import re
import statistics
import subprocess
import sys

import source

FUNCTION_LINES_MAX = 70
FUNCTION_LINES_MEDIAN = 20
FILE_LINES_MAX = 1200
COLUMNS_MAX = 100
ASSERTING_FOLDERS = ('recovery', 'sim', 'models')

UNLAYERED = ('tests', 'bench', 'examples', 'packaging')  # may include from all folders
# Which folders a folder may include from.
LAYERS = ('util', 'config', 'loader', 'import', 'hazards', 'experiment', 'database', 'trail',
          'fixes', 'tuning', 'advice', 'charts', 'cli', 'commands', 'tools', 'main')
ARROWS = {layer: {*LAYERS[:i + 1], 'models', 'sim', 'recovery'} for i, layer in enumerate(LAYERS)}
ARROWS.update({
    'recovery': {'recovery'},
    'sim': {'sim'},
    'models': {'models', 'sim', 'recovery'},
    'util': {'util', 'sim'},
})
PROGRAM = set(LAYERS)  # the modules in program/
COMMANDS = ('commands', 'tools')  # each of their folders is one command
PRIVATE_HEADERS = {'loader/loader.h'}

# Which rooms of its own top folder a room may include from, by the folder or the single header. A
# file in a top folder itself may use its rooms, but for those of models/: there the headers lie on
# top, as what the parts of the modelled world know of each other, and no room knows another one.
ROOMS = {
    'recovery/host': {'recovery'},
    'recovery/testing': {'recovery'},
    'recovery/log': {'recovery/recoup.h', 'recovery/memory.h', 'recovery/bytes.h',
                     'recovery/banned.h', 'recovery/job.h'},
    'recovery/log/writer': {'recovery/log', 'recovery/memory.h', 'recovery/bytes.h'},
    'models/master': {'models'},
    'models/worker': {'models'},
    'models/storage': {'models'},
    'models/faults': {'models'},
    'models/checks': {'models'},
    'models/speculation': {'models'},
    'models/steps': {'models'},
    'util/input': {'util'},
    'config/sql': {'config'},
    'loader/faults': {'loader'},
    'loader/flink': {'loader'},
    'loader/traces': {'loader'},
    'loader/sweep': {'loader'},
    'loader/print': {'loader', 'loader/flink', 'loader/sweep'},
    'import/rest': {'import'},
    'hazards/entries': {'hazards'},
    'experiment/pool': set(),
    'experiment/run': set(),
    'experiment/statistics': {'experiment/run'},
    'database/grid': {'database'},
    'fixes/cells': set(),
    # The choice cannot include text/, and so cannot call it, not even through stored/.
    'tuning/stored': set(),
    'tuning/choice': {'tuning/stored'},
    'tuning/text': {'tuning/choice', 'tuning/stored'},
    'tuning/runner': {'tuning/store_decision.h', 'tuning/choice'},
    'advice/text': {'advice'},
    'charts/web': set(),
    'cli/inputs': {'cli'},
    'cli/sweeps': {'cli', 'cli/inputs'},
    'commands/import': set(),
    'commands/lint': set(),
    'commands/run': set(),
    'commands/check': set(),
    'commands/recommend/objective': set(),
    'commands/recommend': {'commands/recommend/objective'},
    'commands/merge': set(),
    'commands/report': set(),
    'commands/advise/fleet': set(),
    'commands/advise/drill': set(),
    'commands/advise': {'commands/advise/fleet/command.h', 'commands/advise/drill/command.h'},
    'commands/sweep': set(),
    'tools/curve': set(),
    'tools/diff': set(),
    'tools/explain': set(),
    'tools/fuzz': set(),
    'tools/play': set(),
    'tools/postmortem': {'tools/postmortem/logs'},
    'tools/postmortem/logs': set(),
    'tools/store': {'tools/store/eventlog'},
    'tools/store/eventlog': set(),
}
ROOM_FILES_MAX = 40    # C files of a folder; a source and its header count once
ROOM_PREFIX_MAX = 5    # of them that share a prefix, which then is the name of a folder
RUNNERS = ('test', 'support')  # prefixes by which CMake finds what to build

# Only these files know the earlier versions of a stored format.
MIGRATIONS = ('program/database/migrate.c', 'program/loader/baseline.c',
              'program/loader/old_keys.c', 'recovery/replayer.c', 'recovery/log/')
# These folders read stored formats. Others ask for versions of Flink and its connectors.
READERS = ('program/loader/', 'program/experiment/', 'program/database/', 'program/trail/',
           'program/fixes/', 'program/tuning/', 'program/advice/', 'program/charts/',
           'program/cli/', 'program/commands/', 'program/tools/store/', 'program/tools/diff/',
           'program/main/', 'recovery/')
# A comparison with a particular version, or its order against today's.
VERSION_TEST = re.compile(
    r'\b(?:\w+_)?(?:version|schema|(?<=[>.])selection)'
    r'\s*(?:[<>]=?\s*(?:\d|\w+_VERSION\b)|[=!]=\s*[1-9])'
    r'|PRAGMA user_version"|\b\w*(?:predates|_as_before)\w*\(')

# Facts about a rule belong in its entry, so the calls that find one by its name may only get fewer.
CATALOGUE = 'program/hazards/catalogue.c'
RULE_LOOKUPS = 93

ASSERTION = re.compile(
    r'\b(?:[A-Z][A-Z0-9]*_)*(?:ASSERT|ALWAYS|CHECK)(?:_[A-Z]+)?\s*\('
    r'|\b(?:_Static_assert|static_assert)\s*\(')
SIDE_EFFECT = re.compile(r'\+\+|--|(?<![=!<>+*/%&|^-])=(?!=)|[+*/%&|^-]=(?!=)')

# Calls that make a run depend on something else than its seed, and what to write instead.
BANNED = {
    r'qsort|qsort_r|bsearch': 'a stable sort: util_sort of util/sort.h',
    r'rand|srand|random|srandom|rand_r|drand48|lrand48|mrand48|getrandom|arc4random':
        'sim_random draws addressed by (seed, stream, entity, n)',
    r'time|clock_gettime|gettimeofday|clock|localtime|gmtime|mktime|strftime':
        'the virtual time, or now_ns that the caller passes',
    r'getpid|getenv|secure_getenv|setlocale|strcoll|gethostname':
        'a value of the scenario, or an argument from cli/',
    r'pthread_\w+|thrd_\w+|signal|sigaction|fork': 'one thread per run; processes belong to cli/',
}
SLEEPS = r'sleep|usleep|nanosleep|clock_nanosleep|thrd_sleep'
LIBM = r'powf?|expf?|logf?|log2|log10|log1p|expm1|tgamma|lgamma|sin|cos|tan|fma'
BANNED_FREE = ('recovery/host/', 'program/experiment/pool/', 'program/tuning/runner/',
               'program/commands/check/', 'program/commands/advise/fleet/', 'program/tools/fuzz/',
               'program/commands/run/single.c', 'program/tools/diff/side.c', 'program/cli/',
               'program/main/', 'tests/', 'bench/')
# It asks for the process id only while it exits, so no result can depend on the answer.
BANNED_EXCUSED = {('program/util/allocate.c', 'getpid')}

HOME_FOLDER = re.compile(r'/(?:home|Users)/\w|/ro[o]t/')  # written so as not to match itself
FILE_BYTES_MAX = 200000
UNFINISHED = re.compile(r'\b(?:TO' r'DO|FIX' r'ME|XX' r'X|HA' r'CK)\b')

LICENSED = ('.c', '.h', '.py', '.sh', '.cmake', '.yaml', '.yml')


class Tidy:
    def __init__(self, root):
        self.root = root
        self.files = source.tracked_files(root)
        self.findings = []
        self.functions = {}

    def report(self, name, line, message):
        self.findings.append('%s:%d: %s' % (name, line, message))

    def text(self, name):
        return source.read(self.root, name)


def folder_of(name):
    return name.split('/', 1)[0]


def as_included(name):
    """A file's name as an #include has it: the program's modules lack the prefix program/."""
    inner = name.removeprefix('program/')
    return inner if folder_of(inner) in PROGRAM else name


def command_of(included, name):
    """The folder of the command or tool that has a file which `name` includes."""
    return as_included(included if '/' in included else name).split('/')[:2]


def is_c(name):
    return name.endswith(('.c', '.h'))


def is_script(name, text):
    return text.startswith('#!') and not is_c(name)


def is_text(text):
    return '\0' not in text and '\ufffd' not in text


def check_sizes(tidy, name, text):
    lines = text.count('\n')
    if lines > FILE_LINES_MAX and not name.startswith('LICENSES/'):
        tidy.report(name, FILE_LINES_MAX + 1, 'the file has %d lines, the limit is %d; one subject '
                    'per file: split it' % (lines, FILE_LINES_MAX))
    for number, line in enumerate(text.split('\n'), 1):
        if len(line) > COLUMNS_MAX:
            tidy.report(name, number, 'the line has %d columns, the limit is %d; break it'
                        % (len(line), COLUMNS_MAX))
        if '\t' in line or line.rstrip() != line:
            tidy.report(name, number, 'a tab or a blank at the end of the line; use 4 spaces, and '
                        'none at the end')


def check_licence(tidy, name, text):
    licensed = name.endswith(LICENSED) or is_script(name, text) or name.endswith('CMakeLists.txt')
    if not licensed or name.startswith('tests/') and name.endswith(('.yaml', '.yml')):
        return
    # What adopters link or copy is under the permissive licence.
    free = folder_of(name) in ('recovery', 'examples')
    wanted = 'Apache-2.0' if free else 'GPL-3.0-or-later'
    mark = '//' if is_c(name) else '#'
    line = '%s SPDX-License-Identifier: %s' % (mark, wanted)
    place = 1 if text.startswith('#!') else 0
    lines = text.split('\n')
    if len(lines) <= place or lines[place] != line:
        tidy.report(name, place + 1, 'expected the line "%s"' % line)


def check_words(tidy, name, text):
    for number, line in enumerate(text.split('\n'), 1):
        found = HOME_FOLDER.search(line)
        if found:
            tidy.report(name, number, 'names a home folder ("%s"); use a path relative to the '
                        'project, or leave it out' % found.group(0))
        found = UNFINISHED.search(line)
        if found:
            tidy.report(name, number, 'unfinished ("%s"); finish it, or say in docs/ what is left '
                        'out' % found.group(0))


def check_script(tidy, name, text):
    if text.startswith('#!') and 'python' in text.split('\n', 1)[0]:
        try:
            compile(text, name, 'exec')
        except SyntaxError as error:
            tidy.report(name, error.lineno or 1, '%s; python3 must be able to read it' % error.msg)
    elif text.startswith('#!/bin/sh') or name.endswith('.sh'):
        shell = 'bash' if text.startswith('#!/bin/bash') else 'sh'
        parsed = subprocess.run([shell, '-n', os.path.join(tidy.root, name)], text=True,
                                stderr=subprocess.PIPE)
        if parsed.returncode != 0:
            tidy.report(name, 1, parsed.stderr.strip())
    for number, line in enumerate(text.split('\n'), 1):
        if len(line) > COLUMNS_MAX:
            tidy.report(name, number, 'the line has %d columns, the limit is %d; break it'
                        % (len(line), COLUMNS_MAX))


def check_guard(tidy, name, text):
    code = source.without_comments(text)
    guard = re.search(r'^#ifndef (\w+)\n#define (\w+)$', code, re.MULTILINE)
    if guard is None or guard.group(1) != guard.group(2):
        tidy.report(name, 1, 'the header has no include guard; use #ifndef %s_H'
                    % re.sub(r'\W', '_', as_included(name)[:-2]).upper())


def check_banned(tidy, name, text):
    code = source.code_only(text)
    rules = {}
    if not name.startswith(BANNED_FREE) and not name.endswith('command.c'):
        rules.update(BANNED)
        if re.search(r'"[^"\n]*%p', text):
            tidy.report(name, 1, 'prints an address (%p); print an index or a name')
    if not name.startswith(('recovery/host/', 'program/cli/', 'program/main/')):
        rules[SLEEPS] = 'virtual time; tests wait for events, never for time'
    if name.startswith(('sim/', 'models/', 'recovery/')):
        rules[LIBM] = 'the det_ functions of sim/ (libm differs between CPUs)'
    for names, instead in rules.items():
        for match in re.finditer(r'(?<![\w.>])(%s)\s*\(' % names, code):
            if (name, match.group(1)) not in BANNED_EXCUSED:
                tidy.report(name, source.line_of(code, match.start()), 'calls %s(); use %s'
                            % (match.group(1), instead))


def check_arrows(tidy, name, text):
    if folder_of(name) in UNLAYERED:
        return
    module = folder_of(as_included(name))
    allowed = ARROWS.get(module)
    if allowed is None or (module in PROGRAM) != name.startswith('program/'):
        tidy.report(name, 1, '%s/ is not in a known module; move the file, or say in ARROWS of '
                    'tests/checks/tidy/tidy.py what it may include from' % os.path.dirname(name))
        return
    for match in re.finditer(r'^\s*#\s*include\s+"([^"]+)"', text, re.MULTILINE):
        target = folder_of(match.group(1)) if '/' in match.group(1) else module
        if target not in allowed:
            tidy.report(name, source.line_of(text, match.start(1)), 'includes "%s"; %s/ may only '
                        'include from %s' % (match.group(1), module, ', '.join(sorted(allowed))))
        elif target in COMMANDS and command_of(match.group(1), name) != command_of(name, name):
            tidy.report(name, source.line_of(text, match.start(1)), 'includes "%s"; no command or '
                        'tool includes another, so move what they share to a module below'
                        % match.group(1))
        elif match.group(1) in PRIVATE_HEADERS and target != module:
            tidy.report(name, source.line_of(text, match.start(1)), 'includes "%s", which is '
                        'private to %s/' % (match.group(1), target))


def check_rooms(tidy, name, text):
    room, top = os.path.dirname(as_included(name)), folder_of(as_included(name))
    if top not in ARROWS or room == top:
        return
    if room not in ROOMS:
        tidy.report(name, 1, '%s/ is a new room; say in ROOMS of tests/checks/tidy/tidy.py what '
                    'it may include from' % room)
        return
    for match in re.finditer(r'^\s*#\s*include\s+"([^"]+/[^"]+)"', text, re.MULTILINE):
        target = match.group(1)
        known = ROOMS[room] | {room}
        if folder_of(target) == top and not {target, os.path.dirname(target)} & known:
            tidy.report(name, source.line_of(text, match.start(1)), 'includes "%s"; of %s/, %s/ '
                        'may only include from %s' % (target, top, room, ', '.join(sorted(known))))


def check_crowds(tidy):
    """A folder is read by eye, and a prefix that many files share is a folder's name."""
    rooms = {}
    for name in tidy.files:
        if is_c(name):
            rooms.setdefault(os.path.dirname(name), set()).add(os.path.basename(name)[:-2])
    for room, stems in sorted(rooms.items()):
        if len(stems) > ROOM_FILES_MAX:
            tidy.report(room, 1, 'the folder has %d files, the limit is %d; give a part of them a '
                        'folder' % (len(stems), ROOM_FILES_MAX))
        prefixes = [stem.split('_')[0] for stem in stems]
        for prefix in sorted(set(prefixes) - set(RUNNERS)):
            if prefixes.count(prefix) > ROOM_PREFIX_MAX:
                tidy.report(room, 1, '%d files begin with "%s", the limit is %d; give them a '
                            'folder of that name' % (prefixes.count(prefix), prefix,
                                                     ROOM_PREFIX_MAX))


def check_poison(tidy, name, text):
    """sim/banned.h poisons names from where it is included, so it comes last."""
    if not name.startswith(('sim/', 'models/')) or not name.endswith('.c'):
        return
    included = list(re.finditer(r'^\s*#\s*include\s+[<"]([^">]+)', text, re.MULTILINE))
    if not included or included[-1].group(1) != 'sim/banned.h':
        line = source.line_of(text, included[-1].start(1)) if included else 1
        tidy.report(name, line, 'the last #include is not "sim/banned.h", which turns clocks, '
                    'chance and the environment into compile errors; add it')


def argument(code, opening):
    """The text between a parenthesis and its partner."""
    depth = 0
    for position in range(opening, len(code)):
        depth += {'(': 1, ')': -1}.get(code[position], 0)
        if depth == 0:
            return code[opening + 1:position]
    return code[opening + 1:]


def check_assertions(tidy, name, text):
    code = source.code_only(text)
    for match in ASSERTION.finditer(code):
        condition = argument(code, match.end() - 1)
        if SIDE_EFFECT.search(condition):
            tidy.report(name, source.line_of(code, match.start()), 'the assertion has a side '
                        'effect; do it in a statement of its own')


def check_versions(tidy, name, text):
    if name.startswith(READERS) and not name.startswith(MIGRATIONS):
        for match in VERSION_TEST.finditer(text):
            tidy.report(name, source.line_of(text, match.start()), 'asks for the version of a '
                        'format; let its migration convert the data to the current one')


def check_functions(tidy, name, text):
    tidy.functions[name] = source.functions(text)
    for function in tidy.functions[name]:
        if function.lines > FUNCTION_LINES_MAX:
            tidy.report(name, function.first, '%s has %d lines, the limit is %d; split it by '
                        'subject' % (function.name, function.lines, FUNCTION_LINES_MAX))


def check_c(tidy, name, text):
    check_sizes(tidy, name, text)
    check_banned(tidy, name, text)
    check_arrows(tidy, name, text)
    check_rooms(tidy, name, text)
    check_poison(tidy, name, text)
    check_assertions(tidy, name, text)
    check_versions(tidy, name, text)
    check_functions(tidy, name, text)
    if name.endswith('.h'):
        check_guard(tidy, name, text)


def check_name(tidy, name):
    """What a tool left behind by accident has an odd name, or is larger than people write."""
    if re.search(r'[^A-Za-z0-9._/+-]', name):
        tidy.report(name, 1, 'the name has other characters than letters, digits and . _ / + -')
    size = os.path.getsize(os.path.join(tidy.root, name))
    if size > FILE_BYTES_MAX:
        tidy.report(name, 1, 'the file has %d bytes, the limit is %d; make it when it is needed'
                    % (size, FILE_BYTES_MAX))


def check_files(tidy):
    for name in tidy.files:
        check_name(tidy, name)
        text = tidy.text(name)
        if not is_text(text) and not is_c(name):
            continue
        check_licence(tidy, name, text)
        if not name.startswith('LICENSES/'):
            check_words(tidy, name, text)
        if is_c(name):
            check_c(tidy, name, text)
        elif text.startswith('#!') or name.endswith(('.py', '.sh')):
            check_script(tidy, name, text)


def check_rule_lookups(tidy):
    if CATALOGUE not in tidy.files:
        return
    count = sum(tidy.text(name).count('hazard_find("') for name in tidy.files
                if name.startswith('program/') and is_c(name)
                and not name.startswith('program/hazards/entries/'))
    if count > RULE_LOOKUPS:
        tidy.report(CATALOGUE, 1, '%d calls find a rule by its name, the limit is %d; give its '
                    'entry a field or a function instead' % (count, RULE_LOOKUPS))
    elif count < RULE_LOOKUPS:
        tidy.report(CATALOGUE, 1, 'only %d calls find a rule by its name; lower RULE_LOOKUPS in '
                    'tidy.py to that' % count)


def summarize_lengths(tidy):
    product = [f.lines for name, found in tidy.functions.items() for f in found
               if not name.startswith(('tests/', 'bench/'))]
    if not product:
        return
    median = statistics.median(product)
    print('%d functions outside tests, median %g lines, longest %d'
          % (len(product), median, max(product)))
    if median > FUNCTION_LINES_MEDIAN:
        tidy.report('tests/checks/tidy/tidy.py', 1, 'the median function has %g lines, the limit '
                    'is %d; split the longest ones' % (median, FUNCTION_LINES_MEDIAN))


def summarize_assertions(tidy):
    for folder in ASSERTING_FOLDERS:
        found = [f for name, fs in tidy.functions.items() if folder_of(name) == folder for f in fs]
        asserted = sum(len(ASSERTION.findall(f.body)) for f in found)
        if not found:
            continue
        density = asserted / len(found)
        print('%s: %d functions, %d assertions, %.2f per function'
              % (folder, len(found), asserted, density))


def check_compile_commands(tidy, path):
    with open(path, encoding='utf-8') as stream:
        commands = json.load(stream)
    for entry in commands:
        name = os.path.relpath(entry['file'], tidy.root)
        command = entry.get('command') or ' '.join(entry.get('arguments', []))
        for flag in ('-ffast-math', '-Ofast', '-march=native', '-funsafe-math-optimizations'):
            if flag in command.split():
                tidy.report(name, 1, 'is compiled with %s, which makes results depend on the '
                            'compiler or CPU; leave it out' % flag)
        if '-ffp-contract=off' not in command.split():
            tidy.report(name, 1, 'is compiled without -ffp-contract=off; link recoup_flags')
    if not commands:
        tidy.report('CMakeLists.txt', 1, 'the compile database is empty')


def main():
    parser = argparse.ArgumentParser(description='Check the rules of the house.')
    parser.add_argument('root')
    parser.add_argument('--compile-commands')
    arguments = parser.parse_args()
    tidy = Tidy(arguments.root)
    if arguments.compile_commands:
        check_compile_commands(tidy, arguments.compile_commands)
    else:
        check_files(tidy)
        check_crowds(tidy)
        check_rule_lookups(tidy)
        summarize_lengths(tidy)
        summarize_assertions(tidy)
    for finding in tidy.findings:
        print(finding, file=sys.stderr)
    print('%d files, %d findings' % (len(tidy.files), len(tidy.findings)))
    return 1 if tidy.findings or not tidy.files else 0


if __name__ == '__main__':
    sys.exit(main())
