# SPDX-License-Identifier: GPL-3.0-or-later
"""Draws the manual's figure: lost work and bytes over the pause, predicted and measured."""
import pathlib

from sweep_targets import Sweep

# The quantity, its title, and the divisor for the title's unit.
PANELS = (('lost_work_s', 'Lost work, slot-seconds', 1), ('log_bytes', 'Event log, MiB', 2**20))
COLOURS = ('#0072b2', '#d55e00')  # distinct also with colour blindness
OFFSET = 0.04  # between the jobs, whose points would hide each other


def description(sweep: Sweep) -> str:
    """The plotted values as text. The file stores it, because its other bytes vary by library."""
    return '; '.join(
        f'{title} of {mean.group}: measured {mean.observed / unit:.4g} and predicted '
        f'{mean.predicted / unit:.4g}' for name, title, unit in PANELS
        for job in sweep.setup['jobs'] for mean in sweep.curve(job, name))


def is_current(sweep: Sweep, path: pathlib.Path) -> bool:
    return path.exists() and f'>{description(sweep)}<' in path.read_text(encoding='utf-8')


def draw(sweep: Sweep, path: pathlib.Path) -> None:
    import matplotlib  # only an update needs it
    from matplotlib.figure import Figure

    figure = Figure(figsize=(8.4, 3.4), layout='constrained')
    pauses = sweep.setup['pauses']
    versions = {one['job']: one['flink'] for one in sweep.recordings}
    for axes, (name, title, unit) in zip(figure.subplots(1, 2), PANELS, strict=True):
        for number, (job, colour) in enumerate(zip(sweep.setup['jobs'], COLOURS, strict=True)):
            curve = sweep.curve(job, name)
            places = [place + (2 * number - 1) * OFFSET for place in range(len(pauses))]
            axes.plot(places, [mean.predicted / unit for mean in curve], color=colour,
                      marker='o', markersize=10, markerfacecolor='white', linewidth=1.2,
                      label=f'{job}, predicted')
            axes.plot(places, [mean.observed / unit for mean in curve], 'o', color=colour,
                      markersize=5, label=f'{job}, measured on Flink {versions[job]}')
        axes.set_title(title, loc='left')
        axes.set(xlabel='Snapshot pause', xticks=range(len(pauses)), xticklabels=pauses)
        axes.set_ylim(0, 1.05 * axes.get_ylim()[1])
        axes.spines[['top', 'right']].set_visible(False)
        axes.grid(axis='y', color='#e5e5e5')
    figure.axes[-1].legend(frameon=False, fontsize=9)
    with matplotlib.rc_context({'svg.hashsalt': 'recoup'}):  # the same IDs in each update
        figure.savefig(path, metadata={'Description': description(sweep), 'Date': None})
