// Shows the sections of a long page one batch at a time, once the tree and the theme are ready.
// fragments/long_pages.py puts this script into the page, before the first batch. Without it, nothing is hidden.
"use strict";
{
  const article = document.currentScript.parentElement;
  const nextTask = () => new Promise((resolve) => setTimeout(resolve));

  // The batch with the target of the URL is never hidden. It must not move when one above it appears.
  function show(batch) {
    const target = document.querySelector(":target");
    const top = target?.getBoundingClientRect().top;
    batch.classList.add("shown");
    batch.getBoundingClientRect();
    if (Math.abs(top) < innerHeight) scrollBy({ top: target.getBoundingClientRect().top - top, behavior: "instant" });
  }

  async function showAll() {
    for (const batch of article.querySelectorAll(":scope > .batch")) {
      if (!document.hidden) await nextTask();
      show(batch);
    }
  }

  // To restore a scroll position or to find a text fragment, the browser needs the whole page at once.
  const [navigation] = performance.getEntriesByType("navigation");
  if (document.readyState === "loading" && navigation?.type === "navigate" && !navigation.name.includes(":~:")) {
    article.classList.add("batching");
    document.addEventListener("DOMContentLoaded", showAll);
  }
}
