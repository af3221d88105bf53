// SPDX-License-Identifier: GPL-3.0-or-later
'use strict';
(() => {
const data = JSON.parse(document.getElementById('data').textContent);
const byId = (id) => document.getElementById(id);

// --- the simulator, in workers -----------------------------------------------------------------

// Runs within a worker, or in the page where a browser refuses workers to files on a disk.
function simulator(files, scenario) {
  const ready = Recoup().then((module) => {
    for (const [path, text] of Object.entries(files)) {
      const parts = ('/play/' + path).split('/').slice(1, -1);
      parts.reduce((folder, part) => {
        const next = folder + '/' + part;
        if (!module.FS.analyzePath(next).exists) module.FS.mkdir(next);
        return next;
      }, '');
      module.FS.writeFile('/play/' + path, text);
    }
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
  } catch (refused) {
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
const slots = (ns) => duration(ns) + ' of slot time';
function bytes(value) {
  let unit = 0;
  while (value >= 1024 && unit < 4) { value /= 1024; unit++; }
  return `${value < 10 && unit ? value.toFixed(2) : value < 100 && unit ? value.toFixed(1)
    : Math.round(value)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][unit]}`;
}
const PHASES = {detect: 'The loss of the JobManager is being noticed',
  elect: 'A new JobManager is being elected', start: 'The new JobManager starts and loads the job',
  replay: 'It reads the event log', wait_workers: 'It waits for the TaskManagers to report their outputs',
  reconcile: 'It decides what still counts', redeploy: 'It deploys what has to run again'};

// What happened, in order: the moments at which the buttons stop.
function decisions(run) {
  const list = run.strikes.map(([name, at]) => ({at, text: `Fault ${name} strikes.`}));
  for (const [phase, at, length] of run.phases) {
    list.push({at, text: `${PHASES[phase] || phase}: ${duration(length)}.`});
  }
  const job = run.result.job;
  list.push({at: job.makespan_ns, text: `The job ends: ${job.state}.`});
  return list.sort((a, b) => a.at - b.at);
}

function shell(word) {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replace(/'/g, `'\\''`)}'`;
}

// --- lanes -------------------------------------------------------------------------------------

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

const HEAD = 24, LOG = 30;

function draw(canvas, run, end, now) {
  const scale = window.devicePixelRatio || 1;
  const width = canvas.clientWidth, height = canvas.clientHeight;
  const c = canvas.getContext('2d');
  canvas.width = width * scale;
  canvas.height = height * scale;
  c.scale(scale, scale);
  const x = (ns) => ns / end * width;
  const rows = run.workers * run.slots, tall = (height - HEAD - LOG) / rows;
  // Each kind by itself, what was lost last, so that it is seen however thin the rows are.
  const fills = [colour('--kept'), colour('--rerun'), hatch(c)];
  for (let kind = 0; kind < 3; kind++) {
    c.fillStyle = fills[kind];
    for (let i = 0; i < run.attempts.length; i += 8) {
      const [worker, slot, , , number, lost, from, length] = run.attempts.slice(i, i + 8);
      if ((lost ? 2 : number > 0 ? 1 : 0) !== kind || from > now) continue;
      const to = Math.min(from + length, now);
      c.fillRect(x(from), HEAD + (worker * run.slots + slot) * tall,
                 Math.max(x(to) - x(from) - (x(length) > 3 ? .6 : 0), .7),
                 Math.max(tall - (tall > 3 ? 1 : 0), .7));
    }
  }
  c.fillStyle = colour('--down');
  for (const [, from, length] of run.phases) {
    if (from <= now) c.fillRect(x(from), 0, x(Math.min(from + length, now)) - x(from), 16);
  }
  c.fillStyle = colour('--axis');
  for (let i = 0; i < run.masters.length; i += 3) {
    const from = run.masters[i + 1], to = Math.min(from + run.masters[i + 2], now);
    if (from <= now) c.fillRect(x(from), 17, x(to) - x(from), 3);
  }
  c.fillStyle = colour('--ink');
  c.font = '11px system-ui, sans-serif';
  for (const [phase, from, length] of run.phases) {
    const text = phase.replace('_', ' ');
    if (from <= now && c.measureText(text).width + 6 < x(length)) c.fillText(text, x(from) + 3, 12);
  }
  drawLog(c, run, x, height, now);
  c.strokeStyle = colour('--ink');
  c.lineWidth = 1;
  for (const at of [run.result.job.makespan_ns, now]) {
    c.beginPath(); c.moveTo(x(at) - .5, 0); c.lineTo(x(at) - .5, height); c.stroke();
  }
}

function drawLog(c, run, x, height, now) {
  const most = run.buffer.reduce((most, value, i) => i % 2 ? Math.max(most, value) : most, 1);
  c.strokeStyle = colour('--c0');
  c.beginPath();
  c.moveTo(0, height - 1);
  for (let i = 0; i < run.buffer.length && run.buffer[i] <= now; i += 2) {
    const before = i ? run.buffer[i - 1] : 0;
    c.lineTo(x(run.buffer[i]), height - 1 - before / most * (LOG - 6));
    c.lineTo(x(run.buffer[i]), height - 1 - run.buffer[i + 1] / most * (LOG - 6));
  }
  c.stroke();
}

function attemptAt(canvas, run, end, event) {
  const box = canvas.getBoundingClientRect();
  const at = (event.clientX - box.left) / box.width * end;
  const row = Math.floor((event.clientY - box.top - HEAD) /
                         ((box.height - HEAD - LOG) / (run.workers * run.slots)));
  for (let i = 0; i < run.attempts.length; i += 8) {
    const [worker, slot, stage, subtask, number, lost, from, length] = run.attempts.slice(i, i + 8);
    if (worker * run.slots + slot === row && from <= at && at < from + length) {
      return `${run.stages[stage]} ${subtask}, attempt ${number + 1}, TaskManager ${worker}: ` +
        `${duration(length)}, ` + (lost ? `lost: ${run.causes[lost - 1][1]}.` : 'which counts.');
    }
  }
  return '';
}

// --- the page ----------------------------------------------------------------------------------

const ask = makeWorker(), askSeeds = makeWorker();
// A step is null until its slider is moved.
const state = {steps: data.settings.map(() => null), crash: null, stopped: data.stopped,
  seed: data.seed, runs: {}, now: Infinity, turn: 0};

function crashSets() {
  if (state.crash === null) return [];
  return [state.stopped
    ? `faults=[{name: stop, at: ${state.crash}%, terminate: master, grace: ${data.grace_ns || 30e9} ns}]`
    : `faults=[{name: crash, at: ${state.crash}%, kill: master}]`];
}
const advice = () => byId('advised').checked ? data.advice : [];
const pathOf = (set) => set.slice(0, set.indexOf('='));
function changes() {
  const sets = new Map(advice().map((set) => [pathOf(set), set]));
  data.settings.forEach((s, i) => {
    if (state.steps[i] === s.now) sets.delete(s.path);
    else if (state.steps[i] !== null) sets.set(s.path, `${s.path}=${s.steps[state.steps[i]]}`);
  });
  return [...sets.values()];
}
const listItems = (id, texts) => byId(id).replaceChildren(
  ...texts.map((textContent) => Object.assign(document.createElement('li'), {textContent})));
const ending = (job) => job.state + (job.outcome === 'wrong-output' ? ' with wrong output' : '');
const rejections = () => state.runs.changed.findings.filter((f) => f.severity === 'error');
const setsOf = (own, seed = state.seed) => [...data.sets, ...crashSets(), ...own, `seed=${seed}`];

function end() {
  return Math.max(...Object.values(state.runs).map((run) => run.result.job.makespan_ns), 1);
}
function paint() {
  const now = Math.min(state.now, end());
  for (const name of ['today', 'changed']) {
    if (state.runs[name]) draw(byId(name), state.runs[name], end(), now);
  }
}

// A job that fails early is not sooner done.
const finished = (r, ns) => r.job.outcome === 'finished' && ns !== null ? ns : Infinity;
const ROWS = [
  ['the job ends', (r) => `${ending(r.job)} after ${duration(r.job.makespan_ns)}`,
    (r) => finished(r, r.job.makespan_ns)],
  ['effective delay',
    (r) => r.job.effective_delay_ns === null ? '-' : duration(r.job.effective_delay_ns),
    (r) => finished(r, r.job.effective_delay_ns)],
  ['without a JobManager', (r) => duration(r.job.outage_ns), (r) => r.job.outage_ns],
  ['lost work', (r) => slots(r.job.lost_work_ns), (r) => r.job.lost_work_ns],
  ['finished subtasks forgotten', (r) => String(r.job.finished_forgotten), (r) => r.job.finished_forgotten],
  ['event log', (r) => `${bytes(r.io.event_store.bytes)} in ${r.io.event_store.files} ` +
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
      if (run === changed && value(changed.result) < value(today.result)) {
        cell.className = 'better';
      }
    }
  }
  byId('fingerprints').textContent = `Fingerprints: ${today.result.fingerprint}` +
    (changed === today ? '.' : `, and with the changes ${changed.result.fingerprint}.`);
}

function verdict() {
  const a = state.runs.today.result.job, b = state.runs.changed.result.job;
  const how = a.outcome === 'finished' ? `ends ${duration(a.delay_ns || 0)} late`
    : `ends as ${ending(a)}`;
  if (state.crash === null && data.calm) {
    byId('verdict').textContent = 'Nothing strikes in this scenario. Choose the moment at which ' +
      'its JobManager ends, to see what that costs.';
    return;
  }
  const when = state.crash === null ? 'as in the scenario' : `at ${state.crash} % of the job`;
  // The scenario's own faults may leave the JobManager alone.
  const spared = state.crash === null && state.runs.today.result.failovers.length === 0;
  let text = spared ? `With the faults of this scenario the job ${how}. `
    : `If its JobManager ${state.stopped ? 'is stopped' : 'dies'} ${when}, the job ${how}. `;
  if (changes().length === 0) {
    text += 'Move a slider to see what a setting changes.';
  } else if (ending(a) !== ending(b)) {
    text += `With ${changes().length === 1 ? 'the changed line' : 'the changed lines'} it ends as ${ending(b)}.`;
  } else if (a.state !== 'FINISHED' || a.makespan_ns === b.makespan_ns) {
    text += 'The changes make no difference.';
  } else {
    const less = a.makespan_ns - b.makespan_ns;
    text += `With the changes it ends ${duration(Math.abs(less))} ${less < 0 ? 'later' : 'sooner'} than that.`;
  }
  if (rejections().length > 0) {
    text += ` recoup lint rejects these options (${rejections().map((f) => f.rule).join(', ')}).`;
  }
  byId('verdict').textContent = text;
}

function take() {
  const own = [...changes(), ...crashSets()];
  byId('command').textContent = [data.command,
    ...own.flatMap((set) => ['--set', shell(set)]), '--seed', state.seed].join(' ');
  const lines = changes().filter((set) => /^config\.(?!recoup\.)/.test(set))
    .map((set) => set.slice(7).replace('=', ': '));
  byId('lines-part').hidden = lines.length === 0 || rejections().length > 0;
  listItems('findings', state.runs.changed.findings.map(
    (f) => `${f.severity} ${f.rule}: ${f.title}. ${f.message}`));
  byId('lines').textContent = lines.join('\n');
}

async function seeds(turn) {
  const list = state.runs.today.seeds, many = list.length, found = {today: [], changed: []};
  const row = byId('numbers').tBodies[0].insertRow(0), single = byId('verdict').textContent;
  row.append(Object.assign(document.createElement('th'),
    {scope: 'row', textContent: 'failed, hung or wrong output'}));
  const cells = {today: row.insertCell(), changed: row.insertCell()};
  const bad = (name) =>
    `${found[name].filter((job) => job.outcome !== 'finished').length} of ${found[name].length}`;
  const mean = (name, key, format) => {
    const values = found[name].map((job) => job[key]).filter((value) => value !== null);
    return values.length ? format(Math.trunc(values.reduce((a, b) => a + b) / values.length)) : '-';
  };
  const say = (name) => `effective delay ${mean(name, 'effective_delay_ns', duration)}, ` +
    `lost work ${mean(name, 'lost_work_ns', slots)}`;
  for (let seed = 1; seed <= many && turn === state.turn; seed++) {
    for (const [name, own] of [['today', []], ['changed', changes()]]) {
      const run = await askSeeds(setsOf(own, list[seed - 1]), false);
      if (turn !== state.turn || run.errors) return;
      found[name].push(run.result.job);
    }
    for (const name in cells) cells[name].textContent = bad(name);
    byId('seeds').textContent = `${seed} of ${many} seeds, mean per run. As it is: ${say('today')}.` +
      (changes().length ? ` With the changes: ${say('changed')}.` : '');
  }
  if (turn !== state.turn) return;
  byId('verdict').textContent = `${bad('today')} runs failed, hung or had wrong output` +
    (changes().length ? `; with the changes, ${bad('changed')}` : '') + `. The run below: ${single}`;
}

async function simulate() {
  const turn = ++state.turn;
  const today = await ask(setsOf([]), true);
  const changed = changes().length ? await ask(setsOf(changes()), true) : today;
  if (turn !== state.turn) return;
  if (today.errors || changed.errors) {
    byId('verdict').textContent = (today.errors || changed.errors).join(' ');
    byId('lines-part').hidden = true;
    return;
  }
  state.runs = {today, changed};
  paint();
  numbers();
  verdict();
  take();
  document.body.dataset.turn = turn;
  document.body.dataset.first = document.body.dataset.first || performance.now();
  seeds(turn);
}

function show(slider) {
  const i = Number(slider.dataset.setting), setting = data.settings[i];
  const step = state.steps[i] === null ? setting.now : state.steps[i];
  const advised = state.steps[i] === null && advice().find((set) => pathOf(set) === setting.path);
  const text = advised ? `${advised.slice(setting.path.length + 1)} (recommended)` : setting.steps[step];
  slider.value = step;
  slider.setAttribute('aria-valuetext', text);
  slider.parentNode.querySelector('output').textContent = text;
  slider.parentNode.classList.toggle('moved', Boolean(advised) || step !== setting.now);
}

function control(label, make) {
  const box = document.createElement('div');
  const input = make(), output = document.createElement('output'), name = document.createElement('label');
  box.className = 'setting';
  input.id = 'control-' + byId('settings').childElementCount;
  name.htmlFor = input.id;
  name.textContent = label;
  box.append(output, name, input);
  byId('settings').append(box);
  return [input, output];
}
function range(from, to, value) {
  const input = document.createElement('input');
  Object.assign(input, {type: 'range', min: from, max: to, step: 1, value});
  return input;
}

function controls() {
  byId('advice-part').hidden = data.advice.length === 0;
  listItems('reasons', data.reasons);
  byId('advised').onchange = () => {
    document.querySelectorAll('input[data-setting]').forEach(show);
    simulate();
  };
  data.settings.forEach((setting, i) => {
    const [input] = control(setting.path.replace(/^config\./, ''),
                            () => range(0, setting.steps.length - 1, setting.now));
    input.dataset.setting = i;
    input.oninput = () => {
      state.steps[i] = Number(input.value);
      show(input);
      simulate();
    };
    show(input);
  });
  const [moment, said] = control('moment of the end of the JobManager', () => range(0, 100, 50));
  moment.id = 'crash';
  moment.parentNode.querySelector('label').htmlFor = 'crash';
  said.textContent = 'as in the scenario';
  moment.oninput = () => {
    state.crash = Number(moment.value);
    said.textContent = `at ${state.crash} % of the job`;
    moment.setAttribute('aria-valuetext', said.textContent);
    simulate();
  };
  const [kind] = control('how it ends', () => {
    const select = document.createElement('select');
    select.add(new Option('process crash', 'killed'));
    select.add(new Option('graceful shutdown', 'stopped'));
    select.value = data.stopped ? 'stopped' : 'killed';
    return select;
  });
  kind.onchange = () => {
    state.stopped = kind.value === 'stopped';
    state.crash = Number(moment.value);
    said.textContent = `at ${state.crash} % of the job`;
    simulate();
  };
  const [seed] = control('seed of all chance', () => Object.assign(document.createElement('input'),
    {type: 'number', min: 0, max: 1e15, step: 1, value: data.seed}));
  seed.onchange = () => { state.seed = Math.max(0, Math.floor(Number(seed.value) || 0)); simulate(); };
  byId('reset').onclick = () => {
    Object.assign(state, {steps: data.settings.map(() => null), crash: null, stopped: data.stopped,
      seed: data.seed, now: Infinity});
    byId('advised').checked = true;
    seed.value = data.seed;
    said.textContent = 'as in the scenario';
    document.querySelectorAll('input[data-setting]').forEach(show);
    simulate();
  };
}

function step(by) {
  const list = decisions(state.runs.changed || state.runs.today);
  const here = Math.min(state.now, end());
  const found = by > 0 ? list.find((d) => d.at > here) : list.filter((d) => d.at < here).pop();
  const stop = found || list[by > 0 ? 0 : list.length - 1];
  state.now = stop.at;
  byId('moment').textContent = `${duration(stop.at)}: ${stop.text}`;
  paint();
}

function moving() {
  let playing = 0;
  const button = byId('play');
  const frame = (began, from) => (time) => {
    if (!playing) return;
    state.now = from + (time - began) / 12000 * end();
    paint();
    const list = decisions(state.runs.changed).filter((d) => d.at <= state.now);
    if (list.length) byId('moment').textContent = `${duration(list[list.length - 1].at)}: ` +
      list[list.length - 1].text;
    if (state.now < end()) requestAnimationFrame(frame(began, from));
    else { playing = 0; button.textContent = 'Play'; }
  };
  button.onclick = () => {
    playing = 1 - playing;
    button.textContent = playing ? 'Pause' : 'Play';
    if (playing) requestAnimationFrame((time) =>
      frame(time, state.now >= end() ? 0 : state.now)(time));
  };
  byId('next').onclick = () => step(1);
  byId('back').onclick = () => step(-1);
  for (const name of ['today', 'changed']) {
    const canvas = byId(name);
    canvas.onkeydown = (e) => {
      if (e.key !== 'ArrowRight' && e.key !== 'ArrowLeft') return;
      e.preventDefault();
      step(e.key === 'ArrowRight' ? 1 : -1);
    };
    canvas.onpointermove = (e) => {
      const text = state.runs[name] && attemptAt(canvas, state.runs[name], end(), e);
      if (text) byId('moment').textContent = text;
    };
  }
}

for (const button of document.querySelectorAll('[data-copy]')) {
  button.onclick = () => {
    const pre = byId(button.dataset.copy);
    const picked = getSelection();
    picked.selectAllChildren(pre);
    if (navigator.clipboard) navigator.clipboard.writeText(pre.textContent).catch(() => {});
    else document.execCommand('copy');
  };
}
window.onresize = paint;
matchMedia('(prefers-color-scheme: dark)').onchange = paint;
controls();
moving();
simulate();
})();
