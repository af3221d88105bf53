// SPDX-License-Identifier: GPL-3.0-or-later
/* global setProse */
'use strict';
(() => {
const data = JSON.parse(document.getElementById('data').textContent);
const byId = (id) => document.getElementById(id);

// --- the simulator, in workers -----------------------------------------------------------------

// Runs within a worker, or in the page where a browser refuses workers to files on a disk.
function simulator(files, scenario) {
  const ready = Recoup().then((module) => {
    module.FS.mkdir('/play');
    for (const [name, text] of Object.entries(files)) module.FS.writeFile('/play/' + name, text);
    module.FS.chdir('/play');
    return module;
  });
  return (sets, lanes) => ready.then((module) => {
    const at = module.ccall('recoup_play', 'number', ['string', 'string', 'number'],
                            [scenario, sets.join('\n'), lanes ? 1 : 0]);
    const text = module.UTF8ToString(at);
    module._recoup_play_free(at);
    return text;
  });
}

function makeWorker() {
  const module = byId('module').textContent;
  const start = `${module}\n${simulator}\nconst simulate = simulator(` +
    `${JSON.stringify(data.files)}, ${JSON.stringify(data.scenario)});\n` +
    'onmessage = (e) => simulate(e.data.sets, e.data.lanes).then(' +
    '(text) => postMessage({id: e.data.id, text}), (error) => postMessage({id: e.data.id, ' +
    'text: JSON.stringify({errors: [String(error)]})}));';
  const waiting = new Map();
  let next = 0, worker = null, local = null;
  try {
    worker = new Worker(URL.createObjectURL(new Blob([start], {type: 'text/javascript'})));
    worker.onmessage = (e) => {
      waiting.get(e.data.id)(JSON.parse(e.data.text));
      waiting.delete(e.data.id);
    };
  } catch {
    if (!window.Recoup) (0, eval)(module + '\nwindow.Recoup = Recoup;');
    local = simulator(data.files, data.scenario);
  }
  return (sets, lanes) => local ? local(sets, lanes).then(JSON.parse) : new Promise((resolve) => {
    waiting.set(next, resolve);
    worker.postMessage({id: next++, sets, lanes});
  });
}

// --- words -------------------------------------------------------------------------------------

// As `recoup run` writes times: three digits.
function duration(ns) {
  if (ns < 0) return '-' + duration(-ns);
  const three = (value, unit) => {
    const text = value >= 99.95 ? String(Math.round(value))
      : value >= 9.995 ? value.toFixed(1) : value.toFixed(2);
    return (text.includes('.') ? text.replace(/\.?0+$/, '') : text) + ' ' + unit;
  };
  if (ns === 0) return '0 s';
  if (ns < 1e3) return ns + ' ns';
  if (ns < 999.5e3) return three(ns / 1e3, 'us');
  if (ns < 999.5e6) return three(ns / 1e6, 'ms');
  if (ns < 59.95e9) return three(ns / 1e9, 's');
  const seconds = Math.round(ns / 1e9);
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min` +
    (seconds % 60 ? ` ${seconds % 60} s` : '');
  const minutes = Math.round(seconds / 60);
  return `${Math.floor(minutes / 60)} h` + (minutes % 60 ? ` ${minutes % 60} min` : '');
}
function slots(ns) {
  return `${Number((ns / 3600e9).toPrecision(3))} slot-hours`;
}
function bytes(value) {
  let unit = 0;
  while (value >= 1024 && unit < 4) { value /= 1024; unit++; }
  return `${value < 10 && unit ? value.toFixed(2) : value < 100 && unit ? value.toFixed(1)
    : Math.round(value)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][unit]}`;
}
// The label in the timeline and the sentence of each phase of a failover.
const PHASES = {detect: ['detection', 'The cluster detects the loss of the JobManager'],
  elect: ['election', 'A new JobManager is elected'],
  start: ['startup', 'The new JobManager starts and loads the job'],
  replay: ['replay', 'The JobManager replays the event log'],
  wait_workers: ['waiting', 'The JobManager waits for the TaskManagers to report their partitions'],
  reconcile: ['reconciliation', 'The JobManager decides which subtasks are recovered'],
  redeploy: ['deployment', 'The JobManager deploys the remaining subtasks']};
const OUTCOMES = {finished: 'finishes', failed: 'fails', hung: 'hangs',
  'wrong-output': 'finishes with wrong output'};

// One check of the detector can start hundreds of copies.
const EVENTS_SHOWN = 4;
const joinEvents = (texts) => texts.slice(0, EVENTS_SHOWN).join(' ') +
  (texts.length > EVENTS_SHOWN ? ` And ${texts.length - EVENTS_SHOWN} more.` : '');

// The start of each copy, and each change of a block.
function speculationEvents(run) {
  const words = {blocked: 'is blocked as slow', unblocked: 'is no longer blocked'};
  const list = run.marks.filter(([name, , at]) => name in words && at <= run.end)
    .map(([name, worker, at]) => ({at, text: `TaskManager ${worker} ${words[name]}.`}));
  for (let i = 0; i < run.attempts.length; i += ATTEMPT) {
    const [worker, , stage, subtask, , lost, at, , copy] = run.attempts.slice(i, i + ATTEMPT);
    if (!copy) continue;
    list.push({at, text: `${run.stages[stage]}[${subtask}] gets a copy on TaskManager ${worker}, ` +
      `which ${lost ? 'loses' : 'wins'}.`});
  }
  return list;
}

// The events at which the buttons stop, in order.
function decisions(run) {
  const list = run.strikes.map(([text, at]) => ({at, text: `${text}.`}));
  for (const [phase, at, length] of run.phases) {
    if (at <= run.end) list.push({at, text: `${PHASES[phase][1]} (${duration(length)}).`});
  }
  const job = run.result.job;
  list.push(...speculationEvents(run));
  list.push(run.hangsAt === null ? {at: job.makespan_ns, text: `The job ${OUTCOMES[job.outcome]}.`}
    : {at: run.hangsAt,
       text: `The job hangs until the simulation ends at ${duration(job.makespan_ns)}.`});
  list.sort((a, b) => a.at - b.at);
  // The buttons step by time, so events of one moment share a stop.
  return [...new Set(list.map(({at}) => at))].map((at) =>
    ({at, text: joinEvents(list.filter((event) => event.at === at).map(({text}) => text))}));
}

function shell(word) {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replace(/'/g, `'\\''`)}'`;
}

// --- timeline ----------------------------------------------------------------------------------

const colour = (name) => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

function hatch(context) {
  const tile = document.createElement('canvas');
  tile.width = tile.height = 6;
  const t = tile.getContext('2d');
  t.fillStyle = colour('--lost');
  t.fillRect(0, 0, 6, 6);
  t.strokeStyle = colour('--paper');
  t.lineWidth = 1.5;
  for (const x of [-6, 0, 6]) { t.moveTo(x, 6); t.lineTo(x + 6, 0); }
  t.stroke();
  return context.createPattern(tile, 'repeat');
}

const STAGE_ROWS = 3, ROW = 15, GUTTER = 76;
const ATTEMPT = 9;  // numbers that describe each attempt of a run

// The tracks of a canvas from top to bottom, in CSS pixels, and the scale of the time shown.
function layout(canvas, [from, to]) {
  const width = canvas.clientWidth, height = canvas.clientHeight;
  const plot = Math.max(width - GUTTER - 1, 1); // a negative width would ask for millions of ticks
  const master = 22, stages = master + ROW + 4, slots = stages + STAGE_ROWS * ROW + 4;
  const log = height - 22;
  return {width, height, plot, from, to, master, stages, slots, log, slotsHeight: log - 4 - slots,
    x: (ns) => GUTTER + (ns - from) / (to - from) * plot,
    timeAt: (event) => from + (to - from) *
      Math.min(Math.max((event.clientX - canvas.getBoundingClientRect().left - GUTTER) / plot, 0), 1)};
}

// One bar per stage and failover. The longest bars get a row first; if more stages overlap than
// there are rows, the others share the last row, and pointing at it names them all.
function stageBars(run) {
  const bars = new Map(), rows = Array.from({length: STAGE_ROWS}, () => []);
  for (let i = 0; i < run.attempts.length; i += ATTEMPT) {
    const [, , stage, , , , from, length] = run.attempts.slice(i, i + ATTEMPT);
    const key = `${stage} ${run.result.failovers.findIndex((f) => f.at_ns > from)}`;
    const bar = bars.get(key) || {name: run.stages[stage], from, to: from};
    bars.set(key, {...bar, from: Math.min(bar.from, from), to: Math.max(bar.to, from + length)});
  }
  const sorted = [...bars.values()].sort((a, b) => (b.to - b.from) - (a.to - a.from));
  for (const bar of sorted) {
    const free = rows.findIndex((row) => row.every((b) => b.to <= bar.from || bar.to <= b.from));
    bar.row = free < 0 ? STAGE_ROWS - 1 : free;
    if (free >= 0) rows[free].push(bar);
  }
  return sorted.reverse(); // so that the long ones are drawn on top
}

// When the work of a hung run stops; null for any other run. Whatever hangs lasts until the time
// limit. A job that restarts forever counts as hung once it has had the time for a whole rerun.
function findHang(run) {
  const {outcome, makespan_ns: limit, faultless_makespan_ns: faultless} = run.result.job;
  if (outcome !== 'hung') return null;
  const lastFault = run.strikes.reduce((last, [, at]) => Math.max(last, at), 0);
  let last = lastFault;
  const note = (from, length) => {
    last = Math.max(last, from + length < limit ? from + length : from);
  };
  for (const [, from, length] of run.phases) note(from, length);
  for (let i = 0; i < run.attempts.length; i += ATTEMPT) note(...run.attempts.slice(i + 6, i + 8));
  return Math.min(last, faultless > 0 ? lastFault + 2 * faultless : limit);
}

// Adds what the timeline needs to a run.
function prepare(run) {
  const {makespan_ns: makespan, faultless_makespan_ns: faultless} = run.result.job;
  run.bars = stageBars(run);
  run.hangsAt = findHang(run);
  run.end = run.hangsAt === null ? makespan
    : Math.min(makespan, run.hangsAt + Math.max(run.hangsAt, faultless || 0, 1e9) / 4);
}

// Draws a bar with as much of its label as fits before `limit`.
function drawBar(c, fill, label, left, right, top, limit = right)
{
    if (right < GUTTER)
        return;
    left = Math.max(left, GUTTER); // so that the label stays in view
    c.fillStyle = colour(fill);
    c.fillRect(left, top, Math.max(right - left - 1, 1), ROW - 1);
    const room = limit - left - 6;
    let letters = [...label ], text = label;
    while (letters.length > 3 && c.measureText(text).width > room) {
        letters = letters.slice(0, -1);
        text = letters.join('') + '\u2026';
    }
    c.fillStyle = colour('--ink');
    if (c.measureText(text).width <= room)
        c.fillText(text, left + 3, top + 11);
}

// A time with all its units, such as "1 h 20 min 5 s", so that neighbouring ticks differ.
function exact(ns) {
  const parts = [[Math.floor(ns / 3600e9), 'h'], [Math.floor(ns / 60e9) % 60, 'min'],
    [Math.round(ns % 60e9 / 1e6) / 1000, 's']];
  return parts.filter(([count]) => count).map((part) => part.join(' ')).join(' ') || '0 s';
}

// Round times that are far enough apart for their labels, each with its label.
function ticks(view) {
  const units = [['ms', 1e6, [1, 2, 5, 10, 20, 50, 100, 200, 500]], ['s', 1e9, [1, 2, 5, 10, 20, 30]],
    ['min', 60e9, [1, 2, 5, 10, 20, 30]], ['h', 3600e9, [1, 2, 6, 12]]];
  const least = (view.to - view.from) * (view.from > 0 ? 110 : 64) / view.plot;
  const steps = units.flatMap(([unit, ns, counts]) => counts.map((count) => [unit, ns, count]));
  const [unit, ns, count] = steps.find(([, ns, count]) => ns * count >= least) ||
    ['d', 86400e9, Math.ceil(least / 86400e9)];
  const step = ns * count, first = Math.ceil(view.from / step);
  return Array.from({length: Math.floor(view.to / step) - first + 1}, (_, i) => first + i)
    .map((i) => [i * step, view.from > 0 ? exact(i * step) : `${i * count} ${unit}`]);
}

function drawAxes(c, run, view) {
  for (const [at, text] of ticks(view)) {
    c.fillStyle = colour('--grid');
    c.fillRect(view.x(at), 4, 1, view.height);
    c.fillStyle = colour('--soft');
    if (view.x(at) + 4 + c.measureText(text).width <= view.width) c.fillText(text, view.x(at) + 4, 13);
  }
  c.fillStyle = colour('--grid');
  for (const top of [view.master, view.stages, view.slots, view.log]) {
    c.fillRect(0, top - 3, view.width, 1);
  }
  c.fillStyle = colour('--soft');
  for (const [text, top] of [['Time', 2], ['JobManager', view.master], ['Stages', view.stages],
    ['Task slots', view.slots], [`(${run.workers * run.slots})`, view.slots + 14],
    ['Event log', view.log + 4]]) c.fillText(text, 0, top + 11);
}

function drawMaster(c, run, view, now) {
  const bar = (fill, label, from, length) => from <= now &&
    drawBar(c, fill, label, view.x(from), view.x(Math.min(from + length, now)), view.master);
  for (let i = 0; i < run.masters.length; i += 3) {
    // A JobManager starts during the failover, whose phases would cover its label.
    const to = run.masters[i + 1] + run.masters[i + 2];
    const from = run.phases.reduce(
      (at, [, start, length]) => start <= at && at < start + length ? start + length : at,
      run.masters[i + 1]);
    if (from < to) bar('--grid', 'running', from, to - from);
  }
  for (const [phase, from, length] of run.phases) bar('--down', PHASES[phase][0], from, length);
}

function drawSlots(c, run, view, now) {
  const tall = view.slotsHeight / (run.workers * run.slots);
  // Lost work is drawn last, so that it stays visible however thin the rows are.
  const fills = [colour('--kept'), colour('--rerun'), hatch(c), colour('--c0'), colour('--c3')];
  for (let kind = 0; kind < fills.length; kind++) {
    c.fillStyle = fills[kind];
    for (let i = 0; i < run.attempts.length; i += ATTEMPT) {
      const [worker, slot, , , number, lost, from, length, copy] =
        run.attempts.slice(i, i + ATTEMPT);
      const own = copy ? (lost ? 4 : 3) : lost ? 2 : number > 0 ? 1 : 0;
      if (own !== kind || from > now) continue;
      const wide = view.x(Math.min(from + length, now)) - view.x(from);
      c.fillRect(view.x(from), view.slots + (worker * run.slots + slot) * tall,
                 Math.max(wide - (wide > 3 ? .6 : 0), .7), Math.max(tall - (tall > 3 ? 1 : 0), .7));
    }
  }
}

const slowdowns = (run) => run.marks.filter(([name]) => name === 'slow');

// Frames the slots of each slow TaskManager for as long as it is slow.
function drawSlowdowns(c, run, view, now) {
  const tall = view.slotsHeight / run.workers;
  c.strokeStyle = colour('--ink');
  c.lineWidth = 1.5;
  for (const [, worker, from, until] of slowdowns(run).filter(([, , from]) => from <= now)) {
    const to = Math.min(until, now, run.end);
    c.strokeRect(view.x(from), view.slots + worker * tall - .5, view.x(to) - view.x(from), tall);
  }
  c.lineWidth = 1;
}

function drawHang(c, run, view, now) {
  if (run.hangsAt === null || run.hangsAt > now) return;
  const left = Math.max(view.x(run.hangsAt), GUTTER);
  c.fillStyle = colour('--lost');
  c.globalAlpha = .15;
  c.fillRect(left, view.slots, view.x(now) - left, view.slotsHeight);
  c.globalAlpha = 1;
  c.fillStyle = colour('--ink');
  c.fillText('hangs \u2192', left + 3, view.slots + view.slotsHeight / 2 + 4);
}

function drawLog(c, run, view, now) {
  const most = run.buffer.reduce((most, value, i) => i % 2 ? Math.max(most, value) : most, 1);
  const y = (size) => view.height - 1 - size / most * (view.height - 1 - view.log);
  c.strokeStyle = colour('--c0');
  c.beginPath();
  c.moveTo(view.x(0), y(0));
  for (let i = 0; i < run.buffer.length && run.buffer[i] <= now; i += 2) {
    c.lineTo(view.x(run.buffer[i]), y(i ? run.buffer[i - 1] : 0));
    c.lineTo(view.x(run.buffer[i]), y(run.buffer[i + 1]));
  }
  c.stroke();
}

// `selection` is the time that is being dragged across, or null.
function draw(canvas, run, shown, now, selection) {
  const scale = window.devicePixelRatio || 1, view = layout(canvas, shown);
  const c = canvas.getContext('2d');
  canvas.width = view.width * scale;
  canvas.height = view.height * scale;
  if (!run) return; // setting the size has cleared it
  c.scale(scale, scale);
  c.font = '11px system-ui, sans-serif';
  drawAxes(c, run, view);
  c.beginPath();
  c.rect(GUTTER, 0, view.width, view.height);
  c.clip();
  drawMaster(c, run, view, now);
  for (const bar of run.bars.filter((bar) => bar.from <= now)) {
      // The name of a short stage continues behind its bar, as far as the row is free.
      const next = run.bars.filter((b) => b !== bar && b.row === bar.row && b.to > bar.to);
      drawBar(c, '--h2', bar.name, view.x(bar.from), view.x(Math.min(bar.to, now)),
              view.stages + bar.row * ROW,
              Math.min(view.width, ...next.map((b) => view.x(Math.max(b.from, bar.to)))));
  }
  drawSlots(c, run, view, now);
  drawSlowdowns(c, run, view, now);
  drawHang(c, run, view, now);
  drawLog(c, run, view, now);
  c.fillStyle = colour('--ink');
  if (run.hangsAt === null || now < view.to) { // a hung run has no end to mark
    c.fillRect(view.x(Math.min(run.result.job.makespan_ns, now)), view.master - 3, 1, view.height);
  }
  if (selection) {
    c.globalAlpha = .2;
    c.fillRect(view.x(selection[0]), 0, view.x(selection[1]) - view.x(selection[0]), view.height);
  }
}

// The attempts of a run that overlap a stretch of time, each with the row of its slot.
function attemptsWithin(run, [start, stop]) {
  const list = [];
  for (let i = 0; i < run.attempts.length; i += ATTEMPT) {
    const [worker, slot, stage, subtask, number, lost, from, length, copy] =
      run.attempts.slice(i, i + ATTEMPT);
    if (from > stop || from + length < start) continue;
    list.push({row: worker * run.slots + slot, worker, stage, subtask, number, lost, from, length, copy});
  }
  return list;
}

const describeAttempt = (run, {worker, stage, subtask, number, lost, length, copy}) =>
  `${run.stages[stage]}[${subtask}], attempt ${number}, ran for ${duration(length)} on ` +
  `TaskManager ${worker}.` + (copy ? ` A copy that ${lost ? 'lost' : 'won'}.` : '') +
  (lost ? ` Lost: ${run.causes[lost - 1][1]}.` : '');

const timeApart = ({from, length}, at) => Math.max(from - at, at - from - length, 0);
const leastOf = (list, measure) =>
  list.reduce((least, each) => measure(each) < measure(least) ? each : least, list[0]);

const FINGER = 22; // its radius in CSS pixels

// The attempt under the pointer, if any. A row can be thinner than a pixel, so a finger gets the
// nearest attempt that it covers.
function attemptAt(canvas, run, shown, event) {
  const view = layout(canvas, shown), at = view.timeAt(event);
  const y = event.clientY - canvas.getBoundingClientRect().top;
  if (y < view.slots) return undefined;
  const tall = view.slotsHeight / (run.workers * run.slots);
  const apart = (attempt) => Math.hypot(view.x(at + timeApart(attempt, at)) - view.x(at),
    Math.max(Math.abs(view.slots + (attempt.row + .5) * tall - y) - tall / 2, 0));
  const nearest = leastOf(attemptsWithin(run, shown), apart);
  return nearest && apart(nearest) <= (event.pointerType === 'touch' ? FINGER : 0) ? nearest : undefined;
}

// Frames the attempt whose details are shown.
function drawPick(canvas, run, shown, {row, from, length}) {
  const view = layout(canvas, shown), c = canvas.getContext('2d');
  const tall = view.slotsHeight / (run.workers * run.slots);
  c.globalAlpha = 1;
  c.strokeStyle = colour('--ink');
  c.lineWidth = 2;
  c.strokeRect(view.x(from) - 1, view.slots + row * tall - 1, view.x(from + length) - view.x(from) + 2, tall + 2);
}

// Describes the phase or the stages under the pointer; '' if there are none.
function describe(canvas, run, shown, event) {
  const view = layout(canvas, shown);
  const at = view.timeAt(event), y = event.clientY - canvas.getBoundingClientRect().top;
  if (y < view.stages) {
    const phase = run.phases.find(([, from, length]) => from <= at && at < from + length);
    return phase ? `${PHASES[phase[0]][1]} (${duration(phase[2])}).` : '';
  }
  if (y < view.slots) {
    const names = run.bars.filter((bar) => bar.from <= at && at < bar.to).map((bar) => bar.name);
    return names.length ? `Stages at ${duration(Math.round(at))}: ${names.join(', ')}.` : '';
  }
  return '';
}

// --- the page ----------------------------------------------------------------------------------

// The second worker simulates the changed settings at the same time, and then the other seeds.
const ask = makeWorker(), askSecond = makeWorker();
// A scenario without faults would show nothing, so it opens with a crash halfway through the job.
const FIRST_CRASH = data.calm ? 50 : null;
const HINT = byId('moment').textContent;
const SEED_MAX = 2n ** 63n - 1n;
// `moved` maps each slider that the user has moved to its step, and `ownCrash` is the last time
// that the user has chosen. Only Reset forgets them.
const initialState = () => ({
    isAdvised : true,
    acceptsDuplicates : false,
    moved : new Map(),
    crash : FIRST_CRASH,
    ownCrash : null,
    failure : data.failure,
    seed : data.seed,
    zoom : null
});
const state =
    {...initialState(), runs : {}, turn : 0, now : Infinity, isPlaying : false, selection : null,
     pick : null};

function crashSets() {
  if (state.crash === null) return [];
  const {set} = data.failures.find((failure) => failure.name === state.failure);
  return [set.replace('TIME', `${state.crash}%`)];
}
const pathOf = (set) => set.slice(0, set.indexOf('='));
const valueOf = (set) => set.slice(set.indexOf('=') + 1);
// The second plan has the further fixes of the advice's decision.
const plan = () => data.plans[state.acceptsDuplicates ? 1 : 0];
const planned = (slider) => plan().sliders[data.sliders.indexOf(slider)];
const startOf = (slider) => state.isAdvised ? planned(slider).advised : slider.current;
const setOf = ([ slider, step ]) => `config.${slider.key}=${slider.steps[step].text}`;
// The options that follow the moved sliders, unless their own slider was moved. Two linked timeouts
// would ask for values that do not fit together, so only the first of them leads.
function dependents() {
  const own = [...state.moved].map(setOf).map(pathOf);
  const leader = data.sliders.find((slider) => planned(slider).isLinked && state.moved.has(slider));
  return [...state.moved]
    .filter(([slider]) => !state.isAdvised || !planned(slider).isLinked || slider === leader)
    .flatMap(([slider, step]) => state.isAdvised ? planned(slider).advisedDependents[step]
      : slider.steps[step].dependents)
    .filter((set) => !own.includes(pathOf(set)));
}
const departures = () => [...state.moved].filter(([slider, step]) => step !== startOf(slider));
function changes() {
  const sets = [...(state.isAdvised ? plan().advice : []), ...dependents(),
    ...departures().map(setOf)];
  return [...new Map(sets.map((set) => [pathOf(set), set])).values()];
}
const isAdvice = () => state.isAdvised && departures().length === 0;
function listItems(id, texts) {
  byId(id).replaceChildren(...texts.map((text) => element('li', text)));
  setProse(byId(id));
}
const findings = (run) => run.findings.filter((f) => !data.suppressed.includes(f.rule));
const setsOf = (own, seed = state.seed) => [...data.sets, ...crashSets(), ...own, `seed=${seed}`];

function end() {
  return Math.max(...Object.values(state.runs).map((run) => run.end), 1);
}
const shown = () => state.zoom || [0, end()];
function paint() {
  const now = Math.min(state.now, end());
  byId('whole').disabled = state.zoom === null;
  for (const name of ['today', 'changed']) {
    draw(byId(name), state.runs[name], shown(), now, state.selection);
  }
  const {name, attempt} = state.pick ?? {};
  if (state.runs[name]) drawPick(byId(name), state.runs[name], shown(), attempt);
}

// Shows this stretch of time, or the nearest one within the runs.
function zoomTo(from, to) {
  const length = Math.max(to - from, 10e6);
  const start = Math.min(Math.max((from + to - length) / 2, 0), end() - length);
  state.zoom = length < end() ? [start, start + length] : null;
  paint();
}
function zoomBy(factor, at) {
  const [from, to] = shown();
  zoomTo(at - (at - from) * factor, at + (to - at) * factor);
}
function pan(share) {
  const [from, to] = shown();
  zoomTo(from + (to - from) * share, to + (to - from) * share);
}

// A run with a bad outcome wins nothing: it is short or cheap because it left work undone.
const isGood = (r) => r.job.outcome === 'finished';
const finished = (r, ns) => isGood(r) && ns !== null ? ns : Infinity;
const DELAYS = {
  failed: 'The effective delay of a failed job is the time until it failed, because it is then ' +
    'submitted again.',
  hung: 'The effective delay of a hung job is its duration without faults, assuming that it is ' +
    'submitted again as soon as it is overdue.'};
const ROWS = [
  ['Job duration', (r) => r.job.outcome === 'hung' ? 'does not finish (hung)'
    : `${duration(r.job.makespan_ns)} (${r.job.outcome.replace('-', ' ')})`,
    (r) => finished(r, r.job.makespan_ns)],
  ['Effective delay', (r) => r.job.effective_delay_ns === null ? '-'
    : duration(r.job.effective_delay_ns) + (DELAYS[r.job.outcome] ? ' (see below)' : ''),
    (r) => finished(r, r.job.effective_delay_ns)],
  ['JobManager outage', (r) => r.job.outcome === 'hung' &&
    r.failovers.some((f) => f.at_ns + f.outage_ns >= r.job.makespan_ns) ? 'does not end'
    : duration(r.job.outage_ns), (r) => r.job.outage_ns],
  ['Lost work', (r) => slots(r.job.lost_work_ns), (r) => r.job.lost_work_ns],
  ['Subtasks not recovered', (r) => String(r.job.finished_forgotten), (r) => r.job.finished_forgotten],
  ['Event log', (r) => `${bytes(r.io.event_store.bytes)} in ${r.io.event_store.files} ` +
    (r.io.event_store.files === 1 ? 'file' : 'files'),
    (r) => r.io.event_store.bytes]];

function numbers() {
  const {today, changed} = state.runs;
  const body = byId('numbers').tBodies[0];
  body.textContent = '';
  for (const [name, words, value] of ROWS) {
    const row = body.insertRow();
    const head = document.createElement('th');
    head.scope = 'row';
    head.textContent = name;
    row.append(head);
    for (const run of [today, changed]) {
      const cell = row.insertCell();
      cell.textContent = words(run.result);
      setProse(cell);
      if (run === changed && isGood(run.result) && value(run.result) < value(today.result)) {
        cell.className = 'better';
      }
    }
  }
  const outcomes = new Set([today, changed].map((run) => run.result.job.outcome));
  say('delays', [...outcomes].flatMap((name) => DELAYS[name] || []).join(' '));
  // Tests compare them with those of `recoup run --format json`.
  byId('numbers').dataset.fingerprints =
      `${today.result.fingerprint} ${changed.result.fingerprint}`;
}

// Counts the copies below each timeline, and shows the parts of the legend that the runs need.
function speculation() {
  const runs = Object.values(state.runs);
  const isNeeded = {'.of-copies': runs.some((run) => run.copies.length > 0),
    '.of-slowdowns': runs.some((run) => slowdowns(run).length > 0)};
  for (const name of ['today', 'changed']) listItems(`${name}-copies`, state.runs[name].copies);
  for (const [selector, isShown] of Object.entries(isNeeded)) {
    for (const item of document.querySelectorAll(selector)) item.hidden = !isShown;
  }
}

function outcome(job) {
  const delay = job.delay_ns || 0;
  if (job.outcome === 'hung') return OUTCOMES.hung;
  if (job.outcome !== 'finished') return `${OUTCOMES[job.outcome]} after ${duration(job.makespan_ns)}`;
  return delay === 0 ? 'finishes on time'
    : `finishes ${duration(Math.abs(delay))} ${delay < 0 ? 'early' : 'late'}`;
}

// Shows a paragraph with this text, or hides it if there is none.
function say(id, text) {
  byId(id).textContent = text;
  byId(id).hidden = text === '';
  setProse(byId(id));
}

function titleChanges(text)
{
    byId('changed-title').textContent = byId('outcome').textContent = `With the changes: ${text}`;
}

function verdict() {
  const a = outcome(state.runs.today.result.job), b = outcome(state.runs.changed.result.job);
  byId('today-title').textContent = `Current settings: ${a}`;
  titleChanges(changes().length ? b : 'none selected');
  const cause = (label, run) => run.diagnosis ? [`${label}${run.diagnosis.trim()}`] : [];
  const {today, changed} = state.runs;
  say('cause', [...cause('', today), ...(changed.diagnosis === today.diagnosis ? []
    : cause('With the changes: ', changed))].join(' '));
  if (state.crash === null && data.calm) {
    say('verdict', 'This scenario has no faults. Move the failure time slider to simulate a ' +
      'JobManager failure.');
    return;
  }
  const lost = (run) => `loses ${slots(run.result.job.lost_work_ns)} of work`;
  say('verdict', `In the run shown, the job ${a} and ${lost(today)}. ` +
    (changes().length === 0 ? 'Move a slider to compare other settings.'
      : `With the changes, it ${a === b ? 'also ' : ''}${b} and ${lost(changed)}.`));
}

function copyOnClick(button, pre) {
  const label = button.textContent;
  const tell = (isCopied) => { button.textContent = isCopied ? 'Copied' : 'Selected; press Ctrl+C'; };
  // Browsers offer navigator.clipboard only to secure pages.
  const copySelection = () => tell(document.execCommand('copy'));
  button.onblur = () => { button.textContent = label; };
  button.onclick = () => {
    getSelection().selectAllChildren(pre);
    if (navigator.clipboard) navigator.clipboard.writeText(pre.textContent).then(() => tell(true), copySelection);
    else copySelection();
  };
}

const element = (tag, textContent, more) =>
  Object.assign(document.createElement(tag), {textContent}, more);
function copyable(text, label) {
  const pre = element('pre', text, {tabIndex: 0});
  const button = element('button', label, {type: 'button'});
  copyOnClick(button, pre);
  return [ button, pre ];
}

// The first line has the headings, and `alignments` has l or r for each column.
function table(text, alignments) {
  const rows = text.trimEnd().split('\n').map((line, i) => {
    const row = element('tr');
    row.append(...line.split('\t').map(
        (cell, column) => element(i === 0 ? 'th' : 'td',
                                  cell.replace(' -> ', ' \u2192\u00a0').replace(' +/- ', ' \u00b1\u00a0')
                                    .replace('\v', ' '),
                                  {className : alignments[column] === 'r' ? 'number' : ''})));
    return row;
  });
  const box = element('table');
  box.append(...rows);
  return box;
}

function block({kind, label, text}) {
  if (kind === 'code') return copyable(text, 'Copy the options');
  if (kind === 'command') return copyable(text, 'Copy the command');
  if (kind === 'table') return [table(text, label)];
  const paragraphs = (kind === 'note' ? text.trimEnd().split('\n') : [text])
    .map((line) => element('p', line));
  if (kind === 'note') paragraphs[0].prepend(element('b', `${label}: `));
  paragraphs.forEach((paragraph) => setProse(paragraph));
  return paragraphs;
}

// Only the advice has met all failure types, so any other value gets a command that checks it.
function offer() {
  const command = data.advise + (state.acceptsDuplicates ? ' --accept SINK-TWICE' : '');
  if (isAdvice() && state.acceptsDuplicates) {
    return [element('p', 'These fixes can add duplicate rows. If those do no harm, this command ' +
      'prints the options to paste:'), ...copyable(command, 'Copy the command')];
  }
  if (isAdvice()) {
    const source = element('p', 'This is the answer of recoup advise, which tries every failure ' +
      'type at many times.', {className: 'aside'});
    return data.screen.length ? [source, ...data.screen.flatMap(block)] : [];
  }
  // A sweep would let a linked timeout follow another, unless it varies that one too.
  const own = [...state.moved].filter(([slider, step]) => step !== planned(slider).advised);
  const hasLeader = own.some(([slider]) => planned(slider).isLinked);
  const varied = [...state.moved]
    .filter(([slider, step]) => step !== planned(slider).advised || (hasLeader && planned(slider).isLinked))
    .flatMap((moved) => ['--vary', shell(setOf(moved))]);
  if (varied.length === 0) {
      return plan().advice.length
                 ? [ element('p', 'This run lacks the recommended fixes. Apply them to ' +
                                      'get their options.') ]
                 : [];
  }
  // A sweep with --vary applies the fixes, but tunes only what it varies.
  const tuned = data.sliders
    .filter((slider) => state.isAdvised && slider.key.endsWith('.min-pause') &&
      planned(slider).advised !== slider.current && (state.moved.get(slider) ?? planned(slider).advised) ===
      planned(slider).advised)
    .flatMap((slider) => ['--vary', shell(setOf([slider, planned(slider).advised]))]);
  return [element('p', 'These values are not the advice, and one failure cannot show that they ' +
    'are safe. This command compares them with your own, tries the best under all failure ' +
    'types, and prints the options to paste:'),
  ...copyable([command, ...varied, ...tuned].join(' '), 'Copy the command')];
}

function take() {
  const own = [...changes(), ...crashSets()];
  byId('command').textContent = [data.command,
    ...own.flatMap((set) => ['--set', shell(set)]), '--seed', state.seed].join(' ');
  byId('lines').replaceChildren(...offer());
}

// The rules that reject the value of a slider. They were tested with the other sliders at their
// start, so after further changes the run has the last word on those that it can check.
function objections(slider, found) {
  if (dependents().some((set) => pathOf(set) === `config.${slider.key}`)) return [];
  const step = state.moved.get(slider) ?? startOf(slider);
  const isAlone = [...state.moved.keys()].every((moved) => moved === slider);
  return (state.isAdvised ? planned(slider).advisedWarnings : slider.warnings)
    .filter((warning) => warning.step === step)
    .flatMap((warning) => isAlone || !warning.isRechecked ? warning
      : found.filter(({rule}) => rule === warning.rule));
}

function warn(found) {
  const sentences = (f) => `${f.rule}: ${f.title}. ${f.message}`;
  const warnings = new Map();
  for (const slider of data.sliders) {
    const list = objections(slider, found);
    slider.input.parentNode.classList.toggle('warned', list.length > 0);
    if (list.length) slider.input.setAttribute('aria-describedby', 'warnings');
    else slider.input.removeAttribute('aria-describedby');
    for (const f of list) {
      const names = [...(warnings.get(f.rule)?.names ?? []), slider.name];
      warnings.set(f.rule, {names, text: `${names.join(', ')}, ${sentences(f)}`});
    }
  }
  listItems('warnings', [...warnings.values()].map(({text}) => text));
  listItems('findings', found.filter(({rule}) => !warnings.has(rule))
    .map((f) => `${f.severity} ${sentences(f)}`));
}

// The advice below has this delay, so the page does not give another one from other runs.
const ownDelay = () => isAdvice() && !state.acceptsDuplicates && state.crash === null &&
  state.seed === data.seed ? data.ownDelay : undefined;

async function seeds(turn) {
    const list = state.runs.today.seeds, many = list.length, found = {today : [], changed : []};
    const count = (test) => (name) => `${found[name].filter(test).length} of ${found[name].length}`;
    const failed = count((job) => job.outcome === 'failed' || job.outcome === 'hung');
    const wrong = count((job) => job.wrong_output);
    const rows =
        [ [ 'Failed or hung', failed ], [ 'Wrong output', wrong ] ].map(([ title, text ], i) => {
            const row = byId('numbers').tBodies[0].insertRow(i);
            row.append(element('th', title, {scope : 'row'}));
            return {text, today : row.insertCell(), changed : row.insertCell()};
        });
    const faults = state.crash === null ? "the scenario's faults" : 'the selected failure';
    const causes = (name) => {
        const rules = new Set(found[name].filter((job) => job.rule).map((job) => job.rule));
        return rules.size ? ` (${[...rules].join(', ')})` : '';
    };
    const mean = (name, key, format) => {
        const values = found[name].map((job) => job[key]).filter((value) => value !== null);
        return values.length ? format(Math.trunc(values.reduce((a, b) => a + b) / values.length))
                             : '-';
    };
    const means = (name) =>
        (ownDelay() ? '' : `effective delay ${mean(name, 'effective_delay_ns', duration)}, `) +
                            `lost work ${mean(name, 'lost_work_ns', slots)}`;
    for (let seed = 1; seed <= many && turn === state.turn; seed++) {
        for (const [name, own] of [[ 'today', [] ], [ 'changed', changes() ]]) {
            const run = await askSecond(setsOf(own, list[seed - 1]), false);
            if (turn !== state.turn || run.errors)
                return;
            found[name].push({...run.result.job, rule : (run.result.job.cause || {}).name});
        }
        for (const row of rows)
            for (const name in found)
                row[name].textContent = row.text(name);
        byId('seeds').textContent =
            `${seed} of ${many} runs are done. They have different random ` +
            `seeds, but all use ${faults}. recoup advise spreads failures ` +
            'over the whole job. The first two lines count these runs; the others describe the run ' +
            `shown. Means per run: ${means('today')}.` +
            (changes().length ? ` With the changes: ${means('changed')}.` : '');
        setProse(byId('seeds'));
  }
  if (turn !== state.turn) return;
  // The run shown can miss a gain that only some seeds have.
  const delay = (name) => ownDelay()
    ? `${duration(ownDelay()[name].mean)} \u00b1 ${duration(ownDelay()[name].margin)}`
    : mean(name, 'effective_delay_ns', duration);
  const hasWrong = [...found.today, ...found.changed].some((job) => job.wrong_output);
  const bad = (name) => `${failed(name)} runs failed or hung` +
    `${hasWrong ? `, and ${wrong(name)} had wrong output` : ''}${causes(name)}`;
  const comparison = ` With the changes, ${bad('changed')}. ` +
    (ownDelay() ? `In the ${ownDelay().runs} runs of the advice, the` : 'The') +
    ` mean effective delay is ${delay('today')}; with the changes, ${delay('changed')}.`;
  say('verdict', `With ${faults}, ${bad('today')}.${changes().length ? comparison : ''}`);
}

// Removes everything that described the previous settings.
function showNoResult() {
  const {today} = state.runs;
  byId('verdict').textContent = 'There is no result. Change a setting, or press Reset.';
  byId('today-title').textContent =
    `Current settings: ${today ? outcome(today.result.job) : 'no result'}`;
  titleChanges('no result');
  say('cause', '');
  warn([]);
  paint();
}

// An empty text removes the error.
function showError(text) {
  byId('numbers-part').hidden = byId('take-part').hidden = text !== '';
  for (const id of ['play', 'back', 'next']) byId(id).disabled = text !== '';
  say('error', text);
  if (text !== '') showNoResult();
}

// While new runs are made, the old results look outdated, and their commands cannot be copied.
function setBusy(isBusy) {
  document.body.classList.toggle('busy', isBusy);
  for (const part of document.querySelectorAll('.result')) part.ariaBusy = isBusy;
  byId('take-part').inert = isBusy;
  if (isBusy) titleChanges('simulating\u2026');
}

async function simulate() {
  const turn = ++state.turn;
  showControls();
  rewind();
  if (!/^\d+$/.test(state.seed) || BigInt(state.seed) > SEED_MAX) {
    state.runs = {};
    setBusy(false);
    showError(`The random seed must be a whole number from 0 to ${SEED_MAX}.`);
    return;
  }
  setBusy(true);
  // A drag passes many values, and only the last is worth a run.
  await state.pending;
  if (turn !== state.turn) return;
  state.pending = Promise.all([ask(setsOf([]), true),
    changes().length ? askSecond(setsOf(changes()), true) : undefined]);
  const [today, changed = today] = await state.pending;
  if (turn !== state.turn) return;
  setBusy(false);
  rewind(); // the user may have stepped through the old runs meanwhile
  const errors = today.errors || changed.errors;
  state.runs = today.errors ? {} : errors ? {today} : {today, changed};
  Object.values(state.runs).forEach(prepare);
  state.zoom = state.zoom && state.zoom[1] <= end() ? state.zoom : null;
  showError(errors ? `These settings cannot be simulated: ${errors.join('; ')}` : '');
  if (errors) return;
  paint();
  numbers();
  speculation();
  verdict();
  take();
  warn(findings(changed));
  showFailure(today);
  document.body.dataset.turn = turn;
  document.body.dataset.first = document.body.dataset.first || performance.now();
  seeds(turn);
}

// The step that is nearest to a duration such as "75 s".
function nearestStep(slider, text)
{
    const units = {ms : 1e-3, s : 1, min : 60, h : 3600, d : 86400};
    const seconds = (words) =>
        parseFloat(words) * (units[words.replace(/[\d. ]/g, '')] || units.ms);
    const distances = slider.steps.map((step) => Math.abs(seconds(step.text) - seconds(text)));
    return distances.indexOf(Math.min(...distances));
}

function showSlider(slider, following)
{
    const input = slider.input, followed = following.get(`config.${slider.key}`);
    const step =
        followed ? nearestStep(slider, followed) : state.moved.get(slider) ?? startOf(slider);
    const text = followed ? `${followed} (follows)`
                          : slider.steps[step].text + (step === slider.current   ? ' (current)'
                                                       : step === planned(slider).advised ? ' (recommended)'
                                                                                 : '');
    input.value = step;
    input.setAttribute('aria-valuetext', text);
    input.parentNode.querySelector('output').textContent = text;
    input.parentNode.classList.toggle('moved', Boolean(followed) || step !== slider.current);
}

// Only a run shows when the scenario's own fault comes, because it can wait for an event.
function showFailure(run) {
  const moment = byId('crash'), faultless = run?.result.job.faultless_makespan_ns;
  const at = run?.result.failovers[0]?.at_ns ?? run?.strikes[0]?.[1];
  const share = state.crash === null && faultless > 0 && at >= 0
    ? Math.round(100 * at / faultless) : null;
  // A failure must be able to hit the end of a job that its other faults delay.
  if (data.keepsFaults && state.crash === null && faultless > 0 && run.result.job.delay_ns > 0) {
    moment.max = Math.min(1000, Math.ceil(100 + 100 * run.result.job.delay_ns / faultless));
  }
  const text = state.crash > 100 ? `at ${state.crash}% of the usual duration`
    : state.crash !== null ? `at ${state.crash}% of the job`
    : `as in the scenario${share === null ? '' : ` (${share}%)`}`;
  moment.value = state.crash ?? share ?? moment.value;
  moment.setAttribute('aria-valuetext', text);
  moment.parentNode.querySelector('output').textContent = text;
  byId('failure').value = state.crash === null ? '' : state.failure;
}

function showControls() {
    const following = new Map(dependents().map((set) => [pathOf(set), valueOf(set)]));
    byId('advised').checked = state.isAdvised;
    byId('accepted').checked = state.acceptsDuplicates;
    listItems('reasons', plan().reasons);
    showFailure();
    for (const slider of data.sliders)
        showSlider(slider, following);
    const list =
        [...following ].map(([ path, value ]) => `${path.replace(/^config\./, '')}: ${value}`);
    say('dependents',
        list.length ? `These options follow, so that they fit together: ${list.join(', ')}.` : '');
}

function control(label, make, id = `control-${byId('settings').childElementCount}`) {
  const box = document.createElement('div');
  const input = make(), output = document.createElement('output'), name = document.createElement('label');
  box.className = 'setting';
  input.id = id;
  // After Back, a browser would restore the old value while the run starts from the defaults.
  input.autocomplete = 'off';
  name.htmlFor = input.id;
  name.textContent = label;
  box.append(output, name, input);
  byId('settings').append(box);
  return input;
}
function range(from, to, value) {
  const input = document.createElement('input');
  Object.assign(input, {type: 'range', min: from, max: to, step: 1, value});
  return input;
}

function controls() {
  byId('advice-part').hidden = data.plans.every((each) => each.advice.length === 0);
  byId('advised').labels[0].hidden = data.plans[0].advice.length === 0;
  byId('decision-part').hidden = data.furtherFixes === null;
  byId('further-fixes').textContent = data.furtherFixes;
  byId('advised').onchange = () => {
    state.isAdvised = byId('advised').checked;
    state.acceptsDuplicates &&= state.isAdvised;
    simulate();
  };
  byId('accepted').onchange = () => {
    state.acceptsDuplicates = byId('accepted').checked;
    state.isAdvised ||= state.acceptsDuplicates;
    simulate();
  };
  for (const slider of data.sliders) {
      const input = control(slider.name, () => range(0, slider.steps.length - 1, slider.current));
      slider.input = input;
      input.dataset.key = input.labels[0].title = slider.key;
      input.oninput = () => {
          state.moved.set(slider, Number(input.value));
          simulate();
      };
  }
  const moment = control('Failure time', () => range(0, 100, 50), 'crash');
  moment.oninput = () => {
    state.crash = state.ownCrash = Number(moment.value);
    simulate();
  };
  const kind = control('Failure type', () => {
    const select = document.createElement('select');
    select.add(new Option(data.calm ? 'No failure' : 'As in the scenario', ''));
    data.failures.forEach(({label, name}) => select.add(new Option(label, name)));
    return select;
  }, 'failure');
  kind.onchange = () => {
    state.failure = kind.value || data.failure;
    // A fault that is there from the start, such as a slow node, is no useful time for a failure.
    state.crash = kind.value ? state.ownCrash ?? (Number(moment.value) || 50) : null;
    simulate();
  };
  const seed = control('Random seed', () => Object.assign(document.createElement('input'),
    {type: 'text', inputMode: 'numeric', value: data.seed}));
  seed.onchange = () => {
    state.seed = seed.value.trim().replace(/^0+(?=\d)/, '');
    simulate();
  };
  byId('reset').onclick = () => {
    Object.assign(state, initialState());
    seed.value = data.seed;
    simulate();
  };
}

function step(by) {
  if (!state.runs.changed) return;
  const list = decisions(state.runs.changed);
  const here = Math.min(state.now, end());
  const found = by > 0 ? list.find((d) => d.at > here) : list.filter((d) => d.at < here).pop();
  const stop = found || list[by > 0 ? 0 : list.length - 1];
  const [from, to] = shown();
  state.now = stop.at;
  state.pick = null;
  if (stop.at < from || stop.at > to) pan((stop.at - (from + to) / 2) / (to - from));
  byId('moment').textContent = `${duration(stop.at)}: ${stop.text}`;
  paint();
}

// Shows the details of an attempt in the timeline `name`. `at` is the time that was pointed at.
function pick(name, attempt, at) {
  state.pick = {name, attempt, at};
  byId('moment').textContent = describeAttempt(state.runs[name], attempt);
  paint();
}

// Those that the timeline has drawn.
const pickable = (name) => state.runs[name]
  ? attemptsWithin(state.runs[name], [shown()[0], Math.min(shown()[1], state.now)]) : [];

// Picks the attempt at the same time in the next slot below (1) or above (-1) that has any.
function pickSlot(name, by) {
  const own = state.pick?.name === name ? state.pick : null;
  const at = own?.at ?? (state.now < end() ? state.now : shown()[0]);
  const beyond = pickable(name).filter(({row}) => !own || (row - own.attempt.row) * by > 0);
  if (beyond.length === 0) return;
  const {row} = leastOf(beyond, (each) => each.row * by);
  pick(name, leastOf(beyond.filter((each) => each.row === row), (each) => timeApart(each, at)), at);
}

// Picks the next (1) or the previous (-1) attempt in the same slot.
function pickInSlot(name, by) {
  if (state.pick?.name !== name) {
    pickSlot(name, 1);
    return;
  }
  const {row, from} = state.pick.attempt;
  const found = leastOf(pickable(name).filter((each) => each.row === row && (each.from - from) * by > 0),
    (each) => each.from * by);
  if (found) pick(name, found, found.from + found.length / 2);
}

function setPlaying(isPlaying)
{
    state.isPlaying = isPlaying;
    byId('play').textContent = isPlaying ? 'Pause' : 'Play';
}

// Shows the whole of new runs, without the caption of the old ones.
function rewind()
{
    setPlaying(false);
    state.now = Infinity;
    state.pick = null;
    byId('moment').textContent = HINT;
}

function moving()
{
    const frame = (began, from) => (time) => {
        if (!state.isPlaying)
            return;
        state.now = from + (time - began) / 12000 * end();
        paint();
        const list = state.runs.changed
                         ? decisions(state.runs.changed).filter((d) => d.at <= state.now)
                         : [];
        if (list.length)
            byId('moment').textContent =
                `${duration(list[list.length - 1].at)}: ` + list[list.length - 1].text;
        if (state.now < end())
            requestAnimationFrame(frame(began, from));
        else
            setPlaying(false);
    };
    byId('play').onclick = () => {
        setPlaying(!state.isPlaying);
        if (state.isPlaying)
            requestAnimationFrame((time) => frame(time, state.now >= end() ? 0 : state.now)(time));
    };
    byId('next').onclick = () => step(1);
    byId('back').onclick = () => step(-1);
    byId('whole').onclick = () => zoomTo(0, end());
    byId('above').onclick = () => pickSlot(state.pick?.name ?? 'changed', -1);
    byId('below').onclick = () => pickSlot(state.pick?.name ?? 'changed', 1);
}

function navigable(name) {
  const canvas = byId(name), timeAt = (e) => layout(canvas, shown()).timeAt(e);
  const middle = () => (shown()[0] + shown()[1]) / 2;
  const sideways = (by) => (e) => e.shiftKey ? pickInSlot(name, by) : step(by);
  const keys = {ArrowRight: sideways(1), ArrowLeft: sideways(-1), ArrowDown: () => pickSlot(name, 1),
    ArrowUp: () => pickSlot(name, -1), w: () => zoomBy(.5, middle()), s: () => zoomBy(2, middle()),
    a: () => pan(-.25), d: () => pan(.25)};
  let drag = null;
  const tell = (e) => {
    const run = state.runs[name];
    if (!run) return;
    const attempt = attemptAt(canvas, run, shown(), e), text = describe(canvas, run, shown(), e);
    if (attempt) {
      pick(name, attempt, timeAt(e));
    } else if (text) {
      state.pick = null;
      byId('moment').textContent = text;
      paint();
    }
  };
  canvas.onkeydown = (e) => {
    if (!keys[e.key] || e.ctrlKey || e.metaKey || e.altKey) return;
    e.preventDefault();
    keys[e.key](e);
  };
  canvas.addEventListener('wheel', (e) => {
    const pixels = e.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : 40;
    const isSideways = e.shiftKey || Math.abs(e.deltaX) > Math.abs(e.deltaY);
    if (e.ctrlKey || e.metaKey) zoomBy(Math.exp(e.deltaY * pixels / 250), timeAt(e));
    else if (isSideways && state.zoom) pan((e.deltaX || e.deltaY) * pixels / canvas.clientWidth);
    else return;
    e.preventDefault();
  }, {passive: false});
  canvas.ondblclick = () => zoomTo(0, end());
  canvas.onpointerdown = (e) => {
    if (e.button !== 0) return;
    drag = {x: e.clientX, at: timeAt(e)};
    canvas.setPointerCapture(e.pointerId);
    tell(e); // a finger does not move before it touches
  };
  canvas.onpointermove = (e) => {
    if (drag) {
      state.selection = Math.abs(e.clientX - drag.x) < 5 ? null
        : [drag.at, timeAt(e)].sort((a, b) => a - b);
      paint();
    }
    tell(e);
  };
  canvas.onpointerup = canvas.onpointercancel = (e) => {
    const selection = state.selection;
    drag = state.selection = null;
    if (selection && selection[0] < selection[1] && e.type === 'pointerup') zoomTo(...selection);
    else paint();
  };
}

copyOnClick(byId('copy-command'), byId('command'));
window.onresize = paint;
matchMedia('(prefers-color-scheme: dark)').onchange = paint;
controls();
moving();
navigable('today');
navigable('changed');
simulate();
})();
