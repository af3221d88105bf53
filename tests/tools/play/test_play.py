#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The page of `recoup play` in headless Chromium: it simulates what `recoup run` does.

    test_play.py --recoup PROGRAM --source ROOT --module FILE [--all]

Skipped (exit code 77) where emscripten, Chromium or its driver is missing. --all compares every
shipped scenario instead of a few.
"""
import argparse
import glob
import json
import os
import random
import re
import shlex
import subprocess
import sys
import tempfile
import unittest

import webdriver

SKIPPED = 77
SOME = ('tpcds/q72-defaults', 'upstream/c5-2-coordinator-without-snapshot', 'storage-s3',
        'two-masters-in-a-row', 'ideal/trim')
ODD = '''version: 1
name: odd
about: %s
job: {stages: [{name: a, parallelism: 2, duration: 1 s}]}
cluster: {workers: 1, slots: 2}
faults: [{at: 50%%, kill: master}]
# %s
'''
SINK = '''version: 1
name: sink
profile: flink-1.20
job:
  stages:
    - {name: scan, parallelism: 8, duration: {lognormal: {median: 2 min, sigma: 0.6}},
       source: {connector: filesystem, splits: 80}}
    - {name: sum, parallelism: 16, duration: {lognormal: {median: 1 min, sigma: 0.4}},
       inputs: [scan]}
    - {name: write, parallelism: 16, duration: 1 s, sink: %s, inputs: [sum]}
cluster: {workers: 2, slots: 2}
storage: hdfs
faults: [{at: 60%%, kill: jobmanager}]
config: {high-availability.type: zookeeper, %s}
'''
CONFIG = '''apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: nightly}
spec:
  image: registry.example/nightly
  job: {parallelism: 2}
  flinkConfiguration:
    s3.secret-key: hunter2
    restart-strategy.type: fixed-delay
'''
PAUSE = 'execution.batch.job-recovery.snapshot.min-pause'
CLIPPED = '''return [...document.querySelectorAll("html, pre, .scroll")]
    .filter((box) => box.scrollWidth > box.clientWidth).map((box) => box.textContent)'''
SHOWN = 'document.getElementById("numbers").dataset.fingerprints'
LEASE = 'high-availability.kubernetes.leader-election.lease-duration'
FLUSH = 'job-event.store.write-buffer.flush-interval'
SESSION = 'high-availability.zookeeper.client.session-timeout'
RECOVERY_KEYS = [PAUSE, FLUSH, 'execution.batch.job-recovery.previous-worker.recovery.timeout']
PLACES = '''return [...document.querySelectorAll("input, select, .controls button")]
    .map((control) => Math.round(control.getBoundingClientRect().top + scrollY))'''
# Every position of the sliders and of the list, as the control's id and its value.
POSITIONS = '''return [...document.querySelectorAll("input[type=range], select")]
    .flatMap((control) => (control.options ? [...control.options].map((option) => option.value)
        : Array.from({length: Number(control.max) + 1}, (_, i) => String(i)))
    .map((value) => [control.id, value]))'''
# Repaints the page and returns every text that is drawn.
LABELS = '''const labels = [], prototype = CanvasRenderingContext2D.prototype;
const fillText = prototype.fillText;
prototype.fillText = (text) => labels.push(text);
window.onresize();
prototype.fillText = fillText;
return labels;'''


def native(words):
    """The result of `recoup run WORDS --format json`."""
    done = subprocess.run([Play.recoup, 'run', *words, '--format', 'json'], check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, cwd=Play.source)
    return json.loads(done.stdout)


class Play(unittest.TestCase):
    recoup = source = ''
    scenarios = SOME

    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        cls.browser = webdriver.Browser().__enter__()

    @classmethod
    def tearDownClass(cls):
        cls.browser.__exit__()
        cls.folder.cleanup()

    def page(self, scenario, *options):
        """Makes the page of a scenario, opens it and waits for its first picture."""
        path = os.path.join(self.folder.name, 'page.html')
        done = subprocess.run([self.recoup, 'play', 'scenarios/%s.yaml' % scenario, *options,
                               '-o', path], check=False, stderr=subprocess.PIPE, text=True,
                              cwd=self.source)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.browser.open(path)
        return self.browser.wait(SHOWN)

    def test_fingerprints_are_the_native_ones(self):
        for scenario in self.scenarios:
            with self.subTest(scenario):
                self.assertIn(native(['scenarios/%s.yaml' % scenario])['fingerprint'],
                              self.page(scenario, '--no-tune'))

    def test_a_scenario_without_faults_opens_with_a_crash(self):
        words = ['scenarios/defaults.yaml', '--set']
        crash = native([*words, 'faults=[{at: 50%, kill: master}]'])['fingerprint']
        self.assertIn(crash, self.page('defaults', '--set', 'faults=[]', '--no-tune'))
        self.assertIn('Session timeout',
                      self.browser.run('return document.getElementById("settings").innerText'))

    def test_the_options_are_those_of_advise(self):
        job = ['scenarios/defaults.yaml', '--set', 'cluster.workers=6']
        screen = subprocess.run([self.recoup, 'advise', *job], check=True, text=True,
                                capture_output=True, cwd=self.source).stdout
        self.page('defaults', *job[1:])
        page = self.browser.run('return document.getElementById("take-part").innerText')
        option = re.compile(r'^ {0,4}([a-z][\w-]*\.[\w.-]+: .*|# recoup: .*)', re.MULTILINE)
        self.assertGreater(len(option.findall(screen)), 3)
        self.assertEqual(option.findall(page), option.findall(screen))

    def write_job(self, sink, config):
        path = os.path.join(self.folder.name, 'sink.yaml')
        with open(path, 'w', encoding='utf-8') as stream:
            stream.write(SINK % (sink, config))
        return os.path.relpath(path, os.path.join(self.source, 'scenarios'))[:-len('.yaml')]

    def test_the_page_has_the_warnings_and_choices_of_advise(self):
        job = self.write_job('filesystem', 'execution.batch.job-recovery.enabled: true')
        screen = subprocess.run([self.recoup, 'advise', f'scenarios/{job}.yaml'], check=True,
                                text=True, capture_output=True, cwd=self.source).stdout
        self.page(job)
        self.assertIn(' '.join(screen.split('. ')[1].split()), ' '.join(self.text('lines').split()))
        for words in 'FORWARD-EDGE', 'enableCompact', '--accept SINK-TWICE', 'JobManager crash':
            self.assertIn(words, self.text('lines'))
        self.assertNotIn(self.folder.name, self.text('lines'))
        for width in 390, 1280:
            self.browser.resize(width, 800)
            self.assertEqual(self.browser.run(CLIPPED), [])

    def test_the_fixes_that_need_a_decision_can_be_tried(self):
        self.page(self.write_job('kafka', 'restart-strategy.type: none'), '--no-tune',
                  '--set=job.stages.write.duration=1min')
        advised = self.text('command')
        self.assertIn('restarts', self.text('further-fixes'))
        self.assertNotIn('restart-strategy', advised)
        self.change('document.getElementById("accepted").click()')
        self.assertIn('restart-strategy', self.text('command'))
        self.assert_controls_match_the_run()
        (command,) = self.code()
        self.assertRegex(command, '^recoup advise .* --accept SINK-TWICE$')
        self.change('document.getElementById("reset").click()')
        self.assertEqual(self.text('command'), advised)

    def test_the_delay_at_the_top_is_that_of_the_advice(self):
        self.page('../docs/examples/slow-node')
        self.browser.wait('document.getElementById("verdict").textContent.includes("of 40")')
        shown = re.findall(r'(\d+) min(?: (\d+) s)? \u00b1', self.text('verdict'))
        row = re.search(r"Scenario's faults.*\s([\d.]+)\s(?:->|\u2192)\s([\d.]+)\s*$",
                        self.browser.run('return document.getElementById("lines").innerText'),
                        re.MULTILINE)
        for (minutes, seconds), cell in zip(shown, row.groups(), strict=True):
            self.assertAlmostEqual(int(minutes) + int(seconds or 0) / 60, float(cell), delta=0.5)

    def test_a_tuned_value_has_a_slider_and_jvm_options_stay_private(self):
        self.page(self.write_job('kafka', 'env.java.opts.jobmanager: -Duser.name=hunter2'))
        self.assertIn('(recommended)', self.sliders()[PAUSE][0])
        self.assertIn('append -Xrs to the value of', self.text('lines'))
        self.assertNotIn('hunter2', self.browser.run('return document.documentElement.innerHTML'))
        self.assert_controls_match_the_run()

    def test_controls_match_the_run_after_back(self):
        self.page('defaults', '--no-tune')
        values = ('return [...document.querySelectorAll("input, select")]'
                  '.map((input) => [input.value, input.checked])')
        by_command = {self.text('command'): self.browser.run(values)}
        for selector, keys in (('select', 'TaskManager loss'), ('input[inputmode]', '7\ue007')):
            found = self.browser.call('/element', {'using': 'css selector', 'value': selector})
            self.browser.call(f'/element/{next(iter(found.values()))}/value', {'text': keys})
        self.browser.wait('document.getElementById("command").textContent.includes("--seed 17")')
        by_command[self.text('command')] = self.browser.run(values)
        self.browser.call('/url', {'url': 'about:blank'})
        self.browser.call('/back', {})
        self.browser.wait(SHOWN)
        self.assertEqual(self.browser.run(values), by_command[self.text('command')])

    def test_a_page_and_a_report_do_not_take_each_other_s_name(self):
        play, report = ('play', 'job.yaml', '--no-tune'), ('report', 'job.db')
        for first, second in (play, report), (report, play):
            with tempfile.TemporaryDirectory() as folder:
                with open(os.path.join(folder, 'job.yaml'), 'w', encoding='utf-8') as stream:
                    stream.write(ODD % ('x', 'x'))
                for words in (('run', 'job.yaml', '--db', 'job.db'), first, second, first, second):
                    subprocess.run([self.recoup, *words], check=True, capture_output=True,
                                   cwd=folder)
                self.assertEqual(sorted(glob.glob('*.html', root_dir=folder)),
                                 [f'job-{second[0]}.html', 'job.html'])

    def test_a_slider_does_what_its_command_does(self):
        self.page('defaults', '--set', 'cluster.workers=6', '--no-tune')
        before = self.browser.run('return document.body.dataset.turn')
        self.browser.run('''const slider = document.getElementById("crash");
                            slider.value = 30;
                            slider.dispatchEvent(new Event("input"));''')
        self.browser.wait('Number(document.body.dataset.turn) > %s' % before)
        command = self.browser.run('return document.getElementById("command").textContent')
        words = shlex.split(command)
        self.assertEqual(words[:2], ['recoup', 'run'])
        self.assertIn('cluster.workers=6', words)
        self.assertIn('faults=[{at: 30%, kill: jobmanager}]', words)
        self.assertIn(native(words[2:])['fingerprint'], self.browser.run('return ' + SHOWN))

    def test_a_configuration_counts_and_keeps_its_secrets(self):
        config = os.path.join(self.folder.name, 'flink.yaml')
        own = os.path.join(self.folder.name, 'own.yaml')
        with open(config, 'w', encoding='utf-8') as stream:
            stream.write(CONFIG)
        with open(own, 'w', encoding='utf-8') as stream:
            stream.write('profile: flink-1.20\nconfig-file: flink.yaml#nightly\n')
            stream.write(ODD % ('x', 'x'))
        standby = ('--set', 'config.kubernetes.jobmanager.replicas=2')
        traced = ('--set', f'job.stages.0.duration={{trace: {self.folder.name}/t.csv, column: s}}')
        with open(os.path.join(self.folder.name, 't.csv'), 'w', encoding='utf-8') as stream:
            stream.write('s;user\n1,5;hunter2\n20;hunter2\n')
        for words in (['scenarios/defaults.yaml', '--set', f'config-file={config}', *standby],
                      [own, *traced]):
            with self.subTest(words):
                page = os.path.join(self.folder.name, 'config.html')
                subprocess.run([self.recoup, 'play', *words, '--no-tune', '-o', page], check=True,
                               stderr=subprocess.DEVNULL, cwd=self.source)
                with open(page, encoding='utf-8') as stream:
                    text = stream.read()
                self.assertNotIn('hunter2', text)
                self.assertNotIn('registry.example', text)
                self.browser.open(page)
                self.assertIn(native(words)['fingerprint'], self.browser.wait(SHOWN))

    def test_it_asks_nobody_and_names_everything(self):
        self.page('defaults')
        self.browser.wait('/^([3-9]|..) of/.test(document.getElementById("seeds").innerText)')
        self.assertEqual(self.browser.requests(), [])
        self.assertEqual(self.browser.errors(), [])
        unnamed = self.browser.run('''return [...document.querySelectorAll("input, select")]
            .filter((input) => input.labels.length === 0).map((input) => input.id)''')
        self.assertEqual(unnamed, [])
        wide = self.browser.run('''return document.documentElement.scrollWidth >
                                   document.documentElement.clientWidth''')
        self.assertFalse(wide)

    def test_a_scenario_may_leave_the_jobmanager_alone(self):
        # The list takes the place of the file's, whose fault waits for a stage.
        own = ('--set', 'faults=[{at: 50%, kill: worker}]', '--set',
               'config.restart-strategy.type=none')
        self.assertIn(native(['scenarios/defaults.yaml', *own])['fingerprint'],
                      self.page('defaults', *own))
        self.assertIn('Current settings: fails after', self.text('today-title'))
        self.browser.wait('document.getElementById("verdict").textContent.includes("of 40")')
        bad = self.browser.run('return document.querySelector("#numbers td").textContent')
        self.assertEqual(bad, '40 of 40')
        self.assertIn('NO-RESTART', self.text('cause'))
        self.assertIn('(NO-RESTART)', self.text('verdict'))
        kind = self.browser.run('return document.querySelector("select").selectedOptions[0].text')
        self.assertEqual(kind, 'As in the scenario')
        self.assertNotIn('NaN', self.browser.run('return document.body.innerText'))

    def text(self, name):
        return self.browser.run(f'return document.getElementById("{name}").textContent')

    def test_it_starts_from_the_advice_and_timeouts_follow_each_other(self):
        sets = ('--set', 'preset=kubernetes', '--set', 'faults=[{at: 75%, kill: master}]')
        self.page('node-loss', *sets)
        advice = json.loads(subprocess.run(
            [self.recoup, 'advise', 'scenarios/node-loss.yaml', *sets, '--format', 'json'],
            capture_output=True, check=True, cwd=self.source).stdout)
        # The options that a client needs appear a second time.
        self.assertCountEqual({line.strip() for line in self.code()
                               if line != 'config:' and '# ' not in line},
                              [x['text'] for x in advice['lines']])
        self.assertIn('# Cost: each failover takes about 1 min longer. (K8S-RACE)',
                      self.text('lines'))
        self.browser.wait('document.getElementById("verdict").textContent.includes("of 40")')
        runs = native(['scenarios/node-loss.yaml', *sets, '--runs', '40'])['summary']
        self.assertRegex(self.text('verdict'),
                         f', {runs["outcomes"]["failed"]} of 40 .*With the changes, 0 of 40')
        self.move('heartbeat.timeout', '2 min')
        self.assertEqual(self.sliders()[LEASE][0], '145 s (follows)')
        self.assertNotIn('K8S-RACE', self.text('findings') + self.text('warnings'))
        # The user's value stays even if it is the one at which the slider started.
        self.move(LEASE, '75 s')
        self.assertEqual([self.sliders()[key][0] for key in (LEASE, 'heartbeat.timeout')],
                         ['75 s (recommended)', '2 min'])
        self.assertIn('K8S-RACE', self.text('findings') + self.text('warnings'))
        self.assertEqual(self.code()[0].count('--vary'), 2)
        self.change('document.getElementById("reset").click()')
        self.move(LEASE, '1 min')
        self.assertEqual(self.sliders()['heartbeat.timeout'][0], '35 s (follows)')
        self.assertIn('renew-deadline: 35 s', self.text('dependents'))
        (command,) = self.code()
        self.assertEqual(re.findall('--vary .*', command), [f"--vary 'config.{LEASE}=1 min'"])
        # The sweep behind the command moves the same option as the page.
        sweep = subprocess.run([self.recoup, 'sweep', *shlex.split(command)[2:], '--runs=2',
                                '--exit-zero', f'--db={self.folder.name}/lease.db'], check=True,
                               text=True, capture_output=True, cwd=self.source).stdout
        self.assertRegex(' '.join(sweep.split()), 'heartbeat.timeout moves [^.]* 35 s at 1 min')

    def test_a_recommended_value_without_the_fixes_asks_for_them(self):
        self.page('node-loss', '--set', 'preset=kubernetes', '--no-tune')
        self.change('document.getElementById("advised").click()')
        self.move(LEASE, '75 s')
        self.assertEqual(self.sliders()[LEASE][0], '75 s (recommended)')
        self.assertEqual(self.text('lines'), 'This run lacks the recommended fixes. Apply them to '
                         'get their options.')

    def set_control(self, name, value):
        self.change(f'''const control = document.getElementById("{name}");
            control.value = "{value}";
            control.dispatchEvent(new Event(control.options ? "change" : "input"))''')

    def walk(self, width, seed):
        """Visits every position of every control in a random order."""
        self.browser.resize(width, 800)
        places, positions = self.browser.run(PLACES), self.browser.run(POSITIONS)
        generator = random.Random(seed)
        generator.shuffle(positions)
        # The sliders of the options are walked twice: with the fixes, and without them.
        second = [position for position in reversed(positions) if position[0] != 'crash']
        for i, (name, value) in enumerate(positions + second):
            if i == len(positions):
                self.change('document.getElementById("reset").click()')
                self.change('document.getElementById("advised").click()')
            with self.subTest(width=width, step=i, control=name, value=value):
                self.set_control(name, value)
                self.assert_controls_match_the_run()
                self.assertEqual(self.browser.run(PLACES), places)
        self.assertEqual((self.browser.run(CLIPPED), self.browser.errors()), ([], []))

    def test_every_position_of_every_control_gives_the_result_of_run(self):
        self.page(self.write_job('kafka', ''), '--set', 'high-availability.type=kubernetes')
        self.assertIn(LEASE, self.sliders())
        self.walk(390, seed=1)
        self.page(self.write_job('filesystem', 'execution.batch.job-recovery.enabled: true'),
                  '--accept', 'SINK-TWICE')
        self.walk(1280, seed=2)

    def test_the_options_of_recovery_have_sliders_even_if_the_run_meets_no_failure(self):
        for profile in 'flink-1.20', 'hardened':
            self.page('defaults', '--no-tune', '--set', f'profile={profile}', '--set',
                      'faults=[{at: 300 d, kill: master}]')
            self.assertLessEqual({*RECOVERY_KEYS, 'heartbeat.timeout'}, set(self.sliders()))
            self.assert_controls_match_the_run()
            for value in '2 s', '5 s', '10 s':
                self.move(PAUSE, value)
                self.assert_controls_match_the_run()

    def test_a_new_run_is_shown_whole_and_without_the_old_caption(self):
        self.page('defaults', '--no-tune')
        hint = self.text('moment')
        self.set_control('crash', 80)
        whole = self.browser.run(LABELS)
        for button in 'next', 'play':
            self.set_control('crash', 10)
            self.browser.run(f'document.getElementById("{button}").click()')
            self.set_control('crash', 80)
            self.assertEqual((self.browser.run(LABELS), self.text('moment'), self.text('play')),
                             (whole, hint, 'Play'))
        self.browser.run('document.getElementById("next").click()')
        self.change('document.getElementById("reset").click()')
        self.assertEqual(self.text('moment'), hint)

    def test_a_tap_shows_a_subtask(self):
        self.page('defaults', '--no-tune')
        self.browser.resize(390, 800)
        box = self.browser.run('return document.getElementById("today").getBoundingClientRect()')
        point = {'x': box['x'] + 85, 'y': box['y'] + 120}
        for kind, points in ('touchStart', [point]), ('touchEnd', []):
            self.browser.call('/goog/cdp/execute', {'cmd': 'Input.dispatchTouchEvent', 'params': {
                'type': kind, 'touchPoints': points}})
        self.browser.wait('document.getElementById("moment").textContent.includes("attempt 0")', 10)

    def press(self, key, shift=False):
        self.browser.run('document.getElementById("today").dispatchEvent(new KeyboardEvent('
                         '"keydown", {key: arguments[0], shiftKey: arguments[1]}))', key, shift)
        return self.text('moment')

    def test_keys_reach_every_subtask(self):
        self.page(self.write_job('kafka', ''), '--no-tune',
                  '--set=faults=[{at: 9 d, kill: master}]')
        seen = set()
        for _ in range(4):  # slots
            seen.add(self.press('ArrowDown'))
            for key in 'ArrowLeft', 'ArrowRight':
                seen.update(self.press(key, shift=True) for _ in range(20))
        self.assertEqual(len({text.partition(',')[0] for text in seen}), 8 + 16 + 16)

    def test_buttons_reach_the_slots_that_a_finger_covers(self):
        self.page('../docs/examples/orders', '--no-tune')
        self.browser.resize(390, 800)
        seen = []
        for button in 'below', 'below', 'above':
            self.assertGreaterEqual(self.browser.run(f'''const button = document.getElementById(
                "{button}"); button.click(); return button.offsetHeight'''), 44)
            seen.append(self.text('moment'))
        self.assertRegex(seen[0], r'^\w+\[\d+\], attempt 0')
        self.assertEqual([text == seen[0] for text in seen], [True, False, True])

    def test_every_offered_command_does_what_the_page_says(self):
        def advise():
            (command,) = self.code()
            return json.loads(subprocess.run(
                [self.recoup, *shlex.split(command)[1:], '--format=json'], check=True,
                capture_output=True, cwd=self.source).stdout)

        self.page(self.write_job('kafka', 'restart-strategy.type: none'), '--no-tune',
                  '--set=job.stages.write.duration=1min')
        self.change('document.getElementById("accepted").click()')
        self.assertIn('this command prints the options to paste', self.text('lines'))
        self.assertIn('restart-strategy.type', [line['key'] for line in advise()['lines']])
        self.assert_controls_match_the_run()
        self.page('../docs/examples/orders', '--no-tune')
        self.move(PAUSE, '10 s')
        self.assertIn('tries the best under all failure types, and prints the options to paste',
                      self.text('lines'))
        advice = advise()
        self.assertIn(f'{PAUSE}: 10 s', [line['text'] for line in advice['lines']])
        self.assertGreaterEqual(len(advice['deaths']), 7)
        self.assert_controls_match_the_run()
        self.move(PAUSE, '0 s')
        self.assertIn('A snapshot pause of 0 s', self.text('warnings'))

    def test_the_page_has_the_monthly_costs_and_each_alternative_apart(self):
        self.page('../docs/examples/spot', '--no-tune')
        self.assertRegex(self.text('lines'), '(?s)Per month.*Remedy, monthly.*Price')
        self.assertEqual(self.browser.run('''return [...document.querySelectorAll("#lines p")]
            .filter((p) => p.textContent.includes("The job then loses")).length'''), 2)
        for width in 390, 1280:
            self.browser.resize(width, 800)
            self.assertEqual(self.browser.run(CLIPPED), [])

    def change(self, script):
        """Runs a script that changes a control, and waits for the new runs."""
        before = self.browser.run('return document.body.dataset.turn')
        self.browser.run(script)
        self.browser.wait(f'Number(document.body.dataset.turn) > {before} || '
                          '!document.getElementById("error").hidden')
        self.assertEqual(self.text('error'), '')

    def sliders(self):
        """The value beside each slider, and its position."""
        return self.browser.run("""return Object.fromEntries(
            [...document.querySelectorAll("input[data-key]")].map((slider) => [
                slider.dataset.key,
                [slider.parentNode.querySelector("output").textContent, slider.value]]))""")

    def assert_controls_match_the_run(self):
        sets = [f'--set=config.{key}={text.partition(" (")[0]}'
                for key, (text, _) in self.sliders().items()]
        words = shlex.split(self.text('command'))[2:]
        for more in [], sets:
            self.assertEqual(native(words + more)['fingerprint'],
                             self.browser.run('return ' + SHOWN).split()[1])

    def test_controls_work_in_any_order(self):
        slide = ('const slider = [...document.querySelectorAll("label")].find((label) => '
                 'label.textContent.includes("Snapshot")).control; slider.value = slider.max;'
                 'slider.dispatchEvent(new Event("input"))')
        toggle = 'document.getElementById("advised").click()'
        reset = 'document.getElementById("reset").click()'
        self.page('../docs/examples/daily')
        advised, options = self.sliders(), self.code()
        value = re.fullmatch(r'(\d+ s) \(recommended\)', advised[PAUSE][0])[1]
        self.assertIn(f'{PAUSE}: {value}', options)
        for width in 390, 1280:
            self.browser.resize(width, 800)
            for script, is_advice in ((slide, False), (reset, True), (toggle, False),
                                      (toggle, True), (toggle, False), (slide, False),
                                      (toggle, False), (reset, True)):
                self.change(script)
                self.assert_controls_match_the_run()
                self.assertEqual(self.sliders() == advised, is_advice)
                self.assertEqual(self.code() == options, is_advice)
                self.assertEqual('Copy the options' in self.text('lines'), is_advice)
                self.assertEqual(self.browser.run(CLIPPED), [])
        self.change(slide)
        (command,) = self.code()
        self.assertRegex(command,
                         rf'^recoup advise .*daily.yaml --vary .config.{PAUSE}=\d+ (min|h).$')
        subprocess.run([self.recoup, *shlex.split(command)[1:]], check=True, capture_output=True,
                       cwd=self.source)
        self.change(reset)
        self.move(FLUSH, '10 s')
        self.assertIn(f"--vary 'config.{PAUSE}={value}'", self.code()[0])

    def test_a_value_of_the_user_stays(self):
        self.page('../docs/examples/daily', '--no-tune')
        own = {SESSION: '5 s', 'heartbeat.timeout': '2 min', FLUSH: '10 s'}
        self.move(SESSION, '10 min')
        self.assertIn('(follows)', self.sliders()['heartbeat.timeout'][0])
        for key, value in own.items():
            self.move(key, value)
        for _ in range(3):
            self.assertEqual({key: self.sliders()[key][0] for key in own}, own)
            self.assert_controls_match_the_run()
            self.change('document.getElementById("advised").click()')
        self.set_control('crash', 30)
        for kind in '', 'killed':
            self.set_control('failure', kind)
        self.assertIn('at: 30%', self.text('command'))

    def warned(self):
        return self.browser.run('return [...document.querySelectorAll(".warned input")]'
                                '.map((slider) => slider.dataset.key)')

    def test_a_flush_interval_that_undoes_a_fix_has_a_warning(self):
        self.page('../docs/examples/orders', '--no-tune', '--set=job.stages.0.duration=5s',
                  '--set=job.stages.1.duration=5s', '--set=job.stages.2.duration=5s',
                  '--set=config.execution.batch.job-recovery.enabled=false')
        self.assertNotIn('FIRST-SECOND', self.text('warnings'))
        for value in '1 s', '500 ms':
            self.move(FLUSH, value)
            self.assertIn('FIRST-SECOND', self.text('warnings'))
        # Without the fixes, that value only shortens the job's own interval.
        self.change('document.getElementById("advised").click()')
        self.assertNotIn('FIRST-SECOND', self.text('warnings'))

    def test_every_value_that_lint_rejects_has_a_warning(self):
        # The page's simulator does not get the heap, so only `play` itself can check its rule.
        heap = '--set=config.jobmanager.memory.heap.size=300m'
        self.page('../docs/examples/daily', '--no-tune', heap)
        self.change('document.getElementById("advised").click()')

        def lint():
            words = shlex.split(self.text('command'))[2:-2]
            screen = subprocess.run([self.recoup, 'lint', *words], check=False, text=True,
                                    capture_output=True, cwd=self.source).stderr
            return set(re.findall(r'(?:error|warning|note) ([A-Z][A-Z0-9-]+):', screen))

        usual, seen = lint(), set()
        for key, values in ((PAUSE, ('0 s', '500 ms', '1 s')), (FLUSH, ('2 s', '10 min', '1 s')),
                            (RECOVERY_KEYS[2], ('1 s', '30 s'))):
            for value in values:
                self.move(key, value)
                rules = lint() - usual
                self.assertEqual(set(re.findall(r'([A-Z][A-Z0-9-]+):', self.text('warnings'))),
                                 rules, (key, value))
                self.assertEqual(self.warned(), [key] if rules else [])
                seen |= rules
        self.assertEqual(seen, {'ZERO-PAUSE', 'HEAP', 'FLUSH-LONG', 'WAIT-SHORT'})
        self.move(SESSION, '5 s')
        self.assertIn('Session timeout, TIMEOUTS', self.text('warnings'))

    def test_a_hung_run_is_legible_and_wins_nothing(self):
        self.page('../docs/examples/daily', '--no-tune')
        self.browser.resize(1280, 800)
        self.move(FLUSH, '10 min')
        self.set_control('crash', 30)
        self.assertIn('hangs', self.text('changed-title'))
        labels = self.browser.run(LABELS)
        self.assertIn('hangs \u2192', labels)
        self.assertEqual({x.split()[1] for x in labels if re.fullmatch(r'\d+ \w+', x)}, {'min'})
        self.assertEqual(self.browser.run('return document.querySelectorAll(".better").length'), 0)
        self.assertIn('does not end', self.text('numbers'))
        self.assertIn('duration without faults', self.text('delays'))
        self.browser.run('document.getElementById("back").click()')
        self.assertRegex(self.text('moment'), r'^\d+ min.* hangs until the simulation ends')
        self.move(FLUSH, '1 s')
        self.assertEqual(self.text('delays'), '')

    def test_an_outdated_result_looks_outdated(self):
        self.page('defaults', '--no-tune')
        looks = '''return [document.getElementById("outcome").textContent.includes("simulating"),
            document.getElementById("take-part").inert,
            document.getElementById("numbers").closest(".busy .result") !== null]'''
        self.assertEqual(self.browser.run('''const slider = document.getElementById("crash");
            for (slider.value = 0; slider.value < 90; slider.value++)
                slider.dispatchEvent(new Event("input"));''' + looks), [True] * 3)
        self.browser.wait('document.getElementById("command").textContent.includes("89%")')
        self.assertEqual(self.browser.run(looks), [False] * 3)

    def test_the_focus_is_not_under_the_bar_of_a_phone(self):
        self.page('defaults', '--no-tune')
        self.browser.resize(390, 400)
        self.browser.run('''const seed = document.querySelector("input[inputmode]");
                            seed.focus();
                            seed.scrollIntoView({block: "center"})''')
        for _ in range(len(self.sliders()) + 2):
            self.browser.call('/actions', {'actions': [{'type': 'key', 'id': 'keys', 'actions': [
                {'type': kind, 'value': key} for kind in ('keyDown', 'keyUp')
                for key in '\ue008\ue004']}]})  # Shift+Tab
            control, bar = self.browser.run(
                'return [document.activeElement.parentNode, document.getElementById("outcome")]'
                '.map((box) => box.getBoundingClientRect().toJSON())')
            self.assertGreaterEqual(control['top'], bar['bottom'] - 1)

    def test_the_fault_of_the_scenario_has_its_time_and_no_internal_name(self):
        job = self.write_job('kafka', '')
        self.page(job, '--no-tune')
        self.assertEqual(self.browser.run('return document.getElementById("crash").value'), '60')
        self.page(job, '--no-tune', '--set', 'execution.batch.job-recovery.enabled=true', '--set',
                  'faults=[{at: 20%, freeze: storage, for: 2 min}, {at: 60%, kill: jobmanager}]')
        said = self.browser.run('''return Array.from({length: 12}, () => {
            document.getElementById("next").click();
            return document.getElementById("moment").textContent; }).join(" ")''')
        self.assertRegex(said, 'a storage freeze.* waits .*a JobManager crash')
        self.assertNotIn('fault-', said)

    def test_a_failure_can_reach_the_end_of_a_delayed_job(self):
        last = 'return Number(document.getElementById("crash").max)'
        job = self.write_job('kafka', '')
        self.page(job, '--no-tune')
        self.assertLessEqual(self.browser.run(last), 100)
        self.page(job, '--no-tune', '--set', 'faults=[{at: 0 s, slow: taskmanager, factor: 3}]')
        self.assertEqual(self.browser.run(last), 150)  # `recoup run` gives a delay of 49.8%
        self.set_control('crash', 140)
        self.assertIn('140%', self.text('command'))
        self.assertIn('at 140% of the usual duration',
                      self.browser.run('return document.body.innerText'))

    def test_text_for_a_terminal_is_set_as_prose(self):
        self.page('../docs/examples/daily', '--no-tune')
        self.assertNotIn('`', self.browser.run('return document.body.innerText'))
        self.assertRegex(self.browser.run('return document.querySelector("#verdict").innerHTML'),
                         r'<span class="whole">[\d.]+ (slot-hours|min)</span>')

    def test_speculative_copies_are_drawn(self):
        count = '''const canvas = document.getElementById("today");
            const swatch = document.querySelector(".swatch.copy-won");
            const colour = getComputedStyle(swatch).backgroundColor;
            const {data} = canvas.getContext("2d").getImageData(0, 0, canvas.width, 200);
            return data.filter((_, i) => i % 4 === 0 &&
                `rgb(${data.slice(i, i + 3).join(", ")})` === colour).length'''
        self.browser.resize(1280, 800)
        for enabled in True, False:
            self.page('../docs/examples/slow-node', '--no-tune', '--seed=2', '--set',
                      f'config.execution.batch.speculative.enabled={str(enabled).lower()}')
            self.assertEqual(self.browser.run(count) > 100, enabled)
            shown = self.browser.run('return document.body.innerText')
            self.assertIn('Slow TaskManager', shown)
            for words in 'Copy won', 'Copy lost', 'join: 4 copies won':
                self.assertEqual(words in shown, enabled, words)

    def test_a_seed_is_exact_or_an_error(self):
        enter = ('const seed = document.querySelector("input[inputmode]"); seed.value = "%s";'
                 'seed.dispatchEvent(new Event("change"))')
        shown = self.page('defaults', '--no-tune', '--seed', str(2**63 - 1))
        self.assertIn(native(['scenarios/defaults.yaml', f'--seed={2**63 - 1}'])['fingerprint'],
                      shown)
        for wrong in '-5', '1.5', '', 2**63:
            self.browser.run(enter % wrong)
            self.assertIn('whole number', self.text('error'))
            self.assertIn('no result', self.text('verdict'))
        self.browser.run(enter % 1339068651053309361)
        self.browser.wait('document.getElementById("error").hidden')
        self.assertIn('--seed 1339068651053309361', self.text('command'))
        self.assertEqual(self.text('error'), '')
        self.assert_controls_match_the_run()

    def test_a_suppressed_rule_is_not_reported_against_the_advice(self):
        self.page('../tests/records/cases/first-use/nightly', '--no-tune')
        self.assertNotIn('STORE-HANG', ''.join(map(self.text, ('findings', 'warnings', 'verdict'))))
        self.assertIn('executor.parallelism-max: "1"', self.text('lines'))
        self.browser.wait('document.getElementById("verdict").textContent.includes("of 40")')
        means = re.findall(r'effective delay (\d[^,]*),', self.text('seeds'))
        self.assertNotEqual(*means)
        self.assertIn(f'mean effective delay is {means[0]}; with the changes, {means[1]}.',
                      self.text('verdict'))

    def code(self):
        return self.browser.run('return [...document.querySelectorAll("#lines pre")]'
                                '.map((pre) => pre.textContent).join("")').splitlines()

    def move(self, key, text):
        """Moves the slider of an option to the step with this value."""
        name, step = self.browser.run('''const [key, text] = arguments;
            const {sliders} = JSON.parse(document.getElementById("data").textContent);
            return [document.querySelector(`[data-key="${key}"]`).id,
                sliders.find((s) => s.key === key).steps.findIndex((s) => s.text === text)]''',
                                      key, text)
        self.assertGreaterEqual(step, 0)
        self.set_control(name, step)

    def test_options_are_for_the_users_file(self):
        config = os.path.join(self.folder.name, 'nightly.yaml')
        with open(config, 'w', encoding='utf-8') as stream:
            stream.write(CONFIG + '    high-availability.type: zookeeper\n'
                         '    heartbeat.timeout: 40 s\n'
                         '    high-availability.zookeeper.client.session-timeout: 20 s\n'
                         '    high-availability.storageDir: hdfs:///ha\n')
        self.page('defaults', '--no-tune', '--config', config)
        self.assertIn('nightly.yaml:9', self.text('lines'))
        self.assertIn('    execution.batch.job-recovery.enabled: "true"', self.code())

    def test_zoom(self):
        self.page('defaults', '--no-tune')
        self.browser.resize(60, 800)  # no room for the plot
        self.assertLess(len(self.browser.run(LABELS)), 100)
        self.browser.resize(1280, 800)
        whole = self.browser.run(LABELS)
        box = self.browser.run('return document.getElementById("today").getBoundingClientRect()')
        y = int(box['y']) + 100
        self.browser.call('/actions', {'actions': [{'type': 'pointer', 'id': 'mouse', 'actions': [
            {'type': 'pointerMove', 'x': int(box['x'] + box['width'] * 0.6), 'y': y},
            {'type': 'pointerDown', 'button': 0},
            {'type': 'pointerMove', 'x': int(box['x'] + box['width'] * 0.7), 'y': y},
            {'type': 'pointerUp', 'button': 0}]}]})
        self.assertFalse([x for x in self.browser.run(LABELS) if x.startswith('0 ')])
        self.browser.run('document.getElementById("whole").click()')
        self.assertEqual(self.browser.run(LABELS), whole)
        for ctrl in (False, True):
            self.browser.run('''document.getElementById("changed").dispatchEvent(new WheelEvent(
                "wheel", {deltaY: -400, ctrlKey: arguments[0], clientX: 300}))''', ctrl)
            self.assertEqual(self.browser.run(LABELS) != whole, ctrl)

    def test_keys_step_through_the_decisions(self):
        self.page('defaults', '--no-tune')
        said = []
        for _ in range(3):
            self.browser.run('''document.getElementById("today").dispatchEvent(
                                new KeyboardEvent("keydown", {key: "ArrowRight"}))''')
            said.append(self.browser.run('return document.getElementById("moment").textContent'))
        self.assertRegex(said[0], 'is injected: a JobManager crash.* detects the loss')
        self.assertRegex(self.text('verdict'), r'loses [\d.]+ slot-hours')
        self.assertEqual(len(set(said)), 3, said)

    def test_the_timeline_is_labelled_and_next_to_the_sliders(self):
        self.page('defaults', '--no-tune')
        for width in (390, 1280):
            self.browser.resize(width, 800)
            labels = self.browser.run(LABELS)
            for label in ('Time', 'JobManager', 'Stages', 'Task slots', 'Event log', 'scan'):
                self.assertIn(label, labels)
            self.assertGreater(len({x for x in labels if re.fullmatch(r'\d+ (s|min)', x)}), 1)
            timeline, sliders = self.browser.run(
                'return ["changed", "settings"].map((id) => '
                'document.getElementById(id).getBoundingClientRect().toJSON())')
            self.assertLessEqual(sliders['right'], width)
            self.assertLess(timeline['bottom'], 800)
            if width == 390:
                self.assertGreater(sliders['top'], timeline['bottom'])
            else:
                self.assertGreater(sliders['left'], timeline['right'])
                self.assertLess(sliders['bottom'], 800)

    def test_text_of_users_stays_text(self):
        path = os.path.join(self.folder.name, 'odd.yaml')
        odd = '</script><script>document.title = "no"</script><!-- <b>x'
        with open(path, 'w', encoding='utf-8') as stream:
            stream.write(ODD % (json.dumps(odd), odd))
        page = os.path.join(self.folder.name, 'odd.html')
        done = subprocess.run([self.recoup, 'play', path, '-o', page], check=False,
                              stderr=subprocess.PIPE, text=True)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.browser.open(page)
        self.browser.wait(SHOWN)
        self.assertNotEqual(self.browser.run('return document.title'), 'no')
        self.assertEqual(self.browser.run('return document.querySelector(".about").textContent'),
                         odd)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument('--recoup', required=True)
    parser.add_argument('--source', required=True)
    parser.add_argument('--module', required=True)
    parser.add_argument('--all', action='store_true')
    arguments, rest = parser.parse_known_args()
    Play.recoup, Play.source = os.path.abspath(arguments.recoup), arguments.source
    if not webdriver.is_here():
        print('skipped: apt-get install chromium chromium-driver, then run it again')
        return SKIPPED
    made = subprocess.run([os.path.join(arguments.source, 'scripts', 'play-module'), '-o',
                           arguments.module], check=False)
    if made.returncode == 2:
        return SKIPPED
    if made.returncode != 0:
        return 1
    if arguments.all:
        folder = os.path.join(arguments.source, 'scenarios')
        Play.scenarios = [os.path.relpath(path, folder)[:-5] for path in
                          sorted(glob.glob(os.path.join(folder, '**', '*.yaml'), recursive=True))
                          if 'sweeps' not in path and 'base' not in os.path.basename(path)]
    return 0 if unittest.main(argv=sys.argv[:1] + rest, exit=False).result.wasSuccessful() else 1


if __name__ == '__main__':
    sys.exit(main())
