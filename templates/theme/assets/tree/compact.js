// The button for the compact view, which has only names, types and badges. The browser remembers the choice.
"use strict";
{
  const KEY = "apiglot.compact";

  // Storage can be blocked.
  function load() {
    try {
      return localStorage.getItem(KEY) === "true";
    } catch {
      return false;
    }
  }

  function save(isCompact) {
    try {
      localStorage.setItem(KEY, isCompact);
    } catch {
      // The choice lasts until the next page.
    }
  }

  function listenToCompactButton(box) {
    const button = box.querySelector(".fields-compact");
    if (!button || box.matches(".body-tree")) return;
    const show = (isCompact) => {
      button.ariaPressed = isCompact;
      box.classList.toggle("compact", isCompact);
    };
    show(load());
    button.addEventListener("click", () => {
      show(button.ariaPressed !== "true");
      save(button.ariaPressed);
    });
  }

  Object.assign(window.apiglotTree, { listenToCompactButton });
}
