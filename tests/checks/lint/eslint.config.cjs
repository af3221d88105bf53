// SPDX-License-Identifier: GPL-3.0-or-later
const js = require('@eslint/js');
const globals = require('globals');

module.exports = [
  js.configs.recommended,
  {languageOptions: {sourceType: 'script', globals: {...globals.browser, Recoup: 'readonly'}}},
];
