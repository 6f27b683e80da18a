// The menus for the server and the credentials of an operation's commands. A choice applies to every operation that
// offers it, and the browser remembers it.
//
// The title of the panel has the parts from which the first lines of a command are joined: see `Connection` in
// document/nodes.py. Changing those lines sends the event `apiglot:commands` from the panel.
"use strict";
{
  const { Menu, element } = window.apiglotOperations;
  const KEY = "apiglot.connection.1";
  const MAX_REMEMBERED = 20;
  const LINE_BREAK = " \\\n  ";
  const connections = new Set();
  /** The URLs of servers and the names of credentials that the reader has chosen, the latest first. */
  let preferred = load() ?? { servers: [], credentials: [] };

  // Storage can be blocked.
  function load() {
    try {
      const { servers, credentials } = JSON.parse(localStorage.getItem(KEY));
      return { servers: [...servers], credentials: [...credentials] };
    } catch {
      return null;
    }
  }

  function prefer(kind, key) {
    preferred[kind] = [...new Set([key, ...preferred[kind]])].slice(0, MAX_REMEMBERED);
    try {
      localStorage.setItem(KEY, JSON.stringify(preferred));
    } catch {
      // The choice lasts until the next page.
    }
    updateAll();
  }

  function updateAll() {
    for (const connection of connections) {
      if (connection.panel.isConnected) connection.update();
      else connections.delete(connection);
    }
  }

  /** Returns the choice that the reader made last, or else the first. */
  function findPreferred(kind, choices) {
    const matches = preferred[kind].map((key) => choices.find((choice) => choice.key === key));
    return matches.find(Boolean) ?? choices[0];
  }

  /** Returns the nodes of a command, with the classes that the highlighter gives its strings and variables. */
  function highlight(text) {
    return text.split(/('[^']*'|"(?:\\.|[^"\\])*"|\\\n)/).flatMap((token, index) => {
      if (index % 2 === 0) return [token];
      if (token.startsWith("\\")) return [element("span", "se", token)];
      if (token.startsWith("'")) return [element("span", "s1", token)];
      return token.split(/((?<!\\)\$(?:\w+|\{\w+\}))/).map((part, at) => element("span", at % 2 ? "nv" : "s2", part));
    });
  }

  /** Replaces the first lines of a command. The backslash that continues the last of them stays. */
  function replaceLines(code, count, text) {
    const old = code.textContent.split(LINE_BREAK).slice(0, count).join(LINE_BREAK).trimEnd();
    const walker = document.createTreeWalker(code, NodeFilter.SHOW_TEXT);
    let left = old.length;
    while (walker.nextNode() && left > walker.currentNode.length) left -= walker.currentNode.length;
    const range = new Range();
    range.setStart(code, 0);
    range.setEnd(walker.currentNode, left);
    range.deleteContents();
    code.prepend(...highlight(text));
  }

  /** The commands of one panel, and their menus. */
  class Connection {
    #program;
    #servers;
    #credentials;
    #serverMenu;
    #credentialMenu;
    #commands;
    /** The first lines that the commands have now. */
    #lines;

    constructor(panel, labels) {
      const { program, servers, credentials } = JSON.parse(labels.connection);
      this.panel = panel;
      this.#program = program;
      this.#servers = servers.map(([url, title]) => ({ key: url, label: title ? `${title} · ${url}` : url }));
      this.#credentials = credentials.map(([schemes, target, options]) => {
        const key = schemes.join(" + ");
        return { key, label: key || labels.anonymous, target, options };
      });
      this.#serverMenu = new Menu(labels.server, ({ key }) => prefer("servers", key));
      this.#credentialMenu = new Menu(labels.credential, ({ key }) => prefer("credentials", key));
      this.#lines = this.#joinLines(this.#servers[0], this.#credentials[0]);
      // An override of a template may print other commands.
      const blocks = [...panel.querySelectorAll(":is(.cmd, .command) pre > code")];
      this.#commands = blocks.filter((code) => code.textContent.startsWith(this.#lines.join(LINE_BREAK)));
    }

    get menus() {
      return this.#commands.length ? [this.#serverMenu.label, this.#credentialMenu.label] : [];
    }

    #joinLines(server, { target, options }) {
      return [`${this.#program}"${server.key}${target}"`, ...options];
    }

    update() {
      const [server, credential] = [findPreferred("servers", this.#servers), findPreferred("credentials", this.#credentials)];
      this.#serverMenu.show(this.#servers, server, ({ label }) => label);
      this.#credentialMenu.show(this.#credentials, credential, ({ label }) => label);
      const lines = this.#joinLines(server, credential);
      if (lines.join() === this.#lines.join()) return;
      for (const code of this.#commands) replaceLines(code, this.#lines.length, lines.join(LINE_BREAK));
      this.#lines = lines;
      this.panel.dispatchEvent(new CustomEvent("apiglot:commands"));
    }
  }

  /** Returns the menus for a panel whose title has a connection, and gives its commands the reader's choices. */
  function createConnectionMenus(panel, labels) {
    const connection = new Connection(panel, labels);
    connections.add(connection);
    connection.update();
    return connection.menus;
  }

  // The reader may choose in another tab, or on a later page and then go back.
  for (const type of ["storage", "pageshow"]) {
    addEventListener(type, () => {
      preferred = load() ?? preferred;
      updateAll();
    });
  }

  Object.assign(window.apiglotOperations, { createConnectionMenus });
}
