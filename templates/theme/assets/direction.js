// Isolates values such as `-1` in the right-to-left text that scripts add: rows of a tree, previews, menus and search results.
//
// The build does the same for the HTML of a page, and replaces each name below with its expression from text/translated/direction.py.
"use strict";
if (!window.apiglotDirection) {
  const RIGHT_TO_LEFT_LETTER = new RegExp("RIGHT_TO_LEFT_LETTER");
  const LATIN_PHRASE = new RegExp("LATIN_PHRASE", "g");
  const SAFE_PHRASE = new RegExp("SAFE_PHRASE");
  const LATIN_SENTENCE = new RegExp("LATIN_SENTENCE");
  const LEFT_ALONE = "bdi, code:not([dir=rtl]), pre, kbd, script, style, textarea, [lang=en]:not(html)";
  /** Stands for an element that no value can cross. */
  const BARRIER = "\ufffc";

  // Chrome before 120 has no selector for the direction.
  const isRightToLeft = (element) => element?.closest("[dir]")?.dir === "rtl";

  /** Returns the values in a text, the last one first. */
  function findValues(text) {
    if (!RIGHT_TO_LEFT_LETTER.test(text) && LATIN_SENTENCE.test(text)) return [];
    const values = [...text.matchAll(LATIN_PHRASE)].filter(([phrase]) => !SAFE_PHRASE.test(phrase));
    return values.map(({ 0: value, index }) => ({ start: index, end: index + value.length })).reverse();
  }

  /** Returns the text that is directly in an element or is highlighted there, and the node that has each part. */
  function readText(parent) {
    let text = "";
    const parts = [];
    for (const child of parent.childNodes) {
      const node = child.nodeName === "MARK" ? child.firstChild : child;
      if (node instanceof Text) parts.push({ node, start: text.length });
      if (child.nodeName !== "WBR") text += node instanceof Text ? node.data : BARRIER;
    }
    return { text, parts };
  }

  function isolateValues(parent) {
    const { text, parts } = readText(parent);
    for (const { start, end } of findValues(text)) {
      const first = parts.findLast((part) => part.start <= start);
      const last = parts.findLast((part) => part.start < end);
      const range = new Range();
      range.setStart(first.node, start - first.start);
      range.setEnd(last.node, end - last.start);
      const isolate = Object.assign(document.createElement("bdi"), { dir: "ltr" });
      isolate.append(range.extractContents());
      range.insertNode(isolate);
    }
    for (const mark of parent.querySelectorAll(":scope > mark")) if (!mark.textContent) mark.remove();
  }

  /** An item of a menu cannot have elements. Nobody can copy its label, so that gets control characters. */
  function isolateInLabel(option) {
    let label = option.text;
    for (const { start, end } of findValues(label)) {
      label = `${label.slice(0, start)}\u2066${label.slice(start, end)}\u2069${label.slice(end)}`;
    }
    if (label !== option.text) option.label = label;
  }

  function isolateBelow(root) {
    // In another site, the search is the host's.
    const isOurs = root.closest(".apiglot") || (root.closest(".md-search-result") && document.querySelector("article.apiglot"));
    if (!isOurs || !root.isConnected) return;
    // A preview is outside the part of the page that it belongs to.
    if (root.matches(".preview") && isRightToLeft(document.querySelector("[aria-describedby=preview]"))) root.dir = "rtl";
    for (const each of [root, ...root.querySelectorAll(":not(mark)")]) {
      if (each.closest(LEFT_ALONE) || !isRightToLeft(each)) continue;
      if (each.matches("option")) isolateInLabel(each);
      else isolateValues(each);
    }
  }

  const observer = new MutationObserver((changes) => {
    const added = changes.flatMap(({ target, addedNodes }) => [...addedNodes].map((node) => (node instanceof Element ? node : target)));
    new Set(added).forEach(isolateBelow);
    observer.takeRecords();
  });

  function start() {
    observer.disconnect();
    const scopes = [...document.querySelectorAll(".apiglot")].filter(isRightToLeft);
    scopes.forEach(isolateBelow);
    if (scopes.length || isRightToLeft(document.body)) observer.observe(document.body, { childList: true, subtree: true });
  }

  // With instant navigation, a theme runs this script again for each page.
  window.apiglotDirection = true;
  if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", start);
  else start();
  window.document$?.subscribe(start);
}
