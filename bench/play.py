#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""How quick the page of `recoup play` is: first picture, slider, and a run beside a native one.

    play.py --recoup BINARY --native BENCH_PLAY [SCENARIO]

Needs Chromium with its driver, and the module that scripts/play-module makes. Medians of nine.
"""
import argparse
import json
import os
import statistics
import subprocess
import sys
import tempfile

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
sys.path.insert(0, os.path.join(ROOT, 'tests', 'tools', 'play'))
import webdriver  # noqa: E402

ROUNDS = 9

# Another simulator in the page's own thread, for runs without the worker's messages.
PREPARE = '''const text = document.getElementById("module").textContent;
const data = JSON.parse(document.getElementById("data").textContent);
(0, eval)(text + "; window.Recoup = Recoup;");
Recoup().then((m) => {
  for (const [path, file] of Object.entries(data.files)) m.FS.writeFile("/" + path, file);
  window.timed = () => {
    const began = performance.now();
    const at = m.ccall("recoup_play", "number", ["string", "string", "number"],
                       ["/" + data.scenario, "", 0]);
    m._recoup_play_free(at);
    return performance.now() - began;
  };
});'''
SLIDE = '''const slider = document.getElementById("crash");
slider.value = arguments[0];
const began = performance.now(), turn = document.body.dataset.turn;
slider.dispatchEvent(new Event("input"));
window.answered = 0;
const look = () => document.body.dataset.turn === turn ? setTimeout(look, 0)
  : (window.answered = performance.now() - began);
look();'''


def native(program: str, scenario: str) -> float:
    done = subprocess.run([program, scenario], check=True, stdout=subprocess.PIPE)
    return float(json.loads(done.stdout)['native_ms'])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.split('\n')[0])
    parser.add_argument('--recoup', required=True)
    parser.add_argument('--native', required=True)
    parser.add_argument('scenario', nargs='?',
                        default=os.path.join(ROOT, 'scenarios', 'defaults.yaml'))
    arguments = parser.parse_args()
    first: list[float] = []
    slides: list[float] = []
    ratios: list[float] = []
    with tempfile.TemporaryDirectory() as folder, webdriver.Browser() as browser:
        page = os.path.join(folder, 'page.html')
        subprocess.run([arguments.recoup, 'play', arguments.scenario, '-o', page], check=True,
                       stderr=subprocess.DEVNULL)
        for _ in range(ROUNDS):
            browser.open(page)
            first.append(browser.wait('Number(document.body.dataset.first)'))
        browser.wait('document.getElementById("seeds").textContent.startsWith("40 of")')
        for value in range(ROUNDS):
            browser.run(SLIDE, 40 + value)
            slides.append(browser.wait('window.answered'))
            browser.wait('document.getElementById("seeds").textContent.startsWith("40 of")')
        browser.run(PREPARE)
        browser.wait('window.timed !== undefined')
        for _ in range(ROUNDS):
            here = statistics.median(browser.run('return window.timed()') for _ in range(9))
            ratios.append(here / native(arguments.native, arguments.scenario))
    print(json.dumps({'bench': 'play page', 'rounds': ROUNDS,
                      'first_picture_ms': round(statistics.median(first)),
                      'slider_ms': round(statistics.median(slides)),
                      'times_native': round(statistics.median(ratios), 2)}))


if __name__ == '__main__':
    main()
