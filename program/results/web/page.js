// SPDX-License-Identifier: GPL-3.0-or-later
// The page is complete without this: it fits and sorts tables, copies code and lets figures be
// explored.
(function () {
  "use strict";

  function key(row, column) {
    var cell = row.cells[column];
    var value = cell.getAttribute("data-sort");
    return value === null ? cell.textContent.trim().toLowerCase() : Number(value);
  }

  function sort(table, column, down) {
    var body = table.tBodies[0];
    var rows = Array.prototype.slice.call(body.rows).map(function (row, place) {
      return { row: row, key: key(row, column), place: place };
    });
    rows.sort(function (a, b) {
      var order = a.key < b.key ? -1 : a.key > b.key ? 1 : 0;
      return (down ? -order : order) || a.place - b.place;
    });
    rows.forEach(function (entry) { body.appendChild(entry.row); });
  }

  function sortable(table) {
    var heads = Array.prototype.slice.call(table.tHead.rows[0].cells);
    heads.forEach(function (head, column) {
      var button = head.querySelector("button");
      if (!button) { return; }
      button.addEventListener("click", function () {
        var down = head.getAttribute("aria-sort") === "ascending";
        heads.forEach(function (other) { other.removeAttribute("aria-sort"); });
        head.setAttribute("aria-sort", down ? "descending" : "ascending");
        sort(table, column, down);
        table.dispatchEvent(new Event("sorted"));
      });
    });
  }

  // Search, a choice of points, and no more rows at once than one reads.
  function findable(table) {
    var shown = 100, all = false;
    var rows = Array.prototype.slice.call(table.tBodies[0].rows).map(function (row) {
      return { row: row, words: Array.prototype.slice.call(row.cells, 0, -1).filter(function (cell) {
        return cell.classList.contains("word") || !cell.hasAttribute("data-sort");
      }).map(function (cell) { return " " + cell.textContent.toLowerCase(); }) };
    });
    var tools = document.createElement("div");
    var search = document.createElement("input");
    var choice = document.createElement("select");
    var count = document.createElement("span");
    var more = document.createElement("button");
    if (rows.length < 12) { return; }
    tools.className = "tools";
    search.type = "search";
    search.placeholder = "Filter: 30 s, hdfs";
    search.setAttribute("aria-label", "Filter settings by value");
    choice.setAttribute("aria-label", "Settings to show");
    [["", "all settings"], [".tag:not(.near)", "on the Pareto front"], [".tag", "on or near the front"],
      [".trouble", "with issues"]].forEach(function (entry) {
      choice.add(new Option(entry[1], entry[0]));
    });
    count.setAttribute("aria-live", "polite");
    more.type = "button";
    more.className = "explore";
    [search, choice, count, more].forEach(function (part) { tools.appendChild(part); });
    table.parentNode.parentNode.insertBefore(tools, table.parentNode);

    function apply() {
      var words = search.value.toLowerCase().split(",").map(function (word) {
        return word.trim();
      }).filter(Boolean);
      var found = 0;
      Array.prototype.forEach.call(table.tBodies[0].rows, function (row) {
        var entry = rows[row.place];
        var fits = words.every(function (word) {
          return entry.words.some(function (cell) { return cell.indexOf(" " + word) >= 0; });
        }) &&
          (choice.value === "" || row.querySelector(choice.value) !== null);
        found += fits ? 1 : 0;
        row.hidden = !fits || (!all && found > shown);
      });
      count.textContent = found + " of " + rows.length + " settings";
      fit(table.parentNode);
      more.hidden = found <= shown;
      more.textContent = all ? "Show " + shown : "Show all " + found;
    }

    rows.forEach(function (entry, place) { entry.row.place = place; });
    search.addEventListener("input", apply);
    choice.addEventListener("change", apply);
    more.addEventListener("click", function () { all = !all; apply(); });
    table.addEventListener("sorted", apply);
    window.addEventListener("beforeprint", function () { all = true; apply(); });
    apply();
  }

  // Gives each cell the headings of its column, for the stacked layout.
  function label(table) {
    var titles = [];
    Array.prototype.forEach.call(table.rows, function (row) {
      var isHeading = row.querySelector("[scope^=col]") !== null;
      var column = 0;
      Array.prototype.forEach.call(row.cells, function (cell) {
        if (!isHeading) { cell.setAttribute("data-label", titles[column] || ""); }
        for (var i = 0; i < cell.colSpan; i++, column++) {
          if (isHeading) {
            titles[column] = (titles[column] ? titles[column] + ": " : "") + cell.textContent;
          }
        }
      });
    });
  }

  // A clipped table hides digits, and nothing shows that it can be scrolled.
  function fit(box) {
    function isClipped() { return box.scrollWidth > box.clientWidth; }
    box.className = "scroll";
    if (isClipped()) { box.className = "scroll compact"; }
    if (isClipped()) {
      if (!box.querySelector("[data-label]")) { label(box.querySelector("table")); }
      box.className = "scroll stacked";
    }
    box.classList.add("fitted");
  }

  function fitAll() { Array.prototype.forEach.call(document.querySelectorAll(".scroll"), fit); }

  function copyable(pre) {
    var button = document.createElement("button");
    button.type = "button";
    button.className = "explore copy";
    button.textContent = "Copy";
    button.setAttribute("aria-live", "polite");
    pre.parentNode.insertBefore(button, pre.nextSibling);

    function tell(isCopied) { button.textContent = isCopied ? "Copied" : "Selected; press Ctrl+C"; }
    // Browsers offer navigator.clipboard only to secure pages.
    function copySelection() { tell(document.execCommand("copy")); }

    button.addEventListener("blur", function () { button.textContent = "Copy"; });
    button.addEventListener("click", function () {
      getSelection().selectAllChildren(pre);
      if (!navigator.clipboard) { copySelection(); return; }
      navigator.clipboard.writeText(pre.textContent).then(function () { tell(true); }, copySelection);
    });
  }

  Array.prototype.forEach.call(document.querySelectorAll("pre"), copyable);
  Array.prototype.forEach.call(document.querySelectorAll("table.sortable"), sortable);
  Array.prototype.forEach.call(document.querySelectorAll("table.sortable"), findable);
  fitAll();
  window.addEventListener("resize", fitAll);
  Array.prototype.forEach.call(document.querySelectorAll(".fold"), function (fold) {
    fold.addEventListener("toggle", fitAll);
  });
  if (typeof uPlot !== "function") { return; }

  var hint = "Drag to zoom. Double-click to reset. Click the legend to hide a series.";

  function digits(value) { return String(Number(value.toPrecision(3))); }

  function duration(ns) {
    var size = Math.abs(ns), sign = ns < 0 ? "-" : "";
    var steps = [[864e11, "d"], [36e11, "h"], [6e10, "min"], [1e9, "s"], [1e6, "ms"], [1e3, "us"]];
    if (size === 0) { return "0 s"; }
    for (var i = size < 36e14 ? 1 : 0; i < steps.length; i++) {
      if (size >= steps[i][0]) { return sign + digits(size / steps[i][0]) + " " + steps[i][1]; }
    }
    return sign + size + " ns";
  }

  function bytes(value) {
    var units = ["B", "KiB", "MiB", "GiB", "TiB"], i = 0;
    while (Math.abs(value) >= 1024 && i < 4) { value /= 1024; i++; }
    return digits(value) + " " + units[i];
  }

  function words(unit, value) {
    if (value === null || value === undefined) { return "\u2013"; }
    if (unit === "ns") { return duration(value); }
    if (unit === "slot-ns") { return Number((value / 3600e9).toPrecision(3)) + " slot-h"; }
    if (unit === "bytes") { return bytes(value); }
    if (unit === "nano-usd") { return digits(value / 1e9) + " USD"; }
    return digits(value);
  }

  // Steps between ticks that are round in the unit that is shown.
  function steps(unit) {
    var all = [], k;
    if (unit === "ns") {
      for (k = 1; k < 1e9; k *= 10) { all.push(k, 2 * k, 5 * k); }
      [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 18000, 43200, 86400, 172800,
        432000, 864000, 8640000].forEach(function (s) { all.push(s * 1e9); });
    } else if (unit === "bytes") {
      for (k = 1; k < 1e15; k *= 2) { all.push(k); }
    } else {
      for (k = unit === "count" ? 1 : 1e-6; k < 1e15; k *= 10) { all.push(k, 2 * k, 5 * k); }
    }
    return all;
  }

  // All of the data, from zero; a stretch that was chosen stays as it is.
  function reach(data) {
    var low = 0, high = 0, least = Infinity, most = -Infinity;
    data.series.forEach(function (series) {
      series.points.forEach(function (p) {
        low = Math.min(low, p[1]);
        high = Math.max(high, p[1]);
        least = Math.min(least, p[1]);
        most = Math.max(most, p[1]);
      });
    });
    return function (plot, from, to) {
      if (from === null || (from === least && to === most)) {
        return [low * 1.05, high > low ? high * 1.05 : low + 1];
      }
      return [from, to];
    };
  }

  function color(name) {
    return getComputedStyle(document.documentElement).getPropertyValue(name).trim();
  }

  // uPlot wants one list of x for all series: places of the same x stand behind each other.
  function align(data) {
    var all = [];
    data.series.forEach(function (series, s) {
      series.points.forEach(function (point) { all.push({ s: s, p: point }); });
    });
    all.sort(function (a, b) { return a.p[0] - b.p[0] || a.s - b.s; });
    return { xs: all.map(function (e) { return e.p[0]; }), rows: all };
  }

  function columns(data, aligned) {
    return data.series.map(function (series, s) {
      return aligned.rows.map(function (e) { return e.s === s ? e.p[1] : null; });
    });
  }

  function describe(data, aligned, index) {
    if (index === null || index === undefined || aligned.xs.length === 0) { return ""; }
    var p = aligned.rows[index].p;
    return p[2] + ": " + words(data.x.unit, p[0]) + ", " + words(data.y.unit, p[1]);
  }

  function build(holder, data, note) {
    var aligned = align(data);
    var logarithmic = data.x.log && aligned.xs.length > 0 && aligned.xs[0] > 0 &&
      aligned.xs[aligned.xs.length - 1] >= 4 * aligned.xs[0];
    var font = "12px " + getComputedStyle(document.body).fontFamily;
    var axis = {
      stroke: color("--soft"), grid: { stroke: color("--grid"), width: 1 },
      ticks: { stroke: color("--grid"), width: 1 }
    };
    var options = {
      width: holder.clientWidth, height: Math.min(420, Math.max(280, holder.clientWidth * 0.55)),
      scales: { x: { time: false, distr: logarithmic ? 3 : 1 }, y: { range: reach(data) } },
      axes: [
        Object.assign({}, axis, { label: data.x.title, space: 70,
          labelFont: font, font: font, incrs: steps(data.x.unit), values: function (plot, ticks) {
          return ticks.map(function (tick) {
            if (tick === null) { return ""; }
            return words(data.x.unit, tick);
          });
        } }),
        Object.assign({}, axis, { label: data.y.title, size: 76,
          labelFont: font, font: font, incrs: steps(data.y.unit), values: function (plot, ticks) {
          return ticks.map(function (tick) { return words(data.y.unit, tick); });
        } })
      ],
      cursor: { drag: { x: true, y: true, uni: 20 }, points: { size: 9 } },
      series: [{ label: data.x.title, value: function (plot, value) {
        if (value === null) { return "\u2013"; }
        return words(data.x.unit, value);
      } }].concat(data.series.map(function (series, s) {
        return {
          label: series.label, stroke: color("--c" + (s % 8)), fill: undefined,
          paths: function () { return null; },
          points: { show: true, size: data.kind === "curve" ? 5 : 8, fill: color("--c" + (s % 8)) },
          value: function (plot, value) { return words(data.y.unit, value); }
        };
      })),
      hooks: {
        setCursor: [function (plot) {
          note.textContent = describe(data, aligned, plot.cursor.idx) || hint;
        }]
      }
    };
    if (!logarithmic) {
      options.scales.x.range = function (plot, from, to) {
        var first = aligned.xs[0], last = aligned.xs[aligned.xs.length - 1];
        if (from === null) { return [0, 1]; }
        if (from !== first || to !== last) { return [from, to]; }
        // From zero, so that a small difference in I/O looks small.
        if (data.kind === "pareto") { return [0, last * 1.1 + 1]; }
        return [first - (last - first) * 0.04 - 1, last + (last - first) * 0.04 + 1];
      };
    }
    return new uPlot(options, [aligned.xs].concat(columns(data, aligned)), holder);
  }

  function explorable(source) {
    var figure = source.parentNode;
    var button = document.createElement("button");
    var holder = document.createElement("div");
    var note = document.createElement("p");
    var plot = null;
    button.type = "button";
    button.className = "explore";
    button.textContent = "Explore";
    button.setAttribute("aria-pressed", "false");
    note.className = "plot-note";
    note.setAttribute("aria-live", "polite");
    note.hidden = true;
    figure.insertBefore(holder, source);
    figure.insertBefore(note, source);
    figure.insertBefore(button, source);

    function show() {
      figure.classList.add("plotted");
      note.hidden = false;
      note.textContent = hint;
      plot = build(holder, JSON.parse(source.textContent), note);
      button.textContent = "Back";
      button.setAttribute("aria-pressed", "true");
    }

    function hide() {
      plot.destroy();
      plot = null;
      note.hidden = true;
      figure.classList.remove("plotted");
      button.textContent = "Explore";
      button.setAttribute("aria-pressed", "false");
    }

    button.addEventListener("click", function () { if (plot) { hide(); } else { show(); } });
    window.addEventListener("resize", function () {
      if (plot) { plot.setSize({ width: holder.clientWidth, height: plot.height }); }
    });
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", function () {
      if (plot) { hide(); show(); }
    });
  }

  Array.prototype.forEach.call(document.querySelectorAll("script.plot"), explorable);
}());
