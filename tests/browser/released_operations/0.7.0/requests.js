// Prints the samples of an operation for a reader's choices, from the data of writers/pages/connection_data.py.
// It needs no page, so the tests also run it in Node.js.
"use strict";
{
  const { printJavaScript, printPython } = window.apiglotOperations;
  const LOOPBACK = /^(?:(?:.+\.)?localhost|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])$/;
  const HOST = /^(?:[\w.-]+|\[[\da-f:]+\])$/;

  /** Returns the choices of an operation. Each has its part of the request, and its part of the curl command. */
  function readChoices(json) {
    const { source, program, servers, credentials, bodies = [], accepted = [], languages = [] } = JSON.parse(json);
    return {
      source,
      program,
      languages,
      servers: servers.map(([url, title, pieces]) => ({ key: url, title, pieces })),
      credentials: credentials.map(([schemes, target, options, request]) => ({ key: schemes.join(" + "), target, options, request })),
      bodies: bodies.map(([options, record]) => ({ record, options: options.map((each) => each.replace("\0", () => record.text)) })),
      accepted: new Map(accepted),
    };
  }

  /** Returns the server at a URL that a reader has typed, or null. The result needs no quoting in any language. */
  function parseServer(text) {
    const typed = text.trim();
    const hasScheme = typed.includes("://");
    if (/[\s?#]|^[/.]|^https?:(?!\/\/)/i.test(typed)) return null;
    let url;
    try {
      url = new URL(hasScheme ? typed : `https://${typed}`);
      if (!hasScheme && (LOOPBACK.test(url.hostname) || url.port === "80")) url = new URL(`http://${typed}`);
    } catch {
      return null;
    }
    if (!/^https?:$/.test(url.protocol) || url.username || url.password || !HOST.test(url.hostname)) return null;
    const path = url.pathname.replace(/[^\w.~/:@%=,+-]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`);
    const key = url.origin + path.replace(/\/+$/, "");
    return { key, pieces: [key] };
  }

  /** Returns the sample in `curl`, `python` or `javascript`. `accept` is the media type to ask for. */
  function printSample(choices, language, { server = choices.servers[0], credential = choices.credentials[0], body, accept }) {
    let { options, request } = credential;
    if (choices.accepted.has(accept)) {
      const slots = [...choices.accepted.values()];
      options = options.map((option) => (slots.includes(option) ? choices.accepted.get(accept) : option));
      request = { ...request, headers: request.headers.map(([name, value]) => [name, name === "Accept" ? [accept] : value]) };
    }
    if (language === "curl") return [`${choices.program}"${server.key}${credential.target}"`, ...options, ...(body?.options ?? [])].join(" \\\n  ");
    const print = language === "python" ? printPython : printJavaScript;
    return print({ ...request, server: server.pieces, body: body?.record });
  }

  Object.assign(window.apiglotOperations, { parseServer, printSample, readChoices });
}
