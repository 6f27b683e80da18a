// Tells the API console which colour scheme the page has when a reader follows a link to it.
"use strict";
{
  function addScheme({ target }) {
    const link = target.closest?.("a.try");
    if (!link) return;
    const state = new URLSearchParams(link.hash.slice(1));
    state.set("scheme", document.body.dataset.mdColorScheme === "slate" ? "dark" : "light");
    link.hash = state;
  }

  for (const type of ["click", "auxclick", "contextmenu"]) addEventListener(type, addScheme, { capture: true });
}
