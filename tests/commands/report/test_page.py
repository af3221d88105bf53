#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The page of `recoup report` in headless Chromium: layout, tooltips, copying and colours.

Skipped (exit code 77) where Chromium or its driver is missing. With --keep DIR, it leaves a
screenshot of each page at each width there.
"""
import argparse
import base64
import contextlib
import itertools
import json
import math
import os
import pathlib
import re
import shlex
import sqlite3
import subprocess
import sys
import tempfile
import unittest

import databases

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / 'tools/play'))

import webdriver  # noqa: E402 - found through the line above

SKIPPED = 77
WIDTHS = 390, 1280
PRELUDE = """const $ = (selector, root = document) => [...root.querySelectorAll(selector)];
const charts = $("svg.figure").filter((svg) => svg.getBoundingClientRect().width > 0);
"""
# Each script returns what is wrong.
CHECKS = {
    'clipped': """return $("html, pre, .scroll").filter((box) => box.scrollWidth > box.clientWidth)
        .map((box) => box.textContent.slice(0, 200))""",
    'shrunk or unnamed': """return charts.filter((svg) => !svg.getAttribute("aria-label") ||
        svg.getBoundingClientRect().width < 0.85 * svg.viewBox.baseVal.width)
        .map((svg) => svg.outerHTML.slice(0, 200))""",
    'beyond the edge': """return charts.flatMap((svg) => $("text", svg).filter((text) => {
        const box = text.getBoundingClientRect(), limit = svg.getBoundingClientRect();
        return box.width > 0 && (box.left < limit.left - 4 || box.right > limit.right + 4);
    })).map((text) => text.textContent)""",
    'cut result of a run or name of a row': """return charts.flatMap((svg) => $("text", svg))
        .map((text) => text.firstChild?.textContent ?? "")
        .filter((text) => /\\d slot-|lost,|^#\\d|=/.test(text) && text.endsWith("\\u2026"))""",
    'broken unit': """return $("p").flatMap((p) => {
        const walker = document.createTreeWalker(p, NodeFilter.SHOW_TEXT), broken = [];
        while (walker.nextNode()) {
            for (const found of walker.currentNode.data.matchAll(/slot-h|\\d (s|min)\\b/g)) {
                const range = new Range();
                range.setStart(walker.currentNode, found.index);
                range.setEnd(walker.currentNode, found.index + found[0].length);
                if (range.getClientRects().length > 1) broken.push(p.textContent);
            }
        }
        return broken;
    })""",
    'raw backticks': 'return $("p").map((p) => p.textContent).filter((text) => /`/.test(text))',
    # A box includes the space above and below the letters.
    'overlapping': """return charts.flatMap((svg) => $("text", svg).flatMap((text, i, all) =>
        all.slice(0, i).filter((other) => {
            const a = text.getBoundingClientRect(), b = other.getBoundingClientRect();
            return a.left + 1 < b.right && b.left + 1 < a.right &&
                a.top + 3 < b.bottom && b.top + 3 < a.bottom;
        }).map((other) => text.textContent + " / " + other.textContent)))""",
    # Points can coincide, so another point may answer if its centre is as near.
    'without its tooltip': """return charts
        .flatMap((svg) => $(":is(circle, path, polygon) > title", svg))
        .filter((title) => !title.parentNode.matches(".kept, .lost, .rerun")) // areas
        .filter((title) => {
            const centre = (mark) => {
                const box = mark.getBoundingClientRect();
                return [box.x + box.width / 2, box.y + box.height / 2];
            };
            title.parentNode.scrollIntoView({block: "center"});
            const [x, y] = centre(title.parentNode), hit = document.elementFromPoint(x, y);
            return !hit.querySelector(":scope > title") ||
                Math.hypot(centre(hit)[0] - x, centre(hit)[1] - y) > 8;
        }).map((title) => title.textContent)""",
    'long or unreadable tooltip': """return $("svg title").map((title) => title.textContent)
        .filter((text) => text.length > 400 || /\\de-\\d/.test(text))""",
    'value on a dashed line': """return charts.flatMap((svg) => $("text.value", svg)
        .filter((text) => $("path.running", svg).some((path) => {
            const box = text.getBBox();
            for (let at = 0; at < path.getTotalLength(); at += 4) {
                const {x, y} = path.getPointAtLength(at);
                if (x > box.x && x < box.x + box.width && y > box.y + 3 &&
                    y < box.y + box.height - 3) return true;
            }
            return false;
        }))).map((text) => text.textContent)""",
    'too small to tap': """return $(".copy").filter((button) => innerWidth < 500 &&
        button.offsetHeight < 44).map((button) => button.nextSibling.textContent)""",
    'without its last line break': """return $("pre.paste").map((pre) => pre.textContent)
        .filter((text) => !text.endsWith("\\n"))""",
    'not copied': """return $("pre").filter((pre) => {
        if (!/^\\S*recoup |^\\s*[\\w.-]+: /m.test(pre.textContent)) return false;
        if (!pre.previousElementSibling?.matches("button.copy")) return true;
        pre.previousElementSibling.click();
        return getSelection().toString().trim() !== pre.textContent.trim();
    }).map((pre) => pre.textContent)"""}


