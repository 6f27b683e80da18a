// Completes the message of a field tree that failed to load. It is a file of its own, because fields.js may be what failed.
"use strict";
{
  /** Points the message at the entry of the URL's path, or of the nearest field above it. An entry links to its type. */
  function offerEntry(message) {
    const path = new URLSearchParams(location.hash.slice(1).replace(/^path%3D/i, "path=")).get("path");
    let type = message.closest(".fields").previousElementSibling?.id;
    for (const name of path?.replace(/\[\d*\]|\{\}/g, "").split(".") ?? []) {
      const entry = document.getElementById(`${type}-${name}`);
      if (entry) Object.assign(message.querySelector("a"), { hash: entry.id, textContent: name });
      type = entry ? entry.querySelector("a ~ a[href^='#']")?.hash.slice(1) : type;
    }
    if (path && !scrollY) message.scrollIntoView({ block: "nearest" });
  }

  addEventListener("animationend", ({ target }) => target.matches(".fields-failed:has(a)") && offerEntry(target));
  // fields.css waits for the script. While the HTML or other files arrive, the link is only slow. After `load`, none will come.
  const setWaited = (time) => document.querySelector(".fields-failed")?.getAnimations().forEach((wait) => (wait.currentTime = time));
  const timer = setInterval(() => (performance.getEntriesByType("navigation")[0]?.responseEnd === 0 ? setWaited(0) : clearInterval(timer)), 1000);
  new PerformanceObserver(() => setWaited(0)).observe({ type: "resource" });
  addEventListener("load", () => setWaited(60_000));
}
