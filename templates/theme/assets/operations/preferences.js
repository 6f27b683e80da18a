// The reader's choices for samples, which the browser remembers. Nothing here reads the page's URL: a link must not be
// able to send a reader's credentials to another server.
"use strict";
// Instant navigation runs this script again for each page, but a tab has one set of choices.
window.apiglotOperations.preferences = window.apiglotPreferences ??= (() => {
  const KEY = "apiglot.connection.1";
  const MAX_REMEMBERED = 20;
  /** The panels, by the functions that update them. */
  const watchers = new Map();
  /** The latest choice is first in each list. `typed` has pairs of an API and its server. */
  let preferred = load() ?? { servers: [], credentials: [], languages: [], typed: [] };

  // Storage can be blocked.
  function load() {
    try {
      const { servers, credentials, languages = [], typed = [] } = JSON.parse(localStorage.getItem(KEY));
      return { servers: [...servers], credentials: [...credentials], languages: [...languages], typed: [...new Map(typed)] };
    } catch {
      return null;
    }
  }

  function store(kind, list) {
    preferred[kind] = list.slice(0, MAX_REMEMBERED);
    try {
      // Another tab may have made choices that this one has not taken.
      localStorage.setItem(KEY, JSON.stringify({ ...preferred, ...load(), [kind]: preferred[kind] }));
    } catch {
      // The choice lasts until the next page.
    }
    updateAll();
  }

  function updateAll() {
    for (const [update, panel] of watchers) {
      if (panel.isConnected) update();
      else watchers.delete(update);
    }
  }

  function takeStored({ isOwnChoice }) {
    const stored = load() ?? preferred;
    const keepsConnection = !isOwnChoice && window.apiglotPreferences.keepsConnection();
    preferred = keepsConnection ? { ...preferred, languages: stored.languages } : stored;
    updateAll();
  }

  const readStoredConnection = () => JSON.stringify({ ...load(), languages: [] });
  let connectionOnLeaving = readStoredConnection();
  // The reader may choose in another tab, or on a later page and then go back. A form follows only the latter.
  addEventListener("storage", () => takeStored({ isOwnChoice: false }));
  addEventListener("pagehide", () => (connectionOnLeaving = readStoredConnection()));
  addEventListener("pageshow", () => takeStored({ isOwnChoice: readStoredConnection() !== connectionOnLeaving }));

  return {
    /** Returns whether to ignore the server and credentials that are chosen elsewhere. The console replaces it. */
    keepsConnection: () => false,
    prefer: (kind, key) => store(kind, [...new Set([key, ...preferred[kind]])]),
    /** Returns the choice that the reader made last, or else the first. */
    find: (kind, choices) => preferred[kind].map((key) => choices.find((choice) => choice.key === key)).find(Boolean) ?? choices[0],
    getTypedServer: (api) => String(new Map(preferred.typed).get(api) ?? ""),
    setTypedServer: (api, url) => store("typed", [...(url ? [[api, url]] : []), ...preferred.typed.filter(([other]) => other !== api)]),
    /** Calls a function now, and after each change for as long as a panel is on the page. */
    watch(panel, update) {
      watchers.set(update, panel);
      update();
    },
  };
})();