def luminance(color):
    parts = [int(color[i:i + 2], 16) / 255 for i in (1, 3, 5)]
    parts = [c / 12.92 if c <= 0.04045 else ((c + 0.055) / 1.055) ** 2.4 for c in parts]
    return 0.2126 * parts[0] + 0.7152 * parts[1] + 0.0722 * parts[2]


def contrast(a, b):
    a, b = luminance(a), luminance(b)
    return (max(a, b) + 0.05) / (min(a, b) + 0.05)


# How colours look without one kind of cones (Machado, Oliveira and Fernandes 2009, severity 1).
SIGHT = {
    'all': ((1, 0, 0), (0, 1, 0), (0, 0, 1)),
    'protanopia': ((0.152286, 1.052583, -0.204868), (0.114503, 0.786281, 0.099216),
                   (-0.003882, -0.048116, 1.051998)),
    'deuteranopia': ((0.367322, 0.860646, -0.227968), (0.280085, 0.672501, 0.047413),
                     (-0.011820, 0.042940, 0.968881)),
}


def seen(color, sight):
    """The colour in CIE L*a*b*, as it is seen."""
    linear = [int(color[i:i + 2], 16) / 255 for i in (1, 3, 5)]
    linear = [c / 12.92 if c <= 0.04045 else ((c + 0.055) / 1.055) ** 2.4 for c in linear]
    r, g, b = (min(1, max(0, sum(m * c for m, c in zip(row, linear)))) for row in SIGHT[sight])
    x, y, z = ((0.4124 * r + 0.3576 * g + 0.1805 * b) / 0.9505,
               0.2126 * r + 0.7152 * g + 0.0722 * b,
               (0.0193 * r + 0.1192 * g + 0.9505 * b) / 1.089)
    x, y, z = (t ** (1 / 3) if t > 0.008856 else 7.787 * t + 16 / 116 for t in (x, y, z))
    return 116 * y - 16, 500 * (x - y), 200 * (y - z)


class Colours(unittest.TestCase):
    """Without a browser: the palette against its paper, in light, dark and print."""
    source = None

    def test_contrast(self):
        with open(os.path.join(self.source, 'program', 'charts', 'web', 'figure.css')) as stream:
            blocks = re.findall(r':root, svg\.figure \{([^}]*)\}', stream.read())
        self.assertEqual(len(blocks), 3)
        for block in blocks:
            colours = dict(re.findall(r'--([a-z0-9]+): (#[0-9a-f]{6});', block))
            paper = colours['paper']
            self.assertGreaterEqual(contrast(colours['ink'], paper), 12)
            self.assertGreaterEqual(contrast(colours['soft'], paper), 4.5)
            for name in ['c%d' % i for i in range(8)] + ['axis', 'lost']:
                self.assertGreaterEqual(contrast(colours[name], paper), 3, name)
            for name in ('c0', 'c1', 'lost'):  # are also the colours of words
                self.assertGreaterEqual(contrast(colours[name], paper), 4.5, name)
            for shade in range(7):  # of a heat map, with the value in it
                words = colours['paper' if shade >= 5 else 'ink']
                self.assertGreaterEqual(contrast(colours['h%d' % shade], words), 4.5, shade)

    def test_colours_differ_for_every_sight(self):
        with open(os.path.join(self.source, 'program', 'charts', 'web', 'figure.css')) as stream:
            blocks = re.findall(r':root, svg\.figure \{([^}]*)\}', stream.read())
        for block in blocks:
            colours = dict(re.findall(r'--([a-z0-9]+): (#[0-9a-f]{6});', block))
            for names in (['c%d' % i for i in range(8)], ['kept', 'lost', 'rerun']):
                for sight in SIGHT:
                    for a, b in itertools.combinations(names, 2):
                        distance = math.dist(seen(colours[a], sight), seen(colours[b], sight))
                        self.assertGreater(distance, 20, (a, b, sight))


