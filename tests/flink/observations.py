#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replays the stored observations of real Flink. It starts no cluster.

    observations.py --recoup BINARY

Fails if no seed reproduces a run and differences.json does not explain it, if a stored run was
changed, if a blind campaign is incomplete or has a miss without a cause, or if a published figure
is outdated. RECOUP_UPDATE=1 writes the figures and registers new runs.
"""
import argparse
import os
import pathlib
import sys

UPDATES = os.environ.get('RECOUP_UPDATE') == '1'
ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / 'validation' / 'flink'))

import accuracy  # noqa: E402 - found through the line above
import blind  # noqa: E402
import figure  # noqa: E402
import fitted  # noqa: E402
import ledger  # noqa: E402
import overview  # noqa: E402
import page  # noqa: E402
import published  # noqa: E402
import replay  # noqa: E402
import result_files  # noqa: E402
import setting_targets  # noqa: E402
import sweep_targets  # noqa: E402


def filled(name, **blocks):
    return page.fill((ROOT / name).read_text(encoding='utf-8'), **blocks)


def main():
    parser = argparse.ArgumentParser(description='Hold Recoup against real Flink.')
    parser.add_argument('--recoup', type=pathlib.Path, required=True)
    arguments = parser.parse_args()
    replayed = replay.replay_all(arguments.recoup)
    outages = replay.compare_outages(arguments.recoup)
    known = replay.read_known()
    found = replay.complaints(replay.seen_differences(replayed, outages), known)
    found += ledger.check(replay.HERE, UPDATES)
    scores = fitted.score_all(arguments.recoup, [one.observation for one in replayed])
    campaigns, controls = published.figures(blind.CAMPAIGNS), published.figures(blind.CONTROLS)
    for folder, complete in ((blind.CAMPAIGNS, campaigns), (blind.CONTROLS, controls)):
        found += [f'{folder / name}: {line}' for name, campaign in complete.items()
                  for line in campaign.complaints]
        found += [f'{path}: is incomplete; resume it with scripts/validate-flink --blind'
                  for path in folder.iterdir() if path.name not in complete]
    newest = {type(campaign.scored): campaign for campaign in campaigns.values()}
    pauses, settings = newest[sweep_targets.Sweep], newest[setting_targets.Settings]
    sweep, runs = pauses.scored, pauses.scored.runs + settings.scored.runs
    headed = {f'Blind campaign {name}': campaign for name, campaign in campaigns.items()}
    headed |= {f'Control {name}': control for name, control in controls.items()}
    pages = {'README.md': filled('README.md', accuracy=overview.headline(settings.scored),
                                 working=accuracy.working_headline()),
             'docs/accuracy.md': filled('docs/accuracy.md', overview=accuracy.overview()),
             'validation/blind-tests.md': filled(
                 'validation/blind-tests.md', evidence=overview.evidence_table(runs),
                 predictions=overview.predictions(settings.scored), pauses=pauses.summary),
             'validation/experiments.md': filled(
                 'validation/experiments.md',
                 fitted=page.fitted_summary(scores, replayed, outages))}
    pages |= {f'validation/flink/{name}': text
              for name, text in result_files.files(scores, headed, known).items()}
    for name, text in pages.items():
        if UPDATES:
            (ROOT / name).write_text(text, encoding='utf-8')
        elif (ROOT / name).read_text(encoding='utf-8') != text:
            found.append(f'{name}: is outdated; run scripts/test --update')
    image = ROOT / 'validation' / 'blind-sweep.svg'
    if not figure.is_current(sweep, image):
        if UPDATES:
            figure.draw(sweep, image)
        else:
            found.append(f'{image}: is outdated; run scripts/test --update, which needs Matplotlib')
    for line in found:
        print(line, file=sys.stderr)
    print(f'{sum(len(one.answers) for one in replayed)} runs of {len(replayed)} experiments, '
          f'{len(found)} complaints')
    return 1 if found or not replayed else 0


if __name__ == '__main__':
    sys.exit(main())
