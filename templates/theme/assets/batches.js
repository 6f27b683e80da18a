// Shows the sections of a long page one batch at a time, once the tree and the theme are ready.
// fragments/long_pages.py puts this script into the page, before the first batch. Without it, nothing is hidden.
"use strict";
{
  const SETTLING_FRAMES = 3;
  const article = document.currentScript.parentElement;
  const listHidden = () => [...article.querySelectorAll(":scope > .batch:not(.shown)")];
  /** The element that the URL names, until the reader takes over. */
  let target = null;

  function findTarget() {
    try {
      target = document.getElementById(decodeURIComponent(location.hash.slice(1)));
    } catch {
      target = null;
    }
  }

  /** Resolves in a task of its own, after the next frame. A tab in the background has no frames. */
  function yieldToBrowser() {
    return document.hidden || new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  }

  /** Returns the batch to show next: the target's and those after it come first. */
  function findNext() {
    const hidden = listHidden();
    const isBeforeTarget = (batch) => target && batch.compareDocumentPosition(target) === Node.DOCUMENT_POSITION_FOLLOWING;
    return hidden.find((batch) => !isBeforeTarget(batch)) ?? hidden[0];
  }

  // The browser cannot scroll to a hidden target, and the target moves as the page grows.
  async function showAll() {
    findTarget();
    for (let steps = listHidden().length + SETTLING_FRAMES; steps > 0; steps -= 1) {
      await yieldToBrowser();
      findNext()?.classList.add("shown");
      target?.scrollIntoView();
    }
  }

  // To restore a scroll position or to find a text fragment, the browser needs the whole page at once.
  const [navigation] = performance.getEntriesByType("navigation");
  if (document.readyState === "loading" && navigation?.type === "navigate" && !navigation.name.includes(":~:")) {
    article.classList.add("batching");
    addEventListener("DOMContentLoaded", showAll);
    addEventListener("hashchange", findTarget);
    for (const type of ["wheel", "pointerdown", "keydown"]) addEventListener(type, () => (target = null), { passive: true });
  }
}