class Page(unittest.TestCase):
    recoup = source = keep = None
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.browser = cls.enterClassContext(webdriver.Browser())
        cls.call('examples', '.')

    @classmethod
    def call(cls, *words, code=0):
        done = subprocess.run([cls.recoup, *words], cwd=cls.folder, check=False, text=True,
                              capture_output=True)
        if done.returncode != code:
            raise AssertionError(f'exit code {done.returncode}: {done.stderr}')
        return done.stdout

    def grown(self, name, points, *axes):
        path = self.folder / f'{name}.db'
        databases.single_run(self.recoup, f'{self.source}/scenarios/ideal/trim.yaml', path)
        databases.grow(path, points, 4, axes)
        return path

    def take_screenshot(self, name, width):
        self.browser.resize(width, self.browser.run('return document.body.scrollHeight'))
        shot = self.browser.call('/goog/cdp/execute', {'cmd': 'Page.captureScreenshot',
                                                       'params': {}})
        (self.keep / f'{name}-{width}.png').write_bytes(base64.b64decode(shot['data']))

    def check(self, name, is_advised=False):
        self.call('report', f'{name}.db')
        for width in WIDTHS:
            self.browser.resize(width, 900)
            self.browser.open(self.folder / f'{name}.html')
            self.assertLess(self.browser.run(
                'return document.querySelector(".answer").getBoundingClientRect().bottom'), 500)
            button, chart = self.browser.run(
                PRELUDE + 'return [$(".copy")[0], charts[0]].map((box) => '
                'box.getBoundingClientRect().top)')
            if is_advised:
                self.assertLess(button, min(chart, 1500 if width == 390 else 1000))
            else:
                self.assertLess(chart, min(button, 600))
            self.browser.run(PRELUDE + '$("details").forEach((fold) => { fold.open = true; });'
                             'window.dispatchEvent(new Event("resize"))')
            if self.keep:
                self.take_screenshot(name, width)
            self.assertGreater(self.browser.run(PRELUDE + 'return $("circle > title").length'), 3)
            for fault, script in CHECKS.items():
                with self.subTest(fault, width=width):
                    self.assertEqual(self.browser.run(PRELUDE + script), [])
            self.assertEqual((self.browser.errors(), self.browser.requests()), ([], []))

    def check_sweep(self, path):
        name = pathlib.Path(path).stem
        self.call('sweep', path, '--runs=10', f'--db={name}.db', '--exit-zero')
        self.check(name)

    def test_a_default_sweep(self):
        self.check_sweep('daily.yaml')
        self.assertRegex(self.browser.run(PRELUDE + 'return $("#failovers")[0].textContent'),
                         r'(?s)for failures near .* \(95% CI .*bars show their 95% confidence')

    def check_advice(self, name, job, *options):
        self.call('advise', job, '--runs=10', f'--db={name}.db', *options)
        self.check(name, is_advised=True)

    def copy(self, button):
        """What the clipboard has after a click on a button."""
        self.browser.call('/permissions', {'descriptor': {'name': 'clipboard-read'},
                                           'state': 'granted'})
        self.browser.call(f'/element/{next(iter(button.values()))}/click', {})
        self.browser.wait('document.activeElement.textContent === "Copied"', 10)
        return self.browser.run('return navigator.clipboard.readText()')

    def test_each_step_is_copied_without_the_jvm_options_and_the_risks_follow(self):
        job = pathlib.Path(self.source, 'scenarios/node-loss.yaml').read_text()
        job = job.partition('expect:')[0].replace('yarn-zookeeper', 'kubernetes')
        (self.folder / 'steps.yaml').write_text(
            job.replace('config:\n', 'config:\n  env.java.opts.jobmanager: -Xss2m\n'))
        self.check_advice('steps', 'steps.yaml')
        copied = [self.copy(button) for button in
                  self.browser.run(PRELUDE + 'return $("#answer .copy")')]
        steps = [re.findall(r'# Step (\d) of', text) for text in copied if '# Step' in text]
        self.assertEqual(steps, [[str(i + 1)] for i in range(max(len(steps), 2))])
        pasted = ''.join(text for text in copied if '# Step' in text)
        (self.folder / 'pasted.yaml').write_text((self.folder / 'steps.yaml').read_text()
                                                 .replace('config:\n', f'config:\n{pasted}'))
        self.call('run', 'pasted.yaml')
        self.assertNotRegex(''.join(text for text in copied if not text.startswith('recoup ')),
                            'env.java.|YOUR-')
        self.assertRegex(self.browser.run(PRELUDE + 'return $("#answer")[0].innerText'),
                         r'(?s)^Apply .*# Step 2 .*append -Xrs to the value of .*'
                         r'Risk: .*hang the job.*lose or duplicate rows')

    def test_a_report_has_all_that_the_screen_has(self):
        self.check_advice('spot', 'spot.yaml')
        screen = self.call('advise', 'spot.yaml', '--runs=10').partition('\nNext ')[0]
        page = self.browser.run(PRELUDE + 'return $("#answer")[0].textContent')
        self.assertRegex(screen, '(?s)Per month.*Further.*Remedy, monthly.*Price')
        word = re.compile(r'[a-zA-Z]{4,}|\d[\d.]*\d|\d')
        self.assertEqual([each for each in word.findall(screen) if each not in page], [])
        further = self.browser.run(PRELUDE + 'return $("#answer p").map((p) => p.textContent)'
                                   '.filter((text) => text.includes("The job then loses"))')
        self.assertEqual([text.count('The job then loses') for text in further], [1, 1])

    def test_an_advice_is_told_apart_from_the_rows_of_its_sweep(self):
        self.call('advise', 'daily.yaml', '--runs=10', '--db=advised.db')
        self.call('report', 'advised.db')
        self.browser.open(self.folder / 'advised.html')
        prose, labels = self.browser.run(PRELUDE + 'return ["p", ".wide text"].map((kind) => '
                                         '$(kind).map((each) => each.textContent).join("\\n"))')
        self.assertRegex(prose, '(?s)The changes need Flink 1.20.*it can have other fixes')
        cells = self.browser.run(PRELUDE + 'return $("td").map((cell) => cell.textContent)')
        self.assertEqual({'in the sweep', 'with the fixes'} & set(cells), {'in the sweep'})
        merged = re.findall(r'(?m)^(.*) \(and \d+ equal\)$', labels)
        self.assertTrue(merged)
        self.assertNotRegex(' '.join(merged), 'flush-interval=(10 s|1 min)|fixes=none')

    def offered(self):
        """The commands of the open page, each with the text that introduces it."""
        return [(lead, shlex.split(command.replace('\\\n', ''))[1:]) for lead, command in
                self.browser.run(PRELUDE + '''return $("pre")
                    .filter((pre) => pre.textContent.startsWith("recoup "))
                    .map((pre) => [pre.previousElementSibling.previousElementSibling.textContent,
                                   pre.textContent])''')]

    def test_the_commands_of_a_sweep_do_what_the_page_says(self):
        self.call('sweep', 'orders.yaml', '--vary=min-pause=10s,1min', '--runs=10', '--db=offer.db')
        self.call('report', 'offer.db')
        self.browser.open(self.folder / 'offer.html')
        (promise, advise), (label, run) = self.offered()
        self.assertIn('options to paste, tested with all failure types', promise)
        advice = json.loads(self.call(*advise, '--format=json'))
        self.assertTrue(advice['lines'])
        self.assertGreaterEqual(len(advice['deaths']), 7)
        self.assertIn('To reproduce a run', label)
        with contextlib.closing(sqlite3.connect(self.folder / 'offer.db')) as connection:
            stored = {row[0] for row in connection.execute('SELECT fingerprint FROM run')}
        self.assertIn(json.loads(self.call(*run, '--format=json'))['fingerprint'], stored)

    def test_a_grid(self):
        self.check_sweep('orders-grid.yaml')
        labels = self.browser.run(PRELUDE + 'return $("#failovers .narrow text")'
                                  '.map((text) => text.textContent)')
        self.assertIn('min-pause=1 s', [re.sub(r' \(.*\)', '', text) for text in labels])
        self.assertIn('Labels show what differs from min-pause=', ' '.join(labels))
        self.assertNotRegex(' '.join(labels), r'#\d')

    def test_a_command_has_the_options_that_its_label_names(self):
        self.check_advice('advised-grid', 'orders-grid.yaml')
        label, command = self.browser.run(
            PRELUDE + 'return $("#about > :is(p, pre)").map((part) => part.textContent)')
        # The advice does without a fix that the sweep's rows have.
        self.assertNotIn('-Xrs', ''.join(self.browser.run(
            PRELUDE + 'return $("#answer pre").map((pre) => pre.textContent)')))
        self.assertIn('-Xrs', command)
        self.assertIn('all fixes of the sweep, which can differ from the advised ones', label)

    def test_a_hung_run_does_not_stretch_the_timeline(self):
        self.call('run', 'daily.yaml', '--db=hung.db', '--set=flush-interval=10min',
                  '--set=faults=[{at: 30%, kill: jobmanager}]', code=1)
        self.call('report', 'hung.db')
        self.browser.open(self.folder / 'hung.html')
        labels = self.browser.run(PRELUDE + 'return $("text", $("#failovers .wide")[0])'
                                  '.map((text) => text.textContent)')
        self.assertRegex(' '.join(labels), r'unfinished after \d+ h')
        self.assertIn('10 min', labels)

    def test_conditions(self):
        self.check_sweep('study.yaml')
        labels, titles = self.browser.run(PRELUDE + 'return ["text.value", "title"].map((kind) => '
                                          '$(kind, charts[0]).map((each) => each.textContent))')
        best, = re.findall(r'min-pause (\d+ \w+) in 3 of 3', self.browser.run(
            PRELUDE + 'return $(".answer")[0].textContent'))
        values = set(re.findall(rf'min-pause={best}[^:]*Lost work: ([\d.]+)', ' '.join(titles)))
        self.assertEqual(len(values), 3)
        self.assertLessEqual(values, set(labels))
        self.assertRegex(self.browser.run(PRELUDE + 'return $(".answer")[0].textContent'),
                         r'(workers=15;.*workers=50;.*workers=150| in 3 of 3 conditions)\.')

    def test_a_table_that_cannot_fit_is_stacked(self):
        path = self.grown('long', 3, 'min-pause')
        with contextlib.closing(sqlite3.connect(path)) as connection, connection:
            connection.execute('UPDATE axis SET name = ?', ('x' * 60,))
        self.call('report', path)
        self.browser.resize(390, 900)
        self.browser.open(path.with_suffix('.html'))
        self.assertIn('Lost slot-s', self.browser.run(
            PRELUDE + 'return $(".stacked td").map((cell) => cell.dataset.label)'))
        self.assertEqual(self.browser.run(PRELUDE + CHECKS['clipped']), [])


if __name__ == '__main__':
    parser = argparse.ArgumentParser()
    parser.add_argument('--recoup', required=True, type=os.path.abspath)
    parser.add_argument('--source', required=True, type=os.path.abspath)
    parser.add_argument('--keep', type=pathlib.Path)
    known, rest = parser.parse_known_args()
    Colours.source = Page.source = known.source
    Page.recoup, Page.keep = known.recoup, known.keep
    if not webdriver.is_here():
        print('skipped: apt-get install chromium chromium-driver, then run it again')
        colours = unittest.main(argv=[sys.argv[0], 'Colours'], exit=False)
        sys.exit(SKIPPED if colours.result.wasSuccessful() else 1)
    unittest.main(argv=[sys.argv[0]] + rest)
