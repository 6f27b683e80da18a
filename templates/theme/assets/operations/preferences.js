// The reader's choices for samples, which the browser remembers. Nothing here reads the page's URL: a link must not be
// able to send a reader's credentials to another server.
//
// Local storage has the latest choices of all tabs, with which a page starts. Once its console is in use, a page takes a
// server or credential only from its own tab. So session storage, which belongs to one tab, lists the choices made there:
// a page that Back brings out of the browser's cache repeats those that it has missed.
"use strict";
// Instant navigation runs this script again for each page, but a tab has one set of choices.
window.apiglotOperations.preferences = window.apiglotPreferences ??= (() => {
  const KEY = "apiglot.connection.1";
  const OWN_KEY = "apiglot.choices.1";
  const MAX_REMEMBERED = 20;
  /** The panels, by the functions that update them. */
  const watchers = new Map();
  /** The latest choice is first in each list. `typed` has pairs of an API and its server. */
  let preferred = load() ?? { servers: [], credentials: [], languages: [], typed: [] };
  /** The number of this tab's last choice that the page knows of. */
  let lastKnown = loadOwnChoices().at(-1)?.number ?? 0;

  // Storage can be blocked.
  function load() {
    try {
      const { servers, credentials, languages = [], typed = [] } = JSON.parse(localStorage.getItem(KEY));
      return { servers: [...servers], credentials: [...credentials], languages: [...languages], typed: [...new Map(typed)] };
    } catch {
      return null;
    }
  }

  /** Returns the choices that were made in this tab, the oldest first. Without storage, a form keeps its server. */
  function loadOwnChoices() {
    try {
      return [...JSON.parse(sessionStorage.getItem(OWN_KEY))];
    } catch {
      return [];
    }
  }

  function save(storageName, key, value) {
    try {
      window[storageName].setItem(key, JSON.stringify(value));
    } catch {
      // Storage can be blocked or full. The choice then lasts until the next page.
    }
  }

  /** Returns the lists with one more choice. For the kind `typed`, the key is an API, and an empty `url` removes its server. */
  function addChoice(lists, { kind, key, url }) {
    const isTyped = kind === "typed";
    const list = lists[kind].filter((item) => (isTyped ? item[0] : item) !== key);
    if (!isTyped) list.unshift(key);
    else if (url) list.unshift([key, url]);
    return { ...lists, [kind]: list.slice(0, MAX_REMEMBERED) };
  }

  function choose(choice) {
    preferred = addChoice(preferred, choice);
    // Another tab may have made choices that this one has not taken.
    save("localStorage", KEY, addChoice(load() ?? preferred, choice));

    const ownChoices = loadOwnChoices();
    lastKnown = (ownChoices.at(-1)?.number ?? 0) + 1;
    const others = ownChoices.filter(({ kind, key }) => kind !== choice.kind || key !== choice.key);
    save("sessionStorage", OWN_KEY, [...others, { ...choice, number: lastKnown }]);
    updateAll();
  }

  function updateAll() {
    for (const [update, panel] of watchers) {
      if (panel.isConnected) update();
      else watchers.delete(update);
    }
  }

  function takeStored() {
    const stored = load() ?? preferred;
    preferred = window.apiglotPreferences.keepsConnection() ? { ...preferred, languages: stored.languages } : stored;
    updateAll();
  }

  /** Repeats what the reader chose on other pages of this tab. Whole lists would bring other tabs' choices with them. */
  function takeOwnChoices() {
    for (const choice of loadOwnChoices().filter(({ number }) => number > lastKnown)) {
      preferred = addChoice(preferred, choice);
      lastKnown = choice.number;
    }
  }

  addEventListener("storage", takeStored);
  addEventListener("pageshow", () => {
    takeOwnChoices();
    takeStored();
  });

  return {
    /** Returns whether to ignore the server and credentials that are chosen in other tabs. The console replaces it. */
    keepsConnection: () => false,
    prefer: (kind, key) => choose({ kind, key }),
    /** Returns the choice that the reader made last, or else the first. */
    find: (kind, choices) => preferred[kind].map((key) => choices.find((choice) => choice.key === key)).find(Boolean) ?? choices[0],
    getTypedServer: (api) => String(new Map(preferred.typed).get(api) ?? ""),
    setTypedServer: (api, url) => choose({ kind: "typed", key: api, url }),
    /** Calls a function now, and after each change for as long as a panel is on the page. */
    watch(panel, update) {
      watchers.set(update, panel);
      update();
    },
  };
})();
