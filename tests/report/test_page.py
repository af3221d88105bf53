#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The page of `recoup report` in headless Chromium: layout, keyboard, sorting, exploring, colours.

Skipped (exit code 77) where Chromium is not installed: it is large, so CI need not have it.
With --keep DIR the screenshots stay there to be looked at: light, dark, phone, print.
"""
import argparse
import contextlib
import html
import itertools
import json
import lzma
import math
import os
import re
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import unittest

import databases

SKIPPED = 77

# Runs in the page once it has loaded, and leaves what it saw in an element of its own.
PROBE = r'''
<script>
window.addEventListener("load", function () {
  var seen = { errors: [], requests: performance.getEntriesByType("resource").length };
  var $ = function (selector) { return Array.from(document.querySelectorAll(selector)); };
  var column = function (n) {
    return $("table.sortable tbody tr").map(function (row) {
      return Number(row.cells[n].getAttribute("data-sort"));
    });
  };
  window.onerror = function (message) { seen.errors.push(String(message)); };
  var parts = [".verdict", "#changes pre", "#answer figure"];
  seen.answer = parts.map(function (name) {
    var box = document.querySelector(name).getBoundingClientRect();
    return name === "#answer figure" ? box.top : box.bottom;
  });
  seen.open = $("details[open]").length;
  seen.broken = $(".values td").filter(function (cell) {
    var range = document.createRange();
    range.selectNodeContents(cell);
    return range.getClientRects().length > 1;
  }).length;
  var options = $("#changes pre")[0];
  seen.wrapping = getComputedStyle(options).whiteSpace;
  seen.colours = [options, options.querySelector(".comment")].map(function (element) {
    return getComputedStyle(element).color;
  });
  $("#changes .copy")[0].click();
  seen.copied = [getSelection().toString().trim(), $("#changes pre")[0].textContent.trim()];
  $("details.fold").forEach(function (fold) { fold.open = true; });
  seen.table = [document.querySelector("#points .scroll").scrollWidth, window.innerWidth];
  var heads = $("table.sortable thead th");
  var lost = heads.findIndex(function (th) { return th.textContent.trim() === "lost work"; });
  var button = heads[lost].querySelector("button");
  button.focus();
  seen.focused = document.activeElement === button;
  seen.outline = getComputedStyle(button).outlineStyle;
  button.click();
  seen.ascending = [heads[lost].getAttribute("aria-sort"), column(lost)];
  button.click();
  seen.descending = [heads[lost].getAttribute("aria-sort"), column(lost)];
  var search = document.querySelector(".tools input");
  search.value = "30 s, s3";
  search.dispatchEvent(new Event("input"));
  seen.found = $("table.sortable tbody tr").filter(function (row) { return !row.hidden; })
    .map(function (row) { return row.textContent; });
  search.value = "";
  search.dispatchEvent(new Event("input"));
  seen.all = $("table.sortable tbody tr").filter(function (row) { return !row.hidden; }).length;
  seen.explore = $("button.explore").filter(function (b) {
    return b.textContent === "Explore";
  }).length;
  $("figure .explore").slice(0, 6).forEach(function (b) { b.click(); });
  seen.canvases = $(".uplot canvas").filter(function (c) { return c.width > 0; }).length;
  seen.pressed = $("button.explore[aria-pressed=true]").length;
  $("figure .explore").slice(0, 6).forEach(function (b) { b.click(); });
  seen.canvases_after = $(".uplot canvas").length;
  seen.unnamed = $("svg[role=img]").filter(function (s) { return !s.getAttribute("aria-label"); })
    .length;
  seen.small = $("svg.figure").filter(function (s) {
    var box = s.getBoundingClientRect();
    return box.width > 0 && box.width / s.viewBox.baseVal.width < 0.85;
  }).length;
  seen.cut = $("svg.figure").filter(function (s) { return s.getBoundingClientRect().width > 0; })
    .reduce(function (all, s) {
      var limit = s.getBoundingClientRect();
      return all.concat(Array.from(s.querySelectorAll("text")).filter(function (t) {
        var box = t.getBoundingClientRect();
        return box.width > 0 && (box.left < limit.left - 4 || box.right > limit.right + 4);
      }).map(function (t) { return t.textContent; }));
    }, []);
  seen.caption = document.querySelector("caption span").getBoundingClientRect().width;
  seen.width = [document.documentElement.scrollWidth, window.innerWidth];
  seen.wide = $(".wide").some(function (d) { return d.offsetHeight > 0; });
  seen.narrow = $(".narrow").some(function (d) { return d.offsetHeight > 0; });
  seen.focusable = $("a[href], button, input, summary, [tabindex='0']").length;
  var probe = document.createElement("pre");
  probe.id = "probe";
  probe.textContent = JSON.stringify(seen);
  (window.parent === window ? document : window.parent.document).body.appendChild(probe);
});
</script>
'''

# Opens every fold and one command, and lists what is hidden or needs scrolling.
CLIPPED = r'''
<script>
window.addEventListener("load", function () {
  var $ = function (selector) { return Array.from(document.querySelectorAll(selector)); };
  $("details.fold").concat($("td details").slice(-1)).forEach(function (d) { d.open = true; });
  setTimeout(function () {
    var seen = { width: window.innerWidth, tables: $("table").length, clipped: [] };
    seen.stacked = $(".stacked").length;
    seen.labels = $(".stacked tbody tr:last-child > *").map(function (cell) {
      return getComputedStyle(cell, "::before").content;
    });
    $("table th, table td, td details[open] code").forEach(function (cell) {
      var limit = cell.closest(".scroll").getBoundingClientRect();
      var range = document.createRange();
      range.selectNodeContents(cell.querySelector("summary") || cell);
      var box = range.getBoundingClientRect();
      if (box.width > 0 && (box.left < limit.left - 1 || box.right > limit.right + 1)) {
        seen.clipped.push(cell.textContent);
      }
    });
    seen.scrolling = $(".scroll, html").filter(function (box) {
      return box.scrollWidth > box.clientWidth;
    }).length;
    var probe = window.parent.document.createElement("pre");
    probe.className = "probe";
    probe.textContent = JSON.stringify(seen);
    window.parent.document.body.appendChild(probe);
  }, 0);
});
</script>
'''

# Lists the texts of the visible settings chart that overlap each other or leave the drawing.
OVERLAPS = r'''
<script>
window.addEventListener("load", function () {
  var chart = Array.from(document.querySelectorAll("#answer svg")).find(function (svg) {
    return svg.getBoundingClientRect().width > 0;
  });
  var texts = Array.from(chart.querySelectorAll("text")), found = [];
  texts.forEach(function (text, i) {
    var a = text.getBBox();
    if (a.x < -2 || a.x + a.width > chart.viewBox.baseVal.width + 1) {
      found.push(text.textContent);
    }
    texts.slice(0, i).forEach(function (other) {
      var b = other.getBBox();
      // A box includes the space above and below the letters.
      if (a.x < b.x + b.width && b.x < a.x + a.width &&
          a.y + 2 < b.y + b.height && b.y + 2 < a.y + a.height) {
        found.push(text.textContent + " / " + other.textContent);
      }
    });
  });
  var probe = window.parent.document.createElement("pre");
  probe.className = "overlaps";
  probe.textContent = JSON.stringify(found);
  window.parent.document.body.appendChild(probe);
});
</script>
'''
WIDTHS = [390, 800, 1200, 1920]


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
        with open(os.path.join(self.source, 'program', 'results', 'web', 'figure.css')) as stream:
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
        with open(os.path.join(self.source, 'program', 'results', 'web', 'figure.css')) as stream:
            blocks = re.findall(r':root, svg\.figure \{([^}]*)\}', stream.read())
        for block in blocks:
            colours = dict(re.findall(r'--([a-z0-9]+): (#[0-9a-f]{6});', block))
            for names in (['c%d' % i for i in range(8)], ['kept', 'lost', 'rerun']):
                for sight in SIGHT:
                    for a, b in itertools.combinations(names, 2):
                        distance = math.dist(seen(colours[a], sight), seen(colours[b], sight))
                        self.assertGreater(distance, 20, (a, b, sight))


class Page(unittest.TestCase):
    recoup = None
    source = None
    chromium = None
    keep = None

    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.mkdtemp()
        path = os.path.join(cls.folder, 'page.db')
        scenario = os.path.join(cls.source, 'scenarios', 'ideal', 'trim.yaml')
        shutil.copyfile(databases.single_run(cls.recoup, scenario,
                                             os.path.join(cls.folder, 'one.db')), path)
        databases.grow(path, 24, 8, ('min-pause', 'flush-interval', 'store'))
        subprocess.run([cls.recoup, 'report', path], check=True, stderr=subprocess.DEVNULL)
        cls.page = os.path.join(cls.folder, 'page.html')
        with open(cls.page, encoding='utf-8') as stream:
            cls.text = stream.read()
        cls.probed = cls.write('probed.html', cls.text.replace('</body>', PROBE + '</body>'))

    @classmethod
    def tearDownClass(cls):
        shutil.rmtree(cls.folder)

    @classmethod
    def write(cls, name, text):
        path = os.path.join(cls.folder, name)
        with open(path, 'w', encoding='utf-8') as stream:
            stream.write(text)
        return path

    def browse(self, path, *arguments, width=1280, height=1000):
        command = [self.chromium, '--headless=new', '--disable-gpu', '--disable-dev-shm-usage',
                   *(['--no-sandbox'] if os.geteuid() == 0 else []), '--disable-quic',
                   '--no-first-run', '--disable-background-networking',
                   '--disable-component-update', '--disable-sync',
                   '--hide-scrollbars', '--allow-file-access-from-files',
                   '--user-data-dir=' + os.path.join(self.folder, 'profile'),
                   '--window-size=%d,%d' % (width, height), *arguments, 'file://' + path]
        return subprocess.run(command, check=True, stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL).stdout.decode()

    def probe(self, path, **size):
        dom = self.browse(path, '--dump-dom', '--virtual-time-budget=5000', **size)
        found = re.search(r'<pre id="probe">(.*?)</pre>', dom, re.S)
        self.assertIsNotNone(found, 'the probe ran to its end')
        return json.loads(html.unescape(found.group(1)))

    def phone(self, path):
        return self.write('phone-' + os.path.basename(path),
                          '<!doctype html><body style="margin:0"><iframe src="%s" style="width:'
                          '390px;height:6000px;border:0"></iframe></body>'
                          % os.path.basename(path))

    def check(self, seen):
        self.assertEqual(seen['wrapping'], 'pre', 'options do not wrap')
        self.assertNotEqual(*seen['colours'], 'comments differ from options')
        self.assertEqual(seen['errors'], [])
        self.assertEqual(seen['requests'], 0, 'the page asks nobody for anything')
        self.assertEqual((seen['unnamed'], seen['open']), (0, 0))
        self.assertEqual(seen['broken'], 0, 'no value breaks across lines')
        self.assertEqual(*seen['copied'])
        self.assertEqual(seen['small'], 0, 'figures are not shrunk until nobody can read them')
        self.assertEqual(seen['cut'], [], 'no word of a figure stands beyond its edge')
        self.assertLessEqual(seen['width'][0], seen['width'][1], 'nothing scrolls sideways')

    def test_wide(self):
        seen = self.probe(self.probed)
        self.check(seen)
        self.assertTrue(seen['wide'] and not seen['narrow'])
        self.assertTrue(seen['focused'])
        self.assertEqual(seen['ascending'][0], 'ascending')
        self.assertEqual(seen['ascending'][1], sorted(seen['ascending'][1]))
        self.assertEqual(seen['descending'][0], 'descending')
        self.assertEqual(seen['descending'][1], sorted(seen['descending'][1], reverse=True))
        self.assertGreater(len(set(seen['ascending'][1])), 20)
        self.assertEqual((len(seen['found']), seen['all']), (4, 24))
        self.assertTrue(all('s3' in row and '30 s' in row for row in seen['found']))
        self.assertLess(max(seen['answer']), 720, 'the answer is on the first screen')
        self.assertLessEqual(*seen['table'], 'the table is not cut off')
        self.assertGreater(seen['focusable'], 30)
        if 'class="plot"' not in self.text:
            self.assertEqual(seen['explore'], 0, 'built without uPlot')
        else:
            self.assertGreater(seen['explore'], 1)
            self.assertEqual(seen['canvases'], seen['pressed'])
            self.assertGreater(seen['canvases'], 0)
            self.assertEqual(seen['canvases_after'], 0)

    def test_phone(self):
        seen = self.probe(self.phone(self.probed), height=6000)
        self.check(seen)
        self.assertEqual(seen['width'][1], 390)
        self.assertLess(max(seen['answer'][:2]), 720, 'only the chart needs scrolling')
        self.assertTrue(seen['narrow'] and not seen['wide'])
        self.assertLess(seen['caption'], 390, 'the words above a wide table are read at once')

    def assert_tables_fit(self, database):
        """Checks the tables and the main chart at all widths. Returns what was seen, by width."""
        text = subprocess.run([self.recoup, 'report', database, '-o', '-'], check=True,
                              stdout=subprocess.PIPE, text=True).stdout
        self.write('fit.html', text.replace('</body>', CLIPPED + OVERLAPS + '</body>'))
        frames = self.write('frames.html', '<!doctype html><body>' + ''.join(
            '<iframe src="fit.html" style="width:%dpx;height:900px;border:0"></iframe>' % width
            for width in WIDTHS))
        dom = self.browse(frames, '--dump-dom', '--virtual-time-budget=5000', width=2000)
        probes = [json.loads(html.unescape(found))
                  for found in re.findall(r'<pre class="probe">(.*?)</pre>', dom, re.S)]
        self.assertEqual(sorted(seen['width'] for seen in probes), WIDTHS)
        self.assertEqual(re.findall(r'<pre class="overlaps">(.*?)</pre>', dom),
                         ['[]'] * len(WIDTHS))
        for seen in probes:
            self.assertGreater(seen['tables'], 1)
            self.assertEqual((seen['clipped'], seen['scrolling']), ([], 0), seen['width'])
        return {seen['width']: seen for seen in probes}

    def test_tables_of_a_grid_fit(self):
        path = os.path.join(self.folder, 'grid.db')
        shutil.copyfile(os.path.join(self.folder, 'one.db'), path)
        databases.grow(path, 12, 8, ('min-pause', 'flush-interval'))
        seen = self.assert_tables_fit(path)
        self.assertEqual([seen[width]['stacked'] for width in WIDTHS[1:]], [0, 0, 0])

    def test_tables_of_a_default_sweep_fit(self):
        path = os.path.join(self.folder, 'default.db')
        stored = os.path.join(self.source, 'tests/compatibility/release-0.5.0/unclear.db.xz')
        with lzma.open(stored) as packed, open(path, 'wb') as stream:
            shutil.copyfileobj(packed, stream)
        self.assert_tables_fit(path)

    def test_tables_of_conditions_fit(self):
        path = os.path.join(self.folder, 'conditions.db')
        shutil.copyfile(os.path.join(self.folder, 'one.db'), path)
        databases.grow(path, 144, 2, ('min-pause', 'flush-interval', 'store', 'size', 'slots'))
        databases.set_origin(path, 'min-pause=3 min, flush-interval=1 s, store=s3',
                             'size=240, slots=4')
        self.assert_tables_fit(path)

    def test_a_table_that_cannot_fit_is_stacked(self):
        path = os.path.join(self.folder, 'long.db')
        shutil.copyfile(os.path.join(self.folder, 'page.db'), path)
        with contextlib.closing(sqlite3.connect(path)) as connection, connection:
            connection.execute("UPDATE axis SET name = replace(name, '-', '_') || ?", ('_x' * 20,))
            connection.execute('UPDATE axis_value SET text = text || ?', ('_y' * 20,))
        seen = self.assert_tables_fit(path)
        self.assertIn('"lost work"', seen[800]['labels'])

    def test_screenshots(self):
        shots = {'light': (self.page, [], 1200), 'phone': (self.phone(self.page), [], 500),
                 'dark': (self.page, ['--blink-settings=preferredColorScheme=0'], 1200)}
        sizes = {}
        for name, (path, flags, width) in shots.items():
            shot = os.path.join(self.keep or self.folder, name + '.png')
            self.browse(path, '--screenshot=' + shot, *flags, width=width, height=6000)
            sizes[name] = os.path.getsize(shot)
        printed = os.path.join(self.keep or self.folder, 'print.pdf')
        self.browse(self.page, '--no-pdf-header-footer', '--print-to-pdf=' + printed)
        sizes['print'] = os.path.getsize(printed)
        for name, size in sizes.items():
            self.assertGreater(size, 20000, name)


if __name__ == '__main__':
    parser = argparse.ArgumentParser()
    parser.add_argument('--recoup', required=True)
    parser.add_argument('--source', required=True)
    parser.add_argument('--keep')
    known, rest = parser.parse_known_args()
    Colours.source = Page.source = known.source
    Page.recoup, Page.keep = os.path.abspath(known.recoup), known.keep
    Page.chromium = shutil.which('chromium') or shutil.which('chromium-browser')
    if Page.chromium is None:
        print('skipped: there is no chromium; apt-get install chromium, then run it again')
        colours = unittest.main(argv=[sys.argv[0], 'Colours'], exit=False)
        sys.exit(SKIPPED if colours.result.wasSuccessful() else 1)
    unittest.main(argv=[sys.argv[0]] + rest)
