// SPDX-License-Identifier: GPL-3.0-or-later
// Sets text that was written for a terminal: words in backticks become code, and no line breaks at
// a hyphen or before a unit. A word that could be wider than a phone may still break.
/* exported setProse */
function setProse(root) {
  'use strict';
  const unit = '(?:[mu]?s|min|h|d|[KMGT]?i?B|[kmg]b|slot-[hs])\\b';
  const marked = new RegExp('`([^`]+)`|(?<![\\w.-])(\\d[\\d.]{0,12} ' + unit +
    '|(?=[\\w-]{3,20}(?![\\w-]|\\.\\w))\\w*-[\\w-]+)', 'g');
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT), texts = [];
  while (walker.nextNode()) texts.push(walker.currentNode);
  for (const text of texts.filter((node) => !node.parentNode.closest('code, .whole'))) {
    // The two groups follow each stretch of plain text.
    text.replaceWith(...text.data.split(marked).flatMap((textContent, i) => !textContent ? []
      : i % 3 === 0 ? textContent
      : Object.assign(document.createElement(i % 3 === 1 ? 'code' : 'span'),
                      {textContent, className: i % 3 === 1 ? '' : 'whole'})));
  }
}
