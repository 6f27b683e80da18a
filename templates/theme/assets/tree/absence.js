// Says that the address names a field which the tree lacks, on a page that has no notice of its own, as in a host site.
"use strict";
{
  const { element } = window.apiglotTree;
  /** Anyone can write an address, so only a path such as `spec.ports[].name` is shown. */
  const PATH = /^[\p{L}\p{N}_$@][\p{L}\p{M}\p{N}_$@~./[\]{}-]{0,199}$/u;
  let shown = null;

  function hideNotice() {
    shown?.notice.remove();
    shown = null;
  }

  function showNotice({ target: box, detail: { path } }) {
    hideNotice();
    // An override of the tree's template may lack the label.
    const label = box.dataset.absent;
    if (document.querySelector(".not-found") || !label || !PATH.test(path)) return;
    const notice = element("p", "fields-absent", `${label} `, Object.assign(element("code", "", path), { dir: "ltr" }));
    notice.role = "status";
    // Not inside the tree, which is a container and would so hold a fixed element in some browsers.
    box.closest(".apiglot").append(notice);
    shown = { notice, url: location.href };
  }

  document.addEventListener("apiglot:no-field", showNotice);
  addEventListener("hashchange", () => shown?.url !== location.href && hideNotice());
  addEventListener("click", ({ target }) => !shown?.notice.contains(target) && hideNotice(), true);
  addEventListener("keydown", ({ key }) => ["Escape", "Tab"].includes(key) && hideNotice(), true);
}
