// The server that the reader chose last, on a page or in the console's menu. Both write the record of
// operations/preferences.js, which names a server by its key in the pages' menu: `https://eu.example.com/v1` for
// `https://{region}.example.com/v1`, with `$REGION` for a missing value and `$APISERVER` for a missing host.
"use strict";
{
  const KEY = "apiglot.connection.1";
  const ORIGIN = /^(https?:\/\/[^/]*|\$APISERVER)/;
  const VARIABLE = /\{(.*?)\}/g;
  let preferred = { servers: [], credentials: [], typed: [] };
  /** By key, the values that the reader entered in the console. They can be private, so they are not stored. */
  const enteredValues = new Map();

  function percentDecode(text) {
    try {
      return decodeURIComponent(text);
    } catch {
      return text; // It has a literal percent sign.
    }
  }

  function loadPreferences() {
    try {
      const { servers, typed = [], ...others } = JSON.parse(localStorage.getItem(KEY));
      preferred = { ...others, servers: [...servers], typed: [...new Map(typed)] };
    } catch {
      // Nothing is stored, or storage is blocked.
    }
  }

  const fillUrl = (url, findValue) => url.replace(VARIABLE, (_, name) => findValue(name)).replace(/\/+$/, "");
  const mapValues = (object, convert) => Object.fromEntries(Object.entries(object).map(([name, value]) => [name, convert(value, name)]));

  /**
   * Returns a copy with an absolute URL, which Scalar then leaves as it is, and with a field for each variable.
   * A final slash puts a relative token URL below the server. FastAPI needs that for its `/api` and `token`.
   */
  function completeServer(server) {
    let url = String(server.url || "/").trim();
    if (url.startsWith("//")) url = (/^\/\/(localhost|127\.)/.test(url) ? "http:" : "https:") + url;
    else if (!/^(https?:|\{)/i.test(url)) url = `${location.origin}/${url.replace(/^[./]+/, "")}/`;
    const variables = [...url.matchAll(VARIABLE)].map(([, name]) => [name, { default: "", ...server.variables?.[name] }]);
    return { ...server, url: url.replace(/\/+$/, "/"), variables: Object.fromEntries(variables) };
  }

  /** Returns the values with which a server has a key, or null. A typed key can have any value where there is no enum. */
  function matchServer({ url, variables }, key, isTyped = false) {
    const quote = (text) => percentDecode(text).replace(/\W/g, "\\$&");
    const listValues = (name) => [variables[name].default, ...(variables[name].enum ?? [])].map(String);
    const describeValues = (name) => {
      const patterns = listValues(name).map((value) => quote(value) || "\\$\\{?\\w+\\}?");
      return `(${patterns.join("|")}${isTyped && !variables[name].enum ? "|[^/]+" : ""})`;
    };
    const pattern = url.split(VARIABLE).map((part, index) => (index % 2 ? describeValues(part) : quote(part))).join("");
    // A value can be a relative URL, and can end in a slash, which a key never does.
    const found = new RegExp(`^(?:${quote(location.origin)})?${pattern}/?$`).exec(`${percentDecode(key).replace("$APISERVER", location.origin)}/`);
    const readValue = (name, text) => listValues(name).find((value) => percentDecode(value) === text) ?? text.replace(/^\$.*/, "");
    return found && Object.fromEntries([...url.matchAll(VARIABLE)].map(([, name], index) => [name, readValue(name, found[index + 1])]));
  }

  /** The servers of a document, or those of an operation that has its own. */
  class ServerList {
    #servers;
    #source;
    #first = {};
    /** The key that the last link named, and whether the stored choice has agreed with it since. */
    #link = { key: null, isConfirmed: true };

    /** Without any server, the menu offers the site's own host, but only the reader can know that the API is there. */
    constructor(servers, source) {
      this.#source = source;
      this.#servers = (servers.length ? servers : [{}]).map(completeServer);
      if (servers.length) this.#first = this.#match(this.#formatKey(this.#servers[0], {})) ?? {};
    }

    /** Returns the server objects for Scalar, which keeps the value of a variable as its default. */
    describe({ server: chosen, values }) {
      const fill = (variable, name) => ({ ...variable, default: values[name] });
      return structuredClone(this.#servers.map((server) => (server === chosen ? { ...server, variables: mapValues(server.variables, fill) } : server)));
    }

    /** Returns the `server`, its `index`, `values` and filled `url`. A typed server that is not listed has only a `url`. */
    findChoice() {
      let choice = preferred.servers.map((key) => this.#match(key)).find(Boolean) ?? this.#first;
      const [, typed] = preferred.typed.find(([api]) => this.#isFor(api)) ?? [];
      if (typed) {
        enteredValues.delete(choice.key);
        // As on the pages, a bare host gets the base path of the listed server.
        const url = typed.replace(ORIGIN, "") ? typed.replace(/\/$/, "") : typed + (choice.key ?? "").replace(ORIGIN, "");
        choice = this.#match(url, true) ?? { url };
      }
      this.#link.isConfirmed ||= this.#link.key === "typed" ? typed : choice.url && this.#match(this.#link.key)?.url === choice.url;
      if (!this.#link.isConfirmed) return {};
      return !typed && enteredValues.has(choice.key) ? this.#createChoice(choice.server, choice.key, enteredValues.get(choice.key)) : choice;
    }

    /** Takes the server that a link names. Anyone can write a link, so one that disagrees only unselects the server. */
    expect(key) {
      if (key && key !== this.#link.key) this.#link = { key, isConfirmed: false };
    }

    /** Records the selection of the server with a `url`, or the `value` of a variable `key`, as Scalar reports them. */
    choose({ url, index, key: name, value }) {
      const server = this.#servers[index] ?? this.#servers.find((other) => other.url === url);
      if (!server) return;
      const current = this.findChoice();
      const values = current.server === server ? { ...current.values } : mapValues(server.variables, (variable) => String(variable.default));
      if (name) values[name] = value;
      const key = this.#formatKey(server, values);
      enteredValues.set(key, values);
      this.#link.isConfirmed = true;
      // The pages spell a relative server, or one with other letters than ASCII, in the second way.
      const spellings = [key, encodeURI(percentDecode(key)).replace(location.origin, () => "$APISERVER")];
      preferred.servers = [...new Set([...spellings, ...preferred.servers])];
      preferred.typed = preferred.typed.filter(([api]) => !this.#isFor(api));
      try {
        localStorage.setItem(KEY, JSON.stringify(preferred));
      } catch {
        // The choice lasts as long as this tab.
      }
    }

    /** The pages' menu has each value of an enum, but only the default of another variable. */
    #formatKey({ url, variables }, values) {
      const findValue = (name) => (variables[name].enum && values[name]) || String(variables[name].default) || `$${name.replace(/\W/g, "_").toUpperCase()}`;
      return fillUrl(url, findValue);
    }

    #match(key, isTyped) {
      for (const server of this.#servers) {
        const values = matchServer(server, key, isTyped);
        if (values) return this.#createChoice(server, key, values);
      }
      return null;
    }

    #createChoice(server, key, values) {
      return { server, key, values, index: this.#servers.indexOf(server), url: fillUrl(server.url, (name) => values[name]) };
    }

    /** operations/server.js files a typed server under the site, the source and the first listed server. */
    #isFor(api) {
      const [site, source, firstKey] = JSON.parse(api);
      // The page of a locale that a build has kept can be older than this script, and then names no source.
      const isOfSource = this.#source === undefined || this.#source === (source ?? "");
      return isOfSource && location.href.startsWith(`${site}/`) && Boolean(matchServer(this.#servers[0], firstKey));
    }
  }

  window.apiglotConsole = { ServerList, loadPreferences, percentDecode };
}
