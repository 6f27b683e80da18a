// The server that the reader chose last. Only the record of operations/preferences.js holds that choice, and the menus of
// the pages and of the console both write it. Scalar gets finished URLs, so it has no variable that could differ from it.
"use strict";
{
  const KEY = "apiglot.connection.1";
  const ORIGIN = /^(?:[^/]*\/\/)?[^/]*/;
  const VARIABLE = /\{(.*?)\}/g;
  let preferred = { servers: [], credentials: [], typed: [] };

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

  /** Returns a key to compare. A missing value can be `$REGION` on one page, and `${SERVER_REGION}` on another. */
  const normalizeKey = (key) => percentDecode(key.replace(/\$?\{.*?\}|(?<!\\)\$(?!APISERVER)[A-Z_\d]+/g, "{}")).replace(/\\|\/+$/g, "");

  /** Returns whether a URL is on one of some origins, such as `https://*.example.com`. */
  function isOnOrigin(url, origins) {
    const createPattern = (origin) => origin.replace(/^(https:.*):443$|^(http:.*):80$/, "$1$2").replaceAll(".", "\\.").replace("*", ".+");
    return URL.canParse(url) && origins.some((origin) => new RegExp(`^${createPattern(origin)}$`).test(new URL(url).origin));
  }

  /** Returns an entry of the build's menu with an absolute URL, which Scalar then leaves as it is. */
  function completeServer({ url: written, key, description, variables }) {
    // If the page is older than this script or than the document, the entry is an OpenAPI server, which has no key.
    let url = String(written || "/").trim().replace(VARIABLE, (text, name) => variables?.[name]?.default || text);
    if (url.startsWith("//")) url = (/^\/\/(localhost|127\.)/.test(url) ? "http:" : "https:") + url;
    // A final slash puts a relative token URL below the server. FastAPI needs that for its `/api` and `token`.
    else if (!/^([\w+.-]+:\/\/|\{)/.test(url)) url = `$APISERVER/${url.replace(/^[./]+/, "")}/`;
    return { url: url.replace("$APISERVER", location.origin).replace(/\/+$/, "/"), key: key ?? url.replace(/\/+$/, ""), description };
  }

  /** The servers of a document, or those of an operation that has its own. */
  class ServerList {
    #source;
    #origins;
    #first;
    /** The key that the last link named, and whether the stored choice has agreed with it since. */
    #link = { key: null, isConfirmed: true };

    /** Without any server, the menu offers the site's own host, but only the reader can know that the API is there. */
    constructor(servers, { source, server_origins: origins = JSON.parse(document.getElementById("console").dataset.origins ?? "[]") }) {
      this.listed = (servers.length ? servers : [{}]).map(completeServer);
      this.#source = source;
      this.#origins = this.listed.some(({ url }) => isOnOrigin(url, [location.origin])) ? [...origins, location.origin] : origins;
      this.#first = servers.length ? this.listed[0] : {};
    }

    /** Returns one of `listed`, or a typed server, which `isForeign` on another host than theirs, or an empty object. */
    findChoice() {
      let choice = preferred.servers.map((key) => this.#find(key)).find(Boolean) ?? this.#first;
      const [, typed] = preferred.typed.find(([api]) => this.#isFor(api)) ?? [];
      if (typed === "?") return {}; // `NO_URL` of operations/server.js
      if (typed) choice = this.#completeTyped(typed, choice);
      this.#link.isConfirmed ||= this.#link.key === "typed" ? typed : this.#find(this.#link.key) === choice;
      return this.#link.isConfirmed ? choice : {};
    }

    /** As on the pages, a bare host gets the base path of the listed server. Any other URL gets its final slash. */
    #completeTyped(typed, { url: listedUrl = "", key = "" }) {
      const isHost = !typed.replace(ORIGIN, "");
      const url = isHost ? typed + listedUrl.replace(ORIGIN, "") : typed.replace(/\/?$/, listedUrl.endsWith("/") ? "/" : "");
      return this.#find(isHost ? typed + key.replace(ORIGIN, "") : typed) ?? { url, isForeign: !isOnOrigin(url, this.#origins) };
    }

    /** Takes the server that a link names. Anyone can write a link, so one that disagrees only unselects the server. */
    expect(key) {
      if (key && key !== this.#link.key) this.#link = { key, isConfirmed: false };
    }

    /** Records the selection of a listed server in Scalar's menu. */
    choose(url) {
      const server = this.listed.find((other) => other.url === url);
      if (!server) return;
      this.#link.isConfirmed = true;
      preferred.servers = [...new Set([server.key, ...preferred.servers])];
      preferred.typed = preferred.typed.filter(([api]) => !this.#isFor(api));
      try {
        localStorage.setItem(KEY, JSON.stringify(preferred));
      } catch {
        // The choice lasts as long as this tab.
      }
    }

    #find(key) {
      const wanted = normalizeKey(key);
      return this.listed.find((server) => normalizeKey(server.key) === wanted);
    }

    /** operations/server.js files a typed server under the site, the source and the first listed server. */
    #isFor(api) {
      const [site, source, firstKey] = JSON.parse(api);
      // The page of a locale that a build has kept can be older than this script, and then names no source.
      const isOfSource = this.#source === undefined || this.#source === (source ?? "");
      return isOfSource && location.href.startsWith(`${site}/`) && this.#find(firstKey) === this.listed[0];
    }
  }

  window.apiglotConsole = { ServerList, isOnOrigin, loadPreferences, percentDecode };
}
