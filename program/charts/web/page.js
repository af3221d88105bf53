// SPDX-License-Identifier: GPL-3.0-or-later
// The page is complete without this: it fits tables to the screen, and copies code.
/* global setProse */
(function () {
  "use strict";

  function each(selector, action) {
    Array.prototype.forEach.call(document.querySelectorAll(selector), action);
  }

  // Gives each cell the heading of its column, for the stacked layout.
  function label(table) {
    var headings = table.rows[0].cells;
    Array.prototype.slice.call(table.rows, 1).forEach(function (row) {
      Array.prototype.forEach.call(row.cells, function (cell, column) {
        if (column > 0 && cell.textContent !== "") {
          cell.setAttribute("data-label", headings[column].textContent);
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
      label(box.querySelector("table"));
      box.className = "scroll stacked";
    }
  }

  function fitAll() { each(".scroll", fit); }

  function copyable(pre) {
    var button = document.createElement("button");
    button.type = "button";
    button.className = "copy";
    button.textContent = "Copy";
    button.setAttribute("aria-live", "polite");
    // Behind a long block, the button would be out of view.
    pre.parentNode.insertBefore(button, pre);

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

  // On a phone, a pair of values takes two lines, so that the table still has one row for each.
  each("td.number", function(cell) {
      if (cell.textContent.indexOf(" +/- ") >= 0) {
          cell.textContent = cell.textContent.replace(" +/- ", " \u00b1 ");
      }
      if (cell.textContent.indexOf(" -> ") >= 0) {
          cell.textContent = cell.textContent.replace(" -> ", " \u2192\u00a0");
          cell.classList.add("pair");
      }
  });
  each("p, figcaption", setProse);
  each("pre.paste", copyable);
  each("details", function (details) { details.addEventListener("toggle", fitAll); });
  window.addEventListener("resize", fitAll);
  fitAll();
}());
