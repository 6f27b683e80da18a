// The languages of samples. Each file in languages/ adds one, if SAMPLE_LANGUAGES in fragments/tree.py names it.
"use strict";

/**
 * @typedef {object} Language
 * @property {string} name The label of its tab.
 * @property {Function} print Takes the `Request` of document/requests.py, and returns the text of the sample.
 *   The request also has `followsRedirects`; unless that is true, the sample must stop at a redirect.
 *   literals.js has helpers for its values. A second argument has the parts of the command, which only curl needs.
 * @property {RegExp} tokens A global pattern for highlighting. The name of each group is a CSS class of Pygments:
 *   `k` for a keyword, `kc` for a constant, `s1` for a string, and `s2` for a string that can contain variables.
 * @property {RegExp} [variables] If `tokens` has an `s2`: a variable inside such a string, as the only group.
 * @property {string} run The command with which the tests run a sample. Its last word is the sample's file.
 */

/** @type {Map<string, Language>} The key is the name of the language's file. The order is that of the tabs. */
window.apiglotOperations.sampleLanguages = new Map();
